// Where on its link an entry's cell starts, so that the cells of one write do not cover each other at the leader.

import type { FrameMessage } from '../../../analysis/index.js';
import { type Geometry, lane, type Point } from '../geometry/geometry.js';
import { between, distance } from '../geometry/walls.js';
import { type Box, overlap } from '../labels/placement.js';

/** A cell starts no further along its path than this, so that it is still seen to move. */
const LAST_START = 0.75;
/** The number of places that are tried on each path. */
const TRIES = 20;
/** The free space between two cells. */
const GAP = 2;
/** A cell leaves out at most this fraction of its path at each end. */
const MAX_INSET = 0.4;

/** The fractions of its path at which a cell starts and ends. */
export type Stretch = readonly [first: number, last: number];

/** A wide cell starts later and ends earlier, so that it covers neither server. */
const insetOf = (start: Point, end: Point, width: number, { message }: Geometry): number =>
  Math.min(MAX_INSET, ((width / 2 - message) * Math.abs(end.x - start.x)) / (distance(start, end) ** 2 || 1));

/**
 * A cell starts at the first place where it is clear of equal cells on its sender's shorter paths, or else as far from them
 * as it can. That depends on no other message, so a cell does not jump when one arrives or playback pauses.
 */
export function stretchOf({ from, to }: Pick<FrameMessage, 'from' | 'to'>, width: number, geometry: Geometry): Stretch {
  const lanes = [...geometry.places.keys()]
    .flatMap((id) => (id === from ? [] : { id, ...lane(geometry, from, id) }))
    .sort((a, b) => Math.round(distance(a.start, a.end) - distance(b.start, b.end)));
  const size = { width: width + GAP, height: 2 * geometry.message + GAP };
  const taken: Box[] = [];
  for (const { id, start, end } of lanes) {
    const inset = insetOf(start, end, width, geometry);
    const latest = Math.min(LAST_START, 1 - inset);
    const boxAt = (part: number): Box => ({ ...between(start, end, part), ...size });
    const room = (part: number) => Math.min(...taken.map((box) => distance(box, boxAt(part))));
    const parts = Array.from({ length: TRIES + 1 }, (_, i) => inset + (i / TRIES) * (latest - inset));
    const first =
      parts.find((part) => !taken.some((box) => overlap(box, boxAt(part)))) ??
      parts.reduce((best, part) => (room(part) > room(best) ? part : best));
    if (id === to) return [first, 1 - inset];
    taken.push(boxAt(first));
  }
  return [0, 1];
}
