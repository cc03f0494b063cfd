import type { Wish } from '../ui/view.js';
import { holdFocus } from '../ui/focus.js';
import { INTENTS } from './intents.js';
import type { Panel } from './layout.js';
import { pressOf, type Situation, wishesFor } from '../shell/keyboard.js';
import type { Tabs } from './tabs.js';

/** Who does what the reader asks for. */
export interface Receiver {
  /** `null`: there is no run. */
  situation(): (Situation & { playing: boolean }) | null;
  fulfil(wish: Wish): void;
  showPanel(panel: Panel): void;
  /** What the pointer is over may be opened next. */
  expect(drawer: Exclude<Opened, 'inspect'>): void;
  fail(error: unknown): void;
}

type Opened = Panel | 'help' | 'deeds';

/** Turns keys, clicks and requests of views into commands. */
export class Inputs {
  readonly #frame: HTMLElement;
  readonly #tabs: Tabs;
  readonly #to: Receiver;

  constructor(frame: HTMLElement, tabs: Tabs, to: Receiver) {
    this.#frame = frame;
    this.#tabs = tabs;
    this.#to = to;
    for (const name of INTENTS)
      frame.addEventListener(`raft-${name}`, (event) =>
        this.#ask({ name, detail: (event as CustomEvent).detail } as Wish),
      );
    frame.addEventListener('keydown', (event) => this.press(event));
    frame.addEventListener('pointerover', (event) => this.#onOver(event));
    frame.addEventListener('click', (event) => this.#onClick(event));
  }

  press(event: KeyboardEvent): void {
    const tab = this.#tabs.beside(event);
    if (tab) {
      event.preventDefault();
      this.#now(() => this.#to.showPanel(tab));
      this.#tabs.focus(tab);
      return;
    }
    const press = pressOf(event);
    if (!press || this.#frame.querySelector('dialog:popover-open')) return;
    const situation = this.#to.situation();
    const wishes = situation && wishesFor(press, situation);
    if (!wishes) return;
    event.preventDefault();
    for (const wish of wishes) this.#ask(wish);
  }

  #onOver({ target }: PointerEvent): void {
    const opener = target instanceof Element ? target.closest<HTMLElement>('[data-opens]') : null;
    const drawer = opener?.dataset.opens as Opened | undefined;
    if (drawer && drawer !== 'inspect') this.#to.expect(drawer);
  }

  #onClick(event: MouseEvent): void {
    const panel = this.#tabs.clicked(event);
    if (panel) this.#now(() => this.#to.showPanel(panel));
    const target = event.target instanceof Element ? event.target : null;
    if (target?.closest('.ask-why')) this.#ask({ name: 'why', detail: null });
    const corner = target?.closest<HTMLElement>('.corner [data-do]')?.dataset.do;
    if (corner) this.#ask({ name: corner, detail: corner === 'help' } as Wish);
  }

  #ask(wish: Wish): void {
    this.#now(() => this.#to.fulfil(wish));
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
