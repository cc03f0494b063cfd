// The consequences that can end the message of a failure.

export type Pair = [en: string, zh: string];

export const CONSEQUENCES = {
  twoLeaders: ['Two servers could then lead the same term.', '这可能导致同一任期出现两个 Leader。'],
  noLeader: ['The cluster could then stay without a leader.', '这可能导致集群一直选不出 Leader。'],
  noStableLeader: ['No leader can then stay in place.', '这样任何 Leader 都无法保持。'],
  lostEntry: ['A committed entry could then be lost.', '这可能导致已提交的条目丢失。'],
  divergence: ['The state machines of two servers could then differ.', '这可能导致不同节点的状态机不一致。'],
  rollback: ['Commands that clients have seen applied are then undone.', '客户端已经看到生效的命令会因此被撤销。'],
  noProgress: ['A command might then never be applied everywhere.', '这可能导致命令永远无法在所有节点上应用。'],
  endlessLog: ['Its log then grows without limit.', '这样日志会无限增长。'],
} satisfies Record<string, Pair>;

export type Consequence = keyof typeof CONSEQUENCES;
