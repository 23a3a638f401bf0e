/* What a page is sent while it is looked at: new records, or a chart. A browser has only six connections to a host,
   so all pages share one event stream. The visible page that holds a lock carries the stream, and passes its events
   on. When that page is hidden or left, the next one opens a new stream, and the feeds are added to that one.

   With single sign-on, each request may reach another node, which would not know the stream. Each feed then has a
   stream of its own. So it has with the key of `moldau console`, which `EventSource` cannot send. */
import { RETRY_MS, post, posting, request } from './api.js';
import { hasKey } from './link-key.js';

const NAME = 'moldau-stream';
/** The HTTP status for a stream that has ended. Feeds ignore it, because the page that owns the stream reconnects. */
const GONE = 410;
/** Replaces the shared stream's id when each feed has to open its own stream. */
const APART = 'apart';
/** Browsers offer locks only to HTTPS and to this machine. Elsewhere, each visible page has a stream of its own. */
const { locks } = navigator;

const feeds = new Set();
/**
 * An AbortController that fires when the page is hidden or left; null while the page does not use the shared stream.
 */
let presence = null;
let channel = null;
/** The id of the event stream that all tabs share, APART, or null. */
let stream = null;
/** Whether this tab holds the connection, and forwards its events to the other tabs. */
let isCarrier = false;

const ignore = () => {};
const address = (ofStream, id) => `/api/stream/${ofStream}/${id}`;
const end = (ofStream, id) => post(`${address(ofStream, id)}/close`, {}).catch(ignore);
const aborted = (signal) =>
  new Promise((resolve) => (signal.aborted ? resolve() : signal.addEventListener('abort', resolve)));

function tell(message) {
  channel?.postMessage(message);
  hear(message);
}

function hear(message) {
  if (message.type === 'ask') {
    if (isCarrier && stream) tell({ type: 'stream', id: stream });
  } else if (message.type === 'stream') {
    if (message.id === stream) return;
    stream = message.id;
    feeds.forEach(add);
  } else if (message.type === 'broken') {
    stream = null;
    for (const feed of [...feeds]) fail(feed, {});
  } else {
    const feed = [...feeds].find((each) => each.id === message.feed);
    if (message.kind !== 'failed') feed?.on[message.kind]?.(message.data);
    else if (feed) fail(feed, { status: message.data.status, message: message.data.error });
  }
}

/** Opens the shared stream and forwards its events to all pages. Resolves when this page gives the stream up. */
function carry(signal) {
  if (signal.aborted) return undefined;
  let source, retry;
  const connect = () => {
    let id;
    source = new EventSource('/api/stream');
    source.addEventListener('stream', (event) => tell({ type: 'stream', id: (id = JSON.parse(event.data)) }));
    source.addEventListener(APART, () => {
      source.close();
      tell({ type: 'stream', id: APART });
    });
    source.addEventListener('feed', (event) => {
      const message = JSON.parse(event.data);
      // A page holds the lock of its feed, so the lock is granted once that page is gone, even after a crash.
      if (message.kind === 'open') locks?.request(message.feed, { signal }, () => end(id, message.feed)).catch(ignore);
      tell({ type: 'feed', ...message });
    });
    source.onerror = () => {
      source.close();
      retry = setTimeout(connect, RETRY_MS);
      tell({ type: 'broken' });
    };
  };
  [isCarrier, stream] = [true, null];
  if (hasKey()) tell({ type: 'stream', id: APART });
  else connect();
  return aborted(signal).then(() => {
    clearTimeout(retry);
    source?.close();
  });
}

function join() {
  if (presence) return;
  presence = new AbortController();
  const { signal } = presence;
  if (!locks) return void carry(signal);
  channel = new BroadcastChannel(NAME);
  channel.onmessage = (event) => hear(event.data);
  channel.postMessage({ type: 'ask' });
  locks.request(NAME, { signal }, () => carry(signal)).catch(ignore);
}

/** Releases the page's locks, channel and connections, which also lets it enter the browser's back-forward cache. */
function leave() {
  presence?.abort();
  channel?.close();
  [presence, channel, stream, isCarrier] = [null, null, null, false];
  feeds.forEach(close);
}

/** Reads a feed's own stream until it breaks. `EventSource` would not tell why it was refused. */
async function readApart(feed, signal) {
  const response = await request(`/api${feed.path()}`, { ...(await posting(feed.body)), signal });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  feed.on.open?.();
  let unread = '';
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const events = (unread + piece.value).split('\n\n');
    unread = events.pop();
    for (const each of events) {
      const [, kind, data] = /^event: (\S+)\ndata: (.*)$/s.exec(each) ?? [];
      if (kind && !signal.aborted) feed.on[kind]?.(JSON.parse(data));
    }
  }
}

/** Adds a feed to the current stream. */
function add(feed) {
  feed.life?.abort();
  const [id, ofStream] = [`feed-${crypto.getRandomValues(new Uint32Array(2)).join('-')}`, stream];
  const { signal } = (feed.life = new AbortController());
  feed.id = id;
  if (ofStream === APART) {
    const ended = (fault) => signal.aborted || fail(feed, fault?.status ? fault : {});
    return void readApart(feed, signal).then(ended, ended);
  }
  const run = async () => {
    await post(address(ofStream, id) + feed.path(), feed.body).catch((fault) => {
      if (!signal.aborted && fault.status !== GONE) fail(feed, fault);
    });
    await aborted(signal);
  };
  if (locks) locks.request(id, { signal }, run).catch(ignore);
  else run().then(() => ofStream === stream && end(ofStream, id));
}

function close(feed) {
  feeds.delete(feed);
  feed.life?.abort();
}

function fail(feed, fault) {
  close(feed);
  feed.on.failed(fault);
}

/**
 * Follows a feed until it fails, the page is hidden, or the returned function is called. `path` gives its address below
 * `/api`, and is asked again whenever the stream is replaced. `on` has a function for each kind of event, and `failed`.
 * `body` is sent as it is at that time.
 */
export function follow(path, on, body = {}) {
  if (document.hidden) return ignore;
  const feed = { path, on, body };
  feeds.add(feed);
  if (stream) add(feed);
  join();
  return () => close(feed);
}

/**
 * Calls `resume` when the page becomes visible again. Feeds end while it is hidden, so `resume` has to call `follow`
 * again.
 */
export function onReturn(resume) {
  let isAway = document.hidden;
  const change = (isNowAway) => {
    const hasReturned = isAway && !isNowAway;
    isAway = isNowAway;
    if (hasReturned) resume();
  };
  document.addEventListener('visibilitychange', () => change(document.hidden));
  addEventListener('pagehide', () => change(true));
  addEventListener('pageshow', () => change(document.hidden));
}

document.addEventListener('visibilitychange', () => document.hidden && leave());
addEventListener('pagehide', leave);
