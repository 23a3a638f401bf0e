/* Records of a topic: newest first, up to a time, searched, and as they come. */
import { $, h, icon, put, wave } from './dom.js';
import { fmt } from './format.js';
import { moldau, quote } from './commands.js';
import { answered, failed } from './connection.js';
import { virtual } from './table.js';
import { RETRY_MS, get, post, whyNot } from './api.js';
import { params, remember } from './address.js';
import { form, say, state } from './talk.js';
import { life } from './life.js';
import { noteOutcomes, outcomeTag, undecided } from './outcomes.js';
import { line, text, whole } from './record.js';

const PAGE = 200;
const KEPT_MAX = 5000;
const OUTCOMES_EVERY_MS = 2000;

export function records(info) {
  const topic = info.name,
    path = `/api/topics/${encodeURIComponent(topic)}`;
  let found = [],
    next = null,
    open = 0,
    until = Date.parse(params.get('at')) || null;
  let news = null,
    waiting = [],
    isLive = params.get('live') === '1',
    asked = 0,
    retry;
  /** Whether new records are not followed, because nobody looks at the page. */
  let isPaused = false;
  /** What was typed and not written waits for the next try. */
  let unsent;
  /** Where the search began, and so where its export ends. */
  let before;
  /** What the list lacks: records that are too large, and new ones that came too fast. */
  let leftOut = [],
    leftOutLive = null,
    skipped = 0;

  const slider = life(`${path}/life`, (time) => {
    until = time;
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
  $('drawer').hidden = innerWidth < 900;

  function query(more) {
    const all = new URLSearchParams({ count: PAGE, ...more });
    if ($('where').value.trim()) all.set('where', $('where').value);
    if ($('part').value) all.set('partition', $('part').value);
    return all;
  }

  async function search() {
    const mine = ++asked;
    clearTimeout(retry);
    hint([h('span.faint', { id: 'found', role: 'status' }, 'Reading…')]);
    $('where').removeAttribute('aria-invalid');
    try {
      const page = await get(
        `${path}/records?${query(until === null ? {} : { at: Math.round(until) })}`,
      );
      if (mine !== asked) return;
      found = page.records;
      before = page.before;
      next = page.next ?? null;
      open = 0;
      waiting = [];
      [leftOut, leftOutLive, skipped] = [[], null, 0];
      $('newer').hidden = true;
      $('rows').scrollTop = 0;
      told(page);
      follow();
    } catch (fault) {
      if (mine !== asked) return;
      if (fault.status === 400) $('where').setAttribute('aria-invalid', 'true');
      hint([h('span', { id: 'found', role: 'status' }, fault.message)], true);
      if (fault.status === 400) answered('news');
      else broken(fault);
    }
  }

  /** What came during a break would be missing, so the list is read anew and not only followed again. */
  function broken(fault) {
    news?.close();
    failed('news', fault);
    clearTimeout(retry);
    retry = setTimeout(search, RETRY_MS);
  }

  /** Goes on where the search before it came to. */
  async function further() {
    const [mine, from] = [asked, next];
    const page = await get(`${path}/records?${query({ next })}`).catch((fault) =>
      say(fault.message),
    );
    if (!page || mine !== asked || from !== next) return;
    found.push(...page.records);
    next = page.next ?? null;
    told(page);
  }

  const hint = (what, isBad) => {
    $('hints').className = isBad ? 'hints bad' : 'hints';
    put($('hints'), ...what);
  };

  /** Exports the stretch of the topic that the list covers. Newer records have joined it unless `before` is set. */
  function exportLink() {
    const address = () => `${path}/export?${query({ ...(next && { from: next }), ...(before && { next: before }) })}`;
    const title = 'The committed records in this list, whole, as a CSV file';
    const refresh = (e) => e.currentTarget.setAttribute('href', address());
    return h('a.link', { href: address(), download: true, title, onclick: refresh }, 'Export CSV');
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

  const gaps = () =>
    [...leftOut, leftOutLive, skipped > 0 && `${fmt.int(skipped)} new records came too fast to be listed.`]
      .filter(Boolean)
      .join(' ');

  function told(page) {
    noteOutcomes(found, page.outcomes);
    if (page.leftOut) leftOut.push(page.leftOut);
    list.update(found.length);
    show();
    const isSearch = $('where').value.trim() !== '';
    const more =
      next !== null &&
      h('button.link', { onclick: further }, isSearch ? 'Search further back' : 'Older records');
    const count = isSearch ? `${fmt.int(found.length)} found` : `${fmt.int(found.length)} shown`;
    hint(
      [
        h('span', { id: 'found', role: 'status' }, count),
        isSearch && h('span.faint', {}, `of ${fmt.int(page.read)} read`),
        h('span', { id: 'gaps', hidden: !gaps() }, gaps()),
        more,
        found.length > 0 && exportLink(),
        ...(isSearch ? [] : fields()),
      ].filter(Boolean),
    );
    $('nothing')?.remove();
    $('rows').hidden = !found.length;
    if (!found.length) $('rows').after(h('div', { id: 'nothing' }, nothing(isSearch, page.remarks)));
  }

  const nothing = (isSearch, remarks) =>
    isSearch
      ? state({
          title: 'Nothing found so far',
          text: remarks
            ? `The condition does not apply: ${remarks}.`
            : next === null
              ? 'The search reached the beginning of the topic.'
              : 'You can continue the search in older records.',
          act: next !== null && h('button.btn', { onclick: further }, 'Search further back'),
        })
      : next !== null
        ? state({ title: 'No records so far', text: 'There may be older ones.' })
        : state({
            title: 'No records',
            text: 'The topic is new, or retention has deleted its records.',
            commands: [['Write one', `echo hello | ${moldau('produce', topic)}`]],
          });

  /** Fields of the records shown, to begin a search with. */
  function fields() {
    const names = new Set(['key']);
    for (const each of found.slice(0, 20)) {
      for (const header of each.headers) names.add(`header.${header.name}`);
      if (typeof each.value !== 'string' || each.value[0] !== '{') continue;
      try {
        for (const name of Object.keys(JSON.parse(each.value)))
          if (/^[\w-]+$/.test(name)) names.add(`value.${name}`);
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
      h('time', { title: fmt.iso(record.at) }, fmt.clock(record.at, true)),
      h('span.num.wide.roomy', {}, fmt.int(record.partition)),
      h('span.num.wide.roomy', {}, fmt.int(BigInt(record.offset))),
      h('span.cut.wide', { title: key }, record.key === null ? h('span.faint', {}, record.tooLarge ? 'not read' : '–') : key),
      h('span.cut', {}, outcomeTag(record), line(record)),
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
  function follow() {
    news?.close();
    news = null;
    clearTimeout(retry);
    isPaused = until === null && document.hidden;
    if (until !== null || isPaused) return answered('news');
    news = new EventSource(`${path}/news?${query({})}`);
    let isOpen = false;
    news.onopen = () => {
      isOpen = true;
      answered('news');
    };
    news.onerror = () => {
      // Until now the list was up to date, however long ago its last record came.
      if (isOpen) answered('news');
      broken();
    };
    news.addEventListener('records', (event) => {
      const came = JSON.parse(event.data);
      skipped += came.skipped;
      leftOutLive = came.leftOut;
      if ($('gaps')) Object.assign($('gaps'), { textContent: gaps(), hidden: !gaps() });
      offer(came.records.reverse());
    });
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

  /** A browser has six connections to a host, so a page that is hidden or left gives up the one of its stream. */
  function pause() {
    if (!news || news.readyState === EventSource.CLOSED) return;
    news.close();
    isPaused = true;
  }

  /** The list keeps its place if its newest page is unchanged but for new records. Otherwise it is read anew. */
  async function resume() {
    if (!isPaused || until !== null) return;
    isPaused = false;
    const mine = asked;
    const page = await get(`${path}/records?${query({})}`).catch(() => null);
    if (mine !== asked) return;
    const place = (record) => `${record.partition}:${record.offset}`;
    const known = new Set([...waiting, ...found].map(place));
    const count = page ? page.records.findIndex((each) => known.has(place(each))) : -1;
    if (count < 0 || !page.records.slice(count).every((each) => known.has(place(each)))) return search();
    offer(page.records.slice(0, count));
    follow();
  }

  function newer() {
    const count = waiting.length;
    if (!count) return;
    found.unshift(...waiting);
    before = null;
    if (found.length > KEPT_MAX) {
      found.length = KEPT_MAX;
      next = null;
    }
    if (open) open += count;
    waiting = [];
    $('newer').hidden = true;
    $('rows').hidden = false;
    $('nothing')?.remove();
    list.update(found.length);
    show();
  }

  function setLive(on) {
    isLive = on;
    remember({ live: on ? '1' : '' });
    $('live').setAttribute('aria-pressed', String(on));
    put($('live'), wave(), 'Live');
    if (on && until !== null) {
      until = null;
      slider.newest();
      search();
    } else if (on) newer();
  }

  /** @param draft what was typed before, with why it was `refused` */
  async function send(draft = {}) {
    // Without the registry a record can still be sent as it is typed.
    const { subjects } = await get('/api/subjects').catch(() => ({ subjects: [] }));
    if (document.querySelector('dialog[open]')) return;
    const schema = (part) => {
      const subject = `${topic}-${part}`;
      if (!subjects.some((each) => each.name === subject)) return null;
      return h(
        'select.btn',
        {},
        h('option', { value: subject }, `encoded with schema ${subject}`),
        h('option', { value: '', selected: draft[`${part}Schema`] === '' }, 'plain text'),
      );
    };
    const keySchema = schema('key'),
      valueSchema = schema('value');
    const field = (props) =>
      h('span.field', {}, h('input', { spellcheck: 'false', autocomplete: 'off', ...props }));
    const key = field({ placeholder: 'none', value: draft.key }),
      headers = field({ placeholder: 'source=web, trace=7', value: draft.pairs });
    const value = h('textarea.mono', { rows: 7, spellcheck: 'false' });
    value.value = draft.value ?? '';
    const keyText = () => key.firstChild.value;
    const pairs = () =>
      headers.firstChild.value
        .split(',')
        .map((each) => each.trim())
        .filter(Boolean);
    const done = async () => {
      const named = Object.fromEntries(
        pairs().map((each) => [
          each.slice(0, each.indexOf('=')),
          each.slice(each.indexOf('=') + 1),
        ]),
      );
      const record = {
        key: keyText() || null,
        value: value.value,
        keySchema: keySchema?.value,
        valueSchema: valueSchema?.value,
      };
      try {
        const sent = await post(`${path}/records`, { ...record, headers: named });
        unsent = undefined;
        say(`Written to partition ${sent.partition}, offset ${sent.offset}`);
        if (!isLive) search();
      } catch (fault) {
        unsent = { ...record, pairs: pairs().join(', ') };
        if (fault.status === 400) send({ ...unsent, refused: fault.message });
        else say(whyNot(fault), 8000);
      }
    };
    // The reason stands until something is typed or chosen.
    const chosen = () => JSON.stringify([keyText(), value.value, keySchema?.value, valueSchema?.value]);
    const first = chosen();
    form({
      title: `Send a record to ${topic}`,
      act: 'Send',
      done,
      shell: () => {
        const options = [
          ...(keyText() ? ['-k', keyText()] : []),
          ...pairs().flatMap((each) => ['-H', each]),
          ...(keyText() && keySchema?.value ? ['--key-schema', keySchema.value] : []),
          ...(valueSchema?.value ? ['--encode'] : []),
        ];
        return `printf %s ${quote(value.value)} | ${moldau('produce', topic, '--whole', ...options)}`;
      },
      fields: [
        ['Key', key],
        ...(keySchema ? [['Key as', keySchema]] : []),
        ['Value', value, () => (chosen() === first && draft.refused) || null],
        ...(valueSchema ? [['Value as', valueSchema]] : []),
        [
          'Headers',
          headers,
          () =>
            pairs().every((each) => each.indexOf('=') > 0)
              ? null
              : 'Enter name=value pairs, separated by commas.',
        ],
      ],
    });
  }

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
    search();
  };
  $('newer').onclick = newer;
  $('live').onclick = () => setLive(!isLive);
  $('send').onclick = () => send(unsent);
  $('live').setAttribute('aria-pressed', String(isLive));
  put($('live'), wave(), 'Live');
  search();
  refreshOutcomes();
  if (params.get('send')) send();
  document.addEventListener('visibilitychange', () => (document.hidden ? pause() : resume()));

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
