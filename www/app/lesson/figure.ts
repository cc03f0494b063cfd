import type { Failure, Scenario } from '../../src/model/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { isRuleOff, variantOf } from './address.js';

export interface FigureListener {
  /** The run has reached a step, or the learner has left the story. */
  moment(number: number, inStory: boolean): void;
  /** The run could not be opened. */
  failure(failure: Failure): void;
}

/** The element beside the text. `<raft-contrast>` has the same methods and events. */
export class Figure {
  readonly element: RaftPlayground;
  readonly #scenario: string;
  /** The lesson's run that the element was asked for, or `null` for a changed scenario. */
  #run: string | null = 'main';
  #opening: Promise<boolean> | null = null;
  #isReady = false;
  #settle: (isOpen: boolean) => void = () => {};

  constructor(element: RaftPlayground, listener: FigureListener) {
    this.element = element;
    this.#scenario = element.getAttribute('scenario') as string;
    if (!element.cluster) void this.#expectRun();
    element.addEventListener('ready', () => {
      this.#isReady = true;
    });
    element.addEventListener('error', (event) => {
      // Any other error is an action that was refused, which the element reports itself.
      if (!this.#opening) return;
      this.#settle(false);
      listener.failure((event as Event as CustomEvent<Failure>).detail);
    });
    element.addEventListener('momentchange', (event) => {
      const { number, inStory } = (event as CustomEvent<{ number: number; inStory: boolean }>).detail;
      // The first one of a new run comes after the calls that were queued for it.
      if (this.#isReady) this.#settle(true);
      if (!this.#opening && this.#run !== null) listener.moment(number, inStory);
    });
  }

  get isOpen(): boolean {
    return this.#opening === null;
  }

  /** Shows a run of the lesson. */
  open(run: string): void {
    if (run === this.#run) return;
    const { element } = this;
    const variant = variantOf(run);
    void this.#expectRun();
    if (this.#run === null) element.removeAttribute('scenario');
    this.#run = run;
    this.#set('scenario', this.#scenario);
    this.#set('highlight', null);
    this.#set('variant', variant === 'main' ? null : variant);
    this.#set('rule', isRuleOff(run) ? 'off' : null);
  }

  /** Shows a changed scenario at its end. Resolves to false if it fails, or if another run is asked for first. */
  load(scenario: Scenario, highlight: string | null): Promise<boolean> {
    const opened = this.#expectRun();
    this.#run = null;
    this.#set('variant', null);
    this.#set('rule', null);
    this.#set('highlight', highlight);
    this.element.load(scenario);
    this.element.seek(Number.MAX_SAFE_INTEGER);
    return opened;
  }

  goTo(step: number): void {
    this.element.goTo(step === 0 ? '0ms' : step);
  }

  showView(view: string): void {
    this.#set('show', `ring logs ${view}`.trim());
  }

  #set(name: string, value: string | null): void {
    if (value === null) this.element.removeAttribute(name);
    else this.element.setAttribute(name, value);
  }

  #expectRun(): Promise<boolean> {
    this.#settle(false);
    this.#isReady = false;
    const opening = new Promise<boolean>((resolve) => {
      this.#settle = (isOpen) => {
        this.#opening = null;
        resolve(isOpen);
      };
    });
    this.#opening = opening;
    return opening;
  }
}
