import { Cluster } from '../../engine.js';
import type { Scenario } from '../../model/index.js';
import type { RunFailure } from '../../model/scenario-problem.js';
import type { Times } from './draft.js';
import { serversOf } from './writing.js';

/** A script that is not over by then is left alone. */
export const MAX_STEPS = 200_000;

/** What comes of a scenario when it is run. */
export interface Rehearsal {
  /** As the engine has read it. */
  scenario: Scenario;
  times: Times;
  /** When it is over; `null` if that took too long to find out. */
  endMs: number | null;
  /** Of what it claims, how much held. */
  claims: { held: number; all: number };
  /** What did not go as it says. */
  problems: RunFailure[];
  /** What the servers are like in the end. */
  servers: string;
}

/** Runs a scenario to the end of its script. Throws if the engine rejects it. */
export async function rehearse(scenario: string | Scenario): Promise<Rehearsal> {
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
      servers: serversOf(cluster.frame()),
    };
  } finally {
    cluster.dispose();
  }
}

/** Runs a script of so many lines, and tells when each was done. */
function play(cluster: Cluster, lines: number): Times {
  const times = new Array<number | null>(lines).fill(null);
  let done = cluster.scriptPosition();
  for (let steps = 0; done < lines && steps < MAX_STEPS && cluster.step(); steps++) {
    const position = cluster.scriptPosition();
    // A script that has failed is over all at once.
    if (position === done + 1) times[done] = cluster.frame().header.timeMs;
    done = position;
  }
  return times;
}

/** The problems of a run, each with what it is about. */
function failuresOf(cluster: Cluster): RunFailure[] {
  const failed = cluster.expectations().filter(({ result }) => result === 'failed');
  const violations = cluster.violations();
  return cluster.problems().map((text) => {
    const violation = violations.find((one) => one.text === text);
    if (violation) return { text, invariant: violation.invariant };
    // Lines that failed are told in their order.
    const claim = LINE.test(text) ? failed.shift()?.condition : null;
    return claim ? { text, claim } : { text };
  });
}

const LINE = /^line \d+: /;

/** A link to the start of a scenario, as the hash of an address. */
export async function linkTo(scenario: Scenario): Promise<string> {
  const cluster = await Cluster.fromScenario(scenario);
  try {
    return await cluster.link();
  } finally {
    cluster.dispose();
  }
}
