/* One record in words: a line in the list, and everything in the drawer. */
import { h } from './dom.js';
import { fmt } from './format.js';
import { kcat, moldau, registryOptions } from './commands.js';
import { copy } from './talk.js';
import { outcomeFacts } from './outcomes.js';
import { chosenFor, reading, readingOptions } from './reading.js';
import { skipRecord } from './record-skip.js';
import { replay } from './replay.js';
import { FORMATS, exactly, isNested } from './schema-text.js';

// A longer name would leave too little room for the values beside it.
const SHORT_HEADER_NAME = 14;

/** Bytes that are no text come as `{hex, of}`, long texts as `{text, of}`. */
export const text = (part) =>
  part === null ? '' : typeof part === 'string' ? part : (part.text ?? part.hex);
const isBytes = (part) => part !== null && part.hex !== undefined;
/** In `hex`, a byte has two digits and a space. */
const isCut = (part) => (isBytes(part) ? part.hex.length + 1 < 3 * part.of : part?.of !== undefined);
const cutNote = (part) => `only the beginning of ${fmt.bytes(part.of)} is shown`;

function parsed(part) {
  if (reading.valueAs === 'text' || typeof part !== 'string' || !/^[[{]/.test(part)) return undefined;
  try {
    return exactly(part);
  } catch {
    return undefined;
  }
}

/** No row is wide enough for more. */
const FIELDS_SHOWN = 60;

/** The single values of a value at every level, each with its name in a condition. A list of them counts as one. */
export function leaves(value, prefix = '', found = []) {
  for (const [name, each] of Object.entries(value)) {
    if (found.length === FIELDS_SHOWN) break;
    const hasParts = Array.isArray(each) ? each.some(isNested) : isNested(each) && Object.keys(each).length > 0;
    if (hasParts) leaves(each, `${prefix}${name}.`, found);
    else found.push([prefix + name, each]);
  }
  return found;
}

/** One line of JSON, its names quieter than its values. Fields of one object repeat only the end of their names. */
function brief(value, key) {
  const short = (v) => (isNested(v) ? JSON.stringify(v) : String(v.rawJSON ?? v));
  const parent = (name = '') => name.slice(0, Math.max(0, name.lastIndexOf('.')));
  return leaves(value)
    .filter(([, v]) => v !== key && v !== null)
    .flatMap(([name, v], i, all) => {
      const shown = parent(name) === parent(all[i - 1]?.[0]) ? name.slice(parent(name).length) : name;
      return [h('span.faint', { title: name }, `${shown} `), `${short(v)}  `];
    });
}

/** A key or a value as `moldau produce --json` reads it. It refuses the name that a shortened one gets. */
function exported(name, part) {
  if (isCut(part)) return { [`${name}Beginning`]: text(part) };
  if (!isBytes(part)) return { [name]: part };
  return { [`${name}Base64`]: btoa(part.hex.replace(/(\w\w) ?/g, (_, byte) => String.fromCharCode(parseInt(byte, 16)))) };
}

/** Producers may send any number as a timestamp, such as nanoseconds. This is the start of the year 9999. */
const DATE_MAX_MS = 253_370_764_800_000;
const isDate = (record) => record.at >= 0 && record.at < DATE_MAX_MS;
const noDate = (record) =>
  record.at === -1 ? 'no timestamp' : `timestamp ${record.timestamp}, which is no time in milliseconds`;

export const timeOf = (record) =>
  isDate(record)
    ? h('time', { title: fmt.iso(record.at) }, fmt.clock(record.at, true))
    : h('span.faint', { title: noDate(record) }, record.at === -1 ? '–' : 'invalid');

const TOO_LARGE = "too large for this node's heap: read it with moldau consume";

export function line(record) {
  if (record.tooLarge) return h('span.faint', {}, TOO_LARGE);
  if (record.value === null) return h('span.faint', {}, 'no value (tombstone)');
  if (isBytes(record.value)) return [h('span.faint', {}, 'bytes '), record.value.hex];
  const json = parsed(record.value);
  return json === undefined ? text(record.value) : brief(json, text(record.key));
}

function pretty(value, depth = 0) {
  const pad = '  '.repeat(depth + 1),
    end = '  '.repeat(depth),
    p = (t) => h('span.p', {}, t);
  const comma = (i, all) => i < all.length - 1 && p(',');
  if (Array.isArray(value)) {
    if (!value.length) return p('[]');
    return [
      p('['),
      value.map((v, i, all) => ['\n', pad, pretty(v, depth + 1), comma(i, all)]),
      '\n',
      end,
      p(']'),
    ];
  }
  if (isNested(value)) {
    const fields = Object.entries(value).map(([name, v], i, all) => [
      '\n',
      pad,
      h('span.k', {}, name),
      p(': '),
      pretty(v, depth + 1),
      comma(i, all),
    ]);
    return [p('{'), fields, '\n', end, p('}')];
  }
  return h(typeof value === 'string' ? 'span.s' : 'span.d', {}, JSON.stringify(value));
}

/** How a key or a value was decoded, or why it was not. */
const decoded = (how, part) =>
  how.why
    ? `not decoded: ${how.why}`
    : chosenFor(part) || `${FORMATS[how.format]}${how.id ? `, schema ${how.id}` : ''}`;

/** Why a key or value is not what it was to be read as, and so is shown as it is stored; nothing if it is. */
export const misfit = (record, part) => (reading[part] === 'auto' ? undefined : record[part]?.why);
export const misfitTag = (why) => why && [h('span.tag.warn', { title: why }, 'as stored'), ' '];

const age = (ms) => (ms < -60_000 ? `${fmt.span(-ms / 1000)} ahead` : `${fmt.span(Math.max(0, ms) / 1000)} ago`);

function linkTo(topic, { partition, offset }) {
  const choices = Object.entries(reading).filter(([, choice]) => choice !== 'auto');
  const query = new URLSearchParams({ topic, partition, offset, ...Object.fromEntries(choices) });
  return new URL(`messages?${query}`, location.href).href;
}

/** By default, both commands would pass over an aborted record, and wait at an open transaction. */
const ALL_RECORDS = ['-X', 'isolation.level=read_uncommitted'];

/** The range keeps the command from printing another record after this one has been deleted. */
function consumeCommand(topic, { partition, offset, valueAs }) {
  const decoding = [...(valueAs?.format && reading.valueAs === 'auto' ? ['--decode'] : []), ...readingOptions()];
  if (decoding.length) decoding.push(...registryOptions());
  return moldau('consume', topic, '-p', partition, '-o', `${offset}:${BigInt(offset) + 1n}`, ...ALL_RECORDS, ...decoding);
}

const kcatCommand = (topic, { partition, offset }) => kcat('-C', '-t', topic, '-p', partition, '-o', offset, '-c', 1, ...ALL_RECORDS);

/** What the drawer shows below its head. */
export function whole(topic, record, sameKey) {
  const json = parsed(record.value);
  const kind = record.valueAs
    ? decoded(record.valueAs, 'valueAs')
    : record.value === null
      ? ''
      : isBytes(record.value)
        ? 'not text: shown as bytes'
        : json === undefined
          ? 'text'
          : 'JSON';
  const shown =
    record.value === null
      ? h('span.p', {}, record.tooLarge ? TOO_LARGE : 'null: on a compacted topic this deletes the key')
      : json === undefined
        ? text(record.value)
        : pretty(json);
  const facts = [
    [
      'Written',
      isDate(record)
        ? [fmt.stamp(record.at), h('span.faint', {}, `  ${age(Date.now() - record.at)}`)]
        : noDate(record),
    ],
    ['Position', `partition ${record.partition}, offset ${fmt.int(BigInt(record.offset))}`],
    ['Size', fmt.bytes(record.size)],
    ...outcomeFacts(record),
    ...(record.keyAs?.format || misfit(record, 'keyAs') ? [['Key', decoded(record.keyAs, 'keyAs')]] : []),
    ...(isCut(record.key) ? [['Long key', cutNote(record.key)]] : []),
  ];
  const headers = record.headers.map((each) => [
    each.name,
    [text(each.value), isCut(each.value) && h('span.warn', {}, ` … ${cutNote(each.value)}`)],
  ]);
  const copied = JSON.stringify(
    {
      topic,
      partition: record.partition,
      offset: record.offset,
      timestamp: isDate(record) ? fmt.iso(record.at) : exactly(record.timestamp),
      ...exported('key', record.key),
      ...(json === undefined ? exported('value', record.value) : { value: json }),
      headers: record.headers.map((each) => ({ name: each.name, ...exported('value', each.value) })),
    },
    null,
    2,
  );
  const sendAgain = () => replay({ topic, partition: record.partition, offset: record.offset });
  const button = (label, what, code) => code && h('button.btn', { onclick: () => copy(code, what) }, label);
  return [
    h(
      'dl.facts',
      {},
      facts.map(([a, b]) => [h('dt', {}, a), h('dd', {}, b)]),
    ),
    h(
      'div.row.wrap.acts',
      {},
      record.key !== null && !isCut(record.key) && h('button.btn', { onclick: sameKey }, 'Same key'),
      h('button.btn.changes', { onclick: () => skipRecord(topic, record) }, 'Skip…'),
      h('button.btn.changes', { onclick: sendAgain }, 'Send again…'),
    ),
    h(
      'section',
      {},
      h('div.head', {}, h('h3', {}, 'Value'), h('span.faint', {}, kind)),
      isCut(record.value) && h('p.warn', {}, `The value is long: ${cutNote(record.value)}.`),
      h('pre.json', { tabindex: 0 }, shown),
    ),
    h(
      'section',
      {},
      h('div.head', {}, h('h3', {}, 'Headers'), h('span.faint', {}, record.tooLarge ? 'not read' : fmt.int(headers.length))),
      h(
        headers.some(([name]) => name.length > SHORT_HEADER_NAME) ? 'dl.facts.mono.stacked' : 'dl.facts.mono',
        {},
        headers.map(([a, b]) => [h('dt', {}, a), h('dd.with-lines', {}, b)]),
      ),
    ),
    h(
      'footer',
      {},
      h('span.faint.wide', {}, 'Copy as'),
      button('Link', 'Link copied', linkTo(topic, record)),
      !record.tooLarge && button('JSON', 'Copied as JSON', copied),
      button('moldau', 'Command copied', consumeCommand(topic, record)),
      button('kcat', 'Command copied', kcatCommand(topic, record)),
    ),
  ];
}
