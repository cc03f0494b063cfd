import { hasBit } from '../../analysis/cluster/configurations.js';
import type { ClusterMembership } from '../../analysis/cluster/membership.js';
import { type Frame, type FrameServer, leaderOf, type RuleView } from '../../analysis/index.js';
import { ROLE } from '../../engine/frame.js';

/**
 * Leaves out the removed servers whose campaigns have no effect: no member votes for them, and no leaderless member has
 * adopted their term. Without vote stickiness every campaign has one.
 */
export function withoutIgnoredCandidates(
  frame: Frame,
  { servers }: ClusterMembership,
  rules: readonly RuleView[],
): readonly FrameServer[] {
  const isRemoved = ({ id }: FrameServer): boolean => servers[id - 1]?.exit === 'removed';
  if (!frame.servers.some(isRemoved) || rules.some(({ name, on }) => !on && name === 'voteStickiness'))
    return frame.servers;
  // Removed servers also vote for each other.
  const hasMemberVote = ({ votesGranted }: FrameServer): boolean =>
    frame.servers.some((one) => !isRemoved(one) && hasBit(votesGranted, one.id));
  const isAdopted = ({ role, term }: FrameServer): boolean =>
    role === ROLE.candidate &&
    !leaderOf(frame) &&
    frame.servers.some((one) => one.member !== 0 && one.term === term && one.votedFor === 0);
  return frame.servers.filter(
    (one) => !isRemoved(one) || one.role === ROLE.leader || hasMemberVote(one) || isAdopted(one),
  );
}
