import type {
  AskedData,
  CommitBlock,
  CommitReason,
  EventData,
  EventKind,
  FollowerReason,
  Happening,
  IgnoreReason,
  LossReason,
  MessageData,
  ReadBlock,
  Refusals,
  TransferBlock,
  ViolatedData,
  VoteDenial,
} from '../../engine/happenings.js';
import { compareAndSet, englishAction } from './actions.js';
import { englishFact } from './facts.js';

/** Describes one kind of event. `who` is the server's name. */
export type Say<K extends EventKind> = (data: EventData[K], who: string, server: number | null) => string;
/** A sentence for every kind of event. */
export type Sentences = { [K in EventKind]: Say<K> };

/** Describes an event in English. */
export function englishEvent({ kind, data, server }: Happening): string {
  const say = SENTENCES[kind] as Say<EventKind>;
  return say(data, server === null ? 'the simulation' : `S${server}`, server);
}

/** A message in one line, such as `AppendEntries S1→S2 term 1 with 1 entry after 0`. */
export function englishMessage(message: MessageData): string {
  const { kind, from, to, term } = message;
  return `${kind} S${from}→S${to} term ${term}${tail(message)}`;
}

/** A violated invariant with the two facts that contradict each other. */
export function englishViolation(data: ViolatedData): string {
  if (data.invariant === null) return 'a violation';
  return `${data.name} (${data.invariant}) does not hold: ${data.facts.map(englishFact).join('; ')}`;
}

/** Why a commit, a read or a leadership transfer is waiting at a server. */
export const englishBlock = {
  commit: (server: number, block: CommitBlock): string => {
    const missing = block.missing.map((id) => `S${id}`).join(', ');
    return `S${server} ${blocked(block)}${missing === '' ? '' : `; not acknowledged by ${missing}`}`;
  },
  read: (server: number, block: ReadBlock): string => `S${server} ${waiting(block)}`,
  transfer: (server: number, block: TransferBlock): string =>
    block.type === 'logBehind'
      ? `S${server} transfers leadership once S${block.target} catches up (matchIndex ${block.matchIndex} of ${block.lastIndex}); ${block.ticks} ms left`
      : `S${server} has sent TimeoutNow and waits for S${block.target} to start an election; ${block.ticks} ms left`,
};

const vote = (preVote: boolean): string => (preVote ? 'pre-vote' : 'vote');
const plural = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);

