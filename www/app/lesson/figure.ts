import type { Failure, Scenario } from '../../src/analysis/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { isRuleOff, variantOf } from './address.js';

export interface FigureListener {
  /** The run has reached a step, or the learner has left the story. */
  moment(number: number, inStory: boolean): void;
  /** Called for each frame of playback, and after playback has ended or the run has moved. */
  frame(): void;
  /** The run could not be opened. */
  failure(failure: Failure): void;
}

/** The attribute `show` for a step with this extra view, or with none. */
export const showFor = (extra: string): string => `ring logs algorithm ${extra}`.trim();

/** The element beside the text. `<raft-contrast>` has the same methods and events. */
export class Figure {
  readonly element: RaftPlayground;
  readonly #listener: FigureListener;
  readonly #scenario: string;
  /** The lesson's run that the element was asked for, or `null` for a changed scenario. */
  #run: string | null = 'main';
  /** The request for a run that has not been answered yet. */
  #opening: Promise<boolean> | null = null;
  /** The element's latest error. */
  #failure: Failure = { code: 'loadFailed', message: '' };
  /** The step whose views are shown. */
  #step = '';
  #frameRequest: number | undefined;

  constructor(element: RaftPlayground, listener: FigureListener) {
    this.element = element;
    this.#listener = listener;
    this.#scenario = element.getAttribute('scenario') as string;
    element.addEventListener('error', (event) => {
      const { detail } = event as Event as CustomEvent<Failure & { failure?: Failure }>;
      this.#failure = detail.failure ?? detail;
    });
    element.addEventListener('momentchange', (event) => {
      const { number, inStory } = (event as CustomEvent<{ number: number; inStory: boolean }>).detail;
      if (!this.#opening && this.#run !== null) listener.moment(number, inStory);
    });
    // A paused figure can be moved back to the start of its step. `<raft-contrast>` reports that as `raft-step`.
    for (const type of ['playingchange', 'momentchange', 'step', 'raft-step'])
      element.addEventListener(type, () => this.#watchPlayback());
  }

  get isOpen(): boolean {
    return this.#opening === null && this.element.cluster !== null;
  }

  /** Whether the run has moved on from a step. 0 is the start. */
  isPast(step: number): boolean {
    const now = this.element.cluster?.view();
    const moment = this.element.moments[step - 1];
    if (!now) return false;
    return moment ? now.timeMs > moment.timeMs || now.step > moment.step : now.timeMs > 0;
  }

  /** Shows a step of one of the lesson's runs. Resolves to false if it fails, or if another run is asked for first. */
  show(run: string, step: number): Promise<boolean> {
    const { element } = this;
    const wasOpen = this.isOpen && run === this.#run;
    if (run !== this.#run) {
      const variant = variantOf(run);
      if (this.#run === null) element.removeAttribute('scenario');
      this.#run = run;
      this.#set('scenario', this.#scenario);
      this.#set('highlight', null);
      this.#set('variant', variant === 'main' ? null : variant);
      this.#set('rule', isRuleOff(run) ? 'off' : null);
    }
    const shown = element.goTo(step === 0 ? '0ms' : step);
    return wasOpen ? shown : this.#await(shown);
  }

  /** Shows a changed scenario at its end. Resolves to false if it fails, or if another run is asked for first. */
  load(scenario: Scenario, highlight: string | null): Promise<boolean> {
    this.#run = null;
    this.#set('variant', null);
    this.#set('rule', null);
    this.#set('highlight', highlight);
    const shown = this.element.load(scenario);
    this.element.seek(Number.MAX_SAFE_INTEGER);
    return this.#await(shown);
  }

  /** Shows the views of a step. Until another `step` is named, the learner's own choice of the main view stays. */
  showViews(step: string, extra: string, main: string): void {
    this.#set('show', showFor(extra));
    if (step !== this.#step) this.#set('main-view', main);
    this.#step = step;
  }

  #watchPlayback(): void {
    this.#frameRequest ??= requestAnimationFrame(() => {
      this.#frameRequest = undefined;
      if (this.isOpen) this.#listener.frame();
      if (this.element.playing) this.#watchPlayback();
    });
  }

  #set(name: string, value: string | null): void {
    if (value === null) this.element.removeAttribute(name);
    else this.element.setAttribute(name, value);
  }

  async #await(request: Promise<boolean>): Promise<boolean> {
    this.#opening = request;
    const isShown = await request;
    if (request !== this.#opening) return false;
    this.#opening = null;
    if (!isShown) this.#listener.failure(this.#failure);
    return isShown;
  }
}
