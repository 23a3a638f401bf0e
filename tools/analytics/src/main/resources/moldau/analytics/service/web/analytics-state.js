/* What the dashboard shows. The page's address holds all of it, so a link and the Back button both work. */
import { DIMENSIONS } from './analytics-words.js';

const PATIENCE_MS = 30_000;
const listeners = [];

export const chosen = () => new URLSearchParams(location.search);

/** The filter as [dimension, value]. An empty value is a filter too: it selects direct visits or unknown countries. */
export const filters = () => [...chosen()].filter(([key]) => Object.hasOwn(DIMENSIONS, key));

/** Changes the address. A value of null removes its parameter. */
export function choose(changes) {
  const next = chosen();
  for (const [key, value] of Object.entries(changes)) {
    if (value === null) next.delete(key);
    else next.set(key, value);
  }
  history.pushState(null, '', next.size ? `?${next}` : location.pathname);
  listeners.forEach((listener) => listener());
}

export function onChoice(listener) {
  listeners.push(listener);
  addEventListener('popstate', listener);
}

/**
 * Requests an API route with the current selection. The path is relative, so that a proxy can serve the dashboard under
 * a prefix.
 */
export async function ask(route, more = {}) {
  const url = new URL(`api/analytics/${route}`, location.origin + location.pathname);
  url.search = new URLSearchParams({ ...Object.fromEntries(chosen()), ...more });
  const response = await fetch(url, { signal: AbortSignal.timeout(PATIENCE_MS) }).catch(() => {
    throw new Error('The analytics service does not answer');
  });
  const body = await response.json().catch(() => null);
  if (!response.ok || !body) throw new Error(body?.error ?? `The request failed with status ${response.status}`);
  return body;
}