export const SENTENCES: Sentences = {
  electionTimeout: (_, who) => `${who} times out: its election timer expired`,
  electionTimeoutDrawn: ({ ticks }, who) => `${who} picks an election timeout of ${ticks} ms`,
  becomeFollower: ({ term, leader, reason }, who) =>
    `${who} is a follower in term ${term}${leader === null ? '' : ` (leader S${leader})`}: ${follows(reason)}`,
  becomePreCandidate: ({ term }, who) => `${who} starts a pre-vote for term ${term}`,
  becomeCandidate: ({ term }, who) => `${who} becomes a candidate in term ${term} and votes for itself`,
  becomeLeader: ({ term }, who) => `${who} wins the election: it leads term ${term}`,
  voteGranted: ({ candidate, term, preVote }, who) =>
    `${who} grants S${candidate} its ${vote(preVote)} for term ${term}`,
  voteDenied: ({ candidate, term, preVote, reason }, who) =>
    `${who} refuses S${candidate} its ${vote(preVote)} for term ${term}: ${denies(reason)}`,
  voteCounted: ({ voter, granted, preVote }, who) =>
    granted
      ? `${who} receives the ${vote(preVote)} of S${voter}`
      : `${who} learns that S${voter} refused its ${vote(preVote)}`,
  entriesAppended: ({ first, last, term }, who) =>
    first === last
      ? `${who} appends entry ${first} of term ${term}`
      : `${who} appends entries ${first} to ${last}, the last of term ${term}`,
  entriesTruncated: ({ first, last, committed }, who) =>
    `${who} truncates ${committed ? 'committed ' : ''}${first === last ? `entry ${first}` : `entries ${first} to ${last}`} to match the leader's AppendEntries`,
  appendAccepted: ({ leader, matchIndex }, who) =>
    `${who} matches the log of leader S${leader} up to index ${matchIndex}`,
  appendRejected: ({ prevLogIndex, prevLogTerm, conflictIndex, conflictTerm }, who) =>
    `${who} rejects AppendEntries: it has no entry ${prevLogIndex} of term ${prevLogTerm}; ${conflictTerm === null ? `its log ends at index ${Math.max(0, conflictIndex - 1)}` : `its entry there is of term ${conflictTerm}, which starts at index ${conflictIndex}`}`,
  nextIndexMovedBack: ({ follower, nextIndex }, who) => `${who} lowers nextIndex for S${follower} to ${nextIndex}`,
  progressChanged: ({ follower, state }, who) =>
    ({
      probe: `${who} probes the log of S${follower}, one AppendEntries at a time`,
      replicate: `${who} pipelines entries to S${follower}`,
      snapshot: `${who} sends its snapshot to S${follower}: the entries that S${follower} needs are compacted`,
    })[state],
  commitAdvanced: ({ from, to }, who) => `${who} advances commitIndex from ${from} to ${to}`,
  commitBlocked: ({ reason }, who) => `${who} ${blocked(reason)}`,
  logCompacted: ({ index }, who) => `${who} compacts its log up to index ${index} into a snapshot`,
  snapshotReceived: ({ index, bytes }, who) =>
    `${who} has received ${bytes} bytes of the snapshot up to index ${index}`,
  snapshotInstalled: ({ index, keptSuffix }, who) =>
    `${who} installs the leader's snapshot up to index ${index} and ${keptSuffix ? 'keeps the entries after it' : 'discards its log'}`,
  configurationChanged: ({ index, joint }, who) =>
    `${who} switches to the ${joint ? 'joint ' : ''}configuration at index ${index}`,
  caughtUp: ({ learner, rounds }, who) =>
    `${who} sees that learner S${learner} has caught up after ${rounds} ${plural(rounds, 'round')}`,
  transferStarted: ({ target }, who) =>
    `${who} starts a leadership transfer to S${target} and stops accepting commands`,
  transferRequested: ({ target }, who) => `${who} sends TimeoutNow to S${target}, whose log is up to date`,
  transferAborted: ({ target }, who) =>
    `${who} aborts the leadership transfer to S${target} and accepts commands again`,
  readWaiting: ({ reason }, who) => `${who} ${waiting(reason)}`,
  readsConfirmed: ({ readIndex, reads }, who) =>
    `${who} can serve ${reads} ${plural(reads, 'read')} once entry ${readIndex} is applied`,
  messageIgnored: ({ from, kind, reason }, who) => `${who} ignores ${kind} from S${from}: ${IGNORED[reason]}`,
  sent: (message, who) => `${who} sends ${englishMessage(message)}`,
  delivered: (message, who) => `${who} receives ${englishMessage(message)}`,
  duplicated: (message) => `the network duplicates ${englishMessage(message)}`,
  lost: (message) => `${englishMessage(message)} does not arrive: ${LOST[message.reason]}`,
  writeStarted: ({ write }, who) => `${who} starts disk write ${write}`,
  writeDurable: ({ write }, who) => `${who} has persisted everything up to disk write ${write}`,
  applied: ({ index }, who) => `${who} applies entries up to index ${index}`,
  acted: (action) => englishAction(action),
  crashed: ({ writes }, who) =>
    `${who} is down${writes === 0 ? '' : ` and loses ${writes} pending ${plural(writes, 'write')}`}`,
  restarted: (_, who) => `${who} restarts from its persisted state`,
  called: (op) => (op.client === null ? '' : `client ${op.client} ${asks(op)}`),
  asked: (op, who) => (op.client === null ? '' : `${who} receives a request: client ${op.client} ${asks(op)}`),
  resent: (op) => (op.client === null ? '' : `client ${op.client} retries: it ${asks(op)}`),
  redirected: ({ client, to }) => (client === null ? '' : `client ${client} is redirected to S${to}`),
  returned: (data) => (data.client === null ? '' : answered(data)),
  expected: ({ held }) => (held ? 'a check of the scenario passes' : 'a check of the scenario fails'),
  violated: (data) => englishViolation(data),
  refused: ({ reason }, who, server) => {
    const why = (REFUSED[reason.type] as (numbers: unknown) => string)(reason);
    return server === null ? `the request is refused: ${why}` : `${who} refuses: ${why}`;
  },
  snapshotBegun: ({ index }, who) => `${who} starts a snapshot up to index ${index}`,
  restored: ({ index }, who) => `${who} restores its state machine from the snapshot up to index ${index}`,
  torn: ({ index }, who) => `${who} has a torn write: its disk holds entries up to index ${index}`,
  forgotten: ({ writes }, who) =>
    `${who} loses ${writes} ${plural(writes, 'write')} that fsync had reported as durable`,
  linkBroke: ({ to }, who) => `the link from ${who} to S${to} goes down`,
  linkRecovered: ({ to }, who) => `the link from ${who} to S${to} comes back up`,
};

