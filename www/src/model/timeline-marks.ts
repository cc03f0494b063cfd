import { linkChangeOf } from './event-facts.js';
import { happeningOf, type Marker } from './index.js';

/** What the scrubber marks: what the engine does, with the user's faults in the network among the faults. Commits are too many. */
export type MarkKind = 'election' | 'leader' | 'fault' | 'violation';

/** One that a user may jump to. */
export interface Mark {
  kind: MarkKind;
  step: number;
  timeMs: number;
  term: number;
  server: number | null;
  /** The invariant that a violation breaks, once that is known. */
  broken: { invariant: string; name: string } | null;
}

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
    violation: new Set(),
  };
  for (const marker of markers) {
    const kind = markKind(marker);
    if (kind) places[kind].add((Math.round((Math.min(marker.timeMs, endMs) / endMs) * PLACES) * 1_000) / PLACES);
  }
  return Object.fromEntries(Object.entries(places).map(([kind, at]) => [kind, [...at]])) as Record<MarkKind, number[]>;
}

/** How long a stretch of a run gets one mark for its commits. It changes seldom while the run grows, or the marks would flicker. */
export const commitWindowMs = (endMs: number): number => 2 ** Math.round(Math.log2(Math.max(endMs, 1) / PLACES));

/** The next mark after a step, or the last one before it. */
export function nextMark(markers: readonly Marker[], step: number, direction: 1 | -1): Mark | null {
  const fits = (marker: Marker) => (direction > 0 ? marker.step > step : marker.step < step) && isMark(marker);
  const there = direction > 0 ? markers.find(fits) : markers.findLast(fits);
  // A new leader may be the very thing that breaks an invariant: of several at one step the gravest is meant, which comes last.
  const found = there && markers.findLast((marker) => marker.step === there.step && isMark(marker));
  return found ? markOf(found) : null;
}

/** The mark nearest to a moment, not further away than so much. */
export function markNear(markers: readonly Marker[], timeMs: number, withinMs: number): Mark | null {
  let [found, best]: [Marker | null, number] = [null, withinMs];
  for (const marker of markers) {
    const distance = Math.abs(marker.timeMs - timeMs);
    if (distance > best || !isMark(marker)) continue;
    // Of several at one moment the gravest is meant, which comes last.
    [found, best] = [marker, distance];
  }
  return found && markOf(found);
}

function markKind(marker: Marker): MarkKind | null {
  // What is mended again is no fault.
  if (marker.event === 'restarted' || marker.kind === 'commit') return null;
  if (marker.kind !== 'action') return marker.kind;
  // The engine files partitions and cut links under what the user or the script did.
  const change = linkChangeOf(happeningOf(marker));
  return change?.kind === 'partition' || (change?.kind === 'set' && change.cut) ? 'fault' : null;
}

const isMark = (marker: Marker): boolean => markKind(marker) !== null;

function markOf(marker: Marker): Mark {
  const { step, timeMs, term, server } = marker;
  const broken = marker.event === 'violated' && marker.data.invariant !== null ? marker.data : null;
  return { kind: markKind(marker) as Mark['kind'], step, timeMs, term, server, broken };
}
