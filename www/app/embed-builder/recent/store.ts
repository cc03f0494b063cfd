// The recent texts and posts. This is stored data: see docs/reference/compatibility.md.

import { type Stored, StoredList } from '../../stored-list.js';

/** Of all items, in characters. Browsers allow about five million for the whole site. */
export const MAX_LENGTH = 2_000_000;

export interface Work {
  kind: 'text' | 'post';
  /** The text, or the post's address. */
  content: string;
  /** The options that the address had beside a text. */
  options?: Record<string, string>;
}

export type Item = Stored<Work>;

export const recentWork = new StoredList<Work>({
  prefix: 'raft-playground-embed-recent ',
  version: 1,
  maxLength: MAX_LENGTH,
  isValid: ({ kind, content, options = {} }) =>
    typeof content === 'string' &&
    (kind === 'text' || (kind === 'post' && content.startsWith('#'))) &&
    Object.values(options).every((value) => typeof value === 'string'),
  identityOf: ({ kind, content, options = {} }) => JSON.stringify([kind, content, options]),
});
