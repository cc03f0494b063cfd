// The event that stands for a step, in "Debug this" and `raft.why()`.

import { eventOfRule, explainStep } from '../../analysis/algorithm/explain.js';
import { isVisibleStep, stateAt } from '../../analysis/events/step-events.js';
import type { RecordedMove } from '../../analysis/staging-move.js';
import type { Cluster, EventView } from '../../engine.js';
import { stagingMoves } from '../../moves/staging/recorded.js';
import type { Commands } from '../../store/commands/commands.js';

type Decided = Extract<Commands['debug'], { event: number }>;

/**
 * The event that decided a step, or `undefined` if it has none. The last step of a staging move is only a note, so it stands for the whole
 * move.
 */
export function decisionOfStep(cluster: Cluster, step: number): Decided | undefined {
  const ofMove = decisionOfMove(cluster, step);
  if (ofMove) return 'step' in ofMove ? decisionOfStep(cluster, ofMove.step) : ofMove;
  const explanation = explainStep(cluster, step);
  const event = eventOfRule(explanation, explanation.decided);
  return event === undefined || step === 0 ? undefined : { event, place: explanation.decided?.place ?? undefined };
}

/** The event that decided the move that ends at `step`, or else its last step that shows something. `undefined` if there is neither. */
export function decisionOfMove(cluster: Cluster, step: number): Commands['debug'] | undefined {
  const recorded = stagingMoves(cluster).find(({ end }) => end === step);
  if (!recorded) return undefined;
  const event = decidingEvent(cluster, recorded);
  if (event) return { event: event.id };
  for (let last = step - 1; last > recorded.begin; last--) if (isVisibleStep(cluster, last)) return { step: last };
  return undefined;
}

/** For Make leader, the win or else the refused vote. For Split vote, the last refusal. For Replicate only here, the append. */
export function decidingEvent(cluster: Cluster, { move, outcome, begin, end }: RecordedMove): EventView | undefined {
  const since = stateAt(cluster, begin).frame().header.events;
  const state = stateAt(cluster, end);
  const limit = state.frame().header.events - since;
  const latest = (kinds: EventView['kind'][], server: number) => state.lastEvents({ since, kinds, server })[0];
  if (move.kind === 'replicate') return latest(['entriesAppended', 'snapshotInstalled'], move.server);
  if (move.kind === 'elect' && outcome === 'done') return latest(['becomeLeader'], move.server);

  const refusals = state
    .lastEvents({ since, limit, kinds: ['voteDenied'] })
    .flatMap((event) => (event.kind === 'voteDenied' ? event : []))
    .filter(({ data }) => move.kind === 'splitVote' || data.candidate === move.server);
  const reason = move.kind === 'splitVote' ? 'alreadyVoted' : outcome;
  const refusal = refusals.find(({ data }) => data.reason.type === reason) ?? refusals[0];
  return (
    refusal ?? (move.kind === 'elect' ? latest(['becomePreCandidate', 'becomeCandidate'], move.server) : undefined)
  );
}
