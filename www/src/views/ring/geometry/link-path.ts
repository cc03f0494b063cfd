import type { Size, Spot } from '../labels/placement.js';
import type { Point } from './geometry.js';

/** How far apart the two directions of a link are drawn where they differ. */
export const APART = 5;
const WAVE = { length: 12, height: 3 };
/** The length of the straight part at each end of a wavy line, which lies under the servers. */
const STRAIGHT = 14;

/** The path of a line from `a` to `b`, offset by `aside` to the right. A slow link is drawn wavy. */
export function linkPath(a: Point, b: Point, aside: number, wavy: boolean): string {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const at = (along: number, off: number) =>
    `${(a.x + ux * along - uy * (off + aside)).toFixed(1)} ${(a.y + uy * along + ux * (off + aside)).toFixed(1)}`;
  if (!wavy || length < 4 * STRAIGHT) return `M${at(0, 0)}L${at(length, 0)}`;
  const halves = Math.max(2, Math.round((length - 2 * STRAIGHT) / WAVE.length) * 2);
  const half = (length - 2 * STRAIGHT) / halves;
  let path = `M${at(0, 0)}L${at(STRAIGHT, 0)}`;
  for (let i = 0; i < halves; i++) {
    const crest = (i % 2 === 0 ? 2 : -2) * WAVE.height;
    path += `Q${at(STRAIGHT + half * (i + 0.5), crest)} ${at(STRAIGHT + half * (i + 1), 0)}`;
  }
  return `${path}L${at(length, 0)}`;
}

/** The point `fraction` of the way from `a` to `b`, and `aside` to the right. */
export function alongLink(a: Point, b: Point, aside: number, fraction: number): Point {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  return { x: a.x + (b.x - a.x) * fraction - uy * aside, y: a.y + (b.y - a.y) * fraction + ux * aside };
}

/** An arrowhead at the origin that points in the direction of a link. */
export function tip(a: Point, b: Point): string {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const at = (along: number, off: number) =>
    `${(ux * along - uy * off).toFixed(1)} ${(uy * along + ux * off).toFixed(1)}`;
  return `M${at(-6, -4)}L${at(0, 0)}L${at(-6, 4)}`;
}

/**
 * Spots for the label of one direction, to the right of the link. A label for both directions may also go to the left,
 * or on the line.
 */
export function* besideLink(a: Point, b: Point, size: Size, isBoth: boolean): Generator<Spot> {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const half = (Math.abs(b.y - a.y) * size.width + Math.abs(b.x - a.x) * size.height) / (2 * length);
  for (const aside of isBoth ? [half + APART, -half - APART, 0] : [half + 2 * APART, half + 6 * APART])
    for (const fraction of [0.5, 0.4, 0.6, 0.3, 0.7]) yield [{ ...alongLink(a, b, aside, fraction), ...size }];
}
