// Gives the reader a cluster of their own, at the moment that a figure shows.

import type { RecordedAction } from '../engine/formats/transcript.js';
import { can, type Run } from '../engine/run.js';
import { Cluster, type Scenario } from '../engine.js';
import { displayOf, withDisplay } from '../scenario/presentation/display.js';
import type { Position } from '../scenario/presentation/story.js';
import type { RecordedRun } from '../scenario/recorded/recorded-run.js';

interface SavedBranches {
  branches: { parent?: number; forkStep?: number; actions?: RecordedAction[] }[];
  current: number;
}

/**
 * Replays the run into a new cluster with a single branch, up to the current step. The new script ends at that step and
 * has no captions. The run must be one that can be shared as a link (`hasLink`).
 */
export async function takeOver(run: Run): Promise<Cluster> {
  const { step, timeMs } = run.frame().header;
  const saved: SavedBranches = JSON.parse(can(run, 'cluster') ? run.save() : ((run as RecordedRun).saved() ?? ''));
  const scenario = scenarioSoFar(run);
  const lines = scenario.script.map(({ caption: _caption, ...line }) =>
    Object.keys(line).length > 0 ? line : { afterMs: 0 },
  );
  const cluster = await Cluster.fromScenario({ ...scenario, script: lines });
  for (const action of actionsBefore(saved, saved.current, step)) {
    advance(cluster, action);
    cluster.act(action.do);
  }
  advance(cluster, { step, timeMs });
  const { highlights: _highlights, sequenceMessages: _messages, captions: _captions, ...display } = displayOf(run);
  return withDisplay(cluster, display);
}

/** The run's scenario with only the lines that it has carried out. It takes the same steps up to the current one. */
export function scenarioSoFar(run: Run): Scenario {
  const { variants: _variants, breaks: _breaks, script = [], ...scenario } = run.experiment;
  const lines = script.slice(0, run.linesCarriedOut());
  // If the next line waits for a time and then for a condition, it takes a step at that time. Keep that wait, or the
  // numbers of later steps would shift.
  const { when, atMs, afterMs } = script[lines.length] ?? {};
  if (when && atMs !== undefined) lines.push({ atMs });
  else if (when && afterMs !== undefined) lines.push({ afterMs });
  return { ...scenario, script: lines };
}

/** The actions that lead to a step of a branch, with those of its ancestors. */
function actionsBefore(saved: SavedBranches, branch: number, step: number): RecordedAction[] {
  const { parent, forkStep = 0, actions = [] } = saved.branches[branch] ?? {};
  const inherited = parent === undefined ? [] : actionsBefore(saved, parent, Math.min(step, forkStep));
  return [...inherited, ...actions.filter((action) => action.step < step)];
}

function advance(cluster: Cluster, { step, timeMs }: Position): void {
  while (cluster.frame().header.step < step && cluster.step());
  const now = cluster.frame().header;
  if (now.timeMs < timeMs && (now.nextTimeMs < 0 || now.nextTimeMs > timeMs)) cluster.advanceTo(timeMs);
}
