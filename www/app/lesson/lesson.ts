import type { RaftPlayground } from '../../src/raft-playground.js';
import type { Store } from '../../src/store/store.js';
import type { UiState } from '../../src/store/ui-state.js';
import { markFinished } from '../progress.js';
import { formatHash, isRuleOff, type Place, runOf, variantOf } from './address.js';
import { Column, type LessonState } from './column.js';
import { all, one } from './dom.js';
import { Exploration } from './exploration.js';
import { Figure } from './figure.js';
import { Outcomes } from './outcomes.js';
import { type Pair, pairRuns, sequelsOf } from './pair.js';
import { RunText, stepInView } from './run-text.js';

/** Whether an open question comes before the next step. */
const asksAfter = (run: RunText, step: number): boolean => run.steps[step]?.prediction?.isAnswered === false;

/** The element shows only the cluster at the opening, and hides its voter table until a question is answered. */
function pageState(state: LessonState): NonNullable<UiState['lessonPage']> {
  const { run, step, phase, inStory } = state;
  if (!inStory || phase === 'explore') return 'steps';
  if (step === 0 && phase === 'step') return 'opening';
  return asksAfter(run, stepInView(state)) ? 'question' : 'steps';
}

/** Keeps the text, the figure and the address at the same place in a lesson. */
export class Lesson {
  readonly column: Column;
  readonly #runs: Map<string, RunText>;
  readonly #pairs: Map<RunText, Pair>;
  readonly #sequels: Map<RunText, RunText>;
  readonly #figure: Figure;
  readonly #outcomes: Outcomes;
  readonly #exploration: Exploration | null;
  #state: LessonState;

