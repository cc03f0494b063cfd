// What is wrong with the answers that clients got, for every view, sentence and `expect`. The consistency checker decides that.
// Where it has not, only what `stalenessOf` proves is claimed.

import type { Packed } from '../../engine/formats/transcript.js';
import type { RunState } from '../../engine/run.js';
import type { HistoryCheck, OperationView, Scenario } from '../index.js';
import { stalenessOf } from './stale-reads.js';

/** Why an answer is not linearizable. `missed` is the id of the latest write that a stale read missed. */
export type Finding = Omit<HistoryCheck['breaks'][number], 'operation'>;

/** Checks a recording. The caller passes it, so that code which a reader runs does not import the checker. */
export type Checker = (recording: Packed) => Promise<HistoryCheck>;

export const isStale = (finding: Finding | undefined): boolean => finding !== undefined && finding.kind !== 'noOrder';
export const isViolation = (finding: Finding | undefined): boolean =>
  finding !== undefined && finding.kind !== 'allowed';

/** By run and branch. A run's scenario stands for it, because all its states share that object. */
const checks = new WeakMap<Scenario, Map<number, HistoryCheck>>();

/** Gives the views the result for a branch. It stays true when that branch grows. */
export function rememberCheck({ experiment }: RunState, branch: number, check: HistoryCheck): void {
  checks.set(experiment, (checks.get(experiment) ?? new Map()).set(branch, check));
}

export const checkOf = (run: RunState): HistoryCheck | undefined =>
  checks.get(run.experiment)?.get(run.frame().header.branch);

/** `operations` are consecutive operations of the run around this one. Pass the state that you are reading, if you got it from `at`. */
export function findingOf(
  operation: OperationView,
  operations: readonly OperationView[],
  run: RunState,
): Finding | undefined {
  if (!isAnswered(operation)) return undefined;
  const check = checkOf(run);
  if (check?.acceptedReads.includes(operation.id)) return undefined;
  return check?.breaks.find((one) => one.operation === operation.id) ?? stalenessOf(operation, operations, run);
}

/** The stale reads among the operations of a run. */
export const staleReads = (operations: readonly OperationView[], run: RunState): OperationView[] =>
  operations.filter((read) => isStale(findingOf(read, operations, run)));

/** An unknown outcome is no answer, and a retry can still change it. */
export const isAnswered = ({ outcome }: OperationView): boolean => outcome === 'ok' || outcome === 'fail';
