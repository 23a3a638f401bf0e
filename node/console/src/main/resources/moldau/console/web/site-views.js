/* The page views of the chosen time, beside the time before it. A click on a row narrows all others to it. */
import { $, h, icon, put, s } from './dom.js';
import { fmt } from './format.js';
import { paths, stretches } from './charts.js';
import { ceiling, explorable, gaps, timeAxis } from './timechart.js';
import { timeRange } from './range.js';
import { watch } from './api.js';
import { params, remember } from './address.js';

const EVERY_MS = 3000;
const FACETS = ['page', 'source', 'country', 'device'];
const COUNTRIES = new Intl.DisplayNames('en', { type: 'region' });
const label = (facet, name) =>
  facet === 'country' && /^[A-Z]{2}$/.test(name) ? COUNTRIES.of(name) : name;
const filter = () =>
  FACETS.filter((each) => params.get(each)).map((each) => [each, params.get(each)]);
const change = (percent) =>
  percent === undefined
    ? ''
    : `${percent > 0 ? '+' : percent < 0 ? '−' : '±'}${fmt.int(Math.abs(percent))}\u00a0%`;

export const isFiltered = () => filter().length > 0;
export const records = (ms) => `messages?topic=pageviews&at=${fmt.iso(ms)}`;

const range = timeRange(['1m', '5m', '15m', '30m'], '5m', () => ask());
const showOver = explorable($('over'), range, 'Page views', (ms) => (location.href = records(ms)));
let look,
  isAsked = false;

/** What somebody asks for is shown, also while the page is not live. */
function ask() {
  isAsked = true;
  look();
}

function choose(facet, name) {
  remember({ [facet]: params.get(facet) === name ? '' : name });
  drawFilter();
  ask();
}

function drawFilter() {
  put(
    $('filters'),
    filter().map(([facet, name]) =>
      h(
        'button.btn.tiny.zoomed',
        { onclick: () => choose(facet, name), 'aria-label': `Show every ${facet} again` },
        h('span.cut', {}, label(facet, name)),
        icon('close'),
      ),
    ),
  );
}

/** Page views of every ten seconds, and the orders under them on the same axis. */
function drawOver(it) {
  const width = $('over').clientWidth,
    height = width < 500 ? 150 : 186,
    lane = 26,
    foot = 18;
  const count = it.views.length,
    most = ceiling(Math.max(10, ...it.views, ...it.before)),
    low = height - lane - foot - 8;
  const x = (i) => (i / Math.max(1, count - 1)) * width,
    y = (n) => low - (n / most) * (low - 19);
  const views = paths(stretches(it.views, x, y), low);
  const mostOrders = Math.max(1, ...it.orders),
    wide = Math.min(10, (width / count) * 0.6);
  const order = (n, i) =>
    n > 0 &&
    s('rect', {
      class: 'buy',
      x: Math.min(width - wide, Math.max(0, x(i) - wide / 2)),
      width: wide,
      height: (n / mostOrders) * lane,
      y: height - foot - (n / mostOrders) * lane,
    });
  const levels = [0, most / 2, most],
    figure = (n) => (n < 0 ? '–' : fmt.int(n));
  const picture = s(
    'svg',
    { height, role: 'img', 'aria-label': `Page views per ten seconds, most recently ${figure(it.views.at(-1))}` },
    gaps(it.views, x, 19, low),
    s(
      'g',
      { class: 'axis' },
      levels.map((n) => s('line', { x1: 0, x2: width, y1: y(n), y2: y(n) })),
    ),
    timeAxis(it, count, width, height - 3),
    s('path', { class: 'area', d: views.area }),
    s('path', { class: 'before', d: paths(stretches(it.before, x, y), low).line }),
    s('path', { class: 'line', d: views.line }),
    it.orders.map(order),
    s(
      'g',
      { class: 'axis scale' },
      levels.slice(1).map((n) => s('text', { x: 0, y: y(n) - 4 }, fmt.int(Math.round(n)))),
    ),
  );
  showOver(picture, it, count, (i) => [
    ['page views', figure(it.views[i])],
    ['previous period', figure(it.before[i])],
    ['orders', figure(it.orders[i])],
  ]);
  const { views: all, change: percent } = it.total,
    before = `vs. the previous ${fmt.span((count * it.stepMs) / 1000)}`;
  $('total').textContent =
    !all && it.views.every((n) => n < 0)
      ? ''
      : `${fmt.int(all)}${percent === undefined ? '' : `, ${change(percent)} ${before}`}`;
}

