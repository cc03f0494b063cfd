// Questions about a node that decide whether a departure is safe. Each runs on a cluster of its own.

import type { AppendEntries, Role } from '../types.js';
import { accepts, appendEntries, requestVote } from './made-up.js';
import type { RuleTestScript } from './script.js';

/** More entries than a batch or a threshold for compaction is likely to hold. */
const MANY = 120;
/** How often a node that does not compact at once is asked. */
export const OFFERS = 10;
/** Every node takes entries one at a time. */
const FOR_ANY_NODE = { styles: ['singleEntries'] } as const;

/** The AppendEntries that the node's own leader sends while S3 is far behind, and while it catches up. */
export function ownRequests(script: RuleTestScript): AppendEntries[] {
  let calls: RuleTestScript['cluster']['calls'] = [];
  script.onSeparateCluster((s) => {
    calls = s.cluster.calls;
    s.elect(1);
    s.cluster.act({ type: 'heal' });
    s.cluster.act({ type: 'partition', servers: [3] });
    for (let i = 0; i < MANY; i++) s.cluster.act({ type: 'propose', server: 1, command: `x${i}` });
    s.wait(() => false, 2 * s.timeoutMs);
    s.cluster.act({ type: 'heal' });
    s.wait(() => s.applied(3) >= MANY, 2 * s.timeoutMs);
  });
  return calls.flatMap(({ sent }) => sent.flatMap(({ message }) => (message.type === 'AppendEntries' ? message : [])));
}

/** Whether a follower commits an entry of the current term when a heartbeat tells it to. */
export const commitsAtAll = (script: RuleTestScript): boolean | undefined =>
  script.onSeparateCluster((s) => {
    s.fill(1, [1]);
    s.ask(3, 1, appendEntries(1, [1], 1, 1));
    return s.settle(() => s.s1.commitIndex === 1);
  });

/** Whether a follower stores two entries of one request. */
export const storesBatch = (script: RuleTestScript): boolean | undefined =>
  script.onSeparateCluster((s) => s.ask(3, 1, appendEntries(1, [1, 1])).accepted && s.stores(1, [1, 1]));

export const compactsAtAll = (script: RuleTestScript): boolean | undefined =>
  script.onSeparateCluster((s) => {
    s.fill(1, Array<number>(MANY).fill(1), MANY);
    for (let keep = OFFERS - 1; keep >= 0; keep--) s.cluster.act({ type: 'compact', server: 1, keep });
    return s.wait(() => s.s1.snapshot.index > 0);
  }, FOR_ANY_NODE);

/** The length of the shortest log that a follower compacts. */
export const compactionLength = (script: RuleTestScript): number | undefined =>
  script.onSeparateCluster((s) => {
    for (let length = 1; length <= MANY; length++) {
      s.ask(3, 1, appendEntries(1, Array<number>(length).fill(1), length - 1, length));
      s.settle(() => s.applied(1) === length);
      for (let offer = 0; offer < OFFERS; offer++) s.cluster.act({ type: 'compact', server: 1 });
      if (s.wait(() => s.s1.snapshot.index > 0)) return length;
    }
    return undefined;
  }, FOR_ANY_NODE);

/** Whether a candidate gets the vote of a server with the same log as its own, which is that of S1 in the test. */
export const winsWithEqualLogs = (script: RuleTestScript): boolean | undefined =>
  script.onSeparateCluster((s) => {
    const isCompacted = script.s1.snapshot.index > 0;
    for (const id of [1, 2]) {
      s.fill(id, s.scaled([1, 1, 2]), isCompacted ? 3 * s.scale : 0);
      if (isCompacted) s.compact(id);
    }
    return s.campaign(1, [2]);
  });

/** Whether a server in this role accepts a heartbeat of a higher term only when it comes again. */
export const skipsNewTerm = (script: RuleTestScript, role: Role): boolean | undefined =>
  script.onSeparateCluster((s) => {
    if (role === 'candidate') s.timeout(1);
    if (role === 'leader') s.elect(1);
    const heartbeat = appendEntries(s.term + 1);
    const isAccepted = () => s.tell(2, 1, heartbeat).sent.some(accepts);
    return !isAccepted() && isAccepted();
  });

/** Whether a server that has voted refuses another candidate, wherever it keeps its vote. */
export const refusesSecondVote = (script: RuleTestScript): boolean | undefined =>
  script.onSeparateCluster((s) => {
    s.ask(2, 1, requestVote(1));
    return !s.ask(3, 1, requestVote(1)).accepted;
  });
