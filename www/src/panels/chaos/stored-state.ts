import * as is from '../../engine/arguments.js';
import type { ChaosForm, Trial } from '../../model/chaos.js';
import type { RuleName, ShrunkFailure, SweepResult } from '../../model/index.js';
import { amount, count, having, orNull, rules, scenario, text } from '../../state/stored-shapes.js';
import type { Sweep } from './chaos.js';
import { DIALS } from './fault-rates.js';

/** The most failures that are kept. A sweep can find millions. */
export const MAX_FAILURES = 1_000;

/** The chaos state that is stored in the session. */
export interface ChaosNotes {
  form: Omit<ChaosForm, 'without'>;
  without: readonly RuleName[] | null;
  sweep: Sweep | null;
  chosen: Trial | null;
  /** Keyed by `keyOf`. */
  shrunk: readonly (readonly [failure: string, left: ShrunkFailure])[];
}

const dials = is.record(is.oneOf(...DIALS), count);
const trial = { style: is.text, seed: count };
const numbers = { servers: count, actions: count, steps: count };
const failure = having<SweepResult>({ ...trial, ...numbers, property: text, problem: text }, [
  ...Object.keys(trial),
  ...Object.keys(numbers),
]);
const sweep = having<Sweep>({
  status: is.oneOf('running', 'ended', 'cancelled'),
  done: count,
  total: count,
  failed: count,
  perSecond: orNull(amount),
  failures: is.list(failure, MAX_FAILURES),
  faults: is.record(is.text, count),
  without: rules,
  dials,
  guided: is.boolean,
});
const left = having<ShrunkFailure>({
  property: text,
  problem: text,
  runs: count,
  actions: count,
  actionsBefore: count,
  scenario,
});

export const chaosNotes = having<ChaosNotes>({
  form: having({ style: is.text, first: is.text, count: is.text, dials, guided: is.boolean }),
  without: orNull(rules),
  sweep: orNull(sweep),
  chosen: orNull(having(trial)),
  shrunk: is.list(having({ 0: is.text, 1: left }), MAX_FAILURES),
});
