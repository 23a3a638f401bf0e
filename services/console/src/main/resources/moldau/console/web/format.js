import { h } from './dom.js';
import { onClock } from './zone.js';

/* Numbers, sizes, times. Offsets may pass 2^53: they arrive as text and become BigInt. */
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sept', 'Oct', 'Nov', 'Dec'];
/** The first use of `Intl` costs a page more than all its scripts, so integers and days do without it. */
const grouped = (n) =>
  typeof n === 'bigint' || Number.isSafeInteger(n)
    ? String(n).replace(/\B(?=(\d{3})+$)/g, ',')
    : new Intl.NumberFormat('en-GB').format(n);
function dayOf(ms) {
  const date = new Date(ms);
  return `${date.getUTCDate()} ${MONTHS[date.getUTCMonth()]}`;
}
export const fmt = {
  int: grouped,
  /** The number of records that offsets tell. Compaction leaves gaps between them, so there may be fewer. */
  records: (n, policy) =>
    n < 0 ? '–' : `${n > 0 && policy?.includes('compact') ? '≤\u00a0' : ''}${grouped(n)}`,
  rate: (n) =>
    n <= 0
      ? n < 0
        ? '–'
        : '0'
      : n < 0.1
        ? '< 0.1'
        : n < 10
          ? n.toFixed(1)
          : n < 10000
            ? grouped(Math.round(n))
            : n < 1e6
              ? `${(n / 1e3).toFixed(n < 1e5 ? 1 : 0)}\u00a0k`
              : n < 1e9
                ? `${(n / 1e6).toFixed(n < 1e7 ? 2 : n < 1e8 ? 1 : 0)}\u00a0M`
                : n < 1e12
                  ? `${(n / 1e9).toFixed(1)}\u00a0G`
                  : `${(n / 1e12).toFixed(1)}\u00a0T`,
  bytes: (n) => {
    if (n < 0) return '–';
    if (n < 1000) return `${n}\u00a0B`;
    const step = Math.min(5, Math.floor(Math.log10(n) / 3)),
      v = n / 1000 ** step;
    return `${v < 10 ? v.toFixed(1) : Math.round(v)}\u00a0${['', 'kB', 'MB', 'GB', 'TB', 'PB'][step]}`;
  },
  recordCount: (n) => `${fmt.int(n)} ${Number(n) === 1 ? 'record' : 'records'}`,
  millis: (ms) => `${ms < 10 ? ms.toFixed(1) : fmt.int(Math.round(ms))}\u00a0ms`,
  span: (sec) => {
    if (sec < 1) return sec === 0 ? '0\u00a0s' : '<\u00a01\u00a0s';
    if (sec < 60) return `${Math.floor(sec)}\u00a0s`;
    const two = (a, x, b, y) => (b ? `${a}\u00a0${x}\u00a0${b}\u00a0${y}` : `${a}\u00a0${x}`);
    if (sec < 3600) return two(Math.floor(sec / 60), 'min', Math.floor(sec % 60), 's');
    if (sec < 86400) return two(Math.floor(sec / 3600), 'h', Math.floor((sec % 3600) / 60), 'min');
    return two(Math.floor(sec / 86400), 'd', Math.floor((sec % 86400) / 3600), 'h');
  },
  /** These four are on the chosen clock, local or UTC. */
  stamp: (ms) => new Date(onClock(ms)).toISOString().slice(0, 23).replace('T', ' '),
  clock: (ms, millis) => fmt.stamp(ms).slice(11, millis ? 23 : 19),
  day: (ms) => dayOf(onClock(ms)),
  between: (from, to) => {
    const clock = (ms) => fmt.clock(ms).slice(0, to - from < 300e3 ? 8 : 5);
    const day = fmt.day(to) === fmt.day(from) ? '' : `${fmt.day(to)}, `;
    return `${fmt.day(from)}, ${clock(from)} to ${day}${clock(to)}`;
  },
  iso: (ms) => new Date(ms).toISOString(),
};

/** The plain digits of an integer that was typed, or copied from a page with its commas; null if it is none. */
export function wholeNumber(text) {
  const signed = text.trim().replace('−', '-');
  return /^[-+]?(\d+|\d{1,3}(,\d{3})+)$/.test(signed) ? String(BigInt(signed.replaceAll(',', ''))) : null;
}

/** A long name loses its middle: topics differ at their ends. */
export const name = (text, keep = 10) =>
  text.length <= keep + 4
    ? h('span.cut', { title: text }, text)
    : h(
        'span.name',
        { title: text, 'aria-label': text },
        h('span', {}, text.slice(0, -keep)),
        h('span', {}, text.slice(-keep)),
      );
