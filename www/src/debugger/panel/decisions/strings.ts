// The name of each decision in a list, and what Debug this says about the chosen one.

import type { RuleId } from '../../../analysis/algorithm/rules.js';
import type { Applied } from '../../../analysis/algorithm/types.js';
import type { RuleName } from '../../../analysis/index.js';
import { stepOutKey } from '../../../util/debugger-keys.js';
import type { Language } from '../../../util/language.js';

/** What a server does under each rule. It follows the server's name. */
type Actions = { [R in RuleId]: string | ((applied: Extract<Applied, { rule: R }>) => string) };

const ACTIONS_EN: Actions = {
  persistTerm: 'stores its term on disk',
  persistVote: 'stores its vote on disk',
  persistLog: 'stores entries on disk',
  voteTerm: ({ outcome }) => (outcome === 'failed' ? 'refuses a vote: old term' : 'checks a candidate’s term'),
  voteOnce: ({ outcome }) => (outcome === 'failed' ? 'refuses a vote: already voted' : 'checks its earlier vote'),
  voteLog: ({ outcome }) => (outcome === 'failed' ? 'refuses a vote: log is behind' : 'checks a candidate’s log'),
  grantVote: ({ values }) => (values?.preVote ? 'grants its pre-vote' : 'grants its vote'),
  appendTerm: ({ outcome }) => (outcome === 'failed' ? 'rejects an old leader' : 'checks the leader’s term'),
  consistencyCheck: ({ outcome }) => (outcome === 'failed' ? 'rejects entries' : 'finds that the logs match'),
  truncate: 'truncates its log',
  appendNew: ({ values }) => (values?.appended ? `stores entry ${values.matchIndex}` : 'gets no new entry'),
  followCommit: 'follows the leader’s commitIndex',
  apply: ({ values }) => `applies entry ${values?.index}`,
  higherTerm: ({ outcome, values }) =>
    values?.role === 'leader' && outcome === 'done'
      ? `steps down in term ${values.term}`
      : `adopts term ${values?.term}`,
  staleTerm: 'ignores a message of an old term',
  followLeader: 'follows a leader',
  electionTimeout: 'times out',
  randomTimeout: 'chooses a timeout',
  startElection: 'starts an election',
  countVote: ({ values }) => `counts a ${values?.granted ? 'vote' : 'refusal'}`,
  winElection: ({ outcome, values }) => (outcome === 'failed' ? 'gives up the election' : `wins term ${values?.term}`),
  yieldToLeader: 'yields to the leader',
  heartbeat: 'sends heartbeats',
  appendCommand: ({ values }) => `appends entry ${values?.index}`,
  sendEntries: 'sends entries',
  recordMatch: 'records an acknowledgement',
  backUp: 'lowers nextIndex',
  commitMajority: ({ outcome, values }) =>
    outcome === 'failed' ? `lacks a majority for entry ${values?.index}` : `has a majority for entry ${values?.index}`,
  commitOwnTerm: ({ outcome, values }) =>
    outcome === 'failed' ? 'does not commit an older term’s entry' : `checks the term of entry ${values?.index}`,
  advanceCommit: ({ values }) => `commits entry ${values?.to}`,
  compact: 'takes a snapshot',
  sendSnapshot: 'sends its snapshot',
  snapshotTerm: ({ outcome }) =>
    outcome === 'failed' ? 'rejects an old leader’s snapshot' : 'checks a snapshot’s term',
  snapshotIsNew: ({ outcome }) => (outcome === 'failed' ? 'ignores an old snapshot' : 'checks that a snapshot is new'),
  snapshotChunk: 'receives a snapshot’s chunk',
  installSnapshot: 'installs a snapshot',
  restore: 'restores a snapshot',
  preVote: ({ outcome }) =>
    outcome === 'failed' ? 'loses the pre-vote' : outcome === 'passed' ? 'wins the pre-vote' : 'asks for pre-votes',
  stickiness: ({ outcome }) => (outcome === 'failed' ? 'refuses a vote: has a leader' : 'ignores that it has a leader'),
  checkQuorum: 'steps down without a majority',
  extraTimeout: 'waits for another timeout',
  noOp: ({ values }) => (values ? 'appends a no-op' : 'appends no no-op'),
  pipeline: 'changes how it sends entries',
  configuration: ({ values }) => `uses a ${values?.joint ? 'joint' : 'new'} configuration`,
  nonVoter: 'starts no election',
  catchUp: 'sees a learner catch up',
  leaveCluster: 'steps down as a non-voter',
  transfer: ({ outcome }) => (outcome === 'failed' ? 'aborts the transfer' : 'transfers leadership'),
  timeoutNow: 'gets TimeoutNow',
  readOwnTerm: 'holds a read until its first commit',
  readLease: ({ outcome }) => (outcome === 'failed' ? 'has no lease for a read' : 'answers a read from its lease'),
  readMajority: 'holds a read for a majority',
  readIndex: ({ outcome, place }) =>
    place === 'readReply' ? 'gets the read index' : outcome === 'off' ? 'accepts a read' : 'confirms a read',
  forwardRead: 'asks for the read index',
  readApplied: ({ outcome, values }) =>
    outcome === 'failed' ? `holds a read for entry ${values?.readIndex}` : 'answers a waiting read',
  leaseEnds: 'reaches the end of its lease',
  localRead: 'answers a local read',
  sessionRead: ({ outcome, values }) =>
    outcome === 'failed' ? `holds a session read for entry ${values?.seen}` : 'answers a session read',
  skipDuplicate: ({ outcome }) => `${outcome === 'done' ? 'skips' : 'executes'} a duplicate`,
  lostEntries: 'finds that a follower lost entries',
  ignoreMessage: 'ignores a message',
  refuseRequest: 'refuses a request',
};

