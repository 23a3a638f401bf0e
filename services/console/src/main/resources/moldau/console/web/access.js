/* Who may log in, and what each may do. */
import { $, h } from './dom.js';
import { frame } from './shell.js';
import { watch } from './api.js';
import { params, remember } from './address.js';
import { state } from './talk.js';
import { redraw } from './rows.js';
import {
  addRule,
  deed,
  isGroup,
  removeRules,
  removeUser,
  setPassword,
  target,
  whoIs,
} from './access-forms.js';

const SHOWN_MAX = 200;
let found, me;

frame('access', (summary) => (me = summary.user));

/** Rules that differ only in the operation are one line. */
const lines = (rules) =>
  Map.groupBy(rules, (each) =>
    JSON.stringify([each.resource, each.name, each.pattern, each.permission, each.host]),
  );

function person(principal, rules) {
  const user = found.users.find((each) => `User:${each.name}` === principal);
  const button = (text, onclick, more = '') =>
    h(`button.btn.tiny.bare.changes${more}`, { 'data-key': `${text} ${principal}`, onclick }, text);
  const line = ([key, same]) =>
    h(
      'button.tr.is-link.rule-cols',
      { 'data-row': true, 'data-key': principal + key, onclick: () => removeRules(same, me, look) },
      h(`span.cut${same[0].permission === 'deny' ? '.bad' : ''}`, {}, deed(same)),
      h('span.cut', { title: target(same[0]) }, target(same[0])),
      h('span.cut.faint.wide', {}, same[0].host === '*' ? 'from any host' : `from ${same[0].host}`),
      h('span.faint.num.wide.changes', {}, 'Remove…'),
    );
  return h(
    'section.person',
    {},
    h(
      'header',
      {},
      h('h2.cut', { title: principal }, whoIs(principal)),
      h(
        'span.faint.cut.grow',
        {},
        user
          ? `authenticates with ${user.mechanisms.join(', ')}`
          : principal === 'User:*'
            ? ''
            : isGroup(principal)
              ? 'a group at the identity provider'
              : 'has no SCRAM password',
      ),
      found.obeyed && button('Add ACL…', () => addRule(principal, found.rules, me, look)),
      user && button('New password…', () => setPassword(user.name, found.users, look)),
      user && button('Remove…', () => removeUser(user.name, rules.length, me, look), '.risk'),
    ),
    [...lines(rules)].sort(([a], [b]) => (a < b ? -1 : 1)).map(line),
    !rules.length && found.obeyed && h('p.faint', {}, 'This user has no ACLs.'),
  );
}

function draw() {
  if (!found) return;
  $('add-user').disabled = !!found.denied;
  $('add-rule').disabled = !found.obeyed;
  if (found.denied)
    return redraw(
      $('people'),
      state({
        title: 'You are not authorized to see users and ACLs',
        text: 'You need the Describe permission on the cluster.',
      }),
    );
  const word = $('q').value.trim().toLowerCase();
  const rules = Map.groupBy(found.rules, (each) => each.principal);
  for (const { name } of found.users) if (!rules.has(`User:${name}`)) rules.set(`User:${name}`, []);
  const some = [...rules]
    .filter(([who, its]) =>
      [who, ...its.map(target)].some((text) => text.toLowerCase().includes(word)),
    )
    .sort(([a], [b]) => (a < b ? -1 : 1));
  redraw(
    $('people'),
    !found.obeyed &&
      h(
        'p.caveat',
        {},
        h('b', {}, 'ACLs are off.'),
        ' Every user may do everything until you set authorizer.class.name on every node.',
      ),
    some.slice(0, SHOWN_MAX).map(([who, its]) => person(who, its)),
    some.length > SHOWN_MAX &&
      h('p.pad.faint', {}, `${some.length - SHOWN_MAX} more. Use the filter to find them.`),
    !some.length &&
      state(
        word
          ? {
              title: `Nothing matches “${$('q').value}”`,
              text: 'The filter searches the principals and resources of ACLs.',
            }
          : {
              title: 'No users and no ACLs',
              text: 'Users authenticate with a password on listeners that use SCRAM. ACLs define their permissions.',
            },
      ),
  );
}

$('q').value = params.get('q') ?? '';
$('q').oninput = () => (remember({ q: $('q').value }), draw());
$('add-user').onclick = () => setPassword(null, found.users, look);
$('add-rule').onclick = () => addRule('', found.rules, me, look);
const look = watch('/api/access', 3000, (it) => {
  found = it;
  draw();
});
