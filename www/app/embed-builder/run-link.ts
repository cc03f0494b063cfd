// The recording of a post's run, without anything that its figure does not show.

import type { Cluster, Scenario } from '../../src/engine.js';
import { scenarioSoFar } from '../../src/moves/take-over.js';
import { linkToRun } from '../../src/store/sharing/link-text.js';
import { shownBranch } from '../../src/store/sharing/shown-branch.js';

export interface Recording {
  scenario: Scenario;
  branches: [{ headStep: number; endMs: number }];
  step: number;
}

/**
 * The recording of the shown branch. With `until`, the branch and the script end at the current step. A scenario that has not begun stays
 * whole.
 */
export function shownRecording(run: Cluster, until: number | undefined): Recording {
  const branch = shownBranch(run, until === undefined ? undefined : run.frame().header);
  const recording: Recording = JSON.parse(run.transcript.text([branch]));
  return cutsScript(run, until) ? { ...recording, scenario: scenarioSoFar(run) } : recording;
}

/** The link to that recording. It is `given`, the link from which the run was opened, if that has nothing more. */
export async function linkUntilNow(run: Cluster, until: number | undefined, given?: string): Promise<string> {
  const { step, headStep } = run.frame().header;
  const hasMore = run.branches().length > 1 || (until !== undefined && step < headStep) || cutsScript(run, until);
  return given && !hasMore ? given : linkToRun(JSON.stringify(shownRecording(run, until)));
}

const cutsScript = (run: Cluster, until: number | undefined): boolean =>
  Boolean(until) && run.scriptPosition() < run.experiment.script.length;
