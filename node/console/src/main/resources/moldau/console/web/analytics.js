/* Who is on the site now. Everything comes from the stores of a Streams program, once a second. */
import { $, h, put, s, wave } from './dom.js';
import { fmt } from './format.js';
import { answered, failed } from './connection.js';
import { frame } from './shell.js';
import { PATIENCE_MS, RETRY_MS, get, post, whyNot } from './api.js';
import { unpressed } from './press.js';
import { redraw } from './rows.js';
import { params } from './address.js';
import { say } from './talk.js';
import { isFiltered, records, siteViews } from './site-views.js';

const BARS = 120;
const TICKER_ROWS = matchMedia('(max-width: 1100px)').matches ? 8 : 21;
const calm = matchMedia('(prefers-reduced-motion: reduce)');
/** Over a longer silence, a mean does not say what happened in one second. */
const SPREAD_MAX_S = 3;

let it = null,
  before = null,
  isLive = true;
/** A second of which nothing is known has no bar. */
const bars = Array.from({ length: BARS + 1 }, () => ({ n: -1 }));

frame('analytics');
if (params.get('view') === 'wall') document.body.classList.add('wall');
$('k1').style.setProperty('--tone', 'var(--c1)');
$('k2').style.setProperty('--tone', 'var(--c-mute)');
$('k3').style.setProperty('--tone', 'var(--c2)');
siteViews(() => isLive);

/** One bar a second. The strip glides by one bar in one second, so that it flows instead of jumping. */
const river = s('g');
$('strip').append(
  s(
    'svg',
    {
      width: '100%',
      height: '100%',
      role: 'img',
      'aria-label': 'Page views per second in the last two minutes',
    },
    river,
  ),
);
function drawStrip() {
  const width = $('strip').clientWidth / BARS,
    height = $('strip').clientHeight;
  const most = Math.max(...bars.map((bar) => bar.n), 1);
  const bar = ({ n, mark }, i) => {
    const tall = n < 0 ? 0 : Math.max(1, (n / most) * (height - 4));
    const rect = s('rect', {
      x: (i * width).toFixed(2),
      y: (height - tall).toFixed(1),
      width: Math.max(1, width - 1.5).toFixed(2),
      height: tall.toFixed(1),
    });
    if (!mark) return [rect];
    const line = s('line', { x1: i * width, x2: i * width, y1: 0, y2: height });
    return [
      rect,
      s(
        'g',
        { class: 'event' },
        line,
        s('text', { x: i * width - 5, y: 10, 'text-anchor': 'end' }, mark),
      ),
    ];
  };
  put(river, ...bars.flatMap(bar));
  if (!calm.matches && isLive)
    river.animate([{ transform: 'translateX(0)' }, { transform: `translateX(${-width}px)` }], {
      duration: 1000,
      fill: 'forwards',
    });
}

/** The cluster: stop a node and watch the sum. */
function drawNodes() {
  const play = async (node) => {
    try {
      await post(`/api/analytics/nodes/${node.id}/${node.up ? 'kill' : 'start'}`, {});
      bars.at(-2).mark = `node ${node.id} ${node.up ? 'killed' : 'started'}`;
    } catch (fault) {
      say(whyNot(fault));
    }
  };
  $('nodes').hidden = !it.nodes.length;
  $('note').hidden = !it.nodes.length;
  $('note').textContent = it.nodes.length ? 'Stop a node, and the counting continues.' : '';
  redraw(
    $('nodes'),
    ...it.nodes.map((node) =>
      h(
        `div.node${node.up ? '' : '.down'}`,
        {},
        h('span.pip'),
        h('b', {}, `Node ${node.id}`),
        h('span.faint', {}, node.up ? '' : 'stopped'),
        h('span.grow'),
        h(
          `button.btn.tiny${node.up ? '.risk' : ''}`,
          {
            onclick: () => play(node),
            'data-key': `node ${node.id}`,
            'aria-label': `${node.up ? 'Kill' : 'Start'} node ${node.id}`,
          },
          node.up ? 'Kill' : 'Start',
        ),
      ),
    ),
  );
}

