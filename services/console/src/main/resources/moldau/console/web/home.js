import { $, h, put, s, wave } from './dom.js';
import { fmt, name } from './format.js';
import { paths, stretches } from './charts.js';
import { LATE_MS, frame } from './shell.js';
import { watch } from './api.js';
import { moldau, script } from './commands.js';
import { here } from './here.js';
import { state } from './talk.js';
import { timeRange } from './range.js';
import { explorable, filled, gaps, timeAxis } from './timechart.js';

const STEP_MS = 2000;
let traffic = [];
let isLive = true;
/** How busy the node is that has this page; without moments if that is not known. */
let pulse = { moments: [] };
/** Whether that node is the whole cluster. */
let isAlone = true;
let heardAt = 0;
/** What the node remembers of the chosen time; null until it has said. */
let past = null;
let hasPast = false;
const range = timeRange(['2m', '1h', '24h', '7d', '30d'], '2m', () => {
  past = null;
  lookBack();
  drawFlow();
});

const link = (text, href, tone) => h(`a.${tone}`, { href }, text);
const many = (n, one, more) => `${fmt.int(n)} ${n === 1 ? one : more}`;

const areDown = ({ down }) =>
  down.length === 1 ? `Node ${down[0]} is down` : `Nodes ${down.join(', ')} are down`;

const GRAVE = ['node-unhealthy', 'disk-fills', 'topic-not-created', 'retention-overtakes'];
/** A group that is further behind is not said to keep up. */
const KEEPS_UP_MS = 20_000;
const LOSS_MS = 6 * 3600e3;
const HEADLINE_WARNINGS = 2;
const toGroup = (group) => `groups?group=${encodeURIComponent(group)}`;

/** The node's warnings. Missing copies are said at once, as the cluster tells them, and so not twice. */
const warnings = (it) =>
  it.warnings
    .filter((each) => each.rule !== 'replicas-missing')
    .map((each) => ({
      ...each,
      tone: GRAVE.includes(each.rule) ? 'bad' : 'warn',
      href: each.group ? toGroup(each.group) : ({ 'disk-fills': 'history', 'backup-fails': 'recovery', 'backup-unencrypted': 'recovery' }[each.rule] ?? 'cluster'),
    }));

/** Transactions that have been open for long, with the oldest first. */
let holdups = [];
const HOLDUP_MS = 60_000;
function holdupTitle() {
  const count = new Set(holdups.map((each) => each.producer)).size;
  return `${many(count, 'transaction has', 'transactions have')} been open for over a minute`;
}

/** Groups that are behind, and of which no warning says more. */
const lateGroups = (it) =>
  it.behind.filter((g) => g.behindMs > LATE_MS && !it.warnings.some((w) => w.group === g.name));

/** Groups that do not catch up while retention comes near, and of which no warning says so yet. */
const endangeredGroups = (it) =>
  it.behind.filter(
    (g) =>
      g.leftMs >= 0 &&
      g.leftMs < LOSS_MS &&
      (g.state === 'Empty' || g.rising || g.leftMs < g.behindMs) &&
      !it.warnings.some((w) => w.group === g.name && w.rule === 'retention-overtakes'),
  );

const allKeepUp = (it) =>
  it.groups && !it.unmeasured && !it.groupsPartial && !it.rising && it.behind[0].behindMs <= KEEPS_UP_MS;

/** One sentence that a tired person understands. */
function health(it) {
  const late = lateGroups(it),
    warned = warnings(it);
  const all = it.brokers === 1 ? 'The broker is up' : `All ${it.brokers} brokers are up`;
  const said = [it.down.length ? link(areDown(it), 'cluster', 'bad') : all];
  if (it.noController) said.push(link('the quorum has no active controller', 'cluster', 'bad'));
  if (it.leaderless)
    said.push(
      link(
        many(it.leaderless, 'partition has', 'partitions have') + ' no leader',
        'cluster',
        'bad',
      ),
    );
  if (it.missing)
    said.push(
      link(many(it.missing, 'partition is', 'partitions are') + ' under-replicated', 'cluster', 'hot'),
    );
  for (const { title, href, tone } of warned.slice(0, HEADLINE_WARNINGS))
    said.push(link(title[0].toLowerCase() + title.slice(1), href, tone));
  if (warned.length > HEADLINE_WARNINGS) said.push('there are more warnings');
  else if (late.length)
    said.push([
      link(late[0].name, toGroup(late[0].name), 'warn'),
      ` is ${fmt.span(late[0].behindMs / 1000)} behind`,
    ]);
  if (holdups.length) said.push(link(holdupTitle(), 'cluster', 'warn'));
  const [endangered] = endangeredGroups(it);
  if (endangered)
    said.push([link(endangered.name, toGroup(endangered.name), 'bad'), ' may lose records']);
  if (said.length === 1) return [said[0], allKeepUp(it) ? ', and every group is keeping up.' : '.'];
  return said
    .flatMap((each, i) => [i === 0 ? '' : i === said.length - 1 ? ', and ' : ', ', each])
    .concat('.');
}

