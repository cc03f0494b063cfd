// Challenges on a baseline design. Its engine is in the workshop module, so this file is imported on demand.

import type { Scenario } from '../../www/src/analysis/index.js';
import { BaselineRun } from '../../www/src/engine/baseline-run.js';
import { ContrastCluster } from '../../www/src/engine/contrast.js';
import type { Simulation } from './simulation.js';

export async function openBaseline(scenario: Scenario): Promise<Simulation> {
  const cluster = await ContrastCluster.fromScenario(scenario);
  const visible = () => JSON.stringify([cluster.view().servers, cluster.history().map(({ outcome }) => outcome)]);
  return {
    run: new BaselineRun(cluster),
    holds: (condition) => cluster.holds(condition),
    watch() {
      const before = visible();
      return () => visible() !== before;
    },
    // Only an action starts a branch here, and a note has no effect.
    fork: () => cluster.act({ type: 'note', text: '' }),
    events: (since) => cluster.events(since).map((event) => ({ ...event, kind: event.name, data: event.fact })),
  };
}

/** The main run of a scenario, or one of its variants. */
export async function variantOf(json: string, key: string): Promise<Scenario | undefined> {
  const { variants = [] } = JSON.parse(json) as Scenario;
  return (await ContrastCluster.variants(json))[variants.findIndex(({ id }) => id === key) + 1];
}
