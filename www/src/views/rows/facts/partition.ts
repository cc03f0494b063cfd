// Whether one side of a partition can make progress.

import { isQuorum } from '../../../analysis/cluster/majority.js';
import type { Facts, ServerFacts } from './facts.js';

/**
 * Whether a server of this side could find a quorum there among the servers that run. Each counts the voters of its own
 * configuration, but an outdated one is of no use if those voters have newer logs.
 */
export function hasMajority(side: number[], { servers, needsMajority, comparesLogs }: Facts): boolean {
  const running = servers.filter(({ id, look }) => side.includes(id) && look !== 'crashed' && look !== 'paused');
  return running.some((candidate) => {
    const supporters = running.filter((voter) => !comparesLogs || isUpToDate(candidate, voter));
    return isQuorum(candidate.configuration, (id) => supporters.some((voter) => voter.id === id), needsMajority);
  });
}

/** Whether the candidate's log is at least as up-to-date as the voter's (§5.4.1). */
const isUpToDate = (candidate: ServerFacts, voter: ServerFacts): boolean =>
  (candidate.lastTerm - voter.lastTerm || candidate.lastIndex - voter.lastIndex) >= 0;
