// Where the marks of the application's timeline are drawn.

import type { Marker } from '../index.js';
import { foldMoves } from '../move-notes.js';
import { isMark, type MarkKind, markKind, markOf, type TimelineMark } from './timeline-marks.js';

/** Places on the track at which marks of one kind can be told apart. */
const PLACES = 500;

/**
 * Where each kind is drawn, in tenths of a percent of the track; of several at one place only one.
 *
 * The scrubber is part of the first load, for which a scale of d3 would be too heavy.
 */
export function markPlaces(markers: readonly Marker[], endMs: number): Record<MarkKind, number[]> {
  const places: Record<MarkKind, Set<number>> = {
    election: new Set(),
    leader: new Set(),
    fault: new Set(),
    move: new Set(),
    violation: new Set(),
  };
  for (const marker of foldMoves(markers)) {
    const kind = markKind(marker);
    if (kind) places[kind].add((Math.round((Math.min(marker.timeMs, endMs) / endMs) * PLACES) * 1_000) / PLACES);
  }
  return Object.fromEntries(Object.entries(places).map(([kind, at]) => [kind, [...at]])) as Record<MarkKind, number[]>;
}

/** How long a stretch of a run gets one mark for its commits. It changes seldom while the run grows, or the marks would flicker. */
export const commitWindowMs = (endMs: number): number => 2 ** Math.round(Math.log2(Math.max(endMs, 1) / PLACES));

/** The mark nearest to a moment, not further away than so much. */
export function markNear(markers: readonly Marker[], timeMs: number, withinMs: number): TimelineMark | null {
  let found: Marker | null = null;
  let best = withinMs;
  for (const marker of foldMoves(markers)) {
    const distance = Math.abs(marker.timeMs - timeMs);
    if (distance > best || !isMark(marker)) continue;
    // Of several at one moment the gravest is meant, which comes last.
    found = marker;
    best = distance;
  }
  return found && markOf(found);
}
