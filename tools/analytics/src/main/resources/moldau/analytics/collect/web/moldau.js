/* Counts the visitors of a site: <script defer src="/stats/moldau.js"></script>. It stores nothing in the browser. */
(() => {
  if (window.moldau?.isLoaded) return;
  const script = document.currentScript;
  const TAGS = ['utm_source', 'utm_medium', 'utm_campaign', 'ref'];
  const URL_LENGTH_MAX = 1000;
  /* With data-hash, the fragment is part of the page, as single-page applications with hash routing need. */
  const usesHash = 'hash' in script.dataset;
  /* Login services return their tokens as name=value in the fragment, so the route ends before the first such field. */
  const route = () => location.hash.split('?')[0].replace(/[#&;]?[^#&;/]*=.*/, '');
  const page = () => location.pathname + (usesHash ? route() : '');
  let referrer = document.referrer.split('/').slice(0, 3).join('/');
  let counted;

  /* The query can hold personal data, so only the campaign tags leave the browser. */
  function address() {
    const tags = [...new URLSearchParams(location.search)].filter(([name]) => TAGS.includes(name));
    const url = new URL(location.origin + page());
    url.search = new URLSearchParams(tags);
    return url.href.slice(0, URL_LENGTH_MAX);
  }

  function send(more) {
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
    referrer = '';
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

  /* Until this script has loaded, the tag's first line collects the page's events. */
  const early = window.moldau?.queue ?? [];
  /* moldau('Paid', 4990) reports a custom event, with its revenue in cents if it has any. */
  window.moldau = (name, cents = 0) => send({ s: name, c: Math.round(cents) || 0 });
  window.moldau.isLoaded = true;
  view();
  for (const event of early) window.moldau(...event);
})();