function figures(it) {
  const measured = it.traffic.slice(-5).filter((each) => each >= 0);
  const rate = measured.length ? measured.reduce((a, b) => a + b) / measured.length : -1;
  const worst = it.behind[0];
  const late = worst && worst.behindMs > 0;
  const isLagUnknown = it.unmeasured || it.groupsPartial;
  const lately = pulse.moments.slice(-5);
  const mean = (key) => lately.reduce((a, b) => a + b[key], 0) / lately.length;
  const atNode = isAlone ? '' : ` at node ${pulse.node}`;
  const all = [
    lately.length && isAlone
      ? ['Written', `${fmt.bytes(Math.round(mean('bytesIn')))}/s`, `${fmt.rate(rate)} records/s`]
      : ['Written', `${fmt.rate(rate)} /s`, 'records, ten-second average'],
    lately.length && ['Read', `${fmt.bytes(Math.round(mean('bytesOut')))}/s`, `by clients${atNode}`],
    pulse.writeMs >= 0 && [
      'Produce latency',
      fmt.millis(pulse.writeMs),
      `99th percentile${atNode}`,
    ],
    !lately.length && [
      'Topics',
      fmt.int(it.topics),
      it.missing
        ? `${fmt.int(it.missing)} under-replicated partitions`
        : it.outage.length || it.leaderless
          ? 'some replicas may be out of sync'
          : 'all replicas are in sync',
    ],
    [
      'Highest lag',
      late ? fmt.span(worst.behindMs / 1000) : isLagUnknown ? '–' : 'none',
      late
        ? worst.name
        : isLagUnknown
          ? 'unknown at the moment'
          : `in ${many(it.groups, 'group', 'groups')}`,
      late && worst.behindMs > LATE_MS && 'warn',
    ],
    it.brokers < it.brokersInAll
      ? ['Brokers', `${it.brokers} of ${it.brokersInAll}`, it.release, 'bad']
      : ['Brokers', fmt.int(it.brokers), it.release],
  ].filter(Boolean);
  put(
    $('figures'),
    ...all.map(([what, value, more, tone]) =>
      h(
        'div',
        {},
        h('dt', {}, what),
        h(`dd${tone ? `.${tone}` : ''}`, {}, value),
        h('dd.faint.cut', { title: more }, more),
      ),
    ),
  );
}

const MOMENTS = 60;
const showFlow = explorable($('flow'), range, 'Traffic');

/** Of a lone node bytes in both directions are known, of a cluster the records that all its nodes take. */
function lastMinutes() {
  const known = pulse.moments,
    none = Array(MOMENTS - known.length).fill(-1),
    course = { from: (Math.floor(heardAt / STEP_MS) - MOMENTS) * STEP_MS, stepMs: STEP_MS };
  const of = (key) => none.concat(known.map((each) => each[key]));
  if (!isAlone || !hasPast) return { ...course, recordsIn: traffic };
  for (const key of ['bytesIn', 'bytesOut'])
    course[key] = filled({ ...course, [key]: of(key) }, key, past);
  return course;
}

