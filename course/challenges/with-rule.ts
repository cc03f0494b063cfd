// Replays a learner's moves with the missing rule on, and finds where Raft stops them.

import type { EventView } from '../../www/src/analysis/index.js';
import { Attempt } from './attempt.js';
import { CHANGES, type RunEvent } from './simulation.js';
import type { Challenge, Move } from './types.js';

export interface Replay {
  /** The caller disposes of it. */
  attempt: Attempt;
  /** The event at which the rule takes effect, and the index in `attempt.moves` of the move during which it occurs. */
  stop: { step: number; timeMs: number; event: EventView; move: number } | null;
  /** The indexes of the moves that could not be made with the rule on, such as a proposal to a server that is not leader. */
  skipped: number[];
}

/** The events in which a server declines something. */
const REFUSALS: readonly string[] = [
  'voteDenied',
  'appendRejected',
  'commitBlocked',
  'readWaiting',
  'refused',
  'messageIgnored',
];

export async function replayWithRule(challenge: Challenge, moves: readonly Move[]): Promise<Replay> {
  const without = await Attempt.start(challenge);
  without.replay(moves);
  const eventsWithout = without.events();
  without.dispose();

  const attempt = await Attempt.start(challenge, { ruleOn: true });
  const skipped: number[] = [];
  for (const [i, move] of moves.entries()) {
    if (!attempt.tryPlay(move) && move.type !== 'answer') skipped.push(i);
  }
  const named = challenge.withRule?.event && attempt.findEvent(challenge.withRule.event);
  const event = (named ?? firstDifference(attempt.events(), eventsWithout)) as EventView | undefined;
  if (!event) return { attempt, skipped, stop: null };
  const { step, timeMs } = event;
  return { attempt, skipped, stop: { step, timeMs, event, move: attempt.moves.findIndex((one) => one.step >= step) } };
}

/** The first refusal that occurs only with the rule, or else the first such change. */
function firstDifference(events: RunEvent[], eventsWithout: RunEvent[]): RunEvent | undefined {
  const keyOf = ({ kind, server, data }: RunEvent) => JSON.stringify([kind, server, data]);
  const common = new Set(eventsWithout.map(keyOf));
  const own = events.filter((event) => !common.has(keyOf(event)));
  // A leader always waits for a majority before it commits.
  const isRoutine = ({ kind, data }: RunEvent) => kind === 'commitBlocked' && Object(data).reason.type === 'noQuorum';
  return (
    own.find((event) => REFUSALS.includes(event.kind) && !isRoutine(event)) ??
    own.find(({ kind }) => CHANGES.some((change) => change === kind))
  );
}
