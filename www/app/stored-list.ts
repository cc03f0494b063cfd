// A list of the user's work in localStorage, with one key for each item. That storage is synchronous, so a change is stored
// before the page can be left. This is stored data: see docs/reference/compatibility.md.

import { randomId } from '../src/util/random-id.js';
import { isTime } from './age.js';

export interface ListFormat<T> {
  prefix: string;
  version?: number;
  /**
   * The most characters that all records may have together. It leaves the rest of the quota to the user's progress and code.
   * A full list refuses new work, and deletes nothing.
   */
  maxLength: number;
  /** Checks what a record holds. It may throw. */
  isValid(work: T): boolean;
  /** Items with equal identities hold the same work. */
  identityOf(work: T): string;
}

/** `at` is the time of the last change, and `record` the stored JSON. */
export type Stored<T> = T & { key: string; at: number; record: string };

/** Puts deleted records back. */
export type Restore = () => void;

type PutResult<T> =
  | { outcome: 'stored'; item: Stored<T> }
  /** Another item already held the same work, and is now the newest. */
  | { outcome: 'merged' }
  | { outcome: 'refused' };

/** A record as it was last read. `parsed` is `null` if it is damaged. */
interface ReadRecord<T> {
  record: string;
  parsed: { item: Stored<T>; identity: string } | null;
}

export class StoredList<T> {
  /** Newest first, as of the last `refresh`. */
  items: Stored<T>[] = [];
  /** The keys of records that cannot be read. They stay until the user deletes them. */
  damaged: string[] = [];
  readonly #format: ListFormat<T>;
  /** By key. Every keystroke refreshes the list, so only changed records are parsed again. */
  #read = new Map<string, ReadRecord<T>>();
  #byIdentity = new Map<string, Stored<T>>();

  constructor(format: ListFormat<T>) {
    this.#format = format;
  }

  /** Reads the items. Of several that hold the same work, only the newest stays. */
  refresh(): Stored<T>[] {
    const known = this.#read;
    this.#read = new Map();
    for (const [key, record] of this.#records()) {
      const before = known.get(key);
      this.#read.set(key, before?.record === record ? before : { record, parsed: this.#parse(key, record) });
    }
    this.damaged = [...this.#read].flatMap(([key, { parsed }]) => (parsed ? [] : key));
    const readable = [...this.#read.values()].flatMap(({ parsed }) => parsed ?? []);
    this.#byIdentity = new Map();
    for (const { item, identity } of readable.sort((a, b) => b.item.at - a.item.at)) {
      if (this.#byIdentity.has(identity)) write(item.key, null);
      else this.#byIdentity.set(identity, item);
    }
    this.items = [...this.#byIdentity.values()];
    return this.items;
  }

  /** Stores work as the newest item, in place of `last` if no other page has changed that. */
  put(work: T, last: Stored<T> | undefined): PutResult<T> {
    const { prefix, version, maxLength, identityOf } = this.#format;
    const own = this.#unchanged(last);
    const same = this.#byIdentity.get(identityOf(work));
    const key = (same ?? own)?.key ?? prefix + randomId();
    const others = this.items.filter((item) => item !== own && item !== same);
    let at = Date.now();
    // One edit may store two items, which must keep their order.
    while (others.some((item) => item.at === at)) at++;
    const record = JSON.stringify({ version, ...work, at });
    const length = others.reduce((sum, item) => sum + item.record.length, record.length);
    if (length > maxLength || !write(key, record)) return { outcome: 'refused' };
    if (own && own.key !== key) write(own.key, null);
    this.refresh();
    return same && same !== own ? { outcome: 'merged' } : { outcome: 'stored', item: { ...work, key, at, record } };
  }

  /** Changes fields of an item, which keeps its place in the list. */
  amend({ key, record }: Stored<T>, change: Partial<T>): void {
    write(key, JSON.stringify({ ...JSON.parse(record), ...change }));
  }

  /** Deletes an item, unless another page has changed it. */
  remove(last: Stored<T> | undefined): void {
    if (last && this.#unchanged(last)) write(last.key, null);
  }

  /** Deletes the record with this key, as the user has asked. */
  delete(key: string): Restore {
    return this.#deleteAll(this.#records().filter(([stored]) => stored === key));
  }

  clear(): Restore {
    return this.#deleteAll(this.#records());
  }

  #deleteAll(records: [key: string, record: string][]): Restore {
    for (const [key] of records) write(key, null);
    this.refresh();
    return () => {
      for (const [key, record] of records) write(key, record);
      this.refresh();
    };
  }

  #unchanged(last: Stored<T> | undefined): Stored<T> | undefined {
    return this.refresh().find(({ record }) => record === last?.record);
  }

  #records(): [key: string, record: string][] {
    try {
      return Object.entries(localStorage).filter(([key]) => key.startsWith(this.#format.prefix));
    } catch {
      return [];
    }
  }

  #parse(key: string, record: string): ReadRecord<T>['parsed'] {
    try {
      const item = { ...JSON.parse(record), key, record };
      const { version, isValid, identityOf } = this.#format;
      return item.version === version && isTime(item.at) && isValid(item) ? { item, identity: identityOf(item) } : null;
    } catch {
      return null;
    }
  }
}

/** Stores the successive versions of the work that one view shows. */
export class ItemWriter<T> {
  readonly #list: StoredList<T>;
  /** The item as this page last read or wrote it. The next change replaces it. */
  #last: Stored<T> | undefined;
  #unsaved: T | null = null;

  constructor(list: StoredList<T>) {
    this.#list = list;
  }

  get hasFailed(): boolean {
    return this.#unsaved !== null;
  }

  /** The work that the next change replaces, whether or not storage has accepted it. */
  get work(): T | undefined {
    return this.#unsaved ?? this.#last;
  }

  /** Leaves the previous item as it is. Continues the one that matches, and returns whether there is one. */
  open(matches: (item: T) => boolean = () => false): boolean {
    this.#last = this.#list.refresh().find(matches);
    this.#unsaved = null;
    return this.#last !== undefined;
  }

  /** If storage is full or blocked, it tries again when the page is hidden or left. */
  save(work: T): void {
    const result = this.#list.put(work, this.#last);
    if (result.outcome === 'refused') {
      this.#unsaved = work;
      for (const type of ['visibilitychange', 'pagehide']) addEventListener(type, this.retry);
      return;
    }
    this.#unsaved = null;
    this.#last = result.outcome === 'stored' ? result.item : undefined;
  }

  remove(): void {
    this.#list.remove(this.#last);
    this.open();
  }

  /** Stores the work that was last refused, if there is any. */
  readonly retry = (): void => {
    if (this.#unsaved) this.save(this.#unsaved);
  };
}

function write(key: string, record: string | null): boolean {
  try {
    if (record === null) localStorage.removeItem(key);
    else localStorage.setItem(key, record);
    return true;
  } catch {
    return false;
  }
}
