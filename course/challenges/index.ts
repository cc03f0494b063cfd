// Playing a challenge, in a page or in Node. `read.ts` reads an author's file, and is imported on demand.

export { Attempt } from './attempt.js';
export { describeMove } from './describe.js';
export { countedMoves } from './goal.js';
export { decodeMoves, encodeMoves } from './link.js';
export { isSameMove, subjectOf } from './patterns.js';
export { bestMoves, scoreOf } from './score.js';
export { checkedChallenge } from './shape.js';
export type * from './types.js';
export { type Replay, replayWithRule } from './with-rule.js';
