// Decides what of the page's work is stored, and which stored post a posted run continues.

import { addressOf, type Captioned, type Choices, choicesFor, defined, runIdIn } from '../choices.js';
import { isExample } from '../text/examples.js';
import { OpenItem } from './open-item.js';
import type { Item, RecentStore } from './store.js';
import { clearDrafts, postDraft, savePostDraft, saveTextDraft, textDraft } from './tab-drafts.js';

export class KeptWork {
  readonly store: RecentStore;
  readonly #text: OpenItem;
  readonly #post: OpenItem;

  constructor(store: RecentStore) {
    this.store = store;
    this.#text = new OpenItem(store, 'text');
    this.#post = new OpenItem(store, 'post');
    this.#restoreDrafts();
  }

  get hasFailed(): boolean {
    return this.#text.hasFailed || this.#post.hasFailed;
  }

  /** The text to open with. The one in the address wins, unless this tab's draft was typed at this address. */
  textAt(inAddress: string | null): string | null {
    const draft = textDraft();
    return draft && (inAddress === null || draft.address === location.href) ? draft.content : inAddress;
  }

  isShown({ kind, content }: Item, { source }: Choices): boolean {
    return kind === 'text'
      ? source === 'text' && content === this.#text.content
      : source === 'run' && content === this.#post.content;
  }

  /** The page shows these choices in place of the previous ones. Nothing is stored, and nothing is replaced. */
  open(choices: Choices): void {
    this.openText(choices.text);
    this.openPost(choices);
  }

  openText(text: string | null): void {
    if (text !== this.#text.content) this.#text.open(text);
  }

  /** Later edits replace this post in the list, if it is there. */
  openPost(choices: Choices | null): void {
    this.#post.open(choices && postOf(choices));
  }

  /** Stores what the user has edited: the text or the post, whichever is shown. */
  keep(choices: Choices): void {
    const { source, text, textOptions } = choices;
    const post = postOf(choices);
    if (post !== null) this.#post.keep(post);
    if (source === 'text' && text !== null) {
      // Deleting everything starts a new text.
      if (isWorthKeeping(text)) this.#text.keep(text, defined(textOptions));
      else this.#text.open(text);
    }
    this.saveDrafts(choices);
  }

  /** Stores a run that has just been posted, in place of its earlier post. That stays too if some of its captions no longer fit. */
  keepPosted({ choices, earlier, hasActions }: Captioned): void {
    const before = earlier?.annotations.unplaced ?? [];
    const isAllPlaced = (choices.annotations.unplaced ?? []).every((text) => before.includes(text));
    this.openPost(isAllPlaced ? earlier : null);
    if (earlier || hasActions) this.keep(choices);
  }

  saveDrafts(choices: Choices): void {
    if (choices.text !== null) saveTextDraft({ content: choices.text, isKept: this.#text.isKept });
    const { content, isKept } = this.#post;
    if (content !== null) savePostDraft({ content, isKept });
  }

  /** The address of the post whose edits a posted run may inherit: that of the same run, or else this tab's last. */
  earlierPost(runId: string | undefined): string {
    const draft = postDraft();
    const isOfRun = (address: string): boolean => runId !== undefined && runIdIn(address) === runId;
    if (draft?.isKept && isOfRun(draft.content)) return draft.content;
    this.store.refresh();
    const stored = this.store.items.find(({ kind, content }) => kind === 'post' && isOfRun(content));
    return (stored ?? draft)?.content ?? '';
  }

  /** Empties the list. The work that is shown returns to it with its next edit. Returns a function that undoes this. */
  clear(): () => void {
    const undo = this.store.clear();
    clearDrafts();
    this.#reopen();
    return () => {
      undo();
      this.#reopen();
    };
  }

  /** The page is being left. */
  suspend(): void {
    for (const item of [this.#text, this.#post]) item.release();
  }

  /** The page has returned from the browser's back/forward cache. */
  resume(): void {
    this.store.refresh();
    this.#restoreDrafts();
    this.#reopen();
  }

  #reopen(): void {
    for (const item of [this.#text, this.#post]) item.open(item.content);
  }

  /** A draft is missing from the list if 0.1.9 wrote it, if storage was full, or if another tab has edited it since. */
  #restoreDrafts(): void {
    const text = textDraft();
    if (text?.isKept && isWorthKeeping(text.content)) this.#text.restore(text.content);
    const draft = postDraft();
    const post = draft?.isKept ? postOf(choicesFor({ search: '', hash: draft.content })) : null;
    if (post !== null) this.#post.restore(post);
  }
}

const isWorthKeeping = (text: string): boolean => text.trim() !== '' && !isExample(text);

/** The address of the post that is shown. It is read and written once more, so that equal posts have equal addresses. */
function postOf(choices: Choices): string | null {
  const hash = choices.source === 'run' && !choices.annotations.isPending ? addressOf(choices, '') : null;
  return hash && addressOf(choicesFor({ search: '', hash }), '');
}
