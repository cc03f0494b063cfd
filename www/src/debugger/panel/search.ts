import { ruleDecides } from '../../analysis/algorithm/explain.js';
import type { RuleId } from '../../analysis/algorithm/rules.js';
import { Cluster } from '../../engine.js';
import { pause } from '../../util/yield.js';

/** How far "Run until this rule decides" looks ahead. */
export const MAX_STEPS = 5_000;
const BATCH = 250;

/**
 * The number of steps from the current one to the next that a rule decides. `null`: there is none within `maxSteps`.
 * It searches a copy, so that a search without a result adds no steps to the run.
 */
export async function stepsUntil(cluster: Cluster, rule: RuleId, maxSteps: number): Promise<number | null> {
  const copy = await Cluster.load(cluster.pack());
  try {
    for (let steps = 1; steps <= maxSteps && copy.step(); steps++) {
      if (ruleDecides(copy, rule)) return steps;
      if (steps % BATCH === 0) await pause();
    }
    return null;
  } finally {
    copy.dispose();
  }
}
