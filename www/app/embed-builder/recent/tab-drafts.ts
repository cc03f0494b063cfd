// This tab's last text and last post, in sessionStorage. They outlive a failure of the list, and another tab's edits to it.
// This is stored data: see docs/compatibility.md.

const TEXT_KEY = 'raft-playground-embed-draft';
const POST_KEY = 'raft-playground-embed-run';

export interface Draft {
  /** The text, or the post's address. */
  content: string;
  /** It belongs in the list of recent work. A draft of 0.1.9 does not say, and counts as kept. */
  isKept: boolean;
}

/** The address has the text only after a pause in typing, and only while the source is the text. */
export function saveTextDraft({ content, isKept }: Draft): void {
  write(TEXT_KEY, { address: location.href, text: content, isKept });
}

/** `address` is the one at which the text was typed. */
export function textDraft(): (Draft & { address: unknown }) | null {
  const { address, text, isKept } = read(TEXT_KEY);
  return typeof text === 'string' ? { address, content: text, isKept: isKept !== false } : null;
}

export function savePostDraft({ content, isKept }: Draft): void {
  write(POST_KEY, { hash: content, isKept });
}

export function postDraft(): Draft | null {
  const { hash, isKept } = read(POST_KEY);
  return typeof hash === 'string' ? { content: hash, isKept: isKept !== false } : null;
}

export function clearDrafts(): void {
  for (const key of [TEXT_KEY, POST_KEY]) write(key, null);
}

function read(key: string): Record<string, unknown> {
  try {
    const stored = sessionStorage.getItem(key) ?? '{}';
    // 0.1.9 stored a post as its bare address.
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
