/* Counts the visitors of a site: <script defer src="/stats/moldau.js"></script>. */
(() => {
  if (window.moldau?.isLoaded) return;
  const script = document.currentScript;
  const TAGS = ['utm_source', 'utm_medium', 'utm_campaign', 'ref'];
  /* These mark a paid click. Their values identify a person, and stay in the browser. */
  const CLICK_IDS = ['gclid', 'gbraid', 'wbraid', 'dclid', 'gad_source', 'msclkid', 'ttclid', 'twclid', 'li_fat_id'];
  /* The service fills in the names from --page-parameter. */
  const PAGE_PARAMETERS = [];
  const IGNORED = 'moldau-ignored';
  const URL_LENGTH_MAX = 1000;
  /* With data-hash, the fragment is part of the page, as single-page applications with hash routing need. */
  const usesHash = 'hash' in script.dataset;
  /* Login services return their tokens as name=value in the fragment, so the route ends before the first such field. */
  const route = () => location.hash.split('?')[0].replace(/[#&;]?[^#&;/]*=.*/, '');
  const fields = () => [...new URLSearchParams(location.search)];
  const namesPage = ([name, value]) =>
    PAGE_PARAMETERS.includes(name) || /^(p|page_id)=\d{1,9}$/.test(`${name}=${value}`);
  const path = () => location.pathname + (usesHash ? route() : '');
  const page = () => `${path()} ${fields().filter(namesPage)}`;
  let referrer = document.referrer.split('/').slice(0, 3).join('/');
  let counted;

  /* The query can hold personal data, so only page parameters and campaign tags leave the browser. */
  function address() {
    const url = new URL(location.origin + path());
    url.search = new URLSearchParams([
      ...fields().filter(namesPage),
      ...fields().filter(([name]) => CLICK_IDS.includes(name)).map(([name]) => [name, '']),
      ...fields().filter(([name]) => TAGS.includes(name)),
    ]);
    return url.href.slice(0, URL_LENGTH_MAX);
  }

  /* A site's owner opens a page with ?moldau=ignore or ?moldau=count. Nothing else is ever stored in the browser. */
  function isIgnored() {
    try {
      const wish = new URLSearchParams(location.search).get('moldau');
      const isStored = localStorage.getItem(IGNORED) !== null;
      if (wish === 'count') localStorage.removeItem(IGNORED);
      if (wish === 'ignore' && !isStored && confirm(`Leave this browser out of the statistics of ${location.host}?`)) {
        localStorage.setItem(IGNORED, 'true');
      }
      return localStorage.getItem(IGNORED) !== null;
    } catch {
      return false;
    }
  }
  const isCounted = !isIgnored();

  function send(more) {
    if (!isCounted) return;
    const body = new URLSearchParams({ u: address(), r: referrer, ...more });
    /* By default, a request to the page's own origin would have the whole query in its Referer. */
    const referrerPolicy = 'strict-origin';
    if (!window.fetch) {
      Object.assign(new Image(), { referrerPolicy }).src = `${new URL('i.gif', script.src)}?${body}`;
      return;
    }
    const request = { method: 'POST', body, keepalive: true, mode: 'no-cors', credentials: 'omit', referrerPolicy };
    fetch(new URL('event', script.src), request).catch(() => {});
  }

  function view() {
    if (document.prerendering || page() === counted) return;
    counted = page();
    send();
    referrer = location.origin;
  }

  for (const name of ['pushState', 'replaceState']) {
    const original = history[name];
    history[name] = function (...given) {
      const result = original.apply(this, given);
      view();
      return result;
    };
  }
  addEventListener('popstate', view);
  addEventListener('hashchange', view);
  document.addEventListener('prerenderingchange', view);
  /* The Back button can show a page again without loading it. */
  addEventListener('pageshow', (event) => {
    if (!event.persisted) return;
    counted = undefined;
    view();
  });

  /* The inline snippet queues the events that the page reports before this script has loaded. */
  const early = window.moldau?.queue ?? [];
  /* moldau('Paid', 4990) reports a custom event, with its revenue in cents. A refund is negative. */
  window.moldau = (name, cents = 0) => send({ s: name, c: Math.round(cents) || 0 });
  window.moldau.isLoaded = true;
  view();
  for (const event of early) window.moldau(...event);
})();