const ACTIONS_ZH: Actions = {
  persistTerm: '持久化任期',
  persistVote: '持久化 votedFor',
  persistLog: '持久化日志',
  voteTerm: ({ outcome }) => (outcome === 'failed' ? '拒绝投票：任期过时' : '检查 Candidate 的任期'),
  voteOnce: ({ outcome }) => (outcome === 'failed' ? '拒绝投票：已投过票' : '检查是否已投票'),
  voteLog: ({ outcome }) => (outcome === 'failed' ? '拒绝投票：对方日志落后' : '检查 Candidate 的日志'),
  grantVote: ({ values }) => (values?.preVote ? '同意预投票' : '投出选票'),
  appendTerm: ({ outcome }) => (outcome === 'failed' ? '拒绝旧 Leader 的请求' : '检查 Leader 的任期'),
  consistencyCheck: ({ outcome }) => (outcome === 'failed' ? '拒绝日志条目' : '确认日志匹配'),
  truncate: '截断日志',
  appendNew: ({ values }) => (values?.appended ? `保存条目 ${values.matchIndex}` : '没有收到新条目'),
  followCommit: '跟进 Leader 的 commitIndex',
  apply: ({ values }) => `应用条目 ${values?.index}`,
  higherTerm: ({ outcome, values }) =>
    values?.role === 'leader' && outcome === 'done' ? `发现任期 ${values.term}，退位` : `更新到任期 ${values?.term}`,
  staleTerm: '忽略旧任期的消息',
  followLeader: '跟随 Leader',
  electionTimeout: '选举超时',
  randomTimeout: '选取选举超时',
  startElection: '发起选举',
  countVote: ({ values }) => (values?.granted ? '计入一张选票' : '计入一次拒绝'),
  winElection: ({ outcome, values }) => (outcome === 'failed' ? '放弃选举' : `赢得任期 ${values?.term}`),
  yieldToLeader: '承认 Leader，退出选举',
  heartbeat: '发送心跳',
  appendCommand: ({ values }) => `追加条目 ${values?.index}`,
  sendEntries: '发送日志条目',
  recordMatch: '记录 matchIndex',
  backUp: '回退 nextIndex',
  commitMajority: ({ outcome, values }) =>
    outcome === 'failed' ? `的条目 ${values?.index} 未达多数派` : `的条目 ${values?.index} 达到多数派`,
  commitOwnTerm: ({ outcome, values }) =>
    outcome === 'failed' ? '不提交旧任期的条目' : `检查条目 ${values?.index} 的任期`,
  advanceCommit: ({ values }) => `提交条目 ${values?.to}`,
  compact: '生成快照',
  sendSnapshot: '发送快照',
  snapshotTerm: ({ outcome }) => (outcome === 'failed' ? '拒绝旧 Leader 的快照' : '检查快照的任期'),
  snapshotIsNew: ({ outcome }) => (outcome === 'failed' ? '忽略过时的快照' : '确认快照较新'),
  snapshotChunk: '收到快照分块',
  installSnapshot: '安装快照',
  restore: '从快照恢复状态机',
  preVote: ({ outcome }) => (outcome === 'failed' ? '预投票失败' : outcome === 'passed' ? '通过预投票' : '发起预投票'),
  stickiness: ({ outcome }) => (outcome === 'failed' ? '拒绝投票：已有 Leader' : '不考虑是否已有 Leader'),
  checkQuorum: '失去多数派，退位',
  extraTimeout: '再等待一次超时',
  noOp: ({ values }) => (values ? '追加 no-op' : '不追加 no-op'),
  pipeline: '切换复制方式',
  configuration: ({ values }) => `启用${values?.joint ? '联合' : '新'}配置`,
  nonVoter: '不发起选举',
  catchUp: '确认 Learner 已追上',
  leaveCluster: '失去投票权，退位',
  transfer: ({ outcome }) => (outcome === 'failed' ? '中止移交' : '移交领导权'),
  timeoutNow: '收到 TimeoutNow',
  readOwnTerm: '暂缓读请求，等待首次提交',
  readLease: ({ outcome }) => (outcome === 'failed' ? '没有租约，不能直接读' : '凭租约响应读请求'),
  readMajority: '暂缓读请求，等待多数派',
  readIndex: ({ outcome, place }) =>
    place === 'readReply' ? '得到 readIndex' : outcome === 'off' ? '放行读请求' : '确认读请求',
  forwardRead: '询问 readIndex',
  readApplied: ({ outcome, values }) =>
    outcome === 'failed' ? `暂缓读请求，等待条目 ${values?.readIndex}` : '响应等待中的读请求',
  leaseEnds: '的租约到期',
  localRead: '响应本地读',
  sessionRead: ({ outcome, values }) => (outcome === 'failed' ? `暂缓会话读，等待条目 ${values?.seen}` : '响应会话读'),
  skipDuplicate: ({ outcome }) => `${outcome === 'done' ? '跳过' : '再次执行'}重复的命令`,
  lostEntries: '发现 Follower 丢失了条目',
  ignoreMessage: '忽略消息',
  refuseRequest: '拒绝请求',
};

