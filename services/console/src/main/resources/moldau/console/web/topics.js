import { $, h, icon, put } from './dom.js';
import { fmt, name } from './format.js';
import { spark } from './charts.js';
import { bones, virtual } from './table.js';
import { LATE_MS, frame } from './shell.js';
import { post, watch, whyNot } from './api.js';
import { moldau, script } from './commands.js';
import { here } from './here.js';
import { params, remember } from './address.js';
import { counted } from './change.js';
import { copy, form, say, state } from './talk.js';

const DAY_MS = 86_400_000;
const COUNTED = 'End offsets minus start offsets. Transaction markers and compacted records count too.';
const COLUMNS = [
  ['name', 'Name'],
  ['rate', 'Records/s', 'num'],
  [null, '', 'roomy'],
  ['records', 'Records', 'num'],
  ['bytes', 'Size', 'num'],
  ['parts', 'Partitions', 'num.roomy'],
  ['keep', 'Retention', 'roomy'],
  [null, 'Groups'],
  ['behindMs', 'Lag', 'num'],
];

let topics = [],
  quiet = [],
  areReadersKnown = false,
  shown = [],
  at = 0,
  hasMoved = false,
  list;
let by = params.get('sort') ?? 'name',
  isDown = params.get('dir') === 'down';
let showsStreams = params.get('streams') === '1';
const chosen = new Set();

frame('topics');

function kept(t) {
  if (t.policy === 'compact') return 'compacted';
  if (t.keepMs === '') return '–';
  const ms = keepMs(t);
  return ms === Infinity
    ? 'for ever'
    : ms % DAY_MS === 0
      ? `${fmt.int(ms / DAY_MS)} ${ms === DAY_MS ? 'day' : 'days'}`
      : fmt.span(ms / 1000);
}
const keepMs = (t) => (Number(t.keepMs) < 0 || Number(t.keepMs) >= 2 ** 63 ? Infinity : Number(t.keepMs));
const page = (t) => `messages?topic=${encodeURIComponent(t.name)}`;

function sortBy(key) {
  isDown = key === by ? !isDown : key !== 'name';
  by = key;
  remember({ sort: by === 'name' ? '' : by, dir: isDown ? 'down' : '' });
  heads();
  filter();
}

function heads() {
  put(
    $('th'),
    ...COLUMNS.map(([key, label, more]) => {
      const isWide = key !== 'name' && key !== 'behindMs';
      const sorted = key !== null && key === by ? (isDown ? 'descending' : 'ascending') : null;
      return h(
        `span${more ? `.${more}` : ''}${isWide ? '.wide' : ''}`,
        { 'aria-sort': sorted },
        key
          ? h('button', { onclick: () => sortBy(key) }, label)
          : label || h('span.sr', {}, 'Last two minutes'),
      );
    }),
  );
}

function row(i) {
  const t = shown[i];
  const box = h('input.check.wide', {
    type: 'checkbox',
    tabindex: -1,
    'aria-label': `Select ${t.name}`,
    onchange: (e) => {
      if (e.target.checked) chosen.add(t.name);
      else chosen.delete(t.name);
      tools();
    },
  });
  box.checked = chosen.has(t.name);
  const readers = t.readers.join(', ');
  const records = fmt.records(t.records, t.policy);
  return h(
    'div.tr.is-link.topics-cols',
    {
      'aria-selected': i === at && hasMoved ? 'true' : null,
      onclick: (e) => e.target !== box && (location.href = page(t)),
    },
    h(
      'div',
      {},
      box,
      h('a', { href: page(t), tabindex: -1 }, name(t.name, 12)),
      h('div.thin.faint.under-name', {}, `${records} ${records === '1' ? 'record' : 'records'} · ${fmt.rate(t.rate)} /s · ${fmt.bytes(t.bytes)}`),
    ),
    h(`span.num.wide${t.rate > 0 ? '' : '.faint'}`, {}, fmt.rate(t.rate)),
    h('span.wide.roomy', {}, spark(t.trend ?? quiet)),
    h(`span.num.wide${t.records > 0 ? '' : '.faint'}`, { title: COUNTED }, records),
    h(`span.num.wide${t.bytes ? '' : '.faint'}`, {}, fmt.bytes(t.bytes)),
    h('span.num.wide.roomy', {}, fmt.int(t.parts)),
    h('span.wide.roomy', {}, kept(t)),
    h(
      `span.cut.wide.${readers ? 'soft' : 'faint'}`,
      { title: readers },
      readers || (t.internal ? 'the brokers' : areReadersKnown ? 'none' : '–'),
    ),
    h(
      `span.num${t.behindMs > LATE_MS ? '.warn' : readers ? '' : '.faint'}`,
      {},
      readers && t.behindMs >= 0 ? fmt.span(t.behindMs / 1000) : '–',
    ),
  );
}

