import type { Marker } from '../../analysis/index.js';
import type { Cluster } from '../../engine.js';

/** Finding an answer replays a part of the run. */
const answers = new WeakMap<Marker, boolean>();

/** Whether an action is a line of the scenario's script, and so none of the user's. */
export function isScripted(cluster: Cluster, action: Marker): boolean {
  if (!cluster.experiment.script?.length) return false;
  const linesAt = (step: number): number => cluster.at(step).linesCarriedOut();
  const answer = answers.get(action) ?? linesAt(action.step - 1) < linesAt(action.step);
  answers.set(action, answer);
  return answer;
}
