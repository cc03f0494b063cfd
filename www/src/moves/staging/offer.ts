// Which staging moves apply. The menus need this before the moves themselves are downloaded.

import { mayCampaign } from '../../analysis/cluster/campaigns.js';
import { isMember, isVoter } from '../../analysis/cluster/configurations.js';
import type { FrameServer } from '../../analysis/index.js';
import { compareLogs, isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { MoveOutcome, StagingMove } from '../../analysis/staging-move.js';
import { ROLE } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';

/** The latest leader that a server can follow, which may be the server itself. */
export const leaderFor = (network: Reach, { id }: FrameServer): FrameServer | undefined =>
  network.leaders.find(
    (leader) => leader.id === id || (network.canFollow(leader, id) && isMember(network.configurationOf(leader), id)),
  );

/** Why a move is not offered. One that is offered may still fail, and then shows why. */
export function whyNotOffered(run: Run, move: StagingMove, network = new Reach(run)): MoveOutcome | undefined {
  if (move.kind === 'splitVote') {
    if (network.leader) return 'leaderAlive';
    return network.voters.filter((voter) => network.hasQuorum(voter)).length < 2 ? 'noMajority' : undefined;
  }
  const server = run.frame().servers[move.server - 1];
  if (!server || !isUp(server)) return 'down';
  const leader = leaderFor(network, server);
  if (move.kind === 'elect') {
    if (server.role === ROLE.leader) return 'needless';
    const isEligible = leader ? isVoter(network.configurationOf(leader), server.id) : mayCampaign(run, server);
    return isEligible ? undefined : 'notVoter';
  }
  if (!leader) return 'noLeader';
  const receivers = leader === server ? network.members.filter(({ id }) => network.canFollow(leader, id)) : [server];
  return receivers.some((one) => compareLogs(leader, one) > 0) ? undefined : 'needless';
}

/** Whether the page offers a move. It offers no election to a removed server, although the console may try one. */
export function isOffered(run: Run, move: StagingMove): boolean {
  const network = new Reach(run);
  const isRemoved = move.kind === 'elect' && network.membership.servers[move.server - 1]?.exit === 'removed';
  return !isRemoved && !whyNotOffered(run, move, network);
}
