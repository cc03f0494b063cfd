import type { Cluster } from '../engine.js';

/** Runs `work`, which may seek, and then returns to the same branch, step and time. */
export function keepingPlace<T>(cluster: Cluster, work: () => T): T {
  const { branch, step, timeMs } = cluster.frame().header;
  try {
    return work();
  } finally {
    cluster.switchBranch(branch, step);
    // Time may have advanced between two steps, and only the end of a branch remembers that.
    if (cluster.frame().header.timeMs !== timeMs && cluster.stepAt(timeMs) === step) cluster.seekTime(timeMs);
    // Refills the shared frame object for callers that hold it.
    cluster.frame();
  }
}

/** Reads the cluster at the end of the current branch, without changing its position. */
export function atHead<T>(cluster: Cluster, read: () => T): T {
  const { step, headStep } = cluster.frame().header;
  if (step === headStep) return read();
  return keepingPlace(cluster, () => {
    cluster.seek(headStep);
    return read();
  });
}
