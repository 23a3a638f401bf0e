/* A live chart of a topic's records. The page's address holds what it shows, so that a link shows the same. */
import { h, put, s } from './dom.js';
import { fmt } from './format.js';
import { paths, straight } from './charts.js';
import { ceiling, explorable, gaps, timeAxis } from './timechart.js';
import { answered, failed } from './connection.js';
import { RETRY_MS, mayPass } from './api.js';
import { follow, onReturn } from './feeds.js';
import { reading, readingControls } from './reading.js';
import { params, remember } from './address.js';

const HEIGHT = 300;
const TONES = ['--c1', '--c2', '--c3', '--c4', '--c5'];
const MEASURES = { count: 'Count', sum: 'Sum of', average: 'Average of' };
const SPANS = { 5: '5 minutes', 60: 'Hour', 1440: '24 hours', 10080: '7 days', 43200: '30 days', 518400: '360 days' };
const decimals = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 2 });
const small = new Intl.NumberFormat('en-GB', { maximumSignificantDigits: 3 });
const figure = (v) => (v === null || v === undefined ? '–' : (Math.abs(v) < 1 ? small : decimals).format(v));

/** The runs of known values, as points. */
function runs(values, x, y) {
  const all = [];
  values.forEach((v, i) => {
    if (v === null) return;
    if (i === 0 || values[i - 1] === null) all.push([]);
    all.at(-1).push([x(i), y(v)]);
  });
  return all;
}

function picture(chart, lines, count, width) {
  const known = lines.flatMap((line) => line.values).filter((v) => v !== null);
  const [least, most] = [Math.min(0, ...known), Math.max(0, ...known)];
  const bottom = least < 0 ? -ceiling(Math.max(-least, most / 6)) : 0,
    top = most > 0 ? ceiling(most) : bottom ? 0 : 1,
    low = HEIGHT - 20;
  const x = (i) => (i / (count - 1)) * width,
    y = (v) => low - ((v - bottom) / (top - bottom)) * (low - 16);
  const levels = [...new Set([bottom, 0, top / 2, top])];
  const coverage = Array.from({ length: count }, (_, i) => (i < chart.unknownSteps ? -1 : 0));
  return s(
    'svg',
    { height: HEIGHT, role: 'img', 'aria-label': `From ${figure(least)} to ${figure(most)}` },
    gaps(coverage, x, 16, low),
    s('g', { class: 'axis' }, levels.map((v) => s('line', { x1: 0, x2: width, y1: y(v), y2: y(v) }))),
    timeAxis(chart, count, width, HEIGHT - 3),
    lines.map(({ values, tone }) => {
      const { line, area } = paths(runs(values, x, y), y(0), straight);
      return s(
        'g',
        { '--tone': tone },
        lines.length === 1 && s('path', { class: 'fillt', d: area }),
        s('path', { class: 'linet', d: line }),
      );
    }),
    s('g', { class: 'axis scale' }, levels.filter(Boolean).map((v) => s('text', { x: 0, y: y(v) - 4 }, figure(v)))),
  );
}

/** What the reader has to know to trust the chart. */
function notes(chart, field) {
  const have = (n) => `${fmt.recordCount(n)} ${n === 1 ? 'has' : 'have'}`;
  return [
    chart.backlog > 0 && `Still reading: ${fmt.recordCount(chart.backlog)} to go.`,
    chart.remarks && `The condition does not apply: ${chart.remarks}.`,
    chart.leftOut,
    chart.undecoded,
    chart.unknownSteps > 0 && 'This span has too many records, so the shaded part was not read. Use moldau sql for it.',
    chart.withoutNumber > 0 && `${have(chart.withoutNumber)} no number in “${field}”.`,
    chart.outsideWindow > 0 && `${have(chart.outsideWindow)} a timestamp outside this span.`,
    chart.hasTooManyGroups && 'There are more than 1,000 groups, so “Other” may hide large ones and parts of those shown.',
    !chart.series.length && !chart.backlog && 'No committed record in this span matches.',
  ].filter(Boolean);
}

