/* Charts over time. A course is {from, stepMs, ...series}; a negative value was not measured. */
import { h, put, s } from './dom.js';
import { fmt } from './format.js';
import { paths, straight, stretches } from './charts.js';
import { onClock } from './zone.js';

const TICKS_S = [10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200];
const TICKS_MS = [...TICKS_S, ...[1, 2, 4, 7, 14].map((days) => days * 86400)].map((n) => n * 1e3);
const DRAG_PX = 6;

/** Round times under a chart of `count` points. */
export function timeAxis({ from, stepMs }, count, width, y) {
  const span = (count - 1) * stepMs,
    every = TICKS_MS.find((ms) => (ms / span) * width >= 84) ?? TICKS_MS.at(-1);
  const labels = [];
  for (let wall = Math.ceil(onClock(from) / every) * every; ; wall += every) {
    // The clock may be set forward or back within the chart.
    const near = wall - (onClock(from) - from),
      at = wall - (onClock(near) - near),
      x = ((at - from) / span) * width;
    if (!(x <= width - 30)) break;
    const text = wall % 864e5 ? fmt.clock(at).slice(0, every < 60e3 ? 8 : 5) : fmt.day(at);
    if (x >= 30) labels.push(s('text', { x, y, 'text-anchor': 'middle' }, text));
  }
  return s('g', { class: 'axis' }, labels);
}

/** A series of `course`, with what the node remembers in its gaps: a page measures only while it is looked at. */
export const filled = (course, key, past) =>
  course[key].map((v, i) =>
    v >= 0 || !past
      ? v
      : (past[key][Math.floor((course.from + i * course.stepMs - past.from) / past.stepMs)] ?? -1),
  );

/** Shades the stretches in which nothing was measured. */
export function gaps(values, x, top, bottom) {
  const holes = stretches(
    values.map((v) => (v < 0 ? 0 : -1)),
    (i) => i,
    () => 0,
  );
  return holes.map((hole) => {
    const left = x(Math.max(0, hole[0][0] - 0.5)),
      width = x(Math.min(values.length - 1, hole.at(-1)[0] + 0.5)) - left;
    return s(
      'g',
      { class: 'gap' },
      s('rect', { x: left, y: top, width, height: bottom - top }),
      width > 110 &&
        s('text', { x: left + width / 2, y: top + (bottom - top) * 0.3 }, 'not measured'),
    );
  });
}

/**
 * Lets a chart be read and zoomed: point or ← → for figures, drag or Shift ← → and Enter to zoom.
 * `chosen` is told the time of a click or of Enter; without it they zoom in there. Returns a function that takes
 * the picture, its course, how many points it has, and the lines [what, figure] to say of a point.
 */
