import type { Point } from './geometry.js';

export type Wall = readonly [from: Point, to: Point];

export interface Partition {
  /** Empty if there is no partition, or if its sides alternate on the ring. Then the cut links are drawn instead. */
  walls: readonly Wall[];
  /** The position of the partition's label; `null` if there is no partition. */
  label: Point | null;
}

/** How far a wall reaches beyond the link between two neighbours. */
const OVERHANG = 14;

export function between(start: Point, end: Point, fraction: number): Point {
  return { x: start.x + (end.x - start.x) * fraction, y: start.y + (end.y - start.y) * fraction };
}

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const middleOf = (points: readonly Point[]): Point =>
  points.reduce((middle, point, i) => between(middle, point, 1 / (i + 1)));

/**
 * Walls between the sides of a partition. They meet inside the ring and end at its edge, because the labels are outside.
 * `places` are in the order of the ring.
 */
export function layOutPartition(places: ReadonlyMap<number, Point>, groups: readonly (readonly number[])[]): Partition {
  if (groups.length < 2) return { walls: [], label: null };
  const ids = [...places.keys()];
  const points = [...places.values()];
  const sides = ids.map((id) => groups.find((group) => group.includes(id)));
  const gaps = points.flatMap((point, i) => {
    const next = (i + 1) % points.length;
    return sides[i] === sides[next] ? [] : [between(point, points[next] as Point, 0.5)];
  });
  const center = middleOf(points);
  if (gaps.length > groups.length) return { walls: [], label: center };
  if (points.length === 2) {
    const end = (dy: number) => ({ x: center.x, y: center.y + dy });
    return { walls: [[end(-3 * OVERHANG), end(3 * OVERHANG)]], label: end(-3 * OVERHANG) };
  }
  // On a flat ring, a straight wall would touch a server that is alone.
  const hub = between(middleOf(gaps), center, groups.some(({ length }) => length === 1) ? 0.3 : 0);
  const room = (at: Point) => Math.min(...points.map((point) => distance(point, at)));
  // Only the lower gaps can take the label, because the upper servers' labels reach into the upper gaps.
  const free = gaps.filter(({ y }) => y > center.y);
  return {
    walls: gaps.map((gap) => [hub, between(hub, gap, 1 + OVERHANG / (distance(hub, gap) || 1))]),
    label: free.reduce((best, gap) => (room(gap) > 1.2 * room(best) ? gap : best), hub),
  };
}

/** Whether two points are on one side of a partition. Outside the ring, each wall is taken to go straight on. */
export const areOnOneSide = (walls: readonly Wall[], a: Point, b: Point): boolean =>
  firstWall(
    walls.map(([from, to]) => [from, between(from, to, 100)]),
    a,
    b,
  ) > 1;

/** The fraction of the way from `a` to `b` at which the first wall stands; infinite if there is none. */
export function firstWall(walls: readonly Wall[], a: Point, b: Point): number {
  let first = Number.POSITIVE_INFINITY;
  for (const [from, to] of walls) {
    const whole = cross(a, b, from, to);
    const way = cross(a, from, from, to) / whole;
    const along = cross(a, from, a, b) / whole;
    // The tolerance is for a link through the point where walls meet.
    if (way > 0 && way < 1 && along > -1e-6 && along < 1) first = Math.min(first, way);
  }
  return first;
}

const cross = (p: Point, q: Point, r: Point, s: Point) => (q.x - p.x) * (s.y - r.y) - (q.y - p.y) * (s.x - r.x);
