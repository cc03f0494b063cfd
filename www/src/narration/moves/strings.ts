// The sentences about a move. They are for newcomers, so they never say no-op, seldom commit, and never term.
// "Confirmed" always means that the client was told.

import type { Finding } from '../../analysis/clients/history-check.js';
import type { Call, LostElectionCause, Reply, StepDown } from '../../analysis/milestones/index.js';
import type { Tally } from '../../analysis/reach/connectivity.js';
import type { UserMove } from '../../moves/user-move.js';
import { capitalize } from '../../util/capitalize.js';
import { z } from '../phrases/chinese.js';
import { asSubject, copies, list, NOUNS, NOUNS_ZH, outOf, spellOut, totalZh } from '../phrases/counts.js';
import { whyRefused } from '../phrases/votes.js';

export type Answer = 'waiting' | Reply['answer'];

/** The invariants that each sentence about a broken guarantee stands for, the gravest first. */
export const GUARANTEES = [
  ['diverged', ['I5', 'I15', 'I27']],
  ['twoWinners', ['I1']],
  ['leaderLacks', ['I4', 'I28']],
  ['staleRead', ['I29']],
  ['noMajority', ['I6']],
] as const;

const MAX_WRITES = 3;

export const isRefusal = (why: LostElectionCause) =>
  why === 'logBehind' || why === 'leaderAlive' || why === 'alreadyVoted';
const isMajority = ({ need, total }: Tally): boolean => 2 * need > total;
const needed = (tally: Tally): string =>
  `${tally.need} ${tally.need === 1 ? 'is' : 'are'} needed${isMajority(tally) ? ' for a majority' : ''}`;

const ANSWERS: Record<Answer, string> = {
  waiting: 'sent',
  confirmed: 'confirmed',
  refused: 'refused',
  mismatch: 'nothing changed',
  failed: 'failed',
  unanswered: 'no answer',
};

/** Maps the engine's reason for a refusal to the key of the sentence that explains it. */
function refusalKey(refusal: UserMove['refused']): keyof typeof REFUSALS {
  if (refusal === 'notLeader' || refusal === 'knowsNoLeader') return 'noLeader';
  if (refusal === 'transferUnderway') return 'transferInProgress';
  return refusal && Object.hasOwn(REFUSALS, refusal) ? (refusal as keyof typeof REFUSALS) : 'other';
}

const REFUSALS = {
  noLeader: 'There was no leader to ask.',
  changePending: 'The leader refused, because an earlier change was still in progress.',
  nothingCommitted: 'A new leader must first replicate an entry of its own.',
  notCaughtUp: 'A new server gets a vote only once it has caught up.',
  noVoters: 'One voter must remain.',
  targetNotAVoter: 'Only a voter can become leader.',
  transferInProgress: 'The leader is handing over to another server.',
  crashed: 'The server is down.',
  paused: 'The server is paused.',
  takingSnapshot: 'The server is still writing its last snapshot.',
  other: 'The server could not do that at this moment.',
};

