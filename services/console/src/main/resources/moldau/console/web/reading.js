/* How the keys and values of a topic are read. The browser remembers the choice for each topic, and the page's address
   holds it too, so that a link shows the same. */
import { h } from './dom.js';
import { params, remember } from './address.js';

const CHOICES = {
  auto: 'automatic',
  text: 'text',
  json: 'JSON',
  schema: 'schema',
  integer: 'integer',
  uuid: 'UUID',
  bytes: 'bytes',
};
const PARTS = { keyAs: 'Key', valueAs: 'Value' };
const storageKey = (part) => `${part}:${params.get('topic')}`;

function stored(part) {
  try {
    return localStorage.getItem(storageKey(part));
  } catch {
    return null;
  }
}

const initial = (part) => [params.get(part), stored(part)].find((each) => Object.hasOwn(CHOICES, each)) ?? 'auto';
/** The parameters `keyAs` and `valueAs` of a request. */
export const reading = { keyAs: initial('keyAs'), valueAs: initial('valueAs') };
const showInAddress = (part) => remember({ [part]: reading[part] === 'auto' ? '' : reading[part] });

/** The label of the format chosen for keys or values; false if each record determines its own format. */
export const chosenFor = (part) => !['auto', 'schema'].includes(reading[part]) && CHOICES[reading[part]];

/** The options by which `moldau consume` reads in the same way. */
export const readingOptions = () =>
  Object.keys(PARTS)
    .filter((part) => reading[part] !== 'auto')
    .flatMap((part) => [`--${part.replace('As', '-as')}`, reading[part]]);

function choose(part, choice) {
  reading[part] = choice;
  showInAddress(part);
  try {
    if (choice === 'auto') localStorage.removeItem(storageKey(part));
    else localStorage.setItem(storageKey(part), choice);
  } catch {
    /* The browser stores nothing, so the choice lasts as long as the page's address. */
  }
}

/** `changed` is called after each choice. */
export function readingControls(changed) {
  return Object.entries(PARTS).map(([part, label]) => {
    showInAddress(part);
    const option = ([value, text]) => h('option', { value, selected: value === reading[part] }, `${label}: ${text}`);
    const onchange = (event) => {
      choose(part, event.target.value);
      changed();
    };
    return h('select.btn.read-as', { 'aria-label': 'Read as', onchange }, Object.entries(CHOICES).map(option));
  });
}
