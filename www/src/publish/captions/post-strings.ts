// The sentences that only a post has. Its reader sees terms and entries in the figure, so they name them. No figure loads this file.

import type { RequestWait } from '../../analysis/diagnosis/request.js';
import type { LostElectionCause, Reply } from '../../analysis/milestones/index.js';
import type { Tally } from '../../analysis/reach/connectivity.js';
import { isRefusal } from '../../narration/moves/strings.js';
import { z } from '../../narration/phrases/chinese.js';
import { asSubject, list, NOUNS, outOf, spellOut, totalZh } from '../../narration/phrases/counts.js';
import { type OverwriteText, overwritten } from '../../narration/phrases/logs.js';
import { whyRefused } from '../../narration/phrases/votes.js';
import { capitalize } from '../../util/capitalize.js';
import type { Language } from '../../util/language.js';
import { shownValue } from '../../util/shown-value.js';

/** Why a server starts an election. */
export type Timeout =
  | { type: 'forced' | 'again' | 'noLeader' }
  | { type: 'noHeartbeat'; leader: string }
  | { type: 'transfer'; leader: string };

/** One request, or a series of like ones. */
export type Requests = { count: number; isRetry?: boolean } & (
  | { kind: 'write'; entries: string[] }
  | { kind: 'read'; key: string }
  | { kind: 'other'; command: string }
);

export type Writes = Extract<Requests, { kind: 'write' }>;

/** One of several leaders. It has no age if another one leads the same term. */
export interface Target {
  server: string;
  age: 'old' | 'new' | undefined;
}

export type WaitCause = RequestWait<string>;

interface Leads {
  leader: string;
  term: number;
  /** It has led throughout the post. */
  isStill: boolean;
}

interface StatusChange {
  type: 'crash' | 'restart' | 'pause' | 'resume';
  servers: string;
  count: number;
}

type Servers = { names: string; count: number } | undefined;

interface MembershipChange {
  added: Servers;
  removed: Servers;
  demoted: Servers;
  hasCaughtUp: boolean;
  wasJoint: boolean;
}

/** `voters` have refused a candidate's request. */
interface Refusal<Why> {
  candidate: string;
  isPreVote: boolean;
  why: Why;
  voters: string;
  count: number;
}

interface OverwrittenWrites {
  leader: string;
  servers: string;
  writes: string;
  count: number;
  wasOnMajority: boolean;
  isUncommitted: boolean;
  hasFailed: boolean;
}

/** A longer series is named by its first and its last write. */
const MAX_LISTED = 3;

const by = (count: number, one: string, many: string): string => (count === 1 ? one : many);
const some = (tally: Tally): string => outOf(tally.have, tally);
const all = ({ total, of }: Tally): string => `${total === 2 ? 'both' : `all ${spellOut(total)}`} ${NOUNS[of]}s`;
const isMajority = ({ have, total }: Tally): boolean => 2 * have > total;
const leads = ({ leader, term, isStill }: Leads): string => `${leader} ${isStill ? 'still ' : ''}leads in term ${term}`;

function requests(what: Requests): string {
  const { count } = what;
  if (what.isRetry) return `The retry of ${retried(what)}`;
  if (what.kind === 'other') return `The request to ${what.command}`;
  if (what.kind === 'read')
    return `${count === 1 ? 'The read' : capitalize(`${spellOut(count)} reads`)} of ${what.key}`;
  if (count <= MAX_LISTED) return `The ${by(count, 'write', 'writes')} ${list(what.entries)}`;
  return `${capitalize(`${spellOut(count)} writes`)}, from ${what.entries[0]} to ${what.entries.at(-1)},`;
}

const retried = (what: Requests): string => requests({ ...what, isRetry: false }).replace(/^The/, 'the');

function because(cause: WaitCause): string {
  if (cause.type === 'noLeader') return 'there is no leader';
  if (cause.type === 'tooFewCopies') return `only ${some(cause.tally)} ${by(cause.tally.have, 'has', 'have')} a copy`;
  if (cause.type === 'noQuorum') return `${cause.server} reaches only ${some(cause.tally)}`;
  return `${cause.server} ${
    {
      down: 'is down',
      paused: 'is paused',
      deposed: 'is no longer the leader',
      notApplied: 'has not yet applied all that is committed',
      behindClient: 'has not applied all the entries that this client has already seen',
      unconfirmed: 'must first check with a majority that it still leads',
      tooFewReplies: 'has not yet received acknowledgements from a majority',
    }[cause.type]
  }`;
}

