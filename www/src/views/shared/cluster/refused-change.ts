// Finds the operator's refused membership change in a run.

import type { Action, Marker } from '../../../analysis/index.js';
import type { ClientFact, RefusedChange } from '../../../analysis/ring-facts.js';
import type { RunState } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';

const OPERATOR_ACTIONS: readonly Action['type'][] = ['changeMembership', 'wipe', 'force'];
/** A refusal is among this many events after its request. */
const EVENTS_TO_REFUSAL = 8;

/** Adds the operator to the `clients`, the latest first, if the operator's last action was a refused change. */
export function withRefusedChange(
  clients: readonly ClientFact[],
  markers: readonly Marker[],
  state: RunState,
  t: CoreStrings,
): ClientFact[] {
  const { events } = state.frame().header;
  const request = markers.findLast(
    (marker) => marker.id < events && marker.event === 'acted' && OPERATOR_ACTIONS.includes(marker.data.type),
  );
  if (request?.event !== 'acted' || request.data.type !== 'changeMembership') return [...clients];
  const { id, step, timeMs } = request;
  const until = Math.min(events, id + EVENTS_TO_REFUSAL);
  const refusal = state.lastEvents({ since: id, until, kinds: ['refused'], limit: EVENTS_TO_REFUSAL }).at(-1);
  if (refusal?.kind !== 'refused' || refusal.step !== step) return [...clients];
  const operation: RefusedChange = {
    kind: 'refusedChange',
    client: t.cluster.operator,
    calledMs: timeMs,
    returnedMs: timeMs,
    outcome: 'fail',
    request: textOf(request.data, t),
    answer: t.cluster.refused(refusal.data.reason.type),
  };
  const later = clients.filter((client) => client.operation.calledMs > timeMs);
  return [...later, { operation, server: refusal.server }, ...clients.slice(later.length)];
}

function textOf(change: Extract<Action, { type: 'changeMembership' }>, { serverName, cluster }: CoreStrings): string {
  if ('voters' in change) return cluster.change.voters(change.voters.map((id) => serverName(id)));
  if ('remove' in change) return cluster.change.remove(change.remove);
  if ('demote' in change) return cluster.change.demote(change.demote);
  return 'addVoter' in change ? cluster.change.addVoter(change.addVoter) : cluster.change.addLearner(change.addLearner);
}