function filter() {
  if (!list) return;
  const word = $('q').value.trim().toLowerCase();
  const of = (t) => (by === 'keep' ? (t.policy === 'compact' ? -2 : keepMs(t)) : t[by]);
  $('rows').style.setProperty('--longest-name', topics.reduce((most, t) => Math.max(most, t.name.length), 0));
  shown = topics
    .filter((t) => (word ? t.name.toLowerCase().includes(word) : showsStreams || !t.streams))
    .sort((a, b) => {
      const x = of(a),
        y = of(b);
      return (x < y ? -1 : x > y ? 1 : a.name < b.name ? -1 : 1) * (isDown ? -1 : 1);
    });
  const all = fmt.int(topics.length);
  const folded = topics.filter((t) => t.streams).length;
  $('streams').hidden = !folded || !!word;
  $('streams').textContent = `${showsStreams ? 'Hide' : 'Show'} ${counted(folded, 'internal topic')} of Streams`;
  $('count').textContent = word || shown.length < topics.length ? `${fmt.int(shown.length)} of ${all}` : all;
  $('none')?.remove();
  $('rows').hidden = !shown.length;
  if (!shown.length && word) nothing();
  list.update(shown.length);
}

function nothing() {
  const showAll = () => {
    $('q').value = '';
    remember({ q: '' });
    filter();
  };
  $('main').append(
    h(
      'div',
      { id: 'none' },
      state({
        title: `No topic has “${$('q').value}” in its name`,
        text: 'The filter searches topic names only. To search records, open a topic.',
        act: h('button.btn', { onclick: showAll }, 'Show all topics'),
      }),
    ),
  );
}

const picked = () => topics.filter((t) => chosen.has(t.name));

function tools() {
  $('picked')?.remove();
  $('rows').classList.toggle('choosing', chosen.size > 0);
  if (!chosen.size) return;
  const none = () => {
    chosen.clear();
    tools();
    list.update(shown.length);
  };
  $('main').append(
    h(
      'div.picked',
      { id: 'picked', role: 'toolbar', 'aria-label': 'Selected topics' },
      h('b', {}, `${chosen.size} selected`),
      h('span.faint', {}, fmt.bytes(picked().reduce((sum, t) => sum + Math.max(0, t.bytes), 0))),
      h('span.grow'),
      h(
        'button.btn',
        { onclick: () => copy([...chosen].join('\n'), 'Names copied') },
        'Copy names',
      ),
      h('button.btn.risk.changes', { onclick: plan }, 'Delete…'),
      h('button.btn.bare', { 'aria-label': 'Clear selection', onclick: none }, icon('close')),
    ),
  );
}

/** Whatever destroys shows first what it will do. */
function plan() {
  const all = picked();
  const readers = [...new Set(all.flatMap((t) => t.readers))];
  const what = all.length === 1 ? 'topic' : `${all.length} topics`;
  const remove = async () => {
    box.close();
    for (const t of all) {
      try {
        await post(`/api/topics/${encodeURIComponent(t.name)}/delete`, {});
        chosen.delete(t.name);
      } catch (fault) {
        say(`${t.name}: ${whyNot(fault)}`);
      }
    }
    tools();
    refresh();
  };
  const box = h(
    'dialog.plan',
    { onclose: () => box.remove(), 'aria-labelledby': 'plan-h' },
    h('h2', { id: 'plan-h' }, all.length === 1 ? `Delete ${all[0].name}?` : `Delete ${what}?`),
    h(
      'div.tbl',
      {},
      all
        .slice(0, 6)
        .map((t) => h('div.lv', {}, name(t.name, 12), h('span.v', {}, fmt.bytes(t.bytes)))),
    ),
    all.length > 6 && h('p.faint', {}, `and ${all.length - 6} more`),
    readers.length > 0 &&
      h(
        'p.warn',
        {},
        `${readers.join(', ')} still ${readers.length === 1 ? 'consumes' : 'consume'} these records.`,
      ),
    here.isOtherKafka && h('p.soft', {}, 'The records are gone at once. This cannot be undone.'),
    h(
      'p.soft.of-moldau',
      {},
      'If the cluster keeps deleted topics, they are listed under ',
      h('a.link', { href: 'recovery' }, 'Recovery'),
      ' for some hours. Otherwise their records are gone at once.',
    ),
    h(
      'div.row',
      {},
      h('span.grow'),
      h('button.btn', { onclick: () => box.close(), autofocus: true }, 'Cancel'),
      h('button.btn.risk', { onclick: remove }, `Delete ${what}`),
    ),
  );
  document.body.append(box);
  box.showModal();
}

