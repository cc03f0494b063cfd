// Replicate only here.

import { MESSAGE_KIND, ROLE } from '../../engine/frame.js';
import type { MoveResult } from '../../model/directed-move.js';
import type { FrameMessage, FrameServer } from '../../model/index.js';
import { compareLogs, isUp } from '../../model/reach/connectivity.js';
import { type Director, result } from './director.js';
import { leaderFor } from './offer.js';

/** Drops the leader's entries on their way to the others, until the server has them all on its disk. */
export function replicate(director: Director, server: FrameServer): MoveResult {
  const leader = leaderFor(director.network, server);
  if (!leader) return result('noLeader');
  director.survey(leader);
  const isForOthers = ({ from, to, kind, entries }: FrameMessage): boolean =>
    from === leader.id &&
    to !== server.id &&
    (kind === MESSAGE_KIND.installSnapshot || (kind === MESSAGE_KIND.appendEntries && entries > 0));
  const isStored = (): boolean =>
    compareLogs(server, leader) === 0 && server.pendingWrites + leader.pendingWrites === 0;
  const isDeposed = (): boolean => !isUp(leader) || leader.role !== ROLE.leader;
  const isManual = Boolean(director.run.experiment.cluster.network?.manual) && server !== leader;
  director.runUntil(
    () => isStored() || isDeposed() || isManual,
    4,
    () => director.drop(isForOthers),
  );
  if (isDeposed()) return result('noLeader');
  return result(isStored() ? 'done' : director.hasHeldMessage(server) ? 'held' : 'gaveUp', [leader]);
}
