/* Kafka Connect: connectors, the errors of their tasks, and the lag of sinks. */
import { $, h } from './dom.js';
import { fmt } from './format.js';
import { frame, LATE_MS } from './shell.js';
import { watch } from './api.js';
import { params, remember } from './address.js';
import { counted } from './change.js';
import { restartConnector } from './connector-restart.js';
import { redraw } from './rows.js';

const EVERY_MS = 5000;
const CAUSE_CHARS_MAX = 300;
const TONES = { RUNNING: '.acc', FAILED: '.bad', UNASSIGNED: '.warn', RESTARTING: '.warn' };
/** The keys of the stack traces that are unfolded, which stay so when the list is drawn again. */
const unfolded = new Set();
let drawn;

/** A killed worker cannot report that its tasks have stopped, so its last word is not shown as the present state. */
function state({ state: reported, presence, worker }) {
  const word = reported.toLowerCase();
  const isStale = presence === 'down' && reported !== 'UNASSIGNED';
  return [
    isStale && reported === 'RUNNING'
      ? h('span.tag.bad', {}, 'not running')
      : h(`span.tag${TONES[reported] ?? ''}`, {}, word),
    h(
      'span.faint',
      {},
      {
        up: `on ${worker}`,
        down: `worker ${worker} is down`,
        unknown: `as last reported by ${worker}`,
      }[presence],
    ),
  ];
}

/** The innermost cause says most, so it stands for the whole trace. */
function failure(key, trace) {
  if (!trace) return null;
  const lines = trace.split('\n');
  const cause = lines.findLast((line) => line.startsWith('Caused by: '))?.slice(11) ?? lines[0];
  return h(
    'details',
    {
      open: unfolded.has(key),
      ontoggle: (e) => (e.target.open ? unfolded.add(key) : unfolded.delete(key)),
    },
    h('summary', { 'data-row': true, 'data-key': key }, cause.slice(0, CAUSE_CHARS_MAX)),
    h('pre.mono', {}, trace),
  );
}

function lag(key, group) {
  if (!group) {
    const why = 'Only a sink has a consumer group, and you need the Describe permission on it.';
    return h('span.v.faint', { title: why }, 'no consumer group');
  }
  const behind = group.lag > 0 && group.lagMs !== undefined ? `, ${fmt.span(group.lagMs / 1000)}` : '';
  return h(
    `a.v${group.lagMs > LATE_MS ? '.warn' : '.link'}`,
    { href: `groups?group=${encodeURIComponent(group.name)}`, 'data-row': true, 'data-key': `lag ${key}` },
    group.lag === undefined ? 'lag unknown' : `lag ${counted(group.lag, 'record')}${behind}`,
  );
}

function topics({ topics: names, topicCount }) {
  if (!topicCount) return null;
  const links = names.map((topic, i) => [
    i > 0 && ', ',
    h('a.link', { href: `messages?topic=${encodeURIComponent(topic)}` }, topic),
  ]);
  return h('p.faint', {}, 'Topics: ', links, topicCount > names.length && ` and ${topicCount - names.length} more`);
}

function connector(statusTopic, it) {
  const key = `${statusTopic} ${it.name}`;
  const onclick = () => restartConnector(statusTopic, it.name, hasFailed(it), look);
  const restart = h('button.btn.tiny.changes', { 'data-key': `restart ${key}`, onclick }, 'Restart…');
  return h(
    'div.connector',
    {},
    h('div.lv', {}, h('b', {}, it.name), state(it), lag(key, it.group), restart),
    failure(`connector ${key}`, it.trace),
    it.tasks.map((task) => [
      h('div.lv.task', {}, h('span', {}, `Task ${task.id}`), state(task)),
      failure(`task ${task.id} ${key}`, task.trace),
    ]),
    topics(it),
  );
}

const hasFailed = (it) => [it, ...it.tasks].some((each) => each.state === 'FAILED');

function cluster({ topic, connectors, denied, unavailable, isWhole, unreadable }) {
  const notes = connectors
    ? [
        !isWhole && h('p.warn', {}, 'Only a part of this topic was read, so connectors and tasks may be missing.'),
        unreadable > 0 && h('p.warn', {}, `Not a status of Connect: ${counted(unreadable, 'record')}.`),
        isWhole && !connectors.length && h('p.faint', {}, 'There is no connector.'),
      ]
    : h('p.warn', {}, denied ? `You need the Read permission on ${topic} to see its connectors.` : unavailable);
  return h(
    'section.sec',
    {},
    h('header', {}, h('h2', {}, topic), h('span.faint', {}, 'status topic')),
    notes,
    connectors?.toSorted((a, b) => hasFailed(b) - hasFailed(a)).map((it) => connector(topic, it)),
  );
}

const nothing = () =>
  h(
    'p.faint',
    {},
    params.get('topic')
      ? `The topic ${params.get('topic')} does not exist, or you may not see it.`
      : 'No status topic of Kafka Connect was found among the topics that you may see. ' +
          "Start a worker with moldau connect, or enter your workers' status.storage.topic above.",
  );

function draw(answer, path) {
  // Drawing the same again would drop the text that somebody is selecting in a stack trace.
  const text = path + JSON.stringify(answer);
  if (text === drawn) return;
  drawn = text;
  const more = answer.more.map((topic) => [
    ' ',
    h('a.link', { href: `connectors?topic=${encodeURIComponent(topic)}` }, topic),
  ]);
  redraw(
    $('clusters'),
    answer.clusters.length ? answer.clusters.map(cluster) : nothing(),
    more.length > 0 && h('p.faint', {}, 'More status topics:', more),
  );
}

frame('connectors');
const look = watch(
  () => `/api/connectors?topic=${encodeURIComponent(params.get('topic') ?? '')}`,
  EVERY_MS,
  draw,
);
$('topic').value = params.get('topic') ?? '';
$('topic').addEventListener('change', () => {
  remember({ topic: $('topic').value.trim() });
  look();
});
