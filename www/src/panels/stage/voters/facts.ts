// Computes the content of the voter table for one step.

import { ROLE, STATUS } from '../../../engine/frame.js';
import type { RunState } from '../../../engine/run.js';
import { hasBit, isJoint, isVoter } from '../../../model/configurations.js';
import type { Frame, FrameServer } from '../../../model/index.js';
import { countVoters, hasMajorityRule } from '../../../model/majority.js';
import type { ClusterMembership } from '../../../model/membership.js';
import { exchangeMessages } from '../../../model/reach/connectivity.js';
import { countsVoters, type VoterGroup } from './room.js';

/** One set of voters. */
export interface VoterRow {
  /** The leader or candidate that counts them, or else all followers that use them. */
  owners: number[];
  /** What is counted: the voters that a leader reaches, or a candidate's votes. Followers count nothing. */
  counts: 'reach' | 'votes' | null;
  of: 'all' | 'old' | 'new';
  voters: readonly number[];
  counted: number[];
  needed: number;
}

export type VoterHeading =
  | { kind: 'disjoint' | 'differ' }
  /** `index` is the entry that removed the server, or `null` if no log has it any more. */
  | { kind: 'removed'; server: number; index: number | null }
  /** `server` is `null` if there is no leader or candidate. */
  | { kind: 'joint' | 'plain'; server: number | null };

export interface VoterFacts {
  heading: VoterHeading;
  /** The rows of each group. */
  groups: VoterRow[][];
  /** False if the rule `majority` is off. */
  needsMajority: boolean;
}

export function voterFacts(run: RunState, membership: ClusterMembership, groups: readonly VoterGroup[]): VoterFacts {
  const frame = run.frame();
  const needsMajority = frame.header.rulesOff === 0 || hasMajorityRule(run);
  const rows = groups.map((group) => chooseRows(frame, group, needsMajority));
  return { heading: findHeading(frame, membership, groups, rows), groups: rows, needsMajority };
}

/**
 * A group's rows are counted for its first server if that has a quorum, and otherwise for a leader or candidate of a
 * later term.
 */
function chooseRows(frame: Frame, group: VoterGroup, needsMajority: boolean): VoterRow[] {
  const [first] = group.servers;
  const rows = buildRows(frame, group, first, needsMajority);
  if (rows.every(({ counted, needed }) => counted.length >= needed)) return rows;
  const latest = group.servers.find((server) => countsVoters(server) && server.term > first.term);
  return latest ? buildRows(frame, group, latest, needsMajority) : rows;
}

function buildRows(
  frame: Frame,
  { configuration, servers }: VoterGroup,
  owner: FrameServer,
  needsMajority: boolean,
): VoterRow[] {
  const counts = !countsVoters(owner) ? null : owner.role === ROLE.leader ? 'reach' : 'votes';
  const isCounted = (id: number) =>
    counts === 'reach'
      ? frame.servers[id - 1]?.status === STATUS.up && exchangeMessages(frame, owner.id, id)
      : counts === 'votes' && hasBit(owner.votesGranted, id);
  return countVoters(configuration, isCounted, needsMajority).map(({ of, voters, need }) => ({
    owners: counts ? [owner.id] : servers.map(({ id }) => id).sort((a, b) => a - b),
    counts,
    of,
    voters,
    counted: voters.filter(isCounted),
    needed: need,
  }));
}

function findHeading(
  frame: Frame,
  { servers }: ClusterMembership,
  groups: readonly VoterGroup[],
  rows: VoterRow[][],
): VoterHeading {
  const termOf = (id = 0) => frame.servers[id - 1]?.term ?? 0;
  // A voter in a later term rejects the leader even if it is reachable, so it does not count towards a quorum.
  const quorums = rows.flatMap((own) => {
    const sets = own.map(({ counted, owners }) => counted.filter((id) => termOf(id) <= termOf(owners[0])));
    return own.every(({ needed }, i) => (sets[i]?.length ?? 0) >= needed) ? [sets.flat()] : [];
  });
  if (quorums.some((a) => quorums.some((b) => !a.some((id) => b.includes(id))))) return { kind: 'disjoint' };

  for (const { configuration, servers: own } of groups) {
    const isUnaware = ({ id }: FrameServer) => servers[id - 1]?.exit === 'removed' && isVoter(configuration, id);
    const unaware = own.find(isUnaware);
    if (unaware && (countsVoters(unaware) || !countsVoters(own[0])))
      return { kind: 'removed', server: unaware.id, index: servers[unaware.id - 1]?.removedAt ?? null };
  }
  const counting = rows.flat().filter(({ counts }) => counts !== null);
  const joint = counting.find(({ of }) => of !== 'all');
  if (joint) return { kind: 'joint', server: joint.owners[0] ?? null };
  if (groups.length > 1) return { kind: 'differ' };
  const kind = groups.some((group) => isJoint(group.configuration)) ? 'joint' : 'plain';
  return { kind, server: counting[0]?.owners[0] ?? null };
}
