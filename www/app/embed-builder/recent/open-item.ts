// The text or the post that a page has open, and its place in the list.

import { persistStorage } from '../../persist-storage.js';
import { ItemWriter } from '../../stored-list.js';
import { isExample } from '../text/examples.js';
import { recentWork, type Work } from './store.js';

/**
 * Work is recognised by its content, so a reload, Back and a bookmark all continue the same item, and an address with an older
 * version never replaces a newer one.
 */
export class OpenItem {
  /** It has been edited, or it came from the list. */
  isKept = false;
  content: string | null = null;
  readonly kind: Work['kind'];
  readonly writer = new ItemWriter(recentWork);

  constructor(kind: Work['kind']) {
    this.kind = kind;
  }

  /** Turns to other work, and leaves the previous item as it is. */
  open(content: string | null): void {
    if (content === this.content && this.writer.hasFailed) return;
    this.content = content;
    this.isKept = this.writer.open((item) => item.kind === this.kind && item.content === content);
  }

  keep(content: string, options: Work['options'] = {}): void {
    this.writer.save({ kind: this.kind, content, options });
    this.content = content;
    this.isKept = true;
    persistStorage();
  }
}

/** Replacing or deleting most of a text keeps the earlier text, and starts a new item. */
export class OpenText extends OpenItem {
  /** The text before the current series of deletions. `null` once that has an item of its own. */
  #beforeDeletions: string | null = null;

  constructor() {
    super('text');
  }

  override open(text: string | null): void {
    super.open(text);
    this.#beforeDeletions = text;
  }

  override keep(text: string, options: Work['options'] = {}): void {
    const previous = this.content ?? '';
    const common = commonLength(previous, text);
    const isDeletion = common === text.length;
    const isDeletedAtOnce = text === '' && previous.trim().includes('\n');
    const earlier = isDeletion && !isDeletedAtOnce ? this.#beforeDeletions : previous;
    if (earlier !== null && (common <= earlier.length / 2 || !isWorthKeeping(text))) {
      if (!isWorthKeeping(earlier)) this.writer.remove();
      else if (this.isKept) super.keep(earlier, options);
      // Undo in the editor may return to a text that is in the list.
      this.open(isDeletion ? null : text);
    }
    if (!isDeletion) this.#beforeDeletions = text;
    if (isWorthKeeping(text)) super.keep(text, options);
    else {
      this.writer.remove();
      this.open(text);
    }
  }
}

const isWorthKeeping = (text: string): boolean => text.trim() !== '' && !isExample(text);

/** The number of characters that two texts share at their starts and at their ends. */
function commonLength(a: string, b: string): number {
  const most = Math.min(a.length, b.length);
  let length = 0;
  while (length < most && a[length] === b[length]) length++;
  for (let end = -1; length < most && a.at(end) === b.at(end); end--) length++;
  return length;
}
