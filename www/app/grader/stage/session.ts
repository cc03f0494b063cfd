import { batch, signal } from '@preact/signals-core';
import { calmTrial } from '../../../../course/grader/tests.js';
import type { Action, Failure, Recording, Source, Stage, Trial } from '../../../../course/grader/types.js';
import type { Run } from '../../../src/engine/run.js';
import { languageIn } from '../../../src/i18n/index.js';
import { RecordedRun } from '../../../src/scenario/recorded/recorded-run.js';
import type { Store } from '../../../src/store/store.js';
import { newRunView } from '../../../src/store/ui-state.js';
import { type Runner, RunnerError } from '../runner/client.js';
import { AHEAD_MS, MAX_MS, recordedPast, withActions } from './by-hand.js';
import { WORDS } from './strings.js';

/** A recording with what it was made from. The editor's text may have changed since. */
export interface Shown extends Recording {
  source: Source;
  trial: Trial;
  /** The user's own run, which takes actions. Otherwise it is a test's. */
  isByHand: boolean;
}

export type View = 'logs' | 'events' | 'diagram' | 'inspect' | 'console';
export type Status = 'recording' | 'debugging' | 'debugged' | 'needsTools' | null;
export type CallInfo = Recording['calls'][number];

const SEED = 1;
/** Playback that is this near to the end of its recording has more of the run recorded. */
const NEAR_END_MS = 500;

/** The learner's run that the store shows, and the requests that replace it. */
export class StageSession {
  readonly shown = signal<Shown | null>(null);
  readonly status = signal<Status>(null);
  readonly view = signal<View>('events');
  readonly #store: Store;
  readonly #runner: Runner;
  readonly #onProblem: (problem: Failure | RunnerError | null) => void;
  /** The trials before each action by hand, with the time of that action. */
  readonly #undo = signal<readonly { trial: Trial; atMs: number }[]>([]);
  /** The trial that is being recorded. A quick second action is added to that one. */
  #pending: Trial | null = null;
  #debugRequests = 0;
  #reported: Failure | null = null;
  #servers = 3;

  constructor(store: Store, runner: Runner, onProblem: (problem: Failure | RunnerError | null) => void) {
    this.#store = store;
    this.#runner = runner;
    this.#onProblem = onProblem;
  }

  get canUndo(): boolean {
    return this.#undo.value.length > 0;
  }

  /** The trial that the next action is added to. */
  get trial(): Trial | undefined {
    return this.#pending ?? this.shown.value?.trial;
  }

