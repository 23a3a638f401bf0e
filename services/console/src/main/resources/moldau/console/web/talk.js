import { h, icon, put } from './dom.js';

let toastTimer;
export function say(text, forMs = 2200) {
  document.querySelector('.toast')?.remove();
  clearTimeout(toastTimer);
  document.body.append(h('div.toast', { role: 'status' }, text));
  toastTimer = setTimeout(() => document.querySelector('.toast')?.remove(), forMs);
}
export async function copy(text, what = 'Copied') {
  try {
    await navigator.clipboard.writeText(text);
    say(what);
  } catch {
    say('The browser did not allow copying');
  }
}
export const command = (what, code) =>
  h(
    'button.cmd',
    // Inside a form, a button without a type would also submit it.
    { type: 'button', onclick: () => copy(code), 'aria-label': `Copy: ${code}` },
    h('span.what', {}, what),
    // A line must not break between the dashes of an option.
    h('code', {}, code.split(/(?<= )(--?[a-zA-Z][\w-]{0,25})/).map((part, i) => (i % 2 ? h('span', {}, part) : part))),
    icon('copy'),
  );

/** A form in a dialog. `fields` give [label, control, error]; `shell` gives the command that does the same. */
export function form({ title, fields, shell, act, done }) {
  const live = h('div'),
    go = h('button.btn.main-act', { type: 'submit' }, act);
  const box = h(
    'dialog.plan.form',
    { 'aria-labelledby': 'form-h', onclose: () => box.remove() },
    h('h2', { id: 'form-h' }, title),
    h(
      'form',
      {
        method: 'dialog',
        onsubmit: (e) => {
          if (!check()) e.preventDefault();
          else done();
        },
      },
      h(
        'div.ask-for',
        {},
        fields.map(([label, control, error], i) => {
          const input = control.matches('input, select, textarea')
            ? control
            : control.querySelector('input');
          input.id = `in${i}`;
          return [
            h(`label${control.matches('textarea') ? '.top' : ''}`, { for: `in${i}` }, label),
            control,
            error && h('p.wrong.bad', { id: `e${i}`, role: 'alert' }),
          ];
        }),
      ),
      live,
      h(
        'div.row',
        {},
        h('span.grow'),
        h('button.btn', { type: 'button', onclick: () => box.close() }, 'Cancel'),
        go,
      ),
    ),
  );
  const check = () => {
    let fine = true;
    fields.forEach(([, control, error], i) => {
      if (!error) return;
      const text = error();
      box.querySelector(`#e${i}`).textContent = text ?? '';
      control.toggleAttribute('aria-invalid', !!text);
      if (text !== null) fine = false;
    });
    go.disabled = !fine;
    put(live, command('', shell()));
    return fine;
  };
  box.addEventListener('input', check);
  document.body.append(box);
  check();
  box.showModal();
  box.querySelector('input, textarea').focus();
}

/** Empty and error states say what is so, why, and what to do next. */
export function state({ title, text, commands = [], act, level = 'h2' }) {
  return h(
    'div.state',
    {},
    h(level, {}, title),
    h('p', {}, text),
    act && h('div.act', {}, act),
    commands.length > 0 &&
      h(
        'div.cmds',
        {},
        commands.map((c) => command(...c)),
      ),
  );
}
