// Stage 1: terms, votes and heartbeats (§5.1, §5.2).

import type { Call } from '../types.js';
import { appendEntries, requestVote, vote } from './made-up.js';
import { refusesSecondVote } from './probes.js';
import { define, type RuleTestScript } from './script.js';

export const ELECTION = define('rule', 1, [
  {
    id: 'election-timer',
    rule: 'electionTimeout',
    lesson: 'first-election',
    title: ['A server starts as a follower with an election timer', '节点启动时是 Follower，并设置选举定时器'],
    hint: [
      "In the constructor, start as a follower in term 0 and call ctx.setTimer('election', 150 + ctx.random() * 150).",
      "在构造函数里以任期 0 的 Follower 身份启动，并调用 ctx.setTimer('election', 150 + ctx.random() * 150)。",
    ],
    run(s) {
      // The checks of the constructor find a missing timer, another role, a log and a commitIndex.
      const { role, votedFor } = s.s1;
      s.noteUnless(
        role !== 'follower' || votedFor === null,
        `S1 started with votedFor ${votedFor}. In Figure 2 it is null. No election is held in the first term, so this costs nothing.`,
        `S1 启动时 votedFor 是 ${votedFor}，Figure 2 中应为 null。初始任期里不会有选举，所以没有影响。`,
      );
    },
  },
  {
    id: 'start-election',
    rule: 'startElection',
    lesson: 'first-election',
    title: ['A timeout starts an election', '选举超时后发起选举'],
    hint: [
      "In onTimer('election'), become a candidate, add 1 to currentTerm, vote for yourself, set the timer again, and send { type: 'RequestVote', term, lastLogIndex, lastLogTerm } to each of ctx.peers. A candidate that times out does the same.",
      "在 onTimer('election') 里成为 Candidate，把 currentTerm 加 1，给自己投票，重新设置定时器，再向 ctx.peers 中的每个节点发送 { type: 'RequestVote', term, lastLogIndex, lastLogTerm }。Candidate 超时后也这样做。",
    ],
    consequence: 'noLeader',
    run(s) {
      for (let election = 0; election < 2; election++) {
        const next = s.s1.currentTerm + 1;
        s.timeout(1);
        const { role, currentTerm: term, votedFor } = s.s1;
        s.expect(
          role === 'candidate' && term >= next,
          `After its election timeout, S1 should be a candidate in term ${next}. It is a ${role} in term ${term}.`,
          `选举超时后，S1 应是任期 ${next} 的 Candidate，实际 role 为 ${role}，任期为 ${term}。`,
          role === 'candidate' ? 'currentTerm' : 'role',
        );
        s.noteUnless(
          term === next,
          `S1 went from term ${next - 1} to term ${term}. Figure 2 adds 1. A larger step only uses up terms faster.`,
          `S1 从任期 ${next - 1} 跳到了任期 ${term}。Figure 2 中每次加 1，步长更大只是让任期增长得更快。`,
          'currentTerm',
        );
        s.noteUnless(
          votedFor === 1,
          'S1 did not vote for itself when it became a candidate. In Figure 2 it does so at once. It can now lose its own vote to a rival, and must not count it.',
          'S1 成为 Candidate 时没有像 Figure 2 那样给自己投票。这一票可能被对手拿走，届时不能再算作自己的。',
          'votedFor',
        );
        for (const to of [2, 3]) {
          const sent = () =>
            s.cluster.inFlight({ to, type: 'RequestVote' }).some(({ message }) => message.term === term);
          s.expect(
            s.wait(sent),
            `S1 sent S${to} no RequestVote for term ${term}.`,
            `S1 没有向 S${to} 发送任期 ${term} 的 RequestVote。`,
          );
        }
      }
    },
  },
  {
    id: 'random-timeout',
    rule: 'randomTimeout',
    lesson: 'redraw-every-time',
    title: ['Each election has a new random timeout', '每次选举都重新随机选取超时时间'],
    hint: [
      'Call ctx.random() each time you set the election timer. Otherwise two candidates that split the vote once can split it forever.',
      '每次设置选举定时器都要调用 ctx.random()。否则两个 Candidate 一旦瓜分选票，就可能一直重复下去。',
    ],
    consequence: 'noLeader',
    run(s) {
      const timerOf = (id: number) => s.cluster.server(id).timers.get('election')?.ms;
      const drawn = new Set<number | undefined>();
      let lastMs = 0;
      for (let election = 0; election < 12 && drawn.size < 2; election++) {
        s.cluster.drop();
        s.timeout(1);
        const { now } = s.cluster.server(1);
        if (s.hasElectionTimer) drawn.add(timerOf(1));
        else if (election > 0) drawn.add(Math.round(now - lastMs));
        lastMs = now;
      }
      const ms = Math.round([...drawn][0] ?? 0);
      const en = `S1 used the same timeout, ${ms} ms, in 12 elections.`;
      const zh = `S1 在 12 次选举中都用了同一个超时时间 ${ms} ms。`;
      // If the host cannot see the timeouts of the others, the run without faults decides.
      s.expect(
        drawn.size > 1 || !s.hasElectionTimer || s.ids.some((id) => !drawn.has(timerOf(id))),
        `${en} The other servers have it too, so all of them time out together and split the vote.`,
        `${zh}其他节点也是这个值，所以它们会同时超时并瓜分选票。`,
        'timer',
      );
      s.noteUnless(
        drawn.size > 1,
        `${en} §5.2 draws a new one each time. Two servers with nearly the same timeout can now split the vote many times in a row.`,
        `${zh}§5.2 每次都重新随机选取。现在，超时时间相近的两个节点可能连续多次瓜分选票。`,
        'timer',
      );
    },
  },
  {
    id: 'grant-vote',
    rule: 'grantVote',
    lesson: 'first-election',
    title: ['A follower grants its vote', 'Follower 投出选票'],
    hint: [
      "In onMessage, first adopt a higher term and set votedFor to null. To grant a RequestVote, set votedFor to from, restart the election timer, and send { type: 'RequestVoteReply', term, voteGranted: true }.",
      "在 onMessage 里先采用更高的任期，并把 votedFor 置为 null。同意 RequestVote 时，把 votedFor 设为 from，重置选举定时器，再发送 { type: 'RequestVoteReply', term, voteGranted: true }。",
    ],
    consequence: 'noLeader',
    run(s) {
      for (const [from, term] of [
        [2, 1],
        [3, 2],
      ] as const) {
        const answer = s.ask(from, 1, requestVote(term));
        s.expect(
          answer.accepted,
          `S1 had not voted in term ${s.t(term)}, but did not grant S${from} its vote. Its currentTerm is ${s.s1.currentTerm}, and votedFor is ${s.s1.votedFor}.`,
          `S1 在任期 ${s.t(term)} 还没有投过票，却没有投票给 S${from}。它的 currentTerm 为 ${s.s1.currentTerm}，votedFor 为 ${s.s1.votedFor}。`,
          answer.reply,
        );
        s.expect(
          s.s1.votedFor === from,
          'S1 granted its vote without recording it in votedFor.',
          'S1 投了票，却没有记入 votedFor。',
          answer.reply,
          s.s1.votedFor === from || refusesSecondVote(s) ? null : 'twoLeaders',
        );
        s.noteUnless(
          s.restartedTimer(answer, () => {}),
          'S1 granted its vote without restarting its election timer. Figure 2 restarts it. S1 may now time out and disturb the election that it has just voted in.',
          'S1 投了票，却没有像 Figure 2 那样重置选举定时器。它可能随即超时，打断自己刚刚参与的选举。',
          answer.reply,
        );
      }
    },
  },
  {
    id: 'vote-once',
    rule: 'voteOnce',
    lesson: 'quorum-overlap',
    title: ['A server votes for one candidate in a term', '每个任期只投票给一个 Candidate'],
    hint: [
      'Grant a vote if votedFor is null or is already this candidate. A candidate records its vote for itself there too. Clear votedFor only when the term increases.',
      'votedFor 为 null 或已经是这个 Candidate 时才投票。Candidate 投给自己的票也要记在这里。只有任期增加时才清空 votedFor。',
    ],
    consequence: 'twoLeaders',
    run(s) {
      s.ask(2, 1, requestVote(1));
      const other = s.ask(3, 1, requestVote(1));
      s.expect(
        !other.accepted,
        `S1 voted for both S2 and S3 in term ${s.t(1)}.`,
        `S1 在任期 ${s.t(1)} 同时投票给了 S2 和 S3。`,
        other.reply,
      );
      const again = s.ask(2, 1, requestVote(1));
      s.noteUnless(
        again.accepted || !again.reply,
        'S1 voted for S2, but refused when the same request arrived again. Figure 2 grants it again. If the first reply is lost, the vote is now wasted, and another election may be needed.',
        'S1 已投票给 S2，同一请求再次到达时却拒绝了。Figure 2 会再次同意。现在，第一个响应一旦丢失，这一票就作废，可能要重新选举。',
        again.reply,
      );
      // A candidate may give its own vote away, but must not count it then.
      const term = s.timeout(1);
      if (!s.ask(3, 1, requestVote(term)).accepted) return;
      s.explain(['noMajority'], () => {
        s.tell(2, 1, vote(term));
        s.wait();
      });
    },
  },
  {
    id: 'win-election',
    rule: 'winElection',
    lesson: 'two-f-plus-one',
    servers: 4,
    title: ['A majority of votes makes a leader', '获得多数派选票后成为 Leader'],
    hint: [
      'Count the granted votes, your own included. Become leader when they are more than half of the ctx.peers.length + 1 servers.',
      '统计获得的选票，包括自己的一票。票数超过全部 ctx.peers.length + 1 个节点的一半时成为 Leader。',
    ],
    consequence: 'noLeader',
    run(s) {
      const term = s.timeout(1);
      s.tell(2, 1, vote(term));
      s.pause();
      s.expect(
        s.s1.role === 'candidate',
        `With 2 votes of 4, S1 became ${s.s1.role}.`,
        `4 票中只得到 2 票，S1 的 role 就变成了 ${s.s1.role}。`,
        'role',
      );
      s.tell(3, 1, vote(term));
      s.expect(
        s.settle(() => s.s1.role === 'leader'),
        'S1 has 3 votes of 4, but did not become leader.',
        'S1 得到了 4 票中的 3 票，却没有成为 Leader。',
      );
    },
  },
  {
    id: 'count-votes',
    rule: 'countVote',
    lesson: 'split-vote',
    servers: 5,
    title: ['Only granted votes of this election count, once each', '只统计本次选举的赞成票，每个节点一票'],
    hint: [
      'Keep the voters in a Set, and start a new one for each election. Add a voter only if voteGranted is true and the reply has your current term.',
      '用 Set 记录投票者，每次选举都新建一个。只有 voteGranted 为 true 且响应的任期等于当前任期时才加入。',
    ],
    consequence: 'noLeader',
    run(s) {
      // The check of a new leader's majority finds each vote that must not count.
      const tell = (from: number, term: number, isGranted = true) => {
        s.tell(from, 1, vote(term, isGranted));
        s.pause();
      };
      const first = s.timeout(1);
      s.tell(2, 1, vote(first));
      tell(2, first);
      tell(3, first, false);
      const second = s.timeout(1);
      tell(3, second);
      tell(4, first);
      s.tell(2, 1, vote(second));
      s.expect(
        s.settle(() => s.s1.role === 'leader'),
        'S1 has 3 votes of 5, but did not become leader.',
        'S1 得到了 5 票中的 3 票，却没有成为 Leader。',
      );
    },
  },
  {
    id: 'follow-leader',
    rule: 'followLeader',
    lesson: 'first-election',
    title: ['A heartbeat restarts the election timer', '心跳会重置选举定时器'],
    hint: [
      "On an AppendEntries of the current term, restart the election timer and send { type: 'AppendEntriesReply', term, success: true }.",
      "收到当前任期的 AppendEntries 时，重置选举定时器，并发送 { type: 'AppendEntriesReply', term, success: true }。",
    ],
    consequence: 'noStableLeader',
    run(s) {
      for (let heartbeat = 0; heartbeat < 2; heartbeat++) {
        const answer = s.ask(2, 1, appendEntries(1));
        // For a node that keeps its own deadline, the next test finds this.
        s.expect(
          s.restartedTimer(answer) ?? true,
          'S1 heard from the leader, but did not restart its election timer.',
          'S1 收到了 Leader 的心跳，却没有重置选举定时器。',
        );
        const en = `S1 did not answer ${heartbeat === 0 ? 'the' : 'a second, identical'} heartbeat with success: true.`;
        const zh = `S1 没有用 success: true 响应${heartbeat === 0 ? '' : '第二个相同的'}心跳。`;
        s.expect(answer.accepted || s.cluster.stage === 1, en, zh, answer.reply, 'noProgress');
        s.noteUnless(
          answer.accepted,
          `${en} In Figure 2, a follower accepts it. Nobody reads the reply yet, but from stage 2 the leader needs it.`,
          `${zh}Figure 2 中会这样响应。目前还没有人读取它，但从第 2 阶段起 Leader 需要它。`,
          answer.reply,
        );
      }
    },
  },
  {
    id: 'heartbeats',
    rule: 'heartbeat',
    lesson: 'timeout-bounds',
    title: ['A leader keeps sending heartbeats', 'Leader 持续发送心跳'],
    hint: [
      "A new leader clears its election timer and sends AppendEntries to every peer. A timer fires once, so set 'heartbeat' to 50 ms again after each round. A follower restarts its election timer at each of them.",
      "新 Leader 要清除选举定时器，并向其他每个节点发送 AppendEntries。定时器只触发一次，所以每轮之后都要重新把 'heartbeat' 设为 50 ms。Follower 每次收到后都要重置选举定时器。",
    ],
    run(s) {
      s.elect(1);
      const { currentTerm } = s.s1;
      s.cluster.act({ type: 'heal' });
      const ended = () => s.ids.find((id) => s.state(id).currentTerm > currentTerm);
      s.expectProgress(
        () => !s.cluster.wait(2 * s.timeoutMs, { elections: true, until: () => ended() !== undefined }),
        () => {
          const { server, timer, before } = s.cluster.calls.at(-1) as Call;
          return before.role === 'leader' && timer === 'election'
            ? [
                'The election timer of the leader S1 fired, and it started an election.',
                'Leader S1 的选举定时器触发了，它又发起了选举。',
              ]
            : [
                `S1 won term ${currentTerm} and nothing failed, but S${server} started a new term.`,
                `S1 赢得了任期 ${currentTerm}，期间没有任何故障，S${server} 却进入了新的任期。`,
              ];
        },
      );
    },
  },
  {
    id: 'yield-to-leader',
    rule: 'yieldToLeader',
    lesson: 'split-vote',
    title: ['A candidate accepts the leader of its term', 'Candidate 承认同一任期的 Leader'],
    hint: [
      'An AppendEntries of your own term means that another server has won. Become a follower, and keep votedFor, since the term is the same.',
      '收到同一任期的 AppendEntries，说明别的节点已经当选。此时转为 Follower；任期没变，所以保留 votedFor。',
    ],
    run(s) {
      const answer = s.ask(2, 1, appendEntries(s.timeout(1)));
      s.noteUnless(
        s.s1.role === 'follower',
        'S1 heard from the leader of its term, but did not become a follower. In Figure 2 it gives up. It cannot win this term, and a timeout would depose that leader.',
        'S1 收到了同一任期 Leader 的消息，却没有像 Figure 2 那样转为 Follower。它不可能赢得这个任期，一旦超时还会迫使 Leader 退位。',
      );
      s.noteUnless(
        s.restartedTimer(answer) ?? true,
        'S1 heard from the leader of its term, but did not restart its election timer. Figure 2 restarts it. S1 may now time out before the next heartbeat.',
        'S1 收到了同一任期 Leader 的消息，却没有像 Figure 2 那样重置选举定时器。它可能在下一次心跳到达前超时。',
      );
      s.noteUnless(
        answer.accepted || !answer.reply,
        'S1 refused the leader of its term, whose request matches its log. Figure 2 accepts it. The leader now has to send it again.',
        'S1 拒绝了同一任期 Leader 的请求，而该请求与它的日志是匹配的。Figure 2 会接受它，现在 Leader 只能重发。',
        answer.reply,
      );
    },
  },
  {
    id: 'stale-vote-request',
    rule: 'voteTerm',
    lesson: 'old-terms-are-ignored',
    title: ['A RequestVote of an earlier term is refused', '拒绝旧任期的 RequestVote'],
    hint: [
      'If message.term is less than currentTerm, reply with your own term and voteGranted: false, and change nothing.',
      '如果 message.term 小于 currentTerm，用自己的任期和 voteGranted: false 响应，不改变任何状态。',
    ],
    consequence: 'lostEntry',
    run(s) {
      raiseTerm(s, 2);
      const { accepted, reply, call } = s.ask(3, 1, requestVote(1));
      const { currentTerm } = call.before;
      // The request is not stale for a server that has ignored the heartbeat, which the checks note.
      if (currentTerm <= s.t(1)) s.cluster.end('ignoredTerm');
      s.expect(
        !accepted,
        `S1 is in term ${currentTerm}, but voted for a candidate of term ${s.t(1)}.`,
        `S1 已在任期 ${currentTerm}，却投票给了任期 ${s.t(1)} 的 Candidate。`,
        reply,
      );
      s.noteUnless(
        s.s1.votedFor !== 3,
        `S1 is in term ${currentTerm}, and set votedFor to a candidate of term ${s.t(1)}. Figure 2 ignores that request. S1 now cannot vote for another candidate of its own term.`,
        `S1 已在任期 ${currentTerm}，却把 votedFor 设成了任期 ${s.t(1)} 的 Candidate。Figure 2 会忽略这个请求；现在 S1 无法再给本任期的其他 Candidate 投票。`,
        'votedFor',
      );
    },
  },
  {
    id: 'stale-leader',
    rule: 'appendTerm',
    lesson: 'old-terms-are-ignored',
    title: ['An AppendEntries of an earlier term is refused', '拒绝旧任期的 AppendEntries'],
    hint: [
      'If message.term is less than currentTerm, reply with your own term and success: false, and return before you change the role, the timer or the log.',
      '如果 message.term 小于 currentTerm，用自己的任期和 success: false 响应后立即返回，不要改动角色、定时器和日志。',
    ],
    consequence: 'lostEntry',
    run(s) {
      const campaign = (each: RuleTestScript) => [each.timeout(1), each.timeout(1)];
      campaign(s);
      const answer = s.ask(2, 1, appendEntries(1, s.cluster.stage > 1 ? [1] : []));
      const { accepted, reply } = answer;
      const en = `S1 was a candidate in term ${answer.call.before.currentTerm}, and an AppendEntries of term ${s.t(1)}`;
      const zh = `S1 是任期 ${answer.call.before.currentTerm} 的 Candidate，任期 ${s.t(1)} 的 AppendEntries `;
      s.expect(!accepted, `${en} got success: true.`, `${zh}却得到了 success: true。`, reply);
      s.expect(s.s1.lastIndex === 0, `${en} changed its log.`, `${zh}却改变了它的日志。`, 'log');
      noteUnlessUnmoved(s, en, zh, s.restartedTimer(answer, campaign));
    },
  },
  {
    id: 'keep-vote',
    rule: 'voteOnce',
    lesson: 'forget-the-vote',
    title: ['A vote holds for the whole term, also after a heartbeat', '投票在整个任期内有效，收到心跳后也不例外'],
    hint: [
      'Clear votedFor only when the term increases, and set it only when you vote. A RequestVote can arrive after its term has a leader.',
      '只在任期增加时清空 votedFor，只在投票时设置它。RequestVote 可能在该任期已经选出 Leader 之后才到达。',
    ],
    run(s) {
      // The checks find the second vote. A refusal may change votedFor too, so S3 asks twice.
      const askAgain = (term: number) => {
        for (let request = 0; request < 2; request++) {
          s.tell(3, 1, requestVote(term));
          s.wait();
        }
        s.cluster.drop();
      };
      s.explain(['voteChanged'], () => {
        s.ask(2, 1, requestVote(2));
        s.tell(2, 1, appendEntries(2));
        askAgain(2);
        // A server may disregard candidates for a while after a heartbeat (dissertation §4.2.3).
        s.cluster.wait(s.timeoutMs);
        for (const stale of [requestVote(1), appendEntries(1)]) s.tell(3, 1, stale);
        askAgain(2);

        // A leader has counted its own vote.
        s.elect(1, [2]);
        askAgain(s.term);
      });
    },
  },
  {
    id: 'higher-term',
    rule: 'higherTerm',
    lesson: 'higher-term-wins',
    title: ['A higher term in any message makes a follower', '任何消息带有更高任期，都要转为 Follower'],
    hint: [
      'Compare terms at the top of onMessage, for replies too. On a higher term, adopt it, clear votedFor and become a follower. A leader also stops its heartbeats and sets its election timer. Then handle the message.',
      '在 onMessage 开头比较任期，响应也不例外。任期更高时就采用它，清空 votedFor 并转为 Follower；Leader 还要停止心跳、设置选举定时器。之后再处理这条消息。',
    ],
    run(s) {
      // The checks find a reply whose term is not adopted, and a role that stays.
      const term = s.timeout(1);
      s.tell(2, 1, vote(term + 1, false));
      s.noteUnless(
        s.term !== term + 1 || s.s1.votedFor === null,
        `S1 entered term ${s.s1.currentTerm} with votedFor ${s.s1.votedFor}, before any candidate asked for its vote. Figure 2 clears it. S1 now cannot vote for another server in the new term, which may need another election.`,
        `S1 进入任期 ${s.s1.currentTerm} 后还没有收到投票请求，votedFor 却是 ${s.s1.votedFor}，Figure 2 会清空它。现在 S1 在新任期无法投票给其他节点，可能因此多一轮选举。`,
        'votedFor',
      );

      s.elect(1, [2]);
      // The candidate's log is ahead of any no-op.
      const { accepted, reply } = s.ask(3, 1, requestVote(s.term + 2, 9, s.term + 1));
      // A leader may disregard it entirely (dissertation §4.2.3), and learn the term from a follower.
      s.noteUnless(
        accepted || s.s1.role === 'leader',
        'S1 stepped down, but did not then grant its vote in the new term. Figure 2 grants it at once. The candidate now has to do without it, or ask again.',
        'S1 退位了，却没有像 Figure 2 那样接着在新任期投票。Candidate 只能放弃这一票，或者再请求一次。',
        reply,
      );

      s.elect(1, [2]);
      s.ask(3, 2, appendEntries(Math.max(9, s.term + 1)));
      const replies = () => s.cluster.inFlight({ from: 2, type: 'AppendEntriesReply' });
      if (s.exchange([1, 2], () => replies().length > 0, s.timeoutMs)) s.deliver(...replies());
    },
  },
  {
    id: 'deposed-leader',
    rule: 'higherTerm',
    lesson: 'isolated-leader',
    title: ['A leader that steps down stops its heartbeats', 'Leader 退位后停止发送心跳'],
    hint: [
      "When a leader steps down, clear 'heartbeat' and set 'election'. Only a leader sends AppendEntries.",
      "Leader 退位时要清除 'heartbeat' 并设置 'election'。只有 Leader 才发送 AppendEntries。",
    ],
    run(s) {
      s.elect(1);
      const term = s.term + 1;
      raiseTerm(s, term);
      if (s.s1.role === 'leader') s.cluster.end('ignoredTerm');
      // A late answer to the election that it won.
      s.tell(3, 1, vote(term, false));
      s.cluster.drop();
      // The checks find a heartbeat in the new term.
      const sent = () => s.cluster.inFlight({ from: 1, type: 'AppendEntries' })[0];
      s.noteUnless(
        !s.wait(sent, s.timeoutMs),
        'S1 sent an AppendEntries of its old term after it stepped down. In Figure 2, only a leader sends them. Servers that have not seen the new term may keep waiting for S1.',
        'S1 已经退位，却还在发送旧任期的 AppendEntries。Figure 2 中只有 Leader 才发送。尚未得知新任期的节点可能会继续等待 S1。',
        sent(),
      );
    },
  },
  {
    id: 'step-down-timer',
    rule: 'electionTimeout',
    lesson: 'higher-term-wins',
    title: ['A leader that steps down has an election timer', 'Leader 退位后要有选举定时器'],
    hint: [
      "Set 'election' whenever a leader steps down, whichever message brought the higher term.",
      "无论更高的任期来自哪种消息，Leader 退位时都要设置 'election'。",
    ],
    run(s) {
      // None of these restarts the timer for another reason. The check after each call finds a missing one.
      const ways = [
        (term: number) => s.tell(3, 1, vote(term, false)),
        (term: number) => {
          s.ask(3, 2, appendEntries(term));
          s.exchange([1, 2], () => s.s1.role !== 'leader', s.timeoutMs);
        },
        (term: number) => {
          // With an entry in its log, S1 refuses the vote.
          s.propose(1, 'a');
          s.tell(3, 1, requestVote(term));
        },
      ];
      let hasResigned = false;
      for (const depose of ways) {
        s.elect(1, [2]);
        // A timer that is left from the election runs out while S1 leads.
        if (!s.isAdaptedTo('checkQuorum')) s.timeout(1);
        if (s.s1.role === 'leader') depose(s.term + 1);
        else hasResigned = true;
      }
      // A deadline that the node keeps itself shows only when it passes.
      if (!s.hasElectionTimer) s.timeout(1);
      if (hasResigned) s.cluster.end('checkQuorum');
    },
  },
]);

