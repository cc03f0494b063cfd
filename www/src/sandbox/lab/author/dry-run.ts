import type { Scenario } from '../../../analysis/index.js';
import { Cluster } from '../../../engine.js';
import type { RunFailure } from '../../../scenario/scenario-problem.js';
import type { Times } from './draft.js';

/** A dry run stops after this many steps. */
export const MAX_STEPS = 200_000;

/** The result of running a scenario. */
export interface DryRun {
  /** The scenario in canonical form. */
  scenario: Scenario;
  times: Times;
  /** When the script ends. `null`: not within `MAX_STEPS`. */
  endMs: number | null;
  /** How many assertions held. */
  claims: { held: number; all: number };
  /** Failed assertions and violations. */
  problems: RunFailure[];
}

/** Runs a scenario to the end of its script. Throws if the engine rejects it. */
export async function dryRun(scenario: string | Scenario): Promise<DryRun> {
  const cluster = await Cluster.fromScenario(scenario);
  try {
    const read = cluster.experiment;
    const { script = [] } = read;
    const times = play(cluster, script.length);
    const expectations = cluster.expectations();
    return {
      scenario: { ...read, script },
      times,
      endMs: cluster.scriptPosition() === script.length ? cluster.frame().header.timeMs : null,
      claims: {
        held: expectations.filter(({ result }) => result === 'held').length,
        all: expectations.length,
      },
      problems: failuresOf(cluster),
    };
  } finally {
    cluster.dispose();
  }
}

/** Runs a script and returns the time of each line. */
function play(cluster: Cluster, lines: number): Times {
  const times = new Array<number | null>(lines).fill(null);
  let done = cluster.scriptPosition();
  for (let steps = 0; done < lines && steps < MAX_STEPS && cluster.step(); steps++) {
    const position = cluster.scriptPosition();
    // A failed script skips its remaining lines, which get no time.
    if (position === done + 1) times[done] = cluster.frame().header.timeMs;
    done = position;
  }
  return times;
}

/** The failures of a run, each with its assertion or invariant. */
function failuresOf(cluster: Cluster): RunFailure[] {
  const failed = cluster.expectations().filter(({ result }) => result === 'failed');
  return cluster.failures().map((failure) => {
    const { line, invariant } = failure.details;
    if (invariant) return { failure, invariant };
    // Failed lines are reported in script order.
    const claim = line === undefined ? null : failed.shift()?.condition;
    return claim ? { failure, claim } : { failure };
  });
}

/** A link to the start of a scenario, as the hash of an address. */
export async function linkTo(scenario: Scenario): Promise<string> {
  const cluster = await Cluster.fromScenario(scenario);
  try {
    return await cluster.link();
  } finally {
    cluster.dispose();
  }
}
