import { all, one, t, textOf } from './dom.js';
import { Prediction } from './prediction.js';

/** What the learner has in front of them. */
export interface Position {
  /** The last step that the run has reached. 0 is the start. */
  step: number;
  /** `predict` asks about the next step, and `playing` is on the way to it. `outcomes` ends a pair of runs. */
  phase: 'step' | 'predict' | 'playing' | 'takeaway' | 'outcomes' | 'explore';
}

/** The step whose text the learner is reading: the one that is playing, or else the last one reached. */
export const stepInView = ({ step, phase }: Position): number => (phase === 'playing' ? step + 1 : step);

export interface StepText {
  item: HTMLElement;
  text: HTMLElement;
  prediction: Prediction | null;
}

/** The steps and the takeaway of one run. */
export class RunText {
  readonly element: HTMLElement;
  readonly key: string;
  /** Its variant and the state of its rule. */
  readonly title: string;
  readonly steps: StepText[];
  readonly takeaway: HTMLElement;
  /** Steps up to this one have been shown, and stay. */
  #furthest = 0;

  constructor(element: HTMLElement, on: { step(number: number): void; answer(): void }) {
    this.element = element;
    this.key = element.dataset.run as string;
    this.title = textOf(one('h2', element));
    this.takeaway = one('.takeaway', element);
    this.steps = all('ol > li', element).map((item, i) => {
      const prediction = item.querySelector<HTMLElement>('.prediction');
      one('.step p', item).dataset.playing = t.playing;
      one('.step', item).addEventListener('click', ({ target }) => {
        const isSelecting = getSelection()?.isCollapsed === false && !(target instanceof HTMLButtonElement);
        if (!isSelecting && !(target as Element).closest('a')) on.step(i + 1);
      });
      return { item, text: one('.step p', item), prediction: prediction && new Prediction(prediction, on.answer) };
    });
  }

  get isRead(): boolean {
    return this.#furthest === this.steps.length;
  }

  /** The extra view that a step needs, or an empty string. */
  viewAt(step: number): string {
    return (this.steps[step - 1]?.item ?? this.element).dataset.view ?? '';
  }

  /** The view that a step is about. */
  mainViewAt(step: number): string {
    return this.steps[step - 1]?.item.dataset.main ?? 'ring';
  }

  /** The marks that a step does not show, because the path introduces them later. */
  untaughtAt(step: number): string {
    return (this.steps[step - 1]?.item ?? this.element).dataset.untaught ?? '';
  }

  /** How many steps at the start are the same in another run. */
  sharedSteps(other: RunText): number {
    const differs = this.steps.findIndex(
      ({ text }, i) => textOf(text) !== textOf(other.steps[i]?.text ?? this.element),
    );
    return Math.min(differs < 0 ? this.steps.length : differs, other.steps.length - 1);
  }

  draw({ step, phase }: Position): void {
    this.#furthest = Math.max(this.#furthest, step);
    for (const [i, { item, prediction }] of this.steps.entries()) {
      const number = i + 1;
      const isNext = number === step + 1 && (phase === 'predict' || phase === 'playing');
      const isCurrent = number === step && phase !== 'takeaway';
      if (number <= step) prediction?.skip();
      prediction?.draw();
      item.dataset.state = isCurrent ? 'current' : isNext ? phase : number <= this.#furthest ? 'seen' : 'unseen';
      item.toggleAttribute('data-read', number <= this.#furthest);
      item.ariaCurrent = isCurrent ? 'step' : null;
    }
  }
}
