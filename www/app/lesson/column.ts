import { isRuleOff, runOf, sandboxHash, variantOf } from './address.js';
import { all, one, reveal, t, textOf } from './dom.js';
import type { Position, RunText } from './run-text.js';

export interface LessonState extends Position {
  run: RunText;
  inStory: boolean;
}

/** Shows the state of a lesson in the text column and its controls. */
export class Column {
  readonly root: HTMLElement;
  readonly next = one<HTMLButtonElement>('.controls .next');
  readonly back = one<HTMLButtonElement>('.controls .back');
  readonly sandbox = one<HTMLAnchorElement>('.controls .sandbox');
  readonly onward = one<HTMLAnchorElement>('.onward');
  readonly #runs: ReadonlyMap<string, RunText>;
  readonly #violation = Object.assign(document.createElement('p'), { className: 'violation' });

  constructor(root: HTMLElement, runs: ReadonlyMap<string, RunText>) {
    this.root = root;
    this.#runs = runs;
  }

  draw(state: LessonState): void {
    const { run, step, phase, inStory } = state;
    const focused = document.activeElement;
    this.root.dataset.phase = phase;
    for (const other of this.#runs.values()) other.element.classList.toggle('shown', other === run);
    run.draw(state);
    this.#drawChoices(state);
    this.#drawInvitations(run.key);
    one('.left-story').hidden = inStory;
    this.back.ariaDisabled = String(step === 0 && phase === 'step');
    this.next.textContent = this.#nextLabel(state);
    this.sandbox.hash = sandboxHash(this.root.dataset.lesson as string, run.key, step);
    if (focused instanceof HTMLButtonElement && (focused.disabled || !focused.checkVisibility())) this.next.focus();
  }

  /** Scrolls to what is new, and has a screen reader say it. */
  present(state: LessonState): void {
    const { run, step, phase } = state;
    const [current, coming] = [run.steps[step - 1], run.steps[step]];
    const violation = current?.item.querySelector('.violation');
    const say = (...texts: (string | undefined)[]) => {
      one('.announcer').textContent = texts.join(' ').trim();
    };
    if (phase === 'takeaway') {
      reveal(one('.ending'), run.takeaway);
      say(`${t.takeaway}:`, textOf(one('p', run.takeaway)));
    } else if (phase === 'predict') {
      reveal(current?.text, coming?.item);
      say(coming?.prediction?.spoken);
    } else if (phase === 'playing') reveal(coming?.item);
    else if (phase === 'explore') reveal(one('.exploration'));
    else if (current) {
      reveal(current.item, violation, current.text.parentElement);
      say(t.stepOf(step, run.steps.length), textOf(current.text), violation ? textOf(violation) : '');
    } else {
      reveal(one('.question'), one('.place'));
      say();
    }
  }

  /** States a violation under the step at which it is first seen. */
  showViolation(item: HTMLElement, text: string): void {
    this.#violation.replaceChildren(
      Object.assign(document.createElement('b'), { textContent: t.violation }),
      ' ',
      text,
    );
    item.append(this.#violation);
  }

  #nextLabel({ run, step, phase }: LessonState): string {
    if (phase === 'explore') return t.backToStory;
    if (phase === 'takeaway') return this.onward.rel === 'next' ? t.nextLesson : t.allLessons;
    if (phase === 'predict') return run.steps[step]?.prediction?.isAnswered ? t.watch : t.skipQuestion;
    if (step === run.steps.length) return t.toTakeaway;
    return step === 0 && phase === 'step' ? t.start : t.next;
  }

  #drawChoices({ run, phase }: LessonState): void {
    const isExploring = phase === 'explore';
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

  /** After a takeaway come the same run without its rule, the next variant and the sliders. */
  #drawInvitations(key: string): void {
    const variants = all('.chips [data-variant]');
    const following = variants[variants.findIndex(({ dataset }) => dataset.variant === variantOf(key)) + 1];
    one('.invitations [data-rule]').hidden = isRuleOff(key) || !this.#runs.has(runOf(key, true));
    const invitation = one('.invitations [data-variant]');
    invitation.hidden = !following;
    if (!following) return;
    invitation.dataset.variant = following.dataset.variant;
    invitation.textContent = t.nextVariant(textOf(following));
  }
}
