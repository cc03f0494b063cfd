// The sides of a partition as islands. Each server lies on a disc, and an island's edge runs around its discs like a belt.

import { outward } from '../labels/spots.js';
import { clamp, type Geometry, lineHeight, type Point, serverPosition } from './geometry.js';
import { between, distance } from './walls.js';

/** An island's edge, clockwise, as points that are at most `STEP` apart. */
export type Island = readonly Point[];

/** A negative radius marks a disc that the edge must leave outside. */
interface Disc extends Point {
  radius: number;
}

const STEP = 3;
/** The gap between two islands is as wide as there is room for, within these limits. */
const MIN_GAP = 8;
const MAX_GAP = 32;
/** An island reaches this much further out beside a server, to hold its term. */
const TERM_ROOM = 34;
const TURN = 2 * Math.PI;

/** Returns one island for each side, or none unless each holds exactly the servers of its side. */
export function layOutIslands(geometry: Geometry): Island[] {
  const { groups, walls, radius, timer, lines, font, width, height } = geometry;
  // Sides that alternate on the ring have no walls, and would need several islands each.
  if (walls.length === 0) return [];
  const sides = groups.map((group) => group.map((id) => serverPosition(geometry, id)));
  const reach = radius + timer + 2;
  // A disc is shifted towards its server's labels, to hold them too. Where room is short, it shrinks.
  for (let padding = (lines * lineHeight(font)) / 2 + 10; padding >= 0; padding -= 2) {
    const shift = Math.min(padding * 0.7, (lines * lineHeight(font)) / 2);
    const discs = sides.map((side) =>
      side.map(({ x, y, above }) => ({ x, y: y + (above ? -shift : shift), radius: reach + padding })),
    );
    if (discs.flat().some(({ x, y }) => Math.min(x, y, width - x, height - y) < reach + padding)) continue;
    const isExact = (island: Island, i: number, islands: Island[]) =>
      sides.every((side, j) => side.every((server) => (i === j ? -1 : 1) * clearance(island, server) > radius)) &&
      islands.every((other) => other === island || !other.some((point) => contains(island, point)));
    for (const form of [withTerms(discs, geometry), discs]) {
      const islands = surround(form);
      if (islands.length > 0 && islands.every(isExact)) return islands;
    }
  }
  return [];
}

/** Adds a second disc where each server has its term, as far as the view and the other sides leave room. */
function withTerms(sides: Disc[][], geometry: Geometry): Disc[][] {
  return sides.map((side) => {
    const others = sides.filter((other) => other !== side).flat();
    const added = side.flatMap((disc) => {
      const x = clamp(disc.x + outward(disc, geometry) * TERM_ROOM, disc.radius + 1, geometry.width - disc.radius - 1);
      const second = { ...disc, x };
      const isClear = others.every((other) => distance(second, other) > second.radius + other.radius + MIN_GAP);
      return isClear && Math.abs(x - disc.x) > STEP ? second : [];
    });
    return [...side, ...added];
  });
}

/** The distance from a point to an island's edge. It is negative on the island. */
export const clearance = (island: Island, point: Point): number =>
  (contains(island, point) ? -1 : 1) * Math.min(...island.map((other) => distance(point, other)));

function contains(island: Island, { x, y }: Point): boolean {
  const crossings = island.filter((a, i) => {
    const b = after(island, i);
    return a.y > y !== b.y > y && x < a.x + ((y - a.y) * (b.x - a.x)) / (b.y - a.y);
  });
  return crossings.length % 2 === 1;
}

const after = <T>(cycle: readonly T[], i: number): T => cycle[(i + 1) % cycle.length] as T;

/** The edge around each side's discs. A larger side bends around a smaller one. Empty if two sides' discs are too close. */
function surround(sides: Disc[][]): Island[] {
  const bySize = sides.toSorted((a, b) => a.length - b.length);
  const smallerThan = (side: Disc[]) => bySize.slice(0, bySize.indexOf(side)).flat();
  const room = Math.min(
    ...sides.flatMap((side) => smallerThan(side).flatMap((a) => side.map((b) => distance(a, b) - a.radius - b.radius))),
  );
  if (room <= MIN_GAP) return [];
  const gap = clamp(room / 2, MIN_GAP, MAX_GAP);
  return sides.map((side) => {
    const obstacles = smallerThan(side).map((disc) => ({ ...disc, radius: -disc.radius - gap }));
    if (side.length === 1) return arc(side[0] as Disc, 0, TURN);
    return belt(convexHull(side).flatMap((disc, i, hull) => [disc, ...detour(disc, after(hull, i), obstacles)]));
  });
}

/** Clockwise on the screen. */
function convexHull(discs: Disc[]): Disc[] {
  const turn = (a: Point, b: Point, c: Point) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  const half = (sorted: Disc[]) => {
    const kept: Disc[] = [];
    for (const disc of sorted) {
      while (kept.length > 1 && turn(kept.at(-2) as Disc, kept.at(-1) as Disc, disc) <= 0) kept.pop();
      kept.push(disc);
    }
    return kept.slice(0, -1);
  };
  const sorted = discs.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [...half(sorted), ...half(sorted.toReversed())];
}

/** The obstacles that the edge must bend around on its way from one disc to the next. */
function detour(from: Disc, to: Disc, obstacles: Disc[]): Disc[] {
  const points = tangent(from, to);
  const depth = (disc: Disc) => -disc.radius - Math.min(...points.map((point) => distance(point, disc)));
  const [deepest, ...others] = obstacles.toSorted((a, b) => depth(b) - depth(a));
  if (!deepest || depth(deepest) <= 0) return [];
  return [...detour(from, deepest, others), deepest, ...detour(deepest, to, others)];
}

function belt(discs: Disc[]): Island {
  return discs.flatMap((previous, i) => {
    const disc = after(discs, i);
    const start = tangentAngle(previous, disc);
    const clockwise = (tangentAngle(disc, after(discs, i + 1)) - start + 2 * TURN) % TURN;
    return [...tangent(previous, disc), ...arc(disc, start, disc.radius > 0 ? clockwise : clockwise - TURN)];
  });
}

/** The angle at which the edge leaves `from` and meets `to`. */
const tangentAngle = (from: Disc, to: Disc): number =>
  Math.atan2(to.y - from.y, to.x - from.x) - Math.acos((from.radius - to.radius) / distance(from, to));

function tangent(from: Disc, to: Disc): Point[] {
  const angle = tangentAngle(from, to);
  const [start, end] = [onDisc(from, angle), onDisc(to, angle)];
  return sample(distance(start, end), (fraction) => between(start, end, fraction));
}

const arc = (disc: Disc, start: number, sweep: number): Point[] =>
  sample(disc.radius * sweep, (fraction) => onDisc(disc, start + sweep * fraction));

const onDisc = ({ x, y, radius }: Disc, angle: number): Point => ({
  x: x + radius * Math.cos(angle),
  y: y + radius * Math.sin(angle),
});

function sample(length: number, at: (fraction: number) => Point): Point[] {
  const count = Math.ceil(length / STEP);
  return Array.from({ length: count }, (_, i) => at(i / count));
}
