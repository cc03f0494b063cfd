// Stage 2: the log, the election restriction, committing and applying (§5.3, §5.4).

import { problem } from '../problems.js';
import { ownFields } from '../simulation/validate.js';
import type { Pair } from '../symptoms/consequences.js';
import { expectAppended } from './entries.js';
import { appendEntries, requestVote } from './made-up.js';
import { commitsAtAll, ownRequests, winsWithEqualLogs } from './probes.js';
import { type Answer, define, type RuleTestScript } from './script.js';

export const REPLICATION = define('rule', 2, [
  {
    id: 'append-command',
    rule: 'appendCommand',
    lesson: 'not-the-leader',
    title: ['Only a leader appends a command', '只有 Leader 把命令追加到日志'],
    hint: [
      'In onPropose, a leader pushes { term: this.currentTerm, command } onto this.log. Any other server returns.',
      '在 onPropose 里，Leader 把 { term: this.currentTerm, command } 追加到 this.log，其他节点直接返回。',
    ],
    consequence: 'noProgress',
    run(s) {
      // The checks find an entry that a follower or a candidate appends.
      s.propose(1, 'a');
      s.timeout(1);
      s.propose(1, 'b');
      s.elect(1);
      const index = s.propose(1, 'c');
      s.expect(
        s.s1.log[index - 1]?.term === s.s1.currentTerm,
        'The leader S1 did not append the command with its current term.',
        'Leader S1 没有以当前任期把命令追加到日志。',
        'log',
      );
    },
  },
  {
    id: 'append-entries',
    rule: 'appendNew',
    lesson: 'normal-operation',
    title: ['A follower appends the entries that it lacks', 'Follower 追加自己还没有的条目'],
    hint: [
      'entries[i] belongs at index prevLogIndex + 1 + i, and entry 1 is log[0]. Skip the entries that you already have, append the others, and reply with success: true.',
      'entries[i] 的索引是 prevLogIndex + 1 + i，条目 1 是 log[0]。跳过已有的条目，追加其余条目，再用 success: true 响应。',
    ],
    run(s) {
      s.fill(1, [1, 1]);
      expectAppended(s, 1, [1, 1, 1], 2);
      expectAppended(s, 1, [1, 1, 1], 2);
      expectAppended(s, 2, [1, 1, 1, 1, 2], 1);
    },
  },
  {
    id: 'truncate-conflict',
    rule: 'truncate',
    lesson: 'dirty-minority-leader',
    title: ['A conflict removes the entry and all that follow it', '出现冲突时，截断该条目及其后的所有条目'],
    hint: [
      'If your entry at the index of a new entry has a different term, remove it and every later entry. Then append the new ones.',
      '如果新条目所在的索引上已有任期不同的条目，就删除它和之后的所有条目，再追加新条目。',
    ],
    run(s) {
      s.fill(1, [1, 1, 1, 1]);
      expectAppended(s, 3, [1, 1, 3], 1);
      expectAppended(s, 4, [1, 1, 2, 4], 2);
      expectAppended(s, 5, [5], 0);
    },
  },
  {
    id: 'keep-matching-entries',
    rule: 'truncate',
    lesson: 'only-truncate-on-conflict',
    title: ['A delayed AppendEntries removes nothing', '迟到的 AppendEntries 不会删除条目'],
    hint: [
      'Truncate only where an entry has a different term. A request can arrive after a later one, whose entries you have already acknowledged.',
      '只在任期不同的位置截断。请求可能比后发的请求更晚到达，而后者的条目你已经确认过了。',
    ],
    run(s) {
      s.fill(1, [1, 1, 1]);
      expectAppended(s, 1, [1, 1], 1, [1, 1, 1]);
      expectAppended(s, 1, [1], 1, [1, 1, 1]);
    },
  },
  {
    id: 'consistency-check',
    rule: 'consistencyCheck',
    lesson: 'consistency-check',
    title: ['A follower refuses entries that do not fit its log', 'Follower 拒绝与自己日志接不上的条目'],
    hint: [
      'Reply with success: false and return unless your log has an entry at prevLogIndex with the term prevLogTerm. This holds for heartbeats too. The sender is still the leader, so restart the election timer first.',
      '如果日志在 prevLogIndex 处没有任期为 prevLogTerm 的条目，就用 success: false 响应并返回，心跳也一样。发送方仍是 Leader，所以要先重置选举定时器。',
    ],
    consequence: 'divergence',
    run(s) {
      // The leader's log and prevLogIndex: a gap, then a lower and a higher term there, with and without entries.
      const requests: [number[], number][] = [
        [[1, 2, 2, 4], 3],
        [[1, 2, 2], 3],
        [[1, 1, 4], 2],
        [[1, 3], 2],
        [[3, 4], 1],
      ];
      for (const [at, [terms, prev]] of requests.entries()) {
        s.fill(1, [1, 2], 0, 4 + 2 * at);
        s.ask(2, 1, appendEntries(5 + 2 * at));
        const answer = s.ask(2, 1, appendEntries(5 + 2 * at, terms, prev, 1));
        const { accepted, reply } = answer;
        const prevTerm = s.t(terms[prev - 1] ?? 0);
        const en = `S1 has entries of terms ${s.list([1, 2])}, and got prevLogIndex ${prev} with prevLogTerm ${prevTerm}.`;
        const zh = `S1 的条目任期为 ${s.list([1, 2])}，收到的 prevLogIndex 是 ${prev}，prevLogTerm 是 ${prevTerm}。`;
        s.expect(!accepted, `${en} It replied with success: true.`, `${zh}它却用 success: true 响应。`, reply);
        s.noteUnless(
          reply,
          `${en} It did not reply with success: false. Figure 2 sends that refusal. The leader now has to back up without being told, which is slower.`,
          `${zh}它没有像 Figure 2 那样用 success: false 响应。Leader 只能自行回退，速度更慢。`,
        );
        // It may remove the conflicting entry at once.
        const intact = s.stores(1, [1, 2]) || s.stores(1, [1, 2].slice(0, prev - 1));
        s.expect(
          intact,
          `${en} It did not accept the request, but changed its log to ${s.terms(1)}.`,
          `${zh}它没有接受请求，却把日志改成了 ${s.terms(1)}。`,
          'log',
        );
        s.expect(
          s.s1.commitIndex === 0,
          `${en} It did not accept the request, but advanced commitIndex.`,
          `${zh}它没有接受请求，却推进了 commitIndex。`,
          'commitIndex',
        );
        s.noteUnless(
          s.restartedTimer(answer) ?? true,
          `${en} It did not restart its election timer. Figure 2 restarts it at any request of the leader. S1 may now time out while its log is repaired, and depose that leader.`,
          `${zh}它没有重置选举定时器，而 Figure 2 中 Leader 的任何请求都会重置。它可能在日志修复期间超时，迫使 Leader 退位。`,
        );
      }
    },
  },
  {
    id: 'follow-commit',
    rule: 'followCommit',
    lesson: 'stored-is-not-committed',
    title: ['A follower commits only what the request confirms', 'Follower 只提交请求确认过的条目'],
    hint: [
      'After a successful AppendEntries, heartbeats included, raise commitIndex to Math.min(leaderCommit, prevLogIndex + entries.length). Later entries in your log may be left from another leader. Never lower it.',
      'AppendEntries 成功后（心跳也算），把 commitIndex 提高到 Math.min(leaderCommit, prevLogIndex + entries.length)。日志里更靠后的条目可能是别的 Leader 留下的。commitIndex 不能减小。',
    ],
    consequence: 'divergence',
    run(s) {
      s.fill(1, [1, 1, 1, 1]);
      // The leader's log is [1, 1, 1, 2]. The third request is a delayed one.
      for (const [prev, count, committed, expected] of [
        [3, 0, 0, 0],
        [3, 0, 1, 1],
        [3, 0, 0, 1],
        [1, 1, 4, 2],
        [3, 0, 4, 3],
        [3, 1, 4, 4],
      ] as const) {
        const leaderCommit = s.isAdaptedTo('cappedCommit') ? Math.min(committed, prev + count) : committed;
        s.ask(2, 1, appendEntries(2, [1, 1, 1, 2].slice(0, prev + count), prev, leaderCommit));
        // An earlier request has shown that the logs match up to index 3. The checks note a commitIndex that falls.
        const least = Math.min(expected, leaderCommit);
        const most = Math.max(expected, Math.min(leaderCommit, 3));
        if (s.settle(() => s.s1.commitIndex >= least && s.s1.commitIndex <= most)) continue;
        const en = `After prevLogIndex ${prev}, entries.length ${count} and leaderCommit ${leaderCommit}, commitIndex of S1 is ${s.s1.commitIndex} instead of ${expected}.`;
        const zh = `请求的 prevLogIndex 为 ${prev}，entries.length 为 ${count}，leaderCommit 为 ${leaderCommit}；之后 S1 的 commitIndex 应为 ${expected}，实际是 ${s.s1.commitIndex}。`;
        if (s.s1.commitIndex < least) {
          s.expect(commitsAtAll(s), en, zh, 'commitIndex', 'noProgress');
          s.noteUnless(
            false,
            `${en} Figure 2 follows the leader at once. S1 now applies entries later.`,
            `${zh}Figure 2 会立即跟上 Leader，现在 S1 应用条目会更晚。`,
            'commitIndex',
          );
          continue;
        }
        const endsEarly = ownRequests(s).some((own) => own.leaderCommit > own.prevLogIndex + own.entries.length);
        s.expect(leaderCommit > prev + count && !endsEarly, en, zh, 'commitIndex');
        s.noteUnless(
          false,
          `${en} Figure 2 commits no further than the request reaches. Your leader sends no leaderCommit beyond that. So this is safe, but only while no request ends before its leaderCommit, as a short batch or an empty heartbeat can.`,
          `${zh}Figure 2 中提交不超过请求覆盖的范围。你的 Leader 发送的 leaderCommit 不会超出这个范围，所以目前是安全的；一旦有请求（例如较短的批次或空心跳）没有覆盖到 leaderCommit，就不再安全。`,
          'commitIndex',
        );
        s.cluster.end('cappedCommit');
      }
    },
  },
  {
    id: 'apply',
    rule: 'apply',
    lesson: 'one-log-one-order',
    title: ['Committed entries are applied in order', '按顺序应用已提交的条目'],
    hint: [
      'Keep lastApplied, starting at 0. While it is less than commitIndex, add 1 and call ctx.apply(lastApplied, command) with the command of that entry.',
      '维护 lastApplied，初始为 0。只要它小于 commitIndex，就加 1，并用该条目的命令调用 ctx.apply(lastApplied, command)。',
    ],
    run(s) {
      s.fill(1, [1, 1, 1, 1]);
      expectApplied(s, [1, 1, 1, 1], 1);
      expectApplied(s, [1, 1, 1, 1], 3);
    },
  },
  {
    id: 'last-log-entry',
    rule: 'startElection',
    lesson: 'election-restriction',
    title: ['A candidate describes its last entry', 'Candidate 在请求中说明自己的最后一个条目'],
    hint: [
      'lastLogIndex and lastLogTerm are the index and the term of your last entry, or 0 if the log is empty.',
      'lastLogIndex 和 lastLogTerm 是最后一个条目的索引和任期；日志为空时都是 0。',
    ],
    run(s) {
      expectLastEntry(s, 0, 0);
      s.fill(1, [1, 1, 2], 0, 4);
      expectLastEntry(s, 3, 2);
    },
  },
  {
    id: 'election-restriction',
    rule: 'voteLog',
    lesson: 'election-restriction',
    title: ['A vote needs a log that is at least as up to date', '只投票给日志至少和自己一样新的 Candidate'],
    hint: [
      'Compare the terms of the last entries first: the higher one is more up to date. Only if they are equal, compare the indexes. Grant the vote unless your log is more up to date.',
      '先比较最后一个条目的任期，任期高的更新；任期相同时才比较索引。只有自己的日志更新时才拒绝投票。',
    ],
    run(s) {
      s.fill(1, [1, 2, 2]);
      for (const [index, term] of [
        [5, 1],
        [2, 2],
        [3, 2],
        [4, 2],
        [2, 3],
      ] as const)
        noteUnlessTimerKept(s, expectVote(s, index, term));
    },
  },
  {
    id: 'replicate',
    rule: 'sendEntries',
    lesson: 'next-and-match',
    title: ['A leader sends its entries, and repeats what is lost', 'Leader 发送条目，丢失后重发'],
    hint: [
      'Keep nextIndex for each peer, starting after your last entry. Send the entries from there on, with the index and term of the entry before them. Do so with every heartbeat, until the peer acknowledges them.',
      '为每个节点维护 nextIndex，初始值是最后一个条目的下一个索引。发送从它开始的条目，并带上前一个条目的索引和任期。每次心跳都这样做，直到对方确认。',
    ],
    run(s) {
      s.elect(1);
      for (const command of ['a', 'b']) {
        s.propose(1, command);
        if (command === 'b') s.cluster.drop();
        const lacking = () => s.ids.find((id) => s.indexOf(id, command) === 0);
        s.expectProgress(
          () => s.exchange(s.ids, () => !lacking()),
          () => [
            `The command "${command}" never reached the log of S${lacking()}.`,
            `命令 "${command}" 始终没有进入 S${lacking()} 的日志。`,
          ],
        );
      }
    },
  },
  {
    id: 'commit-majority',
    rule: 'commitMajority',
    lesson: 'stored-is-not-committed',
    servers: 4,
    title: ['An entry is committed once a majority stores it', '多数派保存条目后才提交'],
    hint: [
      'Let a successful reply say up to which index the logs match, and keep that as matchIndex of the peer. Commit an index that more than half of the servers store, counting yourself. Apply it, and send commitIndex as leaderCommit.',
      '让成功的响应带上日志已匹配到的索引，记为该节点的 matchIndex。超过半数的节点（包括自己）保存了某个索引，就提交并应用它，再把 commitIndex 作为 leaderCommit 发出去。',
    ],
    consequence: 'lostEntry',
    run(s) {
      s.elect(1);
      const index = s.propose(1, 'a');
      const replies = s.replicate(1, 2, index);
      s.deliver(...replies, ...replies);
      s.expect(
        s.s1.commitIndex < index,
        'S1 committed an entry that only 2 of 4 servers store.',
        '4 个节点中只有 2 个保存了条目，S1 就提交了它。',
        'commitIndex',
      );
      s.expectProgress(
        () => s.exchange([1, 2, 3], () => s.s1.commitIndex >= index),
        () => [
          'S1 can reach 3 of the 4 servers, itself included, but never committed its entry.',
          '4 个节点中有 3 个（包括 S1）可以通信，S1 却始终没有提交条目。',
        ],
        [1, 2, 3],
      );
      s.commit(1, 'b', [1, 2, 3]);
    },
  },
  {
    id: 'record-match',
    rule: 'recordMatch',
    lesson: 'next-and-match',
    title: ['A reply acknowledges only what its request carried', '响应只确认对应请求携带的条目'],
    hint: [
      "The follower reports prevLogIndex + entries.length, and the leader takes matchIndex from that reply. Neither may use the length of its own log: the leader's may have grown, and the follower's may end in entries of another leader.",
      'Follower 在响应里报告 prevLogIndex + entries.length，Leader 据此更新 matchIndex。双方都不能用自己的日志长度：Leader 的日志可能已经变长，Follower 的日志末尾可能是别的 Leader 留下的条目。',
    ],
    consequence: 'lostEntry',
    run(s) {
      s.fill(1, [1]);
      s.fill(2, [1, 1, 1, 1]);
      s.elect(1, [3]);
      const replies = () => s.cluster.inFlight({ from: 2, type: 'AppendEntriesReply' });
      s.exchange([1, 2], () => replies().length > 0);
      for (const command of ['x', 'y']) {
        const held = replies();
        const index = s.propose(1, command);
        s.deliver(...held);
        const fields = held.map(({ message }) => `{ ${ownFields(message)} }`).at(-1);
        s.expect(
          !s.wait(() => s.s1.commitIndex >= index) || index === 0,
          `S1 committed entry ${index}, which only it stores, after a reply to an earlier request: S2 had sent ${fields}.`,
          `只有 S1 保存了条目 ${index}，它却在收到更早请求的响应后提交了这个条目。S2 的响应是 ${fields}。`,
          'commitIndex',
        );
        s.replicate(1, 2, index);
      }
    },
  },
  {
    id: 'back-up',
    rule: 'backUp',
    lesson: 'consistency-check',
    title: ['A leader backs up until the logs match', 'Leader 回退 nextIndex，直到日志匹配'],
    hint: [
      'When a follower refuses an AppendEntries of your term, lower its nextIndex, but not below 1, and send again from there.',
      'Follower 拒绝当前任期的 AppendEntries 时，减小它的 nextIndex（不小于 1），再从那里重新发送。',
    ],
    run(s) {
      s.fill(1, [1, 3, 3]);
      s.fill(2, [1, 2, 2, 2]);
      s.elect(1);
      s.commit(1, 'x');
    },
  },
  {
    id: 'commit-own-term',
    rule: 'commitOwnTerm',
    lesson: 'figure-8',
    title: ['A majority commits only an entry of the current term', '只有当前任期的条目才能凭多数派提交'],
    hint: [
      'Count copies only for an entry whose term is currentTerm. Committing it commits all earlier entries too.',
      '只对任期等于 currentTerm 的条目统计副本数。提交它时，之前的所有条目也随之提交。',
    ],
    run(s) {
      s.fill(1, [1]);
      s.fill(3, [2]);
      s.ask(3, 1, appendEntries(2));
      s.elect(1, [2]);
      s.deliver(...s.replicate(1, 2, 1));
      s.wait();
      s.expect(
        s.s1.commitIndex === 0 || s.state(2).lastTerm === s.s1.currentTerm,
        `S1 leads term ${s.s1.currentTerm}, and committed an entry of term ${s.t(1)} because a majority stores it. S3 can still be elected and overwrite it.`,
        `S1 是任期 ${s.s1.currentTerm} 的 Leader，仅凭多数派已保存就提交了任期 ${s.t(1)} 的条目。S3 仍可能当选并覆盖它。`,
        'commitIndex',
      );
      s.commit(1, 'x', [1, 2]);
    },
  },
]);

