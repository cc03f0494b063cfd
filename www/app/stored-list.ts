// A list of the user's work in localStorage, with one key for each item. That storage is synchronous, so a change is stored
// before the page can be left. This is stored data: see docs/reference/compatibility.md.

import { randomId } from '../src/util/random-id.js';

export const MAX_ITEMS = 20;
export const MAX_AGE_MS = 30 * 24 * 3_600_000;

export interface ListFormat<T> {
  prefix: string;
  version?: number;
  /** Of all records, in characters. */
  maxLength?: number;
  /** Checks what a record holds. It may throw. */
  isValid(work: T): boolean;
  isSame(a: T, b: T): boolean;
}

/** `at` is the time of the last change, and `record` the stored JSON. */
export type Stored<T> = T & { key: string; at: number; record: string };

export class StoredList<T> {
  /** Newest first, as of the last `refresh`. */
  items: Stored<T>[] = [];
  /** The keys of records that cannot be read. They stay until the list is cleared. */
  damaged: string[] = [];
  readonly #format: ListFormat<T>;

  constructor(format: ListFormat<T>) {
    this.#format = format;
  }

  /** Reads the items. Deletes those that are duplicates, too old or too many. */
  refresh(): Stored<T>[] {
    const all = this.#records().map(([key, record]) => this.#parse(key, record) ?? key);
    this.damaged = all.filter((one) => typeof one === 'string');
    this.items = [];
    for (const item of all.filter((one): one is Stored<T> => typeof one !== 'string').sort((a, b) => b.at - a.at)) {
      if (this.#sameAs(item) || this.items.length === MAX_ITEMS || Date.now() - item.at > MAX_AGE_MS)
        write(item.key, null);
      else this.items.push(item);
    }
    return this.items;
  }

  /**
   * Stores work as the newest item, in place of `last` if no other page has changed that. Returns `false` on failure, and
   * otherwise the item that the next change may replace. There is none if another item already held the same work.
   */
  put(work: T, last: Stored<T> | undefined): Stored<T> | undefined | false {
    const { prefix, version, maxLength = Infinity } = this.#format;
    const own = this.#unchanged(last);
    const same = this.#sameAs(work);
    const key = (same ?? own)?.key ?? prefix + randomId();
    const others = this.items.filter((item) => item !== own && item !== same).slice(0, MAX_ITEMS - 1);
    let at = Date.now();
    // One edit may store two items, which must keep their order.
    while (others.some((item) => item.at === at)) at++;
    const record = JSON.stringify({ version, ...work, at });
    const length = others.reduce((sum, item) => sum + item.record.length, record.length);
    if (length > maxLength || !write(key, record)) return false;
    if (own && own.key !== key) write(own.key, null);
    this.refresh();
    return same && same !== own ? undefined : { ...work, key, at, record };
  }

  /** Deletes an item, unless another page has changed it. */
  remove(last: Stored<T> | undefined): void {
    if (last && this.#unchanged(last)) write(last.key, null);
  }

  /** Deletes all records. Returns a function that puts them back. */
  clear(): () => void {
    const records = this.#records();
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

  #sameAs(work: T): Stored<T> | undefined {
    return this.items.find((item) => this.#format.isSame(item, work));
  }

  #records(): [key: string, record: string][] {
    try {
      return Object.entries(localStorage).filter(([key]) => key.startsWith(this.#format.prefix));
    } catch {
      return [];
    }
  }

  #parse(key: string, record: string): Stored<T> | null {
    try {
      const item = { ...JSON.parse(record), key, record };
      const { version, isValid } = this.#format;
      return item.version === version && Number.isFinite(item.at) && isValid(item) ? item : null;
    } catch {
      return null;
    }
  }
}

/** Stores the successive versions of the work that one view shows. */
export class ItemWriter<T> {
  readonly #list: StoredList<T>;
  /** The item as this page last read or wrote it. */
  #last: Stored<T> | undefined;
  #unsaved: T | null = null;

  constructor(list: StoredList<T>) {
    this.#list = list;
  }

  get hasFailed(): boolean {
    return this.#unsaved !== null;
  }

  /** Leaves the previous item as it is. Continues the one that matches, and returns whether there is one. */
  open(matches: (item: T) => boolean = () => false): boolean {
    this.#last = this.#list.refresh().find(matches);
    this.#unsaved = null;
    return this.#last !== undefined;
  }

  /** If storage is full or blocked, it tries again when the page is hidden or left. */
  save(work: T): void {
    const item = this.#list.put(work, this.#last);
    this.#unsaved = item === false ? work : null;
    if (item !== false) this.#last = item;
    else for (const type of ['visibilitychange', 'pagehide']) addEventListener(type, this.#retry);
  }

  remove(): void {
    this.#list.remove(this.#last);
    this.open();
  }

  readonly #retry = (): void => {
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
