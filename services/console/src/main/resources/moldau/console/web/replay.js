/* The dialog that sends dead letters back, or other records again. */
import { h } from './dom.js';
import { Refused, post } from './api.js';
import { moldau, registryOptions } from './commands.js';
import { change, choice, counted, input } from './change.js';

const FLAGS = [
  ['keepTime', '--keep-time', 'Keep timestamps'],
  ['byKey', '--by-key', 'Partition by key'],
  ['keepPartitions', '--keep-partitions', 'Keep partition numbers'],
  ['again', '--again', 'Repeat earlier replays'],
  ['overwrite', '--overwrite', 'Overwrite newer values'],
  ['allowUnchecked', '--allow-unchecked', 'Allow unchecked letters'],
];
const VALUES = {
  partition: '-p',
  offset: '-o',
  where: '--where',
  keyAs: '--key-as',
  valueAs: '--value-as',
  group: '--group',
  to: '--to',
  partitioner: '--partitioner',
  journal: '--journal',
};
const PARTITIONERS = [['', 'automatic'], 'java', 'librdkafka', 'sarama'];
const COLUMNS = { '--cols': 'minmax(0, 1fr) minmax(0, 1fr) minmax(0, 2fr)' };

const isGiven = (value) => value !== undefined && value !== null && value !== '';

function commandFor(topic, asked) {
  const values = Object.entries(VALUES).flatMap(([name, option]) => (name in asked ? [option, asked[name]] : []));
  const flags = FLAGS.filter(([name]) => asked[name]).map(([, option]) => option);
  return moldau('replay', topic, ...values, ...flags, ...(asked.where ? registryOptions() : []), '--yes');
}

function planned(plan) {
  const row = (tag, cells) => h(tag, COLUMNS, cells.map((text) => h('span.cut', { title: text }, text)));
  const effect = `${counted(plan.count, 'record')} will be sent to ${plan.targets.join(', ')}.`;
  return [
    h('p', {}, h('b', {}, plan.count ? effect : 'There is nothing to send.')),
    plan.count > 0 &&
      h(
        'div.preview',
        { tabindex: 0, role: 'region', 'aria-label': 'The first records' },
        row('div.tr.th', ['To', 'Key', 'Value']),
        plan.samples.map((each) => row('div.tr', [each.to, each.key, each.value])),
      ),
    [...plan.problems, ...plan.warnings].map((text) => h('p.warn', {}, text)),
    h('p.soft', {}, plan.notes.join(' ')),
  ];
}

/** Only `topic` is required. With `partition` and `offset`, the dialog is about that one record. */
export function replay({ topic, where, partition, offset, keyAs, valueAs, group, done }) {
  const path = `/api/topics/${encodeURIComponent(topic)}/replay`;
  const isOne = isGiven(offset);
  const condition = input({ value: isOne ? '' : where, placeholder: 'all dead letters' });
  const target = input({ placeholder: isOne ? 'where it came from' : 'where each came from' });
  const partitioner = choice(PARTITIONERS, '');
  const journal = input({ placeholder: '_replays' });
  const boxes = FLAGS.map(() => h('input.check', { type: 'checkbox' }));

  function request() {
    const text = condition.value.trim();
    const readAs = (format) => (text && format !== 'auto' ? format : null);
    const values = {
      partition: partition < 0 ? null : partition,
      offset,
      where: text,
      keyAs: readAs(keyAs),
      valueAs: readAs(valueAs),
      group,
      to: target.value.trim(),
      partitioner: partitioner.value,
      journal: journal.value.trim(),
    };
    return Object.fromEntries([
      ...Object.entries(values).filter(([, value]) => isGiven(value)),
      ...FLAGS.map(([name], i) => [name, boxes[i].checked]),
    ]);
  }
  async function send(asked, plan) {
    const { sent, problems } = await post(path, { ...asked, before: plan.before, count: plan.count });
    const result = `${counted(sent, 'record')} sent`;
    if (problems.length) throw new Refused(409, `${result}. ${problems.join(' ')}`);
    return result;
  }
  async function preview() {
    const asked = request();
    const shell = commandFor(topic, asked);
    try {
      const plan = await post(`${path}/preview`, asked);
      if (!plan.count) return { shows: planned(plan), shell };
      const act = `Send ${counted(plan.count, 'record')}`;
      return { shows: planned(plan), shell, act, pauses: true, run: () => send(asked, plan) };
    } catch (fault) {
      // The command can still do what is too large for the console.
      if (fault.status === 413) return { shows: h('p.warn', {}, fault.message), shell };
      throw fault;
    }
  }
  change({
    title: isOne ? `Send offset ${offset} of ${topic}-${partition} again` : `Replay records of ${topic}`,
    lead: `${group ? `The dead letters of ${group}` : 'Records'} keep their keys, values and headers, and stay in ${topic}.`,
    fields: [
      ...(isOne ? [] : [['Condition', condition]]),
      ['To topic', target],
      ['Partitioner', partitioner],
      ['Journal topic', journal],
      ['Options', h('div.ticks', { role: 'group' }, FLAGS.map(([, , label], i) => h('label', {}, boxes[i], label)))],
    ],
    act: 'Send',
    preview,
    done,
    isWide: true,
  });
}
