// The author's blog and address, which the browser remembers for the next download.

import { BLOGS, type BlogId } from './blogs.js';

const KEY = 'raft-playground-embed-blog';

export interface BlogChoice {
  blog: BlogId;
  /** As it was typed. */
  address: string;
  /** The file for which it was typed. */
  fileName: string;
}

/** `null` if nothing readable is stored. */
export function storedChoice(): BlogChoice | null {
  try {
    const { blog, address, fileName } = JSON.parse(localStorage.getItem(KEY) ?? '');
    const isValid = Object.hasOwn(BLOGS, blog) && typeof address === 'string' && typeof fileName === 'string';
    return isValid ? { blog, address, fileName } : null;
  } catch {
    return null;
  }
}

export function storeChoice(choice: BlogChoice): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(choice));
  } catch {
    // Without storage, the choice lasts for this visit.
  }
}
