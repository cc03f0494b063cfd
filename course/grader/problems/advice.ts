// What to check for each symptom of a run without progress.

import type { RuleId } from '../../../www/src/analysis/algorithm/rules.js';
import type { Pair } from '../symptoms/consequences.js';

export interface Advice {
  hint: Pair;
  /** Its own rule, and then others whose tests provoke the same symptom. */
  rules: [RuleId, ...RuleId[]];
  /** The ids of those tests whose own hints contradict the symptom. */
  overrides?: string[];
  lesson: string;
}

export const ADVICE = {
  adoptTerm: {
    hint: [
      'Compare terms before you drop any message, even an outdated reply. A higher term makes you a follower.',
      '丢弃任何消息（包括过期的响应）之前，先比较任期。对方任期更高时要转为 Follower。',
    ],
    rules: ['higherTerm'],
    lesson: 'higher-term-wins',
  },
  sendHeartbeats: {
    hint: [
      'A leader sends every follower AppendEntries well within each election timeout. Check the two intervals, any condition that skips this follower, and that the heartbeat timer is set again each time.',
      'Leader 要在远小于选举超时的间隔内向每个 Follower 发送 AppendEntries。请检查这两个时长、是否有条件跳过了这个 Follower，以及心跳定时器是否每次都重新设置。',
    ],
    rules: ['heartbeat'],
    lesson: 'timeout-bounds',
  },
  sendSnapshot: {
    hint: [
      'The entries that this follower needs are compacted, so send InstallSnapshot, and repeat it until it is acknowledged.',
      '这个 Follower 需要的条目已被压缩，应改发 InstallSnapshot，并持续重发直到被确认。',
    ],
    rules: ['sendSnapshot', 'snapshotTerm'],
    lesson: 'install-snapshot',
  },
  restartTimer: {
    hint: [
      'Restart the election timer at every request of the current leader, even if the logs do not match.',
      '每次收到现任 Leader 的请求都要重置选举定时器，即使日志不匹配。',
    ],
    rules: ['followLeader'],
    lesson: 'timeout-bounds',
  },
  stayLeader: {
    hint: [
      'A leader that reaches a majority stays until it sees a higher term. It ignores its election timeout.',
      '能与多数派通信的 Leader 只在看到更高任期时才退位，并且不理会自己的选举超时。',
    ],
    rules: ['heartbeat'],
    lesson: 'timeout-bounds',
  },
  backUp: {
    hint: [
      "The follower's log does not match there. After a refusal, the leader must lower its nextIndex until the logs match.",
      'Follower 的日志在该位置不匹配。被拒绝后，Leader 要减小它的 nextIndex，直到日志匹配。',
    ],
    rules: ['backUp', 'sendSnapshot', 'snapshotTerm'],
    lesson: 'consistency-check',
  },
  refuse: {
    hint: [
      "The follower's log does not match at prevLogIndex. It must reply with success: false, or the leader never learns that it has to go back.",
      'Follower 的日志在 prevLogIndex 处不匹配，此时必须响应 success: false，否则 Leader 无从得知需要回退。',
    ],
    rules: ['consistencyCheck'],
    overrides: ['compacted-ahead'],
    lesson: 'consistency-check',
  },
  answerSnapshot: {
    hint: [
      'Answer every InstallSnapshot, even one that you already have. The leader repeats it until it gets a reply.',
      '每个 InstallSnapshot 都要响应，即使已经有这个快照。Leader 收不到响应就会一直重发。',
    ],
    rules: ['installSnapshot'],
    lesson: 'install-snapshot',
  },
  accept: {
    hint: [
      "The follower's log or snapshot matches at prevLogIndex, so check why it does not reply with success: true.",
      'Follower 的日志或快照在 prevLogIndex 处是匹配的，请检查它为什么没有用 success: true 响应。',
    ],
    rules: ['consistencyCheck'],
    lesson: 'consistency-check',
  },
  store: {
    hint: [
      'The follower does not store what this request carries. Check how it handles the request.',
      'Follower 没有保存这个请求携带的内容，请检查它如何处理该请求。',
    ],
    rules: ['appendNew'],
    lesson: 'normal-operation',
  },
  sendEntries: {
    hint: [
      'The leader has entries after that index. Send them, also with heartbeats, until the follower acknowledges them.',
      'Leader 在该索引之后还有条目。要持续发送它们（心跳时也发），直到 Follower 确认。',
    ],
    rules: ['sendEntries'],
    lesson: 'next-and-match',
  },
  recordMatch: {
    hint: [
      'The follower already stores this. Its reply must move matchIndex up to the end of the request, and nextIndex past it.',
      'Follower 已经保存了这些内容。Leader 应根据响应把 matchIndex 提高到请求的末尾，并把 nextIndex 移到其后。',
    ],
    rules: ['recordMatch', 'commitMajority', 'sendSnapshot', 'backUp'],
    overrides: ['back-up'],
    lesson: 'next-and-match',
  },
  commit: {
    hint: [
      'After a successful reply, raise matchIndex and look for a majority, the leader included.',
      '收到成功响应后，提高 matchIndex 并检查是否达到多数派，Leader 自己也要计入。',
    ],
    rules: ['commitMajority', 'commitOwnTerm'],
    lesson: 'stored-is-not-committed',
  },
  followCommit: {
    hint: [
      'The leader sends its commitIndex as leaderCommit, also in heartbeats. A follower commits up to min(leaderCommit, prevLogIndex + entries.length).',
      'Leader 把 commitIndex 作为 leaderCommit 发出，心跳也不例外。Follower 提交到 min(leaderCommit, prevLogIndex + entries.length)。',
    ],
    rules: ['followCommit'],
    lesson: 'stored-is-not-committed',
  },
  apply: {
    hint: [
      'Whenever commitIndex rises, call ctx.apply for each new entry, or ctx.restore for a snapshot.',
      'commitIndex 每次增大，都要对新条目逐个调用 ctx.apply；如果是快照，则调用 ctx.restore。',
    ],
    rules: ['apply'],
    lesson: 'normal-operation',
  },
  timeOut: {
    hint: [
      'Check what restarts or clears the election timer while there is no leader.',
      '请检查没有 Leader 时，是什么重置或清除了选举定时器。',
    ],
    rules: ['electionTimeout'],
    lesson: 'first-election',
  },
  keepTimer: {
    hint: [
      'Restart the election timer only when you grant a vote, hear from the current leader, start an election or step down as leader. Otherwise a candidate that cannot win keeps the others from timing out.',
      '只在投出赞成票、收到现任 Leader 的请求、发起选举或从 Leader 退位时重置选举定时器。否则，无法当选的 Candidate 会让其他节点永远不超时。',
    ],
    rules: ['electionTimeout'],
    lesson: 'election-restriction',
  },
  runForLeader: {
    hint: [
      'The others are right to refuse a candidate whose log is less up to date. Check what keeps a server that could win from starting an election.',
      '拒绝日志较旧的 Candidate 是正确的。请检查是什么使能够当选的节点没有发起选举。',
    ],
    rules: ['electionTimeout'],
    lesson: 'election-restriction',
  },
  askForVotes: {
    hint: [
      'That is too few for a majority. Send RequestVote to every peer in every election.',
      '这不足以构成多数派。每次选举都要向所有其他节点发送 RequestVote。',
    ],
    rules: ['startElection'],
    lesson: 'first-election',
  },
  awaitVotes: {
    hint: [
      'The votes would have been enough. Check what ends its candidacy first. An election timeout must be much longer than a round trip.',
      '这些票本来足以当选。请检查是什么提前结束了它的竞选。选举超时必须远大于一次往返的时间。',
    ],
    rules: ['electionTimeout'],
    lesson: 'timeout-bounds',
  },
  grantVotes: {
    hint: [
      'Check why the others do not vote for it: their term, their votedFor, how they compare logs, or a timeout at the same moment.',
      '请检查其他节点为什么不给它投票：任期、votedFor、日志的比较方式，或者它们是否同时超时。',
    ],
    rules: ['grantVote'],
    lesson: 'split-vote',
  },
  countVotes: {
    hint: [
      'With its own vote, that is a majority. Check how it counts the replies.',
      '加上自己的一票已经达到多数派，请检查它如何计票。',
    ],
    rules: ['countVote'],
    lesson: 'two-f-plus-one',
  },
} satisfies Record<string, Advice>;
