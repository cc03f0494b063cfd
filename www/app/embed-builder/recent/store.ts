// The recent texts and posts, each under its own key in localStorage. That storage is synchronous, so an edit is stored before
// the page can be left. This is stored data: see docs/compatibility.md.

import { randomId } from '../../../src/util/random-id.js';

const PREFIX = 'raft-playground-embed-recent ';
const VERSION = 1;
export const MAX_ITEMS = 20;
export const MAX_AGE_MS = 30 * 24 * 3_600_000;
/** Of all items, in characters. It leaves space for the code of the Build page, which shares the quota. */
export const MAX_LENGTH = 2_000_000;

export interface Work {
  kind: 'text' | 'post';
  /** The text, or the post's address. */
  content: string;
  /** The options that the address had beside a text. */
  options?: Record<string, string>;
}

export interface Item extends Work {
  key: string;
  /** The time of the last edit. */
  at: number;
  /** The id of the page that has it open. No other page writes to it. */
  openIn?: string | undefined;
}

export class RecentStore {
  /** The newest first. */
  items: Item[] = [];
  /** The keys of records that cannot be read. They stay until the list is cleared. */
  damaged: string[] = [];
  readonly #storage: () => Storage;
  /** The length of each item's record, by key. */
  readonly #lengths = new Map<string, number>();

  /** `storage` may throw, as `localStorage` does where it is forbidden. */
  constructor(storage: () => Storage) {
    this.#storage = storage;
    this.refresh();
  }

  /** Reads the list again, and drops the items that are too old or too many. */
  refresh(): void {
    this.items = [];
    this.damaged = [];
    this.#lengths.clear();
    for (const [key, record] of this.#records()) {
      const item = parse(key, record);
      if (item) this.items.push(item);
      else this.damaged.push(key);
      if (item) this.#lengths.set(key, record.length);
    }
    this.items.sort((a, b) => b.at - a.at);
    const kept = this.items.filter(({ at }) => Date.now() - at <= MAX_AGE_MS).slice(0, MAX_ITEMS);
    for (const { key } of this.items.splice(kept.length)) {
      this.#lengths.delete(key);
      this.#storage().removeItem(key);
    }
  }

  /** The item as it is stored now. */
  get(key: string | null): Item | undefined {
    this.refresh();
    return this.items.find((item) => item.key === key);
  }

  /** Stores an item, under a new key if it has none. Returns the key, or `null` if storage is full or blocked. */
  put({ key = PREFIX + randomId(), ...item }: Omit<Item, 'key'> & { key?: string | undefined }): string | null {
    const record = JSON.stringify({ version: VERSION, ...item });
    const others = this.items.filter((one) => one.key !== key).slice(0, MAX_ITEMS - 1);
    if (others.reduce((sum, one) => sum + (this.#lengths.get(one.key) ?? 0), record.length) > MAX_LENGTH) return null;
    try {
      this.#storage().setItem(key, record);
    } catch {
      return null;
    }
    this.refresh();
    return key;
  }

  /** Removes all records. Returns a function that puts the items back. */
  clear(): () => void {
    const records = this.#records();
    for (const [key] of records) this.#storage().removeItem(key);
    this.refresh();
    return () => {
      for (const item of records.flatMap(([key, record]) => parse(key, record) ?? []))
        this.put({ ...item, openIn: undefined });
    };
  }

  #records(): [key: string, record: string][] {
    try {
      const storage = this.#storage();
      const keys = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '');
      return keys.filter((key) => key.startsWith(PREFIX)).map((key) => [key, storage.getItem(key) ?? '']);
    } catch {
      return [];
    }
  }
}

function parse(key: string, record: string): Item | null {
  try {
    const { version, kind, content, options = {}, at, openIn } = JSON.parse(record);
    const isWhole =
      version === VERSION &&
      typeof content === 'string' &&
      (kind === 'text' || (kind === 'post' && content.startsWith('#'))) &&
      Number.isFinite(at) &&
      Object.values(options).every((value) => typeof value === 'string');
    return isWhole ? { key, kind, content, options, at, openIn } : null;
  } catch {
    return null;
  }
}
