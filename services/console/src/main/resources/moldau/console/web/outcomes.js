/* What became of records that were written in transactions. */
import { h } from './dom.js';

const MEANINGS = {
  committed: 'committed',
  aborted: 'aborted: consumers of committed records never see this record',
  open: 'open, or behind an open one: consumers of committed records wait for it',
  unknown: 'its outcome could not be read in time',
};
const ASKED_MAX = 200;

const position = (record) => `${record.partition}:${record.offset}`;

/** Notes the outcomes that the node has sent. Returns whether a record has changed. */
export function noteOutcomes(records, outcomes = {}) {
  const changed = records.filter((each) => position(each) in outcomes && each.outcome !== outcomes[position(each)]);
  for (const each of changed) each.outcome = outcomes[position(each)];
  return changed.length > 0;
}

const outcome = (record) => record.outcome ?? (record.transactional && 'unknown');

/** The positions of the records whose outcome may still change, for asking again. */
export const undecided = (records) =>
  records
    .filter((each) => ['open', 'unknown'].includes(outcome(each)))
    .slice(0, ASKED_MAX)
    .map(position)
    .join(',');

/** A mark for the list; nothing for a record that every consumer sees. */
export function outcomeTag(record) {
  const word = outcome(record);
  if (!word || word === 'committed') return null;
  const text = word === 'unknown' ? 'in a transaction' : word;
  return [h(word === 'aborted' ? 'span.tag.bad' : 'span.tag.warn', { title: `Transaction ${MEANINGS[word]}` }, text), ' '];
}

export const outcomeFacts = (record) => (outcome(record) ? [['Transaction', MEANINGS[outcome(record)]]] : []);
