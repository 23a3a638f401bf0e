/* The clients of one topic or of all: who writes and reads, how much, and who is refused. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { watch } from './api.js';
import { params, remember } from './address.js';
import { state } from './talk.js';
import { redraw } from './rows.js';

const HEADS = [
  ['Client', ''],
  ['Activity', ''],
  ['Software', '.wide'],
  ['Traffic', '.num'],
  ['Records', '.num.wide'],
  ['Last use', '.num.wide'],
];

const line = (text) => h('div.cut', { title: text }, text);
const below = (text) => text && h('div.cut.soft.under-name', { title: text }, text);

function activity({ activity: verb, topic, acks, idempotent, groups }) {
  const link = topic && h('a.link', { href: `messages?${new URLSearchParams({ topic, tab: 'clients' })}` }, topic);
  const how = acks ? `acks=${acks}${idempotent ? ', idempotent' : ''}` : '';
  const member = verb === 'reads' && groups.length ? `seen in ${groups.join(', ')}` : '';
  return [h('div.cut', { title: topic }, `${verb} `, link), below(how || member)];
}

function row(it) {
  const name = it.others ? 'Others' : `${it.clientId || 'No client id'}${it.node ? ' (node)' : ''}`;
  const cells = [
    [line(name), below(!it.others && `${it.user} at ${it.host}`)],
    activity(it),
    [line(it.software ? `${it.software} ${it.version}` : '–'), below(it.listener)],
    it.bytes === null ? '–' : [line(`${fmt.bytes(it.bytesPerSecond)}/s`), below(`${fmt.bytes(it.bytes)} in all`)],
    it.records === null ? '–' : [line(fmt.int(it.records)), below(`${fmt.bytes(it.meanBatchBytes)} a batch`)],
    [line(`${fmt.span(it.idleMs / 1000)} ago`), below(it.connections ? 'connected' : 'disconnected')],
  ];
  return h(
    'div.tr',
    {},
    cells.map((cell, i) => h(`span${HEADS[i][1]}`, {}, cell)),
    it.remarks.length > 0 && h('span.remarks.warn', {}, it.remarks.join(' · ')),
  );
}

function content({ denied, clients, count, coverage, gaps }, word) {
  if (denied) {
    const text = 'You need the Describe permission on the cluster.';
    return state({ title: 'You are not authorized to see clients', text });
  }
  const caveat = gaps.length > 0 && h('p.caveat', {}, gaps.join(' '));
  const title = word ? `Nothing matches “${word}”` : 'No clients to show';
  if (!clients.length) return [caveat, state({ title, text: coverage })];
  const more = count > clients.length ? `${fmt.int(count - clients.length)} more. Use the filter to find them. ` : '';
  const pins = clients.some((each) => each.pinsTopic)
    ? ' A pinned topic fails over more slowly. Producers with acks=all and idempotence do not pin.'
    : '';
  return [
    caveat,
    h('div.tr.th', {}, HEADS.map(([text, kind]) => h(`span${kind}`, {}, text))),
    clients.map(row),
    h('p.pad.faint', {}, more + coverage + pins),
  ];
}

/** `topic` is empty for all topics. */
export function clientTable(topic) {
  const rows = h('div.clients', { id: 'clients' });
  const filter = h('input', { type: 'search', 'data-filter': true, placeholder: 'Filter', autocomplete: 'off' });
  const nodes = h('input', { type: 'checkbox' });
  filter.value = params.get('client') ?? '';
  const path = () => `/api/clients?${new URLSearchParams({ topic, q: filter.value, nodes: Number(nodes.checked) })}`;
  const look = watch(path, 5000, (found) => redraw(rows, content(found, filter.value.trim())));
  let typing;
  filter.oninput = () => {
    remember({ client: filter.value });
    clearTimeout(typing);
    typing = setTimeout(look, 200);
  };
  nodes.onchange = look;
  return h(
    'section',
    {},
    h(
      'div.bar.set-bar',
      {},
      h('label.field.find-in', {}, h('span.sr', {}, 'Filter clients'), filter),
      h('span.grow'),
      h('span.ticks', {}, h('label', {}, nodes, 'Show the nodes’ own')),
    ),
    rows,
  );
}
