// Sentences about the elections since a move, and about a leader that has stepped down.

import type { Milestone } from '../../analysis/milestones/index.js';
import { isUp } from '../../analysis/reach/connectivity.js';
import { ROLE } from '../../engine/frame.js';
import { type Sentence, say } from './sentences.js';
import type { Situation } from './situation.js';

/** Says that a server which led at the time of the move has stepped down, unless it leads again. */
export function describeStepDown(now: Situation): Sentence[] {
  const elected = now.since('elected');
  // After several successors, that is no longer news.
  if (now.move.wait && elected.length > 1) return [];
  const former = now
    .since('steppedDown')
    .filter(({ server }) => isUp(now.server(server)) && now.server(server).role !== ROLE.leader)
    .find(({ term }) => !elected.some((one) => one.term === term));
  return say('stepDown', former && now.words.stepsDown(now.name(former.server), former.cause, (id) => now.name(id)));
}

function describeLostElection(now: Situation, { server, preVote, why, refusers }: Milestone<'electionLost'>): string {
  return now.words.electionLost(now.name(server), preVote, why, now.names(refusers), refusers.length);
}

const describeSplitVote = (now: Situation, { candidates }: Milestone<'splitVote'>): string =>
  now.words.splitVote(now.names(candidates), candidates.length);

/** Says why the election that the user forced has not made its candidate the leader. */
export function describeForcedElection(now: Situation, candidate: number): string | undefined {
  const campaigns = now.since('campaigned').filter(({ server }) => server === candidate);
  const [first] = campaigns;
  if (first?.step !== now.move.step + 1) return undefined;
  // Pre-votes are repeated for the same term.
  const end = campaigns.find((one) => one !== first && one.preVote === first.preVote)?.step ?? Number.POSITIVE_INFINITY;
  const isOfElection = ({ server, term, step }: Milestone<'voteRefused' | 'electionLost'>): boolean =>
    server === candidate && term === first.term && step > first.step && step <= end;
  const refusals = now.since('voteRefused').filter((one) => isOfElection(one) && one.why === 'leaderAlive');
  // A server that leads, or has just restarted, gives the same reason.
  const followers = now.before.servers.filter(
    ({ id, leader }) => leader !== 0 && leader !== id && refusals.some(({ voter }) => voter === id),
  );
  if (followers.length > 0) return now.words.turnedAway(now.names(followers), followers.length, first.preVote);
  const split = now.since('splitVote').find(({ term }) => term === first.term);
  const lost = now.since('electionLost').find(isOfElection);
  return split ? describeSplitVote(now, split) : lost && describeLostElection(now, lost);
}