const en = {
  space: ' ',
  leadsCluster: (leader: string, servers: number, term: number) =>
    servers === 1
      ? `${leader} is the only server, and leads in term ${term}.`
      : `${leader} leads a cluster of ${spellOut(servers)} servers in term ${term}.`,
  leadsAndReaches: (who: Leads, tally: Tally) =>
    tally.total === 1
      ? `${leads(who)}.`
      : `${leads(who)}, and reaches ${tally.have === tally.total ? all(tally) : some(tally)}.`,
  leadsEqualLogs: (who: Leads, tally: Tally) => `${leads(who)}, and ${all(tally)} now have the same log.`,
  leadsAtTimes: (leader: string) => `${leader} leads, but reaches enough servers only while a flapping link is up.`,
  noNewLeader: 'There is no new leader yet.',
  noRunningLeader: 'No leader is running.',
  stillLoses: (rate?: string) => `The network still loses ${rate ?? 'some'} of its messages.`,
  unavailable: 'The cluster is unavailable.',
  down: (servers: string, count: number) => `${asSubject(servers, count)} ${by(count, 'is', 'are')} down.`,
  paused: (servers: string, count: number) => `${asSubject(servers, count)} ${by(count, 'is', 'are')} paused.`,
  candidates: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'is asking', 'are asking')} for votes.`,
  cutOffCandidates: (servers: string, count: number, leader: string, term: number) =>
    `${asSubject(servers, count)} ${by(count, 'is', 'are')} still cut off from ${leader}, and ${by(count, 'is a candidate in', 'are candidates, up to')} term ${term}.`,
  linksStillCut: (links: string[]) =>
    `The ${by(links.length, 'link', 'links')} ${list(links)} ${by(links.length, 'is', 'are')} cut.`,
  lackEntries: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'lacks', 'lack')} committed entries.`,
  wasUnsafe: 'This run has broken a guarantee of Raft.',
  captionsEnd: 'The captions end here, but the run goes on.',

  statusChanges(changes: StatusChange[]) {
    const clauses = changes.map(
      ({ type, servers, count }, i) =>
        `${i === 0 ? asSubject(servers, count) : servers} ${by(count, type === 'crash' ? 'crashes' : `${type}s`, type)}`,
    );
    return `${clauses.join(', and ')}.`;
  },
  wiped: (servers: string) => `An operator stops ${servers}, and wipes their disks.`,
  linksCut: (links: string[]) => `The links ${list(links)} are cut.`,
  linksReconnected: (links: string[]) => `The links ${list(links)} are reconnected.`,
  dropped: (count: number, from: string, to: string) =>
    `${capitalize(`${spellOut(count)} messages`)} from ${from} to ${to} are dropped.`,
  clockJumps: (server: string, time: string) => `${server}’s clock jumps forward by ${time}.`,
  jumpDeposes: (leader: string) => `The jump makes ${leader} step down.`,
  leaderLost: 'The cluster has lost its leader.',
  keepsQuorum: (leader: string, tally: Tally) =>
    `The leader, ${leader}, still reaches ${some(tally)}, which is ${isMajority(tally) ? 'a majority' : 'enough'}.`,
  inMinority: (leader: string) => `The leader, ${leader}, is in the minority, so it cannot commit.`,
  losesQuorum: (leader: string, tally: Tally) =>
    `The leader, ${leader}, reaches only ${some(tally)}, so it cannot commit.`,

  starts(server: string, timeout: Timeout, term: number, { isPreVote }: { isPreVote: boolean }) {
    const election = isPreVote ? 'asks for pre-votes' : `starts an election for term ${term}`;
    if (timeout.type === 'transfer') return `${timeout.leader} hands over to ${server}, which ${election}.`;
    if (timeout.type === 'noHeartbeat')
      return `${server} hears no heartbeat from ${timeout.leader}, times out, and ${election}.`;
    const cause = { forced: 'times out early', again: 'times out again', noLeader: 'hears from no leader, times out' };
    return `${server} ${cause[timeout.type]}, and ${election}.`;
  },
  /** The subject of a sentence about a win. */
  timesOutAnd: (server: string, { type }: Timeout) =>
    `${server} ${type === 'again' ? 'times out again' : type === 'noHeartbeat' ? 'hears no heartbeat, times out' : 'times out'}, and`,
  splitVote: (servers: string, count: number, term: number) =>
    `${asSubject(servers, count)} are candidates at once and split the vote, so nobody wins term ${term}.`,
  joinSplitVote: (servers: string, count: number, term: number) =>
    `${asSubject(servers, count)} ${by(count, 'times', 'time')} out too. The vote splits, so nobody wins term ${term}.`,
  cannotWin: (tally: Tally) => `It cannot win, because it reaches only ${some(tally)}.`,
  refuseVote({
    candidate,
    isPreVote,
    why,
    voters,
    count,
  }: Refusal<'logBehind' | 'leaderAlive' | 'heardLeader' | 'isLeader'>) {
    const verb = why === 'logBehind' || isPreVote ? 'refuse' : 'ignore';
    return `${whyRefused.en({ why, voters: asSubject(voters, count), count })}, so ${by(count, `it ${verb}s`, `they ${verb}`)} ${candidate}’s ${isPreVote ? 'pre-vote' : 'vote'} request.`;
  },
  loses({ candidate, isPreVote, why, voters, count }: Refusal<LostElectionCause>) {
    const own = {
      noReplies: 'it gets no reply',
      tooFewVotes: 'it gets too few votes',
      laterTerm: 'it learns of a later term',
    };
    const cause = isRefusal(why) ? whyRefused.en({ why, voters, count }) : own[why];
    return `${candidate} loses its ${isPreVote ? 'pre-vote' : 'election'}, because ${cause}.`;
  },
  removedCampaigns: (server: string) =>
    `${server} does not know that it was removed. It gets no more heartbeats, so it asks for votes.`,
  transferAborted: (leader: string) => `${leader} aborts the handover.`,
  moreElections: 'More elections follow.',

  asks(what: Requests, target: Target | undefined) {
    const { count } = what;
    const server = target && (target.age ? `the ${target.age} leader, ${target.server}` : target.server);
    if (what.isRetry) return `A client retries ${retried(what)}${server ? ` at ${server}` : ''}.`;
    if (what.kind === 'other')
      return `A client asks ${server ? `${server}${target?.age ? ',' : ''} ` : ''}to ${what.command}.`;
    const who = by(count, 'A client', 'Clients');
    if (what.kind === 'read')
      return `${who} ${by(count, 'reads', 'read')} ${what.key}${count > 2 ? ` ${spellOut(count)} times` : by(count, '', ' twice')}${server ? ` from ${server}` : ''}.`;
    const to = server ? ` to ${server}` : '';
    if (count <= MAX_LISTED) return `${who} ${by(count, 'writes', 'write')} ${list(what.entries)}${to}.`;
    return `Clients send ${spellOut(count)} writes${to}, from ${what.entries[0]} to ${what.entries.at(-1)}.`;
  },
  /** This sentence follows that of `asks`. */
  mustWait: ({ kind, count }: Requests, cause: WaitCause) =>
    `The ${kind === 'other' ? 'request' : kind}${count > 1 ? 's' : ''} must wait, because ${because(cause)}.`,
  waits: (what: Requests, cause: WaitCause | undefined, { isStill }: { isStill: boolean }) =>
    `${requests(what)} ${by(what.count, 'is', 'are')} ${isStill ? 'still ' : ''}waiting${cause ? `, because ${because(cause)}` : ''}.`,
  answered(what: Requests, answer: Reply['answer'], value: string | null) {
    const { count } = what;
    if (what.kind === 'read' && answer === 'confirmed')
      return `${requests(what)} ${by(count, 'returns', 'return')} ${value === null ? 'no value' : shownValue(value)}.`;
    const outcomes = {
      confirmed: by(count, 'is confirmed', 'are confirmed'),
      refused: by(count, 'is refused', 'are refused'),
      mismatch: 'changes nothing',
      failed: by(count, 'fails', 'fail'),
      unanswered: by(count, 'gets no answer', 'get no answer'),
    };
    return `${requests(what)} ${outcomes[answer]}.`;
  },
  replicates: (leader: string, { count, entries }: Writes) =>
    count <= MAX_LISTED
      ? `${leader} replicates and confirms the ${by(count, 'write', 'writes')} ${list(entries)}.`
      : `${leader} replicates and confirms ${spellOut(count)} writes, from ${entries[0]} to ${entries.at(-1)}.`,
  haveAll: (tally: Tally) =>
    tally.total === 1
      ? ''
      : `${tally.have === tally.total ? capitalize(all(tally)) : some(tally)} ${by(tally.have, 'has', 'have')} them.`,
  mayTakeEffect: 'They may still take effect.',

  overwritesEntry: ({ leader, index, term, servers, wasOnMajority }: OverwriteText) =>
    `${leader} overwrites entry ${index} of term ${term} on ${servers}${wasOnMajority ? ', although a majority stored it' : ''}.`,
  whyOverwritten: (leader: string, { isUncommitted }: { isUncommitted: boolean }) =>
    isUncommitted
      ? `${leader} does not have that entry, and no leader had committed it.`
      : `${leader} does not have that entry.`,
  overwritesWrites({ leader, servers, writes, count, wasOnMajority, isUncommitted, hasFailed }: OverwrittenWrites) {
    const state = [wasOnMajority && 'on a majority', isUncommitted && `${hasFailed ? 'never' : 'not'} committed`]
      .filter(Boolean)
      .join(', but ');
    const fate = [state && `${by(count, 'was', 'were')} ${state}`, hasFailed && by(count, 'fails', 'fail')]
      .filter(Boolean)
      .join(', and ');
    return [
      `${leader} overwrites ${writes} on ${servers}, because its own log does not have ${by(count, 'that entry', 'those entries')}.`,
      fate && `The ${by(count, 'write', 'writes')} ${fate}.`,
    ];
  },
  compact: (servers: string, count: number, index: number | undefined) =>
    `${asSubject(servers, count)} ${by(count, 'compacts its log', 'compact their logs')}: a snapshot replaces ${index === undefined ? 'the applied entries' : index === 1 ? 'entry 1' : `the entries up to ${index}`}.`,
  startsRestore: (server: string, index: number) =>
    `${server} starts to restore the snapshot, which covers the log up to entry ${index}.`,
  endsRestore: (server: string, index: number) => `${server} has restored the snapshot up to entry ${index}.`,
  installs: (server: string, index: number) =>
    `${server} installs the snapshot, which covers the log up to entry ${index}.`,
  sendsAgain: (leader: string, index: number) => `${leader} sends entry ${index} again, to the servers that lack it.`,
  commits: (leader: string, index: number) => `${leader} now has enough acknowledgements, and commits entry ${index}.`,
  catchUp: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'gets the entries that it', 'get the entries that they')} missed.`,

  areLearners: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'is a learner, and does', 'are learners, and do')} not vote.`,
  joinAsLearners: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'joins as a learner, and does', 'join as learners, and do')} not vote yet.`,
  jointBegins: (outgoing: string[], incoming: string[]) =>
    `Joint consensus begins. Every decision now needs a majority of the old voters (${list(outgoing)}) and a majority of the new ones (${list(incoming)}).`,
  changed({ added, removed, demoted, hasCaughtUp, wasJoint }: MembershipChange) {
    const clauses = [
      added && removed && `${added.names} ${by(added.count, 'replaces', 'replace')} ${removed.names}`,
      added &&
        !removed &&
        `${added.names} ${hasCaughtUp ? by(added.count, 'has caught up, and ', 'have caught up, and ') : ''}${by(added.count, 'becomes a voter', 'become voters')}`,
      removed && !added && `${removed.names} ${by(removed.count, 'is', 'are')} removed from the cluster`,
      demoted && `${demoted.names} ${by(demoted.count, 'becomes a learner', 'become learners')}`,
    ]
      .filter(Boolean)
      .join(', and ');
    if (wasJoint) return `The new configuration is committed, which ends joint consensus${clauses && `: ${clauses}`}.`;
    return clauses ? `${clauses}.` : 'The new configuration is committed.';
  },
  countsAtOnce: 'The new configuration takes effect as soon as it is appended.',
  changeLost: (leader: string) => `The membership change that ${leader} appended is lost.`,
  commitsOther: (index: number) => `A different entry is committed at index ${index}.`,
  stillVote: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${by(count, 'is still a voter', 'are still voters')}.`,
  quorumNow: ({ need, total }: Tally) =>
    total === 1 ? 'One voter is left.' : `A commit now needs ${need} of ${total} voters.`,
};

