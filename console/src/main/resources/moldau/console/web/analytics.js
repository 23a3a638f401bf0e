/* Who is on the site now. Everything comes from the stores of a Streams program, once a second. */
import { $, h, put, s, wave } from './dom.js';
import { fmt } from './format.js';
import { smooth } from './charts.js';
import { answered, failed } from './connection.js';
import { frame } from './shell.js';
import { post } from './api.js';
import { params } from './address.js';
import { say } from './talk.js';

const BARS = 120;
const TICKER_ROWS = matchMedia('(max-width: 1100px)').matches ? 8 : 21;
const calm = matchMedia('(prefers-reduced-motion: reduce)');
const COUNTRIES = new Intl.DisplayNames('en', { type: 'region' });

let it = null,
  before = null,
  isLive = true;
const bars = Array.from({ length: BARS + 1 }, () => ({ n: 0 }));

frame('analytics');
if (params.get('view') === 'wall') document.body.classList.add('wall');
$('k1').style.setProperty('--tone', 'var(--c1)');
$('k3').style.setProperty('--tone', 'var(--c2)');
const records = (ms) => `messages?topic=pageviews&at=${fmt.iso(ms)}`;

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
    const tall = Math.max(1, (n / most) * (height - 4));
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

/** Page views of every ten seconds, and the orders under them on the same axis. */
function drawOver() {
  const box = $('over');
  if (!it || !box.clientWidth) return;
  const width = box.clientWidth,
    height = width < 500 ? 150 : 186,
    lane = 26,
    foot = 18;
  const end = Math.floor(it.at / it.stepMs) * it.stepMs - it.stepMs;
  const views = new Map(it.views.map(([at, n]) => [Number(at), n])),
    orders = new Map(it.orders.map(([at, n]) => [Number(at), n]));
  const first = Math.max(end - 30 * 60e3, Math.min(end - 5 * 60e3, ...views.keys()));
  const times = [];
  for (let at = Math.ceil(first / it.stepMs) * it.stepMs; at <= end; at += it.stepMs)
    times.push(at);
  const last = times.length - 1,
    most = Math.max(10, ...times.map((at) => views.get(at) ?? 0)),
    low = height - lane - foot - 8;
  const x = (i) => (i / last) * (width - 6),
    y = (n) => low - (n / most) * (low - 19);
  const line = smooth(times.map((at, i) => [x(i), y(views.get(at) ?? 0)]));
  const mostOrders = Math.max(1, ...orders.values());
  const order = (at, i) => {
    const n = orders.get(at) ?? 0,
      tall = (n / mostOrders) * lane,
      wide = Math.min(10, (width / last) * 0.6);
    return (
      n > 0 &&
      s('rect', {
        class: 'buy',
        x: Math.max(0, x(i) - wide / 2),
        width: wide,
        height: tall,
        y: height - foot - tall,
      })
    );
  };
  const ticks = [0, 1, 2, 3, 4].map((i) => Math.round((i / 4) * last));
  const anchors = ['start', 'middle', 'middle', 'middle', 'end'];
  put(
    box,
    s(
      'svg',
      {
        height,
        role: 'img',
        'aria-label': `Page views in ten seconds, now ${fmt.int(views.get(end) ?? 0)}`,
      },
      s(
        'g',
        { class: 'axis' },
        [0, most / 2, most].map((n) => [
          s('line', { x1: 0, x2: width, y1: y(n), y2: y(n) }),
          n > 0 && s('text', { x: 0, y: y(n) - 4 }, fmt.int(Math.round(n))),
        ]),
        ticks.map((i, k) =>
          s(
            'text',
            { x: x(i), y: height - 3, 'text-anchor': anchors[k] },
            fmt.clock(times[i]).slice(0, 5),
          ),
        ),
      ),
      s('path', { class: 'area', d: `${line}L${x(last)} ${low}L0 ${low}Z` }),
      s('path', { class: 'line', d: line }),
      times.map(order),
      s('circle', { class: 'dot', cx: x(last), cy: y(views.get(end) ?? 0), r: 5 }),
    ),
  );
  box.onclick = (e) => {
    const place = (e.clientX - box.getBoundingClientRect().left) / (width - 6);
    location.href = records(times[Math.max(0, Math.min(last, Math.round(place * last)))]);
  };
}