/** Tells S1, whose log has `terms`, that it is committed up to `index`. */
export function expectApplied(s: RuleTestScript, terms: number[], index: number): void {
  s.ask(3, 1, appendEntries(s.term, terms, terms.length, index));
  s.expect(
    s.settle(() => s.applied(1) === index),
    `The leader has committed up to index ${index}, but the state machine of S1 is at index ${s.applied(1)}. Its commitIndex is ${s.s1.commitIndex}.`,
    `Leader 已提交到索引 ${index}，S1 的状态机却在索引 ${s.applied(1)}。它的 commitIndex 为 ${s.s1.commitIndex}。`,
    undefined,
    s.applied(1) < index ? 'noProgress' : 'divergence',
  );
}

export function expectLastEntry(s: RuleTestScript, index: number, term: number): void {
  s.cluster.drop();
  s.timeout(1);
  const requests = () => s.cluster.inFlight({ type: 'RequestVote' });
  s.wait(() => requests().length > 0);
  for (const packet of requests()) {
    if (packet.message.type !== 'RequestVote') continue;
    const { lastLogIndex, lastLogTerm } = packet.message;
    const wanted = index === 0 ? 0 : s.t(term);
    if (lastLogIndex === index && lastLogTerm === wanted) continue;
    const en = `S1 sent lastLogIndex ${lastLogIndex} and lastLogTerm ${lastLogTerm} instead of ${index} and ${wanted}.`;
    const zh = `S1 发送的 lastLogIndex 和 lastLogTerm 应为 ${index} 和 ${wanted}，实际是 ${lastLogIndex} 和 ${lastLogTerm}。`;
    // The checks have failed a claim above a log with entries, and noted one below it.
    if (index > 0) {
      const refuses: Pair = [
        `${en} Even a server with the same log refuses it.`,
        `${zh}即使日志完全相同的节点也会拒绝它。`,
      ];
      s.expect(winsWithEqualLogs(s), ...refuses, packet, 'noLeader');
      continue;
    }
    s.expect(lastLogTerm === s.cluster.timing.emptyTerm, en, zh, packet, 'lostEntry');
    s.noteUnless(
      false,
      `${en} The paper gives an empty log no term. This one beats no entry, so it costs nothing while all servers agree on it.`,
      `${zh}论文中空日志没有任期。这个值不会胜过任何条目，只要所有节点一致就没有影响。`,
      packet,
    );
  }
}

