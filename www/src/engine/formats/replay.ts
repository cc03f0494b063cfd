import type { RecordingReplayer, Simulation } from '../../generated/glue.js';
import { pause } from '../../util/yield.js';

/** Steps between two yields: some milliseconds of work. */
const STEPS = 2_000;

/** Reads a scenario or replays a recording. A short link can name millions of steps, so this yields to keep the page alive. */
export async function replay(replaying: RecordingReplayer, text: string): Promise<Simulation> {
  replaying.append(text);
  while (!replaying.advance(STEPS)) await pause();
  return replaying.finish();
}