function tail({ kind, index, entries, success }: MessageData): string {
  switch (kind) {
    case 'AppendEntries':
      return entries === 0
        ? ` heartbeat after ${index}`
        : ` with ${entries} ${entries === 1 ? 'entry' : 'entries'} after ${index}`;
    case 'AppendEntriesReply':
      return success ? ` accepted up to ${index}` : ' rejected';
    case 'RequestVote':
    case 'PreVote':
      return ` last index ${index}`;
    case 'InstallSnapshot':
      return ` up to ${index}`;
    case 'InstallSnapshotReply':
      return success === null ? ' chunk received' : success ? ` installed up to ${index}` : ' rejected';
    case 'ReadIndexReply':
      return ` read index ${index}`;
    case 'TimeoutNow':
    case 'ReadIndex':
      return '';
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return success ? ' granted' : ' denied';
  }
}

function follows(reason: FollowerReason): string {
  switch (reason.type) {
    case 'higherTerm':
      return `it saw this higher term in a message from S${reason.from}`;
    case 'leaderHeard':
      return 'it heard from the leader';
    case 'noQuorum':
      return 'it stepped down after an election timeout without replies from a majority';
    case 'votesDenied':
      return 'a majority refused to vote for it';
    case 'notAVoter':
      return 'it committed a configuration in which it is not a voter';
  }
}

function denies(reason: VoteDenial): string {
  switch (reason.type) {
    case 'staleTerm':
      return `it is already in term ${reason.currentTerm}`;
    case 'alreadyVoted':
      return `it already voted for S${reason.votedFor} in this term`;
    case 'logBehind':
      return reason.myTerm === reason.theirTerm
        ? `both have last log term ${reason.myTerm}, but its own log is longer (${reason.myIndex} > ${reason.theirIndex})`
        : `its own last log term is higher (${reason.myTerm} > ${reason.theirTerm})`;
    case 'leaderAlive':
      return `it recently heard from a leader and refuses to vote for the next ${reason.ticks} ms`;
  }
}

function blocked(reason: CommitReason): string {
  return reason.type === 'noQuorum'
    ? `cannot commit entry ${reason.index} yet: it is stored on ${reason.have} of the ${reason.need} voters needed`
    : `cannot commit entry ${reason.index} just because a majority stores it: it is from the earlier term ${reason.entryTerm}`;
}

function waiting(block: ReadBlock): string {
  switch (block.type) {
    case 'nothingCommitted':
      return `delays a read until it has committed an entry in its term ${block.term}`;
    case 'noQuorum':
      return `delays a read: its leadership is confirmed by ${block.have} of the ${block.need} voters needed`;
    case 'noAnswer':
      return `delays a read until leader S${block.leader} answers its ReadIndex request`;
    case 'notApplied':
      return `delays a read until entry ${block.readIndex} is applied (lastApplied is ${block.lastApplied})`;
  }
}

/** What a client asks for, as the end of a sentence that begins with its name. */
function asks({ key, ask, value, expected }: Exclude<AskedData, { client: null }>): string {
  switch (ask) {
    case 'get':
      return `reads ${key}`;
    case 'put':
      return `writes ${key} = ${value}`;
    case 'append':
      return `appends ${value} to ${key}`;
    case 'cas':
      return compareAndSet(key, expected, value);
    case 'delete':
      return `deletes ${key}`;
    case 'sync':
      return 'syncs with the leader';
  }
}

