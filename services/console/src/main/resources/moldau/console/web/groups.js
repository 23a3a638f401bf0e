import { $, h, icon, put } from './dom.js';
import { fmt, name } from './format.js';
import { spark } from './charts.js';
import { filled, lineChart } from './timechart.js';
import { timeRange } from './range.js';
import { LATE_MS, frame } from './shell.js';
import { PATIENCE_MS, get, post, watch } from './api.js';
import { moldau } from './commands.js';
import { here } from './here.js';
import { params, remember } from './address.js';
import { virtual } from './table.js';
import { refocus } from './rows.js';
import { reset } from './group-reset.js';
import { explanation } from './group-explanation.js';
import { replay } from './replay.js';
import { confirm, counted } from './change.js';
import { state } from './talk.js';

const STEP_MS = 4000;
const NOISE_MS = 20_000;
let groups = [],
  current = params.get('group'),
  detail = null,
  measuredAt = 0;
/** Why there is no detail, and the group whose detail is on its way. */
let noDetail = '',
  awaited = null;

/** What the node remembers of a group, with the path by which that was asked. */
let past = null,
  hasPast = false;
const range = timeRange(['4m', '1h', '24h', '7d', '30d'], '4m', () => {
  lookBack();
  draw();
});
const pastPath = () =>
  hasPast &&
  groups.some((g) => g.name === current) &&
  `/api/history?${range.query()}&group=${encodeURIComponent(current)}`;
const lookBack = watch(pastPath, 10_000, (course, path) => {
  past = { course, path };
  draw();
});

frame('groups', (summary) => {
  const isFirst = !hasPast;
  hasPast = summary.node !== undefined;
  range.picker.hidden = !hasPast;
  if (isFirst) lookBack();
});

const tone = (ms) => (ms > LATE_MS ? 'var(--warn)' : null);
const behind = (ms) => (ms < 0 ? '–' : fmt.span(ms / 1000));

const KINDS = { classic: 'Classic', consumer: 'Consumer', share: 'Share', streams: 'Streams' };
const kind = (g) => KINDS[g.kind.toLowerCase()] ?? g.kind;

/** Of the groups, those that the filter leaves. */
let some = [];
let list;

function row(i) {
  const g = some[i];
  return h(
    'div.tr.is-link.group-cols',
    { 'aria-current': g.name === current ? 'true' : null, onclick: () => choose(g.name) },
    h(
      'a',
      {
        href: `?group=${encodeURIComponent(g.name)}`,
        tabindex: -1,
        onclick: (e) => e.preventDefault(),
      },
      name(g.name, 12),
    ),
    h('span.kind.faint.cut', { title: `${kind(g)} group, ${g.state}` }, `${kind(g)}, ${g.state}`),
    h('span.roomy', {}, spark(g.trend, { tone: tone(g.behindMs), floor: NOISE_MS })),
    h(`span.num${g.behindMs > LATE_MS ? '.warn' : ''}`, {}, behind(g.behindMs)),
  );
}

function rows() {
  const word = $('q').value.trim().toLowerCase();
  some = groups.filter((g) => g.name.toLowerCase().includes(word));
  list ??= virtual($('rows'), { count: 0, row: 36, head: $('th'), draw: row, label: 'Groups' });
  $('none').hidden = some.length > 0;
  $('none').textContent = `No group has “${$('q').value}” in its name.`;
  $('rows').hidden = !some.length;
  list.update(some.length);
}

function choose(group) {
  current = group;
  detail = null;
  noDetail = '';
  remember({ group });
  rows();
  draw();
  if (group) look();
  lookBack();
}

const chart = h('div.chart');
const drawChart = lineChart(chart, range, {
  label: 'Consumer lag in time',
  format: behind,
  floor: NOISE_MS,
  isTime: true,
});

/** The last minutes are measured for this page; all else the node remembers. */
function lately(g) {
  const from = (Math.floor(measuredAt / STEP_MS) - g.trend.length + 1) * STEP_MS;
  const known = past?.path === pastPath() && past.course,
    own = { from, stepMs: STEP_MS, behindMs: g.trend };
  const course =
    range.is('4m') || !hasPast ? { ...own, behindMs: filled(own, 'behindMs', known) } : known;
  chart.classList.toggle('waits', !course);
  if (course)
    drawChart(course, [
      {
        label: 'behind',
        values: course.behindMs,
        tone: tone(Math.max(...course.behindMs)) ?? undefined,
      },
    ]);
}

