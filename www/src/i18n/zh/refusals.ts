import type { Refusal, Refusals } from '../../engine/catalog/types.js';

/** Why a request was refused, in Chinese. */
export function chineseRefusal(reason: Refusal): string {
  return (REFUSED[reason.type] as (numbers: unknown) => string)(reason);
}

const REFUSED: { [K in keyof Refusals]: (numbers: Refusals[K]) => string } = {
  noLeader: () => '没有运行中的 Leader；请在选举结束后重试',
  crashed: () => '节点已宕机',
  paused: () => '节点已暂停',
  takingSnapshot: () => '节点正在生成快照，暂时阻塞',
  leadershipLost: () => '它已不是 Leader，状态可能已过期',
  leaderChanged: () => '读请求确认之前 Leader 已变更',
  readExpired: () => '读请求在两个选举超时内没有进展；请换一个节点',
  notLeader: () => '该节点不是 Leader；请改发给它提示的 Leader，或换一个节点',
  commandTooLarge: ({ bytes, limit }) => `命令有 ${bytes} 字节，最多允许 ${limit}`,
  transferInProgress: ({ target }) => `正在把领导权移交给 S${target}；请在移交结束后重试`,
  transferUnderway: ({ target }) => `已经在把领导权移交给 S${target}；请等待移交结束`,
  busy: ({ bytes, limit }) => `有 ${bytes} 字节等待提交，上限是 ${limit}；请等一部分提交后再试`,
  alreadyLeader: ({ target }) => `S${target} 已经是 Leader`,
  targetNotAVoter: ({ target }) => `S${target} 不是投票成员；请先让它成为投票成员`,
  knowsNoLeader: () => '该节点不知道谁是 Leader；请在选举结束后重试，或换一个节点',
  nothingOwn: ({ term }) => `Leader 还没有任期 ${term} 的日志，无法确定哪些条目已提交；请先写入一条`,
  readsBusy: ({ limit }) => `已有 ${limit} 个读请求在等待；请稍后重试`,
  changePending: ({ index }) => `索引 ${index} 处的成员变更尚未完成；请等待它结束`,
  nothingCommitted: ({ term }) => `Leader 在任期 ${term} 还没有提交过日志；请稍后重试`,
  notCaughtUp: ({ node, matchIndex, lastIndex }) =>
    `S${node} 必须先是已追上日志且能及时响应的 Learner（matchIndex 为 ${matchIndex}，日志已到 ${lastIndex}）`,
  nothingToChange: () => '配置没有变化',
  notAMember: ({ node }) => `在当前配置下不能对 S${node} 做这项变更`,
  noVoters: () => '变更后将没有投票成员',
  tooManyMembers: ({ members }) => `${members} 个成员太多，最多允许 64 个`,
  lostEntries: ({ node, matchIndex }) =>
    `S${node} 丢失了已确认的日志条目（此前已确认到 ${matchIndex}）；要恢复，请先把它移出集群（需要多数派），再用新的 ID 添加一个空节点作为 Learner`,
  notApplied: ({ index, lastApplied }) => `条目 ${index} 尚未应用，当前 lastApplied 为 ${lastApplied}`,
  alreadyCompacted: ({ index }) => `日志已压缩到索引 ${index}`,
  noConfiguration: ({ index }) => `截至条目 ${index} 还没有已知的配置；请等待添加该节点的日志条目`,
  snapshotTooLarge: ({ bytes, limit }) => `快照有 ${bytes} 字节，最多允许 ${limit}`,
};
