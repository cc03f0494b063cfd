import type { DBSchema, IDBPDatabase, IDBPTransaction } from 'idb';
import { Connection, withTimeout } from '../../src/store/session/connection.js';
import type { StoredRun } from '../../src/store/session/session.js';
import { replaceBlobs } from '../../src/store/session/session-store.js';
import { isTime } from '../age.js';
import { firstKey } from './entry.js';
import type { Summary } from './summary.js';

const DATABASE = 'raft-playground-runs';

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
  key: string;
  /** Without it, only the position is new. That lists no run again which has been deleted meanwhile. */
  summary?: Omit<Summary, 'key'> | undefined;
  run: StoredRun;
  /** The keys of the records that this one continues. The same transaction deletes them. */
  replaces?: string[] | undefined;
}

/** Stores the recent runs of all tabs in IndexedDB. Reading rejects if storage is blocked or silent. */
export class RunDatabase {
  readonly #connection = new Connection<Schema>(DATABASE, {
    create(db) {
      db.createObjectStore('summaries', { keyPath: 'key' });
      db.createObjectStore('runs');
      db.createObjectStore('imports');
    },
    onOpen: () => void this.#flush().catch(() => {}),
  });
  readonly #opening = this.#connection.open();
  /** The latest version of each record that has not been written yet. */
  readonly #unwritten = new Map<string, RunRecord>();
  readonly #onAllWritten: () => void;

  constructor(onAllWritten: () => void) {
    this.#onAllWritten = onAllWritten;
    // Each request reports the failure.
    this.#opening.catch(() => {});
  }

  /**
   * Runs synchronously up to the commit if there is a connection, because the page may be unloading. If it rejects, the
   * record is tried again with the next one, or when storage answers.
   */
  async put(record: RunRecord): Promise<void> {
    for (const key of record.replaces ?? []) this.#unwritten.delete(key);
    this.#unwritten.set(record.key, record);
    if (!this.#connection.db) await this.#db();
    await withTimeout(this.#flush());
  }

  /** Whether work has been put under this key that is not stored yet. */
  isUnwritten(key: string): boolean {
    return this.#unwritten.get(key)?.summary !== undefined;
  }

  /** The newest comes first, and one whose time is damaged last. */
  async list(): Promise<Summary[]> {
    const all = await this.#request('readonly', (stores) => stores.objectStore('summaries').getAll());
    const timeOf = ({ at }: Summary) => (isTime(at) ? at : 0);
    return all.sort((a, b) => timeOf(b) - timeOf(a));
  }

  /** The summary with this key, or else that of the record which has replaced it. */
  async find(key: string): Promise<Summary | undefined> {
    const all = await this.list();
    return all.find((one) => one.key === key) ?? all.find((one) => firstKey(one.key) === firstKey(key));
  }

  get(key: string): Promise<StoredRun | undefined> {
    return this.#request('readonly', (stores) => stores.objectStore('runs').get(key));
  }

  /** The runs that pass a test, by their keys. It reads them one by one, because each may be large. */
  async filter(test: (run: StoredRun) => boolean): Promise<Map<string, StoredRun>> {
    const found = new Map<string, StoredRun>();
    for (const { key } of await this.list()) {
      // A run that cannot be read is reported when it is opened.
      const run = await this.get(key).catch(() => undefined);
      if (run && test(run)) found.set(key, run);
    }
    return found;
  }

  async delete(key: string): Promise<void> {
    this.#unwritten.delete(key);
    await this.#request('readwrite', (stores) => remove(stores, key));
    // Work that did not fit may fit now.
    await this.#flush().catch(() => {});
  }

  async clear(): Promise<void> {
    this.#unwritten.clear();
    await this.#request('readwrite', (stores) =>
      Promise.all([stores.objectStore('summaries').clear(), stores.objectStore('runs').clear()]),
    );
  }

  /** Deletes the runs without a summary. The user has deleted each, and a tab that had it open has then stored its position. */
  async dropUnlisted(): Promise<void> {
    // The keys are read first, so that a record which another tab adds meanwhile is not among them.
    const keys = await this.#request('readonly', (stores) => stores.objectStore('runs').getAllKeys());
    const listed = new Set(await this.#request('readonly', (stores) => stores.objectStore('summaries').getAllKeys()));
    const unlisted = keys.filter((key) => !listed.has(key));
    if (unlisted.length > 0)
      await this.#request('readwrite', (stores) => Promise.all(unlisted.map((key) => remove(stores, key))));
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

  #flush(): Promise<unknown> {
    return Promise.all([...this.#unwritten.values()].map((record) => this.#write(record)));
  }

  async #write(record: RunRecord): Promise<void> {
    await this.#commit(record).catch(() => replaceBlobs(record.run).then(() => this.#commit(record)));
    if (this.#unwritten.get(record.key) === record) this.#unwritten.delete(record.key);
    if (this.#unwritten.size === 0) this.#onAllWritten();
  }

  async #commit(record: RunRecord): Promise<void> {
    const { key, summary, run, replaces = [] } = record;
    const { db } = this.#connection;
    if (!db) throw new Error('the database is not open');
    // It has been written, cleared or superseded meanwhile.
    if (this.#unwritten.get(key) !== record) return;
    await transact(db, 'readwrite', (stores) =>
      Promise.all([
        stores.objectStore('runs').put(run, key),
        summary && stores.objectStore('summaries').put({ ...summary, key }),
        ...replaces.map((old) => remove(stores, old)),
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