/** Retention that comes so soon is worth a word. */
const SOON_MS = 24 * 3600e3;
const loses = (g) =>
  g.leftMs < 0 || g.leftMs > SOON_MS
    ? ''
    : g.leftMs === 0
      ? ' Retention may delete its unread records at any moment.'
      : ` In ${behind(g.leftMs)} retention starts to delete its unread records.`;

function why(g) {
  // Until its members are known, its state tells whether it has any.
  const members = detail?.members.length ?? (g.state === 'Empty' ? 0 : 1);
  if (g.state === 'Unknown') return ['Unknown.', 'The group’s coordinator does not respond.'];
  if (g.records < 0 && !g.topics.length)
    return ['Unknown.', 'The group has no committed offsets in the topics that you may see.'];
  if (g.behindMs < 0 && (members || g.records <= 0))
    return ['Unknown.', 'The consumer lag cannot be measured at the moment.'];
  if (g.records < 0 && !members) return ['No active members.', 'The lag of some partitions cannot be measured.'];
  if (g.records && !members) return ['No active members.', `The lag is ${fmt.recordCount(g.records)}.`];
  if (!members && g.kind === 'share') return ['No active members.', 'No job is due.'];
  if (!members) return ['No active members.', 'The group has consumed all records.'];
  if (g.state !== 'Stable')
    return ['Rebalancing.', 'Members continue to read the partitions that they keep.'];
  if (g.behindMs > LATE_MS)
    return [
      'Lagging.',
      `The oldest unread record was written ${behind(g.behindMs)} ago.`,
    ];
  if (g.rising)
    return ['Falling behind.', `The lag is rising. The oldest unread record was written ${behind(g.behindMs)} ago.`];
  if (g.behindMs > NOISE_MS) return ['Behind.', `The oldest unread record was written ${behind(g.behindMs)} ago.`];
  return [
    'Keeping up.',
    `The group reads records of ${g.topics.join(' and ')} ${behind(Math.max(0, g.behindMs))} after they are written.`,
  ];
}

function resetLink(p) {
  if (here.isReadOnly) return fmt.int(p.partition);
  const label = `Reset partition ${p.partition} of ${p.topic}`;
  const onclick = () => reset(groups.find((g) => g.name === current), detail.partitions, p, refresh);
  return h('button.link', { 'data-key': label, 'aria-label': label, title: label, onclick }, fmt.int(p.partition));
}

function recordLink({ topic, partition, at, records }, text) {
  if (!(records > 0)) return text;
  const href = `messages?${new URLSearchParams({ topic, partition, offset: at, orNext: 1, group: current })}`;
  return h('a.link', { href, 'data-key': `next ${topic} ${partition}`, title: 'Show the next record to read' }, text);
}

function partitions(topic, parts) {
  const link = h('a.link', { href: `messages?topic=${encodeURIComponent(topic)}` }, topic);
  const number = (n) => (n === undefined || n < 0 ? '–' : fmt.int(BigInt(n)));
  const isKnown = parts.every((p) => p.records >= 0);
  const sum = parts.reduce((all, p) => all + Math.max(0, p.records), 0);
  const heads = [
    ['Partition', ''],
    [detail.queue ? 'Start offset' : 'Committed', '.num'],
    ['End offset', '.num'],
    ['Lag', '.num'],
    ['Lag in time', '.num.wide'],
    ['Member', '.cut.wide.roomy'],
  ];
  const line = (p) =>
    h(
      'div.tr',
      {},
      h('span', {}, resetLink(p)),
      p.at === undefined ? h('span.num.faint', {}, 'none') : h('span.num', {}, recordLink(p, number(p.at))),
      h('span.num', {}, number(p.end)),
      h(`span.num${p.records > 0 ? '' : '.faint'}`, {}, number(p.records)),
      h(`span.num.wide${p.behindMs > LATE_MS ? '.warn' : ''}`, {}, behind(p.behindMs)),
      h('span.faint.cut.wide.roomy', { title: p.member ?? '' }, p.member ?? 'unassigned'),
    );
  return h(
    'section.sec',
    {},
    h(
      'header',
      {},
      h('h2.cut', {}, 'Partitions of ', link),
      h('span.faint.sum', {}, isKnown || sum ? `Lag: ${isKnown ? '' : 'at least '}${counted(sum, 'record')}` : ''),
    ),
    h(
      'div.tbl.offsets',
      {},
      h('div.tr.th', {}, heads.map(([text, more]) => h(`span${more}`, {}, text))),
      parts.map(line),
    ),
  );
}

