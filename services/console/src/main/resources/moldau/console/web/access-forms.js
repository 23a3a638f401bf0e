/* Users and rules are added and removed. A rule is said as a sentence before it counts. */
import { h } from './dom.js';
import { get, post } from './api.js';
import { moldau } from './commands.js';
import { command } from './talk.js';
import { change, choice, confirm, counted, input } from './change.js';

/** What can be done to each kind of thing, the usual first. */
const OPERATIONS = {
  topic: [
    'read',
    'write',
    'describe',
    'create',
    'delete',
    'alter',
    'describe-configs',
    'alter-configs',
    'all',
  ],
  group: ['read', 'describe', 'delete', 'describe-configs', 'alter-configs', 'all'],
  'transactional-id': ['write', 'describe', 'all'],
  cluster: [
    'describe',
    'alter',
    'create',
    'describe-configs',
    'alter-configs',
    'cluster-action',
    'idempotent-write',
    'all',
  ],
};
const PASSWORD_BYTES = 18;

export const isGroup = (principal) => principal.startsWith('Group:');
export function whoIs(principal) {
  if (principal === 'User:*') return 'All users';
  if (principal === 'Group:*') return 'Members of any group';
  return isGroup(principal) ? principal.replace(/^Group:/, 'Members of ') : principal.replace(/^User:/, '');
}
export const deed = (rules) =>
  `${rules[0].permission === 'deny' ? 'may not' : 'may'} ` +
  rules
    .map((each) => (each.operation === 'all' ? 'do anything to' : each.operation))
    .sort()
    .join(', ');
export function target({ resource, name, pattern }) {
  const kind = resource.replace('-', ' ');
  if (resource === 'cluster') return 'the cluster';
  if (pattern === 'prefixed') return `${kind}s that begin with ${name}`;
  return name === '*' ? `all ${kind}s` : `${kind} ${name}`;
}
const sentence = (rules) =>
  h(
    'p',
    {},
    h('b', {}, whoIs(rules[0].principal)),
    ` ${deed(rules)} `,
    h('b', {}, target(rules[0])),
    rules[0].host === '*' ? '.' : ` from ${rules[0].host}.`,
  );
const yours = (principal, me) =>
  (isGroup(principal) || ['User:*', `User:${me ?? 'ANONYMOUS'}`].includes(principal)) &&
  h(
    'div.loss',
    {},
    h(
      'p',
      {},
      h('b', {}, `This ACL also applies to you${isGroup(principal) ? ' if you are a member' : ''}.`),
      ' You may not be able to undo it.',
    ),
  );

function shell(verb, rules) {
  const [{ principal, resource, name, pattern, host, permission }] = rules;
  const called = pattern === 'prefixed' ? `${name}*` : name;
  // The command would take this name for a prefix.
  if (pattern === 'literal' && /.\*$/.test(name)) return null;
  return moldau(
    `acl ${verb}`,
    [principal, ...rules.map((each) => each.operation), resource, ...(resource === 'cluster' ? [] : [called])],
    ...(host === '*' ? [] : ['--host', host]),
    ...(permission === 'deny' ? ['--deny'] : []),
  );
}

const tick = (value, checked) =>
  h('label', {}, h('input.check', { type: 'checkbox', value, checked }), value);
const ticked = (box) => [...box.querySelectorAll(':checked')].map((each) => each.value);

