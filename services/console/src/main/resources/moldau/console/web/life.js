/* The whole life of a topic as a slider: how much came when. Its handle is the newest record shown. */
import { $, h, put, s } from './dom.js';
import { fmt, wholeNumber } from './format.js';
import { get } from './api.js';
import { params, remember } from './address.js';

const HEIGHT = 44;

/** `moved` is told the time up to which records are wanted, null for the newest. */
export function life(path, moved) {
  let it = { first: 0, stepMs: 1, counts: [] },
    to = 0;
  const pointer = h('input', {
    type: 'range',
    min: 0,
    step: 0.25,
    'aria-label': 'Newest record shown',
  });
  const timeOf = (place) => it.first + place * it.stepMs;
  const isNewest = () => to >= it.counts.length;

  function draw() {
    const box = $('slider'),
      width = box.clientWidth,
      count = it.counts.length;
    if (!width || !count) return;
    const step = width / count,
      most = Math.max(...it.counts, 1),
      x = to * step;
    const bar = (n, i) => {
      const high = (n / most) * (HEIGHT - 4);
      return s('rect', {
        x: (i * step).toFixed(2),
        width: Math.max(1, step - 1.2).toFixed(2),
        y: (HEIGHT - high).toFixed(1),
        height: high.toFixed(1),
        class: i >= to ? 'later' : null,
      });
    };
    const label = (i) =>
      i === 4
        ? 'now'
        : count * it.stepMs > 2 * 864e5
          ? fmt.day(timeOf((i / 4) * count))
          : fmt.clock(timeOf((i / 4) * count)).slice(0, 5);
    put(
      box,
      s(
        'svg',
        { height: HEIGHT + 16, width: '100%', 'aria-hidden': 'true' },
        it.counts.map(bar),
        s('line', { class: 'ground', x1: 0, x2: width, y1: HEIGHT, y2: HEIGHT }),
        s(
          'g',
          { class: 'axis' },
          [0, 1, 2, 3, 4].map((i) =>
            s(
              'text',
              {
                x: (i / 4) * width,
                y: HEIGHT + 14,
                'text-anchor': ['start', 'middle', 'middle', 'middle', 'end'][i],
              },
              label(i),
            ),
          ),
        ),
        s('line', { class: 'grip', x1: x, x2: x, y1: 0, y2: HEIGHT }),
        s('circle', { class: 'grip', cx: x, cy: HEIGHT, r: 5 }),
      ),
      pointer,
    );
    const offset = wholeNumber(params.get('offset') ?? '');
    const newest = offset === null ? 'Newest records' : `Records up to offset ${fmt.int(BigInt(offset))}`;
    $('when').textContent = isNewest()
      ? newest
      : `Records up to ${fmt.day(timeOf(to))}, ${fmt.clock(timeOf(to))}`;
    pointer.setAttribute('aria-valuetext', $('when').textContent);
    const sum = it.counts.reduce((a, b) => a + b, 0);
    $('life').textContent = `${fmt.recordCount(sum)} in ${fmt.span((count * it.stepMs) / 1000)}`;
  }

  let wait;
  pointer.oninput = () => {
    to = Number(pointer.value);
    remember({ at: isNewest() ? '' : fmt.iso(timeOf(to)) });
    draw();
    clearTimeout(wait);
    wait = setTimeout(() => moved(isNewest() ? null : timeOf(to)), 150);
  };
  new ResizeObserver(draw).observe($('slider'));
  const load = async () => {
    const wasNewest = isNewest(),
      at = timeOf(to);
    it = await get(path);
    const asked = Date.parse(params.get('at'));
    to = asked
      ? (asked - it.first) / it.stepMs
      : wasNewest
        ? it.counts.length
        : (at - it.first) / it.stepMs;
    to = Math.max(0, Math.min(it.counts.length, to));
    pointer.max = it.counts.length;
    pointer.value = to;
    draw();
  };
  load().catch((fault) => ($('life').textContent = fault.message));
  return {
    load,
    draw,
    isNewest,
    newest() {
      to = it.counts.length;
      pointer.value = to;
      remember({ at: '' });
      draw();
    },
  };
}
