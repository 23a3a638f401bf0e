/* The kinds of quotas, and the form that sets and removes those of one entity. */
import { h } from './dom.js';
import { post } from './api.js';
import { script } from './commands.js';
import { change, choice, input, shift } from './change.js';
import { exact, readable } from './units.js';

const SIZE = { name: 'quota.bytes', kind: 'whole' };
export const KINDS = [
  { key: 'producer_byte_rate', label: 'Produce', isSize: true, unit: '/s', like: '10 MB per second and broker' },
  { key: 'consumer_byte_rate', label: 'Consume', isSize: true, unit: '/s', like: '20 MB per second and broker' },
  { key: 'request_percentage', label: 'Request time', unit: ' %', like: '25 percent of one event loop' },
  { key: 'controller_mutation_rate', label: 'Partitions', unit: '/s', like: '10 created or deleted per second' },
  { key: 'connection_creation_rate', label: 'Connections', unit: '/s', like: '20 per second and broker' },
];
/** By Kafka's type of entity: its name for people, and for `kafka-configs.sh`. */
const TYPES = { user: ['user', 'users'], 'client-id': ['client id', 'clients'], ip: ['IP address', 'ips'] };
const ENTITIES = [
  ['user', 'a user'],
  ['client-id', 'a client id'],
  ['user client-id', 'a client id of a user'],
  ['ip', 'an IP address'],
];

const typesOf = (entity) => Object.keys(TYPES).filter((type) => type in entity);
const fits = (kind, entity) => (kind.key === 'connection_creation_rate') === 'ip' in entity;
const typed = (kind, limit) => (limit === undefined ? '' : kind.isSize ? readable(SIZE, limit) : limit);
export const shown = (kind, limit) => (limit ? typed(kind, limit) + kind.unit : 'not set');
export const idOf = (entity) => JSON.stringify(typesOf(entity).map((type) => [type, entity[type]]));

/** The default has no name, and must not look like a user who is called `*` or `default`. */
export const whoIs = (entity) =>
  typesOf(entity)
    .map((type) => (entity[type] === null ? `each ${TYPES[type][0]}` : `${TYPES[type][0]} “${entity[type]}”`))
    .join(', ');

/**
 * Converts typed text to the quota value to send; null removes the quota. Throws an error with a message for the user.
 */
function limitOf(kind, text) {
  const bare = text.trim().replace(/\s*(\/s|%)$/, '');
  if (!bare) return null;
  const limit = kind.isSize ? exact(SIZE, bare) : bare;
  if (/^\d+(\.\d+)?$/.test(limit) && Number(limit) > 0) return limit;
  throw new Error(`${kind.label} must be a number above 0. To remove the limit, leave the field empty.`);
}

function shell(entity, set) {
  const who = typesOf(entity).flatMap((type) => [
    '--entity-type',
    TYPES[type][1],
    ...(entity[type] === null ? ['--entity-default'] : ['--entity-name', entity[type]]),
  ]);
  const added = Object.keys(set).filter((key) => set[key] !== null);
  const removed = Object.keys(set).filter((key) => set[key] === null);
  return script(
    'kafka-configs.sh',
    '--alter',
    ...who,
    ...(added.length ? ['--add-config', added.map((key) => `${key}=${set[key]}`).join(',')] : []),
    ...(removed.length ? ['--delete-config', removed.join(',')] : []),
  );
}

function showField(control, isShown) {
  if (!control.isConnected) return;
  control.parentNode.hidden = control.parentNode.previousSibling.hidden = !isShown;
}

/** `quota` is null for a new one. `all` are the quotas that exist. */
export function editQuota(quota, all, done) {
  const whom = choice(ENTITIES);
  const names = new Map(Object.keys(TYPES).map((type) => [type, input({ placeholder: 'empty for the default' })]));
  const field = (kind) => input({ value: typed(kind, quota?.limits[kind.key]), placeholder: `such as ${kind.like}` });
  const limits = new Map(KINDS.map((kind) => [kind, field(kind)]));

  async function preview() {
    const entity =
      quota?.entity ?? Object.fromEntries(whom.value.split(' ').map((type) => [type, names.get(type).value || null]));
    names.forEach((control, type) => showField(control, type in entity));
    limits.forEach((control, kind) => showField(control, fits(kind, entity)));
    const before = all.find((each) => idOf(each.entity) === idOf(entity))?.limits ?? {};
    // A field that was left alone changes nothing, so adding a quota never removes another one of the same entity.
    const changes = KINDS.filter((kind) => fits(kind, entity))
      .filter((kind) => limits.get(kind).value !== typed(kind, quota?.limits[kind.key]))
      .map((kind) => [kind, limitOf(kind, limits.get(kind).value)])
      .filter(([kind, limit]) => limit !== (before[kind.key] ?? null));
    if (!changes.length) return { shows: quota && h('p.faint', {}, 'To remove a limit, empty its field.') };
    const set = Object.fromEntries(changes.map(([kind, limit]) => [kind.key, limit]));
    await post('/api/quotas', { entity, set, dry: true });
    const line = ([kind, limit]) =>
      h('div.lv', {}, kind.label, h('span.v', {}, shift(shown(kind, before[kind.key]), shown(kind, limit))));
    return {
      shows: [h('p.soft', {}, `This applies to ${whoIs(entity)} at once:`), changes.map(line)],
      shell: shell(entity, set),
      run: () => post('/api/quotas', { entity, set }).then(() => `The quotas of ${whoIs(entity)} were changed`),
    };
  }

  const capital = (text) => text[0].toUpperCase() + text.slice(1);
  change({
    title: quota ? `Quotas of ${whoIs(quota.entity)}` : 'Add a quota',
    act: quota ? 'Change' : 'Add',
    fields: [
      ...(quota ? [] : [['For', whom], ...[...names].map(([type, control]) => [capital(TYPES[type][0]), control])]),
      ...KINDS.filter((kind) => !quota || fits(kind, quota.entity)).map((kind) => [kind.label, limits.get(kind)]),
    ],
    preview,
    done,
  });
}
