// Marks that Undo or Rewind has just happened. A run cannot tell that, because both only move to an earlier step.

import type { Cluster } from '../../engine.js';

const branches = new WeakMap<Cluster, number>();

/** Call this at the step before the move. `branch` is the one that has the move. The next step or seek clears the mark. */
export function markTakenBack(run: Cluster, branch: number): void {
  const positionOf = (): string => `${run.frame().header.branch} ${run.frame().header.step}`;
  const marked = positionOf();
  const stop = run.onChange(() => {
    if (positionOf() === marked) return;
    branches.delete(run);
    stop();
  });
  branches.set(run, branch);
}

/** The branch whose next step has just been taken back, if any. */
export const takenBackBranch = (run: Cluster): number | undefined => branches.get(run);
