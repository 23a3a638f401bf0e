import { $, h, icon, put } from './dom.js';
import { fmt, name } from './format.js';
import { frame } from './shell.js';
import { get, watch } from './api.js';
import { params, remember } from './address.js';
import { copy, say } from './talk.js';
import { source } from './topic-tables.js';

const MISSING_SHOWN = 8;
const NODE_COLUMNS = [
  ['Node', ''],
  ['Address', '.wide.roomy'],
  ['Zone', '.wide.roomy'],
  ['Leads', '.num'],
  ['Copies', '.num.wide'],
  ['Missing', '.num.wide'],
  ['Disk', ''],
  ['', '.num'],
];
let settings = [],
  isOnlyChanged = params.get('only') !== 'all';

frame('cluster');

const count = (n) => (n === undefined ? '–' : fmt.int(n));

function node(it, quorum) {
  const used = it.totalBytes ? it.usedBytes / it.totalBytes : 0;
  const cells = [
    [
      h('b', {}, fmt.int(it.id)),
      it.up
        ? h('span.faint.sub', {}, quorum?.leader === it.id ? 'leads the quorum' : '')
        : h('span.bad.sub', {}, 'down'),
    ],
    h('span.mono', {}, it.address),
    it.rack ?? '–',
    count(it.leads),
    count(it.replicas),
    it.missing ? h('span.hot', {}, fmt.int(it.missing)) : h('span.faint', {}, count(it.missing)),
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
      ? `, last asked ${fmt.span(Math.max(0, Date.now() - it.fetchedAt) / 1000)} ago`
      : '';
  const said = isLeader
    ? 'leads'
    : it.silent
      ? `does not answer${heard}`
      : it.lacks
        ? `lacks ${fmt.int(it.lacks)} records${heard}`
        : `has everything${heard}`;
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
    ...(it.missing.length ? [] : [h('p.faint', {}, 'None: every copy is complete.')]),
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
  if (it.quorum) {
    $('epoch').textContent = `epoch ${fmt.int(it.quorum.epoch)}, led by node ${it.quorum.leader}`;
    put($('quorum'), ...it.quorum.voters.map((each) => voter(each, it.quorum)));
  }
  missing(it);
}

function conf() {
  const word = $('q').value.trim().toLowerCase();
  const some = settings.filter(
    (each) =>
      (!isOnlyChanged || each.from !== 'default' || word) &&
      `${each.name} ${each.what}`.toLowerCase().includes(word),
  );
  const choice = ([text, value]) => {
    const choose = () => {
      isOnlyChanged = value;
      remember({ only: value ? '' : 'all' });
      conf();
    };
    return h('button', { 'aria-pressed': String(value === isOnlyChanged), onclick: choose }, text);
  };
  put(
    $('only'),
    ...[
      ['Changed', true],
      [`All ${settings.length}`, false],
    ].map(choice),
  );
  const heads = [
    ['Name', ''],
    ['Value', ''],
    ['Comes from', '.wide'],
    ['What it does', '.wide.roomy'],
  ];
  put(
    $('conf'),
    h(
      'div.tr.th',
      {},
      heads.map(([text, more]) => h(`span${more}`, {}, text)),
    ),
    ...some.map((each) =>
      h(
        'div.tr',
        {},
        h('span.mono.cut', { title: each.name }, each.name),
        h(
          'span.mono.cut',
          { title: each.value ?? '' },
          each.value ?? h('span.faint', {}, 'hidden'),
        ),
        h('span.wide', {}, source(each.from)),
        h('span.soft.cut.wide.roomy', { title: each.what }, each.what),
      ),
    ),
  );
  if (!some.length)
    $('conf').append(
      h(
        'p.pad.faint',
        {},
        word ? `No setting mentions “${$('q').value}”.` : 'Everything is as it comes.',
      ),
    );
}

$('q').value = params.get('q') ?? '';
$('q').oninput = conf;
watch('/api/cluster', 3000, told);
get('/api/settings').then(
  (it) => {
    settings = it.settings.sort((a, b) => (a.name < b.name ? -1 : 1));
    conf();
  },
  (fault) => say(fault.message),
);
