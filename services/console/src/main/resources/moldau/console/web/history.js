/* What the node remembers: of itself, or of one topic or group. */
import { $, h, put } from './dom.js';
import { fmt, name } from './format.js';
import { LATE_MS, frame } from './shell.js';
import { watch } from './api.js';
import { params } from './address.js';
import { timeRange } from './range.js';
import { lineChart } from './timechart.js';
import { say } from './talk.js';
import { readTime, zoneName } from './zone.js';

const EVERY_MS = 5000;
const AROUND_MS = 15 * 60e3;
const kind = params.has('topic') ? 'topic' : params.has('group') ? 'group' : 'node';
const subject = kind === 'node' ? {} : { [kind]: params.get(kind) };

const size = (n) => fmt.bytes(Math.round(n));
const time = (ms) => (ms < 0 ? '–' : fmt.span(ms / 1000));
const PER_SECOND = { format: (n) => `${fmt.rate(n)} /s`, floor: 2 };
const BYTES = { format: size, floor: 1000 };
const TRAFFIC = {
  label: 'Traffic',
  format: (n) => `${size(n)}/s`,
  floor: 1000,
  lines: { bytesIn: 'written', bytesOut: 'read' },
};
const RECORDS = { label: 'Records written', ...PER_SECOND, lines: { recordsIn: 'written' } };
const BEHIND = { format: time, floor: 20e3, isTime: true, lines: { behindMs: 'behind' } };
const CHARTS = {
  node: [
    TRAFFIC,
    RECORDS,
    {
      label: 'Request latency, 99th percentile',
      format: fmt.millis,
      lines: { writeMs: 'writes', readMs: 'reads' },
      // Without requests there is no time, though the node has measured.
      measured: 'recordsIn',
    },
    { label: 'Highest consumer lag', ...BEHIND },
    { label: 'Size of logs', ...BYTES, lines: { bytes: 'size' } },
    { label: 'Free space on the fullest disk', ...BYTES, lines: { diskFree: 'free' } },
    {
      label: 'Under-replicated partitions',
      format: fmt.int,
      floor: 2,
      lines: { missing: 'partitions' },
    },
  ],
  topic: [TRAFFIC, RECORDS, { label: 'Size', ...BYTES, lines: { bytes: 'size' } }],
  group: [
    { label: 'Consumer lag in time', ...BEHIND },
    { label: 'Consumer lag in records', format: fmt.int, floor: 10, lines: { lag: 'to read' } },
    { label: 'Records read', ...PER_SECOND, lines: { recordsRead: 'read' } },
  ],
}[kind];
const TONES = ['var(--c1)', 'var(--c2)'];

const looks = [];
const range = timeRange(['15m', '1h', '6h', '24h', '7d', '30d'], '1h', () => {
  title();
  looks.forEach((look) => look());
});
let course, isAlone;

function title() {
  if (kind === 'node') return;
  const text = subject[kind],
    page = kind === 'topic' ? 'messages' : 'groups';
  put(
    $('title'),
    h('a', { href: `history?${range.link()}` }, 'History'),
    h('i', {}, '/'),
    h(
      'a.cut.own',
      { href: `${page}?${new URLSearchParams(subject)}`, title: `Open the ${kind}` },
      text,
    ),
  );
  document.title = `${text} · History · Moldau`;
}

const charts = CHARTS.map((chart, i) => {
  const box = h('div.chart'),
    lines = Object.entries(chart.lines).map(([key, label], n) => ({ key, label, tone: TONES[n] }));
  const keys = lines.map((line) => h('span', { '--tone': line.tone }, line.label));
  $('boards').append(
    h(
      'section.sec',
      {},
      h('header', {}, h('h2', {}, chart.label), lines.length > 1 && h('div.keys', {}, keys)),
      box,
    ),
  );
  const draw = lineChart(box, range, { height: i ? 132 : 180, ...chart });
  return () =>
    draw(
      course,
      lines.map((line) => ({ ...line, values: course[line.key] })),
      course[chart.measured],
    );
});

