/* The first requests of a topic's page. They leave before any other module waits for the node, so that the page needs
   one round trip for its records, and is drawn once. */
import { get } from './api.js';
import { params } from './address.js';
import { reading } from './reading.js';

const PAGE = 200;
const BLANK_MAX_MS = 400;

export const topic = params.get('topic') ?? '';
export const tab = params.get('tab') ?? 'records';
export const path = `/api/topics/${encodeURIComponent(topic)}`;

/** The parameters of a search. */
export function searchQuery(where, partition, more) {
  const all = new URLSearchParams({ count: PAGE, ...reading, ...more });
  if (where?.trim()) all.set('where', where);
  if (partition) all.set('partition', partition);
  return all;
}

/** A failure is reported by whoever uses the answer. */
function ask(address) {
  const answer = get(address);
  answer.catch(() => {});
  return { address, answer };
}

export const description = ask(path).answer;

const at = Date.parse(params.get('at'));
const offset = params.get('offset');
const firstQuery = searchQuery(params.get('where'), params.get('partition'), offset ? { offset } : at ? { at } : {});
let first = tab === 'records' ? ask(`${path}/records?${firstQuery}`) : null;

/** Each answer that comes by itself costs a layout and a paint, so the page waits for both unless they are slow. */
export const readyToDraw = Promise.race([
  Promise.allSettled([description, first?.answer]),
  new Promise((resolve) => setTimeout(resolve, BLANK_MAX_MS)),
]);

/** Fetches records. The page's first search reuses the early request if its URL is the same. */
export function getRecords(query) {
  const [address, early] = [`${path}/records?${query}`, first];
  first = null;
  return early?.address === address ? early.answer : get(address);
}
