// Whether one side of a partition can make progress.

import { isQuorum } from '../../../model/cluster/majority.js';
import type { Facts } from './facts.js';

/** Whether a server of this side could find a quorum there, without a restart. */
export function hasMajority(side: number[], facts: Facts): boolean {
  const running = facts.servers.filter(({ id, look }) => side.includes(id) && look !== 'crashed');
  return running.some(({ configuration }) =>
    isQuorum(configuration, (id) => running.some((voter) => voter.id === id), facts.needsMajority),
  );
}