  constructor(root: HTMLElement, element: RaftPlayground) {
    const on = { step: (step: number) => this.#show(this.#state.run, step), answer: () => this.#set({}) };
    this.#runs = new Map(all('.run', root).map((run) => [run.dataset.run as string, new RunText(run, on)]));
    this.#pairs = pairRuns(this.#runs);
    this.#sequels = sequelsOf(this.#runs, this.#pairs);
    this.column = new Column(root, this.#runs, this.#pairs, this.#sequels);
    this.#outcomes = new Outcomes(element);
    this.#figure = new Figure(element, {
      moment: (step, inStory) => this.#follow(step, inStory),
      frame: () => this.#followPlayback(),
      failure: (failure) => {
        if (this.#state.phase === 'explore') this.#exploration?.showRefusal(failure);
        else root.classList.add('text-only');
      },
    });
    // The figure may grow when its run arrives, and takes that room from the text.
    new ResizeObserver(() => this.column.present(this.#state)).observe(element);
    const sliders = root.querySelector<HTMLElement>('.exploration');
    this.#exploration = sliders && new Exploration(sliders, this.#figure);
    this.#state = { run: this.#run('main'), step: 0, phase: 'step', inStory: true };
  }

  /** Whether a question is shown that has not been answered. */
  get isAsking(): boolean {
    const { run, step, phase } = this.#state;
    return phase === 'predict' && asksAfter(run, step);
  }

  /** Shows a place. What the lesson does not have is replaced by the nearest that it has. */
  open({ run: key, at }: Place): void {
    const run = this.#run(key);
    const last = run.steps.length;
    if (at === 'takeaway') this.#show(run, last, 'takeaway');
    else if (at === 'outcomes') this.showOutcomes(run);
    else if (at !== 'explore') this.#show(run, Math.min(at, last));
    else if (this.#exploration) this.explore(isRuleOff(key));
    else this.#show(run, 0);
  }

  next(): void {
    const { run, step, phase, inStory } = this.#state;
    const pair = this.#pairs.get(run);
    const sequel = this.#sequels.get(run);
    const isEnding = phase === 'outcomes' || (phase === 'takeaway' && !pair);
    const isAtEnd = step === run.steps.length;
    const isMoving = this.#figure.isOpen ? this.#figure.element.playing : phase === 'playing';
    if (phase === 'explore') this.backToStory();
    else if (isEnding && sequel) void this.#continueIn(sequel, 0);
    else if (isEnding) this.column.exit.click();
    else if (isAtEnd && run === pair?.first) void this.#continueIn(pair.second, pair.shared);
    else if (isAtEnd) this.showOutcomes();
    else if (inStory && isMoving) this.#finishStep();
    else if (phase === 'step' && asksAfter(run, step)) this.#show(run, step, 'predict');
    else {
      run.steps[step]?.prediction?.skip();
      if (this.#figure.isOpen) this.#playNextStep();
      else void this.#continueIn(run, step);
    }
  }

  back(): void {
    const { run, step, phase } = this.#state;
    const pair = this.#pairs.get(run);
    const before = phase === 'step' ? Math.max(0, step - 1) : step;
    const leavesSecond = run === pair?.second && step >= pair.shared && before <= pair.shared && phase !== 'explore';
    // A learner who has switched runs by hand has not come from the end of the first.
    if (leavesSecond && pair.first.isRead) this.#show(pair.first, pair.first.steps.length);
    else this.#show(run, before);
  }

  /** Ends the story of a run: with both outcomes, or with its takeaway if it is in no pair. */
  showOutcomes(run = this.#state.run): void {
    const last = this.#pairs.get(run)?.second;
    if (last) this.#show(last, last.steps.length, 'outcomes');
    else this.#show(run, run.steps.length, 'takeaway');
  }

  backToStory(): void {
    const { run, step, phase } = this.#state;
    this.#show(run, step, phase === 'takeaway' || phase === 'predict' ? phase : 'step');
  }

  chooseVariant(variant: string, ruleOff = false): void {
    this.#switchTo(this.#run(runOf(variant, ruleOff)));
  }

  switchRule(on: boolean): void {
    if (this.#state.phase === 'explore') this.explore(!on);
    else this.chooseVariant(variantOf(this.#state.run.key), !on);
  }

  explore(ruleOff = isRuleOff(this.#state.run.key)): void {
    if (!this.#exploration) return;
    const run = this.#run(runOf(variantOf(this.#exploration.run), ruleOff));
    const step = run === this.#state.run ? this.#state.step : 0;
    this.#set({ run, step, phase: 'explore', inStory: true });
    this.#exploration.start(!isRuleOff(run.key));
  }

  /** The hash that opens the run in the Sandbox, if the learner has made it differ from the lesson's. */
  changedRun(): Promise<string> | undefined {
    const { phase, inStory } = this.#state;
    return phase === 'explore' || !inStory ? this.#figure.element.cluster?.link?.() : undefined;
  }

  #run(key: string): RunText {
    return (this.#runs.get(key) ?? this.#runs.get(variantOf(key)) ?? this.#runs.get('main')) as RunText;
  }

  /** Switches to another run, at the last step that it shares with this one. */
  #switchTo(other: RunText): void {
    const { run, step, phase } = this.#state;
    if (other === run && phase !== 'explore' && phase !== 'outcomes') return;
    const shared = other === run ? step : Math.min(step, run.sharedSteps(other));
    if (shared === 0 && step > 0) void this.#continueIn(other, 0);
    else this.#show(other, shared);
  }

  /** Waits until a run is open at a step, and goes on to the next one. */
  async #continueIn(run: RunText, step: number): Promise<void> {
    if (asksAfter(run, step)) return this.#show(run, step, 'predict');
    const shown = this.#figure.show(run.key, step);
    this.#set({ run, step, phase: 'playing', inStory: true });
    const isShown = await shown;
    if (isShown && this.#state.run === run && this.#state.phase === 'playing') this.#playNextStep();
  }

  #show(run: RunText, step: number, phase: LessonState['phase'] = 'step'): void {
    void this.#figure.show(run.key, step);
    this.#set({ run, step, phase, inStory: true });
  }

  /** Goes to the end of the step that is playing. With breakpoints in Rust, playback takes it there. */
  #finishStep(): void {
    const { run, step } = this.#state;
    // `<raft-contrast>` has no debugger.
    const store = this.#figure.element.debugTarget?.store?.() as Store | null | undefined;
    if (!store?.playback?.playTo(step + 1, true)) this.#show(run, step + 1);
  }

  /** The figure must be open. */
  #playNextStep(): void {
    const { step } = this.#state;
    const { element } = this.#figure;
    element.playTo(step + 1);
    // With reduced motion, the figure is at the next step already.
    this.#set(element.playing ? { phase: 'playing', inStory: true } : { step: step + 1, phase: 'step', inStory: true });
  }

  #follow(step: number, inStory: boolean): void {
    const state = this.#state;
    if (state.phase === 'explore' || state.phase === 'outcomes') return;
    // A first step at 0 ms waits for Start like any other.
    const isAtStart =
      state.step === 0 && state.phase === 'step' && this.#figure.element.moments[step - 1]?.timeMs === 0;
    if (!inStory) this.#set({ inStory, phase: state.phase === 'playing' ? 'step' : state.phase });
    else if (step !== state.step && !isAtStart) this.#set({ inStory, step, phase: 'step' });
    else if (!state.inStory) this.#set({ inStory });
    if (inStory) void this.#stateViolation();
  }

  /** The figure's own Play also shows a step's text while it plays, unless that would answer an open question. */
  #followPlayback(): void {
    const { run, step, phase, inStory } = this.#state;
    const { playing, moments } = this.#figure.element;
    if (!inStory) return;
    if (playing && (phase === 'step' || phase === 'predict')) {
      // A first step at 0 ms has nothing to play.
      const from = step === 0 && moments[0]?.timeMs === 0 ? 1 : step;
      if (from < run.steps.length && !asksAfter(run, from) && this.#figure.isPast(from))
        this.#set({ step: from, phase: 'playing' });
    } else if (!playing && phase === 'playing' && !this.#figure.isPast(step)) this.#set({ phase: 'step' });
  }

  #set(change: Partial<LessonState>): void {
    this.#state = { ...this.#state, ...change };
    const { run, step, phase } = this.#state;
    const pictured = phase === 'explore' ? run.steps.length : stepInView(this.#state);
    const asked = phase === 'predict' ? run.steps[step]?.prediction?.element.dataset.main : undefined;
    this.#figure.showViews(`${run.key} ${pictured} ${asked}`, run.viewAt(pictured), asked ?? run.mainViewAt(pictured));
    this.#figure.element.dataset.untaught = run.untaughtAt(step);
    this.#figure.element.dataset.page = pageState(this.#state);
    if (this.#exploration) this.#exploration.element.hidden = phase !== 'explore';
    this.column.draw(this.#state);
    const pair = phase === 'outcomes' ? this.#pairs.get(run) : undefined;
    void this.#outcomes.show(pair).then((hasFacts) => hasFacts && this.column.present(this.#state));
    this.column.present(this.#state);
    const isEnding = phase === 'takeaway' || phase === 'outcomes';
    if (isEnding) markFinished(one('main').dataset.lesson as string);
    this.column.drawProgress();
    const hash = formatHash({ run: run.key, at: isEnding || phase === 'explore' ? phase : step });
    if (hash !== location.hash) history.replaceState(null, '', location.pathname + location.search + hash);
  }

  async #stateViolation(): Promise<void> {
    const { run } = this.#state;
    const { cluster, moments } = this.#figure.element;
    // The other designs have no invariant checker.
    if (!cluster?.violations?.().length) return;
    const { violationOf } = await import('./violation.js');
    const violation = cluster === this.#figure.element.cluster && (await violationOf(cluster));
    const first = violation && run.steps[moments.findIndex(({ step }) => step >= violation.step)];
    if (!first || run !== this.#state.run) return;
    this.column.showViolation(first.item, violation);
    this.column.present(this.#state);
  }
}