function answered(data: Exclude<EventData['returned'], { client: null }>): string {
  const { client, key, ask, outcome, result, matched } = data;
  const who = `client ${client}`;
  if (ask === 'sync')
    return outcome === 'ok' ? `${who} has synced with the leader` : `${who} could not sync with the leader`;
  if (ask === 'get') {
    if (outcome !== 'ok') return `${who} could not read ${key}`;
    return result === null ? `${who} gets no value: ${key} is not set` : `${who} gets ${key} = ${result}`;
  }
  if (outcome === 'unknown') return `${who} gets no reply: its write to ${key} may or may not have been applied`;
  if (outcome === 'fail') return `${who} is told that its write to ${key} was rejected`;
  if (ask === 'cas' && matched === false) return `${who} is told that ${key} has another value and was not changed`;
  return `${who} is told that its write to ${key} succeeded`;
}

const IGNORED: Record<IgnoreReason, string> = {
  notForMe: 'it is addressed to another server',
  staleTerm: 'its term is stale',
  notAsked: 'the request that it answers is no longer pending',
  outdated: 'a newer message has superseded it',
  notAMember: 'its sender is not a member',
  notAVoter: 'this server is not a voter',
  notLeader: 'only a leader can answer it',
  leadsItself: 'this server is the leader of that term',
  busy: 'too many reads are pending',
  impossible: 'a correct server cannot send it',
};

const LOST: Record<LossReason, string> = {
  chance: 'random packet loss',
  cut: 'the link is cut',
  crashed: 'the receiver is down',
  dropped: 'it was dropped manually',
  full: 'too many messages are in flight',
};

export const REFUSED: { [K in keyof Refusals]: (numbers: Refusals[K]) => string } = {
  noLeader: () => 'there is no running leader; try again after an election',
  crashed: () => 'it is down',
  paused: () => 'it is paused',
  takingSnapshot: () => 'it is blocked while it takes a snapshot',
  leadershipLost: () => 'it lost leadership, so its state may be stale',
  leaderChanged: () => 'the leader changed before it confirmed the read',
  notLeader: () => 'this server is not the leader; ask the leader it names, or try another server',
  commandTooLarge: ({ bytes, limit }) => `the command has ${bytes} bytes, but at most ${limit} are allowed`,
  transferInProgress: ({ target }) => `a leadership transfer to S${target} is in progress; try again when it ends`,
  transferUnderway: ({ target }) => `a leadership transfer to S${target} is already in progress; wait until it ends`,
  busy: ({ bytes, limit }) => `${bytes} bytes wait to be committed, the limit is ${limit}; try again when some are`,
  alreadyLeader: ({ target }) => `S${target} is already the leader`,
  targetNotAVoter: ({ target }) => `S${target} is not a voter; promote it first`,
  knowsNoLeader: () => 'this server knows no leader; try again after an election, or ask another server',
  nothingOwn: ({ term }) =>
    `the leader has no entry of term ${term}, so it does not know what is committed; propose one first`,
  readsBusy: ({ limit }) => `${limit} reads are pending; try again when some are answered`,
  changePending: ({ index }) => `the membership change at index ${index} is still in progress; wait until it completes`,
  nothingCommitted: ({ term }) => `the leader has not committed an entry in term ${term} yet; wait until it has`,
  notCaughtUp: ({ node, matchIndex, lastIndex }) =>
    `S${node} has only ${matchIndex} of ${lastIndex} entries; add it as a learner and wait until it catches up`,
  nothingToChange: () => 'the configuration would not change',
  notAMember: ({ node }) => `this change does not apply to S${node} in the current configuration`,
  noVoters: () => 'no voter would be left',
  tooManyMembers: ({ members }) => `${members} members are too many, at most 64 are allowed`,
  notApplied: ({ index, lastApplied }) => `entry ${index} is not applied yet (lastApplied is ${lastApplied})`,
  alreadyCompacted: ({ index }) => `the log is already compacted up to ${index}`,
  lostEntries: ({ node, matchIndex }) =>
    `S${node} has lost entries that it had acknowledged (up to ${matchIndex}); to recover, remove it from the cluster and add an empty server as a learner`,
  noConfiguration: ({ index }) =>
    `no configuration is known as of entry ${index}; wait for the entry that adds this server`,
  snapshotTooLarge: ({ bytes, limit }) => `the snapshot has ${bytes} bytes, but at most ${limit} are allowed`,
};
