/* The key in the link that `moldau console` prints. A browser would send a cookie to every other server on 127.0.0.1,
   whatever its port. The page's storage belongs to this port alone, so the key stays there and goes out as a header. */

const NAME = 'moldau-key';
const inLink = () => /^#key=([\w-]+)$/.exec(location.hash)?.[1];

function takeKey() {
  const given = inLink();
  if (given) history.replaceState(null, '', location.pathname + location.search);
  try {
    if (given) localStorage.setItem(NAME, given);
    return localStorage.getItem(NAME);
  } catch {
    /* Without local storage, the key lasts only for this page. */
    return given;
  }
}

let key = takeKey();

/** The headers that every request needs. Another tab may have brought a newer key. */
export function keyHeaders() {
  key = takeKey() ?? key;
  return key ? { 'X-Moldau-Key': key } : {};
}

/** Links and `EventSource` cannot send a header, so a page with a key has to do without them. */
export const hasKey = () => Boolean(key);

// A new link that is pasted into this tab differs only in its fragment, so it loads nothing by itself.
addEventListener('hashchange', () => inLink() && location.reload());
