/* Why the chosen group does not move: each cause with its evidence and the next step, and the group's events. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { watch } from './api.js';

const EVERY_MS = 2100;
const FINDINGS_MAX = 20;
const EVENTS_MAX = 10;

const pathOf = (group) => group && `/api/groups/${encodeURIComponent(group)}/explanation`;

function finding({ cause, title, evidence, nextStep, partitions, offset }, group) {
  const href = offset && `messages?${new URLSearchParams({ ...partitions[0], offset, orNext: 1, group })}`;
  return h(
    'div.finding',
    { 'data-cause': cause },
    h('b', {}, title),
    h('p', {}, evidence, ' ', href && h('a.link', { href, 'data-key': href }, 'Show the record')),
    h('p.soft', {}, `Next step: ${nextStep}`),
  );
}

function verdict(found) {
  if (!found || found.pending) return h('p.faint', {}, 'Watching the group for ten seconds…');
  if (found.unavailable) return h('p.soft', {}, `The group could not be examined: ${found.unavailable}`);
  const more = found.findings.length - FINDINGS_MAX;
  return [
    h('p', { 'data-verdict': found.verdict }, found.summary),
    found.findings.slice(0, FINDINGS_MAX).map((each) => finding(each, found.group)),
    more > 0 && h('p.soft', {}, `moldau group explain shows ${fmt.int(more)} more.`),
    found.facts.slice(0, FINDINGS_MAX).map((each) => h('p.soft', {}, each)),
    found.skipped.map((each) => h('p.faint', {}, each)),
  ];
}

const section = (id, title, content) =>
  h('section.sec.explanation', { id }, h('header', {}, h('h2', {}, title)), content);

/** Keeps asking about the group that `chosen` names, and calls `changed` when there is something new to draw. */
export function explanation(chosen, changed) {
  let last = {};
  const current = () => (last.path === pathOf(chosen()) ? last.found : null);
  watch(() => pathOf(chosen()), EVERY_MS, (found, path) => {
    const isNew = JSON.stringify(found) !== JSON.stringify(current() ?? { pending: true });
    last = { found, path };
    if (isNew) changed();
  });
  const event = ({ ageMs, text }) => h('p', {}, h('span.faint', {}, `${fmt.span(ageMs / 1000)} ago: `), text);
  return {
    diagnosis: () => section('diagnosis', 'Diagnosis', verdict(current())),
    events: () =>
      current()?.events?.length > 0 &&
      section('events', 'Latest events', current().events.slice(-EVENTS_MAX).reverse().map(event)),
  };
}
