// The type of a row in the table of facts, and the helpers that rows share.

import type { RaftError } from '../../../engine/error.js';
import type { Cluster, Condition } from '../../../engine.js';
import type { Line } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { Claim } from '../script.js';
import type { WithIds } from '../verbs/verb.js';

/** `Known` is what `read` gives, with ids for its servers. A fact about a server has that one as `server`. */
export interface Fact<Fields = object, Known = WithIds<Fields>> {
  /** Takes the fact's words. If the line is about another fact, it takes none and returns false. */
  read(line: Line): Fields | false;
  holds(fact: Known, run: Cluster): boolean;
  /** The error of `expect`, which says what is true instead. By default, it lists the main variables of Raft. */
  instead?(fact: Known, run: Cluster): RaftError;
  /** If `holds` only means that the fact is not refuted: what the commands and the Embed page still have to confirm. */
  claim?(fact: Known, run: Cluster): Claim | undefined;
  /** When a wait is over, if that differs from `holds`. `start` is called when the wait begins, and returns the test. */
  start?(fact: Known, run: Cluster): () => boolean;
  /** The time at which the fact changes by itself, without a step of the simulation. */
  changesAtMs?(fact: Known, run: Cluster): number | undefined;
  /**
   * The error of a wait that does not end. `run` is at the start of the wait, and `leader` is the last leader during it.
   * By default, it is the error of `expect` at the end of the wait.
   */
  never?(fact: Known, run: Cluster, leader: number | undefined): RaftError;
  /** The fact is an event, so `expect` does not take it. */
  isEvent?: true;
  /** A wait for it allows for slow disks, links and restores. */
  isSlow?: true;
  /** What the debugger looks for at the next caption (debugger/panel/caption-causes.ts). By default, anything. */
  topic?(fact: Fields): string;
}

// These only let the type checker pass the fields from `read` to the rest of a row.
export const fact = <Fields>(row: Fact<Fields>): Fact<Fields> => row;
export const serverFact = <Fields>(row: Fact<Fields, Fields & { server: number }>): typeof row => row;

export const meets = (run: Cluster, condition: Condition): boolean => run.runUntil(condition, { maxSteps: 0 }).held;
export const listOf = (ids: readonly number[]): string => ids.map((id) => `S${id}`).join(' ');

/** An error that lists the main variables of one server, or else of all. Every language keeps their names. */
export function foundState(run: Cluster, named: unknown): RaftError {
  const { servers } = run.view();
  const one = servers.find(({ id }) => [`${id}`, `S${id}`].includes(String(named).toUpperCase()));
  const states = (one ? [one] : servers).map(({ id, status, role, currentTerm, commitIndex }) => {
    const variables = status === 'crashed' ? 'status=crashed' : `role=${role} commitIndex=${commitIndex}`;
    return `S${id} (${variables} currentTerm=${currentTerm})`;
  });
  return textError('foundState', { state: states.join(', ') });
}

/** An error that names the leaders. */
export function foundLeaders(run: Cluster): RaftError {
  const { servers } = run.view();
  const leaders = servers.flatMap(({ id, role, status }) => (role === 'leader' && status !== 'crashed' ? id : []));
  const [first, second] = leaders;
  if (!first) return textError('foundNoLeader', {});
  return second ? textError('foundLeaders', { servers: listOf(leaders) }) : textError('foundLeader', { server: first });
}
