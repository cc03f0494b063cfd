// Which membership change is in progress at each moment of a run. A request applies only where it lies in the past.

import type { Cluster } from '../../engine.js';
import type { MembershipGoal } from '../../model/sandbox.js';
import { ancestry } from '../author-marks.js';
import type { BranchStep } from '../runs/undo-stack.js';

/** From this moment on, `goal` is in progress. `null`: the change has been reached or stopped. */
export interface GoalChange extends BranchStep {
  goal: MembershipGoal | null;
}

/** Those of the moments that lie on the current branch, or on an ancestor before its fork. */
export function onBranch<T extends BranchStep>(cluster: Cluster, moments: readonly T[]): T[] {
  if (moments.length === 0) return [];
  const way = ancestry(cluster.branches(), cluster.frame().header.branch);
  return moments.filter(({ branch, step }) => way.some((part) => part.branch === branch && step <= part.upTo));
}

/** The goal of the latest change in the past. Of two at the same step, the one that was recorded later counts. */
export function goalIn(cluster: Cluster, changes: readonly GoalChange[]): MembershipGoal | null {
  const inOrder = onBranch(cluster, changes).sort((a, b) => a.step - b.step);
  return inOrder.findLast(({ step }) => step <= cluster.frame().header.step)?.goal ?? null;
}

/** The history in which `goal` is in progress from the present moment on. */
export function withGoal(
  cluster: Cluster,
  changes: readonly GoalChange[],
  goal: MembershipGoal | null,
): readonly GoalChange[] {
  if (JSON.stringify(goal) === JSON.stringify(goalIn(cluster, changes))) return changes;
  const { branch, step } = cluster.frame().header;
  return [...changes, { branch, step, goal }];
}
