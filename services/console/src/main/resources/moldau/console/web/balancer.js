/* What the balancer moves or would move, why, and how long that takes; what it has moved; and the stray logs. */
import { h } from './dom.js';
import { fmt, name } from './format.js';
import { watch } from './api.js';
import { counted, shift } from './change.js';
import { redraw } from './rows.js';

const TONES = { holding: '.bad', stalled: '.bad', advising: '.warn' };

/** Where a move goes: to other brokers, or to another log directory. */
export const route = (move) =>
  move.directory ? h('span', {}, `to ${move.directory}`) : shift(move.from.join(', '), move.to.join(', '));

function size({ bytes, copied }) {
  if (bytes < 0) return '–';
  if (bytes === 0) return '';
  return copied < 0 ? fmt.bytes(bytes) : `${fmt.bytes(copied)} of ${fmt.bytes(bytes)}`;
}

const row = (move) =>
  h(
    'div.lv',
    { '--part': move.bytes > 0 && move.copied > 0 ? Math.min(1, move.copied / move.bytes) : 0 },
    name(`${move.topic}-${move.partition}`, 12),
    route(move),
    h('span.soft.cut', { title: move.reason }, move.reason),
    h('span.v.soft', {}, size(move)),
  );

function totals({ running, waiting, bytes, seconds }) {
  const moves = `${fmt.int(running)} running, ${fmt.int(waiting)} not started.`;
  if (bytes < 0) return `${moves} The size is not known.`;
  return bytes === 0 ? moves : `${moves} ${fmt.bytes(bytes)} to copy, in about ${fmt.span(seconds)}.`;
}

function pastRow(move) {
  const isOfCommand = move.by === 'operator' && !move.reason.includes('operator');
  const why = isOfCommand ? `${move.reason}, by command` : move.reason;
  return h(
    'div.lv',
    {},
    name(`${move.topic}-${move.partition}`, 12),
    route(move),
    move.outcome !== 'done' && h('span.warn', {}, move.outcome),
    h('span.soft.cut', { title: why }, why),
    h('span.v.soft', { title: fmt.stamp(move.at) }, `${fmt.day(move.at)} ${fmt.clock(move.at).slice(0, 5)}`),
  );
}

function past({ history, historyInAll }) {
  if (!history?.length) return [];
  const more = historyInAll - history.length;
  return [
    h('p.soft', {}, 'Past moves, the newest first:'),
    h(
      'div.few.past',
      {},
      history.map(pastRow),
      more > 0 && h('p.faint', {}, `and ${counted(more, 'more move')}, which moldau balance history lists`),
    ),
  ];
}

const stray = ({ broker, directory, logs, bytes }) =>
  h(
    'p.warn',
    {},
    `Broker ${broker} has ${counted(logs, 'stray log')} with ${fmt.bytes(bytes)} in ${directory}. `,
    'A stray log is deleted once its partition is whole on other brokers.',
  );

function body(it) {
  if (it.denied) return h('p.faint', {}, it.denied);
  if (it.state === 'absent') return h('p.faint', {}, 'Only the console of a broker shows the balancer.');
  if (it.state === 'unknown') return h('p.faint', {}, 'Surveying the cluster…');
  const more = it.running + it.waiting - it.moves.length;
  return [
    h(`p${TONES[it.state] ?? ''}`, {}, it.summary),
    it.problems.map((each) => h('p.warn', {}, `${each}.`)),
    (it.strays ?? []).map(stray),
    it.moves.length > 0 && [
      h('p.soft', {}, totals(it)),
      h('div.few', {}, it.moves.map(row), more > 0 && h('p.faint', {}, `and ${counted(more, 'more move')}`)),
    ],
    past(it),
  ];
}

/** Keeps `box` up to date with the balancer's work, and `label` with its mode. */
export function watchBalancer(box, label) {
  watch('/api/balance', 2000, (it) => {
    label.textContent = it.mode ? `moldau.balance=${it.mode}` : '';
    const scrolled = box.querySelector('.past')?.scrollTop ?? 0;
    redraw(box, body(it));
    box.querySelector('.past')?.scrollTo(0, scrolled);
  });
}
