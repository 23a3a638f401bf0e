/* The span of time that the charts of a page show: the last so long, or a fixed one. The address holds it. */
import { h, icon, put } from './dom.js';
import { fmt } from './format.js';
import { params, remember } from './address.js';

const UNITS = { m: [60e3, 'min'], h: [3600e3, 'h'], d: [864e5, 'd'] };
const msOf = (name) => parseInt(name) * UNITS[name.at(-1)][0];
const labelOf = (name) => `${parseInt(name)}\u00a0${UNITS[name.at(-1)][1]}`;
/** Six samples. */
const LEAST_MS = 60e3;

/** `names` such as '15m' and '7d', the shortest first; `changed` is called after each change. One for a page. */
export function timeRange(names, usual, changed) {
  const most = msOf(names.at(-1));
  let name = names.includes(params.get('range')) ? params.get('range') : usual,
    fixed = null;
  const bounded = (from, to) => {
    const span = Math.min(most, Math.max(LEAST_MS, to - from)),
      end = Math.max(span, Math.min(Date.now(), Math.round((from + to + span) / 2e3) * 1e3));
    return { from: Math.round(end - span), to: end };
  };
  const [from, to] = ['from', 'to'].map((key) => Date.parse(params.get(key)));
  if (from < to) fixed = bounded(from, to);

  const buttons = names.map((each) => h('button', { onclick: () => last(each) }, labelOf(each)));
  const told = h('button.btn.tiny.zoomed', { onclick: () => last(name), title: 'Back to now (0)' });
  const draw = () => {
    buttons.forEach((each, i) => each.setAttribute('aria-pressed', !fixed && names[i] === name));
    told.hidden = !fixed;
    if (fixed) put(told, fmt.between(fixed.from, fixed.to), icon('close'));
  };
  const state = () => ({
    range: name === usual ? '' : name,
    from: fixed && fmt.iso(fixed.from),
    to: fixed && fmt.iso(fixed.to),
  });
  function set(span) {
    fixed = span;
    remember(state());
    draw();
    changed();
  }
  function last(chosen) {
    name = chosen;
    set(null);
  }
  const zoom = (from, to) => set(bounded(from, to));
  const span = () => fixed ?? { from: Date.now() - msOf(name), to: Date.now() };

  addEventListener('keydown', (e) => {
    // Some keyboards need Alt or AltGr for a bracket.
    const isCommand = e.metaKey || (e.ctrlKey && !e.altKey);
    if (isCommand || e.target.closest('input, select, textarea, dialog')) return;
    const { from, to } = span(),
      half = (to - from) / 2;
    if (e.key === '[') zoom(from - half, to - half);
    if (e.key === ']' && fixed) zoom(from + half, to + half);
    if (e.key === '+' || e.key === '=') zoom(from + half / 2, to - half / 2);
    if (e.key === '-') zoom(from - half, to + half);
    if (e.key === '0') last(name);
  });
  draw();
  return {
    picker: h(
      'div.range',
      {},
      told,
      h('div.seg.small', { role: 'group', 'aria-label': 'Time range' }, buttons),
    ),
    zoom,
    span,
    is: (which) => !fixed && name === which,
    isFixed: () => !!fixed,
    /** For the node, by whose clock "the last hour" is meant. */
    query: () => (fixed ? `from=${fixed.from}&to=${fixed.to}` : `last=${msOf(name)}`),
    /** For a link to a page that is to show the same time. */
    link: (more = {}) =>
      new URLSearchParams(
        Object.entries({ ...more, ...state(), range: name }).filter(([, value]) => value),
      ),
  };
}
