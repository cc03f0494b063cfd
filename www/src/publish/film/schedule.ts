// When a layer is shown, and when its pose changes. It knows nothing of Raft.

import type { Layer } from './layers.js';
import { distance, type Pose } from './sprites.js';
import { SAME_PX } from './tracks.js';

export interface Clock {
  /** The time at which each frame begins, and then the end. Each is a multiple of `frameMs`. */
  starts: number[];
  frameMs: number;
}

export interface Span {
  startMs: number;
  endMs: number;
}

/** A value for each `frameMs` of a span. The last one stays until the next move. */
export interface Move extends Span {
  values: string[];
}

/** A value that stays for more frames ends its move, so that the browser can sleep. */
const MAX_REPEATS = 4;

const isAt = (a: Pose | undefined, b: Pose): boolean => a !== undefined && distance(a, b) <= SAME_PX;

/** The spans in which a layer is shown. */
export function spansOf({ offsets }: Layer, { starts }: Clock): Span[] {
  const spans: Span[] = [];
  for (const frame of offsets.keys()) {
    const [startMs, endMs] = [starts[frame], starts[frame + 1]] as [number, number];
    const last = spans.at(-1);
    if (last?.endMs === startMs) last.endMs = endMs;
    else spans.push({ startMs, endMs });
  }
  return spans;
}

/** The changes of a part of a layer's pose. In motion, that is rounded to whole pixels, which makes a film a tenth smaller. */
export function movesOf({ offsets }: Layer, { starts, frameMs }: Clock, partOf: (offset: Pose) => number[]): Move[] {
  const moves: Move[] = [];
  for (const [frame, offset] of offsets) {
    const startMs = starts[frame] as number;
    const endMs = startMs + frameMs;
    const stays =
      starts[frame + 1] !== endMs || [frame - 1, frame + 1].some((other) => isAt(offsets.get(other), offset));
    const value = partOf(offset)
      .map((px) => Number(px.toFixed(stays ? 1 : 0)))
      .join(' ');
    const move = moves.at(-1);
    const current = move?.values.at(-1);
    if (value === current) continue;
    const repeats = move ? (startMs - move.endMs) / frameMs : Infinity;
    if (move && repeats <= MAX_REPEATS) {
      move.values.push(...Array(repeats).fill(current), value);
      move.endMs = endMs;
    } else moves.push({ startMs, endMs, values: [value] });
  }
  return moves;
}
