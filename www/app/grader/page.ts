// The state of the Build page, and what its buttons do.

import type { Failure, Problem, Progress, Report, Source, Stage, Trial } from '../../../course/grader/types.js';
import type { Language } from '../../src/i18n/index.js';
import { finished, markFinished } from '../progress.js';
import { hashOf, parseHash, STAGES, trialsIn } from './address.js';
import { Runner, RunnerError } from './runner/client.js';
import type { StagePane } from './stage.js';
import { reveal } from './views/reveal.js';
import { Workspace } from './workspace.js';

export type Tab = 'brief' | 'cluster';

/** What the card under the editor says. `source` is the code that it is about. */
export type Result = { source: Source } & (
  | { kind: 'testing' | 'stopped' }
  | { kind: 'passed'; report: Report }
  /** The run of a failure file has no failure today. */
  | { kind: 'replayed'; notes: Problem[] }
  /** `isOpen`: the cluster pane shows its run. */
  | { kind: 'failed'; failure: Failure; isOpen: boolean; showsHint: boolean }
  | { kind: 'error'; error: RunnerError }
);

/** How many seeds of earlier failures run first. */
const MAX_SEEDS = 20;

/** Where no line is to blame, code is missing, and the hint says what to write. */
const failed = (source: Source, failure: Failure, isOpen: boolean): Result & { kind: 'failed' } => ({
  kind: 'failed',
  source,
  failure,
  isOpen,
  showsHint: failure.line === null,
});

/** The learner's line, then its callers. Failing that, a nearby line or the first line of the handler. */
export function linesOf({ line, callers, nearby, handlerLine }: Failure): number[] {
  if (line !== null) return [line, ...callers];
  if (nearby) return [nearby.line];
  return handlerLine ? [handlerLine] : [];
}

export const hasPassed = (stage: Stage): boolean => finished('stages').has(String(stage));

export class Page {
  language: Language = 'en';
  stage: Stage = STAGES.find((stage) => !hasPassed(stage)) ?? 4;
  tab: Tab = 'brief';
  /** The number of hints that are shown, by stage. */
  readonly hints = new Map<Stage, number>();
  readonly trials = trialsIn(location.search);
  /** Whether the first note fails the tests. */
  isStrict = false;
  /** Of the tests that are running. */
  progress: Progress | null = null;
  /** Of the tests that ran last. */
  report: Report | null = null;
  result: Result | null = null;
  pane: StagePane | null = null;
  readonly workspace: Workspace;
  readonly draw: () => void;
  readonly #runner = new Runner();
  #failedSeeds: number[] = [];
  /** The code that the cluster pane runs. */
  #paneSource: Source | null = null;

  constructor(draw: () => void) {
    this.draw = draw;
    this.workspace = new Workspace({
      onChange: draw,
      onSwap: () => {
        const { preview } = this.workspace;
        if (preview?.kind === 'failure') this.stage = preview.trial.stage;
        this.#reset();
        if (preview?.kind === 'module') void this.test();
      },
    });
  }

  get isTesting(): boolean {
    return this.result?.kind === 'testing';
  }

  get hasRun(): boolean {
    return this.pane !== null && this.#paneSource !== null;
  }

  setLanguage(language: Language): void {
    this.language = language;
    this.workspace.editor?.setLanguage(language);
    this.pane?.setLanguage(language);
    this.draw();
  }

  async followAddress(): Promise<void> {
    const { stage, code } = parseHash(location.hash);
    const { preview } = this.workspace;
    this.stage = stage ?? this.stage;
    if (code) await this.workspace.showLink(code);
    else if (preview?.kind === 'link') this.workspace.show(null);
    else this.#reset();
    this.draw();
  }

  selectStage(stage: Stage): void {
    this.showTab('brief');
    if (stage === this.stage) return;
    this.stage = stage;
    this.#reset();
  }

  showTab(tab: Tab): void {
    this.tab = tab;
    if (tab === 'brief') this.pane?.pause();
    this.draw();
  }

