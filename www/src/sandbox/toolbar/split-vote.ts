import type { FrameServer } from '../../analysis/index.js';
import { isUp } from '../../analysis/reach/connectivity.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { Run } from '../../engine/run.js';
import { whyNotOffered } from '../../moves/staging/offer.js';
import type { Commands } from '../../store/commands/commands.js';

/** What the item for a split vote sends, and whether it applies. Under a working leader, it crashes that leader first. */
export function splitVoteOffer(run: Run): { move: Commands['stagingMove']; isEnabled: boolean } {
  const network = new Reach(run);
  const { leader } = network;
  const move = { kind: 'splitVote' } as const;
  if (!leader) return { move, isEnabled: !whyNotOffered(run, move, network) };
  const remains = (server: FrameServer): boolean => isUp(server) && server.id !== leader.id;
  const keepsQuorum = (voter: FrameServer): boolean => {
    const { have, need } = network.tally(network.reachedBy(voter).filter(remains), network.configurationOf(voter));
    return have >= need;
  };
  const candidates = network.voters.filter(remains).filter(keepsQuorum);
  return { move: { ...move, crashesLeader: true }, isEnabled: candidates.length >= 2 };
}
