/* A page keeps what its user was allowed to see, also in a hidden tab and in the back-forward cache. So it is emptied
   and loaded anew when that user has logged out, or when somebody else has logged in. */

const KEY = 'moldau-user';

function stored() {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}

const loadedFor = stored();
let named;

function startAnew() {
  document.body.style.display = 'none';
  location.reload();
}

/** Tells the browser's other pages who has logged in; null for nobody. */
export function announce(user) {
  try {
    if (user === null) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, user);
  } catch {
    /* Those pages learn it from the node instead. */
  }
}

/** Takes the user whom the node names. */
export function noteUser(user) {
  named ??= user;
  if (user !== named) startAnew();
}

/** A page that is frozen or in the cache misses the storage's event, so it also checks when it returns. */
export function leaveWithUser() {
  const check = () => stored() !== loadedFor && startAnew();
  addEventListener('storage', check);
  addEventListener('pageshow', check);
  document.addEventListener('visibilitychange', () => document.hidden || check());
}