export function explorable(box, range, label, chosen) {
  const picture = h('div'),
    cross = h('div.cursor', { hidden: true }),
    tip = h('div.tip', { hidden: true, role: 'status' });
  let course,
    count = 0,
    tell,
    at = null,
    anchor = null,
    pressedX = null;
  const timeOf = (i) => course.from + i * course.stepMs;
  const within = (i) => Math.max(0, Math.min(count - 1, i));
  const indexOf = (e) =>
    within(
      Math.round(((e.clientX - box.getBoundingClientRect().left) / box.clientWidth) * (count - 1)),
    );

  function show() {
    cross.hidden = tip.hidden = at === null || !count;
    if (cross.hidden) return;
    at = within(at);
    const x = (i) => (i / Math.max(1, count - 1)) * box.clientWidth,
      [first, last] = [Math.min(at, anchor ?? at), Math.max(at, anchor ?? at)];
    cross.style.left = `${x(first)}px`;
    cross.style.width = `${x(last) - x(first)}px`;
    put(
      tip,
      h('div.faint', {}, fmt.between(timeOf(first), timeOf(last + 1))),
      first === last &&
        tell(at).map(([what, figure]) =>
          h('div.row', {}, what, h('span.grow'), h('b', {}, figure)),
        ),
    );
    const beside = x(at) > box.clientWidth / 2 ? x(at) - tip.offsetWidth - 12 : x(at) + 12;
    tip.style.left = `${Math.max(0, Math.min(box.clientWidth - tip.offsetWidth, beside))}px`;
  }
  function act() {
    const [first, last] = [Math.min(at, anchor ?? at), Math.max(at, anchor ?? at)],
      around = (count * course.stepMs) / 12;
    if (first < last) range.zoom(timeOf(first), timeOf(last + 1));
    else if (chosen) chosen(timeOf(at + 1));
    else range.zoom(timeOf(at + 0.5) - around, timeOf(at + 0.5) + around);
    leave();
  }
  function leave() {
    at = anchor = pressedX = null;
    show();
  }

  box.onpointerdown = (e) => {
    if (e.button || !count) return;
    pressedX = e.clientX;
    at = anchor = indexOf(e);
    show();
  };
  box.onpointermove = (e) => {
    at = indexOf(e);
    show();
  };
  box.onpointerleave = (e) => pressedX === null && e.pointerType !== 'touch' && leave();
  box.onpointercancel = box.onblur = () => pressedX === null && leave();
  addEventListener('pointercancel', () => pressedX !== null && leave());
  // A drag may end anywhere.
  addEventListener('pointerup', (e) => {
    if (pressedX === null) return;
    const isDrag = Math.abs(e.clientX - pressedX) > DRAG_PX;
    at = indexOf(e);
    pressedX = null;
    if (!isDrag) anchor = null;
    // A finger has no other way to point.
    if (isDrag || e.pointerType !== 'touch') act();
  });
  box.onkeydown = (e) => {
    if (!count) return;
    const move = {
      ArrowLeft: -1,
      ArrowRight: 1,
      PageUp: -10,
      PageDown: 10,
      Home: -count,
      End: count,
    }[e.key];
    if (e.key === 'Escape') leave();
    if (e.key === 'Enter' && at !== null) act();
    if (!move || e.altKey || e.metaKey) return;
    e.preventDefault();
    anchor = e.shiftKey ? (anchor ?? at ?? count - 1) : null;
    at = within((at ?? count) + move);
    show();
  };
  box.tabIndex = 0;
  box.setAttribute('role', 'group');
  box.setAttribute('aria-label', `${label}. Use the arrow keys to read values, and Shift with Enter to zoom.`);
  put(box, picture, cross, tip);
  return (drawn, shown, points, told) => {
    [course, count, tell] = [shown, points, told];
    put(picture, drawn);
    show();
  };
}

/** The least round figure that is not below `most`. */
export function ceiling(most, isTime) {
  const round =
    isTime && most > 10e3 && TICKS_MS.find((ms) => ms >= most && ms !== 30e3 && ms !== 9e5);
  const unit = 10 ** Math.floor(Math.log10(most));
  return round || [1, 2, 3, 4, 6, 8, 10].map((n) => n * unit).find((n) => n >= most);
}

/**
 * A chart of lines on one scale; `floor` fills the height at least, so that small noise looks small. Returns a
 * function that takes a course, its lines {label, values, tone}, and a series that says when the node measured.
 */
export function lineChart(box, range, { label, format, floor = 1, height = 150, isTime = false }) {
  const show = explorable(box, range, label);
  let last;
  function draw() {
    const width = box.clientWidth;
    if (!width || !last) return;
    const [course, lines, measured = lines[0].values] = last;
    const count = measured.length,
      low = height - 20,
      most = Math.max(-1, ...lines.flatMap((line) => line.values)),
      top = ceiling(Math.max(most, floor), isTime);
    const x = (i) => (i / Math.max(1, count - 1)) * width,
      y = (v) => low - (v / top) * (low - 16);
    const figure = (v) => (v < 0 ? '–' : format(v));
    const picture = s(
      'svg',
      { height, role: 'img', 'aria-label': `${label}: ${figure(most)} at most` },
      gaps(measured, x, 16, low),
      s(
        'g',
        { class: 'axis' },
        [0, top / 2, top].map((v) => s('line', { x1: 0, x2: width, y1: y(v), y2: y(v) })),
      ),
      timeAxis(course, count, width, height - 3),
      lines.map(({ values, tone = 'var(--c1)' }, i) => {
        const { line, area } = paths(stretches(values, x, y), low, straight);
        return s(
          'g',
          { '--tone': tone },
          i === 0 && s('path', { class: 'fillt', d: area }),
          s('path', { class: 'linet', d: line }),
        );
      }),
      s(
        'g',
        { class: 'axis scale' },
        [top / 2, top].map((v) => s('text', { x: 0, y: y(v) - 4 }, format(v))),
      ),
    );
    show(picture, course, count, (i) =>
      measured[i] < 0
        ? [['Not measured']]
        : lines.map((line) => [line.label, figure(line.values[i])]),
    );
  }
  new ResizeObserver(draw).observe(box);
  return (...given) => {
    last = given;
    draw();
  };
}
