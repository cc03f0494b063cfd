// The targets of a poster that takes taps. They keep a tap as the focus, which needs no script; element/early-tap.ts reads it.

import { type Mark, type Matrix, n, path } from '../../ui/graphics/marks.js';
import { MIN_DISTANCE } from '../../views/ring/geometry/geometry.js';

/** It draws nothing, and is moved with the marks of its server. */
type Target = Mark & { server: number; radius: number };

export const tapTarget = (server: number, matrix: Matrix, radius: number): Target => ({
  ...path('', { matrix }),
  server,
  radius: Math.min(radius + 8, MIN_DISTANCE / 2),
});

/** Adds the targets among `marks` to the SVG of those marks. They are no Tab stops, and are hidden from screen readers. */
export function withTapTargets(svg: string, marks: Mark[]): string {
  const circles = marks
    .filter((mark): mark is Target => 'server' in mark)
    .map(
      ({ server, radius, matrix: [, , , , x, y] }) =>
        `<circle data-tap="${server}" tabindex="-1" aria-hidden="true" cx="${n(x)}" cy="${n(y)}" r="${radius}" fill="none"/>`,
    );
  return svg.replace(/<\/svg>$/, `${circles.join('')}$&`);
}