/** The river: what was written, and below the line what was read. */
function drawFlow() {
  const box = $('flow');
  if (!box?.clientWidth || !traffic.length) return;
  const isLately = range.is('2m') || !hasPast,
    course = isLately ? lastMinutes() : past;
  box.classList.toggle('waits', !course);
  if (!course) return;
  const both = !!course.bytesIn,
    ins = course.bytesIn ?? course.recordsIn,
    outs = course.bytesOut ?? [];
  const say = (n) =>
    n < 0 ? 'not measured' : both ? `${fmt.bytes(Math.round(n))}/s` : `${fmt.rate(n)} records/s`;
  const peak = (what, list) =>
    Math.max(...list) >= 0 &&
    `${what}${!isLately && !isAlone ? ` at node ${past.node}` : ''}, up to ${say(Math.max(...list))}`;
  const width = box.clientWidth,
    height = width < 600 ? 150 : 190,
    edge = width < 600 ? 16 : 24;
  const low = height - 22,
    most = Math.max(...ins, 1),
    mostOut = both ? Math.max(...outs, 1) : 0;
  const scale = (low - (both ? 44 : 26)) / (most + mostOut),
    shore = 26 + most * scale;
  const x = (i) => (i / Math.max(1, ins.length - 1)) * width;
  const shape = (list, sign, part) =>
    paths(
      stretches(list, x, (v) => shore + sign * v * scale * part),
      shore,
    );
  const bank = (list, sign, kind, far) => [
    s('path', { class: kind, d: shape(list, sign, 1).area }),
    s('path', { class: 'eddy', d: shape(list, sign, 0.66).line }),
    s('path', { class: 'eddy', d: shape(list, sign, 0.33).line }),
    s('path', { class: far, d: shape(list, sign, 1).line }),
  ];
  const picture = s(
    'svg',
    { height, role: 'img', 'aria-label': peak('Written', ins) || 'Not measured' },
    gaps(ins, x, 26, low),
    bank(ins, -1, 'in', 'shore'),
    both && bank(outs, 1, 'out', 'shore far'),
    s('g', { class: 'axis' }, s('line', { x1: 0, x2: width, y1: shore, y2: shore })),
    s(
      'g',
      { class: 'bank' },
      s('text', { x: edge, y: 16 }, peak('written', ins)),
      both && s('text', { x: edge, y: low - 2 }, peak('read', outs)),
    ),
    timeAxis(course, ins.length, width, height - 4),
  );
  showFlow(picture, course, ins.length, (i) =>
    ins[i] < 0
      ? [['Not measured']]
      : [['written', say(ins[i])], ...(both ? [['read', say(outs[i])]] : [])],
  );
}

/** What a person should know of, the worst first. */
function look(it) {
  const found = [];
  if (it.down.length)
    found.push([
      'bad',
      areDown(it),
      'A node counts as down if it sends no heartbeats, or does not respond at its advertised address.',
      'cluster',
      '',
    ]);
  if (it.noController)
    found.push([
      'bad',
      'The quorum has no active controller',
      'Start a majority of the controllers. Until then, failed leaders are not replaced.',
      'cluster',
      '',
    ]);
  if (it.leaderless)
    found.push([
      'bad',
      `${many(it.leaderless, 'partition has', 'partitions have')} no leader`,
      'Clients cannot produce to or consume from a partition until one of its in-sync replicas is back.',
      'cluster',
      '',
    ]);
  if (it.missing)
    found.push([
      'hot',
      `${many(it.missing, 'partition is', 'partitions are')} under-replicated`,
      'A broker is down or is catching up. Writes continue on partitions that have enough in-sync replicas.',
      'cluster',
      '',
    ]);
  for (const { tone, title, detail, href, since } of warnings(it))
    found.push([tone, title, detail, href, `for ${fmt.span(Math.max(0, it.at - since) / 1000)}`]);
  if (holdups.length)
    found.push([
      'warn',
      holdupTitle(),
      `Consumers of committed records wait in ${[...new Set(holdups.map((each) => each.topic))].join(', ')}.`,
      'cluster',
      `for ${fmt.span(holdups[0].openMs / 1000)}`,
    ]);
  for (const g of endangeredGroups(it))
    found.push([
      'bad',
      `${g.name} may lose records`,
      `Retention may delete its unread records ${g.leftMs ? `in ${fmt.span(g.leftMs / 1000)}` : 'at any moment'}.`,
      toGroup(g.name),
      '',
    ]);
  for (const g of lateGroups(it))
    found.push([
      'warn',
      `${g.name} is behind`,
      `The lag is ${g.records < 0 ? 'unknown in some partitions' : many(g.records, 'record', 'records')}.` +
        (g.state === 'Empty' ? ' The group has no active members.' : ''),
      toGroup(g.name),
      fmt.span(g.behindMs / 1000),
    ]);
  const tones = { bad: 'var(--bad)', warn: 'var(--warn)', hot: 'var(--accent)' };
  put(
    $('look'),
    ...(found.length
      ? found.map(([tone, what, why, href, since]) =>
          h(
            'a.item',
            { href },
            h(
              'div.row',
              {},
              h('span.pip', {
                '--tone': tones[tone],
                '--fill': tone === 'hot' ? null : tones[tone],
              }),
              h('b.cut', {}, what),
              h('span.grow'),
              h('span.faint.since', {}, since),
            ),
            h('p.soft', {}, why),
          ),
        )
      : [h('p.faint.pad', {}, here.isStandalone ? 'No broker, replica or group needs attention.' : 'There are no warnings.')]),
  );
}

