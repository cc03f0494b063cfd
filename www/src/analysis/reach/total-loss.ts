// Which links lose every message. A frame has no loss rates, so they come from the run's actions.

import type { Run } from '../../engine/run.js';
import type { Marker } from '../index.js';
import { qualityOf, usualQuality } from '../ring-facts.js';
import { LinkHistory } from './link-history.js';

/** The loss rate, in permille, at which no message arrives. */
export const TOTAL_LOSS = 1000;

/** For each run, the changes of loss rates on a branch, and the first event that has not been searched for them. */
const searches = new WeakMap<Run, { branch: number; headStep: number; since: number; changes: Marker[] }>();

export function totalLossAt(run: Run, step: number): (from: number, to: number) => boolean {
  const usual = usualQuality(run.experiment.cluster.network);
  const links = new LinkHistory().at(step, run.frame().header.servers, lossChanges(run), usual);
  return (from, to) => from !== to && qualityOf(links, from, to).lossPermille >= TOTAL_LOSS;
}

export function lossChanges(run: Run): Marker[] {
  const { branch, headStep, events } = run.frame().header;
  const known = searches.get(run);
  if (known?.branch === branch && known.headStep === headStep) return known.changes;
  const { since, changes } = known?.branch === branch && known.headStep < headStep ? known : { since: 0, changes: [] };
  const added = run.markers({ since, commits: false });
  const all = [...changes, ...added.filter((marker) => marker.event === 'acted' && marker.data.type === 'setLoss')];
  searches.set(run, { branch, headStep, since: Math.max(since, events, (added.at(-1)?.id ?? -1) + 1), changes: all });
  return all;
}
