import { h, make, put, root } from './dom.js';

/** Any number of rows, forty in the page: only what can be seen exists. */
export function virtual(box, { count, row, head, draw, label }) {
  const space = h('div.space', { role: 'rowgroup' }),
    top = 32;
  head.setAttribute('role', 'row');
  for (const cell of head.children) cell.setAttribute('role', 'columnheader');
  put(box, head, space);
  box.classList.add('virtual');
  make(box, { role: 'grid', tabindex: 0, 'aria-label': label }, []);
  let total = count,
    shown = new Map(),
    paintedSize;
  const size = () => `${box.clientWidth} ${box.clientHeight}`;
  const paint = (force) => {
    const high = parseFloat(getComputedStyle(root).getPropertyValue('--row')) || row;
    space.style.height = `${total * high}px`;
    box.setAttribute('aria-rowcount', total + 1);
    const from = Math.max(0, Math.floor(box.scrollTop / high) - 8),
      to = Math.min(total, Math.ceil((box.scrollTop + box.clientHeight) / high) + 8);
    if (force) {
      paintedSize = size();
      put(space);
      shown.clear();
    }
    for (const [i, node] of shown)
      if (i < from || i >= to) {
        node.remove();
        shown.delete(i);
      }
    for (let i = from; i < to; i++)
      if (!shown.has(i)) {
        const node = draw(i);
        node.style.transform = `translateY(${i * high}px)`;
        node.setAttribute('role', 'row');
        node.setAttribute('aria-rowindex', i + 2);
        node.id = `row${i}`;
        for (const cell of node.children) cell.setAttribute('role', 'gridcell');
        shown.set(i, node);
        space.append(node);
      }
  };
  box.addEventListener('scroll', () => paint(false), { passive: true });
  new ResizeObserver(() => size() !== paintedSize && paint(true)).observe(box);
  return {
    update(n) {
      total = n;
      paint(true);
    },
    reach(i) {
      const high = parseFloat(getComputedStyle(root).getPropertyValue('--row'));
      if (i * high < box.scrollTop) box.scrollTop = i * high;
      else if (top + (i + 1) * high > box.scrollTop + box.clientHeight)
        box.scrollTop = top + (i + 1) * high - box.clientHeight;
      box.setAttribute('aria-activedescendant', `row${i}`);
    },
  };
}

export const bones = (rows, cols) =>
  Array.from({ length: rows }, (_, r) =>
    h(
      'div.tr',
      { 'aria-hidden': 'true' },
      Array.from({ length: cols }, (_, c) => {
        const b = h('span.bone');
        b.style.width = `${c ? 34 + ((r * 7 + c * 13) % 30) : 40 + ((r * 17) % 45)}%`;
        return b;
      }),
    ),
  );
