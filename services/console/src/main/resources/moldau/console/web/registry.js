/* Subjects of the schema registry, their versions, and what each version changed. */
import { $, h, icon, put } from './dom.js';
import { fmt, name } from './format.js';
import { frame } from './shell.js';
import { RETRY_MS, get, mayPass, watch } from './api.js';
import { moldau, registryOptions } from './commands.js';
import { params, remember } from './address.js';
import { virtual } from './table.js';
import { command, copy, state } from './talk.js';
import { here } from './here.js';
import { registerSchema, schemaOptions } from './schema-form.js';
import { FORMATS, LEVELS, compared, laidOut } from './schema-text.js';

const LOOK_MS = 10_000;
const ENDINGS = { AVRO: 'avsc', JSON: 'json', PROTOBUF: 'proto' };

/** Null until the node has said them. */
let subjects = null;
/** Those that the filter leaves. */
let some = [];
let current = params.get('subject'),
  asked = 0;

frame('registry');
const list = virtual($('rows'), { count: 0, row: 36, head: $('th'), draw: row, label: 'Subjects' });

const address = (subject, version) =>
  `?${new URLSearchParams(version ? { subject, version } : { subject })}`;
const link = (subject, version, props, ...kids) => {
  const onclick = (e) => {
    e.preventDefault();
    e.stopPropagation();
    choose(subject, version);
  };
  return h('a', { href: address(subject, version), onclick, ...props }, ...kids);
};

function row(i) {
  const subject = some[i];
  return h(
    'div.tr.is-link.subject-cols',
    { 'aria-current': subject.name === current && 'true', onclick: () => choose(subject.name) },
    link(subject.name, null, { tabindex: -1 }, name(subject.name, 12)),
    h('span.faint', {}, FORMATS[subject.type] ?? subject.type),
    h('span.num', {}, fmt.int(subject.version)),
  );
}

function rows() {
  if (!subjects) return;
  const word = $('q').value.trim().toLowerCase();
  some = subjects.filter((each) => each.name.toLowerCase().includes(word));
  $('none').hidden = some.length > 0;
  $('none').textContent = subjects.length
    ? `No subject has “${$('q').value}” in its name.`
    : 'No subjects.';
  $('rows').hidden = !some.length;
  list.update(some.length);
}

function choose(subject, version) {
  current = subject;
  remember({ subject, version });
  rows();
  show();
}

/** Without Moldau's brokers, schemas can be read from the topic `_schemas`, but only a registry can write them. */
const hasRegistry = () => !here.isOtherKafka || !!here.registry;

function registerButton(text, subject, model) {
  const done = (registered) => {
    choose(registered);
    lookAtSubjects();
  };
  return hasRegistry() && h('button.btn.changes', { onclick: () => registerSchema(subject, model, done) }, text);
}

function welcome() {
  const title = subjects.length ? 'Choose a subject' : hasRegistry() ? 'No schemas yet' : 'No schema registry';
  if (!hasRegistry()) return state({ title, text: 'Start moldau console with --registry URL to use your registry.' });
  const place = here.registry ?? (here.isStandalone ? 'the address of each node’s console' : location.origin);
  return state({
    title,
    text: `Serializers find the registry at ${place}.`,
    act: registerButton('Add a subject…', null, null),
    commands: [['Add one', moldau('schema add', ['orders-value', 'order.avsc'], ...registryOptions())]],
  });
}

const head = (...more) =>
  h(
    'header.bar',
    {},
    h('button.btn.bare', { 'aria-label': 'All subjects', onclick: () => choose(null) }, icon('back')),
    h('h2.cut', { title: current }, current),
    h('span.grow'),
    more,
  );

async function show() {
  const mine = ++asked;
  $('split').classList.toggle('open', !!current);
  if (!current) return put($('detail'), subjects && welcome());
  const query = new URLSearchParams({ name: current, version: params.get('version') ?? 'latest' });
  try {
    const found = await get(`/api/subject?${query}`);
    if (mine === asked) put($('detail'), detail(found));
  } catch (fault) {
    if (mine !== asked) return;
    put($('detail'), head(), state({ title: 'This subject cannot be shown', text: fault.message }));
    if (mayPass(fault)) setTimeout(() => mine === asked && show(), RETRY_MS);
  }
}

function detail({ versions, shown, before, isDeleted, level, mode }) {
  const type = shown.schemaType ?? 'AVRO';
  const topic = /^([\w.-]+)-(key|value)$/.exec(current)?.[1];
  const context = /^:\.[^:]*:/.exec(current)?.[0] ?? '';
  const reference = (each) => {
    const subject = each.subject.startsWith(':.') ? each.subject : context + each.subject;
    return h('div', {}, link(subject, each.version, { class: 'link' }, each.name));
  };
  const facts = [
    ['Format', FORMATS[type] ?? type],
    ['Id', `${shown.id}${isDeleted ? ', soft-deleted' : ''}`],
    ['Compatibility', [level, ' ', h('span.faint', {}, LEVELS[level])]],
    mode !== 'READWRITE' && ['Mode', mode],
    shown.references && ['References', shown.references.map(reference)],
    topic && ['Topic', h('a.link', { href: `messages?topic=${topic}` }, topic)],
  ].filter(Boolean);
  const text = laidOut(shown.schema, type);
  const changes = before && compared(laidOut(before.schema, before.schemaType ?? 'AVRO'), text);
  const lines = changes || text.split('\n').map((line) => ['span', line]);
  const tab = (version) =>
    link(current, version, { 'aria-current': version === shown.version && 'page' }, `Version ${version}`);
  return [
    head(
      h('button.btn', { onclick: () => copy(shown.schema, 'Schema copied') }, 'Copy'),
      registerButton('New version…', current, shown),
    ),
    h('nav.tabs', { 'aria-label': 'Versions' }, versions.toReversed().map(tab)),
    h(
      'div.pad',
      {},
      h(
        'dl.facts',
        {},
        facts.map(([a, b]) => [h('dt', {}, a), h('dd', {}, b)]),
      ),
      h(
        'section',
        {},
        h(
          'div.head',
          {},
          h('h3', {}, 'Schema'),
          changes && h('span.faint', {}, `with changes since version ${before.version}`),
        ),
        h(
          'pre.json.lines',
          { tabindex: 0 },
          lines.map(([tag, line]) => h(tag, {}, line)),
        ),
      ),
      hasRegistry() && h(
        'div.cmds',
        {},
        ['check', 'add'].map((verb) =>
          command(
            verb === 'add' ? 'Add a version' : 'Check compatibility',
            moldau(`schema ${verb}`, [current, `next.${ENDINGS[type] ?? 'txt'}`], ...schemaOptions(shown)),
          ),
        ),
      ),
    ),
  ];
}

$('q').oninput = rows;
addEventListener('keydown', (e) => {
  const step = { j: 1, k: -1 }[e.key];
  if (!step || !some.length || e.target.closest('input, select, textarea, dialog')) return;
  const at = some.findIndex((each) => each.name === current) + step;
  const next = Math.max(0, Math.min(some.length - 1, at));
  list.reach(next);
  choose(some[next].name);
});
const lookAtSubjects = watch('/api/subjects', LOOK_MS, (found) => {
  const latest = () => subjects?.find((each) => each.name === current)?.version;
  const [isFirst, was] = [!subjects, latest()];
  subjects = found.subjects;
  rows();
  if (isFirst || !current || latest() !== was) show();
});
