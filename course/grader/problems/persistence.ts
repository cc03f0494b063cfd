// Persistence.

import { CONSEQUENCES, type Pair } from '../symptoms/consequences.js';
import type { N, S, Sent, Wordings } from './wording.js';

const PERSIST_FIRST: Pair = [
  'Call ctx.persist after you change currentTerm, votedFor, the log or the snapshot, and before ctx.send. A crash can fall between the two.',
  '修改 currentTerm、votedFor、日志或快照后，先调用 ctx.persist，再调用 ctx.send。宕机可能正好发生在两次调用之间。',
];

export const PERSISTENCE = {
  /** A message is sent before its term is persisted. A refusal gets a note, and any other message fails. */
  termUnsaved: (v: Sent & N<'saved'>) => ({
    text: [
      `S${v.server} sent ${v.type} in term ${v.term} while its persisted currentTerm was ${v.saved}. After a crash it would be back in the earlier term.`,
      `S${v.server} 在任期 ${v.term} 发送了 ${v.type}，此时持久化的 currentTerm 还是 ${v.saved}。一旦宕机，它会退回旧任期。`,
    ],
    consequence:
      v.type === 'RequestVoteReply'
        ? CONSEQUENCES.twoLeaders
        : v.type === 'RequestVote'
          ? ['It could then run for the same term twice.', '这样它可能在同一任期参选两次。']
          : CONSEQUENCES.lostEntry,
    cost: [
      'Figure 2 persists the term before any reply. This one promises nothing, so the server would only have to learn the term again.',
      'Figure 2 要求在任何响应之前持久化任期。这个响应没有做出承诺，所以代价只是重启后要重新得知任期。',
    ],
    hint: PERSIST_FIRST,
    see: ['persistTerm', 'forget-the-term', 'I34'],
    facts: [
      { type: 'sentInTerm', server: v.server, message: v.type, term: v.term },
      { type: 'durableTermWas', server: v.server, number: v.saved },
    ],
  }),
  /** A message that depends on a vote is sent before the vote is persisted. */
  voteUnsaved: (v: Sent & N<'vote'> & { saved: number | null }) => ({
    text: [
      `S${v.server} sent ${v.type} before it persisted its vote for S${v.vote} in term ${v.term}. After a crash it could vote again in that term.`,
      `S${v.server} 还没有持久化任期 ${v.term} 投给 S${v.vote} 的票，就发送了 ${v.type}。一旦宕机，它可能在同一任期再次投票。`,
    ],
    hint: PERSIST_FIRST,
    see: ['persistVote', 'forget-the-vote', 'I34'],
    facts: [
      { type: 'tellsVote', from: v.server, to: v.to, term: v.term },
      { type: 'diskVote', term: v.term, candidate: v.saved },
    ],
  }),
  /** Entries or a snapshot are acknowledged before they are persisted. */
  logUnsaved: (v: Sent & N<'index' | 'last'>) => ({
    text: [
      `S${v.server} acknowledged the ${v.type === 'InstallSnapshotReply' ? 'snapshot' : 'log'} up to index ${v.index} with ${v.type} before it persisted it. The leader could commit an entry that a crash then loses.`,
      `S${v.server} 还没有持久化，就用 ${v.type} 确认了直到索引 ${v.index} 的${v.type === 'InstallSnapshotReply' ? '快照' : '日志'}。Leader 可能据此提交，而宕机会让这些条目丢失。`,
    ],
    hint: PERSIST_FIRST,
    see: ['persistLog', 'ack-before-fsync', 'I34'],
    facts: [
      { type: 'tellsLog', from: v.server, to: v.to, term: v.term, index: v.index },
      { type: 'diskHolds', last: v.last },
    ],
  }),
  /** The state after the constructor is not the one that was persisted. */
  notRestored: (v: N<never> & S<'field' | 'saved' | 'value'> & { shorter: boolean }) => ({
    text: [
      `S${v.server} started with ${v.field} ${v.value}, but its disk has ${v.saved}.`,
      `S${v.server} 启动后 ${v.field} 是 ${v.value}，而磁盘上保存的是 ${v.saved}。`,
    ],
    consequence:
      v.field === 'votedFor' || v.field === 'currentTerm'
        ? CONSEQUENCES.twoLeaders
        : v.shorter
          ? CONSEQUENCES.lostEntry
          : undefined,
    hint: [
      `In the constructor, take ${v.field} from saved. If saved is null, start in term 0 with no vote and an empty log.`,
      `在构造函数中从 saved 恢复 ${v.field}。saved 为 null 时，从任期 0、未投票、空日志开始。`,
    ],
    see:
      v.field === 'currentTerm'
        ? ['persistTerm', 'forget-the-term', 'I36']
        : v.field === 'votedFor'
          ? ['persistVote', 'forget-the-vote', 'I36']
          : ['persistLog', 'replay-after-crash', 'I36'],
  }),
  /** A server is a leader after its constructor. */
  startsAsLeader: (v: N<never>) => ({
    text: [`S${v.server} started as a leader, without an election.`, `S${v.server} 未经选举，一启动就是 Leader。`],
    consequence: CONSEQUENCES.twoLeaders,
    hint: [
      'A server always starts as a follower. The role is not persisted.',
      '节点启动时总是 Follower，角色不需要持久化。',
    ],
    see: ['winElection', 'first-election', 'I20'],
  }),
  /** A server is a candidate after its constructor. */
  startsAsCandidate: (v: N<never>) => ({
    text: [`S${v.server} started as a candidate.`, `S${v.server} 一启动就是 Candidate。`],
    cost: [
      'In the paper, a server starts as a follower. Each restart now forces an election, even under a healthy leader.',
      '论文中节点以 Follower 身份启动。现在每次重启都会引发选举，即使 Leader 运行正常。',
    ],
    hint: ['Start as a follower, and wait for an election timeout.', '以 Follower 身份启动，等到选举超时再发起选举。'],
    see: ['electionTimeout', 'first-election'],
  }),
} satisfies Wordings;
