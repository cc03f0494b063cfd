// How far an attempt has come towards its goal.

import type { Condition } from '../../www/src/analysis/index.js';
import { matches } from './patterns.js';
import type { Challenge, DeadEnd, Move, Part } from './types.js';

/** Simulated time has a resolution of one microsecond. */
const EPSILON_MS = 0.0005;

export interface Progress {
  /** The index of the first part that is not met. Limits are skipped. */
  part: number;
  /** Since when the condition of a current `hold` part has been true. */
  heldSinceMs: number | null;
  deadEnd: DeadEnd | null;
}

/** The progress at the first part from an index on. */
export function progressAt(goal: readonly Part[], index: number): Progress {
  const found = goal.findIndex((part, i) => i >= index && !('limit' in part));
  return { part: found < 0 ? goal.length : found, heldSinceMs: null, deadEnd: null };
}

/** The progress after a step. A dead end outranks a part that is met at the same step. */
export function observed(
  challenge: Challenge,
  progress: Progress,
  timeMs: number,
  holds: (condition: Condition) => boolean,
): Progress {
  const { goal, deadEnds } = challenge;
  const part = goal[progress.part];
  if (!part) return progress;
  const deadEnd = deadEnds.find(({ when, during }) => (during?.includes(progress.part + 1) ?? true) && holds(when));
  if (deadEnd) return { ...progress, heldSinceMs: null, deadEnd };
  const next = () => observed(challenge, progressAt(goal, progress.part + 1), timeMs, holds);
  if ('reach' in part) return holds(part.reach) ? next() : progress;
  if (!('hold' in part)) return progress;
  const heldSinceMs = holds(part.hold) ? (progress.heldSinceMs ?? timeMs) : null;
  return heldSinceMs !== null && timeMs > heldSinceMs + part.ms - EPSILON_MS ? next() : { ...progress, heldSinceMs };
}

/** When the current `hold` part will be met, if its condition stays true. */
export function holdEndMs(goal: readonly Part[], { part, heldSinceMs }: Progress): number | undefined {
  const current = goal[part];
  return current && 'hold' in current && heldSinceMs !== null ? heldSinceMs + current.ms : undefined;
}

/** Whether making a move meets a part. */
export function isMetBy(part: Part | undefined, move: Move): boolean {
  if (part && 'answer' in part) return move.type === 'answer' && part.answer[move.option - 1]?.correct === true;
  return part !== undefined && 'move' in part && matches(part.move, move);
}

/** How many of these moves count towards a limit. */
export const countedMoves = ({ of }: { of?: Move['type'][] }, moves: readonly Move[]): number =>
  moves.filter(({ type }) => of?.includes(type) ?? (type !== 'wait' && type !== 'answer')).length;