export type PostWords = typeof en;

const outOfZh = (tally: Tally): string => `${totalZh(tally)}中的 ${tally.have} 个`;
const leadsZh = ({ leader, term, isStill }: Leads): string =>
  z`${leader} ${isStill ? '仍' : ''}是任期 ${term} 的 Leader`;

function requestsZh(what: Requests): string {
  const { count } = what;
  if (what.isRetry) return z`${requestsZh({ ...what, isRetry: false })} 的重试`;
  if (what.kind === 'other') return `请求“${what.command}”`;
  if (what.kind === 'read') return count === 1 ? z`对 ${what.key} 的读取` : z`对 ${what.key} 的 ${count} 次读取`;
  if (count <= MAX_LISTED) return z`写入 ${what.entries.join('、')}`;
  return z`从 ${what.entries[0] ?? ''} 到 ${what.entries.at(-1) ?? ''} 的 ${count} 次写入`;
}

function becauseZh(cause: WaitCause): string {
  if (cause.type === 'noLeader') return '没有 Leader';
  if (cause.type === 'tooFewCopies') return `${totalZh(cause.tally)}中只有 ${cause.tally.have} 个保存了副本`;
  if (cause.type === 'noQuorum') return z`${cause.server} 仅能连通 ${outOfZh(cause.tally)}`;
  return z`${cause.server} ${
    {
      down: '已宕机',
      paused: '处于暂停状态',
      deposed: '已不是 Leader',
      notApplied: '还没应用完已提交的条目',
      behindClient: '还没应用完这个客户端已经见过的条目',
      unconfirmed: '要先向多数派核实自己仍是 Leader',
      tooFewReplies: '还没收到多数派的确认',
    }[cause.type]
  }`;
}

