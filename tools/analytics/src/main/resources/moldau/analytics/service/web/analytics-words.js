/* The names of figures and dimensions, and how numbers and times are written. */
import { h } from './dom.js';

const UNKNOWN = '–';
const REGIONS = new Intl.DisplayNames('en', { type: 'region' });
const numbers = (options) => {
  const format = new Intl.NumberFormat('en', options);
  return (n) => (Number.isFinite(n) ? format.format(n) : UNKNOWN);
};

export const whole = numbers({ maximumFractionDigits: 0 });
export const short = numbers({ notation: 'compact', maximumFractionDigits: 1 });
export const percent = numbers({ style: 'percent', maximumFractionDigits: 1 });
export const share = numbers({ style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 });
export const decimal = numbers({ minimumFractionDigits: 2, maximumFractionDigits: 2 });
export const counted = (n, noun) => `${whole(n)} ${noun}${n === 1 ? '' : 's'}`;
export const capital = (text) => text[0].toUpperCase() + text.slice(1);

function duration(seconds) {
  if (!Number.isFinite(seconds)) return UNKNOWN;
  const all = Math.round(seconds);
  if (all < 60) return `${all}s`;
  if (all < 3600) return `${Math.floor(all / 60)}m ${all % 60}s`;
  return `${Math.floor(all / 3600)}h ${Math.floor(all / 60) % 60}m`;
}

/** `of` takes the figures of a total, a point or a row. Its result is not a finite number where nothing is known. */
export const METRICS = {
  visitors: {
    label: 'Visitors', of: (f) => f.visitors, format: whole, axis: short,
    help: 'Different people on each day. Somebody who returns on another day counts again.',
  },
  visits: {
    label: 'Visits', of: (f) => f.visits, format: whole, axis: short,
    help: 'A visit ends after 30 minutes without a page view or a custom event, and at midnight.',
  },
  views: {
    label: 'Page views', of: (f) => f.views, format: whole, axis: short,
    help: 'Pages that were loaded, without those of bots and without custom events.',
  },
  depth: {
    label: 'Views per visit', of: (f) => f.views / f.visits, format: decimal,
    help: 'Page views divided by visits.',
  },
  bounce: {
    label: 'Bounce rate', of: (f) => f.bounces / f.visits, format: percent, isRate: true,
    help: 'The share of visits with one page view and no custom event.',
  },
  duration: {
    label: 'Visit duration', of: (f) => f.durationMs / f.visits / 1000, format: duration,
    help: 'The average time from the first to the last thing that a visit did. A bounce counts as 0 seconds.',
  },
};

/** The singular and plural label of each dimension. */
export const DIMENSIONS = {
  source: ['Source', 'Sources'],
  channel: ['Channel', 'Channels'],
  campaign: ['Campaign', 'Campaigns'],
  medium: ['Medium', 'Mediums'],
  page: ['Page', 'Pages'],
  entry: ['Entry page', 'Entry pages'],
  exit: ['Exit page', 'Exit pages'],
  country: ['Country', 'Countries'],
  device: ['Device', 'Devices'],
  browser: ['Browser', 'Browsers'],
  system: ['Operating system', 'Systems'],
  event: ['Custom event', 'Custom events'],
};

/** A period that ended before anything was counted, or has not begun, has no figures rather than zeros. */
export const hasData = (report) => report.points.some((point) => point.visitors !== undefined);

export function rowName(dimension, value) {
  if (value === '') return dimension === 'source' ? 'Direct' : 'Unknown';
  return dimension === 'country' && /^[A-Z]{2}$/.test(value) ? REGIONS.of(value) : value;
}

/** The change from the previous period. A rate changes by percentage points, and the bounce rate should fall. */
export function change(now, before, isRate = false) {
  const by = isRate ? now - before : (now - before) / before;
  if (!Number.isFinite(by)) return h('span.change.faint', {}, before === 0 && now > 0 ? 'new' : '');
  const size = Math.round(Math.abs(by) * 100);
  const tone = !size ? 'faint' : by > 0 !== isRate ? 'good' : 'bad';
  const arrow = !size ? '' : by > 0 ? '↑ ' : '↓ ';
  return h(`span.change.${tone}`, {}, `${arrow}${whole(size)}${isRate ? ' pt' : '%'}`);
}

/** Writes times in the time zone of the service, in which its days begin and end. */
export function calendar(timeZone) {
  const format = (options) => new Intl.DateTimeFormat('en-GB', { timeZone, hourCycle: 'h23', ...options }).format;
  const clock = { hour: '2-digit', minute: '2-digit' };
  const day = { day: 'numeric', month: 'short' };
  const digits = format({ year: 'numeric', month: '2-digit', day: '2-digit' });
  const seconds = format({ ...clock, second: '2-digit' });
  return {
    iso: (ms) => digits(ms).split('/').reverse().join('-'),
    date: format({ ...day, year: 'numeric' }),
    moment: format({ ...day, year: 'numeric', ...clock }),
    axis: {
      seconds,
      minute: format(clock),
      hour: format(clock),
      day: format(day),
      month: format({ month: 'short', year: 'numeric' }),
    },
    point: {
      seconds,
      minute: format(clock),
      hour: format({ ...day, ...clock }),
      day: format({ weekday: 'short', ...day, year: 'numeric' }),
      month: format({ month: 'long', year: 'numeric' }),
    },
  };
}
