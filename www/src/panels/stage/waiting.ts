import type { Run } from '../../engine/run.js';
import { recentOperations } from '../../model/clients/requests.js';
import { longestTimeoutMs } from '../../model/cluster/timeouts.js';
import { Reach } from '../../model/reach/reach.js';

/** Whether something is held up: no leader has a majority, or an old entry, a request or a message waits. */
export function isWaiting(run: Run): boolean {
  const { leader } = new Reach(run);
  if (!leader || (leader.lastTerm < leader.term && leader.commitIndex < leader.lastIndex)) return true;
  const { header, messages } = run.frame();
  const lateMs = header.timeMs - longestTimeoutMs(run);
  return (
    messages.slice(0, header.messages).some(({ arrivesMs }) => arrivesMs < 0) ||
    recentOperations(run).some((one) => !one.outcome && (one.server !== leader.id || one.calledMs < lateMs))
  );
}
