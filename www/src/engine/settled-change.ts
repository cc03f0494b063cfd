import type { Cluster } from './cluster.js';

/**
 * Like `Cluster.onChange`, but calls `listener` once, in a microtask, for all changes that a script has made in a row.
 * Returns a function that removes it, also from a call that is already queued.
 */
export function onSettledChange(cluster: Pick<Cluster, 'onChange'>, listener: () => void): () => void {
  let isQueued = false;
  const remove = cluster.onChange(() => {
    if (isQueued) return;
    isQueued = true;
    queueMicrotask(() => {
      if (!isQueued) return;
      isQueued = false;
      listener();
    });
  });
  return () => {
    isQueued = false;
    remove();
  };
}
