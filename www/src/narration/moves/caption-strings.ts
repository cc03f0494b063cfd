// The sentences that differ in a caption, whose reader has not made the move and cannot make the next one.

import type { Language } from '../../util/language.js';
import { z } from '../phrases/chinese.js';
import type { en } from './strings.js';

const OUTCOMES = {
  confirmed: 'is confirmed',
  refused: 'is refused',
  mismatch: 'changes nothing',
  failed: 'fails',
  unanswered: 'gets no answer',
};
const OUTCOMES_ZH = {
  confirmed: '已确认',
  refused: '被拒绝',
  mismatch: '未作修改',
  failed: '失败',
  unanswered: '没有得到响应',
};

const STEP_DOWNS = {
  transfer: 'steps down for its successor',
  noReplies: 'has not heard from a majority, and steps down',
  noCommits: 'cannot get its entries stored on a majority, and steps down',
  notAVoter: 'is no longer a voter, and steps down',
  unknown: 'steps down',
};
const STEP_DOWNS_ZH: typeof STEP_DOWNS = {
  transfer: '退位，让位给继任者',
  noReplies: '收不到多数派的响应，主动退位',
  noCommits: '的日志迟迟未能复制到多数派，于是主动退位',
  notAVoter: '已不是投票成员，于是退位',
  unknown: '退位',
};

const POST_EN = {
  stillWaiting: 'The client is still waiting.',
  unanswered: (request: string) => `The client of ${request} is still waiting.`,
  readOf: (key: string) => `the read of ${key}`,
  cannotWin: (server: string, isPreVote: boolean) =>
    `${server} cannot reach a majority, so its ${isPreVote ? 'pre-vote' : 'election'} fails.`,
  sameLogs: (leader: string, servers: string, count: number) =>
    `${leader} leads, and ${servers} ${count === 1 ? 'has' : 'have'} the same log.`,
};

/** The sentences that only a post has. */
export const POST_WORDS: Record<Language, typeof POST_EN> = {
  en: POST_EN,
  zh: {
    stillWaiting: '客户端仍在等待响应。',
    unanswered: (request) => z`${request} 仍未得到响应。`,
    readOf: (key) => z`读取 ${key}`,
    cannotWin: (server, isPreVote) => z`${server} 联系不上多数派，${isPreVote ? 'PreVote 没有通过' : '选举失败'}。`,
    sameLogs: (leader, servers) => z`Leader 是 ${leader}，${servers} 的日志与它一致。`,
  },
};

export const CAPTION_WORDS: Record<Language, Partial<typeof en>> = {
  en: {
    crash: (server) => `${server} crashes.`,
    restart: (server) => `${server} restarts.`,
    pause: (server) => `${server} pauses.`,
    resume: (server) => `${server} resumes.`,
    timeout: (server) => `The election timer of ${server} runs out.`,
    transfer: (server) => `The leader is asked to hand over to ${server}.`,
    partition: (servers) => `A partition cuts off ${servers}.`,
    split: 'The network splits.',
    heal: 'The network heals.',
    snapshot: 'A snapshot is requested.',
    add: (server) => `The leader is asked to add ${server}.`,
    addLearner: (server) => `The leader is asked to add ${server} as a learner.`,
    promote: (server) => `The leader is asked to give ${server} a vote.`,
    remove: (server) => `The leader is asked to remove ${server}.`,
    demote: (server) => `The leader is asked to make ${server} a learner.`,
    change: (servers) => `The leader is asked to make ${servers} the voters.`,
    replace: (leaving, joining) => `The leader is asked to replace ${leaving} with ${joining}.`,
    write: (entry, answer) =>
      answer === 'waiting' ? `A client writes ${entry}.` : `The write ${entry} ${OUTCOMES[answer]}.`,
    read: (key, answer) =>
      answer === 'waiting' ? `A client reads ${key}.` : `The read of ${key} ${OUTCOMES[answer]}.`,
    readValue: (key, value) => `The read of ${key} returns ${value || 'no value'}.`,
    request: (command, answer) =>
      answer === 'waiting' ? `A client asks to ${command}.` : `The request to ${command} ${OUTCOMES[answer]}.`,
    stepsDown(server, cause, name) {
      if (cause.type !== 'higherTerm') return `${server} ${STEP_DOWNS[cause.type]}.`;
      return cause.elections > 1
        ? `${name(cause.from)} has raised its term in ${cause.elections} elections without a win, and that makes ${server} step down.`
        : `${server} learns of a higher term from ${name(cause.from)}, and steps down.`;
    },
    writeToBoth: 'Clients write to two servers.',
    readFromBoth: (key) => `Clients read ${key} from two servers.`,
  },
  zh: {
    crash: (server) => `${server} 宕机。`,
    restart: (server) => `${server} 重启。`,
    pause: (server) => `${server} 暂停。`,
    resume: (server) => `${server} 恢复运行。`,
    timeout: (server) => `${server} 选举超时。`,
    transfer: (server) => `管理员请求把领导权移交给 ${server}。`,
    partition: (servers) => `网络分区隔离了 ${servers}。`,
    split: '发生网络分区。',
    heal: '网络恢复。',
    snapshot: '管理员请求生成快照。',
    add: (server) => `管理员请求添加 ${server}。`,
    addLearner: (server) => `管理员请求把 ${server} 添加为 Learner。`,
    promote: (server) => `管理员请求把 ${server} 提升为投票成员。`,
    remove: (server) => `管理员请求移除 ${server}。`,
    demote: (server) => `管理员请求把 ${server} 降级为 Learner。`,
    change: (servers) => `管理员请求把投票成员改为 ${servers}。`,
    replace: (leaving, joining) => `管理员请求用 ${joining} 替换 ${leaving}。`,
    write: (entry, answer) =>
      answer === 'waiting' ? `客户端写入 ${entry}。` : `写入 ${entry} ${OUTCOMES_ZH[answer]}。`,
    read: (key, answer) => (answer === 'waiting' ? `客户端读取 ${key}。` : `读取 ${key} ${OUTCOMES_ZH[answer]}。`),
    request: (command, answer) =>
      answer === 'waiting' ? `客户端发出请求：${command}。` : `请求“${command}”${OUTCOMES_ZH[answer]}。`,
    stepsDown(server, cause, name) {
      if (cause.type !== 'higherTerm') return z`${server} ${STEP_DOWNS_ZH[cause.type]}。`;
      return cause.elections > 1
        ? z`${name(cause.from)} 发起了 ${cause.elections} 轮选举都没当选，任期却因此升高，迫使 ${server} 退位。`
        : z`${server} 从 ${name(cause.from)} 得知更高的任期，于是退位。`;
    },
    writeToBoth: '客户端分别向两个节点写入。',
    readFromBoth: (key) => `客户端分别从两个节点读取 ${key}。`,
  },
};
