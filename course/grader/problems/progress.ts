// Progress.

import type { N, S, Wordings } from './wording.js';

export const PROGRESS = {
  /** After 20 seconds without faults, there is no leader that all servers follow. */
  noLeader: (v: Record<'seconds' | 'term', number>) => ({
    text: [
      `After ${v.seconds} seconds without faults, there is no leader that all servers follow. The highest term is ${v.term}.`,
      `无故障运行 ${v.seconds} 秒后，仍没有一个被所有节点认可的 Leader。最高任期为 ${v.term}。`,
    ],
    see: ['winElection', 'first-election'],
  }),
  /** Without faults, leaders keep being elected and deposed. */
  leadersChange: (v: N<'seconds' | 'leaders' | 'elections'>) => ({
    text: [
      `In ${v.seconds} seconds without faults, ${v.leaders} leaders were elected and none stayed. S${v.server} started the most elections: ${v.elections}.`,
      `无故障运行的 ${v.seconds} 秒内先后选出了 ${v.leaders} 个 Leader，但都没能保持。S${v.server} 发起的选举最多，共 ${v.elections} 次。`,
    ],
    see: ['followLeader', 'timeout-bounds'],
  }),
  /** In the run without faults, the leader loses its term. */
  leaderDeposed: (v: N<'leader' | 'term'>) => ({
    text: [
      `S${v.leader} led term ${v.term} and nothing failed, but ${v.server === v.leader ? 'it stopped leading that term' : `S${v.server} started a new election`}.`,
      `S${v.leader} 是任期 ${v.term} 的 Leader，期间没有任何故障，${v.server === v.leader ? '它却不再担任该任期的 Leader' : `S${v.server} 却发起了新的选举`}。`,
    ],
    see: ['heartbeat', 'timeout-bounds'],
  }),
  /** Without faults, the leader does not commit a new command. */
  notCommitted: (v: N<'seconds' | 'commitIndex' | 'last'> & S<'command'>) => ({
    text: [
      `After ${v.seconds} seconds without faults, the leader S${v.server} has not committed "${v.command}". Its commitIndex is ${v.commitIndex}, and its log ends at index ${v.last}.`,
      `无故障运行 ${v.seconds} 秒后，Leader S${v.server} 仍未提交 "${v.command}"。它的 commitIndex 为 ${v.commitIndex}，日志到索引 ${v.last}。`,
    ],
    see: ['advanceCommit', 'normal-operation'],
  }),
  /** Without faults, a committed entry does not reach a follower. */
  notReplicated: (v: N<'seconds' | 'leader' | 'index' | 'last'>) => ({
    text: [
      `After ${v.seconds} seconds without faults, S${v.server} still lacks entry ${v.index}, which the leader S${v.leader} has committed. Its log ends at index ${v.last}.`,
      `无故障运行 ${v.seconds} 秒后，S${v.server} 仍缺少 Leader S${v.leader} 已提交的条目 ${v.index}。它的日志到索引 ${v.last}。`,
    ],
    see: ['backUp', 'next-and-match'],
  }),
  /** Without faults, a server does not apply a committed entry that it stores. */
  notApplied: (v: N<'seconds' | 'index' | 'commitIndex' | 'lastApplied'>) => ({
    text: [
      `After ${v.seconds} seconds without faults, S${v.server} has not applied the committed entry ${v.index}. Its commitIndex is ${v.commitIndex}, and it has applied up to index ${v.lastApplied}.`,
      `无故障运行 ${v.seconds} 秒后，S${v.server} 仍未应用已提交的条目 ${v.index}。它的 commitIndex 为 ${v.commitIndex}，已应用到索引 ${v.lastApplied}。`,
    ],
    see: ['apply', 'normal-operation'],
  }),
} satisfies Wordings;
