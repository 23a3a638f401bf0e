/* Whether what a page shows is of now. Everything that asks again and again tells here how it fares. */
import { $, h } from './dom.js';
import { fmt } from './format.js';

/** Why each source that fails does, and when each was last heard. */
const faults = new Map();
const heard = new Map();
let banner;

function draw() {
  document.body.classList.toggle('lost', faults.size > 0);
  banner?.remove();
  if (!faults.size) return;
  const [fault] = faults.values();
  const since = Math.min(...[...faults.keys()].map((source) => heard.get(source) ?? Infinity));
  // Without a status nothing came back; with 503 the node is there and its cluster is not.
  const isLost = !fault.status || fault.status === 503;
  banner = h(
    'div.banner',
    { role: 'alert' },
    h(
      'span',
      {},
      h('b', {}, isLost ? 'No connection.' : 'Could not load this page.'),
      ` ${fault.status ? fault.message.replace(/\.$/, '') : 'The node is not responding'}; trying again.`,
      since < Infinity && ` What you see is from ${fmt.clock(since)}.`,
    ),
  );
  $('main').prepend(banner);
}

export function answered(source) {
  heard.set(source, Date.now());
  if (faults.delete(source)) draw();
}

export function failed(source, fault = {}) {
  faults.set(source, fault);
  draw();
}
