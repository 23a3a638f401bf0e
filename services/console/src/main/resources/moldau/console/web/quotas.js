/* The quotas of users, client ids and IP addresses. */
import { $, h } from './dom.js';
import { frame } from './shell.js';
import { watch } from './api.js';
import { params, remember } from './address.js';
import { moldau } from './commands.js';
import { state } from './talk.js';
import { redraw } from './rows.js';
import { KINDS, editQuota, idOf, shown, whoIs } from './quota-form.js';

const SHOWN_MAX = 200;
let found;

frame('quotas');

function row(quota) {
  const { entity, limits } = quota;
  const who = h('div.cut', { title: whoIs(entity) }, whoIs(entity));
  const summary = KINDS.filter((kind) => kind.key in limits)
    .map((kind) => `${kind.label} ${shown(kind, limits[kind.key])}`)
    .join(' · ');
  return h(
    'button.tr.is-link',
    { 'data-row': true, 'data-key': idOf(entity), onclick: () => editQuota(quota, found.quotas, look) },
    h('span', {}, who, h('div.thin.soft.under-name', {}, summary)),
    KINDS.map((kind) => h(`span.num.wide${kind.key in limits ? '' : '.faint'}`, {}, shown(kind, limits[kind.key]))),
  );
}

function content() {
  if (found.denied) {
    const text = 'You need the DescribeConfigs permission on the cluster.';
    return state({ title: 'You are not authorized to see quotas', text });
  }
  if (!found.quotas.length) {
    return state({
      title: 'No quotas',
      text: 'A quota limits how much one user, client id or IP address may use of each broker.',
      commands: [['Limit each client', moldau('quota set', null, 'client', '*', '--produce', '10MB')]],
    });
  }
  const word = $('q').value.trim().toLowerCase();
  const some = found.quotas
    .filter((each) => whoIs(each.entity).toLowerCase().includes(word))
    .sort((a, b) => (idOf(a.entity) < idOf(b.entity) ? -1 : 1));
  if (!some.length) {
    const text = 'The filter searches users, client ids and addresses.';
    return state({ title: `Nothing matches “${$('q').value}”`, text });
  }
  const more = some.length > SHOWN_MAX ? `${some.length - SHOWN_MAX} more. Use the filter to find them. ` : '';
  return [
    h('div.tr.th', {}, h('span', {}, 'Applies to'), KINDS.map((kind) => h('span.num.wide', {}, kind.label))),
    some.slice(0, SHOWN_MAX).map(row),
    h('p.pad.faint', {}, `${more}Of each kind, the most specific quota applies. A user’s precedes a client id’s.`),
  ];
}

function draw() {
  if (!found) return;
  $('add').disabled = !!found.denied;
  redraw($('quotas'), content());
}

$('q').value = params.get('q') ?? '';
$('q').oninput = () => {
  remember({ q: $('q').value });
  draw();
};
$('add').onclick = () => editQuota(null, found.quotas, look);
const look = watch('/api/quotas', 3000, (answer) => {
  found = answer;
  draw();
});
