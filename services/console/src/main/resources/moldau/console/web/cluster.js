import { $, h, icon, put } from './dom.js';
import { fmt, name } from './format.js';
import { frame } from './shell.js';
import { watch } from './api.js';
import { params, remember } from './address.js';
import { copy } from './talk.js';
import { watchBalancer } from './balancer.js';
import { balance, drain, watchMoves } from './moves.js';
import { ofBrokers, settingList } from './setting-list.js';
import { watchMirrors } from './mirrors.js';
import { watchTransactions } from './transactions.js';

const MISSING_SHOWN = 8;
const NODE_COLUMNS = [
  ['Node', ''],
  ['Address', '.wide.roomy'],
  ['Rack', '.wide.roomy'],
  ['Leaders', '.num'],
  ['Replicas', '.num.wide'],
  ['Out of sync', '.num.wide'],
  ['Flush', '.num.wide'],
  ['Disk', ''],
  ['', '.num'],
];
const whose = h('select.btn', { 'aria-label': 'Broker whose settings are shown', hidden: true });

frame('cluster');

const count = (n) => (n === undefined ? '–' : fmt.int(n));

const flushTime = (ms) => (ms < 0.1 ? '<\u00a00.1\u00a0ms' : fmt.millis(ms));

function flush(it) {
  if (!it) {
    const title = 'The broker reports no flush that a write has waited for in the last minute';
    return h('span.faint', { title }, '–');
  }
  const title = `Median and 99th percentile of the last minute's flushes in ${it.directory}`;
  return h(
    'span',
    { title },
    flushTime(it.medianMs),
    h('span.faint.sub', {}, `p99 ${flushTime(it.p99Ms)}`),
  );
}

function node(it, quorum) {
  const used = it.totalBytes ? it.usedBytes / it.totalBytes : 0;
  const cells = [
    [
      h('b', {}, fmt.int(it.id)),
      it.up
        ? h('span.faint.sub', {}, quorum?.leader === it.id ? 'active controller' : '')
        : h('span.bad.sub', {}, 'down'),
    ],
    h('span.mono', {}, it.address),
    it.rack ?? '–',
    count(it.leads),
    count(it.replicas),
    it.missing ? h('span.hot', {}, fmt.int(it.missing)) : h('span.faint', {}, count(it.missing)),
    flush(it.flush),
    it.totalBytes
      ? h(
          'div.disk',
          { '--part': used, title: `${fmt.bytes(it.usedBytes)} of ${fmt.bytes(it.totalBytes)}` },
          `${Math.round(used * 100)} %`,
        )
      : '–',
    h('span.faint', {}, it.totalBytes ? fmt.bytes(it.totalBytes) : ''),
  ];
  return h(
    'div.tr',
    {},
    cells.map((cell, i) => h(`div${NODE_COLUMNS[i][1]}`, {}, cell)),
  );
}

function voter(it, quorum) {
  const isLeader = it.id === quorum.leader;
  const heard =
    it.fetchedAt > 0
      ? `, last fetch ${fmt.span(Math.max(0, Date.now() - it.fetchedAt) / 1000)} ago`
      : '';
  const said = isLeader
    ? 'leads'
    : it.silent
      ? `not responding${heard}`
      : it.lacks < 0
        ? 'progress unknown'
        : it.lacks
          ? `${fmt.recordCount(it.lacks)} behind${heard}`
          : `caught up${heard}`;
  return h(
    'div.lv',
    {},
    h('span', {}, `Node ${it.id}`),
    h(`span.cut.${it.silent ? 'bad' : it.lacks ? 'warn' : 'soft'}`, {}, said),
    h('span.v.mono.soft', {}, it.end === '-1' ? '–' : fmt.int(BigInt(it.end))),
  );
}

let isAllShown = false;
function missing(it) {
  const shown = isAllShown ? it.missing : it.missing.slice(0, MISSING_SHOWN);
  const rest = it.missing.length - shown.length;
  const isStale = it.quorum?.leader < 0 || it.nodes.some((each) => !each.up && each.replicas > 0);
  const none = isStale ? 'Unknown. The metadata does not reflect the outage yet.' : 'None. All replicas are in sync.';
  const more = () => {
    isAllShown = true;
    missing(it);
  };
  $('under').textContent = it.missingInAll ? fmt.int(it.missingInAll) : '';
  put(
    $('missing'),
    ...shown.map((p) =>
      h(
        'div.lv',
        {},
        name(`${p.topic}-${p.partition}`, 12),
        h(`span.${p.led ? 'faint' : 'bad'}`, {}, p.led ? '' : 'no leader'),
        h('span.v', {}, `node ${p.on.join(', ')}`),
      ),
    ),
    ...(rest > 0 ? [h('button.more.link', { onclick: more }, `${rest} more`)] : []),
    ...(it.missing.length ? [] : [h('p.faint', {}, none)]),
  );
}

function told(it) {
  $('release').textContent = it.release;
  put($('cid'), it.cluster, icon('copy'));
  $('cid').onclick = () => copy(it.cluster);
  put(
    $('nodes'),
    h(
      'div.tr.th',
      {},
      NODE_COLUMNS.map(([text, more]) => h(`span${more}`, {}, text)),
    ),
    it.nodes.sort((a, b) => a.id - b.id).map((each) => node(each, it.quorum)),
  );
  const { quorum } = it;
  const leader = quorum?.leader < 0 ? 'no active controller' : `led by node ${quorum?.leader}`;
  $('epoch').textContent = quorum ? `epoch ${fmt.int(quorum.epoch)}, ${leader}` : '';
  put(
    $('quorum'),
    quorum ? quorum.voters.map((each) => voter(each, quorum)) : h('p.faint', {}, 'Unknown.'),
  );
  missing(it);
  offer(it.nodes);
}

function offer(nodes) {
  for (const [id, open] of Object.entries({ balance, drain })) {
    $(id).disabled = nodes.length < 2;
    $(id).title = nodes.length < 2 ? 'This needs at least two brokers' : '';
    $(id).onclick = () => open(nodes, lookAtMoves);
  }
  const up = nodes.filter((each) => each.up).map((each) => `${each.id}`);
  if (up.join() === [...whose.options].map((each) => each.value).join()) return;
  const chosen = params.get('broker');
  put(
    whose,
    up.map((id) => h('option', { value: id, selected: id === chosen }, `Broker ${id}`)),
  );
  whose.hidden = up.length < 2;
}

const lookAtSettings = settingList($('settings'), ofBrokers(), whose);
whose.onchange = () => {
  remember({ broker: whose.value });
  lookAtSettings();
};
const lookAtMoves = watchMoves($('moves'));
watchBalancer($('balancer'), $('mode'));
watchTransactions($('transactions'));
watchMirrors($('mirroring'), $('mirrors'));
watch('/api/cluster', 3000, told);
