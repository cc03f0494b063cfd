// The unfinished attempts at challenges. This is stored data: see docs/reference/compatibility.md.

import { StoredList } from '../stored-list.js';

export interface Attempt {
  /** As in the address: an id, a URL or the text of a file. */
  challenge: string;
  /** As in the address. The element reports damaged moves when it opens them. */
  moves: string;
  /** The number of moves, waits and answers included. */
  count: number;
}

export const attempts = new StoredList<Attempt>({
  prefix: 'raft-playground:attempt:',
  isValid: ({ challenge, moves, count }) =>
    typeof challenge === 'string' && typeof moves === 'string' && Number.isSafeInteger(count),
  isSame: (a, b) => a.challenge === b.challenge && a.moves === b.moves,
});
