import { answered, failed } from './connection.js';

/** A node that hangs is as good as gone. */
const PATIENCE_MS = 10_000;

/** What the node answered instead of what was asked for. */
export class Refused extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** An answer that breaks off after its head is none. A refusal is one even without its reason. */
async function bodyOf(response) {
  if (!response.ok) return response.json().catch(() => ({}));
  try {
    const text = await response.text();
    return text ? JSON.parse(text) : {};
  } catch (cause) {
    throw new Error('The node’s answer broke off.', { cause });
  }
}

async function answer(response) {
  const body = await bodyOf(response);
  // The session is over: whoever comes back sees this page again.
  if (response.status === 401)
    location.href = `login?to=${encodeURIComponent(location.pathname.slice(1) + location.search)}`;
  if (!response.ok) throw new Refused(response.status, body.error ?? `HTTP ${response.status}`);
  return body;
}

export const get = async (path, options) => answer(await fetch(path, options));

let token;
/** Changes something. The token shows that a page of this console asks. */
export async function post(path, body) {
  token ??= await (await fetch('/api/token')).text();
  const headers = { 'Content-Type': 'application/json', 'X-Moldau-Token': token };
  return answer(await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) }));
}

/**
 * Asks again and again while the page is looked at; a hidden tab does no work. `draw` is given each
 * answer; while there is none the page says so. Returns a function that asks at once. `path` may
 * be a function that gives the path of the moment, or nothing while there is nothing to ask.
 */
export function watch(path, everyMs, draw) {
  let timer,
    asked = 0;
  const look = async () => {
    clearTimeout(timer);
    const mine = ++asked;
    const now = typeof path === 'function' ? path() : path;
    if (!now) answered(path);
    else if (!document.hidden) {
      const found = await get(now, { signal: AbortSignal.timeout(PATIENCE_MS) }).catch((fault) => {
        if (mine === asked) failed(path, fault);
      });
      if (found && mine === asked) {
        answered(path);
        // What one answer does to the page must not end the asking.
        queueMicrotask(() => draw(found, now));
      }
    }
    if (mine === asked) timer = setTimeout(look, everyMs);
  };
  document.addEventListener('visibilitychange', () => document.hidden || look());
  look();
  return look;
}
