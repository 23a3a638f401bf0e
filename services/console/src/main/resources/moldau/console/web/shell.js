/* What surrounds every page: navigation, the cluster's name, keys that work everywhere. */
import { $, h, icon, mark, put } from './dom.js';
import { fmt } from './format.js';
import { watch } from './api.js';
import { here } from './here.js';
import { leaveWithUser, noteUser } from './identity.js';
import { followLogout, logOut } from './logout.js';
import { copy, say } from './talk.js';
import { flipTheme } from './theme.js';
import { openPalette } from './palette.js';
import { flipZone, zoneName } from './zone.js';

const PAGES = [
  ['home', 'Home', 'h'],
  ['topics', 'Topics', 't'],
  ['groups', 'Groups', 'g'],
  ['clients', 'Clients', 'l'],
  ['registry', 'Schemas', 's'],
  ['cluster', 'Cluster', 'c'],
  ['access', 'Access', 'a'],
  ['quotas', 'Quotas', 'q'],
  ['recovery', 'Recovery', 'r'],
  ['history', 'History', 'y'],
];
/** Behind by more than this is worth a colour. */
export const LATE_MS = 60_000;

const outage = h('div.banner.bad-b', { id: 'outage', role: 'status' });

/** Every page names the parts of the cluster that it cannot show. */
function showOutage({ outage: sentences, leaderless }) {
  const partitions = leaderless === 1 ? '1 partition has' : `${fmt.int(leaderless)} partitions have`;
  const unled = `${partitions} no leader. Their records, sizes and groups are not shown.`;
  const text = [...sentences, ...(leaderless ? [unled] : [])].join(' ');
  if (outage.textContent !== text) outage.textContent = text;
  if (!text) outage.remove();
  else if (!outage.isConnected) $('main').prepend(outage);
}

/** Draws the frame. `told` is called with each new summary of the cluster. */
export function frame(current, told = () => {}) {
  const name = () => h('span.where', {}, '');
  const names = [name(), name()];
  const brand = (where) => h('a.brand', { href: 'home' }, mark(), 'Moldau', where);
  const theme = (more) =>
    h(
      `button.btn.bare${more}`,
      { onclick: flipTheme, 'aria-label': 'Light or dark mode' },
      icon('moon'),
    );
  const find = h(
    'button.btn.bare',
    { onclick: openPalette, 'aria-label': 'Find anything' },
    icon('find'),
  );
  const link = ([id, label]) =>
    h(
      `a.to${{ recovery: '.of-moldau', history: '.of-node' }[id] ?? ''}`,
      { href: id, 'aria-current': id === current && 'page' },
      icon(id),
      label,
      h('span.n', { id: `n-${id}` }),
    );
  const address = h('button.copyline', { title: 'Copy' });
  const zone = h(
    'button.copyline',
    { onclick: flipZone, title: 'Switch between local time and UTC (z)' },
    `Times in ${zoneName}`,
  );
  const who = h('div.row', { hidden: true });
  document.body.prepend(
    h('a.skip', { href: '#main' }, 'Skip to content'),
    h('header.topbar', {}, brand(names[0]), theme(''), find),
    h(
      'nav.nav',
      { 'aria-label': 'Console' },
      brand(names[1]),
      h('button.find', { onclick: openPalette }, icon('find'), 'Find', h('kbd', {}, 'Ctrl K')),
      PAGES.map(link),
      h('div', { id: 'more-pages' }),
      h(
        'div.foot',
        {},
        here.isReadOnly && h('span', {}, h('span.tag.warn', {}, 'Read-only')),
        h('span', {}, 'Clients connect to'),
        address,
        who,
        h('div.row', {}, zone, theme('.tiny')),
      ),
    ),
  );
  // On a phone, the menu is wider than the screen. `scrollIntoView` would also move where the Tab key starts.
  const isPhone = matchMedia('(max-width: 720px)').matches;
  const chosen = document.querySelector('.nav [aria-current]');
  if (chosen && isPhone) chosen.closest('.nav').scrollLeft = chosen.getBoundingClientRect().left - innerWidth / 2;
  leaveWithUser();
  followLogout();
  watch('/api/summary', 2000, (summary) => {
    noteUser(summary.user);
    for (const each of names) {
      each.textContent = summary.cluster.slice(0, 8);
      each.title = `Cluster ${summary.cluster}`;
    }
    address.onclick = () => copy(summary.bootstrap);
    put(address, h('span.mono', {}, summary.bootstrap), icon('copy'));
    if (summary.user && who.hidden) {
      who.hidden = false;
      who.append(
        h('span.cut', { title: summary.user }, `Logged in as ${summary.user}`),
        h('button.btn.bare.tiny', { onclick: logOut }, 'Log out'),
      );
    }
    $('n-topics').textContent = fmt.int(summary.topics);
    $('n-cluster').textContent = summary.down.length
      ? `${summary.down.length} down`
      : fmt.int(summary.brokers);
    $('n-cluster').classList.toggle('warn', summary.down.length > 0);
    const late = summary.lagging;
    const groups = summary.groupsPartial ? '?' : fmt.int(summary.groups);
    $('n-groups').textContent = late ? `${late} lagging` : groups;
    $('n-groups').classList.toggle('warn', late > 0);
    $('n-home').textContent = summary.warnings.length ? fmt.int(summary.warnings.length) : '';
    $('n-home').classList.add('warn');
    // Only a node has a history, and the pages of a demo are not a node's.
    $('n-history').parentNode.hidden = summary.node === undefined;
    if (summary.pages.length > Math.max(0, $('more-pages').childElementCount - 1))
      put(
        $('more-pages'),
        h('div.sep'),
        ...summary.pages.map((id) => link([id, id[0].toUpperCase() + id.slice(1)])),
      );
    told(summary);
    showOutage(summary);
  });
}

let lead = 0;
addEventListener('keydown', (e) => {
  if ((e.ctrlKey || e.metaKey) && e.key.toLowerCase() === 'k') {
    e.preventDefault();
    openPalette();
    return;
  }
  const isTyping = e.target.closest('input, select, textarea, dialog');
  if (isTyping || e.ctrlKey || e.metaKey || e.altKey) return;
  if (e.key === '/') {
    const filter = document.querySelector('[data-filter]');
    if (filter) {
      e.preventDefault();
      filter.focus();
    }
  }
  if (e.key === '?')
    say(
      'Ctrl K find · / filter · j k move · Enter open · g then h t g s c a q r y: go to a page' +
        ' · z local time or UTC · charts: + − zoom, [ ] move, 0 now',
      8000,
    );
  if (e.key === 'z') flipZone();
  if (e.key === 'g' && Date.now() - lead > 900) {
    lead = Date.now();
    return;
  }
  if (Date.now() - lead < 900) {
    const page = PAGES.find((each) => each[2] === e.key);
    if (page && getComputedStyle($(`n-${page[0]}`).parentNode).display !== 'none') location.href = page[0];
    lead = 0;
  }
});