/** What a server does in place of a rule, where its usual action would be untrue. By rule, and by the switch that is off. */
const CHANGED: { [R in RuleId]?: { [S in RuleName]?: Record<Language, string> } } = {
  persistTerm: { persistTerm: { en: 'keeps its term in memory only', zh: '不持久化任期' } },
  persistVote: {
    persistVote: { en: 'keeps its vote in memory only', zh: '不持久化 votedFor' },
    persistTerm: { en: 'keeps its vote in memory only', zh: '不持久化 votedFor' },
  },
  persistLog: { persistLog: { en: 'does not wait for its disk', zh: '不等待日志持久化' } },
  voteOnce: { honestNodes: { en: 'ignores any earlier vote', zh: '不检查是否已投票' } },
  voteLog: { electionRestriction: { en: 'does not check the candidate’s log', zh: '不检查 Candidate 的日志' } },
  consistencyCheck: { consistencyCheck: { en: 'does not check prevLogTerm', zh: '不检查 prevLogTerm' } },
  commitMajority: { majority: { en: 'commits without needing a majority', zh: '不要求多数派就提交' } },
  commitOwnTerm: { commitCurrentTermOnly: { en: 'does not check the entry’s term', zh: '不检查条目的任期' } },
  preVote: { preVote: { en: 'skips the pre-vote', zh: '跳过预投票' } },
  readMajority: { majority: { en: 'holds a read for heartbeat replies', zh: '暂缓读请求，等待心跳响应' } },
};

const labelIn =
  (actions: Actions, language: Language) =>
  (server: string, applied: Applied): string => {
    const { rule, outcome, changedBy } = applied;
    const changed = outcome === 'off' && changedBy ? CHANGED[rule]?.[changedBy]?.[language] : undefined;
    const action = (changed ?? actions[rule]) as string | ((applied: Applied) => string);
    return `${server} ${typeof action === 'string' ? action : action(applied)}`;
  };

const en = {
  label: labelIn(ACTIONS_EN, 'en'),
  list: 'Decisions',
  close: 'Close',
  pausedAt: (server: string, rule: string): string =>
    `Paused at ${server}: ${rule} Step out (${stepOutKey()}) leads to its line.`,
  stoppedAt: (server: string, rule: string): string => `The debugger stopped at ${server}: ${rule}`,
  withoutLine: (label: string, values: string, reason: string): string => `${label} (${values}). ${reason}`,
  openTools: 'With the developer tools open (F12, or Cmd+Option+I), Debug this stops in their debugger.',
  choose: 'Choose a decision to see its line of Rust.',
  nothingDecided: 'No rule of Raft has decided anything here, so there is no line to stop at.',
  noSubject: 'No line of Raft decided what this caption tells. These decisions came before it:',
};

const zh: typeof en = {
  label: labelIn(ACTIONS_ZH, 'zh'),
  list: '各节点的决策',
  close: '关闭',
  pausedAt: (server, rule) => `已暂停在 ${server}：${rule}跳出（${stepOutKey()}）即可到达对应的代码行。`,
  stoppedAt: (server, rule) => `调试器停在了 ${server}：${rule}`,
  withoutLine: (label, values, reason) => `${label}（${values}）。${reason}`,
  openTools: '打开开发者工具（F12，macOS 上为 Cmd+Option+I）后，“调试此事件”会在调试器中暂停。',
  choose: '选择一项决策，查看对应的 Rust 代码。',
  nothingDecided: '这里没有任何 Raft 规则起作用，因此没有可以停下的代码行。',
  noSubject: '这条说明所述的事不由 Raft 的代码决定。在它之前有以下决策：',
};

export type DecisionWords = typeof en;

export const decisionWords = (tag: string): DecisionWords => (tag.startsWith('zh') ? zh : en);
