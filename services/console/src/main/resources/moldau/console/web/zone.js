/* Local time or UTC: one choice for all pages, which the browser keeps. */
function chosen() {
  try {
    return localStorage.getItem('zone');
  } catch {
    return null;
  }
}

export const isLocal = chosen() === 'local';
export const zoneName = isLocal ? 'local time' : 'UTC';

/** Every time on the page changes, and its state is in its address: so it is loaded anew. */
export function flipZone() {
  try {
    localStorage.setItem('zone', isLocal ? 'utc' : 'local');
    location.reload();
  } catch {
    /* private window */
  }
}
addEventListener('storage', (e) => e.key === 'zone' && location.reload());

/** The instant whose time in UTC is what the chosen clock shows at `ms`. */
export const onClock = (ms) => (isLocal ? ms - new Date(ms).getTimezoneOffset() * 60e3 : ms);

/** '2026-11-01 03:00' on the chosen clock, or '03:00' for the last time that it was; NaN for anything else. */
export function readTime(text, now = Date.now()) {
  const found = /^(\d{4}-\d\d-\d\d)?[ T]?(?:(\d\d?)(:\d\d(?::\d\d)?))?$/.exec(text.trim());
  if (!found?.[0]) return NaN;
  const [, day, hour = '0', rest = ':00'] = found;
  const on = (date) => Date.parse(`${date}T${hour.padStart(2, '0')}${rest}${isLocal ? '' : 'Z'}`);
  const dayOf = (ms) => new Date(ms).toISOString().slice(0, 10);
  if (day) return on(day);
  const today = on(dayOf(onClock(now)));
  return today > now ? on(dayOf(onClock(now) - 864e5)) : today;
}
