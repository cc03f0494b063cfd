// The learner's code and its earlier versions in localStorage. Stored code is overwritten only by an edit of that code,
// or after it has been stored as a version.

const CODE_KEY = 'raft-playground:build-code';
/** Each version has a key of its own, so that two tabs cannot overwrite each other's list. */
const VERSION_PREFIX = 'raft-playground:build-version:';

export interface Version {
  key: string;
  source: string;
  /** Milliseconds since 1970. */
  time: number;
}

export class CodeStore {
  source: string;
  /** `false` while storage is full or forbidden, and something exists only in this page. */
  isSaved = true;
  readonly #storage: () => Storage;
  /** What storage held when this page last read or wrote it. */
  #seen: string | null;
  /** Versions that storage has not accepted yet. */
  #pending: Version[] = [];

  /** `storage` may throw, as `localStorage` does where it is forbidden. */
  constructor(storage: () => Storage, starter: string) {
    this.#storage = storage;
    this.#seen = this.#read(CODE_KEY);
    this.source = this.#seen ?? starter;
  }

  /** Whether storage holds the code, which it does from the first change on. */
  get isStored(): boolean {
    return this.isSaved && this.#seen !== null;
  }

  edit(source: string): void {
    this.source = source;
    this.#save();
  }

  /** Keeps the present code as a version. */
  replace(source: string): void {
    if (source !== this.source) this.#keep(this.source);
    this.edit(source);
  }

  /** Takes over what another tab has stored. Returns whether the code changed. */
  refresh(): boolean {
    const stored = this.#read(CODE_KEY);
    if (stored === this.#seen) return false;
    // Storage was cleared, or this page has work that the other tab never saw.
    if (stored === null || !this.isSaved) {
      this.#save();
      return false;
    }
    this.#seen = this.source = stored;
    return true;
  }

  /** The newest first. */
  versions(): Version[] {
    const stored = this.#keys().flatMap((key) => {
      const source = key.startsWith(VERSION_PREFIX) ? this.#read(key) : null;
      const time = Number.parseInt(key.slice(VERSION_PREFIX.length), 10);
      return source === null || Number.isNaN(time) ? [] : [{ key, source, time }];
    });
    return [...this.#pending, ...stored].sort((a, b) => b.time - a.time);
  }

  deleteVersion({ key }: Version): void {
    this.#pending = this.#pending.filter((version) => version.key !== key);
    if (this.#read(key) !== null) this.#storage().removeItem(key);
    if (!this.isSaved) this.#save();
  }

  #keep(source: string): void {
    if (source.trim() === '' || this.versions().some((version) => version.source === source)) return;
    const time = Date.now();
    this.#pending.push({ key: `${VERSION_PREFIX}${time}-${Math.random().toString(36).slice(2)}`, source, time });
  }

  #save(): void {
    const stored = this.#read(CODE_KEY);
    if (stored !== null && stored !== this.#seen && stored !== this.source) this.#keep(stored);
    this.#seen = stored;
    try {
      for (const { key, source } of [...this.#pending]) {
        this.#storage().setItem(key, source);
        this.#pending.shift();
      }
      this.#storage().setItem(CODE_KEY, this.source);
      this.#seen = this.source;
      this.isSaved = true;
    } catch {
      this.isSaved = false;
    }
  }

  #read(key: string): string | null {
    try {
      return this.#storage().getItem(key);
    } catch {
      return null;
    }
  }

  #keys(): string[] {
    try {
      const storage = this.#storage();
      return Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
    } catch {
      return [];
    }
  }
}
