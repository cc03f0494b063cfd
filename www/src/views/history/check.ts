// Runs consistency checks of a history in the worker: on request, at each pause of a lesson, or once for a whole story.

import { rememberCheck } from '../../analysis/clients/history-check.js';
import type { HistoryReport } from '../../analysis/index.js';
import type { RunWith } from '../../engine/run.js';
import { failureOf } from '../../store/failure.js';
import { checkRecording, checkStory } from '../../store/queries/consistency-check.js';
import type { CheckProgress, Hooks } from '../../workshop.js';
import type { CheckState } from './state.js';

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

  /** Replaces the running check, if any. `untilMs` is the end of the history that is checked. */
  start(untilMs: number, run: (hooks: Hooks<CheckProgress>) => Promise<HistoryReport>): void {
    this.cancel();
    this.#previous = this.state.status === 'checked' ? this.state : { status: 'none' };
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    const show = (state: CheckState) => signal.aborted || this.#set(state);
    show({ status: 'checking', decided: 0 });
    run({ signal, onProgress: ({ decided }) => show({ status: 'checking', decided }) }).then(
      (report) => show({ status: 'checked', report, untilMs }),
      (error: unknown) => show({ status: 'failed', failure: failureOf(error) }),
    );
  }

  cancel(): void {
    if (this.state.status !== 'checking') return;
    this.#abort?.abort();
    this.#set(this.#previous);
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
      if (key) this.#check.start(0, (hooks) => checkRecording(run.pack(), hooks));
    }
    return this.#check.state;
  }

  dispose(): void {
    this.#check.cancel();
  }
}

/** Checks a lesson's whole story once, for its dots. Outside the story, it checks again whenever the run pauses further on. */
export class StoryCheck {
  readonly #onChange: () => void;
  #checked: { run: object; branch: number; step: number; abort: AbortController } | null = null;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** `isGrowing`: the run is taking new steps, so a check would be outdated at once. */
  follow(run: RunWith<'act'>, step: number, isGrowing: boolean): void {
    const { branch } = run.frame().header;
    const before = this.#checked;
    const isSameRun = before?.run === run && before.branch === branch;
    if (isSameRun && (isGrowing || step <= before.step)) return;
    this.dispose();
    if (isGrowing) return;
    this.#checked = { run, branch, step, abort: new AbortController() };
    const { signal } = this.#checked.abort;
    const { clients } = run.at(step).frame().header;
    if (clients === 0 || clients > MAX_OPERATIONS) return;
    checkStory(run, step, { signal })
      .then((result) => {
        if (signal.aborted) return;
        rememberCheck(run, result);
        this.#onChange();
      })
      // A failed check is ignored, because the drawing is complete without dots.
      .catch(() => {});
  }

  dispose(): void {
    this.#checked?.abort.abort();
    this.#checked = null;
  }
}
