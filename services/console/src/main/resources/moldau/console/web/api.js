import { answered, failed } from './connection.js';
import { askToLogIn, isLoggingOut } from './identity.js';
import { keyHeaders } from './link-key.js';
import { unpressed } from './press.js';

/** A node that hangs is as good as gone. */
export const PATIENCE_MS = 10_000;
/** For what is asked once: a search or a change may have to wait at the node. */
const LONG_PATIENCE_MS = 60_000;
export const RETRY_MS = 3000;

/** What the node answered instead of what was asked for. */
export class Refused extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** Whether asking again may help. */
export const mayPass = (fault) => !fault.status || fault.status >= 500;

let renewal = null;

/** A refresh token may be good for only one use, so tabs take turns with the requests that spend it. */
export const inTurn = (send) => navigator.locks?.request('moldau-renewal', send) ?? send();

/**
 * Renews a login by single sign-on. The response is awaited even if the page is left. After a failure, the page waits a
 * while before it asks again.
 */
function renew() {
  if (isLoggingOut()) return null;
  if (renewal) return renewal;
  const send = () => post('/api/login/renew', {}, { keepalive: true });
  const forget = () => (renewal = null);
  renewal = inTurn(send);
  renewal.then(forget, () => setTimeout(forget, RETRY_MS));
  return renewal;
}

const reach = (path, options) =>
  fetch(path, { ...options, headers: { ...options?.headers, ...keyHeaders() } }).catch((cause) => {
    throw new Error('The node is not responding', { cause });
  });

/** Gives a successful response, or throws words for people. A refusal is one even without its reason. */
export async function request(path, options) {
  let response = await reach(path, options);
  const token = response.headers.get('Moldau-Renew');
  if (token === 'due') renew();
  if (token === 'expired') {
    await renew();
    response = await reach(path, options);
  }
  if (response.ok) return response;
  if (response.status === 401) askToLogIn();
  const body = await response.json().catch(() => null);
  throw new Refused(response.status, body?.error ?? `HTTP ${response.status}`);
}

/** Gives the whole answer as `read` makes it. */
async function ask(path, options, patienceMs, read = (response) => response.json()) {
  const response = await request(path, { ...options, signal: AbortSignal.timeout(patienceMs) });
  return read(response).catch((cause) => {
    throw new Error('The node is not responding', { cause });
  });
}

export const get = (path, patienceMs = LONG_PATIENCE_MS) =>
  ask(path, {}, patienceMs).finally(unpressed);

/** The options of a POST. The token shows that a page of this console asks; it can change when the node starts. */
export async function posting(body) {
  const token = await ask('/api/token', {}, LONG_PATIENCE_MS, (response) => response.text());
  const headers = { 'Content-Type': 'application/json', 'X-Moldau-Token': token };
  return { method: 'POST', headers, body: JSON.stringify(body) };
}

/** Changes something, or asks what does not fit into a URL. */
export async function post(path, body, options = {}) {
  return ask(path, { ...options, ...(await posting(body)) }, LONG_PATIENCE_MS);
}

/** Saves the response to a POST under the name that the node gives it. */
export async function download(path, body) {
  const response = await request(path, await posting(body));
  const file = await response.blob().catch((cause) => {
    throw new Error('The download was interrupted', { cause });
  });
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = /filename="(.*)"/.exec(response.headers.get('Content-Disposition'))[1];
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), LONG_PATIENCE_MS);
}

/** What a reverse proxy answers when the node does not. */
const OF_PROXY = [502, 504];

/** What to say of a change that failed. */
export const whyNot = (fault) =>
  fault.status && !OF_PROXY.includes(fault.status)
    ? fault.message
    : 'The node did not respond. The change may or may not have been applied.';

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
      const found = await get(now, PATIENCE_MS).catch((fault) => {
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