  async run(source: Source, stage: Stage, servers = this.#servers): Promise<void> {
    this.#servers = servers;
    await this.#begin(source, recordedPast(calmTrial(stage, servers, SEED), 0), true, () => {});
    if (!this.#store.state.still) this.#store.play();
  }

  open(source: Source, trial: Trial): Promise<Shown> {
    return this.#begin(source, trial, false, (run, { failure }) => run.seek(failure ? lastStepOf(run) : 0));
  }

  act(actions: Action[]): void {
    const { trial } = this;
    const { run } = this.#store;
    if (!trial || !run) return;
    // The shown time is rounded, so the action could otherwise come before the step that is shown.
    const atMs = Math.min(MAX_MS, Math.ceil(run.frame().header.timeMs));
    this.#undo.value = [...this.#undo.value, { trial, atMs }];
    this.#change(withActions(trial, actions, atMs), atMs);
  }

  undo(): void {
    const last = this.#undo.value.at(-1);
    this.#undo.value = this.#undo.value.slice(0, -1);
    if (last) this.#change(last.trial, last.atMs);
  }

  /** Called whenever the position changes: reports a failure that playback has reached, and records ahead of playback. */
  follow(): void {
    const shown = this.shown.value;
    const { run, state } = this.#store;
    if (!shown?.isByHand || !run) return;
    const { step, headStep, timeMs } = run.frame().header;
    if (shown.failure && step === headStep && this.#reported !== shown.failure) {
      this.#reported = shown.failure;
      this.#onProblem(shown.failure);
    }
    if (state.playing && (timeMs > shown.trial.endMs - NEAR_END_MS || step === headStep)) this.extend();
  }

  /** Records more of a run by hand, and returns whether there is more. With `plays`, playback that stops at the end resumes. */
  extend(plays = true): boolean {
    const shown = this.shown.value;
    const { run } = this.#store;
    if (!shown?.isByHand || !run || shown.failure || shown.trial.endMs >= MAX_MS) return false;
    // Only the election and heartbeat timers are recorded. Any other would have fired in so long a time.
    const isSilent = run.stepAt(shown.trial.endMs - AHEAD_MS / 2) === lastStepOf(run);
    if (isSilent && run.frame().servers.every(({ timerKind }) => timerKind === 0)) return false;
    if (!this.#pending) this.#change(recordedPast(shown.trial, shown.trial.endMs), undefined, plays);
    return true;
  }

  /** A step has at most one call. */
  callAt(step: number): CallInfo | undefined {
    return this.shown.value?.calls.find((call) => call.step === step);
  }

  async debug({ call, step }: CallInfo): Promise<void> {
    const shown = this.shown.value;
    if (!shown) return;
    if (typeof shown.source !== 'string') return this.#store.say(WORDS[languageIn(this.#store.t.tag)].noDebugger);
    const request = ++this.#debugRequests;
    this.#store.player?.seek(step);
    this.status.value = 'debugging';
    const status = await this.#runner.debug(shown.source, shown.trial, call).then(
      (hasPaused) => (hasPaused ? 'debugged' : 'needsTools'),
      (error) => this.report(error),
    );
    if (request === this.#debugRequests && this.status.value === 'debugging') this.status.value = status;
  }

  stop(): void {
    this.#runner.stop('record');
    this.#runner.stop('debug');
    this.dismiss();
  }

  dismiss(): void {
    this.status.value = null;
  }

  /** Hands on the error of a request that nobody waits for. */
  report(error: RunnerError): null {
    if (error.code !== 'stopped') this.#onProblem(error);
    return null;
  }

  async #begin(source: Source, trial: Trial, isByHand: boolean, place: Placement): Promise<Shown> {
    this.#store.player?.pause();
    this.#runner.stop('debug');
    return this.#record({ source, trial, isByHand }, (run, shown) => {
      this.#undo.value = [];
      this.#reported = null;
      this.#store.set({ selection: { kind: 'server', id: shown.failure?.server ?? 1 } });
      if (shown.failure?.call != null || this.shown.peek()?.trial.stage !== trial.stage)
        this.view.value = trial.stage === 1 ? 'events' : 'logs';
      place(run, shown);
    });
  }

  /** Replaces the trial of a run by hand, and continues at `atMs`. Without it, playback goes on while the trial is recorded. */
  #change(trial: Trial, atMs?: number, resumesAtEnd = false): void {
    const shown = this.shown.peek();
    const store = this.#store;
    if (!shown) return;
    if (this.#reported) this.#onProblem(null);
    this.#reported = null;
    // Held, not paused: the user may press Play or Pause meanwhile.
    if (atMs !== undefined) store.suspend(true);
    let plays = false;
    this.#record({ source: shown.source, trial, isByHand: true }, (run) => {
      const { timeMs = 0, nextTimeMs = 0 } = store.run?.frame().header ?? {};
      plays = store.state.playing || (resumesAtEnd && nextTimeMs < 0);
      run.seekTime(atMs ?? timeMs);
    }).then(
      () => plays && store.play(),
      (error) => {
        if (!this.#pending) store.player?.pause();
        this.report(error);
      },
    );
  }

  async #record(request: Omit<Shown, keyof Recording>, place: Placement): Promise<Shown> {
    const store = this.#store;
    this.#pending = request.trial;
    this.status.value = 'recording';
    try {
      const shown = { ...(await this.#runner.record(request.source, request.trial)), ...request };
      const run = RecordedRun.parse(shown.run);
      batch(() => {
        place(run, shown);
        const { selection } = store.state;
        store.close();
        this.shown.value = shown;
        store.open(run, { ...newRunView(), ...(selection?.kind !== 'message' && { selection }) });
      });
      return shown;
    } catch (error) {
      throw error instanceof RunnerError ? error : new RunnerError('crashed', error);
    } finally {
      if (this.#pending === request.trial) {
        this.#pending = null;
        this.status.value = null;
        store.suspend(false);
      }
    }
  }
}

/** Moves a new run to where it is first shown. */
type Placement = (run: Run, shown: Shown) => void;

const lastStepOf = (run: Run): number => run.frame().header.headStep;
