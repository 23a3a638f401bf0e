import { $, h, mark, put } from './dom.js';
import { params } from './address.js';
import { get, post } from './api.js';
import { announce, hasAskedToLogOut } from './identity.js';
import './theme.js';

const WENT_ON_KEY = 'moldau-went-on';
const BOUNCE_MS = 5000;

/** The page that was asked for, with its query; never one of another site. */
function wanted() {
  const to = params.get('to') ?? '';
  return /^[a-z0-9-]{1,64}(\.html)?(\?[!-~]{0,2000})?$/.test(to) ? to : 'home';
}

const wrong = h('p.bad', { id: 'wrong', role: 'alert' });
const ways = h('div.ways');

function complain(fault) {
  wrong.textContent = `${fault.message}.`;
}

function enter(user, to) {
  announce(user);
  location.replace(`./${to}`);
}

function providerButton() {
  const begin = async () => {
    wrong.textContent = '';
    try {
      const { next } = await post('/api/login/begin', { to: wanted() });
      // The provider may have missed the logout, and would then let the next person in as the last one.
      location.href = hasAskedToLogOut() ? `${next}&prompt=login` : next;
    } catch (fault) {
      complain(fault);
    }
  };
  return h('button.btn.main-act', { id: 'sso', onclick: begin }, 'Log in with single sign-on');
}

function passwordForm(isOnlyWay) {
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
  const go = h(isOnlyWay ? 'button.btn.main-act' : 'button.btn', { type: 'submit' }, 'Log in');
  const send = async (e) => {
    e.preventDefault();
    go.disabled = true;
    wrong.textContent = '';
    try {
      await post('/api/login', { user: user.value, password: password.value });
      enter(user.value, wanted());
    } catch (fault) {
      complain(fault);
      go.disabled = false;
      password.select();
    }
  };
  return h(
    'form',
    { onsubmit: send },
    h('p.soft', {}, `${isOnlyWay ? 'Use' : 'Or use'} your Kafka user name and password.`),
    h('label', { for: 'user' }, 'User'),
    user,
    h('label', { for: 'password' }, 'Password'),
    password,
    go,
  );
}

/** The identity provider has led the browser back here, with a code or an error. */
async function finish() {
  const response = Object.fromEntries(params);
  history.replaceState(null, '', 'login');
  put(ways, h('p.soft', { role: 'status' }, 'Logging in…'));
  const { user, to } = await post('/api/login/finish', response);
  enter(user, to);
}

/** A page that sends the browser back here at once does need a new login. */
function mayGoOn() {
  try {
    const lastMs = Number(sessionStorage.getItem(WENT_ON_KEY));
    sessionStorage.setItem(WENT_ON_KEY, Date.now());
    return Date.now() - lastMs > BOUNCE_MS;
  } catch {
    return false;
  }
}

async function offer() {
  // A node that does not respond now may be back by the time a password is typed.
  const { singleSignOn, password, loggedIn } = await get('/api/login').catch((fault) => {
    complain(fault);
    return { password: true };
  });
  // A link from another site comes without the cookie, and so leads here. This page's own requests have it.
  if (loggedIn && params.has('to') && !hasAskedToLogOut() && mayGoOn()) {
    location.replace(`./${wanted()}`);
    return;
  }
  put(ways);
  if (singleSignOn) ways.append(providerButton());
  if (password) ways.append(passwordForm(!singleSignOn));
  if (!singleSignOn && !password)
    wrong.textContent = 'This node accepts only tokens. Its operator must set up single sign-on for the console.';
  ways.querySelector('button.main-act#sso, input')?.focus();
}

$('main').append(
  h('div.brand', {}, mark(), 'Moldau'),
  h('h1', {}, 'Log in to the web console'),
  h('p.soft', {}, 'You have the same permissions here as with any Kafka client.'),
  ways,
  wrong,
);
if (params.has('state')) {
  finish().catch((fault) => {
    complain(fault);
    offer();
  });
} else offer();
