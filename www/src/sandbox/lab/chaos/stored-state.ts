import type { FaultRates, RuleName, ShrunkFailure, SweepResult } from '../../../analysis/index.js';
import * as is from '../../../engine/arguments.js';
import type { ChaosForm, Trial } from '../../../store/commands/chaos-command.js';
import { amount, count, objectWith, orNull, rules, scenario, text } from '../../../store/session/stored-shapes.js';
import type { Sweep } from './chaos.js';
import { RESULTS } from './diagnosis.js';
import { FAULT_KINDS } from './fault-rates.js';

/** The most failures that are kept. A sweep can find millions. */
export const MAX_FAILURES = 1_000;

/** The chaos state that is stored in the session. */
interface ChaosNotes {
  form: Omit<ChaosForm, 'without'>;
  without: readonly RuleName[] | null;
  sweep: Sweep | null;
  chosen: Trial | null;
  /** Keyed by `keyOf`. */
  shrunk: readonly (readonly [failure: string, left: ShrunkFailure])[];
}

/** Stored sessions have the fault rates under the key `dials`. */
type Stored<T> = Omit<T, 'faultRates'> & { dials: FaultRates };

interface StoredNotes extends Omit<ChaosNotes, 'form' | 'sweep'> {
  form: Stored<ChaosNotes['form']>;
  sweep: Stored<Sweep> | null;
}

const dials = is.record(is.oneOf(...FAULT_KINDS), count);
const symptom = objectWith({ property: is.text, atMs: amount, facts: is.list(objectWith({ type: is.text }), 2) });
const unreachable = objectWith({ server: count, how: is.oneOf('cutOff', 'cannotReceive', 'cannotSend', 'paused') });
const diagnosis = objectWith(
  {
    severity: is.oneOf('harm', 'violation', 'progress'),
    symptom,
    firstViolation: symptom,
    allowedBy: rules,
    recovery: objectWith({
      atMs: amount,
      blackout: is.boolean,
      unreachable: is.list(unreachable),
      reconnectedMs: orNull(amount),
    }),
  },
  ['severity', 'symptom', 'allowedBy'],
);
const trial = { style: is.text, seed: count };
const numbers = { servers: count, actions: count, steps: count };
const failure = objectWith<SweepResult>({ ...trial, ...numbers, property: text, problem: text, diagnosis }, [
  ...Object.keys(trial),
  ...Object.keys(numbers),
]);
const sweepFields = {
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
};
const sweep = objectWith<Stored<Sweep>>(
  { ...sweepFields, results: is.record(is.oneOf(...RESULTS), count) },
  Object.keys(sweepFields),
);
const leftFields = {
  property: text,
  problem: text,
  runs: count,
  actions: count,
  actionsBefore: count,
  scenario,
};
const left = objectWith<ShrunkFailure>({ ...leftFields, diagnosis }, Object.keys(leftFields));

const storedNotes = objectWith<StoredNotes>({
  form: objectWith({ style: is.text, first: is.text, count: is.text, dials, guided: is.boolean }),
  without: orNull(rules),
  sweep: orNull(sweep),
  chosen: orNull(objectWith(trial)),
  shrunk: is.list(objectWith({ 0: is.text, 1: left }), MAX_FAILURES),
});

export function storedChaosNotes({ form, sweep, ...rest }: ChaosNotes): StoredNotes {
  return { ...rest, form: toStored(form), sweep: sweep && toStored(sweep) };
}

/** Throws if the stored value is damaged. */
export function readChaosNotes(stored: unknown): ChaosNotes {
  const { form, sweep, ...rest } = storedNotes(stored, 'notes');
  return { ...rest, form: fromStored(form), sweep: sweep && fromStored(sweep) };
}

const toStored = <T extends { faultRates: FaultRates }>({ faultRates, ...rest }: T) => ({ ...rest, dials: faultRates });
const fromStored = <T extends { dials: FaultRates }>({ dials, ...rest }: T) => ({ ...rest, faultRates: dials });
