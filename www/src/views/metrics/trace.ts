import type { ScaleLinear } from 'd3-scale';
import { line } from 'd3-shape';
import { n } from '../../ui/graphics/marks.js';
import type { Points } from './charts.js';

type Scale = ScaleLinear<number, number>;

/** The path of a line; where a window has measured nothing it is interrupted. */
export function trace(points: Points, windowMs: number, x: Scale, y: Scale): string {
  const path = line<Points[number]>(
    ([time]) => x(time),
    ([, value]) => y(value),
  ).digits(1);
  // A path of a single point could not be seen.
  const dash = ([time, value]: Points[number]) => `M${n(x(time) - 1)},${n(y(value))}h2`;
  return stretches(points, windowMs)
    .map((part) => (part.length === 1 ? part.map(dash) : path(part)))
    .join('');
}

function stretches(points: Points, windowMs: number): Points[number][][] {
  const parts: Points[number][][] = [];
  for (const [i, point] of points.entries()) {
    const before = points[i - 1];
    if (before && point[0] - before[0] <= windowMs * 1.5) parts.at(-1)?.push(point);
    else parts.push([point]);
  }
  return parts;
}
