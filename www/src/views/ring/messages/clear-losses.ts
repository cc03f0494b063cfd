// A message that is lost beside another one would seem to cross that one out.

import type { Loss } from '../../../analysis/ring-facts.js';
import { type Geometry, lane } from '../geometry/geometry.js';
import { between, distance } from '../geometry/walls.js';
import type { LossMark } from '../marks/loss-mark.js';
import { lookOf } from '../marks/message-mark.js';
import type { Flight } from './flights.js';

/** The distance at which a cross is clear of a message, in half heights of a message. */
const CLEARANCE = 3.6;
/** The fractions of its path to which a cross may be moved. */
const STOPS = Array.from({ length: 21 }, (_, i) => i / 20);

/**
 * Moves each loss along its link until it is clear of the messages in flight, as little as possible. During playback,
 * `before` has the marks of the last frame, which stay where they are. Of a leader's heartbeats that a cut has stopped, one is kept.
 */
export function clearLosses(
  losses: readonly Loss[],
  flights: readonly Flight[],
  geometry: Geometry,
  before: readonly LossMark[] = [],
): Loss[] {
  const gap = CLEARANCE * geometry.message;
  const isCutHeartbeat = (loss: Loss) => loss.why === 'cut' && lookOf(loss).shape === 'heart';
  const isShown = (loss: Loss) =>
    !isCutHeartbeat(loss) || loss === losses.findLast((other) => other.from === loss.from && isCutHeartbeat(other));
  return losses.filter(isShown).map((loss) => {
    const { message, from, to, why, progress } = loss;
    // These belong at the wall or the server that stopped them.
    if (why === 'cut' || why === 'crashed' || !geometry.places.has(from) || !geometry.places.has(to)) return loss;
    const placed = before.find((mark) => mark.loss.message === message && mark.loss.timeMs === loss.timeMs);
    if (placed) return placed.loss;
    const { start, end } = lane(geometry, from, to);
    const room = (part: number) => {
      const at = between(start, end, part);
      return flights.reduce((least, flight) => Math.min(least, distance(at, flight)), gap);
    };
    if (room(progress) === gap) return loss;
    const nearestFirst = STOPS.toSorted((a, b) => Math.abs(a - progress) - Math.abs(b - progress));
    return {
      ...loss,
      progress: nearestFirst.reduce((best, part) => (room(part) > room(best) ? part : best), progress),
    };
  });
}
