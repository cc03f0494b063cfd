// Stage 4: compaction and InstallSnapshot (§7, Figure 13). A test that needs a compaction multiplies its indexes by `scale`.

import type { Message } from '../types.js';
import { noteUnlessUnmoved } from './election.js';
import { excuseBatch, expectAppended, sendEntries } from './entries.js';
import { appendEntries } from './made-up.js';
import { expectApplied, expectLastEntry, expectVote } from './replication.js';
import { define, type RuleTestScript } from './script.js';

export const SNAPSHOTS = define('rule', 4, [
  {
    id: 'compact',
    rule: 'compact',
    lesson: 'compaction',
    title: ['A snapshot replaces the start of the log', '快照取代日志的开头部分'],
    hint: [
      'In onCompact(index, data), set this.snapshot to { index, term, data } with the term of that entry, keep only the later entries, and persist both. From then on, entry i is log[i - snapshot.index - 1].',
      '在 onCompact(index, data) 里把 this.snapshot 设为 { index, term, data }，其中 term 是该条目的任期；只保留之后的条目，并把两者一起持久化。此后条目 i 是 log[i - snapshot.index - 1]。',
    ],
    consequence: 'divergence',
    run(s) {
      const terms = s.scaled([1, 2, 3, 3]);
      s.fill(1, terms, 3 * s.scale);
      for (const term of [1, 2]) {
        const index = term * s.scale;
        s.compact(1, 3 * s.scale - index);
        const { snapshot } = s.s1;
        s.expect(
          snapshot.index === index && snapshot.term === s.t(term) && s.stores(1, terms),
          `S1 compacted entries of terms ${s.list(terms)} up to index ${index}. Its snapshot has index ${snapshot.index} and term ${snapshot.term}, and its log is ${s.terms(1)}.`,
          `S1 把任期为 ${s.list(terms)} 的条目压缩到索引 ${index}，得到的快照索引为 ${snapshot.index}、任期为 ${snapshot.term}，日志为 ${s.terms(1)}。`,
          'snapshot',
        );
      }
      expectApplied(s, terms, terms.length);
    },
  },
  {
    id: 'append-after-snapshot',
    rule: 'consistencyCheck',
    lesson: 'compaction',
    title: ['AppendEntries works on a compacted log', '日志压缩后仍能处理 AppendEntries'],
    hint: [
      'Entry i is log[i - snapshot.index - 1], and the term at snapshot.index is snapshot.term. A delayed request can start inside the snapshot: skip the entries that the snapshot covers.',
      '条目 i 是 log[i - snapshot.index - 1]，snapshot.index 处的任期是 snapshot.term。迟到的请求可能从快照内部开始：跳过快照已包含的条目即可。',
    ],
    consequence: 'divergence',
    run(s) {
      const compacted = 3 * s.scale;
      const stored = s.scaled([1, 1, 1, 1, 2]);
      const longer = s.scaled([1, 1, 1, 1, 2, 2]);
      s.fill(1, s.scaled([1, 1, 1]), compacted);
      s.compact(1);
      expectAppended(s, 1, s.scaled([1, 1, 1, 1, 1]), compacted);
      expectAppended(s, 2, stored, 4 * s.scale);
      for (const [terms, prev] of [
        [s.scaled([1, 1]), 0],
        [longer, s.scale],
      ] as const) {
        const { accepted, first, last } = sendEntries(s, { from: 2, to: 1, term: 2, terms, prev });
        const had = s.list(stored.slice(compacted));
        s.expect(
          s.stores(1, longer) ? terms === longer : s.stores(1, stored) && !(accepted && terms === longer),
          `S1 had a snapshot up to index ${compacted}, then entries of terms ${had}. After a request with the entries ${first} to ${last}, it has ${s.terms(1)}.`,
          `S1 的快照到索引 ${compacted} 为止，之后的条目任期为 ${had}。收到携带条目 ${first} 至 ${last} 的请求后，日志是 ${s.terms(1)}。`,
          'log',
        );
      }
    },
  },
  {
    id: 'vote-after-snapshot',
    rule: 'voteLog',
    lesson: 'compaction',
    title: ['Elections count the entries in the snapshot', '选举时把快照里的条目也算在内'],
    hint: [
      'The last index is snapshot.index + log.length. If the log is empty, the last term is snapshot.term.',
      '最后一个索引是 snapshot.index + log.length。日志为空时，最后的任期是 snapshot.term。',
    ],
    run(s) {
      s.fill(1, s.scaled([1, 2, 2]), 3 * s.scale);
      s.compact(1);
      for (const [index, term] of [
        [4, 1],
        [2, 2],
        [3, 2],
      ] as const)
        expectVote(s, index * s.scale, term);
      expectLastEntry(s, 3 * s.scale, 2);
    },
  },
  {
    id: 'restart-from-snapshot',
    rule: 'restore',
    lesson: 'snapshot-is-the-table',
    title: ['A restarted server starts from its snapshot', '节点重启后从快照恢复'],
    hint: [
      'Persist snapshot together with the log. In the constructor, read it from saved, call ctx.restore(index, data), and start commitIndex and lastApplied at its index.',
      '把 snapshot 和日志一起持久化。构造函数里从 saved 读出它，调用 ctx.restore(index, data)，并让 commitIndex 和 lastApplied 从它的索引开始。',
    ],
    run(s) {
      const terms = s.scaled([1, 1, 1, 1]);
      s.fill(1, s.scaled([1, 1, 1]), 2 * s.scale);
      s.compact(1);
      s.restart(1);
      expectAppended(s, s.term, terms, 3 * s.scale);
      s.restart(1);
      expectApplied(s, terms, terms.length);
    },
  },
  {
    id: 'install-snapshot',
    rule: 'installSnapshot',
    lesson: 'install-snapshot',
    title: ['A follower installs a snapshot', 'Follower 安装快照'],
    hint: [
      'On InstallSnapshot, accept the leader as you do for AppendEntries. Store the snapshot, discard a log that does not match it, persist, call ctx.restore, move commitIndex and lastApplied to its index, and send an InstallSnapshotReply.',
      '收到 InstallSnapshot 时，像处理 AppendEntries 一样承认 Leader。保存快照，丢弃与它不匹配的日志，持久化，调用 ctx.restore，把 commitIndex 和 lastApplied 移到快照的索引，再发送 InstallSnapshotReply。',
    ],
    consequence: 'lostEntry',
    run(s) {
      // First the log is too short, then it has another entry at the snapshot's index.
      const cases: [own: number[], leader: number[]][] = [
        [[1], [1, 1]],
        [
          [1, 1, 2, 2, 2],
          [1, 1, 3, 3],
        ],
      ];
      for (const [own, terms] of cases) {
        const index = terms.length;
        if (index === 2) s.fill(1, own);
        else expectAppended(s, s.term, own, 2);
        const request = snapshotOf(s, terms, s.term + 1);
        const answer = s.ask(2, 1, { ...request, term: s.timeout(1) });
        s.settle(() => s.applied(1) === index);
        const { snapshot, role } = s.s1;
        const term = s.t(terms.at(-1) ?? 0);
        s.expect(
          snapshot.index === index && snapshot.term === term && s.stores(1, terms),
          `S1 got a snapshot with index ${index} and term ${term}, which its log does not match. It has a snapshot with index ${snapshot.index} and term ${snapshot.term}, and then entries of terms ${s.terms(1)}.`,
          `S1 收到索引为 ${index}、任期为 ${term} 的快照，它的日志与之不匹配。之后它的快照索引为 ${snapshot.index}、任期为 ${snapshot.term}，其后的条目任期为 ${s.terms(1)}。`,
          'snapshot',
          'noProgress',
        );
        s.noteUnless(
          answer.reply,
          'S1 sent no InstallSnapshotReply. In Figure 13, every snapshot is answered. The leader now has to guess that the snapshot arrived, or send it again.',
          'S1 没有像 Figure 13 那样发送 InstallSnapshotReply。Leader 只能假定快照已经送达，或者再发一次。',
        );
        s.noteUnless(
          role === 'follower' && (s.restartedTimer(answer) ?? true),
          `S1 got a snapshot from the leader of its term, but ${role === 'follower' ? 'did not restart its election timer' : `stayed a ${role}`}. In §7 this request is a sign of life like any other. S1 may now time out and depose that leader.`,
          `S1 收到了同一任期 Leader 的快照，却${role === 'follower' ? '没有重置选举定时器' : '没有转为 Follower'}。按 §7，这个请求同样说明 Leader 还在运行。现在 S1 可能超时，迫使 Leader 退位。`,
        );
        expectApplied(s, terms, index);
      }
      s.restart(1);
      s.expect(
        s.stores(1, [1, 1, 3, 3]),
        'S1 installed a snapshot, and lost it in a restart.',
        'S1 安装了快照，重启后却丢失了它。',
        'snapshot',
      );
    },
  },
  {
    id: 'snapshot-keeps-suffix',
    rule: 'installSnapshot',
    lesson: 'stale-snapshot',
    title: ['Entries after a matching snapshot stay', '快照与日志匹配时，保留其后的条目'],
    hint: [
      'If your log has an entry at lastIncludedIndex with the term lastIncludedTerm, keep the entries after it. The leader may have counted them already.',
      '如果日志在 lastIncludedIndex 处有任期为 lastIncludedTerm 的条目，就保留其后的条目。Leader 可能已经把它们计入多数派。',
    ],
    consequence: 'lostEntry',
    run(s) {
      const terms = s.scaled([1, 1, 1, 2, 2]);
      const index = 3 * s.scale;
      if (s.isAdaptedTo('ownTermCommit')) s.fill(1, s.scaled([1]), s.scale);
      s.fill(1, terms, s.scale);
      s.compact(1);
      s.ask(3, 1, snapshotOf(s, terms.slice(0, index), 2));
      s.expect(
        s.stores(1, terms),
        `S1 had acknowledged entries up to index ${terms.length}. After a matching snapshot up to index ${index}, its log ends at index ${s.s1.lastIndex}.`,
        `S1 已确认到索引 ${terms.length}。收到与日志匹配、到索引 ${index} 为止的快照后，它的日志到索引 ${s.s1.lastIndex} 为止。`,
        'log',
      );
      expectApplied(s, terms, terms.length);
    },
  },
  {
    id: 'old-snapshot',
    rule: 'snapshotIsNew',
    lesson: 'stale-snapshot',
    title: ['A delayed snapshot moves nothing back', '迟到的快照不会使状态倒退'],
    hint: [
      'If lastIncludedIndex is not above commitIndex, you have all that the snapshot holds. Reply, and change nothing.',
      '如果 lastIncludedIndex 不大于 commitIndex，快照的内容你都已经有了。直接响应，不改变任何状态。',
    ],
    run(s) {
      const terms = s.scaled([1, 1, 1, 1]);
      const request = snapshotOf(s, s.scaled([1, 1]), 1);
      s.fill(1, terms, 3 * s.scale);
      for (const isCompacted of [false, true]) {
        if (isCompacted) s.compact(1);
        const { before } = s.ask(3, 1, request).call;
        // The checks find a log or a state machine that moves back, and note a commitIndex that does.
        s.expect(
          s.s1.commitIndex <= 3 * s.scale,
          `S1 had committed ${before.commitIndex} of its ${before.lastIndex} entries. After a snapshot up to index ${2 * s.scale}, its commitIndex is ${s.s1.commitIndex}.`,
          `S1 已提交 ${before.lastIndex} 个条目中的 ${before.commitIndex} 个。收到到索引 ${2 * s.scale} 为止的快照后，它的 commitIndex 变成了 ${s.s1.commitIndex}。`,
          'commitIndex',
          'divergence',
        );
      }
      expectApplied(s, terms, terms.length);
      // Two snapshots in the wrong order, with no AppendEntries between them.
      const snapshots = [5, 6].map((length) => snapshotOf(s, Array<number>(length * s.scale).fill(1), 1));
      for (const snapshot of snapshots.reverse()) s.ask(3, 1, snapshot);
    },
  },
  {
    id: 'stale-snapshot-term',
    rule: 'snapshotTerm',
    lesson: 'old-terms-are-ignored',
    title: ['An InstallSnapshot of an earlier term is refused', '拒绝旧任期的 InstallSnapshot'],
    hint: [
      'If message.term is less than currentTerm, reply with your own term and return at once.',
      '如果 message.term 小于 currentTerm，用自己的任期响应后立即返回。',
    ],
    run(s) {
      const request = snapshotOf(s, [1, 1], 1);
      s.timeout(1);
      s.timeout(1);
      const answer = s.ask(3, 1, request);
      const en = `S1 was a candidate in term ${answer.call.before.currentTerm}, and an InstallSnapshot of term ${s.t(1)}`;
      const zh = `S1 是任期 ${answer.call.before.currentTerm} 的 Candidate，任期 ${s.t(1)} 的 InstallSnapshot `;
      s.expect(
        s.s1.lastIndex === 0,
        `${en} changed its log. A server that is no longer the leader can then remove entries.`,
        `${zh}却改变了它的日志。这样，已经不是 Leader 的节点也能删除条目。`,
        'snapshot',
      );
      noteUnlessUnmoved(s, en, zh, s.restartedTimer(answer));
    },
  },
  {
    id: 'send-snapshot',
    rule: 'sendSnapshot',
    lesson: 'install-snapshot',
    title: ['A leader sends its snapshot in place of discarded entries', '所需条目已被压缩时，Leader 改发快照'],
    hint: [
      "If a peer's nextIndex is not above snapshot.index, send InstallSnapshot. When the peer acknowledges it, move matchIndex and nextIndex past the snapshot that it got, and go on with AppendEntries.",
      '如果某个节点的 nextIndex 不大于 snapshot.index，就发送 InstallSnapshot。对方确认后，按它收到的快照更新 matchIndex 和 nextIndex，再继续发送 AppendEntries。',
    ],
    run(s) {
      s.elect(1);
      // S3 lacks first one entry of the snapshot, then several.
      for (const commands of ['a', 'bc']) {
        s.pad(1);
        for (const command of commands) s.commit(1, command, [1, 2]);
        s.compact(1);
        s.cluster.drop();
        s.commit(1, `after ${commands}`);
      }
    },
  },
  {
    id: 'snapshot-reply-term',
    rule: 'higherTerm',
    lesson: 'higher-term-wins',
    title: [
      'A higher term in an InstallSnapshotReply deposes the leader',
      'InstallSnapshotReply 带有更高任期时，Leader 退位',
    ],
    hint: [
      'Compare terms at the top of onMessage, for every type of message.',
      '在 onMessage 开头比较任期，每种消息都不例外。',
    ],
    run(s) {
      s.elect(1);
      s.pad(1);
      s.commit(1, 'a', [1, 2]);
      s.compact(1);
      s.cluster.drop();
      const sent = (type: Message['type']) => s.cluster.inFlight({ type }).slice(0, 1);
      s.exchange(s.ids, () => sent('InstallSnapshot').length);
      s.ask(2, 3, appendEntries(Math.max(5, s.term + 1)));
      s.deliver(...sent('InstallSnapshot'));
      // The checks find a term that is not adopted, and a role that stays.
      if (s.wait(() => sent('InstallSnapshotReply').length)) s.deliver(...sent('InstallSnapshotReply'));
    },
  },
]);

/** An InstallSnapshot for a log with these terms. S2 applies and compacts them, so that the data is real. */
function snapshotOf(s: RuleTestScript, terms: number[], term: number): Message {
  const { snapshot } = s.state(2);
  const lastTerm = terms.at(-1) ?? 0;
  const sentIn = s.isAdaptedTo('ownTermCommit') ? lastTerm : term;
  sendEntries(s, { from: 3, to: 2, term: sentIn, terms, prev: snapshot.index, leaderCommit: terms.length });
  s.settle(() => s.applied(2) === terms.length);
  const index = s.applied(2);
  if (index < terms.length && lastTerm < sentIn && s.stores(2, terms)) s.cluster.end('ownTermCommit');
  excuseBatch(s, 2, terms.length, index >= terms.length);
  const data = s.offerCompaction(2) ? s.state(2).snapshot.data : s.cluster.server(2).machine[index];
  return { type: 'InstallSnapshot', term, lastIncludedIndex: index, lastIncludedTerm: lastTerm, data };
}
