import { s } from './dom.js';

/** The stretches of a series that were measured, as points; a negative value is a gap. */
export function stretches(values, x, y) {
  const all = [];
  values.forEach((v, i) => {
    if (v < 0) return;
    if (i === 0 || values[i - 1] < 0) all.push([]);
    all.at(-1).push([x(i), y(v)]);
  });
  return all;
}

/** The paths of a series: its line, and the area between the line and `ground`. */
export function paths(parts, ground, through = smooth) {
  return {
    line: parts.map(through).join(''),
    area: parts.map((p) => `${through(p)}L${p.at(-1)[0]} ${ground}L${p[0][0]} ${ground}Z`).join(''),
  };
}

/** floor: the value that fills the height at least, so that small noise looks small */
export function spark(values, { w = 72, h: height = 20, tone, fill = true, floor = 1e-9 } = {}) {
  const top = Math.max(...values, floor),
    n = values.length - 1;
  const x = (i) => (i / n) * w,
    y = (v) => height - 1 - (v / top) * (height - 3);
  const { line, area } = paths(stretches(values, x, y), height);
  return s(
    'svg',
    {
      class: 'spark',
      width: w,
      height,
      viewBox: `0 0 ${w} ${height}`,
      '--tone': tone,
      'aria-hidden': 'true',
    },
    fill && s('path', { class: 'under', d: area }),
    s('path', { d: line }),
  );
}

/** A point by itself is to be seen, too. */
const begin = (points) => `M${points[0].join(' ')}${points.length > 1 ? '' : 'm-2 0h4'}`;

/** A line that claims nothing between its points. */
export const straight = (points) =>
  begin(points) +
  points
    .slice(1)
    .map(([x, y]) => `L${x.toFixed(1)} ${y.toFixed(1)}`)
    .join('');

/** A smooth line through points, without overshoot. */
export function smooth(points) {
  let d = begin(points);
  for (let i = 1; i < points.length; i++) {
    const [x0, y0] = points[i - 1],
      [x1, y1] = points[i],
      mid = (x0 + x1) / 2;
    d += `C${mid.toFixed(1)} ${y0.toFixed(1)} ${mid.toFixed(1)} ${y1.toFixed(1)} ${x1.toFixed(1)} ${y1.toFixed(1)}`;
  }
  return d;
}