function remove(g) {
  const members = detail?.members.length ?? 0;
  const run = async () => {
    await post(`/api/groups/${encodeURIComponent(g.name)}/delete`, {});
    choose(null);
    return `Group ${g.name} was deleted`;
  };
  confirm({
    title: `Delete ${g.name}?`,
    shows: members
      ? h('p.warn', {}, `The group has ${counted(members, 'active member')}. Stop its consumers first.`)
      : h(
          'div.loss',
          {},
          h('p', {}, h('b', {}, 'Its offsets are lost. The records of its topics stay.')),
          h('p.soft', {}, 'A consumer that joins it again starts as in a new group, so it may skip or repeat records.'),
        ),
    shell: moldau('group delete', g.name),
    act: 'Delete group',
    run: members ? undefined : run,
    done: refresh,
  });
}

function members(all) {
  const heads = [
    ['Client', ''],
    ['Host', '.wide'],
    ['Member', '.wide'],
    ['Partitions', '.num'],
  ];
  return h(
    'section.sec',
    {},
    h('header', {}, h('h2', {}, 'Members'), h('span.faint', {}, fmt.int(all.length))),
    h(
      'div.tbl.members',
      {},
      h(
        'div.tr.th',
        {},
        heads.map(([text, more]) => h(`span${more}`, {}, text)),
      ),
      all
        .slice(0, 100)
        .map((m) =>
          h(
            'div.tr',
            {},
            h('span.cut', {}, m.client),
            h('span.mono.soft.wide', {}, m.host),
            h('span.soft.cut.wide', { title: m.id }, m.id),
            h('span.num', {}, fmt.int(m.partitions)),
          ),
        ),
    ),
  );
}

/** What a share group has yet to finish, and what became of the records that it gave up. */
function deliveries({ unfinished, notDue, redeliveries, deliveryLimit, lockMs, deadLetterTopic, deadLetters, flaw }) {
  const count = (n) => (n < 0 ? '–' : fmt.int(n));
  const line = (what, value) => h('div.lv', {}, h('span.cut', {}, what), h('span.v', {}, value));
  // The topic is created with the first dead letter, so there may be nothing to link to.
  const href = `messages?topic=${encodeURIComponent(deadLetterTopic)}`;
  const topic = deadLetters === 0 ? deadLetterTopic : h('a.link', { href }, deadLetterTopic);
  const onclick = () => replay({ topic: deadLetterTopic, group: current, done: refresh });
  const sendBack = h('button.btn.tiny.changes', { 'data-key': 'replay', onclick }, 'Send dead letters back…');
  return h(
    'section.sec',
    { id: 'deliveries' },
    h('header', {}, h('h2', {}, 'Deliveries and dead letters'), deadLetterTopic && deadLetters !== 0 && sendBack),
    h(
      'div',
      {},
      line('Records that are waiting or being processed', count(unfinished)),
      notDue > 0 && line('Of these, not due yet and therefore no lag', count(notDue)),
      redeliveries > 0 && line('Of these, released or timed out before', count(redeliveries)),
      line('Delivery attempts for each record, at most', count(deliveryLimit)),
      line('Time to acknowledge a delivery', behind(lockMs)),
      deadLetterTopic
        ? line(['Dead letters in ', topic], count(deadLetters))
        : line('Dead letters', deadLetterTopic === null ? '–' : 'discarded, because the group has no topic for them'),
      flaw && h('p.warn', {}, flaw),
    ),
  );
}

