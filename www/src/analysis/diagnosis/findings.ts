// The types of the findings that explain why a cluster makes no progress. `diagnoseCluster` finds them.

import type { Intervention } from '../cluster/disks.js';
import type { VoterSet } from '../cluster/majority.js';
import type { ExtraTimeoutCause } from '../events/extra-timeouts.js';
import type { ReadBlock } from '../index.js';
import type { LinkFault } from '../reach/reach.js';

/** Why a server does not run. */
export type Stop = 'crashed' | Intervention | 'paused';

/** Why two servers exchange no messages. `flapping`: their link is down, but will come back. */
export type LinkAbsence = LinkFault | 'flapping';

/**
 * Why a server does not count towards a majority. `leads`: it is another leader of the same term; `disk`: its write is pending;
 * `underway`: its reply has not arrived yet.
 */
export type Absence = Stop | LinkAbsence | 'laterTerm' | 'leads' | 'lostEntries' | 'restoring' | 'disk' | 'underway';

export interface Missing {
  server: number;
  why: Absence;
}

export interface Side {
  servers: number[];
  /** Whether it has a majority. */
  enough: boolean;
}

/** The entries up to `index` are committed, but the leader's commitIndex is lower. */
export interface UnknownCommit {
  kind: 'unknownCommit';
  leader: number;
  index: number;
  /** The first entry of its own term, if it has to commit that to find out (§5.4.2). `newEntry`: it has none. */
  awaits: number | 'newEntry' | null;
}

/** A reason why the cluster makes no progress, or what it is waiting for. */
export type Finding =
  | { kind: 'nobodyUp'; missing: Missing[] }
  /** No server reaches enough voters. `isTemporary` if one does while the flapping links are up. */
  | { kind: 'noQuorum'; have: number; need: number; missing: Missing[]; of: VoterSet; isTemporary: boolean }
  /** Too few voters can follow the leader, although enough of them reach each other. */
  | {
      kind: 'minorityLeader';
      leader: number;
      of: VoterSet;
      have: number;
      need: number;
      missing: Missing[];
      isIrreplaceable: boolean;
    }
  /** Enough voters reach each other, but no server that may campaign would get their votes. */
  | { kind: 'nobodyElectable' }
  /** If `isSplit`, a forced recovery has left the sides with different voters. */
  | { kind: 'partitioned'; sides: Side[]; isSplit?: boolean }
  | { kind: 'oneWay'; from: number; to: number }
  /** The highest loss rate between running servers, and the directions that have it. `null` stands for all. */
  | { kind: 'lossy'; permille: number; links: [from: number, to: number][] | null }
  /** Messages that wait for manual delivery. */
  | { kind: 'held'; count: number }
  | { kind: 'pausedLeader'; server: number; term: number }
  /** Leaders that do not depose each other, each with its own voters. */
  | { kind: 'rivals'; leaders: { server: number; voters: readonly number[] }[] }
  /** A deposed leader that does not know it yet. */
  | { kind: 'staleLeader'; server: number; term: number; newer: number; newerTerm: number }
  /** A member's term is above the leader's, so its next reply deposes the leader. */
  | { kind: 'laterTerm'; server: number; term: number; leader: number }
  /**
   * A follower lacks entries that it had acknowledged, so this leader cannot replicate to it. If its removal would have no
   * majority, `removalLacks` has the voters that cannot acknowledge.
   */
  | { kind: 'lostEntries'; server: number; leader: number; removalLacks?: Missing[]; isBlocking?: true }
  /** See `lostCommits`. */
  | { kind: 'lostCommit'; server: number }
  /** A server restores the snapshot up to `index`. Its leader may have `discarded` the entry that it needs next. */
  | { kind: 'restoring'; server: number; index: number; discarded: { leader: number; index: number } | null }
  | { kind: 'electing'; server: number; term: number; of: VoterSet; have: number; need: number; pre: boolean }
  /** A server's election timer ran out and started no election. */
  | { kind: 'extraTimeout'; server: number; cause: ExtraTimeoutCause }
  /** There is no leader and no candidate. */
  | { kind: 'leaderless'; next: number; ms: number }
  | {
      kind: 'notCommitted';
      leader: number;
      isOld?: boolean;
      index: number;
      of: VoterSet;
      have: number;
      need: number;
      missing: Missing[];
    }
  | { kind: 'olderTerm'; leader: number; index: number; term: number; current: number; hasOwnEntry: boolean }
  | UnknownCommit
  | { kind: 'transferring'; leader: number; target: number; match: number; last: number }
  | { kind: 'readWaits'; server: number; reads: number; block: ReadBlock; of: VoterSet }
  /** The leader has nothing left to commit, but requests are unanswered. */
  | { kind: 'clientsWait'; leader: number; clients: string[] }
  | { kind: 'idle'; leader: number; term: number }
  | { kind: 'nothingScheduled' };

export type FindingOf<Kind extends Finding['kind']> = Extract<Finding, { kind: Kind }>;
