import type { EventData, Refusal, VoteDenial } from '../../engine/catalog/types.js';
import type { EventView, OperationView } from '../index.js';
import type { EntryId } from '../logs/log-has.js';

/** A fact about the past of a run. It never changes, and depends on nothing after its step. */
export type Milestone<T extends MilestoneType = MilestoneType> = {
  [K in T]: { type: K; step: number } & MilestoneFacts[K];
}[T];
export type MilestoneType = keyof MilestoneFacts;

export interface MilestoneFacts {
  campaigned: Campaign;
  /** `server` is the candidate. */
  voteRefused: Campaign & { voter: number; why: VoteDenial['type'] };
  /** `refusers` gave the reason `why`. `lastReplyStep` is `null` if no other server's reply was counted. */
  electionLost: Campaign & { why: LostElectionCause; refusers: number[]; lastReplyStep: number | null };
  /** Several candidates competed for the votes of a term, and each has given up. */
  splitVote: { term: number; candidates: number[]; lastReplyStep: number };
  elected: { server: number; term: number };
  /** `term` is the term that the server led. */
  steppedDown: { server: number; term: number; cause: StepDown };
  leaderCrashed: { server: number };
  transferAborted: { server: number; target: number };

  /** A client made a request, or the user made it repeat one. */
  called: { call: Call };
  answered: { call: Call } & Reply;

  /** A leader made an entry of a write. Each retry may add one. */
  appended: WriteEntry;
  committed: WriteEntry;
  /** A leader of a later term has committed without the entry. While the safety rules are on, it will never be committed. */
  superseded: WriteEntry;
  /** The entry is superseded, and a server has removed it. */
  overwritten: WriteEntry;
  /** A server has removed a committed entry. */
  lost: WriteEntry;

  snapshotInstalled: { server: number; sender: number };
  compacted: { server: number };
  /** `hasNoCopyLeft`: a wipe or a forced recovery has erased the last copy of a committed write. */
  violation: { invariant: string; hasLyingDisk: boolean; hasNoCopyLeft: boolean };
}

export interface Campaign {
  server: number;
  term: number;
  preVote: boolean;
}

/** `laterTerm`: a message of a later term has ended the campaign. */
export type LostElectionCause =
  'logBehind' | 'leaderAlive' | 'alreadyVoted' | 'laterTerm' | 'tooFewVotes' | 'noReplies';

export type StepDown =
  /** `elections` is how many the sender has started, if they alone raised the term and none had a winner. Otherwise it is 0. */
  | { type: 'higherTerm'; from: number; elections: number }
  | { type: 'transfer' | 'noReplies' | 'noCommits' | 'notAVoter' | 'unknown' };

/** A client's request. All milestones of one request share this object. */
export type Call = Pick<OperationView, 'id' | 'client' | 'kind' | 'key' | 'value' | 'expected'>;

export interface Reply {
  /** `mismatch` is a compare-and-set that found another value. `failed` is a write that had an entry, but no effect. */
  answer: 'confirmed' | 'mismatch' | 'refused' | 'failed' | 'unanswered';
  /** The server that accepted or refused the last attempt. */
  server: number | null;
  /** The value that a read returned. */
  value: string | null;
  /** After a refused retry, the write itself is still `unanswered`, because an earlier attempt may take effect. */
  refusal?: { why: Refusal['type']; hadLeader: boolean };
  /** How a confirmed read or sync was served. */
  path?: ReadPath;
}

export type ReadPath = 'local' | 'lease' | 'heartbeats' | 'viaLeader';

/** `server` is the leader that appended the entry. */
export interface WriteEntry extends EntryId {
  call: Call;
  server: number;
}

/** Records a milestone at the step of the event that is being read. */
export type Emit = <T extends MilestoneType>(type: T, facts: MilestoneFacts[T]) => void;

/** An event whose `server` is 0 if it has none. */
export type ReadEvent<K extends keyof EventData = keyof EventData> = Extract<EventView, { kind: K }> & {
  server: number;
};

/** What one subject does with each kind of event that concerns it. */
export type Handlers = { [K in keyof EventData]?: (event: ReadEvent<K>) => void };

/** The leaders that have not crashed, by server. `step` is that of the election, or else the first one that is read. */
export type Leaders = Map<number, { term: number; step: number }>;
