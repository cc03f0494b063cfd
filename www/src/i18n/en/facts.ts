import type { Fact, Facts } from '../../engine/facts.js';
import { exactMs } from './actions.js';

/** A sentence for every fact. */
export type FactSentences = { [K in keyof Facts]: (fact: Facts[K]) => string };

/** Describes one of the two facts of a violation in English. */
export function englishFact(fact: Fact): string {
  return (FACTS[fact.type] as (fact: unknown) => string)(fact);
}

const names = (ids: readonly number[]): string =>
  ids.length === 0 ? 'no server' : ids.map((id) => `S${id}`).join(', ');
const vote = (candidate: number | null): string => (candidate === null ? 'no vote' : `a vote for S${candidate}`);
const roleName = (role: Facts['isRole']['role']): string => (role === null ? 'server without a role' : ROLES[role]);
const ROLES = { follower: 'follower', preCandidate: 'pre-candidate', candidate: 'candidate', leader: 'leader' };

export const FACTS: FactSentences = {
  leadsTerm: (f) => `S${f.server} is the leader of term ${f.term}`,
  ledTerm: (f) => `S${f.server} was elected leader of term ${f.term}`,
  createdEntries: (f) => `S${f.server} has created entries in term ${f.term}`,
  justWon: (f) => `S${f.server} just won term ${f.term}`,
  committedBefore: (f) => `entry ${f.index} of term ${f.of} was committed before term ${f.term}`,
  leaderLacks: (f) => `S${f.server}, leader of term ${f.term}, has no entry at that index`,
  leaderHasOther: (f) => `S${f.server}, leader of term ${f.term}, has a different entry (term ${f.of}) at that index`,
  committedOlder: (f) => `it committed entry ${f.index} of term ${f.term}`,
  majorityNeeded: (f) => `S${f.server} committed entry ${f.index}; a majority of ${f.voters} voters is ${f.needed}`,
  holdersOnDisk: (f) => `it is persisted on only ${f.count}: ${names(f.servers)}`,
  majorityShould: (f) => `S${f.server} committed entry ${f.index}, which a majority of ${f.voters} voters must store`,
  disksLie: (f) => `fsync on ${names(f.servers)} reported it as durable, but it is not`,
  wasCommitted: (f) => `entry ${f.index} of term ${f.term} was committed`,
  diskForgot: (f) =>
    `S${f.server} lost writes that fsync had reported as durable; the entry remains on ${names(f.servers)}`,
  committedAt: (f) => `S${f.server} committed entry ${f.index} of term ${f.term}`,
  committedOther: (f) => `S${f.server} committed a different entry (term ${f.term}) at that index`,
  applied: (f) => `S${f.server} applied entry ${f.index} of term ${f.term}`,
  appliedOther: (f) => `S${f.server} applied a different entry (term ${f.term}) at that index`,
  indices: (f) =>
    `S${f.server} has snapshot index ${f.snapshot}, lastApplied ${f.applied}, commitIndex ${f.commit} and last log index ${f.last}`,
  inOrder: () => 'each must be at most the next',
  verifiedTo: (f) => `S${f.server} has matched its log with the leader's only up to index ${f.index}`,
  commitWent: (f) => `its commitIndex went from ${f.from} to ${f.to}`,
  committedLogEnds: (f) => `the committed log up to ${f.index} ends with an entry of term ${f.term}`,
  ownLogDiffers: (f) => `the log of S${f.server} differs and ends with an entry of term ${f.term}`,
  givenUpTo: (f) => `S${f.server} had applied all entries up to index ${f.index}`,
  givenNext: (f) => `next it applied entry ${f.index}`,
  rewroteLog: (f) => `it overwrote its log from index ${f.index}`,
  termBefore: (f) => `the previous entry has term ${f.before}, and the server is in term ${f.term}`,
  entryHasTerm: (f) => `entry ${f.index} of S${f.server} has term ${f.term}`,
  hadEntry: (f) => `S${f.server} had an entry with index ${f.index} and term ${f.term}`,
  logDiffers: (f) => `S${f.server} has such an entry too, but its log differs up to that index`,
  knewCommitted: (f) => `S${f.server} knew that all entries up to index ${f.index} were committed`,
  removedCommitted: (f) => `it truncated some of them, and its log now ends at index ${f.last}`,
  logRule: () =>
    'a follower changes its log only as the leader tells it, and a leader only appends entries of its own term',
  wroteElsewhere: (f) => `the writes of S${f.server} end at index ${f.wrote}, but its log ends at index ${f.last}`,
  baseUnexplained: (f) =>
    `the log of S${f.server} starts after entry ${f.base}, which it neither applied nor received in a snapshot`,
  changeUnexplained: (f) => `the log of S${f.server} changed from index ${f.index} without a message that asked for it`,
  latestConfiguration: (f) =>
    `the latest configuration in the log of S${f.server} is that of entry ${f.index}: ${names(f.voters)}`,
  goesBy: (f) => `S${f.server} uses the configuration of entry ${f.index}: ${names(f.voters)}`,
  decideWithout: (f) => `before entry ${f.index} of S${f.server}, a majority of ${names(f.voters)} is a quorum`,
  decideWith: (f) => `after it, a disjoint majority of ${names(f.voters)} is a quorum`,
  configurationOpen: (f) => `the configuration at entry ${f.index} of S${f.server} is not committed`,
  configurationFollows: (f) => `another configuration follows at entry ${f.index}`,
  committedNothing: (f) => `S${f.server}, leader of term ${f.term}, has not committed an entry of that term`,
  putConfiguration: (f) => `it appended a configuration at index ${f.index}`,
  knewMatch: (f) => `S${f.server}, leader of term ${f.term}, had matchIndex ${f.index} for S${f.follower}`,
  saysNow: (f) => `now it is ${f.index}`,
  hasEntries: (f) => `S${f.server} has entries ${f.first} to ${f.last}`,
  progressIs: (f) =>
    `for S${f.follower} (state ${f.state}), matchIndex is ${f.matches} and nextIndex is ${f.next}, with ${f.inflight} in flight`,
  countsUpTo: (f) => `S${f.server} has matchIndex ${f.index} for S${f.follower}`,
  diskEnds: (f) => `the persisted log of S${f.server} ends at index ${f.last} or has different entries`,
  knowsRemoved: (f) =>
    `S${f.server} knows that the configuration at index ${f.index}, in which it is not a voter, is committed`,
  stillLeads: (f) => `it is still the leader of term ${f.term}`,
  doesNotVote: (f) => `S${f.voter} is not a voter in the configuration of S${f.server} (entry ${f.index})`,
  countedAnswer: (f) => `S${f.server} counted its reply`,
  sentAsLeader: (f) => `S${f.server} sent it ${f.message} as the leader of that term`,
  acceptedMessage: (f) => `S${f.server} accepted a message that ends with entry ${f.index} of term ${f.term}`,
  saysMatch: (f) => `it reports that its log matches up to index ${f.index}`,
  logThereDiffers: (f) => `its log, with an entry of term ${f.term} at that index, differs from the leader's`,
  inTerm: (f) => `S${f.server} is in term ${f.term}`,
  messageCarries: (f) => `its ${f.message} to S${f.to} carries term ${f.term}`,
  sentInTerm: (f) => `S${f.server} sent ${f.message} in term ${f.term}`,
  wonNothing: () => 'it has not won an election since it started',
  lastWon: (f) => `the last term that it won is ${f.term}`,
  tellsLog: (f) => `S${f.from} acknowledges entries up to index ${f.index} to S${f.to} in term ${f.term}`,
  diskHolds: (f) => `its persisted log ends at index ${f.last} or has different entries`,
  tellsVote: (f) => `S${f.from} reports its vote in term ${f.term} to S${f.to}`,
  diskVote: (f) => `its disk has term ${f.term} and ${vote(f.candidate)}`,
  voted: (f) => `S${f.server} voted for S${f.candidate} in term ${f.term}`,
  acknowledged: (f) => `entry ${f.index} was acknowledged to a client before the read began at ${exactMs(f.called)}`,
  answered: (f) => `S${f.server} answered the read at ${exactMs(f.at)}, having applied only up to entry ${f.index}`,
  leaseVoided: (f) =>
    `S${f.server} answered the read under a lease at ${exactMs(f.at)}, having applied only up to entry ${f.index}; S${f.candidate} was forced to time out at ${exactMs(f.forced)}, and a forced election voids the lease`,
  carriedOut: (f) => `command ${f.command} of client ${f.client} was executed at index ${f.index}`,
  carriedOutAgain: (f) => `S${f.server} executed it again at index ${f.index}`,
  toldWrite: (f) => `S${f.server} acknowledged a write (entry ${f.index} of term ${f.term}) to a client`,
  neverCommitted: (f) => `no entry ${f.index} was ever committed`,
  committedHasTerm: (f) => `the committed entry ${f.index} has term ${f.term}`,
  clientsTold: (f) => `entries up to index ${f.index} were acknowledged to clients before term ${f.term}`,
  leaderHasNot: (f) => `S${f.server}, leader of term ${f.term}, does not have all of them`,
  wasRole: (f) => `S${f.server} was a ${roleName(f.role)}; its last candidacy was in term ${f.campaign}`,
  became: (f) => `it became a ${roleName(f.role)}`,
  becameIn: (f) => `it became a ${roleName(f.role)} in term ${f.term}`,
  lastBecame: (f) => `S${f.server} last became a ${roleName(f.role)}`,
  lastBecameIn: (f) => `S${f.server} last became a ${roleName(f.role)} in term ${f.term}`,
  isRole: (f) => `it is a ${roleName(f.role)} in term ${f.term}`,
  serverIsRole: (f) => `S${f.server} is a ${roleName(f.role)} in term ${f.term}`,
  hasHeartbeatTimer: (f) => `it has ${vote(f.candidate)} and a heartbeat timer`,
  hasElectionTimer: (f) => `it has ${vote(f.candidate)} and an election timer`,
  follows: (f) => `S${f.server} follows S${f.leader} in that term`,
  configurationDiffers: (f) => `a different configuration was committed at entry ${f.index}`,
  snapshotVoters: (f) => `the snapshot of S${f.server} has the voters ${names(f.voters)}`,
  oneState: (f) => `applying the committed entries up to index ${f.index} gives one state`,
  snapshotState: (f) => `the snapshot of S${f.server} at that index holds a different state`,
  snapshotEnds: (f) => `the snapshot of S${f.server} ends with entry ${f.index} of term ${f.term}`,
  commitIndexWas: (f) => `commitIndex of S${f.server} was ${f.number}`,
  appliedIndexWas: (f) => `lastApplied of S${f.server} was ${f.number}`,
  currentTermWas: (f) => `currentTerm of S${f.server} was ${f.number}`,
  durableTermWas: (f) => `the persisted term of S${f.server} was ${f.number}`,
  nowIs: (f) => `now it is ${f.number}`,
  twinsStart: (f) => `two copies of S${f.server} restart from the same disk and get the same inputs`,
  twinsDiffer: (f) => `they differ after input ${f.input}`,
};