function whose() {
  if (!course) return;
  const view =
    kind === 'group'
      ? `Recorded by node ${course.node}.`
      : `Recorded by node ${course.node}. Traffic and sizes cover this node only; each node keeps its own history.`;
  const isEmpty = CHARTS.every((chart) =>
    Object.keys(chart.lines).every((key) => course[key].every((v) => v < 0)),
  );
  const why =
    kind === 'node'
      ? 'the node was not running'
      : `the node was not running, or the ${kind} ${kind === 'topic' ? 'was not on this node' : 'did not exist'} or was not among the busiest`;
  put(
    $('whose'),
    isAlone === false && h('b', {}, `${view} `),
    isEmpty
      ? `There is no data for this period: ${why}.`
      : `Each point covers ${time(course.stepMs)}. Rates are averages; other values are the worst in that time. Drag or click to zoom.`,
  );
}

function table(box, what, heads, rows, cells, none) {
  // A list that is drawn anew would take the focus from who walks through it.
  const focused = box.contains(document.activeElement) && document.activeElement.title;
  const row = (each) =>
    h(
      'a.tr.is-link',
      { href: `history?${range.link({ [what]: each.name })}`, title: each.name },
      name(each.name, 12),
      cells(each),
    );
  put(
    box,
    rows.length
      ? [
          h(
            'div.tr.th',
            {},
            heads.map((text, i) => h(`span${i ? '.num' : ''}`, {}, text)),
          ),
          rows.map(row),
        ]
      : h('p.faint', {}, none),
  );
  if (focused) [...box.children].find((each) => each.title === focused)?.focus();
}

function failovers(all = []) {
  $('failovers').hidden = !all.length;
  put(
    $('failover-rows'),
    h(
      'div.tr.th',
      {},
      h('span', {}, 'Time'),
      h('span', {}, 'Evidence'),
      h('span.num', {}, 'Writes waited'),
    ),
    all.map((each) =>
      h(
        'div.tr',
        {},
        h('span', {}, `${fmt.day(each.at)}, ${fmt.clock(each.at)}`),
        h('span', {}, `Node ${each.node} (${each.kind.replace('-', ' ')}): ${each.evidence}`),
        h('span.num', {}, fmt.millis(each.waitedMs)),
      ),
    ),
  );
}

function lists(all) {
  const none = all.measured ? 'None.' : 'Not measured.',
    num = (text, more = '') => h(`span.num${more}`, {}, text);
  failovers(all.failovers);
  $('lists').hidden = false;
  table(
    $('topics'),
    'topic',
    ['Name', 'Records/s', 'Written/s', 'Read/s'],
    all.topics,
    (t) => [num(fmt.rate(t.recordsIn)), num(size(t.bytesIn)), num(size(t.bytesOut))],
    none,
  );
  table(
    $('groups'),
    'group',
    ['Name', 'Lag in records', 'Lag in time'],
    all.groups,
    (g) => [
      num(g.lag < 0 ? '–' : fmt.int(g.lag)),
      num(time(g.behindMs), g.behindMs > LATE_MS ? '.warn' : ''),
    ],
    none,
  );
}

$('bar').append(range.picker);
$('at').onkeydown = (e) => {
  if (e.key !== 'Enter') return;
  const at = readTime($('at').value);
  if (!(at <= Date.now()))
    return say(`Enter a time in the past, in ${zoneName}: 03:00, or 2026-11-01 03:00`);
  $('at').blur();
  range.zoom(at - AROUND_MS, at + AROUND_MS);
};
title();
frame('history', (summary) => {
  isAlone = summary.brokersInAll === 1;
  whose();
});
looks.push(
  watch(
    () => `/api/history?${range.query()}&${new URLSearchParams(subject)}`,
    EVERY_MS,
    (found) => {
      course = found;
      charts.forEach((draw) => draw());
      whose();
    },
  ),
);
if (kind === 'node')
  looks.push(watch(() => `/api/history/all?${range.query()}`, 2 * EVERY_MS, lists));
