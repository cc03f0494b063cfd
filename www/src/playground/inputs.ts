import { completeEngine, isEngineComplete } from '../engine.js';
import type { Wish } from '../views/view.js';
import { holdFocus } from './focus.js';
import { INTENTS } from './intents.js';
import type { Panel } from './layout.js';
import { pressOf, type Situation, wishesFor } from './shortcuts.js';
import type { Tabs } from './tabs.js';

/** Who does what the reader asks for. */
export interface Receiver {
  /** `null`: there is no run. */
  situation(): (Situation & { playing: boolean }) | null;
  fulfil(wish: Wish): void;
  showPanel(panel: Panel): void;
  /** What the pointer is over may be opened next. */
  expect(drawer: Exclude<Opened, 'inspect'>): void;
  /** What was asked for has to wait, or no longer. */
  onWaiting(isWaiting: boolean): void;
  fail(error: unknown): void;
}

type Opened = Panel | 'help' | 'deeds';

/** What the first part of the engine is enough for. */
const MODEST = new Set<Wish['name']>(['togglePlay', 'speed', 'help', 'tour', 'reset', 'select', 'pick']);

/**
 * Makes wishes of keys, clicks and what views ask for.
 *
 * A page begins with a part of the engine, and a call that needs the rest makes it stand still for the download. A finger or a key
 * gives no notice: what they ask for meanwhile waits here, in its order, while the page goes on.
 */
export class Inputs {
  readonly #frame: HTMLElement;
  readonly #tabs: Tabs;
  readonly #to: Receiver;
  readonly #waiting: (() => void)[] = [];

  constructor(frame: HTMLElement, tabs: Tabs, to: Receiver) {
    this.#frame = frame;
    this.#tabs = tabs;
    this.#to = to;
    for (const name of INTENTS)
      frame.addEventListener(`raft-${name}`, (event) =>
        this.#ask({ name, detail: (event as CustomEvent).detail } as Wish),
      );
    // Who comes near is about to do something.
    for (const sign of ['pointerover', 'keydown'])
      frame.addEventListener(sign, () => void completeEngine().catch(() => {}), { once: true, passive: true });
    frame.addEventListener('keydown', (event) => this.press(event));
    frame.addEventListener('pointerover', (event) => this.#onOver(event));
    frame.addEventListener('click', (event) => this.#onClick(event));
  }

  press(event: KeyboardEvent): void {
    const tab = this.#tabs.beside(event);
    if (tab) {
      event.preventDefault();
      this.#inTurn(() => this.#to.showPanel(tab));
      this.#tabs.focus(tab);
      return;
    }
    const press = pressOf(event);
    if (!press || this.#frame.querySelector('dialog:popover-open')) return;
    const meant = () => {
      const situation = this.#to.situation();
      return situation && wishesFor(press, situation);
    };
    // What a key means depends on those before it, which may still wait.
    const fulfil = () => {
      for (const wish of meant() ?? []) this.#to.fulfil(wish);
    };
    const wishes = meant();
    if (wishes) event.preventDefault();
    if (wishes?.length && wishes.every((wish) => this.#goesAtOnce(wish))) this.#now(fulfil);
    else if (wishes || this.#waiting.length > 0) this.#inTurn(fulfil);
  }

  /** What waits was meant for a run that is gone. */
  forget(): void {
    this.#waiting.length = 0;
  }

  #onOver({ target }: PointerEvent): void {
    const opener = target instanceof Element ? target.closest<HTMLElement>('[data-opens]') : null;
    const drawer = opener?.dataset.opens as Opened | undefined;
    if (drawer && drawer !== 'inspect') this.#to.expect(drawer);
  }

  #onClick(event: MouseEvent): void {
    const panel = this.#tabs.clicked(event);
    if (panel) this.#inTurn(() => this.#to.showPanel(panel));
    const target = event.target instanceof Element ? event.target : null;
    if (target?.closest('.ask-why')) this.#ask({ name: 'why', detail: null });
    const corner = target?.closest<HTMLElement>('.corner [data-do]')?.dataset.do;
    if (corner) this.#ask({ name: corner, detail: corner === 'help' } as Wish);
  }

  #ask(wish: Wish): void {
    const fulfil = () => this.#to.fulfil(wish);
    if (this.#goesAtOnce(wish)) this.#now(fulfil);
    else this.#inTurn(fulfil);
  }

  /** Nothing overtakes what waits, but to stop or to start over. */
  #goesAtOnce({ name }: Wish): boolean {
    if (this.#waiting.length === 0) return MODEST.has(name);
    return name === 'reset' || (name === 'togglePlay' && this.#to.situation()?.playing === true);
  }

  #inTurn(work: () => void): void {
    if (this.#waiting.length === 0 && (isEngineComplete() || !this.#to.situation())) this.#now(work);
    else if (this.#waiting.push(work) === 1) void this.#waitForEngine();
  }

  async #waitForEngine(): Promise<void> {
    this.#to.onWaiting(true);
    try {
      await completeEngine();
    } catch (error) {
      if (this.#waiting.splice(0).length > 0) this.#to.fail(error);
    }
    if (this.#waiting.length > 0) this.#to.onWaiting(false);
    for (const work of this.#waiting.splice(0)) this.#now(work);
  }

  #now(work: () => void): void {
    const keepFocus = holdFocus(this.#frame.getRootNode() as ShadowRoot);
    try {
      work();
    } catch (error) {
      this.#to.fail(error);
    }
    keepFocus();
  }
}
