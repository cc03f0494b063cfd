// The writes of each node, in one IndexedDB object store per node.

import { openDB } from 'idb';
import type { Write } from '../../src/node.js';
import { VOTERS } from './identity.js';

export interface NodeStorage {
  /** What was stored when the storage was opened, oldest first. */
  writes: Write[];
  /** Resolves when the write is on disk. */
  append(write: Write): Promise<void>;
}

/** `onReset` must stop the node: the database is deleted as soon as every tab has closed it. */
export async function openStorage(name: string, id: number, onReset: () => void): Promise<NodeStorage> {
  const db = await openDB(name, 1, {
    upgrade(created) {
      for (const voter of VOTERS) created.createObjectStore(`S${voter}`, { autoIncrement: true });
    },
    blocking() {
      onReset();
      db.close();
    },
  });
  return {
    writes: await db.getAll(`S${id}`),
    async append(write) {
      // By default a browser may report success before the data reaches the disk.
      const { store, done } = db.transaction(`S${id}`, 'readwrite', { durability: 'strict' });
      await Promise.all([write.snapshot && store.clear(), store.add(write), done]);
    },
  };
}
