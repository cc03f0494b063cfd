// Decides what of the page's work is stored, and which stored post a posted run continues.

import type { Restore } from '../../stored-list.js';
import { addressOf, type Captioned, type Choices, choicesFor, defined, runIdIn } from '../choices.js';
import { OpenItem, OpenText } from './open-item.js';
import { type Item, recentWork } from './store.js';
import { deleteDraft, draftOf, isLastKind, saveDraft, saveLastKind } from './tab-drafts.js';

export class KeptWork {
  readonly #text = new OpenText();
  readonly #post = new OpenItem('post');
  readonly #items = [this.#text, this.#post];

  constructor() {
    for (const item of this.#items) restoreDraft(item);
  }

  get hasFailed(): boolean {
    return this.#items.some(({ writer }) => writer.hasFailed);
  }

  /** The address of the post to which the bare address returns, if that was this tab's last work. */
  lastPost(): string | undefined {
    const draft = draftOf('post');
    return draft?.isKept && isLastKind('post') ? draft.content : undefined;
  }

  /** The address of the post that this tab has shown last, whatever it has shown since. */
  currentPost(): string | undefined {
    return draftOf('post')?.content;
  }

  /** The text to open with. The one in the address wins, unless this tab's draft was typed at this address. */
  textAt(inAddress: string | null): string | null {
    const draft = draftOf('text');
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
    if (source === 'text' && text !== null) this.#text.keep(text, defined(textOptions));
    this.saveDrafts(choices);
  }

  /** Stores a run that has just been posted, in place of its earlier post. That stays too if some of its captions no longer fit. */
  keepPosted({ choices, earlier, hasActions }: Captioned): void {
    const before = earlier?.annotations.unplaced ?? [];
    const isAllPlaced = (choices.annotations.unplaced ?? []).every((text) => before.includes(text));
    this.openPost(isAllPlaced ? earlier : null);
    if (!earlier && !hasActions) return;
    this.keep(choices);
    // The list may have had this post already.
    this.openPost(choices);
  }

  saveDrafts({ source }: Choices): void {
    const shown = { text: this.#text, run: this.#post, scenario: null }[source];
    if (shown?.content) saveLastKind(shown.kind);
    for (const { kind, content, isKept, writer } of this.#items)
      if (content !== null) saveDraft(kind, { content, address: location.href, isKept, isSaved: !writer.hasFailed });
  }

  /** The address of the post whose edits a posted run may inherit: that of the same run, or else this tab's last. */
  earlierPost(runId: string | undefined): string {
    const draft = draftOf('post');
    const isOfRun = (address: string): boolean => runId !== undefined && runIdIn(address) === runId;
    if (draft?.isKept && isOfRun(draft.content)) return draft.content;
    const stored = recentWork.refresh().find(({ kind, content }) => kind === 'post' && isOfRun(content));
    return (stored ?? draft)?.content ?? '';
  }

  /** Deletes one item. If it is shown, it returns to the list with its next edit. */
  delete(key: string): Restore {
    const item = recentWork.items.find((one) => one.key === key);
    if (item && draftOf(item.kind)?.content === item.content) deleteDraft(item.kind);
    const restore = this.#afterDeletion(recentWork.delete(key));
    // Work that did not fit may fit now.
    for (const { writer } of this.#items) writer.retry();
    return restore;
  }

  /** Empties the list. The work that is shown returns to it with its next edit. */
  clear(): Restore {
    for (const { kind } of this.#items) deleteDraft(kind);
    return this.#afterDeletion(recentWork.clear());
  }

  #afterDeletion(restore: Restore): Restore {
    this.#reopen();
    return () => {
      restore();
      this.#reopen();
    };
  }

  #reopen(): void {
    for (const item of this.#items) item.open(item.content);
  }
}

/** Stores a draft that the list has never received, because it is older than the list or storage was full. */
function restoreDraft(item: OpenItem): void {
  const draft = draftOf(item.kind);
  if (!draft?.isKept || draft.isSaved) return;
  const content = item.kind === 'text' ? draft.content : postOf(choicesFor({ search: '', hash: draft.content }));
  item.open(content);
  if (content !== null && !item.isKept) item.keep(content);
  saveDraft(item.kind, { ...draft, isSaved: !item.writer.hasFailed });
}

/** The address of the post that is shown. It is read and written once more, so that equal posts have equal addresses. */
function postOf(choices: Choices): string | null {
  const hash = choices.source === 'run' && !choices.annotations.isPending ? addressOf(choices, '') : null;
  return hash && addressOf(choicesFor({ search: '', hash }), '');
}