export const en = {
  /** The separator between two sentences. */
  space: ' ',
  writes: (entries: string[]): string =>
    list(entries.length > MAX_WRITES ? [entries[0] ?? '', `${spellOut(entries.length - 1)} more writes`] : entries),

  pressed: (label: string) => `You pressed “${label}”.`,
  crash: (server: string) => `You crashed ${server}.`,
  restart: (server: string) => `You restarted ${server}.`,
  pause: (server: string) => `You paused ${server}.`,
  resume: (server: string) => `You resumed ${server}.`,
  wipe: (server: string) => `You stopped ${server} and wiped its disk.`,
  force: (servers: string, count: number, isAtSnapshot: boolean) =>
    `You stopped ${servers} and made ${count === 1 ? 'it the only voter' : 'them the only voters'} by force${isAtSnapshot ? ', from the last snapshot' : ''}.`,
  timeout: (server: string) => `You let the timer of ${server} run out.`,
  transfer: (server: string) => `You asked the leader to hand over to ${server}.`,
  partition: (servers: string) => `You cut off ${servers}.`,
  split: 'You split the network.',
  heal: 'You healed the network.',
  reconnect: (server: string) => `You reconnected ${server}.`,
  snapshot: 'You asked for a snapshot.',
  add: (server: string) => `You asked to add ${server}.`,
  addLearner: (server: string) => `You asked to add ${server} as a learner.`,
  promote: (server: string) => `You asked to give ${server} a vote.`,
  remove: (server: string) => `You asked to remove ${server}.`,
  demote: (server: string) => `You asked to make ${server} a learner.`,
  change: (servers: string) => `You asked for ${servers} to vote.`,
  replace: (leaving: string, joining: string) => `You asked to replace ${leaving} with ${joining}.`,
  write: (entry: string, answer: Answer) => `Write ${entry}: ${ANSWERS[answer]}.`,
  read: (key: string, answer: Answer) => `Read ${key}: ${ANSWERS[answer]}.`,
  readValue: (key: string, value: string | null) => `Read ${key}: ${value ?? 'no value'}.`,
  /** A request that is neither a plain write nor a read. */
  command: ({ kind, key, value, expected }: Call): string => {
    if (kind === 'cas') return `set ${key} to ${value} if it is ${expected ?? 'unset'}`;
    return kind === 'append' ? `append ${value} to ${key}` : kind === 'delete' ? `delete ${key}` : 'sync';
  },
  request: (command: string, answer: Answer) => `${capitalize(command)}: ${ANSWERS[answer]}.`,
  retry: (entry: string, answer: Answer) => `Retry ${entry}: ${ANSWERS[answer]}.`,
  duplicate: {
    skipped: (server: string) => `${server} recognised the retry as a duplicate, and skipped it.`,
    repeated: (server: string) => `${server} did not recognise the retry as a duplicate, and executed it again.`,
  },
  mismatch: (key: string, expected: string | null) =>
    expected === null ? `${key} already had a value.` : `The value of ${key} was not ${expected}.`,
  writeToBoth: 'Write to both leaders.',
  readFromBoth: (key: string) => `Read ${key} from both leaders.`,
  unset: 'no value',
  nothingChanged: 'Nothing changed.',
  refusal: (reason: UserMove['refused']): string => REFUSALS[refusalKey(reason)],

  tooFewUp: (tally: Tally) =>
    tally.have === 0
      ? `No ${NOUNS[tally.of]} is running.`
      : `Only ${outOf(tally.have, tally)} ${tally.have === 1 ? 'is' : 'are'} up, and ${needed(tally)}.`,
  forcedTooFewUp: (servers: string, count: number) =>
    `Too few of the forced voters are running, and ${servers} still ${count === 1 ? 'uses' : 'use'} the old voters.`,
  tooFewConnected: (tally: Tally) =>
    `The largest connected group has only ${outOf(tally.have, tally)}, and ${needed(tally)}.`,
  nobodyElectable: 'No running server can get enough votes.',
  irreplaceable: (leader: string) =>
    `${leader} has no majority, and nobody can replace it while its followers hear it.`,
  totalLoss: (leader: string | undefined) =>
    `The network loses every message, so ${leader ? `${leader} reaches nobody` : 'no server reaches another'}.`,
  reachesTooFew: (server: string, tally: Tally) =>
    `${server} reaches ${tally.have > 0 ? 'only ' : ''}${outOf(tally.have, tally)}, and ${needed(tally)}.`,
  restartSome: ({ have, need, total }: Tally) =>
    total === 1 ? 'Restart it.' : `Restart ${spellOut(need - have)} ${have > 0 ? 'more' : 'of them'}.`,
  restartForced: (servers: string) => `Restart ${servers} to complete the recovery.`,
  pressHeal: 'Press Heal.',

  othersWait: 'The others wait for a heartbeat.',
  noLeader: 'There is no leader yet.',
  askForVotes: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'asks' : 'ask'} for votes.`,
  turnedAway: (servers: string, count: number, isPreVote: boolean) =>
    `${whyRefused.en({ why: 'heardLeader', voters: asSubject(servers, count), count, isPast: true })}, and ${isPreVote ? 'refused' : 'ignored'} its first request.`,
  noWinner: 'There is still no leader, because no server has won enough votes.',
  electionLost: (server: string, isPreVote: boolean, why: LostElectionCause, refusers: string, count: number) =>
    `${server} lost its ${isPreVote ? 'pre-vote' : 'election'}: ${
      isRefusal(why)
        ? whyRefused.en({ why, voters: refusers, count, isPast: true })
        : {
            laterTerm: 'it learned of a later term',
            tooFewVotes: 'it got too few votes',
            noReplies: 'it got no reply',
          }[why]
    }.`,
  splitVote: (servers: string, count: number) =>
    `${asSubject(servers, count)} split the vote, and nobody won that election.`,
  preVoteFailed: (server: string, leader: string) => `${server}’s pre-vote failed, and ${leader} still leads.`,
  newLeader: (server: string) => `${server} is the new leader.`,
  newLeaderWith: (server: string, entry: string) => `${server} is the new leader, and still has ${entry}.`,
  newLeaderAfterDelete: (server: string, key: string) => `${server} is the new leader, and ${key} is still deleted.`,
  newLeaderWithout: (server: string, entries: string, count: number) =>
    `${server} is the new leader, but lacks ${count === 1 ? 'a confirmed write' : 'confirmed writes'}: ${entries}.`,
  leads: (server: string) => `${server} is the leader.`,
  leadsWithout: (server: string) => `${server} now leads, and has no copy.`,
  stillLeads: (server: string, tally: Tally) => `${server} still leads, and reaches ${outOf(tally.have, tally)}.`,
  leadsAndReaches: (server: string, tally: Tally) => `${server} leads, and reaches ${outOf(tally.have, tally)}.`,
  notHandedOver: (server: string) => `${server} has not handed over, and still leads.`,
  transferAborted: (server: string) => `${server} aborted the handover, and still leads.`,
  challenged: (leader: string, servers: string, count: number) =>
    `${leader} still leads, but ${servers} ${count === 1 ? 'has' : 'have'} moved on to a later election.`,
  overtaken: (leader: string, servers: string, count: number) =>
    `${leader} still thinks it leads, but ${servers} ${count === 1 ? 'has' : 'have'} moved on to a later election.`,
  deposed: (server: string) => `${server} still thinks it leads.`,
  withoutMajority: (server: string) => `${server} still thinks it leads, but has no majority.`,
  twoLeaders: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 2 ? 'both' : 'all'} lead, and each can confirm writes without the ${count === 2 ? 'other' : 'others'}.`,
  /** Only a post gives the cause. */
  stepsDown: (server: string, _cause: StepDown, _name: (id: number) => string) => `${server} steps down.`,
  unreached: (servers: string, leader: string) => `The leader, ${leader}, cannot reach ${servers}.`,
  cutOff: (servers: string, leader: string, count: number) =>
    `${asSubject(servers, count)} cannot reach the leader, ${leader}.`,
  waitsForLeader: (server: string, leader: string) => `${server} has not heard from the leader, ${leader}, yet.`,
  behind: (server: string, leader: string) => `${server} does not have all of ${leader}’s log yet.`,
  lostEntries: (server: string, leader: string) =>
    `${server} has lost entries that it had acknowledged, and ${leader} does not send them again.`,
  caughtUp: (server: string, leader: string) => `${server} follows ${leader}, and has a copy of its whole log.`,
  sendsSnapshot: (server: string, leader: string) =>
    `${leader} no longer has the entries that ${server} lacks, so it sends its snapshot.`,
  sentSnapshot: (server: string, leader: string) =>
    `${leader} no longer had the entries that ${server} lacked, so ${server} got its snapshot.`,
  unconfirmedEntries: (leader: string) => `${leader} has not committed its last entries yet.`,
  needsWrite: (leader: string) => `${leader} can commit its older entries only together with a new write.`,
  compacting: 'The snapshot is being written.',
  compacted: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'replaces the applied part of its log' : 'replace the applied part of their logs'} with a snapshot.`,
  keeping: (servers: string, count: number, kept: readonly [first: number, last: number] | undefined) =>
    `${asSubject(servers, count)} ${count === 1 ? 'takes a snapshot, but keeps' : 'take snapshots, but keep'} ${!kept ? 'their last entries' : kept[0] === kept[1] ? `entry ${kept[0]}` : `entries ${kept[0]} to ${kept[1]}`}.`,
  restoring: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'is' : 'are'} still restoring a snapshot.`,
  needsAnotherSnapshot: (server: string, leader: string, index: number) =>
    `${server} needs entry ${index} next, which ${leader} has discarded, so another snapshot must follow.`,
  notCompacted: 'No log has become shorter.',

  notMember: (server: string) => `${server} is not in the cluster.`,
  leftOut: (server: string) => `${server} still uses the voters from before the forced recovery.`,
  notAdded: (server: string) => `${server} has not been added to the cluster.`,
  silentLearner: (server: string) => `${server} is a learner, and gets no vote while it does not answer.`,
  replaced: (leaving: string, joining: string, count: number) =>
    `${asSubject(joining, count)} ${count === 1 ? 'has' : 'have'} replaced ${leaving}.`,
  noVoteYet: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'has' : 'have'} no vote yet.`,
  learning: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'gets a copy of the log, and has' : 'get copies of the log, and have'} no vote yet.`,
  votes: (servers: string, count: number) => `${asSubject(servers, count)} ${count === 1 ? 'has' : 'have'} a vote now.`,
  demoted: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'keeps' : 'keep'} the log, without a vote.`,
  removed: (servers: string, count: number) => `${asSubject(servers, count)} ${count === 1 ? 'is' : 'are'} removed.`,
  needs: (tally: Tally) => `A write now needs ${outOf(tally.need, tally)}.`,
  changeOpen: 'The change is not complete yet.',
  changeEnded: 'That ends the membership change, which can no longer be completed.',
  bothMajorities: (tally: Tally) =>
    `A write needs ${isMajority(tally) ? 'a majority' : 'half'} of the old voters and of the new ones.`,
  unaware: (servers: string, count: number) =>
    count === 1
      ? `${servers} does not know that it was removed, and asks for votes.`
      : `${asSubject(servers, count)} do not know that they were removed, and ask for votes.`,

  copies: copies.en,
  copiesAmong: (owner: string, { have, total, of }: Tally) => {
    const noun = NOUNS[of === 'servers' ? 'voters' : of];
    if (total === 1) return `${owner}’s only ${noun} has ${have === 1 ? 'a copy' : 'no copy yet'}.`;
    return `${have} of ${owner}’s ${total} ${noun}s ${have === 1 ? 'has' : 'have'} a copy.`;
  },
  stillWriting: (servers: string, count: number) =>
    `${asSubject(servers, count)} ${count === 1 ? 'is' : 'are'} still writing it.`,
  hadNoLeader: 'There was no leader yet.',
  didNotLead: (server: string) => `${server} was not the leader.`,
  wasDown: (server: string) => `${server} was down.`,
  isPaused: (server: string) => `${server} is paused.`,
  wasPaused: (server: string) => `${server} was paused.`,
  steppedDownFirst: (server: string) => `${server} stepped down before it could answer.`,
  declined: (server: string) => `${server} could not serve it at that moment.`,
  noServerTookIt: 'No server accepted it.',
  earlierAttemptUnknown: 'The outcome of the earlier attempt is still unknown.',
  mayTakeEffect: 'It may still take effect.',
  willBeOverwritten: 'No future leader has it, so it will be overwritten.',
  tookEffect: (entries: string) => `${entries} got no answer, but took effect.`,
  wasProcessed: (entries: string) => `${entries} got no answer, but the cluster processed it.`,
  overwritten: (entries: string, count: number) =>
    `${entries} ${count === 1 ? 'was never confirmed, and is' : 'were never confirmed, and are'} overwritten.`,
  lost: (entries: string, count: number) =>
    `${count === 1 ? 'A confirmed write is' : 'Confirmed writes are'} lost: ${entries}.`,
  broken: {
    diverged: 'A guarantee is broken: servers have committed different entries at the same place in the log.',
    twoWinners: 'A guarantee is broken: two servers have won the same election.',
    leaderLacks: 'A guarantee is broken: a leader lacks a committed entry.',
    staleRead: 'A guarantee is broken: a server has answered a read from an old state.',
    noMajority: 'A guarantee is broken: an entry was committed without a majority.',
    noCopyLeft: 'A guarantee is broken: the last copy of a committed write is erased.',
    lyingDisk: 'A guarantee is broken: disks reported data as saved that they had not saved.',
    ruleOff: 'A guarantee is broken, because one of Raft’s rules is off.',
    other: 'A guarantee is broken.',
  },
  answered: {
    local: (server: string) => `${server} answered from its copy.`,
    heartbeats: (server: string) => `${server} first checked that it still leads, and then answered.`,
    viaLeader: (server: string) => `${server} first checked with the leader, and then answered.`,
    lease: (server: string) => `${server} answered, relying on its lease as leader.`,
  },
  answeredWithoutLease: (server: string, hasLeases: boolean) =>
    `${hasLeases ? `${server} held no lease, so it` : `This cluster has no leases, so ${server}`} first ran a round of heartbeats.`,
  finding: {
    stale: (server: string) => `${server}’s answer is stale: a newer write was already confirmed.`,
    allowed: (server: string) =>
      `${server}’s answer is stale. A session read allows that, because this client had not seen the newer write.`,
    noOrder: (server: string) => `No order of the operations explains both ${server}’s answer and the earlier answers.`,
  },
  notAnsweredYet: (server: string) => `${server} has not answered yet.`,
  isBehindClient: (server: string) => `${server} must first apply the entries that this client has already seen.`,
  wasBehindClient: (server: string) => `${server} had not applied all the entries that this client had already seen.`,
  confirms: (server: string, entry: string) => `${server} confirmed ${entry}.`,
  answers: (server: string, value: string, kind: Finding['kind'] | undefined) =>
    `${server} answered ${value}${kind === 'noOrder' ? ', which fits no order' : kind ? ', which is stale' : ''}.`,
  refuses: (server: string, request: string) => `${server} refused ${request}.`,
  givesNoAnswer: (server: string, request: string, lacksMajority: boolean) =>
    lacksMajority
      ? `${server} has no majority, so ${request} got no answer.`
      : `${server} gave no answer to ${request}.`,
  theRead: 'its read',
};

const neededZh = (tally: Tally): string => `${isMajority(tally) ? '多数派' : '至少'}需要 ${tally.need} 个`;
const ANSWERS_ZH: Record<Answer, string> = {
  waiting: '已发出',
  confirmed: '已确认',
  refused: '被拒绝',
  mismatch: '未作修改',
  failed: '失败',
  unanswered: '没有响应',
};
const REFUSALS_ZH: typeof REFUSALS = {
  crashed: '该节点已宕机。',
  paused: '该节点已暂停。',
  takingSnapshot: '该节点还在写上一个快照。',
  noLeader: '当时没有 Leader 来处理。',
  changePending: '当时上一次变更还在进行，Leader 拒绝了这个请求。',
  nothingCommitted: '新 Leader 要先把一条自己的日志复制到多数派。',
  notCaughtUp: '新节点追上日志后才能获得投票权。',
  noVoters: '至少要保留一个投票成员。',
  targetNotAVoter: '只有投票成员才能成为 Leader。',
  transferInProgress: 'Leader 正在移交领导权。',
  other: '节点此刻无法执行这个操作。',
};

export const zh: typeof en = {
  space: '',
  writes: (entries) =>
    entries.length > MAX_WRITES ? z`${entries[0] ?? ''} 等 ${entries.length} 次写入` : entries.join('、'),

  pressed: (label) => `你按了“${label}”。`,
  crash: (server) => z`你让 ${server} 宕机了。`,
  restart: (server) => z`你重启了 ${server}。`,
  pause: (server) => z`你暂停了 ${server}。`,
  resume: (server) => z`你让 ${server} 恢复了运行。`,
  wipe: (server) => z`你停止了 ${server}，并清空了它的磁盘。`,
  force: (servers, _, isAtSnapshot) =>
    z`你停止了 ${servers} 并${isAtSnapshot ? '从最近的快照' : ''}强制恢复，投票成员只剩 ${servers}。`,
  timeout: (server) => z`你让 ${server} 的选举定时器超时了。`,
  transfer: (server) => z`你请求把领导权移交给 ${server}。`,
  partition: (servers) => z`你隔离了 ${servers}。`,
  split: '你制造了网络分区。',
  heal: '你恢复了网络。',
  reconnect: (server) => z`你恢复了 ${server} 的网络连接。`,
  snapshot: '你请求生成快照。',
  add: (server) => z`你请求添加 ${server}。`,
  addLearner: (server) => z`你请求把 ${server} 添加为 Learner。`,
  promote: (server) => z`你请求把 ${server} 提升为投票成员。`,
  remove: (server) => z`你请求移除 ${server}。`,
  demote: (server) => z`你请求把 ${server} 降级为 Learner。`,
  change: (servers) => z`你请求把投票成员改为 ${servers}。`,
  replace: (leaving, joining) => z`你请求用 ${joining} 替换 ${leaving}。`,
  write: (entry, answer) => z`写入 ${entry}：${ANSWERS_ZH[answer]}。`,
  read: (key, answer) => z`读取 ${key}：${ANSWERS_ZH[answer]}。`,
  readValue: (key, value) => z`读取 ${key}：${value ?? '不存在'}。`,
  command: ({ kind, key, value, expected }) => {
    if (kind === 'cas') return z`若 ${key} ${expected === null ? '不存在' : z`为 ${expected}`} 则设为 ${value ?? ''}`;
    return kind === 'append' ? z`向 ${key} 追加 ${value ?? ''}` : kind === 'delete' ? z`删除 ${key}` : 'sync';
  },
  request: (command, answer) => `${command}：${ANSWERS_ZH[answer]}。`,
  retry: (entry, answer) => z`重试 ${entry}：${ANSWERS_ZH[answer]}。`,
  duplicate: {
    skipped: (server) => z`${server} 识别出这次重试是重复请求，没有再执行。`,
    repeated: (server) => z`${server} 没有识别出这次重试是重复请求，又执行了一次。`,
  },
  mismatch: (key, expected) => (expected === null ? z`${key} 当时已经有值。` : z`${key} 当时的值不是 ${expected}。`),
  writeToBoth: '向两个 Leader 写入。',
  readFromBoth: (key) => z`从两个 Leader 读取 ${key}。`,
  unset: '“不存在”',
  nothingChanged: '没有任何变化。',
  refusal: (reason) => REFUSALS_ZH[refusalKey(reason)],

  tooFewUp: (tally) =>
    tally.have > 0
      ? `${totalZh(tally)}中只有 ${tally.have} 个在运行，${neededZh(tally)}。`
      : `${tally.total === 1 ? `唯一的${NOUNS_ZH[tally.of]}` : `所有${NOUNS_ZH[tally.of]}都`}已停止运行。`,
  forcedTooFewUp: (servers) => z`强制恢复后的投票成员中，正在运行的不足多数派，而 ${servers} 仍在使用旧的成员配置。`,
  tooFewConnected: (tally) => `${totalZh(tally)}中最多只有 ${tally.have} 个能互相通信，${neededZh(tally)}。`,
  nobodyElectable: '运行中的节点都拿不到足够的选票。',
  irreplaceable: (leader) => z`${leader} 凑不齐多数派，但仍有 Follower 收到它的心跳，所以谁也取代不了它。`,
  totalLoss: (leader) => `网络丢弃了所有消息，${leader ? z`${leader} 联系不上任何节点` : '节点之间无法通信'}。`,
  reachesTooFew: (server, tally) => z`${server} 能连通 ${totalZh(tally)}中的 ${tally.have} 个，${neededZh(tally)}。`,
  restartSome: ({ have, need, total }) =>
    total === 1 ? '请重启它。' : `请${have > 0 ? '再' : ''}重启 ${need - have} 个。`,
  restartForced: (servers) => z`请重启 ${servers} 以完成恢复。`,
  pressHeal: '请按“恢复网络”。',

  othersWait: '其他节点还在等心跳。',
  noLeader: '目前还没有 Leader。',
  askForVotes: (servers) => z`${servers} 正在请求投票。`,
  turnedAway: (servers, _, isPreVote) =>
    `${whyRefused.zh({ why: 'heardLeader', voters: servers })}，${isPreVote ? '拒绝' : '忽略'}了它的第一次请求。`,
  noWinner: '没有节点拿到足够的选票，仍未选出 Leader。',
  electionLost: (server, isPreVote, why, refusers) =>
    z`${server} ${isPreVote ? '的 PreVote 没有通过' : '落选'}：${
      isRefusal(why)
        ? whyRefused.zh({ why, voters: refusers })
        : { laterTerm: '得知了更高的任期', tooFewVotes: '得票不够', noReplies: '没有收到任何响应' }[why]
    }。`,
  splitVote: (servers) => z`选票被 ${servers} 瓜分，这一轮没有选出 Leader。`,
  preVoteFailed: (server, leader) => z`${server} 的 PreVote 没有通过，${leader} 仍是 Leader。`,
  newLeader: (server) => z`${server} 成为新的 Leader。`,
  newLeaderWith: (server, entry) => z`${server} 成为新的 Leader，${entry} 还在。`,
  newLeaderAfterDelete: (server, key) => z`${server} 成为新的 Leader，对 ${key} 的删除仍然有效。`,
  newLeaderWithout: (server, entries) => z`${server} 成为新的 Leader，却缺少已确认的写入：${entries}。`,
  leads: (server) => z`Leader 是 ${server}。`,
  leadsWithout: (server) => z`现任 Leader ${server} 没有它的副本。`,
  stillLeads: (server, tally) => z`${server} 仍是 Leader，${totalZh(tally)}中有 ${tally.have} 个可用。`,
  leadsAndReaches: (server, tally) => z`Leader 是 ${server}，${totalZh(tally)}中有 ${tally.have} 个可用。`,
  notHandedOver: (server) => z`领导权移交尚未完成，${server} 仍是 Leader。`,
  transferAborted: (server) => z`领导权移交已中止，${server} 仍是 Leader。`,
  challenged: (leader, servers) => z`${leader} 仍是 Leader，但 ${servers} 已进入新一轮选举。`,
  overtaken: (leader, servers) => z`${leader} 仍以为自己是 Leader，但 ${servers} 已进入新一轮选举。`,
  deposed: (server) => z`${server} 仍以为自己是 Leader。`,
  withoutMajority: (server) => z`${server} 仍以为自己是 Leader，但凑不齐多数派。`,
  twoLeaders: (servers) => z`${servers} 都是 Leader，各自都能确认写入。`,
  stepsDown: (server) => z`${server} 退位。`,
  unreached: (servers, leader) => z`${servers} 收不到 Leader ${leader} 的消息。`,
  cutOff: (servers, leader) => z`${servers} 的消息到不了 Leader ${leader}。`,
  waitsForLeader: (server, leader) => z`${server} 还没收到 Leader ${leader} 的消息。`,
  behind: (server, leader) => z`${server} 的日志还没追上 ${leader}。`,
  lostEntries: (server, leader) => z`${server} 丢失了已确认的日志条目，而 ${leader} 不会重发这些条目。`,
  caughtUp: (server, leader) => z`${server} 跟随 ${leader}，已有完整的日志副本。`,
  sendsSnapshot: (server, leader) => z`${server} 缺少的日志已被 ${leader} 压缩，所以 ${leader} 改发快照。`,
  sentSnapshot: (server, leader) => z`${server} 缺少的日志已被 ${leader} 压缩，所以它收到的是快照。`,
  unconfirmedEntries: (leader) => z`${leader} 还没有提交最后几条日志。`,
  needsWrite: (leader) => z`要再写入一次，${leader} 才能连同之前的日志一起提交。`,
  compacting: '正在写入快照。',
  compacted: (servers) => z`${servers} 用快照替换了已应用的那段日志。`,
  keeping: (servers, _, kept) =>
    z`${servers} 生成快照，但保留${!kept ? '最后几个条目' : kept[0] === kept[1] ? `条目 ${kept[0]}` : `条目 ${kept[0]}–${kept[1]}`}。`,
  restoring: (servers) => z`${servers} 还在从快照恢复。`,
  needsAnotherSnapshot: (server, leader, index) =>
    z`${server} 接下来需要条目 ${index}，但 ${leader} 已将其丢弃，只能再发一个快照。`,
  notCompacted: '没有日志被压缩。',

  notMember: (server) => z`${server} 不在集群中。`,
  leftOut: (server) => z`${server} 仍在使用强制恢复之前的成员配置。`,
  notAdded: (server) => z`${server} 还没有加入集群。`,
  silentLearner: (server) => z`Learner ${server} 没有响应，所以不能获得投票权。`,
  replaced: (leaving, joining) => z`${joining} 已替换 ${leaving}。`,
  noVoteYet: (servers) => z`${servers} 暂时没有投票权。`,
  learning: (servers) => z`${servers} 先接收日志副本，暂时没有投票权。`,
  votes: (servers) => z`${servers} 已有投票权。`,
  demoted: (servers) => z`${servers} 继续接收日志，但不再投票。`,
  removed: (servers) => z`${servers} 已被移除。`,
  needs: (tally) =>
    tally.total === 1
      ? `现在写入只需要唯一的${NOUNS_ZH[tally.of]}。`
      : `现在写入需要 ${totalZh(tally)}中的 ${tally.need} 个。`,
  changeOpen: '这次变更还没有完成。',
  changeEnded: '进行中的成员变更因此无法完成，已经终止。',
  bothMajorities: (tally) => `写入需要新旧两组投票成员各自的${isMajority(tally) ? '多数派' : '半数'}。`,
  unaware: (servers) => z`${servers} 不知道自己已被移除，还在请求投票。`,

  copies: copies.zh,
  copiesAmong: (owner, { have, total, of }) => {
    const noun = NOUNS_ZH[of === 'servers' ? 'voters' : of];
    if (total === 1) return z`${owner} 唯一的${noun}${have === 1 ? '已' : '尚未'}保存副本。`;
    return z`${owner} 的 ${total} 个${noun}中有 ${have} 个保存了副本。`;
  },
  stillWriting: (servers) => z`${servers} 还在写盘。`,
  hadNoLeader: '当时还没有 Leader。',
  didNotLead: (server) => z`${server} 当时不是 Leader。`,
  wasDown: (server) => z`${server} 当时没有运行。`,
  isPaused: (server) => z`${server} 处于暂停状态。`,
  wasPaused: (server) => z`${server} 当时处于暂停状态。`,
  steppedDownFirst: (server) => z`${server} 还没来得及响应就退位了。`,
  declined: (server) => z`${server} 当时无法处理这个请求。`,
  noServerTookIt: '没有节点接受这个请求。',
  earlierAttemptUnknown: '之前那次请求的结果仍然未知。',
  mayTakeEffect: '它之后仍有可能生效。',
  willBeOverwritten: '今后的 Leader 都不会有这条日志，它终将被覆盖。',
  tookEffect: (entries) => z`${entries} 没有得到响应，但已经生效。`,
  wasProcessed: (entries) => z`${entries} 没有得到响应，但集群已经处理。`,
  overwritten: (entries) => z`${entries} 从未得到确认，已被覆盖。`,
  lost: (entries) => `已确认的写入丢失了：${entries}。`,
  broken: {
    diverged: '安全性被破坏了：不同节点在日志的同一位置提交了不同的条目。',
    twoWinners: '安全性被破坏了：同一次选举产生了两个 Leader。',
    leaderLacks: '安全性被破坏了：Leader 缺少已提交的条目。',
    staleRead: '安全性被破坏了：有节点用旧状态响应了读请求。',
    noMajority: '安全性被破坏了：有条目没达到多数派就被提交。',
    noCopyLeft: '安全性被破坏了：已提交的写入连最后一个副本也被清除了。',
    lyingDisk: '安全性被破坏了：磁盘谎报数据已经持久化。',
    ruleOff: '由于关闭了 Raft 的规则，安全性被破坏了。',
    other: '安全性被破坏了。',
  },
  answered: {
    local: (server) => z`结果来自 ${server} 的副本。`,
    heartbeats: (server) => z`${server} 先核实自己仍是 Leader，然后才响应。`,
    viaLeader: (server) => z`${server} 先向 Leader 核实，然后才响应。`,
    lease: (server) => z`${server} 凭 Leader 租约作出了响应。`,
  },
  answeredWithoutLease: (server, hasLeases) =>
    z`${hasLeases ? '当时没有有效的租约' : '这个集群没有启用租约'}，所以 ${server} 先发了一轮心跳。`,
  finding: {
    stale: (server) => z`这是过期读：更新的写入早已确认，${server} 却返回了旧值。`,
    allowed: (server) => z`${server} 返回了旧值。这个客户端还没见过更新的写入，所以会话读允许这样的结果。`,
    noOrder: (server) => z`没有任何操作顺序能同时解释 ${server} 的响应和此前的响应。`,
  },
  notAnsweredYet: (server) => z`${server} 尚未响应。`,
  isBehindClient: (server) => z`${server} 要先应用完这个客户端已经见过的条目，才能响应。`,
  wasBehindClient: (server) => z`${server} 当时还没应用完这个客户端已经见过的条目。`,
  confirms: (server, entry) => z`${server} 确认了 ${entry}。`,
  answers: (server, value, kind) =>
    z`${server} 返回 ${value}${kind === 'noOrder' ? '，这个结果无法线性化' : kind ? '，这是过期读' : ''}。`,
  refuses: (server, request) => z`${server} 拒绝了请求（${request}）。`,
  givesNoAnswer: (server, request, lacksMajority) =>
    z`${server} ${lacksMajority ? '凑不齐多数派，' : ''}没有响应（${request}）。`,
  theRead: '读取',
};
