// The text form of a scenario: one action or caption per line. Loaded on first use.

import { failureOf, withoutPlace } from '../engine/error.js';
import { Cluster, type Scenario } from '../engine.js';
import { pause } from '../util/yield.js';
import { compile, type Trial } from './compile.js';
import type { Script } from './parse.js';
import { textError } from './reasons.js';

export { parse } from './parse.js';

/** The simulation steps that all trial runs of one text may take together. */
const MAX_STEPS = 1_000_000;

/** The scenario that a parsed text describes. Its script has been run to the end. */
export function scenarioOf(script: Script): Promise<Scenario> {
  let budget = MAX_STEPS;
  return compile(script, async (scenario) => {
    // A long text needs hundreds of runs, and the page must stay responsive.
    await pause();
    let cluster: Cluster;
    try {
      cluster = await Cluster.fromScenario(scenario);
    } catch (error) {
      const failure = failureOf(error);
      const [, step] = /^script\[(\d+)\]/.exec(Object(failure.details).path ?? '') ?? [];
      if (step === undefined) throw error;
      return { failure: { step: Number(step), problem: withoutPlace(failure) }, term: 0 };
    }
    try {
      if (!cluster.runScript({ maxSteps: budget })) throw textError('textRunTooLong', {});
      budget -= cluster.frame().header.step;
      return trialOf(cluster);
    } finally {
      cluster.dispose();
    }
  });
}

function trialOf(cluster: Cluster): Trial {
  const leaders = cluster.view().servers.filter(({ role, status }) => role === 'leader' && status !== 'crashed');
  leaders.sort((a, b) => b.currentTerm - a.currentTerm);
  const leader = leaders.find(({ status }) => status === 'up')?.id;
  const problem = cluster.failures().find(({ details }) => details.line !== undefined);
  return {
    term: leaders[0]?.currentTerm ?? 0,
    ...(leader !== undefined && { leader }),
    ...(problem && { failure: { step: cluster.linesCarriedOut(), problem: withoutPlace(problem) } }),
  };
}
