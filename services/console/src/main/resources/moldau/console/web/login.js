import { $, h, mark } from './dom.js';
import { params } from './address.js';
import { post } from './api.js';
import { announce } from './identity.js';
import './theme.js';

/** The page that was asked for; never one of another site. */
function wanted() {
  const to = new URL(params.get('to') || 'home', location.href);
  return to.origin === location.origin ? to.href : 'home';
}

const user = h('input.field', {
  id: 'user',
  name: 'username',
  autocomplete: 'username',
  autocapitalize: 'none',
  spellcheck: 'false',
  required: true,
});
const password = h('input.field', {
  id: 'password',
  name: 'password',
  type: 'password',
  autocomplete: 'current-password',
  required: true,
});
const wrong = h('p.bad', { id: 'wrong', role: 'alert' });
const go = h('button.btn.main-act', { type: 'submit' }, 'Log in');

async function enter(e) {
  e.preventDefault();
  go.disabled = true;
  wrong.textContent = '';
  try {
    await post('/api/login', { user: user.value, password: password.value });
    announce(user.value);
    location.replace(wanted());
  } catch (fault) {
    wrong.textContent = `${fault.message}.`;
    go.disabled = false;
    password.select();
  }
}

$('main').append(
  h('div.brand', {}, mark(), 'Moldau'),
  h('h1', {}, 'Log in to the web console'),
  h(
    'p.soft',
    {},
    'Use your Kafka user name and password. You have the same permissions here as with any Kafka client.',
  ),
  h(
    'form',
    { onsubmit: enter },
    h('label', { for: 'user' }, 'User'),
    user,
    h('label', { for: 'password' }, 'Password'),
    password,
    wrong,
    go,
  ),
);
user.focus();
