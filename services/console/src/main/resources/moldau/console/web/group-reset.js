/* Moving a group always shows where every partition would go before anything moves. */
import { h, put } from './dom.js';
import { fmt } from './format.js';
import { readTime, zoneName } from './zone.js';
import { post, whyNot } from './api.js';
import { moldau } from './commands.js';
import { counted } from './change.js';
import { refocus } from './rows.js';
import { copy, say } from './talk.js';

const TYPING_MS = 400;

/** `running` is how many members it has. */
export function reset(g, running, done) {
  const ways = { Beginning: 'start', Time: 'time', End: 'end', 'By records': 'by' };
  let way = 'Time',
    rows = [],
    wrong = '',
    previews = 0;
  const time = h('input', {
    'data-key': 'reset time',
    value: fmt.stamp(Date.now() - 3600e3).slice(0, 16),
    size: 16,
  });
  const count = h('input', { 'data-key': 'reset count', value: '-100', size: 8 });
  const asked = () => ({
    to: ways[way],
    at: readTime(time.value),
    by: count.value,
  });
  const path = `/api/groups/${encodeURIComponent(g.name)}/reset`;
  /** What is shown is not what is asked any more, nor is an answer that is on its way. */
  const outdate = () => {
    box.querySelector('.main-act').disabled = true;
    return ++previews;
  };
  const planned = async () => {
    if (way === 'Time' && !asked().at) throw new Error('Enter a time such as 2026-11-01 03:00.');
    return (await post(path, { ...asked(), dry: true })).partitions;
  };
  const preview = async () => {
    const mine = outdate();
    const found = await planned().then(
      (all) => [all, ''],
      (fault) => [[], fault.message],
    );
    if (mine !== previews) return;
    [rows, wrong] = found;
    show();
  };
  const move = async () => {
    box.close();
    try {
      await post(path, asked());
      say(`The offsets of ${g.name} were reset`);
      done();
    } catch (fault) {
      say(whyNot(fault), 8000);
    }
  };
  const command = () => {
    const to = {
      start: 'start',
      end: 'end',
      time: `@${asked().at ? fmt.iso(asked().at).replace('.000', '') : 'TIME'}`,
      by: count.value,
    }[ways[way]];
    return moldau('group reset', g.name, '--to', to, '--dry-run');
  };
  const difference = (p) => BigInt(p.then) - BigInt(p.now);
  const signed = (n) => `${n > 0n ? '+' : n < 0n ? '−' : ''}${fmt.int(n < 0n ? -n : n)}`;
  const box = h('dialog.plan.reset', {
    tabindex: -1,
    'aria-labelledby': 'reset-h',
    onclose: () => (box.remove(), refocus('reset')),
  });
  let typing;
  time.oninput = count.oninput = () => {
    outdate();
    clearTimeout(typing);
    typing = setTimeout(preview, TYPING_MS);
  };

  function show() {
    const focused = box.contains(document.activeElement) && document.activeElement.dataset.key;
    // One partition may go back while another skips records, so the two directions are not netted.
    const moved = (sign) => rows.map((p) => sign * difference(p)).reduce((all, n) => (n > 0n ? all + n : all), 0n);
    const sentence = (n, what) => (n > 0n ? `${counted(Number(n), 'record')} will ${what}. ` : '');
    const effect =
      wrong ||
      (!rows.length && 'Loading…') ||
      sentence(moved(-1n), 'be read a second time') + sentence(moved(1n), 'never be read by this group') ||
      'Nothing changes.';
    const choice = (each) =>
      h(
        'button',
        {
          'data-key': `reset ${each}`,
          'aria-pressed': String(each === way),
          onclick: () => ((way = each), preview()),
        },
        each,
      );
    put(
      box,
      h('h2', { id: 'reset-h' }, `Reset the offsets of ${g.name}`),
      h(
        'div.row.wrap',
        {},
        h('div.seg', { role: 'group', 'aria-label': 'New offset' }, Object.keys(ways).map(choice)),
        way === 'Time' && h('label.field', {}, h('span.sr', {}, 'Time,'), time, zoneName),
        way === 'By records' && h('label.field', {}, h('span.sr', {}, 'Records'), count),
      ),
      h(
        'div.preview',
        { tabindex: 0, role: 'region', 'aria-label': 'Preview' },
        h(
          'div.tr.th',
          {},
          ['Partition', 'Current', 'New', 'Difference'].map((text, i) =>
            h(`span${i ? '.num' : ''}`, {}, text),
          ),
        ),
        rows.map((p) =>
          h(
            'div.tr',
            {},
            h(
              'span.cut',
              { title: p.topic },
              `${g.topics.length > 1 ? `${p.topic} ` : ''}${p.partition}`,
            ),
            h('span.num.soft', {}, fmt.int(BigInt(p.now))),
            h('span.num', {}, fmt.int(BigInt(p.then))),
            h('span.num', {}, signed(difference(p))),
          ),
        ),
      ),
      h(`p${wrong ? '.bad' : ''}`, {}, effect),
      running > 0 &&
        h(
          'p.warn',
          {},
          `${running} ${running === 1 ? 'member is' : 'members are'} running. Stop the group first: offsets can be reset only while it has no active members.`,
        ),
      h(
        'div.row',
        {},
        h('button.link', { onclick: () => copy(command(), 'Command copied') }, 'Copy as command'),
        h('span.grow'),
        h('button.btn', { onclick: () => box.close() }, 'Cancel'),
        h(
          'button.btn.main-act',
          { disabled: running > 0 || !rows.length, onclick: move },
          `Reset ${rows.length} ${rows.length === 1 ? 'partition' : 'partitions'}`,
        ),
      ),
    );
    refocus(focused);
  }
  document.body.append(box);
  show();
  box.showModal();
  preview();
}
