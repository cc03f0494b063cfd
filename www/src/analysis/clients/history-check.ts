// What the consistency checker says about the history of a story, in a form that holds for each of its steps.

import type { Packed } from '../../engine/formats/transcript.js';
import type { Run, RunWith } from '../../engine/run.js';
import type { HistoryReport, Level } from '../index.js';

/** The checker's result for all steps at once: a history that is linearizable at one step was so at every earlier step. */
export interface HistoryCheck {
  /** The last step at which the history is known to be linearizable. */
  linearizableUntil: number;
  /** For each key, the ids of its operations in an order that explains the history at that step. */
  orders: number[][];
  /** The operation whose answer, in the next step, fits no order. */
  brokenBy?: number;
  /** That operation is a session read, and every weaker consistency level holds. */
  isAllowed?: boolean;
}

/** `Workshop.checkRun`. The caller passes it, so that code which only draws a result does not import the checker. */
export type Checker = (recording: Packed, options: { level?: Level; budget: number }) => Promise<HistoryReport>;

/** A tenth of the checker's default, because a history may be checked twenty times. */
const BUDGET = 1_000_000;

const checks = new WeakMap<Run, { branch: number; check: HistoryCheck | undefined }>();

/** Gives the views a result for the current branch of a run. */
export function rememberCheck(run: Run, check: HistoryCheck | undefined): void {
  checks.set(run, { branch: run.frame().header.branch, check });
}

export function checkOf(run: Run): HistoryCheck | undefined {
  const known = checks.get(run);
  return known?.branch === run.frame().header.branch ? known.check : undefined;
}

/** Checks the current branch up to a step. `undefined` if the checker cannot decide within its budget. */
export async function checkHistory(
  run: RunWith<'act'>,
  lastStep: number,
  checker: Checker,
): Promise<HistoryCheck | undefined> {
  const levelsAt = async (step: number, options: { level?: Level }) =>
    (await checker(run.at(step).pack(), { ...options, budget: BUDGET })).levels;
  let known: HistoryCheck = { linearizableUntil: 0, orders: [] };
  let brokenAt = lastStep + 1;
  // A binary search, which begins at the end because most histories are linearizable.
  for (let step = lastStep; step > known.linearizableUntil; step = (known.linearizableUntil + brokenAt) >> 1) {
    const [result] = await levelsAt(step, { level: 'linearizable' });
    if (result?.verdict === 'violated') brokenAt = step;
    else if (result?.verdict !== 'holds') return undefined;
    else known = { linearizableUntil: step, orders: result.witness.map(({ operations }) => operations) };
  }
  if (brokenAt > lastStep) return known;
  const before = run.at(brokenAt - 1).history();
  const answered = run
    .at(brokenAt)
    .history()
    .find(({ id, outcome }) => outcome !== null && outcome !== before[id]?.outcome);
  if (!answered) return known;
  const isAllowed =
    answered.mode === 'session' && (await levelsAt(brokenAt, {})).slice(1).every(({ verdict }) => verdict === 'holds');
  return { ...known, brokenBy: answered.id, ...(isAllowed && { isAllowed }) };
}
