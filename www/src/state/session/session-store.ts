import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { Session } from './session.js';
import { claimTabId } from './tab-claim.js';

const DATABASE = 'raft-playground';
/** How many sessions of other tabs are kept. The most recent ones stay. */
export const MAX_SESSIONS = 20;
/** Older sessions are dropped. */
export const MAX_AGE_MS = 30 * 24 * 3_600_000;
/** A change is written once nothing else has changed for this long. */
const DEBOUNCE_MS = 300;
/** During playback, the interval between two writes. */
const MAX_DELAY_MS = 2_000;
/** After a write, the next one waits this many times as long as it took, so that a very long run does not stutter. */
const COOLDOWN_FACTOR = 20;
const MAX_COOLDOWN_MS = 10_000;
/** If IndexedDB does not answer within this time, nothing is stored. */
const TIMEOUT_MS = 4_000;
/**
 * Chromium often loses a large session, or one with a file, if its write starts only at `pagehide`.
 * `beforeunload` comes early enough, but phones do not always send it.
 */
const UNLOAD_EVENTS = ['beforeunload', 'pagehide'];

interface Stored extends Session {
  /** The author's draft as JSON, because cloning the objects of a long script is slow. */
  draft?: string;
  key: string;
  at: number;
}

interface Schema extends DBSchema {
  sessions: { key: string; value: Stored; indexes: { at: number } };
}

/** IndexedDB has not answered. In WebKit, a transaction that is frozen in the page cache blocks all later ones. */
class StorageTimeoutError extends Error {}

function withTimeout<T>(request: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new StorageTimeoutError()), TIMEOUT_MS);
    void request.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * Stores the session of one playground in one browser tab, in IndexedDB.
 *
 * If storage is forbidden, full or broken, the session is lost but everything else keeps working.
 */
export class SessionStore {
  /** `null`: the browser has dropped the connection, as it does when storage fails or is cleared. */
  #db: IDBPDatabase<Schema> | null = null;
  #isDisposed = false;
  /** A session may be stored that has not been read. It is neither overwritten nor deleted. */
  #hasUnread = false;
  readonly #key: string;
  readonly #inheritedKey: string;
  readonly #read: () => Session | null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #dueAt = 0;
  #cooldownEndsAt = 0;
  #isDirty = false;
  /** The latest session that was to be written. */
  #latest: Session | null = null;

