import { finishedAll } from '../progress.js';
import { isRuleOff, sandboxHash, variantOf } from './address.js';
import { all, one, reveal, t, textOf } from './dom.js';
import type { Pair } from './pair.js';
import { type Position, type RunText, stepInView } from './run-text.js';
import type { Violation } from './violation.js';

export interface LessonState extends Position {
  run: RunText;
  inStory: boolean;
}

/** Shows the state of a lesson in the text column and its controls. */
export class Column {
  readonly root: HTMLElement;
  readonly next = one<HTMLButtonElement>('.controls .next');
  readonly sandbox = one<HTMLAnchorElement>('.controls .sandbox');
  /** Where Next leads at the end: to the lesson's task. */
  readonly exit = one<HTMLAnchorElement>('.try-it');
  readonly #runs: ReadonlyMap<string, RunText>;
  readonly #pairs: ReadonlyMap<RunText, Pair>;
  readonly #sequels: ReadonlyMap<RunText, RunText>;
  readonly #violation = Object.assign(document.createElement('p'), { className: 'violation' });

  constructor(
    root: HTMLElement,
    runs: ReadonlyMap<string, RunText>,
    pairs: ReadonlyMap<RunText, Pair>,
    sequels: ReadonlyMap<RunText, RunText>,
  ) {
    this.root = root;
    this.#runs = runs;
    this.#pairs = pairs;
    this.#sequels = sequels;
  }

  draw(state: LessonState): void {
    const { run, step, phase, inStory } = state;
    const focused = document.activeElement;
    const isAtStart = step === 0 && phase === 'step';
    const opensQuestion = phase === 'predict' && this.root.dataset.phase !== phase;
    this.root.dataset.phase = phase;
    this.root.toggleAttribute('data-started', !isAtStart);
    for (const other of this.#runs.values()) other.element.classList.toggle('shown', other === run);
    run.draw(state);
    this.#drawChoices(state);
    const pair = this.#pairs.get(run);
    this.#drawInvitation(pair?.first ?? run);
    const isBetween = run === pair?.second || (run === pair?.first && stepInView(state) === run.steps.length);
    one('.skip-ahead').hidden = !isBetween || phase === 'outcomes' || phase === 'explore';
    one('.left-story').hidden = inStory;
    // While a question is open, its options are the main action.
    this.next.classList.toggle('primary', phase !== 'predict' || run.steps[step]?.prediction?.isAnswered === true);
    this.next.textContent = this.#nextLabel(state);
    this.sandbox.hash = sandboxHash(this.root.dataset.lesson as string, run.key, step);
    if (focused instanceof HTMLButtonElement && (focused.disabled || !focused.checkVisibility())) this.next.focus();
    // Otherwise the next Enter would skip the question.
    if (opensQuestion && focused === this.next) run.steps[step]?.prediction?.focus();
  }

  /** Shows what is finished in the lesson's chapter, if it has one. */
  drawProgress(): void {
    const done = finishedAll();
    for (const stop of all('[data-stop]')) stop.classList.toggle('finished', done.has(stop.dataset.stop as string));
  }

  /** Scrolls to what is new, and has a screen reader say it. */
  present(state: LessonState): void {
    const { run, step, phase } = state;
    const current = run.steps[step - 1];
    const coming = run.steps[step];
    const violation = current?.item.querySelector('.violation');
    const say = (...texts: (string | undefined)[]) => {
      const announcer = one('.announcer');
      const text = texts.join(' ').trim();
      if (text !== announcer.textContent) announcer.textContent = text;
    };
    const noticeAt = (number: number) => run.steps[number - 1]?.item.querySelector('.second-run')?.textContent;
    if (phase === 'outcomes') {
      reveal(one('.place'), ...all('.summaries, .summaries .lead'));
      say(`${t.outcomes}:`, ...all('.outcome :is(h2, .facts, .safety, .conclusion)').map(textOf));
    } else if (phase === 'takeaway') {
      reveal(one('.ending'), run.takeaway);
      say(`${t.takeaway}:`, textOf(one('p', run.takeaway)));
    } else if (phase === 'predict') {
      reveal(current?.text, coming?.item, coming?.prediction?.element, coming?.prediction?.reason);
      say(noticeAt(step + 1), coming?.prediction?.spoken);
    } else if (phase === 'playing') reveal(one('.skip-ahead'), coming?.item, coming?.text.parentElement);
    else if (phase === 'explore') reveal(one('.exploration'));
    else if (current) {
      reveal(one('.skip-ahead'), current.item, violation, current.text.parentElement);
      say(noticeAt(step), t.stepOf(step, run.steps.length), textOf(current.text), violation ? textOf(violation) : '');
    } else {
      reveal(one('.question'), one('.place'));
      say();
    }
  }

  /** States a violation under the step at which it is first seen. */
  showViolation(item: HTMLElement, { verdict, text, isSafety }: Violation): void {
    this.#violation.classList.toggle('minor', !isSafety);
    this.#violation.replaceChildren(Object.assign(document.createElement('b'), { textContent: verdict }), ` ${text}`);
    item.append(this.#violation);
  }

  #nextLabel({ run, step, phase }: LessonState): string {
    if (phase === 'explore') return t.backToStory;
    const pair = this.#pairs.get(run);
    if (phase === 'outcomes' || (phase === 'takeaway' && !pair)) return this.#sequels.has(run) ? t.toVariant : t.toTask;
    if (phase === 'predict') return run.steps[step]?.prediction?.isAnswered ? t.watch : t.skipQuestion;
    if (step === run.steps.length) {
      if (run !== pair?.first) return pair ? t.toOutcomes : t.toTakeaway;
      return isRuleOff(pair.second.key) ? t.toRuleOff : t.toVariant;
    }
    return step === 0 && phase === 'step' ? t.start : t.next;
  }

  #drawChoices(state: LessonState): void {
    const { run, phase } = state;
    const isExploring = phase === 'explore';
    // The variants appear with the first run's last step, and then stay. On its arrival, they would move its text.
    const isAtEnd = run.isRead || stepInView(state) === run.steps.length;
    const isPastFirstRun =
      run.key !== 'main' || isAtEnd || isExploring || finishedAll().has(this.root.dataset.lesson as string);
    if (isPastFirstRun) for (const chips of all('.chips')) chips.hidden = false;
    for (const chip of all('.chips button'))
      chip.ariaPressed = String(isExploring ? 'explore' in chip.dataset : chip.dataset.variant === variantOf(run.key));
    for (const control of all('.rule')) {
      const { ruleName = '' } = run.element.dataset;
      control.hidden = !ruleName;
      one('span', control).textContent = ruleName;
      for (const button of all('button', control))
        button.ariaPressed = String((button.dataset.rule === 'off') === isRuleOff(run.key));
    }
  }

  /** The ending offers the next variant that Next does not lead through. */
  #drawInvitation({ key }: RunText): void {
    const seconds = [...this.#pairs.values()].map(({ second }) => second.key);
    const variants = all('.chips [data-variant]').filter(({ dataset }) => !seconds.includes(dataset.variant as string));
    const following = variants[variants.findIndex(({ dataset }) => dataset.variant === variantOf(key)) + 1];
    const invitation = one('.invitations [data-variant]');
    invitation.hidden = !following;
    if (!following) return;
    invitation.dataset.variant = following.dataset.variant;
    invitation.textContent = t.nextVariant(textOf(following));
  }
}
