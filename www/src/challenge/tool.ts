// What `npm run challenge` does, once tools/scripts/challenge.mjs has bundled it.

import { parse } from 'yaml';
import { Attempt } from './attempt.js';
import { builtInProblems, playMoves, playProblems } from './check.js';
import { readChallenge } from './read.js';
import { checkedMoves } from './shape.js';

export interface ToolOptions {
  /** The id that a built-in challenge must have. */
  builtIn?: string;
  /** Moves in YAML or JSON, to play instead of the solution. */
  moves?: string;
  ruleOn?: boolean;
  log?: (text: string) => void;
}

/** Plays the text of a challenge, and returns its problems. */
export async function checkText(text: string, { builtIn, moves, ruleOn = false, log }: ToolOptions): Promise<string[]> {
  const challenge = await readChallenge(text, { draft: true });
  if (moves === undefined && !ruleOn)
    return [...(await playProblems(challenge, log)), ...(builtIn ? builtInProblems(challenge, builtIn) : [])];
  const attempt = await Attempt.start(challenge, { ruleOn });
  try {
    return playMoves(attempt, moves === undefined ? challenge.solution : checkedMoves(parse(moves), 'moves'), log);
  } finally {
    attempt.dispose();
  }
}
