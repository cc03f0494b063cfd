// A post's run as a file: a scenario with its title and captions, or its recording where no script plays the same run.

import type { RunState } from '../../src/engine/run.js';
import { Cluster, RaftError } from '../../src/engine.js';
import { isTooLong } from '../../src/store/author-marks.js';
import { isLoadFailure } from '../../src/store/failure.js';
import { captionMoments } from '../../src/store/playback/story.js';
import { layOut } from '../../src/store/script/layout-json.js';
import { type Scripted, scriptOf, withRun, withTitle } from './annotated-scenario.js';
import { choicesFor, sourceOf } from './choices.js';
import { shownRecording } from './run-link.js';

export interface ScenarioFile {
  kind: 'scenario' | 'recording';
  text: string;
}

/** `address` is that of the published figure, so the file has nothing that the figure does not play. */
export function scenarioFile(address: string): Promise<ScenarioFile> {
  const { run, annotations } = choicesFor({ search: '', hash: address });
  return withRun(sourceOf(run ?? {}), annotations.until, async (cluster) => {
    const scripted = isTooLong(cluster) ? null : await scriptOf(cluster, annotations);
    const text = scripted && `${layOut(scripted.scenario)}\n`;
    if (text && (await showsSameStates(text, scripted.added, cluster))) return { kind: 'scenario', text };
    const { scenario, ...recording } = shownRecording(cluster, annotations.until);
    const titled = { version: 1, scenario: withTitle(scenario, annotations.title), ...recording };
    return { kind: 'recording', text: JSON.stringify(titled) };
  });
}

/** A line of a script cannot stand between two events of one instant, so a caption may come to show another state. */
async function showsSameStates(scenario: string, added: Scripted['added'], run: Cluster): Promise<boolean> {
  const replay = await Cluster.fromScenario(scenario).catch((error: unknown) => {
    // The script is over a limit of the engine.
    if (error instanceof RaftError && !isLoadFailure(error)) return null;
    throw error;
  });
  if (!replay) return false;
  try {
    const moments = captionMoments(replay);
    const { endTimeMs } = run.frame().header;
    return added.every(({ number, step, timeMs }) => {
      const moment = moments[number - 1];
      // The run has no state for a caption after its end.
      return moment && (timeMs > endTimeMs || stateOf(replay.at(moment.step)) === stateOf(run.at(step)));
    });
  } finally {
    replay.dispose();
  }
}

/** The roles, the logs and the answers. Both runs have the same events, so their numbers are enough. */
function stateOf(run: RunState): string {
  const servers = run
    .frame()
    .servers.map((one) => [one.status, one.role, one.term, one.lastIndex, one.lastTerm, one.commitIndex]);
  return JSON.stringify([servers, run.history().map(({ outcome }) => outcome)]);
}
