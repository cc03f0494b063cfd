import { type Checker, isAnswered, rememberCheck } from '../../analysis/clients/history-check.js';
import type { OperationView } from '../../analysis/index.js';
import type { Packed } from '../../engine/formats/transcript.js';
import { atHead, type Run, type RunWith } from '../../engine/run.js';
import type { CheckProgress, HistoryReport, Hooks, Workshop } from '../../workshop.js';
import { loadModule } from '../failure.js';

/** The checker stops after this many operations. */
const MAX_OPERATIONS = 300;

/**
 * Runs a consistency check on a separate instance of the worker. A search cannot be interrupted, so it would block other tasks, and
 * cancelling it means terminating the worker.
 */
export async function runCheck<T>(check: (workshop: Workshop) => Promise<T>): Promise<T> {
  const { Workshop } = await loadModule(import('../../workshop.js'));
  const workshop = new Workshop();
  try {
    return await check(workshop);
  } finally {
    workshop.dispose();
  }
}

/** Checks the client history of a recording. */
export function checkRecording(recording: Packed, hooks: Hooks<CheckProgress>): Promise<HistoryReport> {
  return runCheck((workshop) => workshop.checkRun(recording, hooks));
}

export const checker: Checker = (recording) => runCheck((workshop) => workshop.checkAnswers(recording));

/** Whether an answer has told its client something about a key's value. Without one, a history cannot be wrong. */
const hasObserved = ({ kind, outcome }: OperationView): boolean =>
  outcome === 'ok' && (kind === 'get' || kind === 'cas');

/**
 * Checks the answers on a run's current branch, for `checkOf` and `findingOf`. A run with only writes is checked only if the caller
 * `needsVerdict`.
 */
export async function checkAnswers(run: RunWith<'act'>, needsVerdict: boolean): Promise<void> {
  const { branch, headStep } = run.frame().header;
  if (needsVerdict || atHead(run).history({ limit: MAX_OPERATIONS }).some(hasObserved))
    rememberCheck(run, branch, await checker(run.at(headStep).pack()));
}

interface Followed {
  /** The branch and its last step, when `unasked` was read. */
  position: string;
  unasked: OperationView[];
  /** The answers that the checker has been asked about, by branch and id. */
  asked: Set<string>;
  isBusy: boolean;
}

const followed = new WeakMap<Run, Followed>();

/** Like `checkAnswers`, for a run that goes on. Call it after each change, and after `onChecked`: it checks only if there are new answers. */
export function followAnswers(run: RunWith<'act'>, needsVerdict: boolean, onChecked: () => void): void {
  const known = followed.get(run) ?? { position: '', unasked: [], asked: new Set<string>(), isBusy: false };
  followed.set(run, known);
  const { branch, headStep, clients } = run.frame().header;
  if (known.isBusy || clients > MAX_OPERATIONS) return;
  const keyOf = ({ id }: OperationView) => `${branch} ${id}`;
  if (known.position !== `${branch} ${headStep}`) {
    known.position = `${branch} ${headStep}`;
    const head = atHead(run);
    const operations = head.frame().header.clients > MAX_OPERATIONS ? [] : head.history();
    known.unasked = operations.filter((one) => isAnswered(one) && !known.asked.has(keyOf(one)));
  }
  if (!known.unasked.some((one) => needsVerdict || hasObserved(one))) return;
  for (const answer of known.unasked.splice(0)) known.asked.add(keyOf(answer));
  known.isBusy = true;
  checkAnswers(run, true)
    // Without a result, as when the page is offline, the views still claim what they can prove.
    .catch(() => {})
    .finally(() => {
      known.isBusy = false;
      onChecked();
    });
}
