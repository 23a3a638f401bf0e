/* The change of one setting: its meaning, the value before and after, and what that deletes. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { post } from './api.js';
import { change, choice, counted, input, shift } from './change.js';
import { exact, example, readable } from './units.js';

/** The first that has a value counts. */
const SOURCES = ['topic', 'group', 'broker', 'brokers', 'file', 'default'];
const CHOICES = [
  [/cleanup\.policy$/, ['delete', 'compact', 'compact,delete']],
  [/^compression\.type$/, ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd']],
  [/message\.timestamp\.type$/, ['CreateTime', 'LogAppendTime']],
  [/isolation\.level$/, ['read_uncommitted', 'read_committed']],
];
const NAMES_SHOWN = 4;

export const valueOf = (setting, value) =>
  setting.kind === 'secret'
    ? 'hidden'
    : value === null
      ? 'not set'
      : readable(setting, value) || 'empty';

/** Apache Kafka's descriptions are HTML. */
export const withoutTags = (what) =>
  (what ?? '')
    .replace(/<\/?code>/g, '`')
    .replace(/<\/?(a|b|i|em|strong)( [^>]*)?>/g, '')
    .replace(/<\/?(p|br|ul|ol|li|pre) ?\/?>/g, ' ');

/** Descriptions mark names with backticks. */
export const described = ({ what }) =>
  withoutTags(what).split(/`([^`]*)`/).map((part, i) => (i % 2 ? h('code.mono', {}, part) : part));

function control(setting) {
  const words =
    setting.kind === 'flag'
      ? ['true', 'false']
      : CHOICES.find(([key]) => key.test(setting.name))?.[1];
  if (words) return choice([...new Set([...words, setting.value ?? words[0]])], setting.value);
  if (setting.kind === 'secret') return input({ type: 'password', autocomplete: 'new-password' });
  return input({ value: readable(setting, setting.value ?? ''), placeholder: example(setting) });
}

function deleted(cut, isOfTopic) {
  const more = cut.topics.length - NAMES_SHOWN;
  const where = ` in ${cut.topics.slice(0, NAMES_SHOWN).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  if (!cut.records && !cut.unknown)
    return h('p.soft', {}, 'No existing record exceeds this limit.');
  return h(
    'div.loss',
    {},
    cut.records > 0 && [
      h(
        'p',
        {},
        h('b', {}, `Deletes up to ${fmt.int(cut.records)} of ${counted(cut.of, 'record')}`),
        cut.bytes >= 0 && `, about ${fmt.bytes(cut.bytes)}`,
        !isOfTopic && where,
        '.',
      ),
      h('div.disk', { '--part': cut.records / cut.of }),
    ],
    cut.unknown > 0 &&
      h('p', {}, h('b', {}, `The effect is unknown for ${counted(cut.unknown, 'partition')}.`)),
    Object.entries(cut.unread).map(([group, n]) =>
      h('p', {}, `${group} has not read ${fmt.int(n)} of them.`),
    ),
    h(
      'p.soft',
      {},
      'Deletion starts at the next retention check, one segment at a time, and cannot be undone.',
    ),
  );
}

/** What may cost records beside retention. */
function danger({ name, value: before }, value) {
  if (/cleanup\.policy$/.test(name) && value?.includes('compact') && !before?.includes('compact'))
    return 'Deletes all but the last record of each key. Records without a key are rejected.';
  if (name === 'unclean.leader.election.enable' && value === 'true')
    return 'An out-of-sync replica may become the leader. The records that it lacks are then lost.';
  return null;
}

/**
 * `scopes` say for whom it can be set: `{ from, text, path, body, shell(key, value) }`, where a value of
 * null takes the setting back.
 */
export function editSetting(setting, scopes, done) {
  const { name, layers } = setting;
  const ask = { title: h('span.key', {}, name), lead: setting.what && described(setting), done };
  if (setting.fixed) {
    const shows = [
      h('p', {}, h('b', {}, valueOf(setting, setting.value))),
      h(
        'p.soft',
        {},
        'This setting is read-only. Change it in the node’s properties file or options, and restart the node.',
      ),
    ];
    return change({ ...ask, preview: () => ({ shows }) });
  }
  const typed = control(setting);
  const whom = choice(
    scopes.map((each) => [each.from, each.text]),
    setting.from,
  );
  const back = h('input.check', { type: 'checkbox' });
  const isOwn = (scope) =>
    setting.from === scope.from || layers.some((each) => each.from === scope.from);
  const rank = (each) => SOURCES.indexOf(each.from);

  async function preview() {
    const scope = scopes.find((each) => each.from === whom.value);
    typed.disabled = back.checked;
    const value = back.checked ? null : exact(setting, typed.value);
    if (back.checked && !isOwn(scope)) return { shows: h('p.faint', {}, 'The setting has no value at this level.') };
    const isSame =
      !back.checked && typed.value === first && (setting.from === scope.from || !isOwn(scope));
    if (isSame)
      return { shows: example(setting) && h('p.faint', {}, `Enter a value such as ${example(setting)}.`) };
    const body = { ...scope.body, set: { [name]: value } };
    const { cut } = await post(scope.path, { ...body, dry: true });
    const then =
      value ?? layers.find((each) => rank(each) > rank(scope) && each.value !== null)?.value;
    const risk = danger(setting, then),
      isLoss = cut?.records > 0 || cut?.unknown > 0;
    const after = then === undefined ? 'the inherited value' : valueOf(setting, then);
    return {
      shows: [
        h('p', {}, shift(valueOf(setting, setting.value), after)),
        rank(setting) < rank(scope) &&
          h('p.warn', {}, 'This broker has its own value, which still takes precedence.'),
        cut && deleted(cut, scope.from === 'topic'),
        risk && h('div.loss', {}, h('p', {}, risk)),
      ],
      shell: setting.kind !== 'secret' && scope.shell(name, value),
      risky: isLoss || !!risk,
      act: isLoss ? 'Change and delete' : 'Change',
      run: () => post(scope.path, body).then(() => `${name}: ${after}`),
    };
  }
  const first = typed.value;
  const fields = [
    ['Value', typed],
    scopes.length > 1 && ['Applies to', whom],
    scopes.some(isOwn) && [
      'Or',
      h('div.ticks', { role: 'group' }, h('label', {}, back, 'unset it, and inherit the value')),
    ],
  ];
  change({ ...ask, act: 'Change', preview, fields: fields.filter(Boolean) });
}
