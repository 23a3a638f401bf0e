/* Moves a group past one record that it cannot process. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { get } from './api.js';
import { params } from './address.js';
import { change, choice, counted, shift } from './change.js';
import { planReset, resetWarnings } from './reset-plan.js';
import { say } from './talk.js';

/** `earlier` is how many unread offsets lie before the record, and null if the group has no offset. */
function loss(earlier) {
  if (earlier === 0n) return h('p.soft', {}, 'Only this record is skipped. It stays in the topic.');
  const what = earlier === null ? 'all earlier records' : `up to ${counted(Number(earlier), 'earlier record')}`;
  return h('div.loss', {}, h('p', {}, h('b', {}, `The group also skips ${what}`), ' that it has not committed.'));
}

async function preview(group, topic, { partition, offset }) {
  const plan = await planReset(group, { topic, partition, to: 'offset', offset: String(BigInt(offset) + 1n) });
  const [{ now, then }] = plan.partitions;
  const earlier = now === undefined ? null : BigInt(offset) - BigInt(now);
  const current = now === undefined ? 'no offset' : `offset ${fmt.int(BigInt(now))}`;
  if (earlier < 0n) return { shows: h('p', {}, `The group is already past this record, at ${current}.`) };
  return {
    shows: [h('p', {}, shift(current, fmt.int(BigInt(then)))), loss(earlier), resetWarnings(plan)],
    shell: plan.command(),
    risky: true,
    isWaiting: plan.members > 0,
    run: !plan.members && (() => plan.apply().then(() => `${group} continues at offset ${fmt.int(BigInt(then))}`)),
  };
}

export async function skipRecord(topic, record) {
  const answer = await get('/api/groups').catch((fault) => say(fault.message, 8000));
  if (!answer || document.querySelector('dialog[open]')) return;
  // A group that fails at its very first record has no offsets, and so no known topics.
  const readers = [
    ...answer.groups.filter((each) => each.topics.includes(topic)),
    ...answer.groups.filter((each) => !each.topics.length),
  ];
  if (!readers.length) return say(`No group that you can see reads ${topic}.`, 8000);
  const group = choice(readers.map((each) => each.name), params.get('group'));
  change({
    title: 'Skip this record',
    lead: `Moves a group past offset ${fmt.int(BigInt(record.offset))} in partition ${record.partition} of ${topic}.`,
    fields: [['Group', group]],
    act: 'Skip',
    preview: () => preview(group.value, topic, record),
  });
}
