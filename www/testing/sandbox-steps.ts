import type { Preset } from '../src/analysis/cluster/presets.js';
import type { Action, Cluster } from '../src/engine.js';
import { openCluster } from './open-cluster.js';

/** An action, or the step up to which the run continues. */
export type SandboxLine = Action | number;

/** What the Partition button does while S2 leads. */
export const PARTITION: Action = {
  type: 'partition',
  groups: [
    [2, 3],
    [1, 4, 5, 6, 7, 8, 9],
  ],
};
export const WRITE = { type: 'clientWrite', client: 'A', key: 'x', value: '1' } satisfies Action;

/** Continues the Sandbox's run of five servers from step 30. With the preset `paper`, S2 leads by then. */
export async function sandboxAfter(lines: readonly SandboxLine[], preset: Preset = 'paper'): Promise<Cluster> {
  const run = await openCluster({ servers: 5, seed: 1, preset });
  for (const line of [30, ...lines]) {
    if (typeof line !== 'number') run.act(line);
    else for (let { step } = run.frame().header; step < line; step++) run.step();
  }
  return run;
}
