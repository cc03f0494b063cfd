// Which links `heal` sets to the normal loss rate. The engine's action `heal` changes no rate.

import { lossChanges } from '../../analysis/reach/total-loss.js';
import type { Action, Cluster, ClusterConfig } from '../../engine.js';

export type Direction = readonly [from: number, to: number];

export const normalLoss = ({ network }: ClusterConfig): number => network?.lossPermille ?? 0;

/** The lossy directions after an action. Only an action on one link adds any, because a rate for all links is no fault of a link. */
export function lossyAfter(lossy: readonly Direction[], action: Action, config: ClusterConfig): readonly Direction[] {
  if (action.type !== 'setLoss') return lossy;
  const { a, b, oneWay, permille } = action;
  if (!a || !b) return [];
  const changed: Direction[] = [[a, b]];
  if (!oneWay) changed.push([b, a]);
  const others = lossy.filter(([from, to]) => !includes(changed, from, to));
  return permille > normalLoss(config) ? [...others, ...changed] : others;
}

/** The lossy directions at the current step. A run does not record whether a rate came from a `loss` line or from JSON. */
export function lossyIn(run: Cluster): readonly Direction[] {
  const { step } = run.frame().header;
  return lossChanges(run)
    .flatMap((marker) => (marker.event === 'acted' && marker.step <= step ? marker.data : []))
    .reduce<readonly Direction[]>((lossy, action) => lossyAfter(lossy, action, run.experiment.cluster), []);
}

/** The actions that give these directions the normal rate, one for each link. */
export function endLosses(lossy: readonly Direction[], config: ClusterConfig): Action[] {
  return lossy.flatMap(([a, b]): Action[] => {
    const oneWay = !includes(lossy, b, a);
    return oneWay || a < b ? [{ type: 'setLoss', a, b, permille: normalLoss(config), ...(oneWay && { oneWay }) }] : [];
  });
}

const includes = (directions: readonly Direction[], a: number, b: number): boolean =>
  directions.some(([from, to]) => from === a && to === b);
