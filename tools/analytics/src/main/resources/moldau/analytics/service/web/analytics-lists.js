/* The cards that list sources, pages, countries, devices and custom events. A click on a row filters the dashboard. */
import { $, h, put } from './dom.js';
import { showDetails } from './analytics-details.js';
import { choose } from './analytics-state.js';
import { DIMENSIONS, change, decimal, hasData, rowName, share, whole } from './analytics-words.js';

const CARDS = [
  { title: 'Sources', dimensions: ['source', 'channel', 'campaign', 'medium'] },
  { title: 'Pages', dimensions: ['page', 'entry', 'exit'] },
  { title: 'Countries', dimensions: ['country'] },
  { title: 'Devices', dimensions: ['device', 'browser', 'system'] },
  { title: 'Custom events', dimensions: ['event'], isWide: true },
].map((card) => ({ ...card, current: card.dimensions[0] }));
const HINTS = {
  campaign: 'No visit came by a link with utm_campaign.',
  medium: 'No visit came by a link with utm_medium.',
  event: "No custom events. A page reports one with moldau('Signup').",
};

/** The columns of a list after its name, as [heading, cell of a row]. */
function columns(dimension, report, rows) {
  const shareOf = (row) => share(row.visitors / report.total.visitors);
  return [
    ['Visitors', (row) => whole(row.visitors)],
    dimension === 'page' && ['Views', (row) => whole(row.views)],
    dimension === 'event' && ['Events', (row) => whole(row.events)],
    dimension === 'event' && ['Conversion', (row) => share(row.visitors / report.conversionBase)],
    dimension === 'event' && rows.some((row) => row.cents)
      && ['Revenue', (row) => (row.cents ? decimal(row.cents / 100) : '')],
    !['page', 'event'].includes(dimension) && ['Share', (row) => h('span.faint', {}, shareOf(row))],
    report.previous.comparable && ['Change', (row) => change(row.visitors, row.visitorsBefore)],
  ].filter(Boolean);
}

function rowsOf(dimension, report) {
  const { rows } = report.lists[dimension];
  if (!rows.length && !hasData(report)) return h('p.empty', {}, 'No data for this period.');
  if (!rows.length) return h('p.empty', {}, HINTS[dimension] ?? 'No visits in this period.');
  const shown = columns(dimension, report, rows);
  const row = (each) => h('button.line-item',
    { onclick: () => choose({ [dimension]: each.name }), 'data-key': `${dimension} ${each.name}` },
    h('span.name.cut', { title: rowName(dimension, each.name), '--part': each.visitors / rows[0].visitors },
      rowName(dimension, each.name)),
    shown.map(([, cell]) => h('span.number', {}, cell(each))));
  return [
    h('div.line-item.head', {}, h('span.name', {}, DIMENSIONS[dimension][0]),
      shown.map(([heading]) => h('span.number', {}, heading))),
    rows.map(row),
  ];
}

function cardOf(card, report, redraw) {
  const tab = (dimension) => h('button', {
    'aria-pressed': String(dimension === card.current),
    'data-key': `tab ${dimension}`,
    onclick: () => {
      card.current = dimension;
      redraw();
    },
  }, DIMENSIONS[dimension][1]);
  const { count, rows } = report.lists[card.current];
  return h(`section.card.list${card.isWide ? '.wide' : ''}`, { 'aria-label': card.title },
    h('header', {}, h('h2', {}, card.title), card.dimensions.length > 1 && h('div.tabs', {}, card.dimensions.map(tab))),
    h('div.rows', {}, rowsOf(card.current, report)),
    count > 0 && h('button.link', { onclick: () => showDetails(card.current), 'data-key': `details ${card.title}` },
      count > rows.length ? `Show all ${whole(count)}` : 'Details'));
}

/** `redraw` draws the whole report again, and keeps the keyboard's focus. */
export function showLists(report, redraw) {
  put($('cards'), CARDS.map((card) => cardOf(card, report, redraw)));
}
