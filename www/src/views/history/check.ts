// Runs consistency checks of a history in the worker: on request, or at each pause of a lesson.

import type { HistoryReport, OperationView } from '../../analysis/index.js';
import type { RunWith } from '../../engine/run.js';
import { failureOf } from '../../store/failure.js';
import { checkRecording } from '../../store/queries/consistency-check.js';
import type { CheckProgress, Hooks } from '../../workshop.js';
import { isSame } from './feed.js';
import type { CheckedHistory, CheckState } from './state.js';

/** A consistency check that runs in the worker, and its latest result. */
export class Check {
  state: CheckState = { status: 'none' };
  readonly #onChange: () => void;
  #abort: AbortController | null = null;
  /** The result that a cancelled check falls back to. */
  #previous: CheckState = { status: 'none' };

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Replaces the running check, if any. */
  start(run: (hooks: Hooks<CheckProgress>) => Promise<HistoryReport>, of?: CheckedHistory): void {
    this.cancel();
    this.#previous = this.state.status === 'checked' ? this.state : { status: 'none' };
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    const show = (state: CheckState) => signal.aborted || this.#set(state);
    show({ status: 'checking', decided: 0 });
    run({ signal, onProgress: ({ decided }) => show({ status: 'checking', decided }) }).then(
      (report) => show({ status: 'checked', report, of }),
      (error: unknown) => show({ status: 'failed', failure: failureOf(error) }),
    );
  }

  cancel(): void {
    if (this.state.status !== 'checking') return;
    this.#abort?.abort();
    this.#set(this.#previous);
  }

  /**
   * Drops the verdicts that are not about these operations of the checked branch. Only a violation of linearizability is true of
   * every longer history.
   */
  keepIfAbout(operations: readonly OperationView[]): void {
    const { state } = this;
    if (state.status !== 'checked' || state.outdated || state.of?.operations === operations) return;
    const { of } = state;
    // After a visit to another branch, the same operations have been read again.
    if (of?.operations.length === operations.length && operations.every((one, id) => isSame(of.operations[id], one))) {
      this.state = { ...state, of: { ...of, operations } };
      return;
    }
    const [strongest] = state.report.levels;
    const levels = strongest?.verdict === 'violated' ? [strongest] : [];
    this.state = { ...state, report: { ...state.report, levels }, outdated: strongest?.verdict ?? 'exhausted' };
  }

  /** Cancels, and discards the result. */
  clear(): void {
    this.cancel();
    this.state = { status: 'none' };
  }

  #set(state: CheckState): void {
    this.state = state;
    this.#onChange();
  }
}

/** A lesson's histories are short. A longer one is left to the Lab. */
const MAX_OPERATIONS = 300;

interface CheckedRun {
  frameKey: string;
  playing: boolean;
  operations: number;
}

/** Checks a lesson's history up to each moment at which the run pauses. */
export class MomentCheck {
  readonly #check: Check;
  #key = '';
  #run: object | null = null;

  constructor(onChange: () => void) {
    this.#check = new Check(onChange);
  }

  /** The result for the current moment of `run`. `frameKey` differs for each moment. */
  at(run: RunWith<'act'>, { frameKey, playing, operations }: CheckedRun): CheckState {
    const key = playing || operations === 0 || operations > MAX_OPERATIONS ? '' : frameKey;
    if (key !== this.#key || run !== this.#run) {
      this.#key = key;
      this.#run = run;
      this.#check.clear();
      if (key) this.#check.start((hooks) => checkRecording(run.pack(), hooks));
    }
    return this.#check.state;
  }

  dispose(): void {
    this.#check.cancel();
  }
}
