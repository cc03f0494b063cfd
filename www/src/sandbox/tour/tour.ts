import { html, nothing, render } from 'lit';
import { screenScale } from '../../ui/screen-scale.js';
import { adopt } from '../../ui/sheet.js';
import { View } from '../../ui/view.js';
import { isComposing } from '../../util/key-event.js';
import { type Box, place, placeClearOf } from './place.js';
import { STEPS } from './steps.js';
import css from './tour.css?inline';

export interface TourState {
  /** Which step is shown; `null` when the tour is over. */
  step: number | null;
  /** The selector of the highlighted control. */
  target: string;
  /** The user prefers reduced motion. */
  still: boolean;
  /** The user asked for this step, so it takes the focus. */
  asked: boolean;
}

/** A card beside one control at a time. It is not modal, so the user can try each control. */
export class TourView extends View {
  #state: TourState = { step: null, target: '', still: false, asked: false };
  /** Where the focus was before. */
  #before: HTMLElement | null = null;
  #watched: AbortController | null = null;
  /** The control that was last scrolled into view. */
  #revealed: HTMLElement | null = null;

  update(state: TourState): void {
    const { step } = state;
    const shown = this.#state.step;
    this.#state = state;
    if (shown === null && step !== null) this.#open();
    this.#draw();
    if (step === null) {
      if (shown !== null) this.#close();
      return;
    }
    this.#reveal();
    this.#follow();
    if (shown !== step) {
      // The heading is read aloud, and Tab goes on to the buttons. Focus elsewhere on the page is left alone.
      const isFree = this.focused !== null || document.activeElement === document.body;
      if (state.asked && isFree) this.root.querySelector<HTMLElement>('h2')?.focus({ preventScroll: true });
    }
  }

  dispose(): void {
    this.#watched?.abort();
  }

  #draw(): void {
    const { t, id } = this;
    const { step } = this.#state;
    const name = step === null ? undefined : STEPS[step]?.name;
    if (step === null || !name) {
      render(nothing, this.root);
      return;
    }
    const [title, text] = t.tour.steps[name];
    const last = step === STEPS.length - 1;
    const go = (to: number | null) => () => this.emit('tour', to);
    render(
      html`
        <div class="tour-frame" aria-hidden="true"></div>
        <dialog open class="tour-card" aria-labelledby="${id}-title" aria-describedby="${id}-text" @keydown=${this.#onKey}>
          <p class="quiet">${t.tour.step(step + 1, STEPS.length)}</p>
          <h2 id="${id}-title" tabindex="-1">${title}</h2>
          <p id="${id}-text">${text}</p>
          <div class="buttons">
            ${last ? nothing : html`<button type="button" class="ghost" data-do="skipTour" @click=${go(null)}>${t.tour.skip}</button>`}
            <span class="gap"></span>
            ${step === 0 ? nothing : html`<button type="button" data-do="tourBack" @click=${go(step - 1)}>${t.tour.back}</button>`}
            <button type="button" class="primary" data-do="tourNext" @click=${go(last ? null : step + 1)}>${last ? t.tour.done : t.tour.next}</button>
          </div>
        </dialog>
      `,
      this.root,
    );
  }

  #open(): void {
    this.#before = this.focused;
    this.#watched = new AbortController();
    adopt(this.root, css);
    const { signal } = this.#watched;
    const follow = () => this.#follow();
    for (const root of [window, this.#scope()])
      root.addEventListener('scroll', follow, { capture: true, passive: true, signal });
    addEventListener('resize', follow, { signal });
    const sizes = new ResizeObserver(follow);
    sizes.observe(this.#room());
    signal.addEventListener('abort', () => sizes.disconnect());
  }

  #close(): void {
    this.#watched?.abort();
    this.#watched = null;
    const back = this.#before?.isConnected
      ? this.#before
      : this.#scope().querySelector<HTMLElement>(STEPS[0]?.target ?? '');
    this.#before = null;
    back?.focus({ preventScroll: true });
  }

  #reveal(): void {
    const target = this.#find(this.#state.target);
    if (target === this.#revealed) return;
    this.#revealed = target;
    const { y, height } = this.#seen();
    const hidden = [this.#keptClear(), target].find((element) => {
      const box = element?.getBoundingClientRect();
      // In one column, the views scroll between the title and the actions. Otherwise that box has no size.
      const scroller = element?.closest('.workspace')?.getBoundingClientRect();
      const { top, bottom } = scroller?.height ? scroller : { top: y, bottom: y + height };
      return box && (box.top < Math.max(y, top) || box.bottom > Math.min(y + height, bottom));
    });
    const block = hidden === target ? 'center' : 'start';
    hidden?.scrollIntoView({ block, behavior: this.#state.still ? 'instant' : 'smooth' });
  }

  /** Moves the highlight and the card to the control. */
  #follow(): void {
    const target = this.#find(this.#state.target)?.getBoundingClientRect();
    const view = this.#keptClear()?.getBoundingClientRect();
    const card = this.root.querySelector<HTMLElement>('.tour-card');
    const frame = this.root.querySelector<HTMLElement>('.tour-frame');
    if (!target || !card || !frame) return;
    const room = this.#room().getBoundingClientRect();
    const scale = screenScale(this.#room());
    const here = ({ x, y, width, height }: Box): Box => ({
      x: (x - room.x) / scale,
      y: (y - room.y) / scale,
      width: width / scale,
      height: height / scale,
    });
    const box = here(target);
    const size = { width: card.offsetWidth, height: card.offsetHeight };
    const seen = here(this.#seen());
    const beside = place(box, size, seen);
    const { x, y, side, tip } = view ? placeClearOf(here(view), beside, size, seen) : beside;
    move(frame, { '--x': box.x, '--y': box.y, '--w': box.width, '--h': box.height });
    move(card, { '--x': x, '--y': y, '--tip': tip });
    card.classList.toggle('above', side === 'above');
    card.classList.toggle('apart', side === 'apart');
  }

  /** The part of the playground that is on the screen. Its content may scroll beneath a bar of the page. */
  #seen(): Box {
    const { x, width, top, bottom } = this.#scope().host.getBoundingClientRect();
    const y = Math.max(0, top);
    return { x, y, width, height: Math.min(innerHeight, bottom) - y };
  }

  #keptClear(): HTMLElement | null {
    return this.#find(STEPS[this.#state.step ?? -1]?.keepClear);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    // Inside the card, only Space reaches the playground: the first step mentions it.
    if (event.key !== ' ') event.stopPropagation();
    const { step } = this.#state;
    if (step === null || isComposing(event)) return;
    if (event.key === 'Escape') this.emit('tour', null);
    else if (event.key === 'ArrowRight' && step < STEPS.length - 1) this.emit('tour', step + 1);
    else if (event.key === 'ArrowLeft' && step > 0) this.emit('tour', step - 1);
    else return;
    event.preventDefault();
  };

  #find(selector: string | undefined): HTMLElement | null {
    return selector ? this.#scope().querySelector<HTMLElement>(selector) : null;
  }

  #scope(): ShadowRoot {
    return this.root.getRootNode() as ShadowRoot;
  }

  #room(): HTMLElement {
    return this.root.parentElement as HTMLElement;
  }
}

function move(element: HTMLElement, to: Record<string, number>): void {
  for (const [name, value] of Object.entries(to)) element.style.setProperty(name, `${value}px`);
}
