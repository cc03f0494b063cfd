// The sentences about directed moves. Whoever stages a run knows terms and entries, so these name them.

import type { Tally } from '../../../model/reach/connectivity.js';
import { z } from '../strings.js';

const HALVES = { servers: 'servers', voters: 'voters', old: 'old voters', new: 'new voters' };
const HALVES_ZH = { servers: '节点', voters: '投票成员', old: '旧配置成员', new: '新配置成员' };

/** They are in the past tense once the run has gone on. */
export function english(isPast: boolean) {
  const verb = (present: string, past: string): string => (isPast ? past : present);
  const cannot = verb('cannot', 'could not');
  const is = verb('is', 'was');
  const has = (count: number): string => verb(count === 1 ? 'has' : 'have', 'had');
  return {
    wins: (server: string, term: number, voters: string, count: number) =>
      `${server} ${verb('wins', 'won')} term ${term}${count === 0 ? '' : ` with ${count === 1 ? 'a vote' : 'votes'} from ${voters}`}.`,
    takesOver: (leader: string, server: string, term: number) =>
      `${leader} ${verb('hands', 'handed')} over to ${server}, which ${verb('wins', 'won')} term ${term}.`,
    rivalWon: (rival: string) => `${rival} won an election first, which may have changed the logs.`,
    refusedBy: (voters: string, count: number) =>
      `Its request ${is} refused by ${voters}, whose ${count === 1 ? `log ${is}` : `logs ${verb('are', 'were')}`} newer.`,
    appendsNoOp: (server: string, index: number) =>
      `${server} ${verb('appends', 'appended')} a no-op as entry ${index}.`,
    cannotWin: (server: string, reason: string) => `${server} ${cannot} win: ${reason}.`,
    notElected: (server: string, reason: string) => `${server} ${is} not elected: ${reason}.`,
    alreadyLeads: (server: string) => `${server} ${is} already a leader.`,

    entries: (first: number, last: number) =>
      first === last ? `entry ${last}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`,
    replicates: (leader: string, entries: string, server: string) =>
      `${leader} ${verb('replicates', 'replicated')} ${entries} only to ${server}.`,
    keeps: (leader: string, entries: string) =>
      `${leader} ${verb('stores', 'stored')} ${entries}, but its messages to the others ${verb('are', 'were')} lost.`,
    copies: (index: number, term: number, { have, total, need, of }: Tally) =>
      `Entry ${index} of term ${term} ${is} on ${have} of ${total} ${HALVES[of]}${have < need ? ', too few to commit it' : ''}.`,
    olderTerm: (leader: string) => `${leader} ${cannot} commit an entry of an earlier term by counting its copies.`,
    notReplicated: (server: string, reason: string) => `${server} ${verb('does', 'did')} not catch up: ${reason}.`,
    nothingToReplicate: `There ${is} nothing to replicate.`,
    overwrites: (leader: string, index: number, term: number, servers: string, wasOnMajority: boolean) =>
      `${leader} has overwritten entry ${index} of term ${term} on ${servers}${wasOnMajority ? ', although a majority stored it' : ''}.`,

    tie: (candidates: string, votes: string, term: number) =>
      `The vote ${verb('splits', 'split')} ${votes} between ${candidates}, so nobody ${verb('wins', 'won')} term ${term}.`,
    noTie: (reason: string) => `The vote ${verb('does', 'did')} not split: ${reason}.`,

    reachesTooFew: ({ have, total, need, of }: Tally) =>
      `it ${verb('reaches', 'reached')} only ${have} of ${total} ${HALVES[of]}, and ${verb('needs', 'needed')} ${need}`,
    newerLogs: (voters: string, count: number) =>
      `${voters} ${has(count)} ${count === 1 ? 'a newer log' : 'newer logs'}`,
    loyal: (voters: string, count: number) =>
      `${voters} still ${verb(count === 1 ? 'hears' : 'hear', 'heard')} from a leader`,
    reasons: {
      down: `it ${is} not running`,
      notVoter: `it ${is} not a voter`,
      noMajority: `too few voters ${verb('reach', 'reached')} each other`,
      leaderAlive: `the cluster ${has(1)} a working leader`,
      lease: `an early timeout could ${verb('break', 'have broken')} a leader’s lease`,
      noLeader: `it ${verb('reaches', 'reached')} no leader`,
      held: `messages ${verb('are', 'were')} held, waiting to be delivered`,
      gaveUp: `the replies that it ${verb('needs', 'needed')} did not arrive in time`,
    },
    uneven: 'the votes could not be divided evenly',
  };
}

export const chinese: ReturnType<typeof english> = {
  wins: (server, term, voters, count) =>
    count === 0
      ? z`${server} 当选任期 ${term} 的 Leader。`
      : z`${server} 获得 ${voters} 的选票，当选任期 ${term} 的 Leader。`,
  takesOver: (leader, server, term) => z`${leader} 把 Leader 转移给 ${server}，后者在任期 ${term} 当选。`,
  rivalWon: (rival) => z`此前 ${rival} 抢先当选过，日志可能因此有变。`,
  refusedBy: (voters) => z`${voters} 的日志比它新，拒绝投票。`,
  appendsNoOp: (server, index) => z`${server} 追加一条 no-op，即条目 ${index}。`,
  cannotWin: (server, reason) => z`${server} 无法当选：${reason}。`,
  notElected: (server, reason) => z`${server} 没有当选：${reason}。`,
  alreadyLeads: (server) => z`${server} 已经是 Leader。`,

  entries: (first, last) => (first === last ? `条目 ${last}` : `条目 ${first}–${last}`),
  replicates: (leader, entries, server) => z`${leader} 只把${entries} 复制给了 ${server}。`,
  keeps: (leader, entries) => z`${leader} 保存了${entries}，但发给其他节点的消息都丢失了。`,
  copies: (index, term, { have, total, need, of }) =>
    `${total} 个${HALVES_ZH[of]}中有 ${have} 个存有任期 ${term} 的条目 ${index}${have < need ? '，不足以提交' : ''}。`,
  olderTerm: (leader) => z`${leader} 不能仅凭副本数就提交旧任期的条目。`,
  notReplicated: (server, reason) => z`${server} 没有追上日志：${reason}。`,
  nothingToReplicate: '没有需要复制的条目。',
  overwrites: (leader, index, term, servers, wasOnMajority) =>
    z`${leader} 覆盖了 ${servers} 上任期 ${term} 的条目 ${index}${wasOnMajority ? '，尽管它曾复制到多数派' : ''}。`,

  tie: (candidates, votes, term) => z`${candidates} 以 ${votes} 瓜分了选票，任期 ${term} 无人当选。`,
  noTie: (reason) => `没有出现选票瓜分：${reason}。`,

  reachesTooFew: ({ have, total, need, of }) =>
    `${total} 个${HALVES_ZH[of]}中它只能联系到 ${have} 个，而当选需要 ${need} 票`,
  newerLogs: (voters) => z`${voters} 的日志比它新`,
  loyal: (voters) => z`${voters} 仍能收到 Leader 的心跳`,
  reasons: {
    down: '它没有在运行',
    notVoter: '它不是投票成员',
    noMajority: '能互相通信的投票成员太少',
    leaderAlive: '集群已有正常工作的 Leader',
    lease: '提前超时可能破坏 Leader 的租约',
    noLeader: '它联系不上 Leader',
    held: '消息被扣留，正等待投递',
    gaveUp: '所需的响应没有及时到达',
  },
  uneven: '选票无法均分',
};
