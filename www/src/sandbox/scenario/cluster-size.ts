import { isMember } from '../../analysis/cluster/configurations.js';
import { readMembership } from '../../analysis/cluster/membership.js';
import type { Run } from '../../engine/run.js';

/** How many servers are in the latest configuration, and how many have left it. One is `leaving` until a majority stores its removal. */
export function countMembers(run: Run): { members: number; leaving: number; removed: number } {
  const { servers, latest } = readMembership(run);
  const count = (kind: string): number => servers.filter(({ exit }) => exit === kind).length;
  const members = servers.filter((_, i) => isMember(latest, i + 1)).length;
  return { members, leaving: count('leaving'), removed: count('removed') };
}