  async test(): Promise<void> {
    if (this.isTesting) return;
    const { stage, trials, isStrict: strict } = this;
    const { source } = this.workspace;
    const testing: Result = { kind: 'testing', source };
    this.pane?.pause();
    this.report = this.progress = null;
    this.#setResult(testing);
    const onProgress = (progress: Progress) => {
      if (this.result !== testing) return;
      this.progress = progress;
      this.draw();
    };
    try {
      const options = { stage, trials, strict, firstSeeds: this.#failedSeeds };
      const report = await this.#runner.grade(source, options, onProgress);
      if (this.result !== testing) return;
      this.progress = null;
      this.report = report;
      if (report.failure) return await this.#openFailure(source, report.failure);
      if (this.workspace.isOwn) markFinished(String(stage), 'stages');
      // The pane may still show a failure of earlier code.
      if (this.#paneSource !== source) this.#paneSource = null;
      this.#setResult({ kind: 'passed', source, report });
      if (this.tab === 'cluster' && !this.hasRun) await this.#inPane(source, (pane) => pane.run(source, stage));
    } catch (error) {
      if (this.result !== testing) return;
      this.progress = null;
      this.#showError(source, error);
    }
  }

  stop(): void {
    if (!this.isTesting) return;
    this.#runner.stop();
    this.progress = null;
    this.#setResult({ kind: 'stopped', source: this.workspace.source });
  }

  async run(): Promise<void> {
    const { source } = this.workspace;
    if (!this.isTesting) this.#setResult(null);
    await this.#inPane(source, (pane) => pane.run(source, this.stage));
  }

  /** Runs the trial of the failure file that is shown. */
  async replay(trial: Trial, expectedHash: string): Promise<void> {
    const { source } = this.workspace;
    this.stop();
    const replayed = await this.#inPane(source, (pane) => pane.open(source, trial));
    if (!replayed) return;
    if (!replayed.failure) return this.#setResult({ kind: 'replayed', source, notes: replayed.notes });
    this.#showProblem(source, replayed.failure);
    if (replayed.hash !== expectedHash) this.workspace.notify({ text: (t) => t.otherHash, isError: true });
  }

  /** Shows the run of a note of the last report, and marks its line. */
  async showNote(note: Failure): Promise<void> {
    const { result } = this;
    if (!result) return;
    this.#mark(result.source, note);
    await this.#inPane(result.source, (pane) => pane.open(result.source, note.trial));
  }

  /** Brings back the run of the failure, which that of a note may have replaced. */
  async #reopen(): Promise<void> {
    const { result } = this;
    if (result?.kind !== 'failed' || !this.pane?.showsOtherTest(result.failure.hash)) return;
    this.#mark(result.source, result.failure);
    await this.#inPane(result.source, (pane) => pane.open(result.source, result.failure.trial));
  }

  #mark(source: Source, failure: Failure | null): void {
    this.workspace.editor?.markLines(
      failure && typeof source === 'string' && source === this.workspace.source ? linesOf(failure) : [],
    );
  }

  /** Puts the cursor into one of the lines of the failure. */
  async goToLine(index: number): Promise<void> {
    await this.#reopen();
    this.workspace.editor?.goToMark(index);
  }

  async debug(): Promise<void> {
    await this.#reopen();
    if (this.result) await this.#inPane(this.result.source, (pane) => pane.debug());
  }

  async why(): Promise<void> {
    await this.#reopen();
    this.showTab('cluster');
    this.pane?.why();
  }

  async #openFailure(source: Source, failure: Failure): Promise<void> {
    const { test, seed } = failure.trial;
    if (test === 'random') this.#failedSeeds = [...new Set([seed, ...this.#failedSeeds])].slice(0, MAX_SEEDS);
    const result = failed(source, failure, false);
    this.#setResult(result);
    // Source that cannot be loaded has no run.
    if (failure.call === null && failure.step === 0) return;
    result.isOpen = (await this.#inPane(source, (pane) => pane.open(source, failure.trial))) !== undefined;
    this.draw();
  }

  /** Shows the cluster pane and uses it. `undefined`: that failed, or other code or another stage was chosen meanwhile. */
  async #inPane<T>(source: Source, use: (pane: StagePane) => Promise<T>): Promise<T | undefined> {
    this.#paneSource = source;
    try {
      const { StagePane } = await import('./stage.js');
      if (this.#paneSource !== source) return undefined;
      this.pane ??= new StagePane(document.querySelector('#stage') as HTMLElement, this.#runner, {
        onProblem: (problem) => this.#paneSource !== null && this.#showProblem(this.#paneSource, problem),
      });
      this.pane.setLanguage(this.language);
      this.showTab('cluster');
      const outcome = await use(this.pane);
      return this.#paneSource === source ? outcome : undefined;
    } catch (error) {
      const isStopped = error instanceof RunnerError && error.code === 'stopped';
      if (this.#paneSource === source && !isStopped && !this.isTesting) this.#showError(source, error);
      return undefined;
    }
  }

  /** What the cluster pane reports never interrupts the tests, and does not replace their fuller account of the same run. */
  #showProblem(source: Source, problem: Failure | RunnerError | null): void {
    const { result } = this;
    if (this.isTesting) return;
    if (problem instanceof RunnerError) this.#showError(source, problem);
    else if (!problem) {
      if (result?.kind === 'error' || (result?.kind === 'failed' && result.isOpen)) this.#setResult(null);
    } else if (result?.kind !== 'failed' || result.failure.hash !== problem.hash) {
      this.#setResult(failed(source, problem, problem.call !== null));
    }
  }

  #showError(source: Source, error: unknown): void {
    if (error instanceof RunnerError) {
      this.#setResult({ kind: 'error', source, error });
      return;
    }
    console.warn(error);
    if (this.isTesting) this.#setResult(null);
    this.workspace.notify({ text: (t) => t.notLoaded, isError: true });
  }

  #setResult(result: Result | null): void {
    this.result = result;
    // The card takes room from the editor, which then scrolls to the line.
    this.draw();
    this.#mark(result?.source ?? '', result?.kind === 'failed' ? result.failure : null);
    // The editor scrolls in the next frame, and on a narrow screen it moves the page too.
    if (result?.kind === 'failed') requestAnimationFrame(() => reveal('.result', false));
  }

  /** The results are about other code, or about another stage. */
  #reset(): void {
    const { preview } = this.workspace;
    this.stop();
    this.pane?.pause();
    this.tab = 'brief';
    this.report = this.#paneSource = null;
    history.replaceState(null, '', hashOf(this.stage, preview?.kind === 'link' ? preview.code : null));
    this.#setResult(null);
  }
}
