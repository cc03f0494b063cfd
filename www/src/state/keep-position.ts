import type { Cluster } from '../engine.js';

/** Goes elsewhere and comes back to the same branch, step and time. */
export function keepingPlace<T>(cluster: Cluster, work: () => T): T {
  const { branch, step, timeMs } = cluster.frame().header;
  try {
    return work();
  } finally {
    cluster.switchBranch(branch, step);
    // Between two steps time may have gone on; only the end of a branch is shown as it was left.
    if (cluster.frame().header.timeMs !== timeMs && cluster.stepAt(timeMs) === step) cluster.seekTime(timeMs);
    // Whoever holds the frame sees the present moment again.
    cluster.frame();
  }
}
