import { type Marker, payloadOf } from '../index.js';
import { linkChangeOf } from './event-facts.js';

/** What the scrubber marks: what the engine does, with the user's faults in the network among the faults. Commits are too many. */
export type MarkKind = 'election' | 'leader' | 'fault' | 'move' | 'violation';

/** One that a user may jump to. */
export interface TimelineMark {
  kind: MarkKind;
  step: number;
  timeMs: number;
  term: number;
  server: number | null;
  /** The invariant that a violation breaks, once that is known. */
  broken: { invariant: string; name: string } | null;
}

/** The next mark after a step, or the last one before it. */
export function nextMark(markers: readonly Marker[], step: number, direction: 1 | -1): TimelineMark | null {
  const fits = (marker: Marker) => (direction > 0 ? marker.step > step : marker.step < step) && isMark(marker);
  const there = direction > 0 ? markers.find(fits) : markers.findLast(fits);
  // A new leader may be the very thing that breaks an invariant: of several at one step the gravest is meant, which comes last.
  const found = there && markers.findLast((marker) => marker.step === there.step && isMark(marker));
  return found ? markOf(found) : null;
}

export function markKind(marker: Marker): MarkKind | null {
  if ('isMove' in marker) return 'move';
  // A reconnection is no fault.
  if (marker.event === 'restarted' || marker.kind === 'commit') return null;
  if (marker.kind !== 'action') return marker.kind;
  // The engine files partitions and cut links under what the user or the script did.
  const change = linkChangeOf(payloadOf(marker));
  return change?.kind === 'partition' || (change?.kind === 'set' && change.cut) ? 'fault' : null;
}

export const isMark = (marker: Marker): boolean => markKind(marker) !== null;

export function markOf(marker: Marker): TimelineMark {
  const { step, timeMs, term, server } = marker;
  const broken = marker.event === 'violated' && marker.data.invariant !== null ? marker.data : null;
  return { kind: markKind(marker) as TimelineMark['kind'], step, timeMs, term, server, broken };
}
