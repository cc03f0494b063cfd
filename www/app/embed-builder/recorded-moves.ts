// A recording has only single actions. This groups them into the moves that the user or the script made.

import type { Action, Cluster } from '../../src/engine.js';
import { eventsOfStep } from '../../src/model/step-events.js';
import type { UserMove } from '../../src/moves/narrate.js';
import { TRAFFIC_CLIENT } from '../../src/state/operator.js';

/** The moves up to the current step, without notes and Auto traffic. */
export function recordedMoves(run: Cluster): { moves: UserMove[]; hasTraffic: boolean } {
  const all = run
    .lastEvents({ kinds: ['acted'], limit: run.frame().header.events })
    .flatMap(({ kind, data, step }) =>
      kind === 'acted' && data.type !== 'note' ? { step: step - 1, action: data } : [],
    )
    .reverse();
  const own = all.filter(({ action }) => !('client' in action && action.client === TRAFFIC_CLIENT));
  const promotions = new Set<Action>();
  const moves: UserMove[] = [];
  for (const { step, action } of own) {
    // Adding learners and giving them votes is one move, which the promotion describes.
    const promotion =
      'addLearner' in action
        ? own.find((one) => one.step > step && promotes(one.action, action.addLearner))?.action
        : undefined;
    if (promotions.has(promotion ?? action)) continue;
    if (promotion) promotions.add(promotion);
    const last = moves.at(-1);
    if (last && last.step + last.actions.length === step && isPartOf(last, action))
      last.actions = [...last.actions, action];
    else moves.push({ step, actions: [promotion ?? action] });
  }
  return { moves, hasTraffic: own.length < all.length };
}

/** Adds the reason for which the engine refused a move, if it did. */
export function withRefusal(run: Cluster, move: UserMove): UserMove {
  const refusal = eventsOfStep(run, move.step + 1).find((event) => event.kind === 'refused');
  return refusal ? { ...move, refused: refusal.data.reason.type } : move;
}

const promotes = (action: Action, server: number): boolean =>
  'addVoter' in action ? action.addVoter === server : 'voters' in action && action.voters.includes(server);

/** One press takes a snapshot on every server, or sends a request to each of two leaders. */
function isPartOf({ actions: [first, second] }: UserMove, action: Action): boolean {
  if (first?.type !== action.type || !('server' in first && 'server' in action) || first.server === action.server)
    return false;
  return action.type === 'snapshot' || ('client' in action && !second);
}
