import { type FrameServer, MEMBER, ROLE, STATUS } from '../../engine/frame.js';
import type { RunState } from '../../engine/run.js';
import { isQuorum } from '../../model/cluster/majority.js';
import { isSafetyRule } from '../../model/cluster/rules.js';
import type { RuleName } from '../../model/index.js';

/**
 * Whose log the others are compared with: that of the leader of the highest term; while nobody leads, the most up-to-date one
 * among the running servers that vote, or among all that vote if too few run to elect anyone.
 */
export function referenceOf(servers: readonly FrameServer[]): FrameServer | undefined {
  const running = servers.filter(({ status }) => status === STATUS.up);
  const leaders = running.filter(({ role }) => role === ROLE.leader);
  if (leaders.length > 0) return leaders.reduce((best, server) => (server.term > best.term ? server : best));
  const voters = servers.filter(({ member }) => (member & (MEMBER.voter | MEMBER.outgoingVoter)) > 0);
  const voting = voters.filter(({ status }) => status === STATUS.up);
  const having = (bit: number) => voters.filter(({ member }) => member & bit).map(({ id }) => id);
  const configuration = { voters: having(MEMBER.voter), votersOutgoing: having(MEMBER.outgoingVoter) };
  const canElect = isQuorum(configuration, (id) => voting.some((server) => server.id === id));
  const eligible = canElect ? voting : voters.length > 0 ? voters : servers;
  return [...eligible].sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex || a.id - b.id)[0];
}

/** A log as far as it takes to compare it. */
export interface Comparable {
  /** The first index whose term is known. */
  first: number;
  last: number;
  termAt(index: number): number | undefined;
}

/** The safety rules that protect commits or reads. Log Matching does not depend on them. */
const UNRELATED_RULES: readonly RuleName[] = ['electionRestriction', 'commitCurrentTermOnly', 'readIndex'];

/** Whether Log Matching (§5.3) can be relied on: nothing was violated, and every rule that it needs is on. */
export function hasLogMatching(run: RunState): boolean {
  const { rulesOff, violations } = run.frame().header;
  if (violations > 0) return false;
  if (rulesOff === 0) return true;
  const off = run.rules().filter(({ on }) => !on);
  // A design other than Raft does not list its rules.
  return off.length > 0 && off.every(({ name }) => !isSafetyRule(name) || UNRELATED_RULES.includes(name));
}

/** How many entries are looked at one by one, where a rule that keeps the logs alike is off. */
const MAX_SCAN = 512;

/**
 * The first entry of a log that is not in the one it is compared with, `null` if there is none that can be compared.
 *
 * Entries up to `agreed` are known to be equal. Two logs that agree at an index agree up to there (§5.3), so the place
 * is found by halves. If that property may not hold (`matching` is false), the latest entries are looked at one by one.
 */
export function firstConflict(
  reference: Comparable,
  own: Comparable,
  agreed: number,
  matching: boolean,
): number | null {
  const differs = (index: number) => reference.termAt(index) !== own.termAt(index);
  const last = Math.min(reference.last, own.last);
  const behind = Math.max(reference.last + 1, own.first);
  const extra = behind <= own.last ? behind : null;
  const first = Math.max(reference.first, own.first, matching ? agreed + 1 : 1);
  if (!matching) {
    for (let index = Math.max(first, last - MAX_SCAN + 1); index <= last; index++) if (differs(index)) return index;
    return extra;
  }
  if (first > last || !differs(last)) return extra;
  let low = first;
  let high = last;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (differs(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
