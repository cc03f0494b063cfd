// Each reset starts a new generation of the cluster, with a database and a channel of its own. A reset therefore waits for no
// tab, and a tab that was paused meanwhile cannot bring its old log into the new cluster.

import { deleteDB } from 'idb';
import { CLUSTER } from './identity.js';

const KEY = `${CLUSTER}generation`;
const latest = () => Number(localStorage.getItem(KEY)) || 0;

/** The name of the database and the channel of the latest generation. `onReset` is called when a newer one starts. */
export function joinGeneration(onReset: () => void): string {
  const generation = latest();
  addEventListener('storage', () => latest() !== generation && onReset());
  // An old database that cannot be deleted only takes up space.
  deleteBefore(generation).catch(() => {});
  return generation === 0 ? CLUSTER : `${CLUSTER}#${generation}`;
}

/** Discards the state of all nodes at once. Discarding only one would let it forget its votes. */
export function resetCluster(): void {
  localStorage.setItem(KEY, String(Math.max(Date.now(), latest() + 1)));
}

async function deleteBefore(generation: number): Promise<void> {
  const isOlder = (name: string) => {
    const [cluster, number = 0] = name.split('#');
    return cluster === CLUSTER && Number(number) < generation;
  };
  const names = (await indexedDB.databases()).map(({ name = '' }) => name);
  await Promise.all(names.filter(isOlder).map((name) => deleteDB(name)));
}
