// The sentences that differ in a caption, whose reader has not made the move and cannot make the next one.

import type { Language } from '../util/language.js';
import type { en } from './words.js';

const OUTCOMES = {
  confirmed: 'is confirmed',
  refused: 'is refused',
  overwritten: 'fails',
  unanswered: 'gets no answer',
};
const OUTCOMES_ZH = { confirmed: '已确认', refused: '被拒绝', overwritten: '失败', unanswered: '没有得到响应' };

export const STILL_WAITING: Record<Language, string> = {
  en: 'The client is still waiting.',
  zh: '客户端仍在等待响应。',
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
    remove: (server) => `The leader is asked to remove ${server}.`,
    demote: (server) => `The leader is asked to make ${server} a learner.`,
    change: (servers) => `The leader is asked to make ${servers} the voters.`,
    replace: (leaving, joining) => `The leader is asked to replace ${leaving} with ${joining}.`,
    write: (entry, answer) =>
      answer === 'waiting' ? `A client writes ${entry}.` : `The write ${entry} ${OUTCOMES[answer]}.`,
    read: (key, answer) =>
      answer === 'waiting' ? `A client reads ${key}.` : `The read of ${key} ${OUTCOMES[answer]}.`,
    readValue: (key, value) => `The read of ${key} returns ${value}.`,
    writeToBoth: 'Clients write to two servers.',
    readFromBoth: (key) => `Clients read ${key} from two servers.`,
    restartSome: () => '',
  },
  zh: {
    crash: (server) => `${server} 宕机。`,
    restart: (server) => `${server} 重启。`,
    pause: (server) => `${server} 暂停。`,
    resume: (server) => `${server} 恢复运行。`,
    timeout: (server) => `${server} 选举超时。`,
    transfer: (server) => `管理员请求把 Leader 交给 ${server}。`,
    partition: (servers) => `网络分区隔离了 ${servers}。`,
    split: '发生网络分区。',
    heal: '网络恢复。',
    snapshot: '管理员请求生成快照。',
    add: (server) => `管理员请求添加 ${server}。`,
    remove: (server) => `管理员请求移除 ${server}。`,
    demote: (server) => `管理员请求把 ${server} 降级为 Learner。`,
    change: (servers) => `管理员请求把投票成员改为 ${servers}。`,
    replace: (leaving, joining) => `管理员请求用 ${joining} 替换 ${leaving}。`,
    write: (entry, answer) =>
      answer === 'waiting' ? `客户端写入 ${entry}。` : `写入 ${entry} ${OUTCOMES_ZH[answer]}。`,
    read: (key, answer) => (answer === 'waiting' ? `客户端读取 ${key}。` : `读取 ${key} ${OUTCOMES_ZH[answer]}。`),
    writeToBoth: '客户端分别向两个节点写入。',
    readFromBoth: (key) => `客户端分别从两个节点读取 ${key}。`,
    restartSome: () => '',
  },
};
