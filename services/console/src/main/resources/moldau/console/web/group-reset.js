/* Moving a group always shows where every partition would go before anything moves. */
import { h, put } from './dom.js';
import { fmt, wholeNumber } from './format.js';
import { readTime, zoneName } from './zone.js';
import { RETRY_MS, whyNot } from './api.js';
import { choice, counted } from './change.js';
import { planReset, resetWarnings } from './reset-plan.js';
import { refocus } from './rows.js';
import { copy, say } from './talk.js';

const TYPING_MS = 400;
const WAYS = { start: 'Beginning', time: 'Time', end: 'End', offset: 'Offset', by: 'By records' };

const hasOffset = (p) => p.now !== undefined;
const difference = (p) => BigInt(p.then) - BigInt(p.now);
const signed = (n) => `${n > 0n ? '+' : n < 0n ? '−' : ''}${fmt.int(n < 0n ? -n : n)}`;

/** One partition may go back while another skips records, so the two directions are not netted. */
function effect(rows) {
  const differences = rows.filter(hasOffset).map(difference);
  const moved = (sign) => differences.reduce((all, n) => (sign * n > 0n ? all + sign * n : all), 0n);
  const sentence = (n, unit, what) => (n > 0 ? `${counted(Number(n), unit)} will ${what}. ` : '');
  return (
    sentence(moved(-1n), 'record', 'be read a second time') +
      sentence(moved(1n), 'record', 'never be read by this group') +
      sentence(rows.length - differences.length, 'partition', 'get a first offset') || 'Nothing changes.'
  );
}

function table(rows, namesTopics) {
  const row = (p) =>
    h(
      'div.tr',
      {},
      h('span.cut', { title: `${p.topic}-${p.partition}` }, `${namesTopics ? `${p.topic} ` : ''}${p.partition}`),
      h('span.num.soft', {}, hasOffset(p) ? fmt.int(BigInt(p.now)) : 'none'),
      h('span.num', {}, fmt.int(BigInt(p.then))),
      h('span.num', {}, hasOffset(p) ? signed(difference(p)) : '–'),
    );
  const head = (text, i) => h(`span${i ? '.num' : ''}`, {}, text);
  return [h('div.tr.th', {}, ['Partition', 'Current', 'New', 'Difference'].map(head)), rows.map(row)];
}

/** The values are the request's `topic` and `partition`, as JSON. */
function scopeChoice(partitions, only) {
  const scope = ({ topic, partition }) => JSON.stringify({ topic, partition });
  const topics = Map.groupBy(partitions, (p) => p.topic);
  const ofTopic = ([topic, its]) => [
    ...(topics.size > 1 ? [[scope({ topic }), `${topic}, all partitions`]] : []),
    ...its.map((p) => [scope(p), `${topic}, partition ${p.partition}`]),
  ];
  const select = choice([[scope({}), 'All partitions'], ...[...topics].flatMap(ofTopic)], scope(only ?? {}));
  select.setAttribute('aria-label', 'Partitions to reset');
  return select;
}

/** Throws a message for the user if `text` does not fit `way`. */
function target(way, text) {
  if (way === 'time') {
    const at = readTime(text);
    if (at >= 0) return { to: way, at };
    throw new Error('Enter a time such as 2026-11-01 03:00.');
  }
  if (way === 'offset') {
    const offset = wholeNumber(text);
    if (offset !== null && !/[-+−]/.test(text)) return { to: way, offset };
    throw new Error('Enter the offset of the next record to read, such as 1200.');
  }
  if (way === 'by') {
    const by = wholeNumber(text);
    if (by !== null) return { to: way, by };
    throw new Error('Enter a number of records: 1 skips one, and -100 goes back.');
  }
  return { to: way };
}

/** `partitions` are those of the group, and `only` is the one of them that is chosen at first, if any. */
export function reset(g, partitions, only, done) {
  const opener = document.activeElement?.dataset.key;
  let way = only ? 'offset' : 'time',
    plan = null,
    previews = 0,
    timer;
  const field = (label, props, unit) =>
    h('label.field', {}, h('span.sr', {}, label), h('input', { autocomplete: 'off', ...props }), unit);
  const anHourAgo = fmt.stamp(Date.now() - 3600e3).slice(0, 16);
  const fields = {
    time: field('Time,', { 'data-key': 'reset time', value: anHourAgo, size: 16 }, zoneName),
    offset: field('Offset', { 'data-key': 'reset offset', value: only?.at, size: 12 }),
    by: field('Records', { 'data-key': 'reset count', value: '-100', size: 8 }),
  };
  const scope = scopeChoice(partitions, only);
  const ways = Object.entries(WAYS).map(([value, text]) => h('button', { value, onclick: () => choose(value) }, text));
  const rows = h('div.preview', { tabindex: 0, role: 'region', 'aria-label': 'Preview' });
  const outcome = h('div', { 'aria-live': 'polite' }, h('p', {}, 'Loading…'));
  const copyCommand = () => copy(plan.command('--dry-run'), 'Command copied. Without --dry-run, it resets the offsets.');
  const copier = h('button.link', { onclick: copyCommand }, 'Copy as command');
  const go = h('button.btn.main-act', { onclick: move }, 'Reset');

  /** What is shown is not what is asked any more, nor is an answer that is on its way. */
  function outdate() {
    clearTimeout(timer);
    previews++;
    go.disabled = copier.disabled = true;
  }

  function choose(chosen) {
    way = chosen;
    for (const each of ways) each.setAttribute('aria-pressed', String(each.value === way));
    for (const [name, each] of Object.entries(fields)) each.hidden = name !== way;
    outdate();
    preview();
  }

  async function preview(refusal = '') {
    const mine = ++previews;
    let found = null;
    try {
      const text = fields[way]?.querySelector('input').value;
      found = await planReset(g.name, { ...JSON.parse(scope.value), ...target(way, text) });
    } catch (fault) {
      refusal ||= fault.message;
    }
    if (mine !== previews) return;
    plan = found;
    show(refusal);
    // The user may stop the group while this dialog is open.
    if (plan?.members > 0) timer = setTimeout(preview, RETRY_MS);
  }

  function show(refusal) {
    put(rows, table(plan?.partitions ?? [], g.topics.length > 1));
    put(outcome, refusal && h('p.bad', {}, refusal), plan && [h('p', {}, effect(plan.partitions)), resetWarnings(plan)]);
    put(go, plan ? `Reset ${counted(plan.partitions.length, 'partition')}` : 'Reset');
    copier.disabled = !plan;
    go.disabled = !plan || plan.members > 0;
  }

  async function move() {
    outdate();
    try {
      await plan.apply();
      box.close();
      say(`The offsets of ${g.name} were reset`);
      done();
    } catch (fault) {
      if (box.open) preview(whyNot(fault));
      else say(whyNot(fault), 8000);
    }
  }

  const oninput = () => {
    outdate();
    timer = setTimeout(preview, TYPING_MS);
  };
  const onclose = () => {
    outdate();
    box.remove();
    refocus(opener);
  };
  const box = h(
    'dialog.plan.reset',
    { tabindex: -1, 'aria-labelledby': 'reset-h', oninput, onclose },
    h('h2', { id: 'reset-h' }, `Reset the offsets of ${g.name}`),
    scope,
    h('div.row.wrap', {}, h('div.seg', { role: 'group', 'aria-label': 'New offset' }, ways), Object.values(fields)),
    rows,
    outcome,
    h('div.row', {}, copier, h('span.grow'), h('button.btn', { onclick: () => box.close() }, 'Cancel'), go),
  );
  document.body.append(box);
  choose(way);
  box.showModal();
}