export function topicChart(topic) {
  const choice = (name, options, otherwise, label) => {
    const chosen = params.get(name) in options ? params.get(name) : otherwise;
    const option = ([value, text]) => h('option', { value, selected: value === chosen }, text);
    return h('select.btn', { name, 'aria-label': label }, Object.entries(options).map(option));
  };
  const text = (name, label, props) =>
    h(
      'label.field',
      { class: `field is-${name}` },
      label && h('span.faint', {}, label),
      h('input.mono', { name, value: params.get(name), autocomplete: 'off', spellcheck: 'false', ...props }),
    );
  const field = text('field', '', { list: 'chart-fields', placeholder: 'total', 'aria-label': 'Field' });
  const names = h('datalist', { id: 'chart-fields' });
  const form = h(
    'form.chart-form',
    { onchange: ask, onsubmit: (e) => e.preventDefault() },
    choice('measure', MEASURES, 'count', 'Measure'),
    field,
    text('by', 'by', { list: 'chart-fields', placeholder: 'country' }),
    text('where', 'where', { placeholder: 'total > 100', 'data-filter': true }),
    choice('minutes', SPANS, '60', 'Time span'),
    readingControls(() => {}),
    names,
  );
  const caption = h('h2'),
    box = h('div.chart'),
    legend = h('div.chart-legend'),
    status = h('div.chart-notes', { role: 'status' });
  const openRecords = (ms) => {
    const where = form.elements.where.value;
    location.search = new URLSearchParams({ topic, at: fmt.iso(ms), ...(where && { where }) });
  };
  const show = explorable(box, { zoom: (_, to) => openRecords(to) }, 'Records over time', openRecords);
  /** A group keeps its colour while it is shown. */
  let tones = new Map(),
    stop = () => {},
    retry,
    chart;

  function draw() {
    if (!chart || !box.clientWidth) return;
    const { measure, field: measured, by } = Object.fromEntries(new FormData(form));
    tones = new Map([...tones].filter(([label]) => chart.series.some((each) => !each.isOther && each.label === label)));
    const lines = chart.series.map((each) => {
      if (each.isOther) return { ...each, name: 'Other', tone: 'var(--c-mute)' };
      if (!tones.has(each.label)) tones.set(each.label, TONES.find((tone) => ![...tones.values()].includes(tone)));
      const name = each.label === '' ? '(empty)' : (each.label ?? (by.trim() ? `(no ${by})` : 'All records'));
      return { ...each, name, tone: `var(${tones.get(each.label)})` };
    });
    const count = 60;
    put(caption, `${measure === 'count' ? 'Records' : `${MEASURES[measure]} ${measured}`} per ${fmt.span(chart.stepMs / 1000)}`);
    box.classList.toggle('waits', chart.backlog > chart.read);
    show(picture(chart, lines, count, box.clientWidth), chart, count, (i) =>
      i < chart.unknownSteps ? [['Not read']] : lines.map((line) => [line.name, figure(line.values[i])]),
    );
    put(
      legend,
      lines.map((line) =>
        h('span', { '--tone': line.tone }, h('span.cut', { title: line.name }, line.name), h('b', {}, figure(line.total))),
      ),
    );
    const said = notes(chart, measured);
    if (status.textContent !== said.join('')) put(status, said.map((each) => h('p.faint', {}, each)));
    if (names.children.length !== chart.fields.length) put(names, chart.fields.map((value) => h('option', { value })));
  }

  function ask() {
    const chosen = Object.fromEntries(new FormData(form));
    field.hidden = chosen.measure === 'count';
    remember(chosen);
    stop();
    clearTimeout(retry);
    chart = null;
    box.classList.add('waits');
    put(legend);
    put(status, h('p.faint', {}, 'Reading…'));
    const query = new URLSearchParams({ ...chosen, ...reading });
    stop = follow(() => `/topics/${encodeURIComponent(topic)}/chart?${query}`, {
      chart(latest) {
        answered('chart');
        chart = latest;
        draw();
      },
      failed(fault) {
        if (fault.status) put(status, h('p.bad', {}, fault.message));
        if (!mayPass(fault)) return answered('chart');
        failed('chart', fault);
        retry = setTimeout(ask, RETRY_MS);
      },
    });
  }

  new ResizeObserver(draw).observe(box);
  onReturn(ask);
  ask();
  return h('section.topic-chart', {}, form, caption, box, legend, status);
}
