// A request without a server goes to the leader that the first server follows, and stored runs depend on that. With two leaders,
// that may be another than `leaderOf`, so new requests name their server.

import type { Action } from '../../generated/glue.js';
import { type Frame, leadersOf } from '../frame.js';

/** The leader, if it has a rival. */
export function contestedLeader(frame: Frame): number | undefined {
  const [leader, rival] = leadersOf(frame);
  return rival && leader?.id;
}

/** Addresses an operator's request to the leader, unless it names a server. Any other action stays as it is. */
export function toLeader(frame: Frame, action: Action): Action {
  if (action.type !== 'changeMembership' && action.type !== 'transferLeadership') return action;
  const server = action.server ?? contestedLeader(frame);
  return server === undefined ? action : { ...action, server };
}
