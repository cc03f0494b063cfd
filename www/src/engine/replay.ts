import type { Replaying, Simulation } from '../generated/glue.js';
import { inSlices } from './slices.js';

/** Steps, and letters of the text, between two looks at the clock. */
const STEPS = 20;
export const LETTERS = 65_536;

/** Reads a scenario, or runs a recording again; a long one in slices, between which the page can do other things. */
export const replay = (replaying: Replaying, text: string): Promise<Simulation> => inSlices(steps(replaying, text));

function* steps(replaying: Replaying, text: string): Generator<void, Simulation> {
  for (let from = 0; from < text.length; ) {
    // Not between the two halves of a letter.
    const to = from + LETTERS + Number((text.codePointAt(from + LETTERS - 1) ?? 0) > 0xffff);
    replaying.append(text.slice(from, to));
    from = to;
    yield;
  }
  while (!replaying.advance(STEPS)) yield;
  yield;
  return replaying.finish();
}
