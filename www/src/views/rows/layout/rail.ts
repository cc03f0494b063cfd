// The geometry of a rail: a path that leaves one row to the left, runs along the gutter, and enters another row.

import { n } from '../../../ui/graphics/marks.js';
import type { Link } from '../facts/facts.js';
import { type RowPlaces, wallBetween } from './order.js';

export type Point = [x: number, y: number];

export interface Rail {
  /** As an SVG path. */
  d: string;
  length: number;
  /** It ends at the wall of a partition, and not at its receiver. */
  endsAtWall: boolean;
  /** The point at this distance from the sender. */
  at(distance: number): Point;
}

/** The room for rails, left of the rows. */
export interface Gutter {
  /** Its right edge, where rails begin and end. */
  right: number;
  px: number;
  rows: RowPlaces;
}

/** The radius of a corner is a little more than half of the rail's depth, up to a limit. */
const CORNER = { extraPx: 2, maxPx: 14 };

/** The rail reaches `depth` into the gutter. `inset` moves its ends towards each other. */
export function railOf({ right, rows }: Gutter, { from, to }: Link, depth: number, inset = 0): Rail {
  const { yOf } = rows;
  const direction = Math.sign(yOf(to) - yOf(from));
  const wallY = wallBetween(rows, { from, to });
  const endsAtWall = wallY !== undefined;
  const startY = yOf(from) + direction * inset;
  const endY = wallY ?? yOf(to) - direction * inset;

  const corners = endsAtWall ? 1 : 2;
  const radius = Math.min(CORNER.maxPx, depth / 2 + CORNER.extraPx);
  const horizontalPx = depth - radius;
  const cornerPx = (Math.PI * radius) / 2;
  const verticalPx = Math.abs(endY - startY) - corners * radius;
  const length = verticalPx + (horizontalPx + cornerPx) * corners;

  const corner = (dx: number) =>
    `a${n(radius)} ${n(radius)} 0 0 ${Number(direction < 0)} ${n(dx)} ${n(radius * direction)}`;
  const outward = `M${right} ${startY}h${n(-horizontalPx)}${corner(-radius)}v${n(verticalPx * direction)}`;
  /** The point at `distance` from the end at `y`, where the rail turns down (1) or up (-1). */
  const fromEnd = (distance: number, y: number, turn: number): Point => {
    const angle = Math.min(cornerPx, Math.max(0, distance - horizontalPx)) / radius;
    const dy = radius - radius * Math.cos(angle) + Math.max(0, distance - horizontalPx - cornerPx);
    return [right - Math.min(horizontalPx, distance) - radius * Math.sin(angle), y + turn * dy];
  };
  return {
    d: endsAtWall ? outward : `${outward}${corner(radius)}h${n(horizontalPx)}`,
    length,
    endsAtWall,
    at: (distance) =>
      endsAtWall || distance < length / 2
        ? fromEnd(distance, startY, direction)
        : fromEnd(length - distance, endY, -direction),
  };
}
