// The action `partition` only cuts links, and isolates each server that it does not name. This replaces a partition with it.

import type { Action } from '../../generated/glue.js';
import * as shapes from '../argument-checks.js';
import * as is from '../arguments.js';
import type { Cluster } from '../cluster.js';
import { ALL_EVENTS } from '../last-events.js';
import { isBroken, pairsWith } from '../links.js';
import type { ActOutcome } from '../outcome.js';
import { engineError } from '../reasons.js';

/** A server belongs to the first group that names it, and the rest form one more. No group is empty. */
export const completeGroups = (named: readonly number[][], all: number[]): number[][] =>
  [...named, all]
    .map((ids, i) => ids.filter((id) => !named.slice(0, i).flat().includes(id)))
    .filter(({ length }) => length > 0);

/** The time of the last partition, unless there has been a `heal` since. */
export function lastPartitionMs(cluster: Cluster): number | undefined {
  const last = cluster
    .lastEvents({ kinds: ['acted'], limit: ALL_EVENTS })
    .find(({ kind, data }) => kind === 'acted' && (data.type === 'partition' || data.type === 'heal'));
  return last?.kind === 'acted' && last.data.type === 'partition' ? last.timeMs : undefined;
}

export function partition(cluster: Cluster, named: unknown): ActOutcome {
  const groups = checkedGroups(cluster, named);
  for (const action of repairs(cluster, groups)) cluster.act(action);
  return cluster.act({ type: 'partition', groups });
}

/** The engine checks the groups too, but only after the repairs have been recorded. */
function checkedGroups(cluster: Cluster, value: unknown): number[][] {
  const named = is.list(is.list(shapes.serverRef))(value, 'groups');
  const all = cluster.frame().servers.map(({ id }) => id);
  for (const [i, server] of named.flat().entries()) {
    if (!all.includes(server)) throw engineError('noSuchServer', { server, count: all.length });
    if (named.flat().indexOf(server) < i) throw engineError('serverInTwoGroups', { server });
  }
  const groups = completeGroups(named, all);
  if (groups.length < 2) throw engineError('partitionOfOneGroup', {}, { path: 'groups' });
  return groups;
}

/** The actions that end an earlier partition, if it cuts through one of these groups. */
function repairs(cluster: Cluster, groups: number[][]): Action[] {
  const frame = cluster.frame();
  const broken = pairsWith(frame, isBroken).filter(({ a, b }) => groups.some((it) => it.includes(a) && it.includes(b)));
  if (broken.length === 0 || lastPartitionMs(cluster) === undefined) return [];
  // `heal` would also release the held links, and so end manual delivery.
  const hasHeldLink = pairsWith(frame, ({ held }) => held > 0).length > 0;
  return hasHeldLink ? broken.map((pair) => ({ type: 'mend', ...pair })) : [{ type: 'heal' }];
}