/** Lists whose rows change places. */
const lists = { pages: new Map(), sources: new Map(), countries: new Map() };
function drawList(id, rows, field, label = (name) => name) {
  const box = $(id),
    known = lists[id],
    most = Math.max(1, ...rows.map(([, n]) => n));
  box.style.setProperty('--n', Math.min(7, rows.length));
  for (const [name, node] of known)
    if (!rows.slice(0, 7).some((row) => row[0] === name)) {
      node.a.remove();
      known.delete(name);
    }
  rows.slice(0, 7).forEach(([name, n], i) => {
    if (!known.has(name)) {
      const v = h('span.v'),
        where = `${field} = ${JSON.stringify(name)}`;
      const a = h(
        'a.lv',
        { href: `messages?topic=pageviews&where=${encodeURIComponent(where)}` },
        h('span.cut', { title: name }, label(name)),
        v,
      );
      known.set(name, { a, v });
      box.append(a);
    }
    const { a, v } = known.get(name);
    a.style.setProperty('--i', i);
    a.style.setProperty('--part', n / most);
    v.textContent = fmt.int(n);
  });
}
const country = (code) => (/^[A-Z]{2}$/.test(code) ? COUNTRIES.of(code) : code);

/** The funnel is a river that gets narrower. */
function drawFunnel() {
  const steps = it?.steps ?? [],
    box = $('funnel'),
    width = box.clientWidth,
    height = 72;
  if (!steps.length || !width) return;
  const most = Math.max(1, steps[0][1]),
    last = steps.length - 1;
  $('rate').textContent = steps[0][1]
    ? `${((steps[last][1] / most) * 100).toFixed(1)} % of full baskets were paid`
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

const TONES = ['var(--c1)', 'color-mix(in srgb, var(--c1) 62%, var(--surface))', 'var(--c-mute)'];
function drawDevices() {
  const all = it.devices.slice(0, 3),
    sum = all.reduce((a, [, n]) => a + n, 0) || 1;
  put(
    $('devices'),
    ...all.map(([, n], i) => {
      const part = h('i', { '--tone': TONES[i] });
      part.style.flexGrow = n;
      return part;
    }),
  );
  put(
    $('devkeys'),
    ...all.map(([what, n], i) =>
      h('span', { '--tone': TONES[i] }, `${what} ${Math.round((n / sum) * 100)} %`),
    ),
  );
}

/** The cluster: stop a node and watch the sum. */
function drawNodes() {
  const play = async (node) => {
    try {
      await post(`/api/analytics/nodes/${node.id}/${node.up ? 'kill' : 'start'}`, {});
      bars.at(-2).mark = `node ${node.id} ${node.up ? 'killed' : 'started'}`;
    } catch (fault) {
      say(fault.message);
    }
  };
  $('nodes').hidden = !it.nodes.length;
  $('note').hidden = !it.nodes.length;
  $('note').textContent = it.nodes.length ? 'Stop a node: the counts go on.' : '';
  put(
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
    ? 'Something is missing'
    : twice
      ? 'Something was counted twice'
      : 'Nothing gets lost';
  const rows = [
    [fmt.int(it.sent), 'page views sent'],
    [`− ${fmt.int(it.counted)}`, 'counted'],
    [`− ${fmt.int(way)}`, 'on the way'],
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
  $('active').textContent = fmt.int(it.present);
  drawStrip();
  drawLedger(it);
  drawNodes();
  drawList('pages', it.pages, 'value.page');
  drawList('sources', it.sources, 'value.source');
  drawList('countries', it.countries, 'value.country', country);
  drawDevices();
  drawFunnel();
  if (!$('over').matches(':hover')) drawOver();
}

/** The strip begins with what the store knows of the last two minutes. */
function fill() {
  const views = new Map(it.views.map(([at, n]) => [Number(at), n]));
  bars.forEach((bar, i) => {
    const at = it.at - (BARS - i) * 1000;
    bar.n = (views.get(Math.floor(at / it.stepMs) * it.stepMs) ?? 0) / (it.stepMs / 1000);
  });
}

const news = new EventSource('/api/analytics/news');
news.addEventListener('site', (event) => {
  it = JSON.parse(event.data);
  answered('site');
  if (!before) fill();
  else {
    const seconds = Math.max(1, Math.round((it.at - before.at) / 1000));
    for (let i = 0; i < Math.min(seconds, BARS); i++) {
      bars.push({ n: Math.max(0, it.counted - before.counted) / seconds });
      bars.shift();
    }
  }
  before = it;
  if (isLive && !document.hidden) draw();
});
/** Between two of those only the sum goes on: whoever clicks sees it at once. */
news.addEventListener('count', (event) => {
  if (!it) return;
  const { sent, counted } = JSON.parse(event.data);
  if (isLive && !document.hidden) drawLedger({ ...it, sent, counted });
});
news.onerror = () => failed('site');

const setLive = (on) => {
  isLive = on;
  $('live').setAttribute('aria-pressed', String(on));
  put($('live'), wave(), 'Live');
};
$('live').onclick = () => setLive(!isLive);
setLive(true);
setInterval(tick, 1100);
new ResizeObserver(() => it && draw()).observe(document.querySelector('.body'));
