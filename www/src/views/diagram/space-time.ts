import { html, nothing, render } from 'lit';
import type { EventView } from '../../analysis/index.js';
import { type CoreStrings, type PanelStrings, withPanelWords } from '../../i18n/index.js';
import { figureButtons } from '../../ui/graphics/buttons.js';
import type { Picture } from '../../ui/graphics/caption.js';
import { adopt } from '../../ui/sheet.js';
import { View, type ViewHost } from '../../ui/view.js';
import { isComposing } from '../../util/key-event.js';
import { type CanvasState, DiagramCanvas, type Place } from './canvas.js';
import { detail, spoken } from './detail.js';
import { pictureOf } from './figure.js';
import { commandFor, type KeyCommand } from './input/keys.js';
import { walk } from './input/walk.js';
import css from './space-time.css?inline';

/** The viewport, and the id of the selected event or -1. */
export interface ViewState extends Place {
  chosen: number;
}

/** A recorded figure has only the words that are drawn. */
export type DiagramStrings = PanelStrings | (CoreStrings & Pick<PanelStrings, 'diagram'>);

/** The selection is announced once the keys have rested this long. */
const SPEAK_AFTER_MS = 350;

/**
 * The space-time diagram: a lane for each server and client, messages as arrows, and for a chosen event all that happened
 * before it and all that followed from it.
 */
export class SpaceTimeView extends View<DiagramStrings> {
  readonly #stage: DiagramCanvas;
  readonly #tools = document.createElement('div');
  readonly #diagram = document.createElement('div');
  readonly #detail = document.createElement('div');
  readonly #live = document.createElement('div');
  /** The words for tooltips, details and announcements. */
  #all: PanelStrings | undefined;
  #state: CanvasState | null = null;
  #chosen: EventView | null = null;
  /** A stored viewport that the next update restores. */
  #awaited: ViewState | null = null;
  #speech: ReturnType<typeof setTimeout> | undefined;

  constructor(host: ViewHost<DiagramStrings>, invalidate: () => void, compact = false) {
    super(host);
    if ('whyHow' in host.t) this.#all = host.t;
    for (const type of ['pointerenter', 'focus']) this.#diagram.addEventListener(type, () => void this.#loadWords());
    adopt(this.root, css);
    this.root.classList.add('space-time');
    this.root.classList.toggle('compact', compact);
    this.#tools.className = 'diagram-tools';
    Object.assign(this.#diagram, { className: 'diagram-stage', tabIndex: 0, role: 'application' });
    this.#diagram.setAttribute('aria-label', this.t.diagram.label);
    this.#detail.className = 'diagram-detail';
    this.#live.className = 'visually-hidden';
    this.#live.setAttribute('aria-live', 'polite');
    const words = { ...this.t, ...this.t.diagram };
    this.#stage = new DiagramCanvas(this.#diagram, words, {
      invalidate,
      pick: this.#onPick,
      moved: () => this.#renderTools(),
      say: (event) => this.#all?.moveNote(event) ?? this.#all?.happened(event) ?? '',
    });
    this.#stage.compact = compact;
    this.#stage.canvas.className = 'diagram-canvas';
    this.#stage.overview.className = 'diagram-overview';
    this.#diagram.append(this.#stage.canvas, compact ? '' : this.#stage.overview);
    this.root.append(...(compact ? [this.#diagram] : [this.#tools, this.#diagram, this.#detail]), this.#live);
    this.#diagram.addEventListener('keydown', this.#onKey);
    this.#renderTools();
  }

  update(state: CanvasState): void {
    this.#state = state;
    const at = this.#chosenAt();
    if (at < 0) this.#chosen = null;
    this.#stage.update(state, at);
    this.#renderDetail();
    if (!this.#awaited) return;
    const chosen = state.history.indexOf(this.#awaited.chosen);
    if (chosen >= 0) {
      this.#chosen = state.history.events[chosen] ?? null;
      this.#stage.choose(chosen);
    }
    this.#stage.goTo(this.#awaited);
    this.#awaited = null;
    this.#stage.draw();
    this.#renderDetail();
  }

  /** Which part of the run is shown; `null` as long as there is none. */
  get viewState(): ViewState | null {
    const { place } = this.#stage;
    return this.#awaited ?? (place && { ...place, chosen: this.#chosen?.id ?? -1 });
  }

  /** Restores a viewport and a selection at the next update. */
  goTo(viewState: ViewState): void {
    this.#awaited = viewState;
  }

  /** Clears the viewport and the selection, for another run. */
  reset(): void {
    this.#awaited = null;
    this.#chosen = null;
    this.#stage.begin();
  }

  /** Moves the playhead, and draws if anything has changed. */
  frame(step: number, timeMs: number): void {
    this.#stage.frame(step, timeMs);
  }

  dispose(): void {
    clearTimeout(this.#speech);
    this.#stage.dispose();
  }

  async #loadWords(): Promise<void> {
    this.#all ??= await withPanelWords(this.t).catch(() => undefined);
  }

  /** On another branch, the same id may belong to another event. */
  #chosenAt(): number {
    const chosen = this.#chosen;
    const history = this.#state?.history;
    const at = history?.indexOf(chosen?.id ?? null) ?? -1;
    const found = history?.events[at];
    return found && found.step === chosen?.step && found.kind === chosen.kind && found.text === chosen.text ? at : -1;
  }

  #choose(at: number): void {
    this.#chosen = this.#state?.history.events[at] ?? null;
    if (at >= 0) this.#stage.follows = false;
    this.#stage.choose(at);
    this.#stage.draw();
    this.#renderDetail();
    this.#renderTools();
    clearTimeout(this.#speech);
    this.#speech = setTimeout(async () => {
      await this.#loadWords();
      const { picture } = this.#stage;
      this.#live.textContent = picture && this.#all ? spoken(picture, this.#all) : '';
    }, SPEAK_AFTER_MS);
  }

  readonly #onPick = (at: number, timeMs: number): void => {
    // A figure has no room to explain the cones of a selected event.
    if (!this.#stage.compact) this.#choose(at);
    const event = this.#state?.history.events[at];
    if (event) this.emit('seekStep', event.step);
    else this.emit('seekTime', timeMs);
  };

  // ---------------------------------------------------------------- keyboard

  readonly #onKey = (event: KeyboardEvent): void => {
    if (isComposing(event)) return;
    const command = commandFor(event);
    if (!command || (command.name === 'clear' && this.#chosen === null)) return;
    event.preventDefault();
    this.#handle(command);
  };

  #handle(command: KeyCommand): void {
    const stage = this.#stage;
    const at = this.#chosenAt();
    const { picture, axis } = stage;
    if (!picture || !axis) return;
    const here = at >= 0 ? (axis.eventU[at] as number) : picture.presentU;
    switch (command.name) {
      case 'walk': {
        const next = at < 0 ? this.#nearestEvent() : walk(picture.history, axis, at, command.direction);
        if (next >= 0) this.#choose(next);
        return;
      }
      case 'zoom':
        stage.zoom(command.factor, at >= 0 ? picture.geometry.x(here) : undefined);
        return;
      case 'pan':
        stage.panBy(command.by);
        return;
      case 'fit':
        stage.fit();
        return;
      case 'edge':
        stage.setEdge(command.side, here);
        return;
      case 'fold':
        stage.toggleNearestFold(here);
        return;
      case 'jump': {
        const event = picture.history.events[at];
        if (event) this.emit('seekStep', event.step);
        return;
      }
      case 'clear':
        this.#choose(-1);
        return;
    }
  }

  /** Where keyboard navigation starts: the last event on a lane before the playhead. */
  #nearestEvent(): number {
    const { picture, axis } = this.#stage;
    if (!picture || !axis) return -1;
    const [, last] = axis.range(Number.NEGATIVE_INFINITY, picture.presentU);
    for (let at = last - 1; at >= 0; at--) {
      const lane = picture.history.lane[at] as number;
      if (picture.history.lanes[lane]?.ordered && picture.history.isShown(lane) && !axis.hides(at)) return at;
    }
    return -1;
  }

