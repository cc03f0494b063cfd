// Stage 3: what a server remembers after a restart (Figure 2; dissertation §3.8).

import { appendEntries, requestVote } from './made-up.js';
import { expectApplied } from './replication.js';
import { define } from './script.js';

export const PERSISTENCE = define('rule', 3, [
  {
    id: 'persist-term',
    rule: 'persistTerm',
    lesson: 'forget-the-term',
    title: ['The term survives a restart', '重启后任期不丢失'],
    hint: [
      'After changing the term, and before sending anything, call ctx.persist({ currentTerm, votedFor, log }). In the constructor, take these three from saved unless it is null.',
      '任期改变后、发送任何消息之前，调用 ctx.persist({ currentTerm, votedFor, log })。构造函数里如果 saved 不是 null，就从中恢复这三个字段。',
    ],
    consequence: 'lostEntry',
    run(s) {
      const replied = s.ask(2, 1, appendEntries(2)).reply?.message.term ?? 0;
      s.restart(1);
      const { currentTerm } = s.s1;
      s.expect(
        currentTerm >= replied,
        `S1 replied in term ${replied}, but restarted in term ${currentTerm}.`,
        `S1 曾以任期 ${replied} 响应，重启后任期却是 ${currentTerm}。`,
        'currentTerm',
      );
    },
  },
  {
    id: 'persist-vote',
    rule: 'persistVote',
    lesson: 'forget-the-vote',
    title: ['The vote survives a restart', '重启后投票记录不丢失'],
    hint: [
      'Persist after setting votedFor and before sending, also when you vote for yourself. Read it from saved in the constructor.',
      '设置 votedFor 之后、发送消息之前要持久化，给自己投票时也一样。构造函数里从 saved 恢复它。',
    ],
    consequence: 'twoLeaders',
    run(s) {
      s.ask(2, 1, requestVote(1));
      s.restart(1);
      s.expect(
        s.term > 1 || s.s1.votedFor === 2,
        'S1 voted for S2, and forgot that in a restart.',
        'S1 投票给了 S2，重启后却忘了。',
        'votedFor',
      );
      const term = s.timeout(1);
      s.wait(() => s.cluster.inFlight({ type: 'RequestVote' }).length);
      const hasVoted = s.s1.votedFor === 1;
      s.restart(1);
      s.expect(
        !hasVoted || s.term > term || (s.term === term && s.s1.votedFor === 1),
        `S1 voted for itself in term ${s.t(term)}, and forgot that in a restart.`,
        `S1 在任期 ${s.t(term)} 给自己投了票，重启后却忘了。`,
        'votedFor',
      );
    },
  },
  {
    id: 'persist-leader-vote',
    rule: 'persistVote',
    lesson: 'forget-the-vote',
    title: ['A restarted leader does not vote again in its term', 'Leader 重启后不在同一任期再次投票'],
    hint: [
      'Keep votedFor when you become leader. After a restart, nothing else shows that you have used your vote.',
      '成为 Leader 后也要保留 votedFor。重启之后，只有它能说明这一票已经用掉了。',
    ],
    run(s) {
      s.elect(1, [2]);
      s.restart(1);
      s.explain(['voteChanged'], () => s.ask(3, 1, requestVote(s.term)));
    },
  },
  {
    id: 'persist-log',
    rule: 'persistLog',
    lesson: 'ack-before-fsync',
    title: ['Acknowledged entries survive a restart', '重启后已确认的条目不丢失'],
    hint: [
      'Persist after every change of the log, and before you reply. Read the log from saved in the constructor.',
      '日志每次改变之后、响应之前都要持久化。构造函数里从 saved 恢复日志。',
    ],
    consequence: 'lostEntry',
    run(s) {
      // The second request replaces an entry, and changes neither the term nor the length of the log.
      for (const last of [1, 2]) {
        // A node may start an election when it restarts.
        const terms = [1, last];
        const term = Math.max(last, s.term);
        s.ask(3, 1, appendEntries(term));
        s.fill(1, terms, 0, term);
        s.restart(1);
        s.expect(
          s.stores(1, terms),
          `S1 acknowledged entries of terms ${s.list(terms)}, but restarted with ${s.terms(1)}.`,
          `S1 确认过任期为 ${s.list(terms)} 的条目，重启后却是 ${s.terms(1)}。`,
          'log',
        );
      }
    },
  },
  {
    id: 'persist-leader-log',
    rule: 'persistLog',
    lesson: 'commit-then-crash',
    title: ['A leader persists an entry before it counts its own copy', 'Leader 先持久化条目，才能把自己计入多数派'],
    hint: [
      'Persist in onPropose too. After a restart, be a follower with an election timer, whatever you were before.',
      'onPropose 里也要持久化。不论之前是什么角色，重启后都是 Follower，并设置选举定时器。',
    ],
    consequence: 'lostEntry',
    run(s) {
      s.elect(1);
      s.commit(1, 'a', [1, 2]);
      s.restart(1);
      s.expect(
        s.indexOf(1, 'a'),
        'S1 committed an entry with one follower, and lost its own copy in a restart.',
        'S1 与一个 Follower 一起提交了条目，重启后却丢了自己的副本。',
        'log',
      );
    },
  },
  {
    id: 'apply-after-restart',
    rule: 'apply',
    lesson: 'replay-after-crash',
    title: ['A restarted server applies its log again', '节点重启后重新应用日志'],
    hint: [
      'The state machine is empty after a restart, so lastApplied starts at 0 again. The leader tells you how much of the log is committed.',
      '重启后状态机是空的，所以 lastApplied 重新从 0 开始。日志提交到了哪里，由 Leader 告知。',
    ],
    run(s) {
      s.fill(1, [1, 1], 2);
      s.fill(1, [1, 1, 1], 2);
      s.restart(1);
      expectApplied(s, [1, 1, 1], 2);
    },
  },
]);
