/* Put <script defer src=".../moldau.js"></script> into the pages of a site, and they are counted. */
(() => {
  const base = new URL(document.currentScript.src).origin;
  const view = (more = {}) => {
    const query = new URLSearchParams({ p: location.pathname, r: document.referrer, ...more });
    new Image().src = `${base}/i.gif?${query}`;
  };
  view();
  /* moldau('Paid', 4990): a step of the way to an order, and its cents. */
  window.moldau = (step, cents = 0) => view({ s: step, c: cents });
})();