  // ---------------------------------------------------------------- around the picture

  #renderTools(): void {
    const t = this.#all;
    if (!t) return;
    const words = t.diagram;
    const stage = this.#stage;
    const check = (name: string, text: string, checked: boolean, set: (checked: boolean) => void) =>
      html`<label class="check"><input type="checkbox" name=${name} .checked=${checked} @change=${(event: Event) => set((event.target as HTMLInputElement).checked)} /> ${text}</label>`;
    render(
      html`
        <div class="group">
          <button type="button" class="small" data-do="zoom-in" aria-label=${words.zoomIn} title="${words.zoomIn} (+)" @click=${() => stage.zoom(1 / 1.6)}>+</button>
          <button type="button" class="small" data-do="zoom-out" aria-label=${words.zoomOut} title="${words.zoomOut} (−)" @click=${() => stage.zoom(1.6)}>−</button>
          <button type="button" class="small" data-do="fit" title="${words.fitHint} (0)" @click=${() => stage.fit()}>${words.fit}</button>
        </div>
        ${check('follow', words.follow, stage.follows, (checked) => stage.setFollows(checked))}
        ${check('fold', words.fold, stage.folding, (checked) => stage.setFolding(checked))}
        <div class="group export">${figureButtons(t, 'diagram', (command) => this.emit('figure', command))}</div>
      `,
      this.#tools,
    );
  }

  #renderDetail(): void {
    const { picture } = this.#stage;
    render(
      picture && this.#all
        ? detail(picture, this.#all, {
            choose: (at) => this.#choose(at),
            explain: (id) => this.emit('explain', id),
            seek: (step) => this.emit('seekStep', step),
            close: () => this.#choose(-1),
          })
        : nothing,
      this.#detail,
    );
  }

  /** What is in view, as a figure; `null` as long as there is nothing to draw. */
  figure(): Picture | null {
    const figure = this.#stage.figure();
    if (!figure) return null;
    const { scene, palette, font, fromMs, toMs } = figure;
    return { ...pictureOf(scene, palette, font), about: this.t.diagram.range(fromMs, toMs) };
  }
}