/** Tells S1 of a higher term with a heartbeat. A node that ignores that gets other messages of the term. */
function raiseTerm(s: RuleTestScript, term: number): void {
  s.ask(2, 1, appendEntries(term));
  if (!s.isAdaptedTo('ignoredTerm')) return;
  if (s.term < term) s.tell(2, 1, vote(term, false));
  if (s.term < term) s.ask(2, 1, requestVote(term));
}

/** After a request of an earlier term reached the candidate S1. `en` and `zh` begin a sentence about that request. */
export function noteUnlessUnmoved(
  s: RuleTestScript,
  en: string,
  zh: string,
  restartedTimer: boolean | undefined,
): void {
  s.noteUnless(
    s.s1.role === 'candidate',
    `${en} made it a ${s.s1.role}. The paper ignores such a request. An outdated leader can now cost an election.`,
    `${zh}却使它的 role 变成了 ${s.s1.role}。论文中这样的请求会被忽略；现在，过期的 Leader 能让一次选举作废。`,
    'role',
  );
  s.noteUnless(
    !restartedTimer,
    `${en} restarted its election timer. The paper ignores such a request. An outdated leader can now delay an election.`,
    `${zh}却重置了它的选举定时器。论文中这样的请求会被忽略；现在，过期的 Leader 能推迟选举。`,
    'timer',
  );
}
