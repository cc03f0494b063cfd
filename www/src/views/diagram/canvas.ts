import type { EventView, MessageView } from '../../analysis/index.js';
import { serverNames } from '../../i18n/named.js';
import type { Story } from '../../scenario/presentation/story.js';
import { preventFling } from '../../ui/fling.js';
import { readPalette } from '../../ui/graphics/palette.js';
import { Axis } from './axis.js';
import { cone } from './cone.js';
import { FIGURE_WIDTH } from './figure.js';
import { Geometry, gutterFor } from './geometry.js';
import type { History } from './history.js';
import { Gestures } from './input/gestures.js';
import { eventAt, foldAtPoint } from './input/hits.js';
import type { Palette, Scene } from './marks/shapes.js';
import { OVERVIEW_HEIGHT, Overview, type OverviewState } from './overview.js';
import { paint } from './paint.js';
import type { Picture, PictureWords } from './picture.js';
import { sceneOf } from './scene.js';
import { captionViewport } from './story-viewport.js';
import {
  DEFAULT_SPAN,
  fitted,
  following,
  framing,
  panned,
  placed,
  ranged,
  revealing,
  type Viewport,
  zoomed,
} from './viewport.js';

/** What the canvas shows. */
export interface CanvasState {
  history: History;
  messages: readonly MessageView[];
  step: number;
  timeMs: number;
  /** A figure's story, whose captions choose the viewport. */
  story?: Story | null;
  memberTerms?: OverviewState['memberTerms'];
}

/** The viewport in a form that stays valid when the run is read again. */
export interface Place {
  /** The time at the left edge, and the offset within the events at that time. */
  fromMs: number;
  offsetU: number;
  span: number;
  follows: boolean;
  folding: boolean;
  /** The folds that the user has opened, by their keys. */
  open: readonly number[];
}

export interface CanvasHandlers {
  /** Describes an event in the user's language. */
  say(event: EventView): string;
  /** A click on the event `at`, or on no event (-1) at a time. */
  pick(at: number, timeMs: number): void;
  /** The viewport or the folds have changed. */
  moved(): void;
  /** Asks for a call of `frame`. */
  invalidate(): void;
}

const EMPTY: CanvasState = { history: null as unknown as History, messages: [], step: 0, timeMs: 0 };
const BEGINNING: Viewport = { fromU: -8, span: DEFAULT_SPAN };
/** Events in view beyond which a playing run is not drawn in every frame. */
const HEAVY_EVENTS = 2_500;
/** Pixels at the edge of the window in the overview by which it is resized. */
const HANDLE = 7;

/** The diagram's canvas, the overview of the whole run below it, and the viewport. */
export class DiagramCanvas {
  readonly canvas = document.createElement('canvas');
  readonly overview = document.createElement('canvas');
  readonly #root: HTMLElement;
  readonly #words: PictureWords;
  readonly #handlers: CanvasHandlers;
  readonly #resize: ResizeObserver;
  readonly #print = matchMedia('print');
  /** Redraws at once for printing, which uses light colours and does not wait for a frame. */
  readonly #onPrint = () => this.draw();
  readonly #strip = new Overview();
  readonly #open = new Set<number>();
  #state = EMPTY;
  #axis: Axis | null = null;
  #drawnHistory: History | null = null;
  #axisKey = '';
  #isRefolded = false;
  #view = BEGINNING;
  #light: { history: History; events: number; chosen: number; light: Uint8Array } | null = null;
  #picture: Picture | null = null;
  #chosen = -1;
  #hovered = -1;
  #brush: readonly [number, number] | null = null;
  #palette: Palette | null = null;
  #paletteKey = '';
  #isDirty = false;
  /** The user has chosen the scale, which a compact diagram otherwise does. */
  #isZoomed = false;
  #grip: { move: boolean; anchorU: number; fromU: number } | null = null;
  /** The viewport follows the playhead. */
  follows = true;
  folding = true;
  /** Outside the Lab: there is no overview, and the viewport returns to the playhead whenever that moves. */
  compact = false;

