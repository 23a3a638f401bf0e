import { params } from './address.js';
import { root } from './dom.js';

/* Theme: the system's, until the reader chooses */
const setTheme = (t) => {
  if (t) root.dataset.theme = t;
  else delete root.dataset.theme;
  try {
    t ? localStorage.setItem('theme', t) : localStorage.removeItem('theme');
  } catch {
    /* private window */
  }
};
let saved;
try {
  saved = localStorage.getItem('theme');
} catch {
  /* private window */
}
if (params.get('theme') ?? saved) root.dataset.theme = params.get('theme') ?? saved;
export const flipTheme = () => {
  const dark = root.dataset.theme
    ? root.dataset.theme === 'dark'
    : matchMedia('(prefers-color-scheme: dark)').matches;
  setTheme(dark ? 'light' : 'dark');
};
