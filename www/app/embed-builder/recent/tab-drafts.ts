// This tab's last text and last post, in sessionStorage. They outlive a failure of the list, and another tab's edits to it.
// This is stored data: see docs/reference/compatibility.md.

import type { Work } from './store.js';

const KEYS = { text: 'raft-playground-embed-draft', post: 'raft-playground-embed-run' };
const LAST_KEY = 'raft-playground-embed-last';
const CONTENT_FIELDS = { text: 'text', post: 'hash' };

export interface TabDraft {
  /** The text, or the post's address. */
  content: string;
  /** The page's address at the time. It has the text only after a pause in typing, and only while the source is the text. */
  address: unknown;
  /** It belongs in the list of recent work. A stored draft without this field counts as kept. */
  isKept: boolean;
  /** The list has received it, so only a new edit stores it again. */
  isSaved: boolean;
}

export function saveDraft(kind: Work['kind'], { content, ...rest }: TabDraft): void {
  write(KEYS[kind], { [CONTENT_FIELDS[kind]]: content, ...rest });
}

export function draftOf(kind: Work['kind']): TabDraft | null {
  const { [CONTENT_FIELDS[kind]]: content, address, isKept, isSaved } = read(KEYS[kind]);
  return typeof content === 'string' ? { content, address, isKept: isKept !== false, isSaved: isSaved === true } : null;
}

export function deleteDraft(kind: Work['kind']): void {
  write(KEYS[kind], null);
}

/** Notes which of the two drafts the page has shown last. */
export function saveLastKind(kind: Work['kind']): void {
  write(LAST_KEY, { kind });
}

export const isLastKind = (kind: Work['kind']): boolean => read(LAST_KEY).kind === kind;

function read(key: string): Record<string, unknown> {
  try {
    const stored = sessionStorage.getItem(key) ?? '{}';
    // A stored post may be a bare address.
    return stored.startsWith('#') ? { hash: stored } : Object(JSON.parse(stored));
  } catch {
    return {};
  }
}

function write(key: string, value: object | null): void {
  try {
    // If the new draft does not fit, an outdated one must not take its place.
    sessionStorage.removeItem(key);
    if (value) sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // The address and the list still get the work.
  }
}
