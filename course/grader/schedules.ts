// Orders of events that random trials rarely reach. The checks that run after every call find most of their failures.
// A correct node may leave a schedule's path, for example with a no-op. The schedule then still ends in a healed cluster.

import { type Definition, define, type RuleTestScript } from './rule-tests/script.js';
import type { Packet, ScriptedTest } from './types.js';

const FIGURE_8: Definition = {
  id: 'figure-8',
  rule: 'commitOwnTerm',
  lesson: 'figure-8',
  servers: 5,
  title: ['Figure 8: an entry on a majority is overwritten', 'Figure 8：已复制到多数派的条目被覆盖'],
  hint: [
    'Count copies only for an entry of the current term. A follower replaces uncommitted entries that conflict with those of the leader.',
    '只对当前任期的条目统计副本数。未提交的条目与 Leader 冲突时，Follower 要替换它们。',
  ],
  run(s) {
    s.elect(1);
    s.commit(1, 'a');
    const index = s.propose(1, 'b');
    s.replicate(1, 2, index);
    s.cluster.drop();
    s.elect(5, [3, 4]);
    s.propose(5, 'c');
    depose(s, 1, 3);
    s.elect(1, [2, 3]);
    s.exchange([1, 2], () => false, 60);
    s.deliver(...s.replicate(1, 3, index));
    s.wait();
    depose(s, 5, 3);
    s.campaign(5, [2, 3, 4]);
    recover(s);
  },
};

/** S1 leads twice, and its log is replaced in between. What S2 acknowledged the first time says nothing about the second. */
function reelect(s: RuleTestScript, isDelayed: boolean): void {
  s.elect(1);
  s.commit(1, 'a');
  for (const command of 'bcdef') s.propose(1, command);
  const replies = s.replicate(1, 2, s.s1.lastIndex);
  if (!isDelayed) s.deliver(...replies);
  s.cluster.drop({ from: 1 });
  s.elect(3, [4, 5]);
  s.cluster.drop({ from: 1 });
  s.commit(3, 'g', [1, 3, 4]);
  s.cluster.drop({ from: 3 });
  s.elect(1, [4, 5]);
  // The log is at least as long as the one that S2 acknowledged.
  for (const command of 'hijk') s.propose(1, command);
  s.explain(['commitMinority'], () => {
    if (isDelayed) s.deliver(...replies);
    s.deliver(...s.replicate(1, 4, s.s1.lastIndex));
    s.wait();
  });
  recover(s);
}

const OLD_ACKNOWLEDGEMENT: Definition = {
  id: 'old-acknowledgement',
  rule: 'staleTerm',
  lesson: 'old-terms-are-ignored',
  servers: 5,
  title: ['An old acknowledgement meets a re-elected leader', '再次当选的 Leader 收到旧任期的确认'],
  hint: [
    'Ignore a reply whose term is not currentTerm, even if you are the leader again.',
    '响应的任期不等于 currentTerm 时要忽略它，即使你又成了 Leader。',
  ],
  run: (s) => reelect(s, true),
};

const OLD_MATCH_INDEX: Definition = {
  id: 'old-match-index',
  rule: 'recordMatch',
  lesson: 'next-and-match',
  servers: 5,
  title: ['A re-elected leader forgets what its followers stored', '再次当选的 Leader 重新记录各节点的进度'],
  hint: [
    'Each time you become leader, set every matchIndex to 0 and every nextIndex to the index after your last entry.',
    '每次成为 Leader，都把所有 matchIndex 置为 0，把所有 nextIndex 置为最后一个条目的下一个索引。',
  ],
  run: (s) => reelect(s, false),
};

const OLD_REQUEST: Definition = {
  id: 'old-request',
  rule: 'backUp',
  lesson: 'old-terms-are-ignored',
  servers: 5,
  title: ['A re-elected leader hears that its old requests were refused', '再次当选的 Leader 收到对旧请求的拒绝'],
  hint: [
    'A follower refuses a request of an earlier term with a reply in its current term. Such a reply must not take nextIndex below 1 or past the end of your log.',
    'Follower 拒绝旧任期的请求时，响应里带的是当前任期。不能因为这样的响应让 nextIndex 小于 1，或超出日志末尾。',
  ],
  run(s) {
    const heartbeat = () => {
      s.cluster.drop();
      const sent = () => s.cluster.inFlight({ from: 1, to: 2, type: 'AppendEntries' });
      s.wait(() => sent().length, s.timeoutMs);
      return sent();
    };
    /** S3 replaces the end of the log of S1. S1 then leads again, and S2 gets the old requests. */
    const refuse = (requests: Packet[], command: string) => {
      s.elect(3, [4, 5]);
      s.commit(3, command, [1, 3, 4]);
      s.cluster.drop();
      s.elect(1, [2, 4, 5]);
      s.explain(['malformed', 'prevPastLog'], () => {
        for (const request of requests) {
          s.cluster.drop();
          s.deliver(request);
          s.deliver(...s.cluster.inFlight({ from: 2 }));
          s.wait();
        }
      });
    };
    s.elect(1);
    const atStart = heartbeat();
    s.commit(1, 'a');
    for (const command of 'bcdef') s.propose(1, command);
    s.deliver(...s.replicate(1, 2, s.s1.lastIndex));
    refuse([...heartbeat(), ...atStart], 'g');
    recover(s);

    // A follower that backs up a whole term names a high index only if the request starts after the end of its log.
    s.cluster.act({ type: 'hold' });
    s.elect(1);
    s.commit(1, 'h');
    for (const command of 'ijkl') s.propose(1, command);
    s.replicate(1, 2, s.s1.lastIndex);
    s.propose(1, 'm');
    s.cluster.drop();
    s.timeout(4);
    s.deliver(...s.cluster.inFlight({ from: 4, to: 1 }));
    s.elect(1, [4, 5]);
    refuse(heartbeat(), 'n');
    recover(s, 'o');
  },
};

