import type { DBSchema, IDBPDatabase } from 'idb';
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
    const all = await withTimeout((await this.#db()).getAll('summaries'));
    return all
      .filter(({ at }) => Number.isFinite(at) && at > Date.now() - MAX_AGE_MS)
      .sort((a, b) => b.at - a.at)
      .slice(0, MAX_RUNS);
  }

  /** Resolves to `undefined` if the record is gone. */
  async get(key: string): Promise<{ summary: Summary; run: StoredRun | undefined } | undefined> {
    const reading = (await this.#db()).transaction(['summaries', 'runs']);
    const parts = Promise.all([reading.objectStore('summaries').get(key), reading.objectStore('runs').get(key)]);
    reading.commit();
    const [[summary, run]] = await withTimeout(Promise.all([parts, reading.done]));
    return summary && { summary, run };
  }

  async clear(): Promise<void> {
    this.#unwritten.clear();
    const db = await this.#db();
    await withTimeout(db.getAllKeys('summaries').then((keys) => this.#delete(keys, db)));
  }

  /** Deletes what `list` leaves out. */
  async dropOld(): Promise<void> {
    const db = await this.#db();
    // The keys are read first, so that a record which another tab adds meanwhile is not among them.
    const keys = await db.getAllKeys('summaries');
    const kept = new Set((await this.list()).map(({ key }) => key));
    await this.#delete(
      keys.filter((key) => !kept.has(key)),
      db,
    );
  }

  async hasImported(path: string): Promise<boolean> {
    return (await withTimeout((await this.#db()).get('imports', path))) === true;
  }

  async markImported(path: string): Promise<void> {
    await (await this.#db()).put('imports', true, path);
  }

  dispose(): void {
    this.#connection.close();
  }

  async #db(): Promise<IDBPDatabase<Schema>> {
    await withTimeout(this.#opening);
    if (!this.#connection.db) throw new Error('the database is not open');
    return this.#connection.db;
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
    const change = db.transaction(['summaries', 'runs'], 'readwrite');
    const [summaries, runs] = [change.objectStore('summaries'), change.objectStore('runs')];
    const requests: Promise<unknown>[] = [change.done, runs.put(run, summary.key), summaries.put(summary)];
    if (replaces) requests.push(runs.delete(replaces), summaries.delete(replaces));
    change.commit();
    await Promise.all(requests);
  }

  async #delete(keys: string[], db: IDBPDatabase<Schema>): Promise<void> {
    if (keys.length === 0) return;
    const change = db.transaction(['summaries', 'runs'], 'readwrite');
    const stores = [change.objectStore('summaries'), change.objectStore('runs')];
    const deletions = keys.flatMap((key) => stores.map((store) => store.delete(key)));
    change.commit();
    await Promise.all([...deletions, change.done]);
  }
}
