// Up to release 0.1.15, a session kept the user's membership changes beside its run. Such a change still goes on.

import type { MembershipGoal } from '../../analysis/membership-request.js';
import { ancestry } from '../../engine/ancestry.js';
import type { Cluster } from '../../engine.js';
import type { BranchStep } from '../runs/undo-stack.js';

/** From this moment on, `goal` is in progress. `null`: the change has been reached or stopped. */
export interface StoredGoal extends BranchStep {
  goal: MembershipGoal | null;
}

/** Those of the moments that lie on the current branch, or on an ancestor before its fork. */
export function onBranch<T extends BranchStep>(cluster: Cluster, moments: readonly T[]): T[] {
  if (moments.length === 0) return [];
  const way = ancestry(cluster.branches(), cluster.frame().header.branch);
  return moments.filter(({ branch, step }) => way.some((part) => part.branch === branch && step <= part.upTo));
}
