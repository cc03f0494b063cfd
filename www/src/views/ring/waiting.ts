import { recentOperations } from '../../analysis/clients/requests.js';
import { longestTimeoutMs } from '../../analysis/cluster/timeouts.js';
import type { FrameServer } from '../../analysis/index.js';
import { Reach } from '../../analysis/reach/reach.js';
import type { Run } from '../../engine/run.js';

/** An election that takes this many timeouts of one server is not an ordinary one. */
const MANY_TIMEOUTS = 3;
/** How many of the latest events of a kind are examined. */
const RECENT_EVENTS = 64;

function keepsElecting(run: Run): boolean {
  const elected = run.lastEvents({ kinds: ['becomeLeader'] })[0]?.id ?? 0;
  // The elections that failed during a partition say nothing about those after it.
  const healed = run
    .lastEvents({ since: elected, kinds: ['acted'], limit: RECENT_EVENTS })
    .find((event) => event.kind === 'acted' && (event.data.type === 'heal' || event.data.type === 'mend'));
  const since = healed?.id ?? elected;
  const timeouts = run.lastEvents({ since, kinds: ['becomeCandidate', 'becomePreCandidate'], limit: RECENT_EVENTS });
  return timeouts.some(
    (a) => timeouts.filter((b) => a.server === b.server && a.kind === b.kind).length >= MANY_TIMEOUTS,
  );
}

/** Only the requests after the last one that has ended count, because the user is reading that one's answer. */
function hasStuckRequest(run: Run, reach: Reach, leader: FrameServer): boolean {
  const frame = run.frame();
  const lateMs = frame.header.timeMs - longestTimeoutMs(run);
  const isCatchingUp = (server: number): boolean =>
    reach.canFollow(leader, server) && frame.progress(leader.id, server).matchIndex < leader.lastIndex;
  const operations = recentOperations(run);
  return operations
    .slice(operations.findLastIndex(({ outcome }) => outcome) + 1)
    .some(({ server, calledMs }) => (server === leader.id ? calledMs < lateMs : !server || !isCatchingUp(server)));
}

/** Whether the cluster is stuck: it cannot elect a leader, or an old entry, a request, a message or one of the servers `joining` waits. */
export function isWaiting(run: Run, joining: readonly number[] = []): boolean {
  const reach = new Reach(run);
  const { leader } = reach;
  if (!leader) return !reach.canElect() || keepsElecting(run);
  if (leader.lastTerm < leader.term && leader.commitIndex < leader.lastIndex) return true;
  if (joining.some((id) => !reach.canFollow(leader, id))) return true;
  const { header, messages } = run.frame();
  return (
    messages.slice(0, header.messages).some(({ arrivesMs }) => arrivesMs < 0) || hasStuckRequest(run, reach, leader)
  );
}
