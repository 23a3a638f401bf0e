/* One figure over time, beside the previous period. A point that is not known is left out, never drawn as zero. */
import { $, h, put, s } from './dom.js';
import { choose } from './analytics-state.js';

const MARGIN = { top: 10, right: 6, bottom: 24, left: 52 };
const GRID_LINES = 4;
const LABEL_WIDTH = 90;
const STEP_NAMES = { seconds: '10 seconds', minute: 'minute', hour: 'hour', day: 'day', month: 'month' };

const box = $('chart');
/** The chart's current input: {report, metric, times}. */
let shown;
let pointed = null;

const valuesOf = ({ points }) => points.map(shown.metric.of);
const endOf = ({ points, to }, i) => points[i + 1]?.at ?? to;
const opens = () => ['day', 'month'].includes(shown.report.step);

/** A round distance between grid lines, with which the largest value fits. */
function gridStep(most, isRate) {
  if (isRate) return 1 / GRID_LINES;
  const least = Math.max(1, most / GRID_LINES);
  const unit = 10 ** Math.floor(Math.log10(least));
  return [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10].map((n) => n * unit).find((n) => n >= least && Number.isInteger(n));
}

/** The runs of neighbouring points that are known, each as a list of indexes. */
function runs(values) {
  const all = [];
  values.forEach((value, i) => {
    if (!Number.isFinite(value)) return;
    if (Number.isFinite(values[i - 1])) all.at(-1).push(i);
    else all.push([i]);
  });
  return all;
}

function draw() {
  if (!shown || !box.clientWidth) return;
  const { report, metric, times } = shown;
  const [width, height] = [box.clientWidth, box.clientHeight];
  const now = valuesOf(report);
  const before = valuesOf(report.previous).slice(0, now.length);
  const step = gridStep(Math.max(0, ...[...now, ...before].filter(Number.isFinite)), metric.isRate);
  const floor = height - MARGIN.bottom;
  const x = (i) => MARGIN.left + (i / Math.max(1, now.length - 1)) * (width - MARGIN.left - MARGIN.right);
  const y = (value) => floor - (value / (step * GRID_LINES)) * (floor - MARGIN.top);
  const path = (values, run) => `M${run.map((i) => `${x(i).toFixed(1)} ${y(values[i]).toFixed(1)}`).join('L')}`;
  const line = (kind, values) => runs(values).map((run) => s('path', { class: kind, d: path(values, run) }));
  const open = report.points.findIndex((point, i) => point.at <= report.now && report.now < endOf(report, i));
  const unknown = report.points.filter((point) => point.visitors === undefined && point.at <= report.now).length;
  const unknownWidth = x(Math.min(now.length - 1, unknown - 0.5)) - x(0);
  const every = Math.ceil((now.length * LABEL_WIDTH) / (width - MARGIN.left));
  const dot = (i) => Number.isFinite(now[i]) && s('circle', { cx: x(i), cy: y(now[i]), r: 4.5 });

  const picture = s('svg', { width, height, 'aria-hidden': 'true' },
    s('linearGradient', { id: 'fade', x2: 0, y2: 1 },
      s('stop', { 'stop-opacity': 0.22 }), s('stop', { offset: 1, 'stop-opacity': 0.02 })),
    unknown > 0
      && s('rect', { class: 'unknown', x: x(0), y: MARGIN.top, width: unknownWidth, height: floor - MARGIN.top }),
    Array.from({ length: GRID_LINES + 1 }, (_, i) => i * step).map((value) => [
      s('line', { class: 'grid', x1: x(0), x2: width, y1: y(value), y2: y(value) }),
      s('text', { x: x(0) - 8, y: y(value) + 4, 'text-anchor': 'end' }, (metric.axis ?? metric.format)(value)),
    ]),
    unknownWidth > 120
      && s('text', { x: x(0) + unknownWidth / 2, y: y(step * 2.5), 'text-anchor': 'middle' }, 'No data for this time'),
    report.points.map((point, i) => i % every === 0 && x(i) < width - 24
      && s('text', { x: x(i), y: height - 6, 'text-anchor': 'middle' }, times.axis[report.step](point.at))),
    runs(now).map((run) => s('path', { class: 'area', d: `${path(now, run)}V${floor}H${x(run[0])}Z` })),
    line('line before', before),
    line('line', now.map((value, i) => (i === open ? NaN : value))),
    line('line open', now.map((value, i) => (i === open || i === open - 1 ? value : NaN))),
    runs(now).filter((run) => run.length === 1).map(([i]) => dot(i)),
    pointed !== null && s('line', { class: 'cursor', x1: x(pointed), x2: x(pointed), y1: MARGIN.top, y2: floor }),
    dot(pointed));
  put(box, picture);
  box.classList.toggle('opens', opens());
  if (pointed !== null) drawTip(x(pointed), pointed === open);
  drawLegend(before.some(Number.isFinite), open >= 0);
}

function drawTip(x, isOpen) {
  const { report, metric, times } = shown;
  const row = (point, kind) => point && [
    h(`span${kind}`, {}, times.point[report.step](point.at), isOpen && ', so far'),
    h(`b${kind}`, {}, metric.format(metric.of(point))),
  ];
  const tip = h('div.tip', { role: 'status' },
    row(report.points[pointed], ''), row(report.previous.points[pointed], '.faint'));
  box.append(tip);
  tip.style.left = `${Math.max(0, x > box.clientWidth / 2 ? x - tip.offsetWidth - 12 : x + 12)}px`;
}

function drawLegend(hasBefore, isOpen) {
  const { report, metric, times } = shown;
  const step = STEP_NAMES[report.step];
  put($('legend'),
    h('span.key', {}, `${metric.label} per ${step}`),
    hasBefore && h('span.key.before', {}, 'Previous period'),
    isOpen && h('span.key.open', {}, 'Not over yet'),
    h('span.grow'),
    report.previous.comparable ? 'Changes compare with the same part of the previous period.'
      : report.knownSince ? `No comparison, because the data begins on ${times.moment(report.knownSince)}.`
        : 'No page view has arrived yet. Add the script tag to your pages, or import an access log.');
}

function point(index) {
  pointed = index === null ? null : Math.max(0, Math.min(shown.report.points.length - 1, index));
  draw();
}

function openPointed() {
  if (pointed === null || !opens()) return;
  const { report, times } = shown;
  const period = `${times.iso(report.points[pointed].at)}..${times.iso(endOf(report, pointed) - 1)}`;
  pointed = null;
  choose({ period });
}

function follow(event) {
  const x = event.clientX - box.getBoundingClientRect().left - MARGIN.left;
  const share = x / (box.clientWidth - MARGIN.left - MARGIN.right);
  const index = Math.round(share * (shown.report.points.length - 1));
  if (index !== pointed) point(index);
}

box.onpointermove = box.onpointerdown = follow;
box.onpointerleave = (event) => event.pointerType !== 'touch' && point(null);
box.onblur = () => point(null);
// A tap only shows the point's value and does not zoom into it, because a touch screen has no hover.
box.onpointerup = (event) => event.pointerType !== 'touch' && event.button === 0 && openPointed();
box.onkeydown = (event) => {
  const move = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
  if (event.key === 'Enter') openPointed();
  if (event.key === 'Escape') point(null);
  if (!move || event.altKey || event.metaKey) return;
  event.preventDefault();
  point((pointed ?? shown.report.points.length) + move);
};
new ResizeObserver(draw).observe(box);

export function showChart(report, metric, times) {
  if (pointed >= report.points.length) pointed = null;
  shown = { report, metric, times };
  draw();
}