function busiest({ topics }) {
  const isKnown = topics.every((t) => t.rate >= 0);
  const busy = topics
    .filter((t) => t.rate > 0 && !t.internal)
    .sort((a, b) => b.rate - a.rate)
    .slice(0, 8);
  const most = busy[0]?.rate ?? 1;
  put(
    $('busy'),
    ...(busy.length
      ? busy.map((t) =>
          h(
            'a.lv',
            { href: `messages?topic=${encodeURIComponent(t.name)}`, '--part': t.rate / most },
            name(t.name, 12),
            h('span.v', {}, fmt.rate(t.rate)),
          ),
        )
      : [h('p.faint.pad', {}, isKnown ? 'No records are being written at the moment.' : 'Measuring…')]),
  );
}

function firstRun({ restricted }) {
  if (restricted) {
    const text = 'The cluster is empty, or ACLs hide its topics and groups from you. Ask for the Describe permission.';
    put($('main'), state({ level: 'h1', title: 'There are no topics that you may see.', text }));
    return;
  }
  put(
    $('main'),
    state({
      level: 'h1',
      title: 'The broker is running. Nothing has been written yet.',
      text: 'Copy a command below to get started. Every Kafka client works unchanged.',
      commands: [
        ['Create a topic', moldau('topic create', 'clicks')],
        ['Write a record', `echo hello | ${moldau('produce', 'clicks')}`],
        ['Read it back', moldau('consume', 'clicks', '--from-beginning')],
        ['With your tools', script('kafka-console-producer.sh', '--topic', 'clicks')],
      ],
    }),
  );
}

let isFirstRun = false;
function told(it) {
  const isEmpty = !it.topics && !it.groups && !it.down.length && !it.warnings.length && !it.noController;
  if (isFirstRun && !isEmpty) location.reload();
  if (isFirstRun) return;
  if (isEmpty) {
    isFirstRun = true;
    firstRun(it);
    return;
  }
  heardAt = it.at;
  if (!isLive) return;
  traffic = it.traffic;
  isAlone = it.brokersInAll === 1;
  const isFirst = !hasPast;
  hasPast = it.node !== undefined;
  range.picker.hidden = !hasPast;
  if (isFirst) lookBack();
  put($('health'), health(it));
  figures(it);
  look(it);
  drawFlow();
}

const setLive = (on) => {
  isLive = on;
  $('live').setAttribute('aria-pressed', String(on));
  put($('live'), wave(), 'Live');
};
$('live').onclick = () => setLive(!isLive);
setLive(true);
$('span').append(range.picker);
const lookBack = watch(
  () => hasPast && `/api/history?${range.query()}`,
  10_000,
  (course) => {
    past = course;
    drawFlow();
  },
);
frame('home', told);
watch('/api/pulse', STEP_MS, (now) => (pulse = now));
watch(`/api/transactions?olderMs=${HOLDUP_MS}`, 10_000, ({ transactions = [] }) => {
  holdups = transactions.sort((a, b) => b.openMs - a.openMs);
});
new ResizeObserver(drawFlow).observe($('flow'));
watch('/api/topics', STEP_MS * 2, (found) => isFirstRun || busiest(found));
