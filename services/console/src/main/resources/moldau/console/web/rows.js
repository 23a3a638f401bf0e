/* Lists whose rows are acted on. `data-key` names what keeps the focus when a list is drawn anew; j and k walk
   over what has `data-row`. */
import { put } from './dom.js';

export const refocus = (key) =>
  key && document.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus({ preventScroll: true });

export function redraw(box, ...kids) {
  const key = box.contains(document.activeElement) && document.activeElement.dataset.key;
  put(box, ...kids);
  refocus(key);
}

addEventListener('keydown', (e) => {
  if (e.ctrlKey || e.metaKey || e.altKey || e.target.closest('dialog, select')) return;
  const isFromFilter = e.target.matches('[data-filter]') && e.key === 'ArrowDown';
  const arrows = e.target.matches('[data-row]') ? { ArrowDown: 1, ArrowUp: -1 } : {};
  const step = isFromFilter ? 1 : e.target.matches('input') ? 0 : { j: 1, k: -1, ...arrows }[e.key];
  if (!step) return;
  const side = step > 0 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
  const next = [...document.querySelectorAll('[data-row]')]
    .filter((each) => e.target.compareDocumentPosition(each) & side)
    .at(step > 0 ? 0 : -1);
  if (!next) return;
  e.preventDefault();
  next.focus();
});