function draw() {
  const g = groups.find((each) => each.name === current),
    box = $('detail');
  $('split').classList.toggle('open', !!g);
  // Whoever follows a link must not reset another group in place of the one that was meant.
  const text = 'It is not among the groups that you can see. A new group appears within seconds.';
  if (!g) return put(box, current && groups.length > 0 && state({ title: `No group ${current}`, text }));
  const [first, rest] = why(g);
  const focused = box.contains(document.activeElement) && document.activeElement;
  const topics = Map.groupBy(detail?.partitions ?? [], (p) => p.topic);
  put(
    box,
    h(
      'header.bar',
      {},
      h(
        'button.btn.bare.thin',
        { onclick: () => choose(null), 'aria-label': 'All groups' },
        icon('back'),
      ),
      h('h1.grow', {}, name(g.name, 12)),
      h(
        'a.btn',
        { 'data-key': 'settings', href: `group-settings?group=${encodeURIComponent(g.name)}` },
        'Settings',
      ),
      h(
        'button.btn.changes',
        {
          'data-key': 'reset',
          onclick: () => reset(g, detail.partitions, null, refresh),
          disabled: !detail?.partitions.length,
        },
        'Reset offsets…',
      ),
      h('button.btn.risk.changes', { 'data-key': 'delete', onclick: () => remove(g) }, 'Delete…'),
    ),
    h(
      'div.pad',
      {},
      h('p.soft', { id: 'kind' }, `Type: ${kind(g)} group. State: ${g.state}.`),
      h(
        'p.lead',
        {},
        h(`b${g.behindMs > LATE_MS ? '.warn' : ''}`, {}, first),
        ` ${rest}`,
        h('span.warn', {}, loses(g)),
      ),
      explained.diagnosis(),
      h(
        'section.sec',
        {},
        h(
          'header',
          {},
          h('h2', {}, 'Consumer lag in time'),
          h('span.faint.grow', {}, g.records < 0 ? '' : `${fmt.recordCount(g.records)} now`),
          range.picker,
        ),
        chart,
      ),
      detail?.queue && deliveries(detail.queue),
      noDetail && h('p.warn', {}, `Its partitions and members are not shown: ${noDetail}.`),
      [...topics].map(([topic, parts]) => partitions(topic, parts)),
      detail?.members.length > 0 && members(detail.members),
      explained.events(),
    ),
  );
  lately(g);
  if (focused?.isConnected) focused.focus({ preventScroll: true });
  else if (focused) refocus(focused.dataset.key);
}

async function look() {
  const group = current;
  if (awaited === group) return;
  awaited = group;
  const [found, why] = await get(`/api/groups/${encodeURIComponent(group)}`, PATIENCE_MS).then(
    (it) => [it, ''],
    (fault) => [null, fault.message],
  );
  if (awaited === group) awaited = null;
  if (group !== current) return;
  [detail, noDetail] = [found, why];
  draw();
}

function whyNone({ partial, restricted }) {
  if (partial)
    return { title: 'The groups are not known', text: 'Some group coordinators do not respond or have no leader.' };
  if (restricted)
    return { title: 'No groups that you may see', text: 'There are none, or ACLs hide them from you.' };
  return {
    title: 'No consumer groups yet',
    text: 'A group appears here when its first member joins. You will then see its consumer lag in seconds.',
    commands: [['Start a consumer', moldau('consume', 'clicks', '--group', 'first-group')]],
  };
}

function told(found) {
  const before = pastPath();
  groups = found.groups;
  measuredAt = found.at;
  $('empty')?.remove();
  $('split').hidden = !groups.length;
  if (!groups.length) {
    $('main').append(
      h(
        'div',
        { id: 'empty' },
        state(whyNone(found)),
      ),
    );
    return;
  }
  if (!current && innerWidth > 900) [current, detail, noDetail] = [groups[0].name, null, ''];
  rows();
  draw();
  if (current) look();
  if (pastPath() !== before) lookBack();
}

$('q').oninput = rows;
const explained = explanation(() => current, draw);
const refresh = watch('/api/groups', STEP_MS, told);
addEventListener('keydown', (e) => {
  if (e.target.closest('input, dialog')) return;
  const step = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 }[e.key];
  if (!step || !current) return;
  e.preventDefault();
  const at = Math.max(
    0,
    Math.min(some.length - 1, some.findIndex((g) => g.name === current) + step),
  );
  if (!some[at]) return;
  choose(some[at].name);
  list.reach(at);
});