  private constructor(key: string, cameFrom: string, read: () => Session | null) {
    this.#key = key;
    this.#inheritedKey = cameFrom;
    this.#read = read;
    for (const type of UNLOAD_EVENTS) addEventListener(type, this.#onLeave);
    document.addEventListener('visibilitychange', this.#onHide);
  }

  /**
   * `name` tells the playgrounds of a page apart, and `read` returns the session to store. Resolves to `null` if
   * storage is unavailable. If it does not answer, the store writes nothing and `take` rejects.
   */
  static async open(name: string, read: () => Session | null): Promise<SessionStore | null> {
    try {
      const { own, cameFrom, isNew } = await claimTabId();
      const key = (id: string) => `${id} ${location.pathname} ${name}`;
      const storage = new SessionStore(key(own), key(cameFrom), read);
      storage.#hasUnread = !isNew;
      try {
        await storage.#connect();
      } catch (error) {
        storage.dispose();
        return error instanceof StorageTimeoutError ? storage : null;
      }
      void storage.#dropOld().catch(() => {});
      return storage;
    } catch {
      return null;
    }
  }

  /**
   * The stored session of this tab, or of the tab that it was duplicated from. Rejects if it cannot be read now, and then
   * leaves it for the next page load.
   */
  async take(): Promise<Session | null> {
    const stored = await withTimeout(this.#get()).catch((error: unknown) => {
      const isLostForGood = error instanceof DOMException && error.name === 'NotReadableError';
      if (isLostForGood || !this.#hasUnread) return undefined;
      this.dispose();
      throw error;
    });
    if (this.#hasUnread) this.scheduleSave();
    this.#hasUnread = false;
    try {
      if (stored?.author && stored.draft) stored.author.draft = JSON.parse(stored.draft);
      return stored ?? null;
    } catch {
      return null;
    }
  }

  async #get(): Promise<Stored | undefined> {
    if (!this.#db) throw new Error('the database is not open');
    const reading = this.#db.transaction('sessions');
    const own = reading.store.get(this.#key);
    const inherited = this.#inheritedKey === this.#key ? own : reading.store.get(this.#inheritedKey);
    reading.commit();
    const [first, second] = await Promise.all([own, inherited, reading.done]);
    return first ?? second;
  }

  /** Schedules a write. */
  scheduleSave(): void {
    const now = performance.now();
    if (!this.#isDirty) this.#dueAt = now + MAX_DELAY_MS;
    this.#isDirty = true;
    clearTimeout(this.#timer);
    const wait = Math.max(0, Math.min(DEBOUNCE_MS, this.#dueAt - now), this.#cooldownEndsAt - now);
    this.#timer = setTimeout(() => this.#write(), wait);
  }

  async forget(): Promise<void> {
    this.#latest = null;
    this.#cancelScheduledSave();
    if (!this.#hasUnread) await this.#db?.delete('sessions', this.#key).catch(() => {});
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#cancelScheduledSave();
    for (const type of UNLOAD_EVENTS) removeEventListener(type, this.#onLeave);
    document.removeEventListener('visibilitychange', this.#onHide);
    this.#db?.close();
    this.#db = null;
  }

  /** Opens the database, and resolves to whether that succeeded. */
  async #connect(): Promise<boolean> {
    const database = openDB<Schema>(DATABASE, 1, {
      upgrade: (db) => void db.createObjectStore('sessions', { keyPath: 'key' }).createIndex('at', 'at'),
      terminated: () => {
        this.#db = null;
        this.#reconnect(MAX_DELAY_MS);
      },
    });
    const db = await withTimeout(database).catch((error: unknown) => {
      // Close a connection that opens after the timeout.
      database.then((late) => late.close()).catch(() => {});
      throw error;
    });
    if (this.#isDisposed) db.close();
    else this.#db = db;
    return this.#db !== null;
  }

  /** Reconnects with exponential backoff. */
  #reconnect(waitMs: number): void {
    setTimeout(async () => {
      if (this.#isDisposed) return;
      if (await this.#connect().catch(() => false)) this.scheduleSave();
      else this.#reconnect(2 * waitMs);
    }, waitMs);
  }

  readonly #onHide = (): void => {
    if (this.#isDirty) this.#write();
  };

  /** Panels scroll and zoom without telling the store, so leaving the page always writes. */
  readonly #onLeave = (): void => this.#write();

  #cancelScheduledSave(): void {
    clearTimeout(this.#timer);
    this.#isDirty = false;
  }

  /** Runs synchronously up to the commit, because the page may be unloading. */
  #write(): void {
    this.#cancelScheduledSave();
    if (!this.#db || this.#hasUnread) return;
    const start = performance.now();
    try {
      const session = this.#read();
      this.#latest = session;
      if (session)
        this.#put(session)
          .catch(() => this.#putAsText(session))
          .catch(() => {});
    } catch {
      // Errors are ignored: a run that has failed is not worth storing, and a lost session is not reported.
    } finally {
      const end = performance.now();
      this.#cooldownEndsAt = end + Math.min(MAX_COOLDOWN_MS, (end - start) * COOLDOWN_FACTOR);
    }
  }

  async #put(session: Session): Promise<void> {
    if (!this.#db || session !== this.#latest) return;
    const change = this.#db.transaction('sessions', 'readwrite');
    const put = change.store.put({ ...session, ...serializeDraft(session), key: this.#key, at: Date.now() });
    change.commit();
    await Promise.all([put, change.done]);
  }

  /** Stores the session with its Blobs as text. An in-memory database, as in a private window, may reject Blobs. */
  async #putAsText(session: Session): Promise<void> {
    for (const run of session.runs) {
      const { file, ...source } = run.source;
      if (file) run.source = { ...source, text: await file.text() };
      if (run.recording instanceof Blob) run.recording = await run.recording.text();
    }
    await this.#put(session);
  }

  /** Uses no cursor, because its transaction would stay open if the user left the page meanwhile. */
  async #dropOld(): Promise<void> {
    if (!this.#db) return;
    const reading = this.#db.transaction('sessions');
    const byAge = reading.store.index('at');
    const keys = Promise.all([
      byAge.getAllKeys(),
      byAge.getAllKeys(IDBKeyRange.lowerBound(Date.now() - MAX_AGE_MS)),
      reading.done,
    ]);
    reading.commit();
    const [all, recent] = await keys;
    const isOther = (key: string) => key !== this.#key && key !== this.#inheritedKey;
    const kept = recent.filter(isOther).slice(-MAX_SESSIONS);
    const dropped = all.filter((key) => isOther(key) && !kept.includes(key));
    if (dropped.length === 0 || !this.#db) return;
    const change = this.#db.transaction('sessions', 'readwrite');
    const deletions = dropped.map((key) => change.store.delete(key));
    change.commit();
    await Promise.all([...deletions, change.done]);
  }
}

const serializedDrafts = new WeakMap<object, string>();

function serializeDraft({ author }: Session): Partial<Stored> {
  if (!author?.draft) return {};
  const draft = serializedDrafts.get(author.draft) ?? JSON.stringify(author.draft);
  serializedDrafts.set(author.draft, draft);
  return { author: { ...author, draft: null }, draft };
}