const REPEATED_MESSAGES: Definition = {
  id: 'repeated-messages',
  rule: 'backUp',
  lesson: 'next-and-match',
  title: ['Every message of a log repair arrives again, in reverse', '修复日志的每条消息都倒序再到达一次'],
  hint: [
    'A reply can be late or repeated. Keep nextIndex above matchIndex, and at most one past the end of your log.',
    '响应可能迟到或重复。nextIndex 要始终大于 matchIndex，且最多比最后一个索引大 1。',
  ],
  run(s) {
    s.elect(1);
    s.pad(1);
    for (const command of 'ab') s.commit(1, command, [1, 2]);
    s.cluster.drop();
    s.elect(2);
    const first = s.cluster.calls.length;
    s.commit(2, 'c');
    const packets = s.cluster.calls
      .slice(first)
      .flatMap(({ packet }) => (packet && packet.from + packet.to === 5 ? [packet] : []));
    const repeat = () => {
      for (const packet of packets.toReversed()) s.deliver(packet, packet);
    };
    s.explain(['malformed', 'prevPastLog'], repeat);
    if (s.cluster.stage === 4) {
      // A nextIndex that moves back then points into the snapshot.
      s.compact(2);
      repeat();
    }
    recover(s);

    // An acknowledgement that was still in flight can repair nextIndex. This time none is.
    s.exchange(s.ids, () => false, 60);
    s.explain(['malformed', 'prevPastLog'], repeat);
    recover(s, 'd');
  },
};

const FULL_RESTART: Definition = {
  id: 'full-restart',
  rule: 'persistLog',
  lesson: 'commit-then-crash',
  title: ['Every server restarts just after a commit', '刚提交完，所有节点同时重启'],
  hint: [
    'Persist an entry before you acknowledge it or count your own copy.',
    '先持久化条目，再确认它或把自己计入多数派。',
  ],
  run(s) {
    s.elect(1);
    const index = s.propose(1, 'a');
    s.exchange([1, 2], () => s.s1.commitIndex >= index);
    s.cluster.drop();
    for (const id of s.ids) s.restart(id);
    s.campaign(3, [1]);
    recover(s);
  },
};

const DELAYED_SNAPSHOT_REPLY: Definition = {
  id: 'delayed-snapshot-reply',
  rule: 'sendSnapshot',
  lesson: 'install-snapshot',
  title: ['The leader compacts again before its snapshot is acknowledged', '快照还没得到确认，Leader 又压缩了日志'],
  hint: [
    'An InstallSnapshotReply acknowledges the snapshot that was sent, which may not be your latest. Let the reply carry its index.',
    'InstallSnapshotReply 确认的是当时发出的快照，未必是最新的那个。让响应带上快照的索引。',
  ],
  run(s) {
    sendSnapshot(s);
    s.exchange([1, 3], () => s.cluster.inFlight({ type: 'InstallSnapshotReply' }).length, s.timeoutMs);
    s.pad(1, [1, 2]);
    s.commit(1, 'b', [1, 2]);
    s.compact(1);
    s.propose(1, 'c');
    s.cluster.drop({ from: 1 });
    s.deliver(...s.cluster.inFlight({ from: 3 }));
    s.wait();
    recover(s);
  },
};

const REFUSED_SNAPSHOT: Definition = {
  id: 'refused-snapshot',
  rule: 'snapshotTerm',
  lesson: 'install-snapshot',
  title: ['A re-elected leader hears that its old snapshot was refused', '再次当选的 Leader 收到对旧快照的拒绝'],
  hint: [
    'A follower refuses an InstallSnapshot of an earlier term with a reply in its current term. The leader must not take that for an acknowledgement.',
    'Follower 拒绝旧任期的 InstallSnapshot 时，响应里带的是当前任期。Leader 不能把它当成确认。',
  ],
  run(s) {
    sendSnapshot(s);
    const old = s.cluster.inFlight({ type: 'InstallSnapshot' });
    s.restart(1);
    s.elect(1, [3]);
    s.cluster.drop();
    s.deliver(...old);
    s.deliver(...s.cluster.inFlight({ from: 3 }));
    recover(s);
  },
};