/** Sent is told by who sends, counted by the store. What was sent a while ago and is not counted is lost. */
function drawLedger(it) {
  const lost = Math.max(0, it.due - it.counted),
    twice = Math.max(0, it.counted - it.sent);
  const way = Math.max(0, it.sent - it.counted - lost);
  $('claim').textContent = lost
    ? 'Some page views are missing'
    : twice
      ? 'Some page views were counted twice'
      : 'Nothing gets lost';
  const rows = [
    [fmt.int(it.sent), 'page views sent'],
    [`− ${fmt.int(it.counted)}`, 'counted'],
    [`− ${fmt.int(way)}`, 'in flight'],
  ];
  put(
    $('ledger'),
    ...rows.flatMap(([n, what]) => [h('dt', {}, n), h('dd', {}, what)]),
    h(`dt.sum${lost || twice ? '.bad' : ''}`, {}, fmt.int(lost || twice)),
    h('dd.sum', {}, twice ? 'too many' : 'lost'),
  );
}

/** Events come one at a time, at a pace that can be read. */
function tick() {
  const event = it?.lately.shift(),
    box = $('ticker');
  if (!event || !isLive || document.hidden || box.matches(':hover, :focus-within')) return;
  const paid = event.cents > 0;
  box.prepend(
    h(
      'a',
      { href: records(it.at), title: fmt.iso(it.at) },
      h('span.mono', {}, event.who),
      h(
        `span.cut${paid ? '.paid' : ''}`,
        {},
        paid ? `paid ${(event.cents / 100).toFixed(2)} €` : event.page,
      ),
      h('span.cc', {}, event.country),
    ),
  );
  while (box.children.length > TICKER_ROWS) box.lastChild.remove();
  if (calm.matches) return;
  for (const a of box.children)
    a.animate([{ transform: `translateY(-${a.offsetHeight}px)` }, { transform: 'none' }], {
      duration: 420,
      easing: 'cubic-bezier(.2,.7,.2,1)',
    });
}

function draw() {
  if (!isFiltered()) $('active').textContent = fmt.int(it.present);
  drawStrip();
  drawLedger(it);
  drawNodes();
}

/** The strip begins with what the store knows of the last two minutes. */
async function fill() {
  const known = await get(`/api/analytics/views?last=${BARS * 1000}`).catch(() => null);
  bars.forEach((bar, i) => {
    const n = known?.views[Math.floor((it.at - (BARS - i) * 1000 - known.from) / known.stepMs)];
    if (bar.n < 0 && n >= 0) bar.n = n / (known.stepMs / 1000);
  });
}

async function heardSite(event) {
  it = JSON.parse(event.data);
  answered('site');
  // The window that is open now has its count a little later.
  if (!before) [0, 11_000].forEach((ms) => setTimeout(fill, ms));
  else {
    const seconds = Math.max(1, Math.round((it.at - before.at) / 1000));
    for (let i = 0; i < Math.min(seconds, BARS); i++) {
      bars.push({
        n: seconds > SPREAD_MAX_S ? -1 : Math.max(0, it.people - before.people) / seconds,
      });
      bars.shift();
    }
  }
  before = it;
  await unpressed();
  if (isLive && !document.hidden) draw();
}

/** Between two of those only the sum goes on: whoever clicks sees it at once. */
function heardCount(event) {
  if (!it) return;
  const { sent, counted } = JSON.parse(event.data);
  if (isLive && !document.hidden) drawLedger({ ...it, sent, counted });
}

/** A browser gives a stream up for good when it is refused, and never when it falls silent. */
function follow() {
  const news = new EventSource('/api/analytics/news');
  let silence;
  const broken = () => {
    news.close();
    clearTimeout(silence);
    failed('site');
    if (it) it.lately = [];
    setTimeout(follow, RETRY_MS);
  };
  const expect = () => {
    clearTimeout(silence);
    silence = setTimeout(broken, PATIENCE_MS);
  };
  news.addEventListener('site', expect);
  news.addEventListener('site', heardSite);
  news.addEventListener('count', heardCount);
  news.onerror = broken;
  expect();
}
follow();

const setLive = (on) => {
  isLive = on;
  $('live').setAttribute('aria-pressed', String(on));
  put($('live'), wave(), 'Live');
};
$('live').onclick = () => setLive(!isLive);
setLive(true);
setInterval(tick, 1100);
new ResizeObserver(() => it && draw()).observe(document.querySelector('.body'));