export function addRule(principal, known, me, done) {
  const who = input({
      value: principal,
      placeholder: 'alice, Group:billing, or * for all users',
    }),
    permission = choice([
      ['allow', 'Allow'],
      ['deny', 'Deny (overrides every allow ACL)'],
    ]),
    resource = choice(Object.keys(OPERATIONS)),
    called = input({ placeholder: 'orders, orders* or *' }),
    host = input({ placeholder: 'any host' }),
    ticks = h('div.ticks', { role: 'group' });
  resource.oninput = () => {
    ticks.replaceChildren(...OPERATIONS[resource.value].map((each, i) => tick(each, i === 0)));
    called.disabled = resource.value === 'cluster';
  };
  resource.oninput();
  async function preview() {
    const user = who.value.trim(),
      name = called.disabled ? 'kafka-cluster' : called.value.trim(),
      isPrefix = /.\*$/.test(name);
    const operations = ticked(ticks);
    if (!user || !name || !operations.length) return {};
    const meant = (await get(`/api/principal?${new URLSearchParams({ typed: user })}`)).principal;
    const rules = operations.map((operation) => ({
      principal: meant,
      permission: permission.value,
      operation,
      resource: resource.value,
      name: isPrefix ? name.slice(0, -1) : name,
      pattern: isPrefix ? 'prefixed' : 'literal',
      host: host.value.trim() || '*',
    }));
    const denies = permission.value === 'deny';
    const isFirst = !known.some((each) => target(each) === target(rules[0]));
    const closes =
      'This is the resource’s first ACL. With allow.everyone.if.no.acl.found, all other users lose access.';
    return {
      shows: [
        sentence(rules),
        isFirst && h('p.faint', {}, closes),
        denies && isGroup(meant) && h('p.faint', {}, 'It also applies to tokens that do not list their groups.'),
        denies && yours(meant, me),
      ],
      shell: shell('grant', rules),
      risky: denies || (isFirst && called.disabled),
      run: async () => {
        const { warning } = await post('/api/rules', { rules });
        return `${counted(rules.length, 'ACL')} added${warning ? `, but ${warning}` : ''}`;
      },
    };
  }
  const fields = [
    ['Principal', who],
    ['Resource', resource],
    ['Name', called],
    ['Operations', ticks],
    ['Host', host],
    ['Permission', permission],
  ];
  change({ title: 'Add an ACL', fields, act: 'Add', preview, done });
}

export function removeRules(same, me, done) {
  const ticks = h(
    'div.ticks',
    { role: 'group' },
    same.map((each) => tick(each.operation, true)),
  );
  function preview() {
    const rules = same.filter((each) => ticked(ticks).includes(each.operation));
    if (!rules.length) return {};
    return {
      shows: [sentence(rules), yours(rules[0].principal, me)],
      shell: shell('revoke', rules),
      risky: true,
      run: () =>
        post('/api/rules/delete', { rules }).then(() => `${counted(rules.length, 'ACL')} removed`),
    };
  }
  change({
    title: 'Remove this ACL?',
    fields: same.length > 1 ? [['Remove', ticks]] : [],
    act: 'Remove',
    preview,
    done,
  });
}

/** For a new user if `known` is null. */
export function setPassword(known, users, done) {
  const random = btoa(
    String.fromCharCode(...crypto.getRandomValues(new Uint8Array(PASSWORD_BYTES))),
  );
  const who = input({ placeholder: 'alice' }),
    own = input({
      type: 'password',
      autocomplete: 'new-password',
      placeholder: 'leave empty for a random password',
    });
  function preview() {
    const name = known ?? who.value.trim(),
      password = own.value || random.replace(/[+/]/g, 'x');
    if (!name) return {};
    if (!known && users.some((each) => each.name === name)) throw new Error('This user already exists.');
    return {
      shows: [
        !own.value && [
          h('p.soft', {}, 'Copy the password now: it is not shown again.'),
          command('', password),
        ],
        known &&
          h(
            'div.loss',
            {},
            h('p', {}, 'Connections and console logins that use the old password end within seconds.'),
          ),
      ],
      risky: !!known,
      // A password that nobody chose has to be seen before it is gone.
      pauses: !own.value,
      run: () =>
        post('/api/users', { name, password, replace: !!known }).then(() => `The password of ${name} is saved`),
    };
  }
  change({
    title: known ? `A new password for ${known}` : 'Add a user',
    fields: [!known && ['Name', who], ['Password', own]].filter(Boolean),
    act: known ? 'Replace' : 'Add',
    preview,
    done,
  });
}

export const removeUser = (name, rules, me, done) =>
  confirm({
    title: `Remove ${name}?`,
    lead: 'The user loses the password, and with it all connections, console logins and delegation tokens.',
    shows: [
      rules > 0 && h('p.soft', {}, 'The allow ACLs of this user are deleted too. Deny ACLs remain.'),
      yours(`User:${name}`, me),
    ],
    shell: moldau('user rm', name),
    act: 'Remove',
    done,
    run: () =>
      post('/api/users/delete', { name }).then(({ keptAcls }) =>
        keptAcls
          ? `User ${name} was removed. ${counted(keptAcls, 'ACL remains', 'ACLs remain')}, because a resource without ACLs may be open to everybody here.`
          : `User ${name} was removed`,
      ),
  });
