/* Logging out takes a request to the node and a visit to the identity provider. Either can be slow or fail after the
   user has walked away, so all tabs are covered first, and stay covered. */
import { h, put } from './dom.js';
import { get, inTurn, post } from './api.js';
import { announce, beginLogout, isLoggingOut, onChangeOfUser, releasePage, startAnew } from './identity.js';

/**
 * A node whose authentication was turned off responds with these statuses, but so can a reverse proxy while the node is
 * down.
 */
const NO_ROUTE = [404, 405];

const notice = h('div', { role: 'alert' });
Object.assign(notice.style, { position: 'fixed', inset: 0, display: 'grid', placeContent: 'center', gap: '1rem' });

function cover(text, action) {
  put(notice, h('p', {}, text), action);
  if (notice.isConnected) return;
  for (const dialog of document.querySelectorAll('dialog[open]')) dialog.close();
  for (const each of document.body.children) each.style.display = 'none';
  document.body.append(notice);
  document.title = 'Moldau';
  // The page's shortcuts would show its data, or cancel the visit to the provider.
  addEventListener('keydown', (e) => e.stopImmediatePropagation(), true);
}

const retry = () => h('button.btn', { onclick: logOut }, 'Try again');

async function endSession() {
  try {
    return await inTurn(() => post('/api/logout', {}, { keepalive: true }));
  } catch (fault) {
    if (NO_ROUTE.includes(fault.status) && !(await get('/api/summary')).user) return { next: 'home' };
    throw fault;
  }
}

export async function logOut() {
  beginLogout();
  cover('Logging out…');
  try {
    const { next = 'login' } = await endSession();
    announce(null);
    cover('Logging out…', h('a.btn', { href: next }, 'Finish logging out'));
    location.href = next;
  } catch (fault) {
    releasePage();
    cover(`Logging out failed, and you may still be logged in. ${fault.message}.`, retry());
  }
}

/** Resumes a logout that was interrupted, and follows one that another tab begins. */
export function followLogout() {
  if (isLoggingOut()) logOut();
  onChangeOfUser(() => {
    if (!isLoggingOut() && notice.isConnected) startAnew();
    else if (isLoggingOut() && !notice.isConnected) cover('Logging out has not finished yet.', retry());
  });
}
