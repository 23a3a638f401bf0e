/* The dialog of every change: what is asked, what will come of it, and the command that does the same. */
import { h, put } from './dom.js';
import { fmt } from './format.js';
import { RETRY_MS, whyNot } from './api.js';
import { here } from './here.js';
import { command, say } from './talk.js';
import { refocus } from './rows.js';

const TYPING_MS = 250;
const READ_ONLY = 'This console was started with --read-only, so it changes nothing.';

export const counted = (n, one, many = `${one}s`) => `${fmt.int(n)} ${n === 1 ? one : many}`;
export const input = (props) => h('input', { autocomplete: 'off', spellcheck: 'false', ...props });
/** Of `[value, text]`, or of words that are both. */
export function choice(all, chosen) {
  const options = all.map((each) => (Array.isArray(each) ? each : [each, each]));
  return h(
    'select.btn',
    {},
    options.map(([value, text]) => h('option', { value, selected: value === chosen }, text)),
  );
}
export const shift = (from, to) =>
  h('span.shift', {}, h('span.soft', {}, from), h('span.faint', {}, '→'), h('b', {}, to));

/**
 * `fields` are [label, control]. `preview` is asked after each input and gives
 * `{ shows, shell, act, risky, pauses, run }`, without `run` while there is nothing to do; what it throws is shown.
 * A preview with `isWaiting` is asked for again after a while.
 * `run` does what was shown and gives the words of success. Enter in a field never does what is risky:
 * it leads to the buttons, as it leads to what is shown if that `pauses`.
 */
export function change({ title, lead, fields = [], act, preview, done, isWide }) {
  if (here.isReadOnly && act) return change({ title, lead, preview: () => ({ shows: h('p', {}, READ_ONLY) }) });
  const opener = document.activeElement?.dataset.key;
  const outcome = h('div.outcome', { 'aria-live': 'polite' }),
    wrong = h('p.bad.refusal', { role: 'alert' }),
    shell = h('div'),
    cancel = h('button.btn', { onclick: () => box.close() }, act ? 'Cancel' : 'Close'),
    go = h('button.btn.main-act', { disabled: true, hidden: !act, onclick: run }, act);
  let shown,
    asked = 0,
    timer,
    looking,
    isRunning = false;

  async function look(refusal = '') {
    timer = clearTimeout(timer);
    const mine = ++asked;
    let found;
    try {
      found = await preview();
    } catch (fault) {
      refusal ||= fault.message;
    }
    if (mine !== asked) return;
    shown = found;
    wrong.textContent = refusal;
    outcome.removeAttribute('aria-busy');
    put(outcome, shown?.shows);
    put(shell, shown?.shell && command('', shown.shell));
    shell.inert = false;
    put(go, shown?.act ?? act);
    go.className = `btn ${shown?.risky ? 'risk' : 'main-act'}`;
    go.disabled = !shown?.run;
    if (shown?.isWaiting && box.open) timer = setTimeout(look, RETRY_MS);
  }
  function typed() {
    asked++;
    shown = null;
    go.disabled = shell.inert = true;
    outcome.setAttribute('aria-busy', 'true');
    clearTimeout(timer);
    timer = setTimeout(() => (looking = look()), TYPING_MS);
  }
  async function run() {
    if (isRunning || !shown?.run) return;
    isRunning = true;
    outcome.setAttribute('aria-busy', 'true');
    try {
      say(await shown.run(), 4000);
      box.close();
      done?.();
    } catch (fault) {
      if (box.open) await look(whyNot(fault));
      else say(whyNot(fault), 8000);
    }
    isRunning = false;
  }
  async function entered(e) {
    if (e.key !== 'Enter' || e.isComposing || !e.target.matches('input, select')) return;
    e.preventDefault();
    await (timer || !shown ? (looking = look()) : looking);
    if (shown?.risky) cancel.focus();
    else if (shown?.pauses) (outcome.querySelector('button') ?? go).focus();
    else if (box.open) run();
  }

  const field = ([label, control], i) => {
    control.id = `change${i}`;
    if (control.matches('div')) control.setAttribute('aria-label', label);
    return [
      h(control.matches('textarea') ? 'label.top' : 'label', { for: control.id }, label),
      control.matches('input') ? h('span.field', {}, control) : control,
    ];
  };
  const closed = () => {
    clearTimeout(timer);
    box.remove();
    refocus(opener);
  };
  const box = h(
    `dialog.plan.form.asks${isWide ? '.broad' : ''}`,
    { 'aria-labelledby': 'change-h', onclose: closed, oninput: typed, onkeydown: entered },
    h('h2', { id: 'change-h' }, title),
    lead && h('p.soft.meaning', {}, lead),
    fields.length > 0 && h('div.ask-for', {}, fields.map(field)),
    wrong,
    outcome,
    shell,
    h('div.row', {}, h('span.grow'), cancel, go),
  );
  document.body.append(box);
  box.showModal();
  const first = box.querySelector('input, select, textarea') ?? cancel;
  first.focus();
  if (first.matches('input')) first.select();
  looking = look();
}

/** A question without fields, before something is taken away. */
export const confirm = ({ title, lead, act, done, ...shown }) =>
  change({ title, lead, act, done, preview: () => ({ risky: true, ...shown }) });