/** Asks S1 for its vote in a new term, for a candidate whose last entry has this index and term. */
export function expectVote(s: RuleTestScript, index: number, term: number): Answer {
  const { lastIndex, lastTerm } = s.s1;
  const deserved = s.t(term) > lastTerm || (s.t(term) === lastTerm && index >= lastIndex);
  const answer = s.ask(2, 1, requestVote(Math.max(s.term, term) + 1, index, term));
  const { accepted, reply } = answer;
  s.expect(
    accepted === deserved,
    `The log of S1 ends at index ${lastIndex} in term ${lastTerm}. It ${accepted ? 'voted' : 'did not vote'} for a candidate whose log ends at index ${index} in term ${s.t(term)}.`,
    `S1 最后一个条目的索引是 ${lastIndex}，任期是 ${lastTerm}；Candidate 的是索引 ${index}，任期 ${s.t(term)}。S1 却${accepted ? '投了票' : '没有投票'}。`,
    reply,
    accepted ? 'lostEntry' : 'noLeader',
  );
  return answer;
}

/** The checks see whether a refusal restarts the timer `'election'`. This finds it in a node that keeps its own deadline. */
function noteUnlessTimerKept(s: RuleTestScript, answer: Answer): void {
  if (s.hasElectionTimer || answer.accepted || !s.restartedTimer(answer, (each) => each.fill(1, [1, 2, 2]))) return;
  s.cluster.note(problem('refusalResetsTimer', { server: 1, candidate: 2 }, 'note'), { call: answer.call.number });
}