const zh: PostWords = {
  space: '',
  leadsCluster: (leader, servers, term) => z`集群有 ${servers} 个节点，${leader} 是任期 ${term} 的 Leader。`,
  leadsAndReaches: (who, tally) =>
    tally.total === 1
      ? `${leadsZh(who)}。`
      : `${leadsZh(who)}，能连通${tally.have === tally.total ? `全部 ${totalZh(tally)}` : ` ${outOfZh(tally)}`}。`,
  leadsEqualLogs: (who, tally) => `${leadsZh(who)}，${totalZh(tally)}的日志现已一致。`,
  leadsAtTimes: (leader) => z`${leader} 是 Leader，但只有抖动的链路连通时，才能联系到足够的节点。`,
  noNewLeader: '目前还没有新的 Leader。',
  noRunningLeader: '目前没有正在运行的 Leader。',
  stillLoses: (rate) => (rate ? `网络的丢包率仍为 ${rate}。` : '网络仍在丢包。'),
  unavailable: '集群不可用。',
  down: (servers) => z`${servers} 处于宕机状态。`,
  paused: (servers) => z`${servers} 处于暂停状态。`,
  candidates: (servers) => z`${servers} 正在请求投票。`,
  cutOffCandidates: (servers, count, leader, term) =>
    z`${servers} 仍收不到 ${leader} 的消息，还在竞选，任期${count > 1 ? '最高' : ''}已升到 ${term}。`,
  linksStillCut: (links) => z`链路 ${links.join('、')} 处于断开状态。`,
  lackEntries: (servers) => z`${servers} 还缺少已提交的条目。`,
  wasUnsafe: '这次运行破坏了 Raft 的安全性。',
  captionsEnd: '说明到此为止，运行仍在继续。',

  statusChanges(changes) {
    const verbs = { crash: '宕机', restart: '重启', pause: '暂停', resume: '恢复运行' };
    return `${changes.map(({ type, servers }) => z`${servers} ${verbs[type]}`).join('，')}。`;
  },
  wiped: (servers) => z`管理员停止 ${servers}，并清空它们的磁盘。`,
  linksCut: (links) => z`链路 ${links.join('、')} 断开。`,
  linksReconnected: (links) => z`链路 ${links.join('、')} 恢复。`,
  dropped: (count, from, to) => z`${from} 发给 ${to} 的 ${count} 条消息被丢弃。`,
  clockJumps: (server, time) => z`${server} 的时钟向前跳变了 ${time}。`,
  jumpDeposes: (leader) => z`时钟跳变导致 ${leader} 退位。`,
  leaderLost: '集群失去了 Leader。',
  keepsQuorum: (leader, tally) =>
    z`Leader ${leader} 仍能连通 ${outOfZh(tally)}，${isMajority(tally) ? '构成多数派' : '足以提交'}。`,
  inMinority: (leader) => z`Leader ${leader} 落在少数派一侧，无法提交日志。`,
  losesQuorum: (leader, tally) => z`Leader ${leader} 只能连通 ${outOfZh(tally)}，无法提交日志。`,

  starts(server, timeout, term, { isPreVote }) {
    const election = isPreVote ? '发起预投票' : `发起任期 ${term} 的选举`;
    if (timeout.type === 'transfer') return z`${timeout.leader} 把领导权移交给 ${server}，后者${election}。`;
    if (timeout.type === 'noHeartbeat') return z`${server} 收不到 ${timeout.leader} 的心跳，超时后${election}。`;
    return z`${server} ${{ forced: '提前超时，', again: '再次超时，', noLeader: '没等到 Leader 的消息，超时后' }[timeout.type]}${election}。`;
  },
  timesOutAnd: (server, { type }) =>
    z`${server} ${type === 'again' ? '再次' : type === 'noHeartbeat' ? '收不到心跳，' : ''}超时后`,
  splitVote: (servers, _, term) => z`${servers} 同时竞选，瓜分了选票，任期 ${term} 无人当选。`,
  joinSplitVote: (servers, _, term) => z`${servers} 也超时了。选票被瓜分，任期 ${term} 无人当选。`,
  cannotWin: (tally) => `它只能连通 ${outOfZh(tally)}，无法当选。`,
  refuseVote: ({ candidate, isPreVote, why, voters }) =>
    z`${whyRefused.zh({ why, voters })}，所以${why === 'logBehind' || isPreVote ? '拒绝' : '忽略'}了 ${candidate} 的${isPreVote ? '预投票请求' : '投票请求'}。`,
  loses({ candidate, isPreVote, why, voters }) {
    const own = { noReplies: '没有收到任何响应', tooFewVotes: '得票不够', laterTerm: '得知了更高的任期' };
    return z`${candidate} ${isPreVote ? '的预投票没有通过' : '落选'}：${isRefusal(why) ? whyRefused.zh({ why, voters }) : own[why]}。`;
  },
  removedCampaigns: (server) => z`${server} 不知道自己已被移除，又收不到心跳，于是开始请求投票。`,
  transferAborted: (leader) => z`${leader} 中止了领导权移交。`,
  moreElections: '此后又有多轮选举。',

  asks(what, target) {
    const { count } = what;
    const age = target?.age && `${target.age === 'old' ? '旧' : '新'} Leader`;
    const toward = (word: string): string => (target ? z`客户端${word}${age ?? ''} ${target.server}` : '客户端');
    if (what.isRetry) return z`${toward('向')} 重试${requestsZh({ ...what, isRetry: false })}。`;
    if (what.kind === 'other') return z`${toward('向')} 发出请求：${what.command}。`;
    if (what.kind === 'read') return z`${toward('从')} 读取 ${what.key}${count > 1 ? `，共 ${count} 次` : ''}。`;
    if (count <= MAX_LISTED) return z`${toward('向')} 写入 ${what.entries.join('、')}。`;
    return z`${toward('向')} 发出${requestsZh(what)}。`;
  },
  mustWait: (_, cause) => `${becauseZh(cause)}，请求只能等待。`,
  waits: (what, cause, { isStill }) =>
    z`${requestsZh(what)} ${isStill ? '仍' : '还'}在等待${cause ? `：${becauseZh(cause)}` : '响应'}。`,
  answered(what, answer, value) {
    const each = what.count > 1 ? '都' : '';
    if (what.kind === 'read' && answer === 'confirmed')
      return z`${requestsZh(what)}${each}返回 ${value === null ? '“不存在”' : shownValue(value)}。`;
    const outcomes = {
      confirmed: '已确认',
      refused: '被拒绝',
      mismatch: '未作修改',
      failed: '失败了',
      unanswered: '没有得到响应',
    };
    return z`${requestsZh(what)} ${each}${outcomes[answer]}。`;
  },
  replicates: (leader, what) =>
    what.count <= MAX_LISTED
      ? z`${leader} 把 ${what.entries.join('、')} 复制给 Follower，随后确认写入。`
      : z`${leader} 复制并确认了${requestsZh(what)}。`,
  haveAll: (tally) =>
    tally.total === 1
      ? ''
      : `${totalZh(tally)}${tally.have === tally.total ? '都' : `中有 ${tally.have} 个`}保存了这些条目。`,
  mayTakeEffect: '它们之后仍有可能生效。',

  overwritesEntry: overwritten.zh,
  whyOverwritten: (leader, { isUncommitted }) =>
    isUncommitted
      ? z`${leader} 的日志里没有这个条目，此前也没有 Leader 提交过它。`
      : z`${leader} 的日志里没有这个条目。`,
  overwritesWrites({ leader, servers, writes, count, wasOnMajority, isUncommitted, hasFailed }) {
    const state = [wasOnMajority && '曾复制到多数派', isUncommitted && '并未提交'].filter(Boolean).join('，但');
    const fate = [state, hasFailed && (isUncommitted ? '因此失败' : '最终失败')].filter(Boolean).join('，');
    return [
      z`${leader} 的日志里没有 ${writes}，所以 ${servers} 上的副本被覆盖。`,
      fate && `${count > 1 ? '这些' : '这次'}写入${fate}。`,
    ];
  },
  compact: (servers, _, index) =>
    z`${servers} 压缩日志，用快照替换了${index === undefined ? '已应用的条目' : index === 1 ? '条目 1' : `条目 1–${index}`}。`,
  startsRestore: (server, index) => z`${server} 开始从截至条目 ${index} 的快照恢复。`,
  endsRestore: (server, index) => z`${server} 从快照恢复完毕，状态推进到条目 ${index}。`,
  installs: (server, index) => z`${server} 安装快照，状态直接推进到条目 ${index}。`,
  sendsAgain: (leader, index) => z`${leader} 把条目 ${index} 重发给缺少它的节点。`,
  commits: (leader, index) => z`${leader} 收到了足够的确认，提交条目 ${index}。`,
  catchUp: (servers) => z`${servers} 补齐了缺少的条目。`,

  areLearners: (servers) => z`${servers} 是 Learner，不参与投票。`,
  joinAsLearners: (servers) => z`${servers} 以 Learner 身份加入，暂不参与投票。`,
  jointBegins: (outgoing, incoming) =>
    `集群进入联合共识：每个决定都要同时得到旧配置（${outgoing.join('、')}）和新配置（${incoming.join('、')}）的多数派同意。`,
  changed({ added, removed, demoted, hasCaughtUp, wasJoint }) {
    const clauses = [
      added && removed && z`${added.names} 取代了 ${removed.names}`,
      added && !removed && z`${added.names} ${hasCaughtUp ? '已追上日志，' : ''}成为投票成员`,
      removed && !added && z`${removed.names} 被移出集群`,
      demoted && z`${demoted.names} 降级为 Learner`,
    ]
      .filter(Boolean)
      .join('，');
    return `${wasJoint ? `新配置已提交，联合共识结束${clauses && `：${clauses}`}` : clauses || '新配置已提交'}。`;
  },
  countsAtOnce: '新配置一追加到日志就生效。',
  changeLost: (leader) => z`${leader} 追加的成员变更已丢失。`,
  commitsOther: (index) => `索引 ${index} 处提交的是另一个条目。`,
  stillVote: (servers) => z`${servers} 仍是投票成员。`,
  quorumNow: ({ need, total }) =>
    total === 1 ? '现在只剩一个投票成员。' : `现在提交需要 ${total} 个投票成员中的 ${need} 个。`,
};

export const POST_WORDS: Record<Language, PostWords> = { en, zh };
