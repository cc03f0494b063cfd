import { isMember } from '../../analysis/cluster/configurations.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import type { Run } from '../../engine/run.js';

/**
 * How many servers are in the latest configuration, and how many have left it. One is `leaving` until a majority stores its removal.
 * Those that a forced recovery left out still count as members, since nothing has removed them.
 */
export function countMembers(run: Run): { members: number; leaving: number; removed: number } {
  const { servers, latest, leftOut } = readMembership(run);
  const count = (kind: string): number => servers.filter(({ exit }) => exit === kind).length;
  const members = servers.filter((_, i) => isMember(latest, i + 1) || leftOut.includes(i + 1)).length;
  return { members, leaving: count('leaving'), removed: count('removed') };
}
