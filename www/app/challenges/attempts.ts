// The attempts at challenges. This is stored data: see docs/reference/compatibility.md.

import { type Stored, StoredList } from '../stored-list.js';
import { challengeHash } from './address.js';

export interface Attempt {
  /** As in the address: an id, a URL or the text of a file. */
  challenge: string;
  /** As in the address. The element reports damaged moves when it opens them. */
  moves: string;
  /** The number of moves, waits and answers included. */
  count: number;
  /** The challenge has been solved in another attempt since, so this one does not count as unfinished. */
  isEnded?: boolean;
}

/** The limit for all attempts together, in characters. Browsers allow about five million for the whole site. */
const MAX_LENGTH = 1_000_000;

export const attempts = new StoredList<Attempt>({
  prefix: 'raft-playground:attempt:',
  maxLength: MAX_LENGTH,
  isValid: ({ challenge, moves, count }) =>
    typeof challenge === 'string' && typeof moves === 'string' && Number.isSafeInteger(count),
  identityOf: ({ challenge, moves }) => JSON.stringify([challenge, moves]),
});

/** The newest first. */
export const unfinishedAttempts = (): Stored<Attempt>[] => attempts.refresh().filter(({ isEnded }) => !isEnded);

/** The hash that continues the newest unfinished attempt at a challenge, or else opens it at its start. */
export const resumeHash = (id: string): string =>
  challengeHash(id, unfinishedAttempts().find(({ challenge }) => challenge === id)?.moves);

/** Ends the attempts at a challenge that has been solved. They stay in the list until the user deletes them. */
export function endAttempts(solved: string): void {
  for (const attempt of unfinishedAttempts())
    if (attempt.challenge === solved) attempts.amend(attempt, { isEnded: true });
}
