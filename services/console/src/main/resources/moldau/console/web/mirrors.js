/* Mirrors: how far each topic is behind its source, and what is not copied. Hidden while there is no mirror. */
import { h } from './dom.js';
import { fmt, name } from './format.js';
import { post, watch } from './api.js';
import { moldau } from './commands.js';
import { confirm, counted } from './change.js';
import { redraw } from './rows.js';

const ACTIONS = {
  pause: ['Pause', 'Nothing is copied until you resume the mirror. The source may delete records meanwhile.'],
  resume: ['Resume', 'The mirror copies, and its topics stay read-only.'],
  promote: [
    'Promote',
    'Stop all applications at the source first. When the source stands still and everything is copied, ' +
      'the mirror ends and its topics become writable here. This cannot be undone.',
  ],
  failover: [
    'Fail over',
    'The mirror ends at once, and its topics become writable here. Use this only if the source is lost. ' +
      'This cannot be undone.',
  ],
};
const OFFERED = {
  running: ['pause', 'promote', 'failover'],
  paused: ['resume', 'promote', 'failover'],
  promoting: ['resume', 'failover'],
};
const RISKS_MAX = 10;
const TONES = { stopped: '.bad', waiting: '.warn', unknown: '.warn', problem: '.bad', 'left out': '.bad' };

const lag = (it) =>
  `${it.lag === undefined ? 'unknown lag' : counted(it.lag, 'record')}` +
  `${it.lagMs === undefined ? '' : `, ${fmt.span(it.lagMs / 1000)}`}`;

function risks(mirror) {
  const behind = mirror.topics.filter((it) => it.lag !== 0);
  const unlisted = mirror.topicCount - mirror.topics.length + Math.max(0, behind.length - RISKS_MAX);
  return h(
    'div.loss',
    {},
    h('p', {}, h('b', {}, 'Records that were not copied stay missing, and open transactions are aborted.')),
    behind.slice(0, RISKS_MAX).map((it) => h('p', {}, `${it.topic}: ${lag(it)}`)),
    unlisted > 0 && h('p', {}, `${counted(unlisted, 'more topic')} may be behind.`),
    h('p', {}, 'The command lists every partition and every open transaction.'),
  );
}

function button(mirror, action, done) {
  const [act, lead] = ACTIONS[action];
  const ask = () =>
    confirm({
      title: `${act} mirror ${mirror.name}?`,
      lead,
      shows: action === 'failover' ? [risks(mirror)] : [],
      shell: moldau(`mirror ${action}`, mirror.name),
      act,
      done,
      run: () =>
        post('/api/mirrors/change', { name: mirror.name, action }).then(() => 'The mirror was changed'),
    });
  return h(
    'button.btn.tiny.changes',
    { 'data-row': true, 'data-key': `${action} ${mirror.name}`, onclick: ask },
    `${act}…`,
  );
}

const topic = (it) =>
  h(
    'div.lv',
    {},
    name(it.topic, 12),
    h(`span${TONES[it.state] ?? '.faint'}`, {}, it.state),
    h('span.cut.faint', { title: it.reason }, it.reason),
    h('span.v.soft', {}, lag(it)),
  );

const note = ({ kind, text }) => h(`p${TONES[kind] ?? '.faint'}`, {}, `${kind}: ${text}`);

export function watchMirrors(section, box) {
  const mirror = (it) =>
    h(
      'div.few',
      {},
      h(
        'div.lv',
        {},
        h('b', {}, it.name),
        h('span.cut.faint', {}, `from ${it.source}`),
        h('span.v', {}, it.phase),
        (OFFERED[it.phase] ?? []).map((action) => button(it, action, look)),
      ),
      it.topics.map(topic),
      it.topicCount > it.topics.length &&
        h('p.faint', {}, `And ${counted(it.topicCount - it.topics.length, 'more topic')}.`),
      it.notes.map(note),
    );
  const look = watch('/api/mirrors', 3000, ({ mirrors = [], unavailable }) => {
    if (unavailable) return redraw(box, h('p.faint', {}, 'The state of the mirrors is not known now.'));
    section.hidden = mirrors.length === 0;
    return redraw(box, ...mirrors.map(mirror));
  });
}
