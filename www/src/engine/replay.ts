import type { Replaying, Simulation } from '../generated/glue.js';
import { inSlices } from './slices.js';

/** Steps between two looks at the clock. */
const STEPS = 100;

/** Runs a recording again; a long one in slices, between which the page can do other things. */
export const replay = (replaying: Replaying): Promise<Simulation> => inSlices(steps(replaying));

function* steps(replaying: Replaying): Generator<void, Simulation> {
  while (!replaying.advance(STEPS)) yield;
  return replaying.finish();
}
