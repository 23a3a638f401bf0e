/* One topic: its records, newest first, and beside them partitions and settings. */
import { description, path, readyToDraw, tab, topic } from './head-start.js';
import { $, h } from './dom.js';
import { fmt } from './format.js';
import { frame } from './shell.js';
import { watch } from './api.js';
import { moldau } from './commands.js';
import { state } from './talk.js';
import { redraw } from './rows.js';
import { records } from './records.js';

const HEAD_EVERY_MS = 5000;
const here = `?topic=${encodeURIComponent(topic)}`;

await readyToDraw;
frame('topics');
// Before it has its frame, the page would be laid out and painted in the menu's place.
$('main').hidden = false;
document.title = `${topic} · Moldau`;
$('topic').append(h('span', {}, topic));

function recordCount({ partitions: all, settings }) {
  if (all.some((p) => p.start === '-1' || p.end === '-1')) return '';
  const policy = settings.find((each) => each.name === 'cleanup.policy')?.value;
  return fmt.records(all.reduce((sum, p) => sum + BigInt(p.end) - BigInt(p.start), 0n), policy);
}

function head(info) {
  const remote = info.remoteBytes > 0 ? ` (${fmt.bytes(info.remoteBytes)} only in remote storage)` : '';
  $('facts').textContent = `${fmt.rate(info.rate)} records/s, ${fmt.bytes(info.bytes)}${remote}`;
  const changed = info.settings.filter((each) => each.from === 'topic').length;
  const group = info.readers[0] ? `groups?group=${encodeURIComponent(info.readers[0])}` : 'groups';
  const all = [
    ['records', 'Records', recordCount(info), here],
    ['chart', 'Chart', '', `${here}&tab=chart`],
    ['partitions', 'Partitions', fmt.int(info.partitions.length), `${here}&tab=partitions`],
    ['groups', 'Groups', info.readersKnown ? fmt.int(info.readers.length) : '', group],
    ['clients', 'Clients', '', `${here}&tab=clients`],
    ['history', 'History', '', `history${here}`],
    ['settings', 'Settings', changed ? `${changed} changed` : '', `${here}&tab=settings`],
  ];
  redraw(
    $('tabs'),
    ...all.map(([id, text, n, href]) =>
      h(
        id === 'history' ? 'a.of-node' : 'a',
        { href, 'data-key': `tab ${id}`, 'aria-current': id === tab && 'page' },
        text,
        n && h('span.n', {}, n),
      ),
    ),
  );
}

/** All but the head and the tabs, which belong to records. */
function clear() {
  for (const part of document.querySelectorAll('.seek, .ask, .hints, #gaps, .split')) part.remove();
  $('live').hidden = true;
}

/** These load their scripts only when they are shown, so that the records come sooner. */
async function showOtherTab(info) {
  if (tab === 'partitions') {
    const { partitions } = await import('./topic-tables.js');
    $('main').append(partitions(info, head));
  } else if (tab === 'clients') {
    const { clientTable } = await import('./client-table.js');
    $('main').append(clientTable(topic));
  } else if (tab === 'chart') {
    const { topicChart } = await import('./topic-chart.js');
    $('main').append(topicChart(topic));
  } else {
    const { ofTopic, settingList } = await import('./setting-list.js');
    settingList($('main').appendChild(h('section')), ofTopic(topic, head));
  }
}

try {
  const info = await description;
  head(info);
  // The table of partitions asks by itself.
  if (tab !== 'partitions') setTimeout(() => watch(path, HEAD_EVERY_MS, head), HEAD_EVERY_MS);
  if (tab === 'records') records(info);
  else {
    clear();
    $('send').hidden = true;
    await showOtherTab(info);
  }
} catch (fault) {
  const isMissing = fault.status === 404 || fault.status === 409;
  clear();
  $('send').hidden = true;
  $('main').append(
    state({
      title: fault.message,
      text: isMissing
        ? 'The topic may have been deleted, or was never created.'
        : 'Reload the page to try again.',
      act: h('a.btn', { href: 'topics' }, 'All topics'),
      commands:
        isMissing && /^[\w.-]{1,249}$/.test(topic)
          ? [['Create it', moldau('topic create', topic)]]
          : [],
    }),
  );
}
