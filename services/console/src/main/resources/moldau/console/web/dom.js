/* Elements, text and icons. Whatever comes from a cluster enters the page as text, never as markup. */
export const root = document.documentElement;
const SVG = 'http://www.w3.org/2000/svg';

/** h('div.tr', {onclick, title, '--part': .4}, 'text', node): the one way to make an element. */
const HIDDEN =
  // eslint-disable-next-line no-control-regex -- Finding control characters is the purpose of this pattern.
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;
/** Characters that cannot be seen, or that turn the reading direction, show as their code. */
export const plain = (text) =>
  text.replace(HIDDEN, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
export function make(node, props, kids) {
  for (const [key, value] of Object.entries(props ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (key.startsWith('--')) node.style.setProperty(key, value);
    else if (key.startsWith('on')) node.addEventListener(key.slice(2), value);
    else
      node.setAttribute(
        key,
        value === true
          ? ''
          : key === 'title' || key === 'aria-label'
            ? plain(String(value))
            : value,
      );
  }
  for (const kid of kids.flat(Infinity))
    if (kid !== undefined && kid !== null && kid !== false)
      node.append(typeof kid === 'string' ? plain(kid) : kid);
  return node;
}
export function h(tag, props, ...kids) {
  const [name, ...classes] = tag.split('.');
  const node = document.createElement(name || 'div');
  if (classes.length) node.className = classes.join(' ');
  return make(node, props, kids);
}
/** Gives a node these children in place of those it has; as with `h`, what is false or null is left out. */
export function put(node, ...kids) {
  node.replaceChildren();
  return make(node, null, kids);
}
export const s = (tag, props, ...kids) => make(document.createElementNS(SVG, tag), props, kids);
export const $ = (id) => document.getElementById(id);

const ICONS = {
  home: 'M2.5 7 8 2.5 13.5 7v6.5h-4v-4h-3v4h-4z',
  topics: 'M2.5 4h11M2.5 8h11M2.5 12h7',
  groups:
    'M8 2.5v3M8 5.5 3.5 10.5M8 5.5l4.5 5M8 5.5v5M2 13.5h3v-3H2zM6.5 13.5h3v-3h-3zM11 13.5h3v-3h-3z',
  cluster: 'M2.5 3h11v4h-11zM2.5 9h11v4h-11zM5 5h.01M5 11h.01',
  access: 'M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2M8 9.5v1.5',
  clients: 'M2.5 5.5h10M10 3l2.5 2.5L10 8M13.5 10.5h-10M6 8l-2.5 2.5L6 13',
  quotas: 'M3.2 12.5a6 6 0 1 1 9.6 0M8 9.5 10.5 6',
  recovery: 'M5.5 3 2.5 6l3 3M2.5 6h7.2a3.8 3.8 0 0 1 0 7.5H6',
  history: 'M8 13.5a5.5 5.5 0 1 0 0-11 5.5 5.5 0 0 0 0 11ZM8 5v3.2l2 1.3',
  registry: 'M6 2.5C3 2.5 5.5 8 2.5 8c3 0 .5 5.5 3.5 5.5M10 2.5c3 0 .5 5.5 3.5 5.5-3 0-.5 5.5-3.5 5.5',
  analytics: 'M2.5 13.5V9M6.17 13.5V5M9.83 13.5V7.5M13.5 13.5v-11',
  connectors: 'M6 2.5v3M10 2.5v3M4 5.5h8V8a4 4 0 0 1-8 0zM8 12v2',
  find: 'M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10ZM10.6 10.6 14 14',
  copy: 'M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3',
  close: 'm4 4 8 8M12 4l-8 8',
  up: 'm4 10 4-4 4 4',
  down: 'm4 6 4 4 4-4',
  right: 'm6 4 4 4-4 4',
  moon: 'M13 9.5A5.5 5.5 0 0 1 6.5 3a5.5 5.5 0 1 0 6.5 6.5Z',
  run: 'M5 3.5v9l7-4.5z',
  plus: 'M8 3v10M3 8h10',
  back: 'M10 4 6 8l4 4',
};
export const icon = (name) =>
  s(
    'svg',
    {
      width: 16,
      height: 16,
      viewBox: '0 0 16 16',
      fill: 'none',
      stroke: 'currentColor',
      'stroke-width': 1.4,
      'stroke-linejoin': 'round',
      'stroke-linecap': 'round',
      'aria-hidden': 'true',
    },
    s('path', { d: ICONS[name] }),
  );
/** The mark: an M drawn the way a river runs. */
export const mark = () =>
  s(
    'svg',
    {
      width: 20,
      height: 20,
      viewBox: '0 0 20 20',
      fill: 'none',
      stroke: 'currentColor',
      'stroke-linecap': 'round',
      'aria-hidden': 'true',
    },
    s('path', {
      d: 'M3 16V8.2c0-3.9 4.2-3.9 5-.6l.6 2.400c.5 2.2 2.3 2.2 2.8 0l.6-2.400c.8-3.3 5-3.3 5 .6V16',
      'stroke-width': 2.6,
    }),
  );
export const wave = () =>
  h(
    'span.wave',
    { 'aria-hidden': 'true' },
    s(
      'svg',
      {
        width: 54,
        height: 10,
        viewBox: '0 0 54 10',
        fill: 'none',
        stroke: 'currentColor',
        'stroke-width': 1.5,
      },
      s('path', { d: 'M0 5c3.25-5 9.75-5 13 0s9.75 5 13 0 9.75-5 13 0 9.75 5 13 0' }),
    ),
  );
