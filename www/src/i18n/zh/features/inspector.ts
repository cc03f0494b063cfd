import type { ServerView } from '../../../analysis/index.js';

/** 节点、消息和链路的详情。 */
export const inspector = {
  nothingSelected: '请选择一个节点、一条消息或一条链路。',
  proposal: (index: number): string => `p=${index}`,
  none: '无',
  lastEntry: (index: number, term: number): string => (index === 0 ? '空' : `索引 ${index}，任期 ${term}`),
  leaderKnown: '已知的 Leader',
  voters: '投票成员',
  configuration: ({ voters, votersOutgoing, learners }: ServerView['configuration']): string =>
    [
      servers(voters),
      votersOutgoing.length > 0 ? `以及 ${servers(votersOutgoing)} 的多数派（联合共识）` : '',
      learners.length > 0 ? `Learner ${servers(learners)}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · ') || '没有配置',
  snapshot: '快照',
  snapshotFact: ({ lastIncludedIndex, lastIncludedTerm, bytes }: NonNullable<ServerView['snapshot']>): string =>
    `到索引 ${lastIncludedIndex}，任期 ${lastIncludedTerm}，${bytes} 字节`,
  takingSnapshot: '正在生成快照',
  upTo: (index: number): string => `到索引 ${index}`,
  lease: '租约',
  leaseHeld: '有效：读操作无需一轮心跳',
  progressWord: ({ state, snapshot, catchUp }: ServerView['progress'][number]): string =>
    [
      snapshot ? `${state} ${snapshot.sent} / ${snapshot.total} 字节` : state,
      catchUp ? `Learner，${catchUp.rounds} 轮${catchUp.caughtUp ? '，已追上' : ''}` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
  progressCaption: '复制进度',
  progressState: '状态',
  stateMachine: '状态机',
  empty: '空',
  sentAt: '发送于',
  arrivesAt: '到达于',
  whySent: '为什么发送它？',
};

function servers(ids: readonly number[]): string {
  return ids.map((id) => `S${id}`).join(' ');
}
