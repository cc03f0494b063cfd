import { type DBSchema, type IDBPDatabase, openDB } from 'idb';

/** IndexedDB counts as silent if it does not answer within this time. */
const TIMEOUT_MS = 4_000;
/** The wait before the first attempt to reconnect. */
const RECONNECT_MS = 2_000;

/** IndexedDB has not answered. In WebKit, a transaction that is frozen in the page cache blocks all later ones. */
export class StorageTimeoutError extends Error {}

export function withTimeout<T>(request: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new StorageTimeoutError()), TIMEOUT_MS);
    void request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

interface Options<Schema extends DBSchema> {
  /** Creates the object stores of a new database. */
  create(db: IDBPDatabase<Schema>): void;
  /** Called each time that the database has been opened, however late. */
  onOpen(): void;
}

/** A connection to version 1 of a database. If the browser drops it, as when storage is cleared, it is opened again. */
export class Connection<Schema extends DBSchema> {
  /** `null` while there is no connection. */
  db: IDBPDatabase<Schema> | null = null;
  readonly #name: string;
  readonly #options: Options<Schema>;
  #isClosed = false;

  constructor(name: string, options: Options<Schema>) {
    this.#name = name;
    this.#options = options;
  }

  /** Rejects if storage is forbidden or broken. It may never settle. */
  async open(): Promise<void> {
    const db = await openDB<Schema>(this.#name, 1, {
      upgrade: this.#options.create,
      terminated: () => {
        this.db = null;
        this.#reconnect(RECONNECT_MS);
      },
    });
    if (this.#isClosed || this.db) return db.close();
    this.db = db;
    this.#options.onOpen();
  }

  close(): void {
    this.#isClosed = true;
    this.db?.close();
    this.db = null;
  }

  /** Reconnects with exponential backoff. */
  #reconnect(waitMs: number): void {
    setTimeout(() => {
      if (!this.#isClosed && !this.db) withTimeout(this.open()).catch(() => this.#reconnect(2 * waitMs));
    }, waitMs);
  }
}
