// The database of sessions stays at version 1, because elements of earlier releases on the same origin open it. If Back
// restores a page from the browser's cache after a later page has opened its session, the restored page stops saving that
// session. Only the site then reloads.

import type { DBSchema, IDBPObjectStore } from 'idb';
import { Connection, StorageTimeoutError, withTimeout } from './connection.js';
import { holdsOnlyCopy } from './only-copy.js';
import type { RecentRuns } from './recent-runs.js';
import { SaveScheduler } from './save-scheduler.js';
import type { Session, StoredRun, StoredSession } from './session.js';
import { claimTabId, watchStale } from './tab-claim.js';

/** Elements of earlier releases on the same origin open version 1 of this database, so it must stay at that version. */
const DATABASE = 'raft-playground';
/** The newest sessions of other tabs always stay, because those tabs may still be open. */
const KEPT_SESSIONS = 20;
/** A page load examines this many of the older sessions, so that its cost does not grow with the number that stay. */
const EXAMINED_SESSIONS = 10;

/** What a store needs from its playground. */
export interface SessionHost {
  /** The session to store. */
  read(): Session | null;
  /** Called after each attempt to store it. */
  onWrite(isStored: boolean): void;
}

interface SessionRecord extends StoredSession {
  /** In a session of release 0.2.0 or earlier: `author.draft` as JSON. */
  draft?: string;
}

interface Schema extends DBSchema {
  sessions: { key: string; value: SessionRecord; indexes: { at: number } };
}

/**
 * Stores the session of one playground in one browser tab, in IndexedDB.
 *
 * If storage is forbidden, full or broken, the session is lost but everything else keeps working.
 */
export class SessionStore {
  readonly #connection = connect(() => this.scheduleSave());
  readonly #scheduler = new SaveScheduler(() => this.#write());
  readonly #disposal = new AbortController();
  /** A session may be stored that has not been read. It is neither overwritten nor deleted. */
  #hasUnread = false;
  readonly #key: string;
  /** Where the session may be, in order of preference. */
  readonly #keys: string[];
  readonly #host: SessionHost;
  /** The latest session that was to be written. */
  #latest: Session | null = null;

  private constructor(keys: string[], host: SessionHost) {
    this.#key = keys[0] as string;
    this.#keys = [...new Set(keys)];
    this.#host = host;
  }

  /**
   * `name` tells the playgrounds of a page apart. Resolves to `null` if storage is unavailable. If it does not answer in
   * time, a new tab begins to store when it does. In any other tab, nothing is written and `take` rejects.
   */
  static async open(name: string, host: SessionHost, site?: RecentRuns | null): Promise<SessionStore | null> {
    const paths = site?.paths ?? [location.pathname];
    try {
      const { own, cameFrom, isNew } = await claimTabId();
      const keys = [own, cameFrom].flatMap((tab) => paths.map((path) => `${tab} ${path} ${name}`));
      const storage = new SessionStore(keys, host);
      storage.#hasUnread = !isNew;
      try {
        watchStale(`${paths[0]} ${name}`, storage.#disposal.signal, () => {
          storage.dispose();
          site?.dispose();
          // The site shows the newer session. Another site's page is not ours to reload.
          if (site) location.reload();
        });
        await withTimeout(storage.#connection.open());
      } catch (error) {
        const isSilent = error instanceof StorageTimeoutError;
        if (!isSilent || !isNew) storage.dispose();
        return isSilent ? storage : null;
      }
      void storage.#dropExpendable().catch(() => {});
      return storage;
    } catch {
      return null;
    }
  }