  constructor(root: HTMLElement, words: PictureWords, handlers: CanvasHandlers) {
    this.#root = root;
    this.#words = words;
    this.#handlers = handlers;
    for (const canvas of [this.canvas, this.overview]) canvas.setAttribute('aria-hidden', 'true');
    this.#resize = new ResizeObserver(() => this.#invalidate());
    this.#resize.observe(root);
    new Gestures(this.canvas, {
      pan: (byX) => this.pan((byX / this.#plotWidth) * this.#view.span),
      zoom: (factor, x) => this.zoom(factor, x),
      brush: (range, done) => this.#onBrush(range, done),
      click: (x, y) => this.#onClick(x, y),
      hover: (at) => this.#onHover(at),
    });
    this.overview.addEventListener('pointerdown', this.#onGrip);
    this.#print.addEventListener('change', this.#onPrint);
    // A canvas does not follow a change of theme. The root's short color transition reports one.
    root.addEventListener('transitionend', ({ target }) => target === root && this.#invalidate());
  }

  /** Resets the viewport for another run. */
  begin(): void {
    this.follows = true;
    this.#open.clear();
    this.#view = BEGINNING;
    this.#isZoomed = false;
    this.#drawnHistory = null;
    this.#moved();
  }

  /** Whether so many events are in view that moving the playhead is not worth a frame. */
  get #isHeavy(): boolean {
    const { fromU, span } = this.#view;
    const [first, last] = this.#axis?.range(fromU, fromU + span) ?? [0, 0];
    return last - first > HEAVY_EVENTS;
  }

  get axis(): Axis | null {
    return this.#axis;
  }

  get picture(): Picture | null {
    return this.#picture;
  }

  /** `null` as long as nothing is drawn. */
  get place(): Place | null {
    const { axis, follows, folding } = this;
    if (!axis) return null;
    const { fromU, span } = this.#view;
    const fromMs = axis.toTime(fromU);
    return { fromMs, offsetU: fromU - axis.toU(fromMs), span, follows, folding, open: [...this.#open] };
  }

  /** Restores a viewport. Call it after `update`. */
  goTo({ fromMs, offsetU, span, follows, folding, open }: Place): void {
    Object.assign(this, { follows, folding });
    this.#open.clear();
    for (const key of open) this.#open.add(key);
    this.#rebuild();
    if (this.#axis) this.#view = placed(this.#axis.toU(fromMs) + offsetU, span, this.#axis.endU);
    this.#moved();
  }

  /** `chosen` is the index of the selected event in this history, or -1. */
  update(state: CanvasState, chosen: number): void {
    this.#state = state;
    this.#chosen = chosen;
    this.#rebuild();
    this.draw();
  }

  /** Moves the playhead between two updates, and draws if anything has changed. */
  frame(step: number, timeMs: number): void {
    const hasMoved = step !== this.#state.step || timeMs !== this.#state.timeMs;
    this.#state = { ...this.#state, step, timeMs };
    if (this.compact && hasMoved) this.follows = true;
    if (this.#isDirty || (hasMoved && !this.#isHeavy)) this.draw();
  }

  choose(at: number): void {
    this.#chosen = at;
    const axis = this.#axis;
    if (at >= (axis?.eventU.length ?? 0)) return;
    if (at >= 0 && axis) {
      const fold = axis.foldAt(axis.eventU[at] as number);
      if (fold && !fold.open) this.toggleFold(fold.key);
      this.#view = revealing(this.#view, (this.#axis as Axis).eventU[at] as number);
    }
    this.#invalidate();
  }

  zoom(factor: number, x = this.#gutter() + this.#plotWidth / 2): void {
    const { axis, picture } = this;
    if (!axis || !picture) return;
    const anchor =
      this.follows && x === this.#gutter() + this.#plotWidth / 2 ? picture.presentU : picture.geometry.u(x);
    const inside = Math.min(Math.max(anchor, this.#view.fromU), this.#view.fromU + this.#view.span);
    this.#view = zoomed(this.#view, factor, inside, axis.endU);
    this.#isZoomed = true;
    this.#invalidate();
  }

  pan(byU: number): void {
    if (!this.#axis) return;
    this.follows = false;
    this.#view = panned(this.#view, byU, this.#axis.endU);
    this.#moved();
  }

  /** Pans by a fraction of the viewport. */
  panBy(part: number): void {
    this.pan(this.#view.span * part);
  }

  fit(): void {
    if (!this.#axis) return;
    this.follows = false;
    this.#isZoomed = false;
    this.#view = fitted(this.#axis.endU);
    this.#moved();
  }

  /** Moves one edge of the viewport. */
  setEdge(side: 'from' | 'to', u: number): void {
    const { fromU, span } = this.#view;
    const other = side === 'from' ? fromU + span : fromU;
    if (side === 'from' ? u < other : u > other) this.#show(u, other);
  }

  setFollows(follows: boolean): void {
    this.follows = follows;
    this.#moved();
  }

  setFolding(folding: boolean): void {
    this.folding = folding;
    this.#isRefolded = true;
    this.#moved();
  }

  toggleFold(key: number): void {
    if (!this.#open.delete(key)) this.#open.add(key);
    const { axis } = this;
    const fold = axis?.folds.find((its) => its.key === key);
    // What is to the left of the fold stays in place.
    const fixed = fold && { timeMs: fold.fromMs, x: fold.fromU - this.#view.fromU };
    this.#rebuild();
    if (fixed && this.#axis) this.#view = { ...this.#view, fromU: this.#axis.toU(fixed.timeMs) - fixed.x };
    this.follows = false;
    this.#moved();
  }

  /** Opens or closes the fold nearest to a position. */
  toggleNearestFold(u: number): void {
    const away = ({ fromU, toU }: { fromU: number; toU: number }) => Math.max(fromU - u, u - toU, 0);
    const nearest = this.#axis?.folds.reduce<Axis['folds'][number] | null>(
      (best, fold) => (best && away(best) <= away(fold) ? best : fold),
      null,
    );
    if (nearest) this.toggleFold(nearest.key);
  }

  /** The part that is shown, as a figure of a usual width. */
  figure(): { scene: Scene; palette: Palette; font: string; fromMs: number; toMs: number } | null {
    const { picture, axis } = this;
    if (!picture || !axis) return null;
    // In a figure, the image keeps the view's own size, so that a poster shows what its figure shows.
    const isInFigure = this.#root.closest('.view') !== null;
    const [width, height] = isInFigure ? [this.#root.clientWidth, this.#root.clientHeight] : [FIGURE_WIDTH, undefined];
    const geometry = new Geometry(picture.history, axis, this.#view, width, height, isInFigure, this.#gutter(width));
    const fromMs = axis.toTime(Math.max(0, this.#view.fromU));
    const toMs = axis.toTime(this.#view.fromU + this.#view.span);
    const end = this.#state.timeMs;
    const scene = sceneOf({ ...picture, geometry, hovered: -1 });
    return {
      scene,
      palette: this.#colours(),
      font: this.#font(),
      fromMs,
      toMs: Math.min(toMs, Math.max(end, lastTime(picture.history))),
    };
  }

  dispose(): void {
    this.#resize.disconnect();
    this.#print.removeEventListener('change', this.#onPrint);
  }

  draw(): void {
    this.#isDirty = false;
    const { history, step, timeMs, story } = this.#state;
    const width = this.#root.clientWidth;
    if (!history || width === 0) return;
    if (this.#isRefolded) this.#rebuild();
    const axis = this.#axis as Axis;
    const presentU = axis.presentU(step, timeMs);
    if (this.follows && story) this.#view = captionViewport(story, this.#state, history, axis, this.#plotWidth);
    else if (this.follows)
      this.#view =
        this.compact && !this.#isZoomed
          ? framing(presentU, axis.endU, this.#plotWidth)
          : following(this.#view, presentU);
    const height = this.#root.clientHeight - (this.compact ? 0 : OVERVIEW_HEIGHT + 1);
    const geometry = new Geometry(history, axis, this.#view, width, height, this.compact, this.#gutter(width));
    const chosen = this.#chosen < history.events.length ? this.#chosen : -1;
    const light = this.#lightOf(chosen);
    const endU = Math.max(axis.endU, presentU);
    const progress = this.#progress();
    this.#picture = {
      history,
      axis,
      geometry,
      presentU,
      endU,
      progress,
      light,
      chosen,
      hovered: this.#hovered,
      words: this.#words,
      isFigure: Boolean(story),
    };
    const palette = this.#colours();
    const font = this.#font();
    paint(this.canvas, sceneOf(this.#picture), palette, font);
    if (this.compact) return;
    const strip = { history, axis, view: this.#view, presentU, width, brush: this.#brush };
    paint(this.overview, this.#strip.scene({ ...strip, memberTerms: this.#state.memberTerms }), palette, font);
  }

  #gutter(width = this.#root.clientWidth): number {
    return gutterFor(serverNames(this.#state.history?.servers ?? 0, this.#words), width);
  }

  get #plotWidth(): number {
    return Math.max(40, this.#root.clientWidth - this.#gutter());
  }

  #invalidate(): void {
    this.#isDirty = true;
    this.#handlers.invalidate();
  }

  #moved(): void {
    this.#invalidate();
    this.#handlers.moved();
  }

  #show(a: number, b: number): void {
    if (!this.#axis) return;
    this.follows = false;
    this.#view = ranged(a, b, this.#axis.endU);
    this.#moved();
  }

  /** Rebuilds the axis if there are new events, time has passed, or the folds have changed. */
  #rebuild(): void {
    const { history, timeMs } = this.#state;
    this.#isRefolded = false;
    const last = lastTime(history);
    const endMs = Math.max(timeMs, last);
    const key = `${history.events.length} ${history.firstId} ${endMs} ${this.folding} ${[...this.#open]}`;
    if (key === this.#axisKey && this.#drawnHistory === history) return;
    // Keep the viewport when a long run drops its oldest events.
    const kept = this.#drawnHistory && this.#drawnHistory.firstId !== history.firstId ? this.place : null;
    this.#drawnHistory = history;
    this.#axisKey = key;
    this.#axis = new Axis(history, { endMs, folding: this.folding, open: this.#open });
    if (kept) this.#view = placed(this.#axis.toU(kept.fromMs) + kept.offsetU, kept.span, this.#axis.endU);
  }

  #lightOf(chosen: number): Uint8Array | null {
    const { history } = this.#state;
    if (chosen < 0) return null;
    const events = history.events.length;
    if (this.#light?.chosen !== chosen || this.#light.events !== events || this.#light.history !== history) {
      this.#light = { history, events, chosen, light: cone(history, chosen) };
    }
    return this.#light.light;
  }

  /** The progress of each message in flight. A held message is drawn halfway. */
  #progress(): Map<number, number> {
    const { messages, timeMs } = this.#state;
    return new Map(
      messages.map(({ id, sentMs, arrivesMs }) => {
        const whole = (arrivesMs ?? sentMs) - sentMs;
        return [id, whole > 0 ? Math.min(0.95, Math.max(0.05, (timeMs - sentMs) / whole)) : 0.5];
      }),
    );
  }

  #colours(): Palette {
    const { color, backgroundColor } = getComputedStyle(this.#root);
    const key = `${color} ${backgroundColor}`;
    if (!this.#palette || key !== this.#paletteKey) this.#palette = readPalette(this.#root);
    this.#paletteKey = key;
    return this.#palette;
  }

  #font(): string {
    return getComputedStyle(this.#root).fontFamily;
  }

  // ---------------------------------------------------------------- pointer

  #onClick(x: number, y: number): void {
    const { picture, axis } = this;
    // Ignores a click in the gutter, which corresponds to no time.
    if (!picture || !axis || x < this.#gutter()) return;
    const fold = foldAtPoint(picture, axis, x, y);
    const at = fold && !fold.open ? -1 : eventAt(picture, x, y);
    if (at < 0 && fold) this.toggleFold(fold.key);
    else this.#handlers.pick(at, axis.toTime(Math.max(0, picture.geometry.u(x))));
  }

  #onHover(place: { x: number; y: number } | null): void {
    const { picture, axis } = this;
    if (!picture || !axis) return;
    const at = place && place.x >= this.#gutter() ? place : null;
    const fold = at ? foldAtPoint(picture, axis, at.x, at.y) : undefined;
    const hovered = at && !(fold && !fold.open) ? eventAt(picture, at.x, at.y) : -1;
    this.canvas.classList.toggle('pointing', hovered >= 0 || fold !== undefined);
    const event = picture.history.events[hovered];
    this.canvas.title = event ? this.#handlers.say(event) : '';
    if (hovered === this.#hovered) return;
    this.#hovered = hovered;
    this.#invalidate();
  }

  #onBrush(range: [number, number] | null, done: boolean): void {
    const { picture } = this;
    if (!picture) return;
    this.#brush = range && !done ? [picture.geometry.u(range[0]), picture.geometry.u(range[1])] : null;
    if (range && done) this.#show(picture.geometry.u(range[0]), picture.geometry.u(range[1]));
    this.#invalidate();
  }

  /** In the strip, the window is moved by its middle and resized by its edges; anywhere else a new one is drawn. */
  readonly #onGrip = (event: PointerEvent): void => {
    if (event.button !== 0 || !this.#axis) return;
    const u = this.#overviewU(event);
    const { fromU, span } = this.#view;
    const handle = (HANDLE / Math.max(1, this.overview.clientWidth)) * this.#axis.endU;
    const near = (edge: number) => Math.abs(u - edge) < handle;
    const inside = u > fromU && u < fromU + span && span < this.#axis.endU;
    const resized = near(fromU) ? fromU + span : near(fromU + span) ? fromU : null;
    this.#grip = { move: resized === null && inside, anchorU: resized ?? u, fromU };
    preventFling(event, 'any');
    this.overview.setPointerCapture(event.pointerId);
    this.overview.addEventListener('pointermove', this.#onDrag);
    this.overview.addEventListener('pointerup', this.#onDrop, { once: true });
    this.overview.addEventListener('pointercancel', this.#onDrop, { once: true });
  };

  readonly #onDrag = (event: PointerEvent): void => {
    const grip = this.#grip;
    if (!grip || !this.#axis) return;
    const u = this.#overviewU(event);
    if (grip.move) this.#view = panned({ ...this.#view, fromU: grip.fromU }, u - grip.anchorU, this.#axis.endU);
    else this.#brush = [grip.anchorU, u];
    this.follows = false;
    this.#moved();
  };

  readonly #onDrop = (): void => {
    this.overview.removeEventListener('pointermove', this.#onDrag);
    const brush = this.#brush;
    const grip = this.#grip;
    this.#brush = null;
    this.#grip = null;
    if (brush) this.#show(brush[0], brush[1]);
    else if (grip && !grip.move) this.#show(grip.anchorU - this.#view.span / 2, grip.anchorU + this.#view.span / 2);
    this.#invalidate();
  };

  #overviewU(event: MouseEvent): number {
    const { left, width } = this.overview.getBoundingClientRect();
    return ((event.clientX - left) / Math.max(1, width)) * (this.#axis?.endU ?? 0);
  }
}

function lastTime({ events }: History): number {
  return events.at(-1)?.timeMs ?? 0;
}
