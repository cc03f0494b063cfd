// Hit testing for the view: finds the server at a point, and the servers that a drawn loop or line separates.

import type { Geometry, Point } from '../geometry/geometry.js';

/** The server at or near a point. */
export function serverAt({ places, radius }: Geometry, point: Point): number | null {
  return [...places].find(([, { x, y }]) => Math.hypot(x - point.x, y - point.y) <= radius + 12)?.[0] ?? null;
}

/** The servers inside a closed loop, or on one side of a line. `null` if the stroke separates nothing. */
export function findSeparatedServers(stroke: Point[], places: ReadonlyMap<number, Point>): number[] | null {
  const first = stroke[0];
  const last = stroke.at(-1);
  if (!first || !last || stroke.length < 3) return null;
  let length = 0;
  for (let i = 1; i < stroke.length; i++) {
    const p = stroke[i] as Point;
    const q = stroke[i - 1] as Point;
    length += Math.hypot(p.x - q.x, p.y - q.y);
  }
  if (length < 40) return null;
  const straight = Math.hypot(last.x - first.x, last.y - first.y) / length > 0.75;
  const inside = straight ? (p: Point) => sideOfLine(first, last, p) > 0 : (p: Point) => isInPolygon(stroke, p);
  const group = [...places].flatMap(([id, place]) => (inside(place) ? [id] : []));
  return group.length === 0 || group.length === places.size ? null : group;
}

function sideOfLine(a: Point, b: Point, p: Point): number {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
}

function isInPolygon(polygon: Point[], p: Point): boolean {
  let inside = false;
  for (let i = 0, j = polygon.length - 1; i < polygon.length; j = i++) {
    const a = polygon[i] as Point;
    const b = polygon[j] as Point;
    if (a.y > p.y !== b.y > p.y && p.x < ((b.x - a.x) * (p.y - a.y)) / (b.y - a.y) + a.x) inside = !inside;
  }
  return inside;
}
