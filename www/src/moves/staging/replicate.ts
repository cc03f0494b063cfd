// Replicate only here.

import type { FrameMessage, FrameServer } from '../../analysis/index.js';
import { compareLogs, isUp } from '../../analysis/reach/connectivity.js';
import type { MoveResult } from '../../analysis/staging-move.js';
import { MESSAGE_KIND, ROLE } from '../../engine/frame.js';
import { leaderFor } from './offer.js';
import { result, type StagingDriver } from './staging-driver.js';

/**
 * Drops the leader's entries on their way to the others, until the server has them all on its disk. If the server is the
 * leader, it also waits until they have been sent to each follower.
 */
export function replicate(driver: StagingDriver, server: FrameServer): MoveResult {
  const leader = leaderFor(driver.network, server);
  if (!leader) return result('noLeader');
  const network = driver.survey(leader);
  const beginMs = driver.run.frame().header.timeMs;
  const isForOthers = ({ from, to, kind, entries }: FrameMessage): boolean =>
    from === leader.id &&
    to !== server.id &&
    (kind === MESSAGE_KIND.installSnapshot || (kind === MESSAGE_KIND.appendEntries && entries > 0));
  const isStored = (): boolean =>
    compareLogs(server, leader) === 0 && server.pendingWrites + leader.pendingWrites === 0;
  const isDeposed = (): boolean => !isUp(leader) || leader.role !== ROLE.leader;
  const isManual = Boolean(driver.run.experiment.cluster.network?.manual) && server !== leader;
  const followers = server === leader ? network.members.filter(({ id }) => network.canFollow(leader, id)) : [];
  /** By follower, the leader's last index when its latest attempt to send was dropped. */
  const droppedAt = new Map<number, number>();
  const dropEntries = (): void => {
    // A new message may end before the last entry, because its size is limited.
    for (const { to, sentMs, prevIndex, entries } of driver.messages(isForOthers))
      if (sentMs > beginMs || prevIndex + entries >= leader.lastIndex) droppedAt.set(to, leader.lastIndex);
    driver.drop(isForOthers);
  };
  const isSent = (): boolean =>
    followers.every((one) => compareLogs(leader, one) <= 0 || droppedAt.get(one.id) === leader.lastIndex);
  driver.runUntil(() => (isStored() && isSent()) || isDeposed() || isManual, 4, dropEntries);
  if (isDeposed()) return result('noLeader');
  return result(isStored() ? 'done' : driver.hasHeldMessage(server) ? 'held' : 'gaveUp', [leader]);
}
