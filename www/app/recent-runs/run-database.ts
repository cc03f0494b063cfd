import type { DBSchema, IDBPDatabase, IDBPTransaction } from 'idb';
import { Connection, withTimeout } from '../../src/state/session/connection.js';
import type { StoredRun } from '../../src/state/session/session.js';
import { MAX_AGE_MS, replaceBlobs } from '../../src/state/session/session-store.js';
import type { Summary } from './summary.js';

const DATABASE = 'raft-playground-runs';
export const MAX_RUNS = 20;
export const MAX_DAYS = MAX_AGE_MS / (24 * 3_600_000);

interface Schema extends DBSchema {
  summaries: { key: string; value: Summary };
  /** By the key of its summary. */
  runs: { key: string; value: StoredRun };
  /** The paths of the sites whose sessions have been imported. */
  imports: { key: string; value: true };
}

const STORES = ['summaries', 'runs', 'imports'] as const;
type Stores<Mode extends IDBTransactionMode> = IDBPTransaction<Schema, typeof STORES, Mode>;

export interface RunRecord {
  summary: Summary;
  run: StoredRun;
  /** The key of a record that this one continues. The same transaction deletes it. */
  replaces?: string | undefined;
}

/** Stores the recent runs of all tabs in IndexedDB. Reading rejects if storage is blocked or silent. */
export class RunDatabase {
  readonly #connection = new Connection<Schema>(DATABASE, {
    create(db) {
      db.createObjectStore('summaries', { keyPath: 'key' });
      db.createObjectStore('runs');
      db.createObjectStore('imports');
    },
    onOpen: () => this.#flush(),
  });
  readonly #opening = this.#connection.open();
  /** The latest version of each record that has not been written yet. */
  readonly #unwritten = new Map<string, RunRecord>();
  /** The keys that this page has written. Only a new key can make the list too long. */
  readonly #written = new Set<string>();

  constructor() {
    // Each request reports the failure.
    this.#opening.catch(() => {});
  }

  /**
   * Runs synchronously up to the commit if there is a connection, because the page may be unloading. If it rejects, the
   * record is tried again with the next one, or when storage answers.
   */
  async put(record: RunRecord): Promise<void> {
    this.#unwritten.set(record.summary.key, record);
    if (!this.#connection.db) await this.#db();
    await withTimeout(Promise.all([...this.#unwritten.values()].map((one) => this.#write(one))));
  }

  /** The newest comes first. */
  async list(): Promise<Summary[]> {
    const all = await this.#request('readonly', (stores) => stores.objectStore('summaries').getAll());
    return all
      .filter(({ at }) => Number.isFinite(at) && at > Date.now() - MAX_AGE_MS)
      .sort((a, b) => b.at - a.at)
      .slice(0, MAX_RUNS);
  }

  /** Resolves to `undefined` if the record is gone. */
  async get(key: string): Promise<{ summary: Summary; run: StoredRun | undefined } | undefined> {
    const [summary, run] = await this.#request('readonly', (stores) =>
      Promise.all([stores.objectStore('summaries').get(key), stores.objectStore('runs').get(key)]),
    );
    return summary && { summary, run };
  }

  async clear(): Promise<void> {
    this.#unwritten.clear();
    await this.#request('readwrite', (stores) =>
      Promise.all([stores.objectStore('summaries').clear(), stores.objectStore('runs').clear()]),
    );
  }

  /** Deletes what `list` leaves out. */
  async dropOld(): Promise<void> {
    // The keys are read first, so that a record which another tab adds meanwhile is not among them.
    const keys = await this.#request('readonly', (stores) => stores.objectStore('summaries').getAllKeys());
    const kept = new Set((await this.list()).map(({ key }) => key));
    const old = keys.filter((key) => !kept.has(key));
    if (old.length > 0)
      await this.#request('readwrite', (stores) => Promise.all(old.map((key) => remove(stores, key))));
  }

  async hasImported(path: string): Promise<boolean> {
    return (await this.#request('readonly', (stores) => stores.objectStore('imports').get(path))) === true;
  }

  async markImported(path: string): Promise<void> {
    await this.#request('readwrite', (stores) => stores.objectStore('imports').put(true, path));
  }

  dispose(): void {
    this.#connection.close();
  }

  async #db(): Promise<IDBPDatabase<Schema>> {
    await withTimeout(this.#opening);
    if (!this.#connection.db) throw new Error('the database is not open');
    return this.#connection.db;
  }

  async #request<Mode extends IDBTransactionMode, T>(
    mode: Mode,
    requests: (stores: Stores<Mode>) => Promise<T>,
  ): Promise<T> {
    return withTimeout(transact(await this.#db(), mode, requests));
  }

  #flush(): void {
    for (const record of this.#unwritten.values()) this.#write(record).catch(() => {});
  }

  async #write(record: RunRecord): Promise<void> {
    const { key } = record.summary;
    await this.#commit(record).catch(() => replaceBlobs(record.run).then(() => this.#commit(record)));
    if (this.#unwritten.get(key) === record) this.#unwritten.delete(key);
    if (this.#written.has(key)) return;
    this.#written.add(key);
    this.dropOld().catch(() => {});
  }

  async #commit(record: RunRecord): Promise<void> {
    const { summary, run, replaces } = record;
    const { db } = this.#connection;
    if (!db) throw new Error('the database is not open');
    // It has been written, cleared or superseded meanwhile.
    if (this.#unwritten.get(summary.key) !== record) return;
    await transact(db, 'readwrite', (stores) =>
      Promise.all([
        stores.objectStore('runs').put(run, summary.key),
        stores.objectStore('summaries').put(summary),
        replaces && remove(stores, replaces),
      ]),
    );
  }
}

/**
 * Makes all requests at once, and commits. A transaction that stayed open would hold up the write at the page's
 * unloading, and the browser would drop both.
 */
async function transact<Mode extends IDBTransactionMode, T>(
  db: IDBPDatabase<Schema>,
  mode: Mode,
  requests: (stores: Stores<Mode>) => Promise<T>,
): Promise<T> {
  const stores = db.transaction(STORES, mode);
  const result = requests(stores);
  stores.commit();
  return (await Promise.all([result, stores.done]))[0];
}

function remove(stores: Stores<'readwrite'>, key: string): Promise<unknown> {
  return Promise.all([stores.objectStore('summaries').delete(key), stores.objectStore('runs').delete(key)]);
}
