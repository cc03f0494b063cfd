import type { HistoryReport } from '../../model/index.js';
import { failureOf } from '../../state/failure.js';
import type { Hooks, JudgeProgress } from '../../workshop.js';
import type { Judgement } from './history.js';

/** A consistency check that runs in the worker, and its latest result. */
export class Check {
  state: Judgement = { status: 'none' };
  readonly #onChange: () => void;
  #abort: AbortController | null = null;
  /** The result that a cancelled check falls back to. */
  #previous: Judgement = { status: 'none' };

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Replaces the running check, if any. `untilMs` is the end of the history that is checked. */
  start(untilMs: number, run: (hooks: Hooks<JudgeProgress>) => Promise<HistoryReport>): void {
    this.cancel();
    this.#previous = this.state.status === 'judged' ? this.state : { status: 'none' };
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    const show = (state: Judgement) => signal.aborted || this.#set(state);
    show({ status: 'judging', decided: 0 });
    run({ signal, onProgress: ({ decided }) => show({ status: 'judging', decided }) }).then(
      (report) => show({ status: 'judged', report, untilMs }),
      (error: unknown) => show({ status: 'failed', failure: failureOf(error) }),
    );
  }

  cancel(): void {
    if (this.state.status !== 'judging') return;
    this.#abort?.abort();
    this.#set(this.#previous);
  }

  /** Cancels, and discards the result. */
  clear(): void {
    this.cancel();
    this.state = { status: 'none' };
  }

  #set(state: Judgement): void {
    this.state = state;
    this.#onChange();
  }
}