function create() {
  const field = (props) => h('span.field', {}, h('input', props));
  const pick = (...all) =>
    h(
      'select.btn',
      {},
      all.map(([value, text]) => h('option', { value }, text)),
    );
  const called = field({
    placeholder: 'orders.created',
    spellcheck: 'false',
    autocomplete: 'off',
    maxlength: 260,
  });
  const split = field({ value: 6, inputmode: 'numeric' });
  const copies = pick(
    ['-1', 'broker default'],
    ['3', '3'],
    ['2', '2'],
    ['1', '1 (lost if its disk fails)'],
  );
  const keep = pick(
    ['default', 'broker default'],
    ['604800000', '7 days'],
    ['2592000000', '30 days'],
    ['-1', 'For ever'],
    ['compact', 'Compacted: the last record per key'],
  );
  const text = () => called.firstChild.value;
  const settings = () => {
    if (keep.value === 'default') return {};
    return keep.value === 'compact' ? { 'cleanup.policy': 'compact' } : { 'retention.ms': keep.value };
  };
  const wrongName = () => {
    const t = text();
    if (!t) return '';
    if (topics.some((each) => each.name === t)) return 'This topic already exists.';
    if (!/^[\w.-]+$/.test(t) || t === '.' || t === '..')
      return 'Use only letters, digits, dots, underscores and hyphens.';
    if (t.length > 249) return `The name has ${t.length} characters; the limit is 249.`;
    const alike = topics.find((each) => each.name.replaceAll('.', '_') === t.replaceAll('.', '_'));
    return alike ? `The name collides with ${alike.name}, because metric names treat dots as underscores.` : null;
  };
  const shell = () => {
    const config = Object.entries(settings()).flatMap(([key, value]) => ['-c', `${key}=${value}`]);
    const replicas = copies.value === '-1' ? [] : ['-r', copies.value];
    return moldau('topic create', text() || 'NAME', '-p', split.firstChild.value, ...replicas, ...config);
  };
  const done = async () => {
    const body = {
      name: text(),
      partitions: Number(split.firstChild.value),
      copies: Number(copies.value),
      settings: settings(),
    };
    try {
      await post('/api/topics', body);
      say(`Topic ${body.name} was created`);
      refresh();
    } catch (fault) {
      say(whyNot(fault));
    }
  };
  form({
    title: 'Create a topic',
    act: 'Create',
    done,
    shell,
    fields: [
      ['Name', called, wrongName],
      [
        'Partitions',
        split,
        () => (/^[1-9]\d{0,4}$/.test(split.firstChild.value) ? null : 'Enter a whole number of 1 or more.'),
      ],
      ['Replicas', copies],
      ['Retention', keep],
    ],
  });
}

function draw(found) {
  quiet = found.quiet;
  areReadersKnown = found.readersKnown;
  topics = found.topics.filter((t) => !t.internal || params.get('all'));
  $('main').removeAttribute('aria-busy');
  $('empty')?.remove();
  if (!topics.length) {
    $('rows').hidden = true;
    $('count').textContent = '';
    $('main').append(
      h(
        'div',
        { id: 'empty' },
        state({
          title: found.restricted ? 'No topics that you may see' : 'No topics yet',
          text: found.restricted
            ? 'There are none, or ACLs hide them from you. Ask for the Describe permission.'
            : 'A topic is a named log of records. Create one here or from a terminal.',
          commands: [
            ['From a terminal', moldau('topic create', 'clicks', '-p', 6)],
            ['Kafka’s own tool', script('kafka-topics.sh', '--create', '--topic', 'clicks')],
          ],
        }),
      ),
    );
    return;
  }
  if (!list) {
    put($('rows'), $('th'));
    list = virtual($('rows'), { count: 0, row: 36, head: $('th'), draw: row, label: 'Topics' });
  }
  filter();
}

$('q').value = params.get('q') ?? '';
$('q').oninput = () => {
  remember({ q: $('q').value });
  filter();
  $('rows').scrollTop = 0;
};
$('streams').onclick = () => {
  showsStreams = !showsStreams;
  remember({ streams: showsStreams ? '1' : '' });
  filter();
};
$('create').onclick = create;
heads();
$('main').setAttribute('aria-busy', 'true');
$('rows').append(...bones(12, COLUMNS.length).map((r) => (r.classList.add('topics-cols'), r)));
const refresh = watch('/api/topics', 3000, draw);
if (params.get('new') && !here.isReadOnly) create();

addEventListener('keydown', (e) => {
  if (!list || (e.target.closest('input, dialog') && e.key !== 'ArrowDown')) return;
  const step = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 }[e.key];
  if (step && !document.querySelector('dialog')) {
    e.preventDefault();
    at = hasMoved ? Math.max(0, Math.min(shown.length - 1, at + step)) : 0;
    hasMoved = true;
    list.reach(at);
    list.update(shown.length);
  }
  if (e.key === 'Enter' && hasMoved && shown[at] && !e.target.closest('a, button'))
    location.href = page(shown[at]);
  if (e.key === 'x' && hasMoved && shown[at]) {
    const t = shown[at].name;
    if (!chosen.delete(t)) chosen.add(t);
    tools();
    list.update(shown.length);
  }
});
