// A post's run as a file: a scenario, or its recording where no script plays the same run. Both have the title, the captions and
// the display data.

import type { RunState } from '../../src/engine/run.js';
import { Cluster, RaftError } from '../../src/engine.js';
import { displayField } from '../../src/scenario/presentation/display.js';
import { isTooLong } from '../../src/store/author-marks.js';
import { isLoadFailure } from '../../src/store/failure.js';
import { captionMoments } from '../../src/store/playback/run-ahead.js';
import { layOut } from '../../src/store/script/layout-json.js';
import { annotatedRecording, type Scripted, scriptOf, withRun } from './annotated-scenario.js';
import { choicesFor, sourceOf } from './choices.js';

export interface ScenarioFile {
  kind: 'scenario' | 'recording';
  text: string;
}

/** `address` is that of the published figure, so the file has nothing that the figure does not play. */
export function scenarioFile(address: string): Promise<ScenarioFile> {
  const choices = choicesFor({ search: '', hash: address });
  const { annotations } = choices;
  return withRun(sourceOf(choices), annotations.until, async (cluster) => {
    const scripted = isTooLong(cluster) ? null : await scriptOf(cluster, annotations);
    const text = scripted && `${layOut({ ...scripted.scenario, ...displayField(scripted.display) })}\n`;
    if (text && (await showsSameStates(text, scripted.added, cluster))) return { kind: 'scenario', text };
    const { recording, display } = annotatedRecording(cluster, annotations);
    return { kind: 'recording', text: JSON.stringify({ ...recording, ...displayField(display) }) };
  });
}

/**
 * Whether the script shows the run's state at each added caption. It may not, since a line cannot stand between two events of one instant.
 */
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
