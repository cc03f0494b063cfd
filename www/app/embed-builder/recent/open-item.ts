// The text or the post that a page has open, and its place in the list.

import { randomId } from '../../../src/util/random-id.js';
import type { Item, RecentStore, Work } from './store.js';

/**
 * Work is recognised by its content, so a reload, Back and a bookmark all continue the same item, and an address with an older
 * version never replaces a newer one. An item that another page has open is copied at the first edit.
 */
export class OpenItem {
  /** It has been edited, or it came from the list. Only then are its changes stored. */
  isKept = false;
  /** The latest change could not be stored. */
  hasFailed = false;
  content: string | null = null;
  readonly #store: RecentStore;
  readonly #kind: Work['kind'];
  readonly #id = randomId();
  #key: string | null = null;

  constructor(store: RecentStore, kind: Work['kind']) {
    this.#store = store;
    this.#kind = kind;
  }

  /** Turns to other work, and leaves the previous item as it is. */
  open(content: string | null): void {
    this.release();
    const same = this.#itemsWith(content);
    const free = same.find(({ openIn }) => openIn === undefined);
    this.#key = free ? this.#store.put({ ...free, openIn: this.#id }) : null;
    this.content = content;
    this.isKept = same.length > 0;
    this.hasFailed = false;
  }

  /** Stores the work as the newest item. */
  keep(content: string, options: Work['options'] = {}): void {
    // Undo in the editor may return to a text that is in the list.
    if (!this.#own()) this.open(content);
    const key = this.#store.put({
      key: this.#key ?? undefined,
      kind: this.#kind,
      content,
      options,
      at: Date.now(),
      openIn: this.#id,
    });
    this.#key = key ?? this.#key;
    this.content = content;
    this.isKept = true;
    this.hasFailed = key === null;
  }

  /** Lets another page continue the item. */
  release(): void {
    const own = this.#own();
    if (own) this.#store.put({ ...own, openIn: undefined });
    this.#key = null;
  }

  /** Puts work into the list unless it is there, and does not open it. */
  restore(content: string): void {
    if (this.#itemsWith(content).length === 0) this.#store.put({ kind: this.#kind, content, at: Date.now() });
  }

  #own(): Item | undefined {
    const item = this.#store.get(this.#key);
    return item?.openIn === this.#id ? item : undefined;
  }

  #itemsWith(content: string | null): Item[] {
    return this.#store.items.filter((item) => item.kind === this.#kind && item.content === content);
  }
}