  /**
   * The stored session of this tab, or of the tab that it was duplicated from. Rejects if it cannot be read now, and then
   * leaves it for the next page load.
   */
  async take(): Promise<StoredSession | null> {
    const stored = await withTimeout(this.#get()).catch((error: unknown) => {
      const isLostForGood = error instanceof DOMException && error.name === 'NotReadableError';
      if (isLostForGood || !this.#hasUnread) return undefined;
      this.dispose();
      throw error;
    });
    if (this.#hasUnread) this.scheduleSave();
    this.#hasUnread = false;
    return stored ? withDraft(stored) : null;
  }

  scheduleSave(): void {
    this.#scheduler.schedule();
  }

  async forget(): Promise<void> {
    this.#latest = null;
    this.#scheduler.cancel();
    if (!this.#hasUnread) await this.#connection.db?.delete('sessions', this.#key).catch(() => {});
  }

  dispose(): void {
    this.#disposal.abort();
    this.#scheduler.dispose();
    this.#connection.close();
  }

  async #get(): Promise<SessionRecord | undefined> {
    const { db } = this.#connection;
    if (!db) throw new Error('the database is not open');
    const reading = db.transaction('sessions');
    const records = Promise.all(this.#keys.map((key) => reading.store.get(key)));
    reading.commit();
    const [found] = await Promise.all([records, reading.done]);
    return found.find((record) => record !== undefined);
  }

  #write(): void {
    if (!this.#connection.db) this.#host.onWrite(false);
    if (!this.#connection.db || this.#hasUnread) return;
    const session = this.#host.read();
    this.#latest = session;
    if (!session) return;
    this.#put(session)
      .catch(() => Promise.all(session.runs.map(replaceBlobs)).then(() => this.#put(session)))
      .then(
        () => this.#host.onWrite(true),
        () => this.#host.onWrite(false),
      );
  }

  async #put(session: Session): Promise<void> {
    const { db } = this.#connection;
    if (!db || session !== this.#latest) return;
    const change = db.transaction('sessions', 'readwrite');
    const put = change.store.put({ ...session, key: this.#key, at: Date.now() });
    change.commit();
    await Promise.all([put, change.done]);
  }

  /**
   * Deletes old sessions of other tabs, unless they hold the only copy of the user's work. It uses no cursor, because that
   * transaction would stay open if the user left the page meanwhile.
   */
  async #dropExpendable(): Promise<void> {
    const { db } = this.#connection;
    if (!db) return;
    const reading = db.transaction('sessions');
    const byAge = Promise.all([reading.store.index('at').getAllKeys(), reading.done]);
    reading.commit();
    const others = (await byAge)[0].filter((key) => !this.#keys.includes(key));
    const examined = others.slice(0, -KEPT_SESSIONS).slice(-EXAMINED_SESSIONS);
    if (examined.length === 0) return;
    for await (const session of readSessions((key) => examined.includes(key))) {
      if (await holdsOnlyCopy(session)) continue;
      const change = db.transaction('sessions', 'readwrite');
      const deletion = change.store.delete(session.key);
      change.commit();
      await Promise.all([deletion, change.done]);
    }
  }
}

/** The readable sessions of all tabs whose keys pass `isWanted`. It reads one at a time, because each can be large. */
export async function* readSessions(isWanted: (key: string) => boolean): AsyncGenerator<StoredSession> {
  const connection = connect(() => {});
  try {
    await connection.open();
    // A transaction that stayed open would hold up the write at the page's unloading.
    const read = async <T>(request: (store: IDBPObjectStore<Schema, ['sessions'], 'sessions'>) => Promise<T>) => {
      const reading = connection.db?.transaction('sessions');
      const result = reading && request(reading.store);
      reading?.commit();
      return (await Promise.all([result, reading?.done]))[0];
    };
    for (const key of ((await read((store) => store.getAllKeys())) ?? []).filter(isWanted)) {
      const record = await read((store) => store.get(key)).catch(() => undefined);
      const session = record && withDraft(record);
      if (session) yield session;
    }
  } finally {
    connection.close();
  }
}

/** Replaces a run's Blobs by their text. An in-memory database, as in a private window, may reject Blobs. */
export async function replaceBlobs(run: StoredRun): Promise<void> {
  const { file, ...source } = run.source;
  if (file) run.source = { ...source, text: await file.text() };
  if (run.recording instanceof Blob) run.recording = await run.recording.text();
}

function connect(onOpen: () => void): Connection<Schema> {
  return new Connection<Schema>(DATABASE, {
    create: (db) => void db.createObjectStore('sessions', { keyPath: 'key' }).createIndex('at', 'at'),
    onOpen,
  });
}

/** Reads the draft of a stored session. Returns `null` if the draft is damaged. */
function withDraft(record: SessionRecord): StoredSession | null {
  try {
    if (record.author && record.draft) record.author.draft = JSON.parse(record.draft);
    return record;
  } catch {
    return null;
  }
}
