import type { Run } from '../../engine/run.js';
import { readMembership } from '../../model/cluster/membership.js';
import { isSpare } from '../../model/index.js';

/** How many servers are outside the latest configuration and still drawn. One is `leaving` until a majority stores its removal. */
export function countFormerMembers(run: Run): { leaving: number; removed: number } {
  const { servers } = run.frame();
  const isKnown = servers.some(({ member }) => member !== 0);
  const outsiders = servers.filter((server) => isKnown && server.member === 0 && !isSpare(server));
  const statuses = outsiders.length > 0 ? readMembership(run).servers : [];
  const count = (exit: string): number => outsiders.filter(({ id }) => statuses[id - 1]?.exit === exit).length;
  return { leaving: count('leaving'), removed: count('removed') };
}
