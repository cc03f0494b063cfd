import type { Bound, BreakWhen, EventGroup, EventKindName } from '../../../analysis/events/breakpoints.js';
import type { Condition } from '../../../analysis/index.js';
import type { breakpoints as words } from '../../en/features/breakpoints.js';
import { chineseCondition } from '../conditions.js';

const KINDS: Record<EventKindName, string> = {
  becomeLeader: '成为 Leader',
  becomeCandidate: '成为 Candidate',
  becomePreCandidate: '成为 Pre-candidate',
  becomeFollower: '成为 Follower',
  electionTimeout: '选举超时',
  electionTimeoutDrawn: '随机选取选举超时时间',
  voteGranted: '同意投票',
  voteDenied: '拒绝投票',
  voteCounted: '计入一票',
  transferStarted: '开始领导权移交',
  transferRequested: '通知移交目标发起选举',
  transferAborted: '中止领导权移交',
  commitAdvanced: 'commitIndex 推进',
  commitBlocked: '提交受阻',
  entriesAppended: '追加日志',
  entriesTruncated: '截断日志',
  appendAccepted: '接受 AppendEntries',
  appendRejected: '拒绝 AppendEntries',
  nextIndexMovedBack: 'nextIndex 回退',
  progressChanged: 'Follower 的复制状态变化',
  applied: '应用日志',
  sent: '发出消息',
  delivered: '消息送达',
  lost: '消息丢失',
  duplicated: '消息重复',
  messageIgnored: '忽略消息',
  crashed: '节点宕机',
  restarted: '节点重启',
  torn: '发现不完整的写入',
  forgotten: '磁盘丢失写入',
  wiped: '磁盘被清空',
  forced: '强制恢复',
  linkBroke: '不稳定的链路断开',
  linkRecovered: '不稳定的链路恢复',
  acted: '用户或脚本执行操作',
  writeStarted: '开始写磁盘',
  writeDurable: '写入已持久化',
  called: '客户端发起操作',
  asked: '请求到达节点',
  redirected: '客户端被重定向',
  resent: '客户端重发请求',
  returned: '客户端收到响应',
  readWaiting: '读操作等待',
  readsConfirmed: '读操作得到确认',
  refused: '请求被拒绝',
  configurationChanged: '配置变更',
  caughtUp: 'Learner 追上日志',
  snapshotBegun: '开始生成快照',
  snapshotReceived: '收到快照分块',
  snapshotInstalled: '安装快照',
  restored: '状态机从快照恢复',
  logCompacted: '压缩日志',
  violated: '违反安全性质',
  expected: '断言完成求值',
};

export const breakpoints: typeof words = {
  group: {
    elections: '选举',
    replication: '复制',
    messages: '消息',
    faults: '故障与操作',
    disk: '磁盘',
    clients: '客户端',
    membership: '成员与快照',
    checks: '检查',
  } as Record<EventGroup, string>,
  kind: (kind: string): string => (Object.hasOwn(KINDS, kind) ? KINDS[kind as EventKindName] : `未知事件 ${kind}`),
  formLabel: '新断点',
  event: '触发事件',
  anyEvent: '任意事件',
  server: '节点',
  anyServer: '任意',
  term: '任期',
  index: '索引',
  equal: '等于',
  atLeast: '不小于',
  message: '消息',
  anyMessage: '任意',
  invariant: '不变式',
  anyInvariant: '任意',
  only: '仅当',
  always: '总是',
  states: {
    leads: '指定节点是 Leader',
    noLeader: '没有 Leader',
    twoLeaders: '有两个 Leader',
    down: '指定节点已宕机',
    behind: '指定节点日志落后',
    committed: '多数派已提交到指定索引',
  },
  stateServer: '指定节点',
  stateIndex: '指定索引',
  skip: '跳过的命中次数',
  more: '更多条件',
  moreHint: '填写的条件必须同时成立。',
  add: '添加',
  needsOne: '请至少指定一个暂停条件。',
  listLabel: '断点',
  none: '还没有断点。添加断点后，运行会在匹配的事件（例如某个节点成为 Leader）发生后立即暂停。',
  number: (id: number): string => `断点 ${id}`,
  hits: (count: number): string => `命中 ${count} 次`,
  here: '在此暂停',
  runTo: '运行到此',
  runToHint: (id: number): string => `运行到断点 ${id} 的下一次命中`,
  runToNext: '运行到下一个断点',
  runToNextHint: '全速运行到下一个已启用的断点（N）',
  remove: (id: number): string => `删除断点 ${id}`,
  removed: (id: number): string => `已删除断点 ${id}。`,
  clearHits: '重置命中次数',
  why: '为什么？',
  when: ({ kind, server, term, index, message, invariant, while: state, skip }: BreakWhen): string =>
    [
      kind === undefined ? '' : breakpoints.kind(kind),
      message ?? '',
      server === undefined ? '' : `S${server}`,
      term === undefined ? '' : `任期 ${bound(term)}`,
      index === undefined ? '' : `索引 ${bound(index)}`,
      invariant ?? '',
      state === undefined ? '' : `当 ${stateInChinese(state)}`,
      skip ? `跳过前 ${skip} 次` : '',
    ]
      .filter((part) => part !== '')
      .join(' · '),
};

function bound(value: Bound): string {
  return typeof value === 'number' ? String(value) : `≥ ${value.atLeast}`;
}

const ROLES = { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' };
const STATUSES = { up: '运行中', crashed: '已宕机', paused: '已暂停' };

function stateInChinese(state: Condition): string {
  switch (state.type) {
    case 'role':
      return `S${state.server} 是 ${ROLES[state.role]}`;
    case 'roles':
      return '有两个 Leader';
    case 'not':
      return chineseCondition(state);
    case 'status':
      return `S${state.server} ${STATUSES[state.status]}`;
    case 'behind':
      return `S${state.server} 日志落后`;
    case 'committed':
      return `多数派已提交到 ${state.index}`;
    default:
      return chineseCondition(state);
  }
}
