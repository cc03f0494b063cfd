// Two notes bracket the actions of a directed move. Their texts are stored data: see docs/compatibility.md.

import type { Action } from './index.js';

export const NOTE_PREFIX = 'raft-move:';

/** Which end of a move an action marks, if any. */
export const bracketOf = (action: Action): string | undefined =>
  action.type === 'note' ? /^raft-move:(begin|end) /.exec(action.text)?.[1] : undefined;
