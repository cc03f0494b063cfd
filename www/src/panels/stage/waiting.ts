import type { Run } from '../../engine/run.js';
import { recentOperations } from '../../model/clients/requests.js';
import { longestTimeoutMs } from '../../model/cluster/timeouts.js';
import { Reach } from '../../model/reach/reach.js';

/** An election that takes this many timeouts of one server is not an ordinary one. */
const MANY_TIMEOUTS = 3;

function keepsElecting(run: Run): boolean {
  const since = run.lastEvents({ kinds: ['becomeLeader'] })[0]?.id ?? 0;
  const timeouts = run.lastEvents({ since, kinds: ['becomeCandidate', 'becomePreCandidate'], limit: 64 });
  return timeouts.some(
    (a) => timeouts.filter((b) => a.server === b.server && a.kind === b.kind).length >= MANY_TIMEOUTS,
  );
}

/** Whether the cluster is stuck: it cannot elect a leader, or an old entry, a request, a message or one of the servers `joining` waits. */
export function isWaiting(run: Run, joining: readonly number[] = []): boolean {
  const reach = new Reach(run);
  const { leader } = reach;
  if (!leader) return !reach.canElect() || keepsElecting(run);
  if (leader.lastTerm < leader.term && leader.commitIndex < leader.lastIndex) return true;
  if (joining.some((id) => !reach.canFollow(leader, id))) return true;
  const { header, messages } = run.frame();
  const lateMs = header.timeMs - longestTimeoutMs(run);
  return (
    messages.slice(0, header.messages).some(({ arrivesMs }) => arrivesMs < 0) ||
    recentOperations(run).some((one) => !one.outcome && (one.server !== leader.id || one.calledMs < lateMs))
  );
}
