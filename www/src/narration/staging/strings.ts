// The sentences about staging moves. Whoever stages a run knows terms and entries, so these name them.

import type { Tally } from '../../analysis/reach/connectivity.js';
import { z } from '../phrases/chinese.js';
import { outOf, totalZh } from '../phrases/counts.js';
import { whyRefused } from '../phrases/votes.js';

const range = (first: number, last: number): string =>
  first === last ? `${last}` : `${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
const entriesZh = (first: number, last: number): string => (first === last ? `条目 ${last}` : `条目 ${first}–${last}`);

/** They are in the past tense once the run has gone on. */
export function english(isPast: boolean) {
  const verb = (present: string, past: string): string => (isPast ? past : present);
  const cannot = verb('cannot', 'could not');
  const is = verb('is', 'was');
  const has = (count: number): string => verb(count === 1 ? 'has' : 'have', 'had');
  const are = verb('are', 'were');
  const betterLogs = (voters: string, count: number): string =>
    whyRefused.en({ why: 'logBehind', voters, count, isPast });
  return {
    wins: (server: string, term: number, voters: string, count: number) =>
      `${server} ${verb('wins', 'won')} term ${term}${count === 0 ? '' : ` with ${count === 1 ? 'a vote' : 'votes'} from ${voters}`}.`,
    takesOver: (leader: string, server: string, term: number) =>
      `${leader} ${verb('hands', 'handed')} over to ${server}, which ${verb('wins', 'won')} term ${term}.`,
    rivalWon: (rival: string) => `${rival} won an election first, which may have changed the logs.`,
    winsDespite: (voters: string, count: number) =>
      `It ${verb('wins', 'won')} although ${betterLogs(voters, count)} and ${verb(count === 1 ? 'refuses' : 'refuse', 'refused')} to vote for it.`,
    appendsNoOp: (server: string, index: number) =>
      `${server} ${verb('appends', 'appended')} a no-op as entry ${index}.`,
    cannotWin: (server: string, reason: string) => `${server} ${cannot} win: ${reason}.`,
    notElected: (server: string, reason: string) => `${server} ${is} not elected: ${reason}.`,
    alreadyLeads: (server: string) => `${server} ${is} already a leader.`,

    entries: (first: number, last: number) => `${first === last ? 'entry' : 'entries'} ${range(first, last)}`,
    replicates: (leader: string, entries: string, server: string) =>
      `${leader} ${verb('replicates', 'replicated')} ${entries} to ${server}.`,
    replicatesOnly: (leader: string, entries: string, server: string) =>
      `${leader} ${verb('replicates', 'replicated')} ${entries} only to ${server}.`,
    stores: (leader: string, entries: string) => `${leader} ${verb('stores', 'stored')} ${entries}.`,
    keeps: (leader: string, entries: string, receivers: string) =>
      `${leader} ${verb('stores', 'stored')} ${entries}, but its messages to ${receivers} ${are} lost.`,
    others: 'the others',
    copies: (first: number, last: number, term: number, { have, total, need, of }: Tally) => {
      const [noun, be, them] = first === last ? ['Entry', is, 'it'] : ['Entries', are, 'them'];
      return `${noun} ${range(first, last)} of term ${term} ${be} on ${outOf(have, { total, of })}${have < need ? `, too few to commit ${them}` : ''}.`;
    },
    olderTerm: (leader: string) => `${leader} ${cannot} commit an entry of an earlier term by counting its copies.`,
    notReplicated: (server: string, reason: string) => `${server} ${verb('does', 'did')} not catch up: ${reason}.`,
    notPersisted: (server: string, entries: string, writing: string) =>
      `${server} ${has(1)} ${entries}, but ${writing}.`,
    it: 'it',
    theLeader: (leader: string) => `the leader, ${leader},`,
    deposed: (leader: string) => `Replication ${verb('stops', 'stopped')}: ${leader} ${is} no longer the leader.`,
    nothingToReplicate: `There ${is} nothing to replicate.`,

    tie: (candidates: string, votes: string, term: number) =>
      `The vote ${verb('splits', 'split')} ${votes} between ${candidates}, so nobody ${verb('wins', 'won')} term ${term}.`,
    noTie: (reason: string) => `The vote ${verb('does', 'did')} not split: ${reason}.`,
    undecided: (reason: string) => `The election ${is} not over yet: ${reason}.`,

    reachesTooFew: ({ have, total, need, of }: Tally) =>
      `it ${verb('reaches', 'reached')} only ${outOf(have, { total, of })}, and ${verb('needs', 'needed')} ${need}`,
    betterLogs,
    loyal: (voters: string, count: number) => whyRefused.en({ why: 'heardLeader', voters, count, isPast }),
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
    writing: (servers: string, count: number) => `${servers} ${count === 1 ? is : are} still writing to disk`,
    entriesLate: 'the entries did not reach it in time',
    votesLate: `votes or vote requests ${are} still in flight`,
    winner: (server: string, term: number) => `${server} ${verb('wins', 'won')} term ${term}`,
    needsNoMajority: `a candidate ${verb('needs', 'needed')} no majority to win`,
    onlyCandidate: (server: string, term: number) => `${server} ${is} the only candidate in term ${term}`,
    noCandidate: `no server ${verb('becomes', 'became')} a candidate in a new term`,
  };
}

export const chinese: ReturnType<typeof english> = {
  wins: (server, term, voters, count) =>
    count === 0
      ? z`${server} 当选任期 ${term} 的 Leader。`
      : z`${server} 获得 ${voters} 的选票，当选任期 ${term} 的 Leader。`,
  takesOver: (leader, server, term) => z`${leader} 把领导权移交给 ${server}，后者在任期 ${term} 当选。`,
  rivalWon: (rival) => z`此前 ${rival} 抢先当选过，日志可能因此有变。`,
  winsDespite: (voters) => z`虽然 ${whyRefused.zh({ why: 'logBehind', voters })}而拒绝投票，它仍获得了足够的选票。`,
  appendsNoOp: (server, index) => z`${server} 追加一条 no-op，即条目 ${index}。`,
  cannotWin: (server, reason) => z`${server} 无法当选：${reason}。`,
  notElected: (server, reason) => z`${server} 没有当选：${reason}。`,
  alreadyLeads: (server) => z`${server} 已经是 Leader。`,

  entries: entriesZh,
  replicates: (leader, entries, server) => z`${leader} 把${entries} 复制给了 ${server}。`,
  replicatesOnly: (leader, entries, server) => z`${leader} 只把${entries} 复制给了 ${server}。`,
  stores: (leader, entries) => z`${leader} 保存了${entries}。`,
  keeps: (leader, entries, receivers) => z`${leader} 保存了${entries}，但发给 ${receivers} 的消息都丢失了。`,
  others: '其他节点',
  copies: (first, last, term, { have, total, need, of }) =>
    `${totalZh({ total, of })}中有 ${have} 个存有任期 ${term} 的${entriesZh(first, last)}${have < need ? '，不足以提交' : ''}。`,
  olderTerm: (leader) => z`${leader} 不能仅凭副本数就提交旧任期的条目。`,
  notReplicated: (server, reason) => z`${server} 没有追上日志：${reason}。`,
  notPersisted: (server, entries, writing) => z`${server} 已有${entries}，但 ${writing}。`,
  it: '它',
  theLeader: (leader) => `Leader ${leader}`,
  deposed: (leader) => z`复制中止：${leader} 已不再是 Leader。`,
  nothingToReplicate: '没有需要复制的条目。',

  tie: (candidates, votes, term) => z`${candidates} 以 ${votes} 瓜分了选票，任期 ${term} 无人当选。`,
  noTie: (reason) => `没有出现选票瓜分：${reason}。`,
  undecided: (reason) => `选举尚未结束：${reason}。`,

  reachesTooFew: ({ have, total, need, of }) =>
    `${totalZh({ total, of })}中它只能联系到 ${have} 个，而当选需要 ${need} 票`,
  betterLogs: (voters) => whyRefused.zh({ why: 'logBehind', voters }),
  loyal: (voters) => whyRefused.zh({ why: 'heardLeader', voters }),
  reasons: {
    down: '它没有在运行',
    notVoter: '它不是投票成员',
    noMajority: '能互相通信的投票成员太少',
    leaderAlive: '集群已有正常工作的 Leader',
    lease: '提前超时可能破坏 Leader 的租约',
    noLeader: '它联系不上 Leader',
    held: '消息已暂扣，正等待投递',
    gaveUp: '所需的响应没有及时到达',
  },
  writing: (servers) => z`${servers} 仍在写盘`,
  entriesLate: '条目没有及时送达',
  votesLate: '还有投票请求或选票在途中',
  winner: (server, term) => z`${server} 当选了任期 ${term} 的 Leader`,
  needsNoMajority: 'Candidate 无需多数派的选票就能当选',
  onlyCandidate: (server, term) => z`任期 ${term} 只有 ${server} 一个 Candidate`,
  noCandidate: '没有节点在新任期成为 Candidate',
};
