import { h, icon, put } from './dom.js';
import { params } from './address.js';
import { fmt } from './format.js';
import { get } from './api.js';
import { here } from './here.js';
import { copy } from './talk.js';
import { flipTheme } from './theme.js';
import { flipZone, isLocal } from './zone.js';

const PAGES = [
  ['home', 'Home', 'home'],
  ['topics', 'Topics', 'topics'],
  ['groups', 'Groups', 'groups'],
  ['clients', 'Clients: who writes and reads', 'clients'],
  ['registry', 'Schemas', 'registry'],
  ['cluster', 'Cluster', 'cluster'],
  ['access', 'Access: users and ACLs', 'access'],
  ['quotas', 'Quotas', 'quotas'],
  ['recovery', 'Recovery: undelete, backups', 'recovery'],
];

const SOURCES = ['summary', 'topics', 'groups', 'settings'];

/** What can be found now: pages and actions always, the rest as far as the cluster has answered. */
function everything({ summary = {}, topics = {}, groups = {}, settings = {} }) {
  const things = [
    { kind: 'Actions', icon: 'plus', text: 'Create a topic', href: 'topics?new=1' },
    { kind: 'Actions', icon: 'moon', text: 'Switch between light and dark mode', also: 'theme', act: flipTheme },
    {
      kind: 'Actions',
      icon: 'history',
      text: `Show times in ${isLocal ? 'UTC' : 'local time'}`,
      also: 'zone',
      act: flipZone,
    },
  ];
  if (summary.bootstrap)
    things.push({
      kind: 'Actions',
      icon: 'copy',
      text: 'Copy the bootstrap server address',
      right: summary.bootstrap,
      act: () => copy(summary.bootstrap),
    });
  for (const [sign, text, href] of PAGES) things.push({ kind: 'Pages', icon: sign, text, href });
  things.push({ kind: 'Pages', icon: 'connectors', text: 'Connectors', href: 'connectors' });
  if (summary.node !== undefined)
    things.push({ kind: 'Pages', icon: 'history', text: 'History', href: 'history' });
  for (const g of groups.groups ?? [])
    things.push({
      kind: 'Groups',
      icon: 'groups',
      text: g.name,
      right: g.behindMs > 0 ? `${fmt.span(g.behindMs / 1000)} behind` : g.state,
      href: `groups?group=${encodeURIComponent(g.name)}`,
    });
  for (const t of topics.topics ?? [])
    things.push({
      kind: 'Topics',
      icon: 'topics',
      text: t.name,
      right: `${fmt.rate(t.rate)} /s`,
      href: `messages?topic=${encodeURIComponent(t.name)}`,
    });
  for (const each of settings.settings ?? [])
    things.push({
      kind: 'Settings',
      icon: 'cluster',
      text: each.name,
      href: `cluster?q=${encodeURIComponent(each.name)}#settings`,
    });
  const absent = [here.isReadOnly && 'topics?new=1', here.isOtherKafka && 'recovery'];
  return things.filter((each) => !absent.filter(Boolean).includes(each.href));
}

/* Palette: pages, topics, groups and actions in one list */
let dialog;
export function openPalette() {
  if (dialog?.open) return;
  // It opens at once: what is typed before would be taken for keys of the page.
  const known = {};
  let awaited = SOURCES.length,
    isWhole = true;
  let at = 0,
    found = [];
  const list = h('ul', { id: 'found', role: 'listbox', 'aria-label': 'Results' });
  const ask = h('input', {
    type: 'text',
    placeholder: 'Topic, group, setting or action',
    role: 'combobox',
    'aria-expanded': 'true',
    'aria-controls': 'found',
    'aria-label': 'Find anything',
    autocomplete: 'off',
    spellcheck: 'false',
  });
  const marked = (text, word) => {
    const i = text.toLowerCase().indexOf(word);
    return word && i >= 0
      ? [
          text.slice(0, i),
          h('mark', {}, text.slice(i, i + word.length)),
          text.slice(i + word.length),
        ]
      : text;
  };
  const go = (thing) => {
    box.close();
    if (thing?.act) thing.act();
    else if (thing?.href) location.href = thing.href;
  };
  const draw = () => {
    const word = ask.value.trim().toLowerCase();
    const score = (t) => {
      const text = t.text.toLowerCase();
      return text === word ? 0 : text.startsWith(word) ? 1 : 2;
    };
    found = everything(known)
      .filter((t) => !word || `${t.text} ${t.also ?? ''}`.toLowerCase().includes(word))
      .sort((a, b) => score(a) - score(b))
      .slice(0, 40);
    if (!word) found = ['Recent', 'Actions'].flatMap((k) => found.filter((t) => t.kind === k));
    else
      found = [...new Set(found.map((t) => t.kind))]
        .filter((k) => k !== 'Recent')
        .flatMap((k) => found.filter((t) => t.kind === k));
    at = Math.min(at, Math.max(0, found.length - 1));
    let kind;
    put(
      list,
      ...found.flatMap((t, i) => {
        const item = h(
          'li',
          {
            role: 'option',
            id: `f${i}`,
            'aria-selected': String(i === at),
            onclick: () => go(t),
            onmousemove: () => {
              if (at !== i) {
                at = i;
                pick();
              }
            },
          },
          icon(t.icon),
          h('span.cut', {}, marked(t.text, word)),
          t.right && h('span.r', {}, t.right),
        );
        const head = t.kind !== kind && h('li.h', { role: 'presentation' }, (kind = t.kind));
        return head ? [head, item] : [item];
      }),
    );
    const none = awaited
      ? 'Searching…'
      : isWhole
        ? `Nothing matches “${ask.value}” on this cluster`
        : 'Nothing found, but some lists could not be loaded';
    if (!found.length) put(list, h('li.h', {}, none));
    pick();
  };
  const pick = () => {
    [...list.querySelectorAll('[role=option]')].forEach((li, i) => {
      li.setAttribute('aria-selected', String(i === at));
      if (i === at) li.scrollIntoView({ block: 'nearest' });
    });
    ask.setAttribute('aria-activedescendant', `f${at}`);
  };
  ask.addEventListener('input', () => {
    at = 0;
    draw();
  });
  ask.addEventListener('keydown', async (e) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
    if (step) {
      e.preventDefault();
      at = (at + step + found.length) % Math.max(1, found.length);
      pick();
    }
    if (e.key === 'Enter') {
      e.preventDefault();
      if (!found.length) await loaded;
      if (box.open) go(found[at]);
    }
  });
  const box = h(
    'dialog.palette',
    {
      'aria-label': 'Find anything',
      onclick: (e) => e.target === box && box.close(),
      onclose: () => box.remove(),
    },
    h('div.ask', {}, icon('find'), ask, h('kbd', {}, 'Esc')),
    list,
    h(
      'footer',
      {},
      h('span', {}, h('kbd', {}, '↑'), ' ', h('kbd', {}, '↓'), ' choose'),
      h('span', {}, h('kbd', {}, 'Enter'), ' open'),
      h('span', {}, h('kbd', {}, '?'), ' all shortcuts'),
    ),
  );
  dialog = box;
  document.body.append(box);
  box.showModal();
  ask.value = params.get('find') ?? '';
  draw();
  ask.focus();
  const loaded = Promise.all(
    SOURCES.map(async (what) => {
      try {
        known[what] = await get(`/api/${what}`);
      } catch {
        isWhole = false;
      }
      awaited--;
      draw();
    }),
  );
}
