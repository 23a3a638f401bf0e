/* Records of a topic: newest first, up to a time or an offset, searched, and as they come. */
import { $, h, icon, put, wave } from './dom.js';
import { fmt, wholeNumber } from './format.js';
import { moldau } from './commands.js';
import { answered, failed } from './connection.js';
import { virtual } from './table.js';
import { RETRY_MS, download, get, post } from './api.js';
import { hasKey } from './link-key.js';
import { params, remember } from './address.js';
import { say, state } from './talk.js';
import { follow, onReturn } from './feeds.js';
import { getRecords, path, searchQuery, topic } from './head-start.js';
import { life } from './life.js';
import { noteOutcomes, outcomeTag, undecided } from './outcomes.js';
import { reading, readingControls } from './reading.js';
import { leaves, line, misfit, misfitTag, text, timeOf, whole } from './record.js';
import { sendRecord } from './record-form.js';
import { replay } from './replay.js';
import { unpressed } from './press.js';
import { redraw } from './rows.js';
import { SearchProgress } from './search-progress.js';
import { here } from './here.js';

const KEPT_MAX = 5000;
/** A search pauses when it has found this many more, because a wide condition would load the whole topic. */
const FOUND_PER_RUN = 1000;
const NEWER_STEP = 100n;
const DRAWER_WIDTH_MIN = 900;
const OUTCOMES_EVERY_MS = 2000;
/** The node and reverse proxies refuse long URLs, and the offsets of many partitions make one. */
const URL_CHARS_MAX = 2000;

/** The suggested names share one line. */
const SUGGESTED_CHARS_MAX = 100;