/** Rows are in the flow of the page, so none can lie on another; under a pointer or the focus they keep their places. */
function drawList(facet, rows) {
  const box = $(facet),
    most = Math.max(1, ...rows.map((row) => row.views));
  const known = new Map([...box.children].map((node) => [node.value, node]));
  const nodes = rows.map(({ name, views, change: percent }) => {
    const node =
      known.get(name) ?? h('button.lv', { value: name, onclick: () => choose(facet, name) });
    node.setAttribute('aria-pressed', params.get(facet) === name);
    node.style.setProperty('--part', views / most);
    if (!node.firstChild)
      node.append(
        h('span.cut', { title: name }, label(facet, name)),
        h('span.v'),
        h('span.faint.change'),
      );
    node.children[1].textContent = fmt.int(views);
    node.children[2].textContent = change(percent);
    return node;
  });
  for (const node of known.values()) if (!nodes.includes(node)) node.remove();
  const isHeld = box.matches(':hover, :has(:focus-visible)');
  nodes.forEach((node, i) => {
    if (isHeld ? !node.isConnected : box.children[i] !== node)
      box.insertBefore(node, isHeld ? null : (box.children[i] ?? null));
  });
}

/** The funnel is a river that gets narrower. */
function drawFunnel({ steps }) {
  const box = $('funnel'),
    width = box.clientWidth,
    height = 72;
  if (!steps.length || !width) return;
  const most = Math.max(1, ...steps.map(([, n]) => n)),
    last = steps.length - 1;
  $('rate').textContent = steps[0][1]
    ? `${((steps[last][1] / steps[0][1]) * 100).toFixed(1)} % of full baskets were paid`
    : '';
  if (width < 720) {
    put(
      box,
      ...steps.map(([what, n]) =>
        h('div.lv', { '--part': n / most }, what, h('span.v', {}, fmt.int(n))),
      ),
    );
    return;
  }
  const col = width / steps.length,
    mid = height / 2,
    half = (i) => Math.max(1.5, ((steps[i][1] / most) * height) / 2);
  const flat = (i) => i * col + col - 70 + (i === last ? 70 : 0);
  const bank = (k) =>
    steps
      .map((_, i) => {
        const x = i * col,
          y = mid - half(i) * k;
        return `${i ? `C${x - 30} ${mid - half(i - 1) * k} ${x - 40} ${y} ${x} ${y}` : `M0 ${y}`}L${flat(i)} ${y}`;
      })
      .join('');
  const back = steps
    .map((_, i) => {
      const x = i * col,
        y = mid + half(i),
        p = i && mid + half(i - 1);
      return `L${flat(i)} ${y}L${x} ${y}${i ? `C${x - 40} ${y} ${x - 30} ${p} ${x - 70} ${p}` : ''}`;
    })
    .reverse()
    .join('');
  const share = (i) =>
    i > 0 &&
    h('span.faint', {}, ` ${Math.round((steps[i][1] / Math.max(1, steps[i - 1][1])) * 100)} %`);
  put(
    box,
    h(
      'div.ends',
      {},
      steps.map(([what, n], i) =>
        h('div', {}, h('b', {}, fmt.int(n)), h('span.soft', {}, what), share(i)),
      ),
    ),
    s(
      'svg',
      { width, height, 'aria-hidden': 'true' },
      s('path', { d: `${bank(1)}${back}Z` }),
      [-0.75, -0.45, -0.15, 0.15, 0.45, 0.75].map((k) => s('path', { class: 'eddy', d: bank(k) })),
    ),
  );
}

/** Keeps all that up to date for as long as `isLive()`. */
export function siteViews(isLive) {
  let shown;
  const draw = () => {
    if (!shown) return;
    if (isFiltered()) $('active').textContent = fmt.int(shown.present);
    drawOver(shown);
    for (const each of FACETS) drawList(each, shown[each]);
    drawFunnel(shown);
  };
  $('span').append(range.picker);
  drawFilter();
  look = watch(
    () => `/api/analytics/views?${range.query()}&${new URLSearchParams(filter())}`,
    EVERY_MS,
    (found) => {
      if (!isLive() && !isAsked) return;
      isAsked = false;
      shown = found;
      draw();
    },
  );
  new ResizeObserver(draw).observe($('over'));
}
