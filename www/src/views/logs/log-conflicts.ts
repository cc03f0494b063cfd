import { lastReset } from '../../analysis/cluster/disks.js';
import { isSafetyRule } from '../../analysis/cluster/rules.js';
import { appearance, type FrameServer, type RuleName } from '../../analysis/index.js';
import { entryIn } from '../../analysis/logs/entry-history.js';
import type { RunState } from '../../engine/run.js';
import type { LogHistory } from '../shared/logs/log-history.js';

/** By server: the first entry that conflicts with the log of `reference`. */
export function firstConflicts(run: RunState, reference: FrameServer, history: LogHistory): Map<number, number | null> {
  const frame = run.frame();
  const matching = hasLogMatching(run);
  const newest = comparable(run, reference);
  const conflictIn = (server: FrameServer) => {
    const { matchIndex, state } = frame.progress(reference.id, server.id);
    // Where a later leader has written, what this one knows no longer holds.
    const holds = appearance(reference) === 'leader' && state > 0 && server.term === reference.term;
    const agreed = holds ? Math.min(matchIndex, server.lastIndex) : 0;
    const termAt = (index: number) => {
      if (index >= reference.lastIncludedIndex) return newest.termAt(index);
      const entry = entryIn(run, server.id, index);
      return entry && !history.isSuperseded(server.id, entry) ? entry.term : undefined;
    };
    return firstConflict({ first: 1, last: newest.last, termAt }, comparable(run, server), agreed, matching);
  };
  return new Map(frame.servers.map((server) => [server.id, server.id === reference.id ? null : conflictIn(server)]));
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

/** Whether Log Matching (§5.3) can be relied on: nothing was violated or forced, and every rule that it needs is on. */
export function hasLogMatching(run: RunState): boolean {
  const { rulesOff, violations } = run.frame().header;
  if (violations > 0 || lastReset(run, { kind: 'forced' })) return false;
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
  // A conflict is what AppendEntries would find, so this compares only terms, unlike `logHas`.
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

function comparable(run: RunState, { id, lastIndex, lastTerm, lastIncludedIndex }: FrameServer): Comparable {
  return {
    first: lastIncludedIndex + 1,
    last: lastIndex,
    termAt: (index) => {
      if (index === lastIndex) return lastTerm;
      const { lastIncludedTerm, entries } = run.log(id, index, 1);
      return index === lastIncludedIndex ? lastIncludedTerm : entries[0]?.term;
    },
  };
}
