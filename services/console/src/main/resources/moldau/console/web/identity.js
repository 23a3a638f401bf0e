/* A page keeps what its user was allowed to see, also in a hidden tab and in the back-forward cache. So it is emptied
   and loaded anew when that user has logged out, or when somebody else has logged in. */

const KEY = 'moldau-user';
/** Its value is `begun` or `done` from the click on "Log out" until the next login. */
const LOGOUT_KEY = 'moldau-logout';

function stored(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function store(key, value) {
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    /* Without local storage, other tabs learn of a change of user from the node's responses. */
  }
}

const loadedFor = stored(KEY);
let named;
/** The page that logs out must go nowhere else, because that would cancel its visit to the identity provider. */
let isPageHeld = false;

export function beginLogout() {
  isPageHeld = true;
  store(LOGOUT_KEY, 'begun');
}

export const releasePage = () => (isPageHeld = false);
export const isLoggingOut = () => isPageHeld || stored(LOGOUT_KEY) === 'begun';
export const hasAskedToLogOut = () => stored(LOGOUT_KEY) !== null;

export function startAnew() {
  if (isPageHeld) return;
  document.body.style.display = 'none';
  location.reload();
}

/** Goes to the login page after the session has ended. The user returns to this page after logging in. */
export function askToLogIn() {
  if (!isLoggingOut()) location.href = `login?to=${encodeURIComponent(location.pathname.slice(1) + location.search)}`;
}

/** Tells the browser's other pages who has logged in; null for nobody. */
export function announce(user) {
  store(LOGOUT_KEY, user === null ? 'done' : null);
  store(KEY, user);
}

/** Reloads the page if the node reports a different user than it did before. */
export function noteUser(user) {
  named ??= user;
  if (user !== named) startAnew();
}

/** A page that is frozen or in the cache misses the storage's event, so it also checks when it returns. */
export function onChangeOfUser(check) {
  addEventListener('storage', check);
  addEventListener('pageshow', check);
  document.addEventListener('visibilitychange', () => document.hidden || check());
}

export function leaveWithUser() {
  addEventListener('pagehide', releasePage);
  onChangeOfUser(() => stored(KEY) !== loadedFor && startAnew());
}
