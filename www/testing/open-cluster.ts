import { can } from '../src/engine/run.js';
import type { Cluster } from '../src/engine.js';
import { openSource, type Source } from '../src/store/sources/source.js';

/** Opens a source that the engine runs. */
export async function openCluster(source: Source): Promise<Cluster> {
  const run = await openSource(source);
  if (!can(run, 'cluster')) throw new Error('this source is a recorded run');
  return run;
}
