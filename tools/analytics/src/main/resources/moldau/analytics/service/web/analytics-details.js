/* All rows of one list with all of their figures, to search, to sort and to export. */
import { $, h, icon, put } from './dom.js';
import { ask, choose } from './analytics-state.js';
import { DIMENSIONS, METRICS, decimal, rowName, whole } from './analytics-words.js';

const ROWS_SHOWN = 500;
const ROWS_EXPORTED = 10_000;
const TYPING_MS = 250;
const EVENTS = { label: 'Events', of: (row) => row.events, format: whole };
const REVENUE = { label: 'Revenue', of: (row) => row.cents / 100, format: decimal };

let dimension, list, order, typing;
let request = 0;

function columns(rows = list.rows) {
  const { visitors, visits, views, bounce, duration } = METRICS;
  const all = dimension === 'event' ? [visitors, EVENTS] : [visitors, visits, views, bounce, duration];
  return rows.some((row) => row.cents) ? [...all, REVENUE] : all;
}

const sorted = (rows) => rows.toSorted((a, b) => order.of(b) - order.of(a));

function draw() {
  const heading = (column) => h('th', { 'aria-sort': column === order && 'descending' }, h('button', {
    onclick: () => {
      order = column;
      draw();
    },
  }, column.label));
  const filter = (row) => {
    $('details').close();
    choose({ [dimension]: row.name });
  };
  const line = (row) => h('tr', {},
    h('td', {}, h('button.link.cut', { onclick: () => filter(row), title: row.name }, rowName(dimension, row.name))),
    columns().map((column) => h('td', {}, column.format(column.of(row)))));
  put($('details-table'),
    h('thead', {}, h('tr', {}, h('th', {}, DIMENSIONS[dimension][0]), columns().map(heading))),
    h('tbody', {}, sorted(list.rows).map(line)));
  put($('details-note'), list.count > list.rows.length
    ? `These are the ${whole(list.rows.length)} of ${whole(list.count)} rows with the most visitors.`
      + ` Search finds the others, and an export has up to ${whole(ROWS_EXPORTED)}.`
    : list.count ? '' : 'No row matches.');
}

function countriesMatching(all, search) {
  const rows = all.rows.filter(({ name }) =>
    [name, rowName('country', name)].some((text) => text.toLowerCase().includes(search.toLowerCase())));
  return { rows, count: rows.length };
}

/** Resolves to nothing if the request failed, or if a newer one has been made. */
async function fetchList(limit) {
  const mine = ++request;
  const search = $('details-search').value;
  // The service knows a country only by its code. All countries fit into one answer, so the page searches them.
  const isCountry = dimension === 'country';
  try {
    const report = await ask('report', { lists: dimension, limit, search: isCountry ? '' : search });
    if (mine !== request) return null;
    return isCountry ? countriesMatching(report.lists.country, search) : report.lists[dimension];
  } catch (failure) {
    put($('details-note'), `${failure.message}.`);
    return null;
  }
}

async function load() {
  const found = await fetchList(ROWS_SHOWN);
  if (!found) return;
  list = found;
  draw();
}

/** Visitors choose these texts, and a spreadsheet would run one that starts like a formula. */
const csvText = (text) => `"${text.replace(/^\s*[=+\-@]|^[\t\r]/, "'$&").replaceAll('"', '""')}"`;

async function exportCsv() {
  const all = list && await fetchList(ROWS_EXPORTED);
  if (!all) return;
  const exported = columns(all.rows);
  const headings = exported.map((column) => column.label + (column === METRICS.duration ? ' (s)' : ''));
  const figures = (row) => exported.map((column) => +column.of(row).toFixed(4));
  const lines = [
    [DIMENSIONS[dimension][0], ...headings],
    ...sorted(all.rows).map((row) => [csvText(rowName(dimension, row.name)), ...figures(row)]),
  ];
  const file = new Blob(['\ufeff', ...lines.map((line) => `${line.join(',')}\r\n`)], { type: 'text/csv' });
  const href = URL.createObjectURL(file);
  h('a', { href, download: `${dimension}.csv` }).click();
  URL.revokeObjectURL(href);
}

$('details-close').append(icon('close'));
$('details-close').onclick = () => $('details').close();
$('details-csv').onclick = exportCsv;
$('details-search').oninput = () => {
  clearTimeout(typing);
  typing = setTimeout(load, TYPING_MS);
};

export function showDetails(wanted) {
  [dimension, list, order] = [wanted, null, METRICS.visitors];
  $('details-search').value = '';
  put($('details-title'), DIMENSIONS[dimension][1]);
  put($('details-table'));
  put($('details-note'), 'Loading…');
  $('details').showModal();
  load();
}