const COMPACTED_AHEAD: Definition = {
  id: 'compacted-ahead',
  rule: 'consistencyCheck',
  lesson: 'compaction',
  title: [
    'A follower compacts entries whose acknowledgements were lost',
    'Follower 压缩了条目，而对它们的确认已经丢失',
  ],
  hint: [
    'prevLogIndex can be inside your snapshot. Those entries are committed, so they match: skip them and accept the rest. A refusal only makes the leader back up further.',
    'prevLogIndex 可能落在你的快照内部。这些条目已经提交，必然匹配：跳过它们，接受其余条目。拒绝只会让 Leader 继续回退。',
  ],
  run(s) {
    s.elect(1);
    s.pad(1);
    s.commit(1, 'a');
    const index = s.propose(1, 'b');
    const isAppliedUnheard = () => {
      s.cluster.drop({ from: 3 });
      return s.applied(3) >= index;
    };
    const isApplied = s.exchange(s.ids, isAppliedUnheard, (s.isAdaptedTo('slowApply') ? 20 : 1) * s.timeoutMs);
    if (isApplied) s.compact(3);
    s.cluster.drop();
    recover(s);
    if (!isApplied) s.cluster.end('slowApply');
  },
};

/** As in Figure 8, S1 leads with high values of matchIndex that commit nothing. They must not count once it follows S5. */
const DEPOSED_SNAPSHOT_REPLY: Definition = {
  id: 'deposed-snapshot-reply',
  rule: 'staleTerm',
  lesson: 'old-terms-are-ignored',
  servers: 5,
  title: ['A snapshot is acknowledged to a deposed leader', '已退位的 Leader 收到对快照的确认'],
  hint: [
    'Ignore an InstallSnapshotReply unless you are the leader and its term is currentTerm.',
    '只有自己是 Leader、且响应的任期等于 currentTerm 时，才处理 InstallSnapshotReply。',
  ],
  run(s) {
    s.elect(1);
    s.pad(1);
    s.commit(1, 'a', [1, 3, 4, 5]);
    s.compact(1);
    for (const command of 'bc') s.propose(1, command);
    s.cluster.drop();
    s.elect(5, [3, 4]);
    s.propose(5, 'd');
    depose(s, 1, 3);
    s.elect(1, [3, 4]);
    for (const follower of [3, 4]) s.deliver(...s.replicate(1, follower, s.s1.lastIndex));
    const replies = () => s.cluster.inFlight({ type: 'InstallSnapshotReply' });
    s.exchange([1, 2], () => replies().length, s.timeoutMs);
    const delayed = replies();
    depose(s, 5, 3);
    if (s.campaign(5, [3, 4])) s.replicate(5, 1, s.propose(5, 'e'));
    s.explain(['commitUnverified'], () => s.deliver(...delayed));
    recover(s);
  },
};

export const SCHEDULES: ScriptedTest[] = [
  ...define('schedule', 2, [FIGURE_8, OLD_ACKNOWLEDGEMENT, OLD_MATCH_INDEX, OLD_REQUEST, REPEATED_MESSAGES]),
  ...define('schedule', 3, [FULL_RESTART]),
  ...define('schedule', 4, [DELAYED_SNAPSHOT_REPLY, REFUSED_SNAPSHOT, COMPACTED_AHEAD, DEPOSED_SNAPSHOT_REPLY]),
];

/** Lets a leader learn of a later term, and nothing else, from a server that is in it. */
function depose(s: RuleTestScript, leader: number, informer: number): void {
  s.cluster.drop();
  const isDeposed = () => s.state(leader).role !== 'leader';
  if (s.exchange([leader, informer], isDeposed, s.timeoutMs)) return;
  // A node may leave a stale request unanswered.
  s.timeout(informer);
  s.exchange([leader, informer], isDeposed, s.timeoutMs);
  s.cluster.drop();
}

/** Ends when the leader S1 has sent a snapshot to S3, which missed an entry. */
function sendSnapshot(s: RuleTestScript): void {
  s.elect(1);
  s.pad(1);
  s.commit(1, 'a', [1, 2]);
  s.compact(1);
  s.cluster.drop();
  s.exchange(s.ids, () => s.cluster.inFlight({ type: 'InstallSnapshot' }).length);
}

/** Reconnects all servers, and expects them to apply one more command, which must be new. */
function recover(s: RuleTestScript, command = 'last'): void {
  const { cluster } = s;
  cluster.act({ type: 'heal' });
  const isLed = () => s.ids.every((id) => s.state(id).currentTerm === cluster.leader()?.state.currentTerm);
  s.expectProgress(
    () => cluster.wait(20 * s.timeoutMs, { elections: true, until: isLed }),
    () => [
      'After the network healed, there was no leader that all servers follow.',
      '网络恢复后，始终没有一个被所有节点认可的 Leader。',
    ],
  );
  s.commit(cluster.leader()?.id ?? 1, command);
}
