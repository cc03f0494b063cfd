// Finds the last time that a leader counted the copies of its entries, and committed none.
//
// A leader counts them when a follower acknowledges a new entry, and when its own disk has stored one.

import { eventOfRule, explainRule } from '../../analysis/algorithm/explain.js';
import { eventsOfStep, stateAt } from '../../analysis/events/step-events.js';
import type { Cluster, EventView } from '../../engine.js';

/** The rules that can decline a commit. Each is also the name of its line of Rust. */
const CHECKS = ['commitOwnTerm', 'commitMajority'] as const;

export interface Declined {
  event: EventView;
  place: (typeof CHECKS)[number];
  /** The leader's own disk led to the count. The Algorithm panel does not list that as a use of the rule. */
  isAfterOwnWrite: boolean;
}

/** It searches the leader's latest term, back to the append of the entry at `index`. `undefined`: it has not counted since. */
export function lastDeclined(cluster: Cluster, leader: number, index: number): Declined | undefined {
  for (const event of occasionsToCount(cluster, leader, index).toReversed()) {
    const { step } = event;
    for (const place of CHECKS) {
      const explanation = explainRule(cluster, step, { id: place, server: leader }, (row) => row.outcome === 'failed');
      const check = explanation?.applied.findLast(({ rule, outcome }) => rule === place && outcome === 'failed');
      const id = explanation && check?.place === place ? eventOfRule(explanation, check) : undefined;
      const decided = id === undefined ? undefined : eventsOfStep(cluster, step).find((one) => one.id === id);
      if (decided) return { event: decided, place, isAfterOwnWrite: false };
    }
    if (event.kind === 'delivered') continue;
    const [before, after] = [step - 1, step].map((one) => stateAt(cluster, one).inspect(leader));
    if (
      before &&
      after &&
      after.durable.lastIndex > before.durable.lastIndex &&
      after.commitIndex === before.commitIndex
    )
      return { event, place: 'commitMajority', isAfterOwnWrite: true };
  }
  return undefined;
}

/**
 * The events at which the leader may have counted copies, oldest first. A disk without latency stores an entry in the step of its append.
 */
function occasionsToCount(cluster: Cluster, server: number, index: number): EventView[] {
  const [win] = cluster.lastEvents({ server, kinds: ['becomeLeader'] });
  const { events: limit } = cluster.frame().header;
  const kinds = ['delivered', 'writeDurable', 'entriesAppended'] as const;
  const [end] = cluster.lastEvents({ since: win?.id ?? 0, server, kinds: ['becomeFollower', 'crashed'] });
  const events = cluster
    .lastEvents({ since: win?.id ?? 0, ...(end && { until: end.id }), limit, server, kinds })
    .reverse();
  const append = events.findIndex(({ kind, data }) => kind === 'entriesAppended' && data.last === index);
  const acknowledged = new Map<number, number>();
  return events.slice(Math.max(0, append)).filter(({ kind, data }) => {
    if (kind !== 'delivered') return true;
    const isNews = data.kind.endsWith('Reply') && data.success && data.index > (acknowledged.get(data.from) ?? 0);
    if (isNews) acknowledged.set(data.from, data.index);
    return isNews;
  });
}
