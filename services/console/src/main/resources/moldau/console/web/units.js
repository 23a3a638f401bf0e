/* Values of settings in the units that people read, and back. Nothing is rounded: what is shown can be typed. */
import { fmt } from './format.js';

const TIMES = [
  [86_400_000n, 'days', 'day', 'd'],
  [3_600_000n, 'hours', 'hour', 'h'],
  [60_000n, 'minutes', 'minute', 'min', 'm'],
  [1000n, 'seconds', 'second', 'sec', 'secs', 's'],
  [1n, 'ms', 'ms'],
];
const SIZES = [
  ...['T', 'G', 'M', 'k'].flatMap((letter, i) => [
    [1024n ** BigInt(4 - i), `${letter.toUpperCase()}iB`],
    [1000n ** BigInt(4 - i), `${letter}B`],
  ]),
  [1n, 'bytes', 'byte', 'b'],
];
const LARGEST = '9223372036854775807';
const LARGEST_DOUBLE = '1.7976931348623157E308';

/** The units that fit a setting, and which of them it counts in; null if it is no time and no size. */
function scale({ name, kind }) {
  if (kind !== 'whole' || name.includes('.per.second')) return null;
  const last = name.split('.').at(-1);
  const time = last.length > 1 && TIMES.find((unit) => unit.includes(last));
  if (time) return { units: TIMES, base: time, endless: 'for ever', like: '7 days, 12 h or 90 s' };
  if (/\.bytes(\.|$)|buffer\.size$/.test(name))
    return { units: SIZES, base: SIZES.at(-1), endless: 'no limit', like: '500 MB or 2 GiB' };
  return null;
}
const endless = ({ name }) =>
  /retention\.\w+$/.test(name) && !/delete/.test(name) ? '-1' : LARGEST;

/** The values of a setting that are no amounts, as [word, value]. */
function special(setting) {
  const { name, kind } = setting;
  const its = scale(setting);
  const words = its ? [[its.endless, endless(setting)], [its.endless, LARGEST]] : [];
  if (/local\.retention\.\w+$/.test(name)) words.push([`same as ${name.replace('local.', '')}`, '-2']);
  if (!its && kind === 'whole') words.push(['no limit', LARGEST]);
  if (name.endsWith('.per.second')) words.push(['no limit', LARGEST_DOUBLE]);
  return words;
}

export function readable(setting, value) {
  const word = special(setting).find(([, meant]) => meant === value);
  if (word) return word[0];
  const its = scale(setting);
  if (!its || !/^-?\d+$/.test(value)) return value;
  const amount = BigInt(value) * its.base[0];
  if (amount <= 0n) return value;
  const [size, many, one] = its.units.find(([each]) => amount % each === 0n);
  return `${fmt.int(amount / size)} ${amount === size ? (one ?? many) : many}`;
}

/** What the cluster is sent for what somebody typed. Throws words for them. */
export function exact(setting, typed) {
  const its = scale(setting),
    text = typed.trim().toLowerCase();
  const meant = special(setting).find(([each]) => each.replaceAll(' ', '') === text.replaceAll(' ', ''));
  if (meant) return meant[1];
  if (!its) return setting.kind === 'secret' ? typed : typed.trim();
  if (/^-?\d+$/.test(text)) return text;
  const [, whole, part = '', word] =
    /^(\d+|\d{1,3}(?:,\d{3})+)(?:\.(\d+))?\s*([a-z]+)$/.exec(text) ?? [];
  const unit = its.units.find(([, ...words]) => words.some((each) => each.toLowerCase() === word));
  if (!unit) throw new Error(`Enter a value such as ${its.like}.`);
  const amount = BigInt(whole.replaceAll(',', '') + part) * unit[0],
    step = its.base[0] * 10n ** BigInt(part.length);
  if (amount % step) throw new Error(`The value must be a whole number of ${its.base[1]}.`);
  return String(amount / step);
}

export const example = (setting) => scale(setting)?.like;
