/* The analytics dashboard: asks for the status and the report, and keeps them up to date. */
import { $, h, icon, mark, put } from './dom.js';
import { flipTheme } from './theme.js';
import { showChart } from './analytics-chart.js';
import { showFunnel } from './analytics-funnel.js';
import { showLists } from './analytics-lists.js';
import { ask, choose, chosen, filters, onChoice } from './analytics-state.js';
import { DIMENSIONS, METRICS, calendar, capital, change, counted, hasData, rowName, whole } from './analytics-words.js';

const PERIODS = {
  '5m': 'Last 5 minutes', '30m': 'Last 30 minutes', '24h': 'Last 24 hours', today: 'Today', yesterday: 'Yesterday',
  '7d': 'Last 7 days', '30d': 'Last 30 days', '90d': 'Last 90 days', '12mo': 'Last 12 months', dates: 'Choose dates',
};
const TICK_MS = 2000;
/** A report is asked for again after this many times its own duration, which bounds the server's load. */
const REST_FACTOR = 20;
/** A smaller backlog is counted within a moment, and is not worth a warning. */
const BACKLOG_NOTICED = 5000;

let status, times, report;
let request = 0;
let nextReportAt = 0;
let isPressed = false;
const failures = { status: '', report: '' };

const site = () => status.sites.find(({ name }) => name === chosen().get('site')) ?? status.sites[0];
const metric = () => METRICS[Object.keys(METRICS).find((key) => key === chosen().get('metric')) ?? 'visitors'];

function drawProblems() {
  const failure = failures.status || failures.report;
  const sentences = [
    failure && `${capital(failure)}.${report ? ' The figures below may be out of date.' : ''}`,
    ...(status?.problems ?? []),
    status?.backlog > BACKLOG_NOTICED && `About ${whole(status.backlog)} events are still being counted.`,
    status?.lost > 0 && `${counted(status.lost, 'event')} could not be stored. The service's log says why.`,
  ].filter(Boolean);
  if ($('problems').textContent !== sentences.join('')) put($('problems'), sentences.map((each) => h('p', {}, each)));
}

function drawStatus() {
  const present = failures.status ? undefined : status.present;
  put($('present'), h('b', {}, whole(present)), present === 1 ? 'visitor now' : 'visitors now');
  $('present').classList.toggle('some', present > 0);
  put($('totals'),
    status.people !== undefined && h('p', {},
      `All sites, all time: ${counted(status.people, 'event')} counted, ${whole(status.bots)} by bots left out, `,
      `${counted(status.deadLetters, 'unreadable record')} sent to ${status.deadLetterTopic}.`),
    h('p', {}, `${counted(status.refused, 'request')} refused since the service started. Times are in ${status.zone}. `,
      'No cookie is set and no IP address is stored.'));
}

function drawChoice() {
  const period = chosen().get('period') ?? site().period;
  const isNamed = Object.hasOwn(PERIODS, period);
  document.title = `${site().name} · Analytics · Moldau`;
  $('site').value = site().name;
  $('period').value = isNamed ? period : 'dates';
  $('dates').hidden = isNamed;
  if (!isNamed && !$('dates').contains(document.activeElement)) {
    [$('first').value, $('last').value] = period.split('..');
  }
  put($('filters'), filters().map(([dimension, value]) => h('button.button',
    { onclick: () => choose({ [dimension]: null }), title: 'Remove this filter' },
    h('span.cut', {}, `${DIMENSIONS[dimension][0]} is `, h('b', {}, rowName(dimension, value))), icon('close'))));
}

function drawMetrics() {
  const { total, previous } = report;
  const isKnown = hasData(report);
  put($('metrics'), Object.entries(METRICS).map(([key, each]) => h('button.metric', {
    onclick: () => choose({ metric: key }),
    'aria-pressed': String(each === metric()),
    'data-key': key,
    title: each.help + (previous.comparable ? ` Previous period: ${each.format(each.of(previous.total))}.` : ''),
  },
  h('span.label', {}, each.label),
  h('b', {}, each.format(isKnown ? each.of(total) : NaN)),
  isKnown && previous.comparable && change(each.of(total), each.of(previous.total), each.isRate))));
}

function drawReport() {
  const focused = document.activeElement?.dataset.key;
  $('report').hidden = false;
  drawMetrics();
  showChart(report, metric(), times);
  showLists(report, drawReport);
  showFunnel(report);
  if (focused) document.querySelector(`[data-key="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
}

/** `isNewChoice` says that the figures on the page are for another site, period or filter. */
async function loadReport(isNewChoice) {
  const mine = ++request;
  const started = Date.now();
  nextReportAt = Infinity;
  if (isNewChoice) $('report').setAttribute('aria-busy', 'true');
  const found = await ask('report').catch((failure) => failure);
  if (mine !== request) return;
  const hasFailed = found instanceof Error;
  nextReportAt = hasFailed ? 0 : started + (Date.now() - started) * REST_FACTOR;
  failures.report = hasFailed ? found.message : '';
  if (!hasFailed) report = found;
  else if (isNewChoice) report = null;
  // A refresh is not drawn while the pointer is down, because a button that is replaced before the release gets no
  // click.
  if (!report) $('report').hidden = true;
  else if (!hasFailed && (isNewChoice || !isPressed)) drawReport();
  $('report').setAttribute('aria-busy', 'false');
  drawProblems();
}

function begin() {
  times = calendar(status.zone);
  put($('site'), status.sites.map(({ name }) => h('option', { value: name }, name)));
  $('site').disabled = status.sites.length === 1;
  drawChoice();
  onChoice(() => {
    drawChoice();
    loadReport(true);
  });
  if (status.demo) import('./analytics-demo.js');
}

async function tick() {
  try {
    status = await ask('status', status ? { site: site().name } : {});
    failures.status = '';
    if (!times) begin();
    if (Date.now() >= nextReportAt) loadReport(false);
  } catch (failure) {
    failures.status = failure.message;
  }
  if (status) drawStatus();
  drawProblems();
  const again = () => (document.hidden ? setTimeout(again, TICK_MS) : tick());
  setTimeout(again, TICK_MS);
}

function chooseDates() {
  const [first, last] = [$('first').value, $('last').value];
  // While a year is being typed, the field holds years such as 0020.
  if (first >= '1971' && first <= last) choose({ period: `${first}..${last}` });
}

document.body.classList.toggle('wall', chosen().get('view') === 'wall');
$('brand').append(mark());
$('theme').append(icon('moon'));
$('theme').onclick = flipTheme;
put($('period'), Object.entries(PERIODS).map(([value, label]) => h('option', { value }, label)));
$('period').onchange = ({ target }) => {
  const [from, to] = report ? [report.from, Math.min(report.now, report.to - 1)] : [Date.now(), Date.now()];
  choose({ period: target.value === 'dates' ? `${times.iso(from)}..${times.iso(to)}` : target.value });
};
$('first').onchange = $('last').onchange = chooseDates;
$('site').onchange = ({ target }) => {
  const withoutFilters = Object.fromEntries(filters().map(([dimension]) => [dimension, null]));
  choose({ ...withoutFilters, funnel: null, site: target.value });
};
$('present').onclick = () => choose({ period: '5m' });
for (const type of ['pointerdown', 'pointerup', 'pointercancel']) {
  addEventListener(type, () => (isPressed = type === 'pointerdown'));
}
tick();