export function records(info) {
  let found = [],
    next = null,
    open = 0,
    until = Date.parse(params.get('at')) || null;
  /** The list ends at this offset of the chosen partition, unless it is null. */
  let offset = params.get('offset') || null;
  let stopNews = () => {},
    waiting = [],
    isLive = params.get('live') === '1',
    asked = 0,
    retry;
  /** Where the search began, and so where its export ends. */
  let before;
  /** The last answer of the search, and the sum of all its answers. */
  let last,
    progress = new SearchProgress();
  /** The condition of the list, which its field may no longer hold. */
  let where = '';
  /** While the search goes on by itself: `{ pausesAt }`, a length of the list. Otherwise null. */
  let run = null;
  /** Why the search has stopped by itself, and up to where new records have been seen. */
  let interruption = '',
    followed;
  /** A sentence about what new records lack, and how many of them came too fast. */
  let leftOutLive = null,
    skipped = 0;
  /** Sentences about what the last export lacks. */
  let exportGaps = [];
  /** Whether the oldest records were dropped from the list to make room for new ones. */
  let isTrimmed = false;

  const slider = life(`${path}/life`, (time) => {
    until = time;
    setOffset(null);
    if (time !== null && isLive) setLive(false);
    search();
  });
  const list = virtual($('rows'), {
    count: 0,
    row: 36,
    head: $('th'),
    draw: row,
    label: 'Records, newest first',
  });
  $('drawer').hidden = innerWidth < DRAWER_WIDTH_MIN;

  const query = (more) => searchQuery(where, $('part').value, more);
  const isAtNewest = () => until === null && offset === null;
  const startOfSearch = () => (offset !== null ? { offset } : until !== null ? { at: Math.round(until) } : {});
  /** Such a search is never begun anew without the user's wish. */
  const isLongSearch = () => isSearch() && (progress.responses > 1 || (progress.responses > 0 && run !== null));

  async function search() {
    const mine = ++asked;
    clearTimeout(retry);
    stopNews();
    where = $('where').value;
    [progress, interruption] = [new SearchProgress(), ''];
    run = isSearch() ? { pausesAt: FOUND_PER_RUN } : null;
    showHints();
    $('where').removeAttribute('aria-invalid');
    try {
      const page = await getRecords(query(startOfSearch()));
      if (mine !== asked) return;
      found = page.records;
      before = page.before;
      next = page.next ?? null;
      open = offset === null || isSearch() ? 0 : found.findIndex((each) => each.offset === offset);
      if (offset !== null) $('drawer').hidden = false;
      waiting = [];
      exportGaps = [];
      [leftOutLive, skipped, isTrimmed] = [null, 0, false];
      $('newer').hidden = true;
      $('rows').scrollTop = 0;
      told(page);
      if (params.get('orNext')) goToNextIfAbsent();
      if (open > 0) list.reach(open);
      followFrom(page.before);
    } catch (fault) {
      if (mine !== asked) return;
      run = null;
      if (fault.status === 400 && isSearch()) $('where').setAttribute('aria-invalid', 'true');
      hint([h('span', { id: 'found', role: 'status' }, fault.message)], true);
      if (fault.status === 400) answered('news');
      else broken(fault);
    }
  }

  /** The topic may have changed in any way during a break, so the list is read anew if that is quick. */
  function broken(fault) {
    failed('news', fault);
    clearTimeout(retry);
    retry = setTimeout(() => (isLongSearch() ? followFrom(followed) : search()), RETRY_MS);
  }

  /** Goes on where the search before it came to. */
  async function further() {
    const [mine, from, myRun] = [asked, next, run];
    const isWanted = () => mine === asked && from === next && myRun === run;
    try {
      // Where matches are dense, a long stretch would mostly be read in vain.
      const pace = last.read > last.covered ? {} : { stretch: last.stretch };
      const page = await post(`${path}/search?${query(pace)}`, { next }).finally(unpressed);
      if (!isWanted()) return;
      found.push(...page.records);
      next = page.next ?? null;
      told(page);
    } catch (fault) {
      if (!isWanted()) return;
      interruption = `Older records could not be read: ${fault.message.replace(/\.$/, '')}.`;
      stop();
    }
  }

  function goOn() {
    if (!progress.responses) return;
    interruption = '';
    if (isSearch()) run = { pausesAt: found.length + FOUND_PER_RUN };
    showHints();
    further();
  }

  function stop() {
    run = null;
    showHints();
  }

  const hint = (what, isBad) => {
    $('hints').className = isBad ? 'hints bad' : 'hints';
    redraw($('hints'), ...what);
  };

  /** Exports the stretch of the topic that the list covers. Newer records have joined it unless `before` is set. */
  function exportLink(isPlain = false) {
    const positions = () => ({ ...(next && { from: next }), ...(before && { next: before }) });
    const address = (more) => `${path}/export?${query(isPlain ? { ...more, plain: true } : more)}`;
    const failure = (fault) => {
      const sentence = `The export failed: ${fault.message}.`;
      if (!exportGaps.includes(sentence)) exportGaps.push(sentence);
      showGaps();
    };
    const title = isPlain
      ? 'The same file for programs, with all texts unchanged'
      : 'The committed records in this list as a CSV file. A text that a spreadsheet would run as a formula gets an apostrophe.';
    const started = async (e) => {
      exportGaps = next === null ? [] : ['The export has only the records of this list, and not the older ones.'];
      const whole = address(positions());
      e.currentTarget.setAttribute('href', whole);
      if (whole.length > URL_CHARS_MAX || hasKey()) {
        e.preventDefault();
        say('The download starts when all records have been read', 8000);
        download(address({}), positions()).catch(failure);
      }
      showGaps();
      // A download cannot tell its page anything, so the page asks why it fails, or which cells it changes.
      const cells = await post(address({ dry: 'cells' }), positions()).catch(failure);
      exportGaps.push(...(cells?.notices ?? []).map((each) => `The export has ${each}.`));
      showGaps();
    };
    return h('a.link', { href: address(positions()), download: true, title, onclick: started }, isPlain ? 'Plain CSV' : 'Export CSV');
  }

  async function refreshOutcomes() {
    const of = document.hidden ? '' : undecided(found);
    // The search reports a node that does not answer; here the marks only stay as they are.
    const answer = of && (await get(`${path}/outcomes?of=${of}`).catch(() => null));
    if (answer && noteOutcomes(found, answer.outcomes)) {
      list.update(found.length);
      show();
    }
    setTimeout(refreshOutcomes, OUTCOMES_EVERY_MS);
  }

  const isSearch = () => where.trim() !== '';

  /** Why the list lacks the record at the chosen offset; nothing if it has it. */
  function absence() {
    if (offset === null || isSearch() || found.some((each) => each.offset === offset)) return '';
    const end = BigInt(before.split(':')[1]);
    const why =
      end <= BigInt(offset)
        ? `The partition’s end offset is ${fmt.int(end)}.`
        : 'It was deleted or compacted away, or the offset is that of a transaction marker.';
    return `There is no record at offset ${fmt.int(BigInt(offset))}. ${why}`;
  }

  function showGaps() {
    const all = [
      interruption,
      absence(),
      ...progress.gaps,
      leftOutLive,
      skipped > 0 && `${fmt.int(skipped)} new records came too fast to be listed.`,
      isTrimmed && `The list keeps only the newest ${fmt.int(KEPT_MAX)} records.`,
      found.length > 0 && progress.remark && `The condition may miss records: ${progress.remark}.`,
      ...exportGaps,
    ].filter(Boolean);
    $('gaps').hidden = !all.length;
    put($('gaps'), all.join(' '));
  }

  const count = () => `${fmt.int(found.length)} ${isSearch() ? 'found' : 'shown'}`;

  function told(page) {
    last = page;
    progress.add(page);
    if (next === null || found.length >= run?.pausesAt) run = null;
    noteOutcomes(found, page.outcomes);
    const hasFirstRecords = found.length === page.records.length;
    if (hasFirstRecords && isSearch() && innerWidth >= DRAWER_WIDTH_MIN) $('drawer').hidden = false;
    $('rows').hidden = !found.length;
    // Drawing the open record again would drop the text that somebody is selecting in it.
    if (hasFirstRecords) show();
    list.update(found.length);
    showHints();
    if (run) further();
  }

  const hintButton = (label, onclick, key = label) => h('button.link', { 'data-key': key, onclick }, label);

  /** A replay knows no end in time, so it is offered only where it would choose what the list shows. */
  function replayButton() {
    const isOffered = isSearch() ? found.length > 0 : found.some((each) => each.deadLetter);
    if (!isOffered || !isAtNewest() || here.isReadOnly) return null;
    const begin = () => replay({ topic, where, partition: $('part').value, ...reading });
    return hintButton(isSearch() ? 'Send matches again…' : 'Send dead letters back…', begin);
  }

  function showHints() {
    const stopper = run && hintButton('Stop', stop, 'run');
    $('split').toggleAttribute('aria-busy', !progress.responses);
    if (!progress.responses) return hint([h('span.faint', { id: 'found', role: 'status' }, 'Reading…'), stopper]);
    showGaps();
    const reach = next === null ? '' : ` so far (${progress.percent} %)`;
    hint([
      h('span', { id: 'found', role: 'status' }, count()),
      isSearch() && h('span.faint', {}, `of ${fmt.int(progress.read)} read${reach}`),
      run && h('progress', { max: 100, value: progress.percent, 'aria-label': 'Search' }),
      stopper,
      !run && next !== null && hintButton(isSearch() ? 'Search further back' : 'Older records', goOn, 'run'),
      offset !== null && hintButton('Newer records', goToNewer),
      found.length > 0 && exportLink(),
      found.length > 0 && exportLink(true),
      replayButton(),
      ...(isSearch() ? [] : fields()),
    ]);
    $('nothing')?.remove();
    if (!found.length) $('rows').after(h('div', { id: 'nothing' }, isSearch() ? nothingFound() : noRecords()));
  }

  function nothingFound() {
    const hasGaps = progress.gaps.length > 0;
    const outlook = run
      ? 'The search goes on in older records.'
      : next !== null
        ? 'You can continue the search in older records.'
        : `The search reached the beginning of ${hasGaps ? 'what it could read' : 'the topic'}.`;
    return state({
      title: next === null && !hasGaps ? 'Nothing found' : 'Nothing found so far',
      text: progress.remark ? `The condition does not apply: ${progress.remark}.` : outlook,
      act: !run && next !== null && h('button.btn', { onclick: goOn }, 'Search further back'),
    });
  }

  function noRecords() {
    if (next !== null) return state({ title: 'No records so far', text: 'There may be older ones.' });
    if (last.missing) return state({ title: 'No records so far', text: 'The other partitions are empty.' });
    if (!isAtNewest())
      return state({ title: 'No records', text: `There are none up to this ${offset === null ? 'time' : 'offset'}.` });
    const sum = (positions) => positions.split(',').reduce((all, each) => all + BigInt(each.split(':')[1]), 0n);
    const [start, end] = [sum(last.start), sum(last.before)];
    const had = `${fmt.int(end)} ${end === 1n ? 'record' : 'records'}`;
    const what = $('part').value ? 'partition' : 'topic';
    return state({
      title: 'No records',
      text:
        end === 0n
          ? `Nothing has been written to this ${what} yet.`
          : start >= end
            ? `This ${what} had ${had}. Retention or a deletion request has emptied it.`
            : `Compaction has removed the records of this ${what}, or only transaction markers are left.`,
      commands: [['Write one', `echo hello | ${moldau('produce', topic)}`]],
    });
  }

  /** Fields of the records shown, to begin a search with. */
  function fields() {
    const names = new Set(['key']);
    for (const each of found.slice(0, 20)) {
      for (const header of each.headers) names.add(`header.${header.name}`);
      if (typeof each.value !== 'string' || each.value[0] !== '{') continue;
      try {
        for (const [name, value] of leaves(JSON.parse(each.value)))
          if (/^[\w.-]+$/.test(name)) names.add(`value.${name}${Array.isArray(value) ? '.*' : ''}`);
      } catch {
        /* Text that looks like JSON and is none. */
      }
    }
    const begin = (name) => () => {
      $('where').value = `${name} = `;
      $('where').focus();
    };
    return [...names]
      .slice(0, 8)
      .filter((_, i, all) => all.slice(0, i + 1).join('').length <= SUGGESTED_CHARS_MAX)
      .map((name) => h('button.mono.path.wide', { onclick: begin(name) }, name));
  }

  function row(i) {
    const record = found[i],
      key = text(record.key);
    const choose = () => {
      open = i;
      $('drawer').hidden = false;
      list.update(found.length);
      show();
    };
    return h(
      'div.tr.is-link.rec-cols.mono',
      { 'aria-selected': i === open && !$('drawer').hidden ? 'true' : null, onclick: choose },
      timeOf(record),
      h('span.num.wide.roomy', {}, fmt.int(record.partition)),
      h('span.num.wide.roomy', {}, fmt.int(BigInt(record.offset))),
      h(
        `span.cut.wide${misfit(record, 'keyAs') ? '.warn' : ''}`,
        { title: misfit(record, 'keyAs') || key },
        record.key === null ? h('span.faint', {}, record.tooLarge ? 'not read' : '–') : key,
      ),
      h('span.cut', {}, outcomeTag(record), misfitTag(misfit(record, 'valueAs')), line(record)),
    );
  }

  function show() {
    const record = found[open],
      box = $('drawer');
    if (!record) box.hidden = true;
    $('split').classList.toggle('alone', box.hidden);
    if (box.hidden) return;
    const button = (label, sign, act) =>
      h('button.btn.bare', { 'aria-label': label, onclick: act }, icon(sign));
    const close = () => {
      box.hidden = true;
      show();
      list.update(found.length);
    };
    const sameKey = () => {
      setOffset(null);
      // A condition is text, so a binary key can only be compared while keys are read as bytes.
      if (record.key.hex !== undefined) {
        remember({ keyAs: 'bytes', where: `key = "0x${record.key.hex.replaceAll(' ', '')}"` });
        return location.reload();
      }
      $('where').value = `key = ${JSON.stringify(text(record.key))}`;
      remember({ where: $('where').value });
      search();
    };
    put(
      box,
      h(
        'header.row',
        {},
        h('h2.mono.cut', {}, record.tooLarge ? 'key not read' : record.key === null ? 'no key' : text(record.key)),
        h('span.grow'),
        button('Newer record', 'up', () => move(-1)),
        button('Older record', 'down', () => move(1)),
        button('Close', 'close', close),
      ),
      ...whole(topic, record, sameKey),
    );
  }

  function move(n) {
    open = Math.max(0, Math.min(found.length - 1, open + n));
    list.reach(open);
    list.update(found.length);
    show();
  }

  /** New records wait behind one button, or join at the top while the page is live. */
  function followFrom(positions) {
    stopNews();
    clearTimeout(retry);
    followed = positions;
    if (!isAtNewest() || document.hidden) return answered('news');
    const [wanted, body] = [query({}), { from: positions }];
    let isOpen = false;
    const on = {
      open() {
        isOpen = true;
        answered('news');
      },
      failed(fault) {
        // Until now the list was up to date, however long ago its last record came.
        if (isOpen) answered('news');
        broken(fault);
      },
      records(came) {
        followed = body.from = came.next;
        skipped += came.skipped;
        leftOutLive = [came.leftOut, came.undecoded].filter(Boolean).join(' ');
        showGaps();
        offer(came.records.reverse());
      },
    };
    stopNews = follow(() => `/topics/${encodeURIComponent(topic)}/news?${wanted}`, on, body);
  }

  function offer(newestFirst) {
    waiting.unshift(...newestFirst);
    if (waiting.length > KEPT_MAX) waiting.length = KEPT_MAX;
    if (isLive && !$('rows').matches(':hover')) newer();
    else {
      $('newer').hidden = !waiting.length;
      $('newer').textContent = `${fmt.int(waiting.length)} newer`;
    }
  }

  /** The list keeps its place if its newest page is unchanged but for new records. Otherwise it is read anew. */
  async function resume() {
    if (!isAtNewest() || (run && !progress.responses)) return;
    if (isLongSearch()) return followFrom(followed);
    const mine = asked;
    const page = await get(`${path}/records?${query({})}`).catch(() => null);
    if (mine !== asked) return;
    const place = (record) => `${record.partition}:${record.offset}`;
    const known = new Set([...waiting, ...found].map(place));
    const added = page ? page.records.findIndex((each) => known.has(place(each))) : -1;
    if (added < 0 || page.missing !== last.missing) return search();
    if (!page.records.slice(added).every((each) => known.has(place(each)))) return search();
    offer(page.records.slice(0, added));
    followFrom(page.before);
  }

  function newer() {
    const added = waiting.length;
    if (!added) return;
    const isSameButCount = found.length > 0 && (isTrimmed || found.length + added <= KEPT_MAX);
    found.unshift(...waiting);
    before = null;
    if (found.length > KEPT_MAX) {
      found.length = KEPT_MAX;
      [next, run, isTrimmed] = [null, null, true];
    }
    if (open) open += added;
    waiting = [];
    $('newer').hidden = true;
    $('rows').hidden = false;
    $('nothing')?.remove();
    list.update(found.length);
    show();
    // Links that are drawn anew every second could not be clicked.
    if (isSameButCount) put($('found'), count());
    else showHints();
  }

  function setLive(on) {
    isLive = on;
    remember({ live: on ? '1' : '' });
    $('live').setAttribute('aria-pressed', String(on));
    put($('live'), wave(), 'Live');
    if (on && !isAtNewest()) goTo(null);
    else if (on) newer();
  }

  function setOffset(chosen) {
    if (chosen === offset) return;
    offset = chosen;
    $('offset').value = chosen ?? '';
    remember({ offset });
    slider.draw();
  }

  /** Lists the records up to an offset, without a condition. With null, lists the newest records. */
  function goTo(chosen) {
    until = null;
    slider.newest();
    setOffset(chosen);
    if (chosen !== null) {
      $('where').value = '';
      remember({ where: '' });
      setLive(false);
    }
    search();
  }

  /** A group's committed offset is often that of a transaction marker, or of a record that is gone. */
  async function goToNextIfAbsent() {
    remember({ orNext: '' });
    if (!absence()) return;
    const mine = asked;
    const answer = await get(`${path}/next?${query({ offset })}`).catch((fault) => say(fault.message));
    if (answer?.offset && mine === asked) goTo(answer.offset);
  }

  async function goToNewer() {
    const mine = asked;
    const page = await get(`${path}/records?${query({ offset: BigInt(offset) + NEWER_STEP, count: 1 })}`).catch(
      (fault) => say(fault.message),
    );
    if (!page || mine !== asked) return;
    const reached = BigInt(page.before.split(':')[1]) - 1n;
    goTo(reached > BigInt(offset) ? String(reached) : null);
  }

  const send = () => sendRecord(topic, () => isLive || search());

  $('part').before(...readingControls(search));
  $('part').append(
    h('option', { value: '' }, 'All partitions'),
    ...info.partitions.map((p) => h('option', { value: p.id }, `Partition ${p.id}`)),
  );
  $('part').value = params.get('partition') ?? '';
  $('part').onchange = () => {
    remember({ partition: $('part').value });
    search();
  };
  $('where').value = params.get('where') ?? '';
  $('where').onchange = () => {
    remember({ where: $('where').value });
    setOffset(null);
    search();
  };
  $('offset').value = offset ?? '';
  $('offset').onchange = () => {
    const typed = $('offset').value.trim();
    const chosen = wholeNumber(typed);
    if (typed && (chosen === null || chosen < 0)) say('Enter an offset such as 1200.');
    else goTo(chosen);
  };
  $('newer').onclick = newer;
  $('live').onclick = () => setLive(!isLive);
  $('send').onclick = send;
  $('live').setAttribute('aria-pressed', String(isLive));
  put($('live'), wave(), 'Live');
  search();
  refreshOutcomes();
  if (params.get('send') && !here.isReadOnly) send();
  onReturn(resume);

  addEventListener('keydown', (e) => {
    if (e.target.closest('input, select, textarea, dialog')) return;
    const step = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 }[e.key];
    if (step) {
      e.preventDefault();
      move(step);
    }
    if (e.key === 'Escape' || (e.key === 'Enter' && e.target === $('rows'))) {
      $('drawer').hidden = e.key === 'Escape';
      show();
      list.update(found.length);
    }
  });
}
