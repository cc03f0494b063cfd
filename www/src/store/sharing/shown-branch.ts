// A figure is made of the branch that is shown. It holds no other branch, and nothing after its end.

import type { ChosenBranch } from '../../engine/formats/transcript.js';
import type { BranchView, Cluster } from '../../engine.js';
import type { Position } from '../../scenario/presentation/story.js';
import { loadModule } from '../failure.js';

/** The current branch as the only one of a recording. By default, it ends where it does in the run. */
export function shownBranch(cluster: Cluster, end?: Position): ChosenBranch {
  const own = cluster.branches()[cluster.frame().header.branch] as BranchView;
  const cut = end && { headStep: end.step, endTimeMs: end.timeMs };
  return { ...own, ...cut, name: 'main', parent: null, forkStep: 0 };
}

/** The hash of a link that opens at the current step. It has the `chosen` branches, or else those of the menu. */
export async function linkOf(cluster: Cluster, chosen?: ChosenBranch): Promise<string> {
  const recording = chosen ? cluster.transcript.pack([chosen]) : cluster.pack();
  const { linkToRun } = await loadModule(import('./link-text.js'));
  return linkToRun(recording);
}
