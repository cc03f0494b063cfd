// The sentences that differ in a caption, whose reader has not made the move and cannot make the next one.

import type { en } from '../../narration/moves/strings.js';
import { z } from '../../narration/phrases/chinese.js';
import { copies, NOUNS, spellOut, totalZh } from '../../narration/phrases/counts.js';
import type { Language } from '../../util/language.js';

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

export const CAPTION_WORDS: Record<Language, Partial<typeof en>> = {
  en: {
    crash: (server) => `${server} crashes.`,
    restart: (server) => `${server} restarts.`,
    pause: (server) => `${server} pauses.`,
    resume: (server) => `${server} resumes.`,
    wipe: (server) => `An operator stops ${server} and wipes its disk.`,
    force: (servers, count, isAtSnapshot) =>
      `An operator stops ${servers} and forces a recovery${isAtSnapshot ? ' from the last snapshot' : ''}, with ${count === 1 ? 'it as the only voter' : 'them as the only voters'}.`,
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
    stepsDown(server, cause, name) {
      if (cause.type !== 'higherTerm') return `${server} ${STEP_DOWNS[cause.type]}.`;
      return cause.elections > 1
        ? `${name(cause.from)} has raised its term in ${cause.elections} elections without a win, and that makes ${server} step down.`
        : `${server} learns of a higher term from ${name(cause.from)}, and steps down.`;
    },
    copies: (tally) =>
      tally.have === tally.total && tally.total > 2
        ? `All ${spellOut(tally.total)} ${NOUNS[tally.of]}s have a copy.`
        : copies.en(tally),
    hadNoLeader: 'No leader was running.',
    sendsSnapshot: (server, leader) =>
      `${leader} has compacted entries that ${server} has not confirmed, so it sends its snapshot.`,
    // These follow the sentence about the win.
    newLeaderWith: (server, entry) => `${server}’s log has the confirmed write ${entry}.`,
    newLeaderAfterDelete: (server, key) => `${server}’s log has the confirmed deletion of ${key}.`,
    newLeaderWithout: (server, entries, count) =>
      `${server} lacks ${count === 1 ? 'a confirmed write' : 'confirmed writes'}: ${entries}.`,
    unreached: (servers, leader) => `${leader} cannot reach ${servers}.`,
    tookEffect: (entries) => `The cluster has committed ${entries} after all, although no client was told.`,
  },
  zh: {
    crash: (server) => `${server} 宕机。`,
    restart: (server) => `${server} 重启。`,
    pause: (server) => `${server} 暂停。`,
    resume: (server) => `${server} 恢复运行。`,
    wipe: (server) => z`管理员停止 ${server}，并清空它的磁盘。`,
    force: (servers, _, isAtSnapshot) =>
      z`管理员停止 ${servers} 并${isAtSnapshot ? '从最近的快照' : ''}强制恢复，投票成员只剩 ${servers}。`,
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
    stepsDown(server, cause, name) {
      if (cause.type !== 'higherTerm') return z`${server} ${STEP_DOWNS_ZH[cause.type]}。`;
      return cause.elections > 1
        ? z`${name(cause.from)} 发起了 ${cause.elections} 轮选举都没当选，任期却因此升高，迫使 ${server} 退位。`
        : z`${server} 从 ${name(cause.from)} 得知更高的任期，于是退位。`;
    },
    copies: (tally) =>
      tally.have === tally.total && tally.total > 2 ? `${totalZh(tally)}都保存了副本。` : copies.zh(tally),
    hadNoLeader: '当时没有正在运行的 Leader。',
    sendsSnapshot: (server, leader) => z`${server} 尚未确认的条目已被压缩，所以 ${leader} 改发快照。`,
    newLeaderWith: (server, entry) => z`已确认的写入 ${entry} 就在 ${server} 的日志里。`,
    newLeaderAfterDelete: (server, key) => z`对 ${key} 的删除已经确认，也在 ${server} 的日志里。`,
    newLeaderWithout: (server, entries) => z`${server} 缺少已确认的写入：${entries}。`,
    unreached: (servers, leader) => z`${servers} 收不到 ${leader} 的消息。`,
    tookEffect: (entries) => z`${entries} 最终还是提交了，只是客户端没有得到响应。`,
  },
};
