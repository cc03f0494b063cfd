import { countedMoves } from './goal.js';
import type { Challenge, Move } from './types.js';

/** The number of moves, without waits and answers. Lower is better. */
export const scoreOf = (moves: readonly Move[]): number => countedMoves({}, moves);

/** The moves with the lowest score that the challenge's author knows. */
export const bestMoves = ({ best, solution }: Challenge): Move[] => best?.moves ?? solution;
