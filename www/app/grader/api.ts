// The interface of a node, as the completion and the reference under each brief describe it.

import type { Context, Handler, Message, Stage, Text } from '../../../course/grader/types.js';

export interface Member extends Text {
  /** The parameter list of a function. */
  parameters?: string;
  /** The first stage that needs it. */
  stage: Stage;
}

export const HANDLERS: Record<Handler, Member> = {
  constructor: {
    parameters: 'ctx, saved',
    stage: 1 as Stage,
    en: 'The server starts. saved is the last value given to ctx.persist, or null.',
    zh: '节点启动。saved 是最近一次传给 ctx.persist 的值，没有则为 null。',
  },
  onMessage: { parameters: 'from, message', stage: 1, en: 'A message arrives.', zh: '收到一条消息。' },
  onTimer: { parameters: 'name', stage: 1, en: 'A timer fires.', zh: '定时器到期。' },
  onPropose: {
    parameters: 'command',
    stage: 2,
    en: 'A client sends a command. Only a leader accepts it.',
    zh: '客户端发来一条命令，只有 Leader 接受。',
  },
  onCompact: {
    parameters: 'index, data',
    stage: 4,
    en: 'data is the state up to the applied entry index.',
    zh: 'data 是状态机应用到条目 index 时的状态。',
  },
};

export const CONTEXT: Record<keyof Context, Member> = {
  id: { stage: 1, en: 'The number of this server, from 1.', zh: '本节点的编号，从 1 开始。' },
  peers: { stage: 1, en: 'The numbers of the other servers.', zh: '其他节点的编号。' },
  send: { parameters: 'to, message', stage: 1, en: 'Sends a copy of the message.', zh: '发送消息的副本。' },
  setTimer: {
    parameters: 'name, ms',
    stage: 1,
    en: 'Calls onTimer(name) once, after ms. Setting it again replaces it.',
    zh: 'ms 毫秒后调用一次 onTimer(name)。再次设置会替换原定时器。',
  },
  clearTimer: { parameters: 'name', stage: 1, en: 'Cancels a timer.', zh: '取消定时器。' },
  random: {
    parameters: '',
    stage: 1,
    en: 'A seeded number, at least 0 and below 1.',
    zh: '由种子决定的随机数，范围 [0, 1)。',
  },
  now: { parameters: '', stage: 1, en: 'The simulated time in milliseconds.', zh: '模拟时间，单位为毫秒。' },
  apply: {
    parameters: 'index, command',
    stage: 2,
    en: 'Applies a committed entry to the state machine.',
    zh: '把已提交的条目应用到状态机。',
  },
  persist: {
    parameters: 'state',
    stage: 3,
    en: 'Saves a copy of { currentTerm, votedFor, log }, and of snapshot from stage 4.',
    zh: '持久化 { currentTerm, votedFor, log } 的副本，从第 4 阶段起还包括 snapshot。',
  },
  restore: {
    parameters: 'index, data',
    stage: 4,
    en: 'Loads a snapshot into the state machine.',
    zh: '把快照载入状态机。',
  },
};

/** The fields that the tests read after each call. */
export const FIELDS: Record<string, Member> = {
  role: { stage: 1, en: "'follower', 'candidate' or 'leader'.", zh: "'follower'、'candidate' 或 'leader'。" },
  currentTerm: { stage: 1, en: 'The highest term that this server has seen.', zh: '本节点见过的最大任期。' },
  votedFor: { stage: 1, en: 'Who has its vote in this term, or null.', zh: '本任期把票投给了谁，未投票则为 null。' },
  log: {
    stage: 2,
    en: 'An array of { term, command }. log[0] is entry 1, or the first entry after the snapshot.',
    zh: '由 { term, command } 组成的数组。log[0] 是条目 1；有快照时是快照之后的第一个条目。',
  },
  commitIndex: { stage: 2, en: 'The highest index known to be committed.', zh: '已知已提交的最大索引。' },
  snapshot: { stage: 4, en: '{ index, term, data }', zh: '{ index, term, data }' },
};

/** Beside `type` and `term`. */
export const MESSAGES: Record<Message['type'], { stage: Stage; fields: string[] }> = {
  RequestVote: { stage: 1, fields: ['lastLogIndex', 'lastLogTerm'] },
  RequestVoteReply: { stage: 1, fields: ['voteGranted'] },
  AppendEntries: { stage: 1, fields: ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'] },
  AppendEntriesReply: { stage: 1, fields: ['success'] },
  InstallSnapshot: { stage: 4, fields: ['lastIncludedIndex', 'lastIncludedTerm', 'data'] },
  InstallSnapshotReply: { stage: 4, fields: [] },
};

export const parametersOf = ({ parameters }: Member): string => (parameters === undefined ? '' : `(${parameters})`);
