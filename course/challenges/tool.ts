// What `npm run challenge` does, once tools/scripts/challenge.mjs has bundled it.

import { parse } from 'yaml';
import { Attempt } from './attempt.js';
import { builtInProblems, playMoves, playProblems } from './check.js';
import { readChallenge } from './read.js';
import { bestMoves, scoreOf } from './score.js';
import { searchMoves } from './search.js';
import { checkedMoves } from './shape.js';
import type { Challenge } from './types.js';

export interface ToolOptions {
  /** The id that a built-in challenge must have. */
  builtIn?: string;
  /** Moves in YAML or JSON, to play instead of the solution. */
  moves?: string;
  ruleOn?: boolean;
  /** Searches for a lower score for this long instead. */
  searchMs?: number;
  log?: (text: string) => void;
}

/** Plays the text of a challenge, and returns its problems. */
export async function checkText(text: string, options: ToolOptions): Promise<string[]> {
  const { builtIn, moves, ruleOn = false, searchMs, log } = options;
  const challenge = await readChallenge(text, { draft: true });
  if (searchMs) return searchProblems(challenge, searchMs, log);
  if (moves === undefined && !ruleOn)
    return [...(await playProblems(challenge, log)), ...(builtIn ? builtInProblems(challenge, builtIn) : [])];
  const attempt = await Attempt.start(challenge, { ruleOn });
  try {
    return playMoves(attempt, moves === undefined ? challenge.solution : checkedMoves(parse(moves), 'moves'), log);
  } finally {
    attempt.dispose();
  }
}

async function searchProblems(challenge: Challenge, ms: number, log: ToolOptions['log']): Promise<string[]> {
  const end = Date.now() + ms;
  const { moves, trials } = await searchMoves(challenge, () => Date.now() < end);
  const found = scoreOf(moves);
  const known = scoreOf(bestMoves(challenge));
  log?.(`${trials} trials; the lowest score is ${found}`);
  return found < known ? [`these moves score ${found} instead of ${known}: ${JSON.stringify(moves)}`] : [];
}
