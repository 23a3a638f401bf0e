/* The partitions of a topic: more are added, and each can be moved. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { watch } from './api.js';
import { addPartitions, movePartition } from './moves.js';
import { redraw } from './rows.js';

const table = (cols, heads, rows, open) =>
  h(
    'div.tbl',
    {},
    h(
      `div.tr.th.${cols}`,
      {},
      heads.map(([text, more]) => h(`span${more}`, {}, text)),
    ),
    rows.map((cells, row) =>
      h(
        `button.tr.is-link.${cols}`,
        { 'data-row': true, 'data-key': `row ${row}`, onclick: () => open(row) },
        cells.map((cell, i) => h(`span${heads[i][1]}`, {}, cell)),
      ),
    ),
  );

function list(info, done) {
  const isKnown = (p) => p.start !== '-1' && p.end !== '-1';
  const isWhole = info.partitions.every(isKnown);
  const counts = info.partitions.map((p) => (isKnown(p) ? Number(BigInt(p.end) - BigInt(p.start)) : 0));
  const sum = counts.reduce((a, b) => a + b, 0) || 1,
    most = Math.max(...counts, 1);
  const heads = [
    ['Partition', ''],
    ['Leader', ''],
    ['In sync', '.roomy.wide'],
    ['Start offset', '.num.roomy.wide'],
    ['End offset', '.num'],
    ['Records', '.num.roomy.wide'],
    ['Share', '.num'],
  ];
  return table(
    'parts-cols',
    heads,
    info.partitions.map((p, i) => [
      fmt.int(p.id),
      p.leader < 0 ? h('span.bad', {}, 'none') : fmt.int(p.leader),
      p.synced.length < p.replicas.length
        ? h('span.hot', {}, `${p.synced.join(', ')} of ${p.replicas.join(', ')}`)
        : p.synced.join(', '),
      ...[BigInt(p.start), BigInt(p.end), counts[i]].map((n) => (isKnown(p) ? fmt.int(n) : '–')),
      isWhole ? h('div.disk', { '--part': counts[i] / most }, `${Math.round((counts[i] / sum) * 100)} %`) : '–',
    ]),
    (row) => movePartition(info.name, info.partitions[row], done),
  );
}

/** `told` is given each description of the topic. */
export function partitions(info, told) {
  const rows = h('div');
  const look = watch(`/api/topics/${encodeURIComponent(info.name)}`, 3000, (found) => {
    info = found;
    told(info);
    redraw(rows, list(info, look));
  });
  rows.append(list(info, look));
  const add = () => addPartitions(info.name, info.partitions.length, look);
  return h(
    'section',
    {},
    h(
      'div.bar.set-bar.changes',
      {},
      h('span.faint.grow', {}, 'Choose a partition to reassign it to other brokers.'),
      h('button.btn', { onclick: add }, 'Add partitions…'),
    ),
    rows,
  );
}
