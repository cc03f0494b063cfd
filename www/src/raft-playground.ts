import type { DebugTarget } from './devtools/target.js';
import type { AttachOptions, RaftConsole } from './devtools.js';
import { adoptOptions, figureOf, isLazy, isPlain, languageOf, sourceOf, speedOf } from './element/attributes.js';
import { replaceFences } from './element/fences.js';
import { showLoadFailure } from './element/load-failure.js';
import { showPoster } from './element/poster.js';
import { followProse } from './element/prose.js';
import { json } from './engine/arguments.js';
import { RaftError } from './engine/error.js';
import type { Cluster } from './engine.js';
import type { Player } from './player.js';
import type { Playground } from './shell/playground.js';
import type { PlaygroundEvents } from './state/run-monitor.js';

/** Servers can import this file too: there it defines nothing. */
const Base = globalThis.HTMLElement ?? (class {} as unknown as typeof HTMLElement);

const SOURCE_ATTRIBUTES = ['scenario', 'variant', 'src', 'rule', 'servers', 'seed', 'preset', 'start', 'end'];
/** Those that name another run by themselves. */
const OWN_SOURCES = ['scenario', 'src', 'servers'];
/** A figure that is given one of these begins again. */
const STORY_ATTRIBUTES = ['compare'];
/** These take effect without a new run or new views. */
const LIVE_ATTRIBUTES = ['layout', 'tab', 'speed', 'home', 'highlight', 'height'];
let instances = 0;

/** A numbered caption of a figure. */
export interface RaftMoment {
  number: number;
  step: number;
  timeMs: number;
  text: string;
}

/**
 * A real Raft cluster in a page.
 *
 * The engine and the views are downloaded on first use. The element's children are shown until then, and in browsers without
 * JavaScript or WebAssembly. A child `<script type="application/json">` or `<script type="text/raft">` is its scenario.
 *
 * @attr scenario - Name of a built-in scenario, such as `figure-8`.
 * @attr src - URL of a scenario or a recording, or a link (`#v1:…`).
 * @attr variant - Name of a variant of the scenario, such as `seven` of `two-f-plus-one`.
 * @attr rule - `on` or `off`: the initial state of the rule that the scenario is about. The Sandbox's switch updates it.
 * @attr servers - Number of servers of a free cluster. Default: 5.
 * @attr preset - For a free cluster: `paper` (no pre-vote, no check-quorum) or `production`. It also adds spare servers.
 * @attr seed - Seed of the run. It overrides a scenario's seed; recordings and links keep theirs.
 * @attr controls - `full` (also when empty): the Sandbox and the Lab. Otherwise the element is a figure, with one line of controls, or with `none`. `mini` is a figure that also shows the logs.
 * @attr show - The views of a figure: any of `ring`, `logs`, `diagram`, `history`, `metrics` and `caption`. Default: `ring caption`. Name them, so that the figure plays its script as a story.
 * @attr start - Where the run opens, and where a figure begins: the number of a caption (`3`) or a time (`1200ms`, `1.2s`).
 * @attr end - Where a figure ends, in the same form. Default: the end of the script. With `full` controls, the rest of the script is dropped, so that the user takes over.
 * @attr loop - A playing figure starts over at its end.
 * @attr compare - A figure shows the run with its rule and without it.
 * @attr highlight - What the views point out, such as `S2 #3 quorums`.
 * @attr home - The URL of the site that opens links. Default: the page's `raft-playground-home` meta tag, or the site beside the script.
 * @attr height - The height of a figure in pixels. Default: what its views need.
 * @attr layout - With `full` controls: `sandbox` (the default) or `lab`. For a figure: `lesson`, which has no border, puts the logs below the stage and lets the user act on the stage.
 * @attr tab - With `full` controls: the open tab, such as `rules` or `metrics`. It selects its layout.
 * @attr theme - `light`, `dark` or `auto`. Default: the page's color scheme.
 * @attr lang - Language of the interface, `en` or `zh`. Default: the page's.
 * @attr keep - Restores the run and the UI state after a reload of the tab. Give each element of a page a different value.
 * @attr page-keys - Keyboard shortcuts also work while nothing on the page has the focus.
 * @attr page-nav - Hides the buttons for Sandbox and Lab: for a page that sets `layout` or `tab` from its own navigation.
 * @attr loading - `lazy` waits until the element nears the viewport, `eager` does not. Default: `lazy` with `show` or a scenario in place.
 * @attr autoplay - Plays when ready, unless the user prefers reduced motion.
 * @attr tour - With `full` controls: offers a tour on the first visit.
 * @attr speed - Ratio of simulated time to real time. Default: 0.04.
 * @event ready - The cluster can be used: `{ servers, seed, scenario }`.
 * @event step - The position has changed (while it plays, at most ten times a second): `{ step, headStep, timeMs }`.
 * @event leaderchange - `{ leader, term }`; `leader` is null when there is none.
 * @event violation - The checker has found a safety violation: `{ invariant, name, step, text }`.
 * @event breakpoint - A playing run has stopped at breakpoints: `{ ids, event, branch, step, timeMs }`.
 * @event momentchange - Another numbered caption has been reached, or the scripted run has been left: `{ number, inStory }`. `number` is 0 before the first.
 * @event viewchange - Another tab or layout is shown: `{ layout, tab }`.
 * @event error - A run could not be opened, or an action failed: `{ code, message }`.
 * @slot - The poster: shown until the cluster is ready, and if it cannot be opened.
 * @csspart playground - The outer box.
 * @csspart stage - The drawing of the cluster.
 * @csspart node - A server on the stage.
 * @csspart message - A message on the stage.
 * @csspart link - The link between two servers.
 * @csspart toolbar - The playback controls.
 * @csspart title - The scenario's title.
 * @csspart caption - The current caption.
 * @csspart dense - The box around a stage with at least 10 servers or 20 messages.
 * @csspart dense-logs - The box around logs with at least 7 servers or 20 visible entries.
 */
export class RaftPlayground extends Base {
  static readonly observedAttributes = [
    ...SOURCE_ATTRIBUTES,
    ...STORY_ATTRIBUTES,
    ...LIVE_ATTRIBUTES,
    'controls',
    'show',
    'lang',
  ];

  readonly #id = `raft-${++instances}`;
  #playground: Playground | null = null;
  #text: string | undefined;
  #queue: ((playground: Playground) => void)[] = [];
  #state: 'idle' | 'waiting' | 'starting' | 'ready' = 'idle';
  #near: IntersectionObserver | undefined;
  #seen: IntersectionObserver | undefined;
  #visible = true;
  #reopening = false;
  /** Counts the runs that were asked for. */
  #asked = 0;
  /** The latest of them that has come. */
  #opened = 0;
  /** Whether attributes have changed since the source was last read. */
  #outdated = false;
  /** What the frame was drawn for, and how often it has been asked to change. */
  #drawn = '';
  #redraws = 0;

  connectedCallback(): void {
    if (this.#state !== 'idle') return;
    this.#state = 'waiting';
    showPoster(this);
    // While the page is being parsed, the children may not be there yet.
    if (document.readyState === 'loading')
      document.addEventListener('DOMContentLoaded', () => this.#wait(), { once: true });
    else this.#wait();
  }

  disconnectedCallback(): void {
    // An element that is only moved is connected again before the microtask runs.
    queueMicrotask(() => {
      if (!this.isConnected) this.#release();
    });
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (before === after) return;
    // The others are about what was loaded, too.
    if (OWN_SOURCES.includes(name)) this.#text = undefined;
    if (LIVE_ATTRIBUTES.includes(name)) {
      this.#apply(name);
      if (name !== 'layout') return;
    }
    // A figure that could not be opened tries again after any change.
    const isNewStory = figureOf(this) && (STORY_ATTRIBUTES.includes(name) || (name === 'show' && !this.cluster));
    if (this.#playground && (SOURCE_ATTRIBUTES.includes(name) || isNewStory)) this.#outdate();
    if (this.#state !== 'ready') return;
    // Several attributes changed at once mean one new cluster.
    if (this.#reopening) return;
    this.#reopening = true;
    queueMicrotask(() => {
      this.#reopening = false;
      if (this.#state !== 'ready') return;
      if (this.#outdated) void this.#open();
      else void this.#redraw();
    });
  }

  /** The headless cluster, for the console and for scripts; `null` until `ready`. Acting on it redraws the element. */
  get cluster(): Cluster | null {
    return this.#playground?.store.cluster ?? null;
  }

  /** Whether the run is playing. */
  get playing(): boolean {
    return this.#playground?.store.player?.playing ?? false;
  }

  /** The numbered captions of a figure, in the element's language. Empty until `ready`. */
  get moments(): RaftMoment[] {
    const { state, t } = this.#playground?.store ?? {};
    const moments = state?.story?.moments ?? [];
    return moments.map(({ number, step, timeMs, text }) => ({ number, step, timeMs, text: t?.words(text) ?? '' }));
  }

  /** Pauses and shows a moment: the number of a caption (`3`), or a time (`'1200ms'`). A lazy element loads for it. */
  goTo(moment: number | string): void {
    this.#later((playground) => playground.goTo(String(moment)));
    void this.#activate();
  }

  /** Plays on to a numbered caption and stops there. It jumps if that is not ahead, or if the user prefers reduced motion. */
  playTo(number: number): void {
    this.#later((playground) => playground.playTo(Number(number)));
    void this.#activate();
  }

  /** Points out servers, entries or messages, such as `'S2 #3'`, besides those of the attribute. `null` stops it. */
  highlight(targets: string | null): void {
    this.#later((playground) => playground.highlight('prose', targets));
  }

  /** The current moment of a figure as an SVG document, for use as its poster. It rejects before `ready`. */
  async poster(): Promise<string> {
    if (!this.#playground) throw new RaftError('notReady', 'only a figure that shows a run has a poster');
    return this.#playground.poster();
  }

  /** Plays from the current step. */
  play(): void {
    this.#later((playground) => {
      playground.store.play();
      playground.refresh();
    });
  }

  /** Stops playing. */
  pause(): void {
    this.#withPlayer((player) => player.pause());
  }

  /** Goes forward by `n` steps. */
  step(n = 1): void {
    this.#withPlayer((player) => player.step(n));
  }

  /** Goes back by `n` steps. */
  stepBack(n = 1): void {
    this.#withPlayer((player) => player.stepBack(n));
  }

  /** Shows a recorded step of the current branch. In a figure, that can be any step of the script. */
  seek(step: number): void {
    this.#later(({ store }) => store.attempt(() => store.recordUpTo(step)));
    this.#withPlayer((player) => player.seek(step));
  }

  /** Starts over. */
  reset(): void {
    this.#later(() => void this.#open());
  }

  /** Replaces the cluster by a scenario, a recording or a link (`#v1:…`), given as text or as the parsed object. */
  load(source: string | object): void {
    this.#text = json(source, 'source');
    if (this.#state === 'ready') void this.#open();
    else if (this.#state === 'starting') this.#outdate();
  }

  /** Another run is wanted than the one that is shown, or on its way: that is not shown any more. */
  #outdate(): void {
    this.#outdated = true;
    this.#playground?.store.loader.cancel();
  }

  /** Redraws at once instead of in the next frame. */
  refresh(): void {
    this.#playground?.refresh();
  }

  /** Loads the console API for this element: `globalThis.raft = await element.debug()`. */
  async debug(options?: AttachOptions): Promise<RaftConsole> {
    const { attach } = await import('./devtools.js');
    return attach(this, options);
  }

  /** What the console API needs from this element. @internal */
  readonly debugTarget: DebugTarget = {
    cluster: () => this.cluster,
    breakpoints: () => this.#playground?.store.breakpoints ?? null,
    pause: () => this.pause(),
    // Not `this.step`, which the site replaces with the console API's.
    step: (n) => this.#withPlayer((player) => player.step(n)),
    refresh: () => this.refresh(),
    onNewRun: (listener) => this.addEventListener('ready', listener),
  };

  #wait(): void {
    if (this.#state !== 'waiting') return;
    adoptOptions(this);
    if (!isLazy(this) || !('IntersectionObserver' in globalThis)) return void this.#activate();
    this.#near = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && void this.#activate(),
      { rootMargin: '200px' },
    );
    this.#near.observe(this);
  }

  /** Applies one of `LIVE_ATTRIBUTES`. */
  #apply(name: string): void {
    const [value, playground] = [this.getAttribute(name), this.#playground];
    const height = Number.parseFloat(value ?? '');
    if (name === 'height') this.style.setProperty('--raft-height', height > 0 ? `${height}px` : null);
    else if (name === 'home') void playground?.setHome(value);
    else if (name === 'highlight') playground?.highlight('attribute', value);
    else if (name !== 'speed') playground?.showView(this.getAttribute('layout'), this.getAttribute('tab'));
    else if (playground?.store.player) playground.store.player.speed = speedOf(this);
  }

  async #activate(): Promise<void> {
    if (this.#state !== 'waiting') return;
    this.#state = 'starting';
    this.#near?.disconnect();
    const turn = ++this.#redraws;
    try {
      const { Playground, loadStrings } = await import('./shell/playground.js');
      const language = languageOf(this);
      const t = await loadStrings(language);
      // The element may have left the page during the download.
      if (turn !== this.#redraws || !this.isConnected || this.#state !== 'starting') return;
      this.#playground = new Playground(showPoster(this), {
        id: this.#id,
        t,
        speed: speedOf(this),
        figure: () => figureOf(this),
        isPlain: () => isPlain(this),
        notify: (type, detail) => this.#notify(type, detail),
        reflect: (name, value) => this.#reflect(name, value),
      });
      this.#drawn = this.#look(language);
    } catch (error) {
      this.#state = 'idle';
      showLoadFailure(this, languageOf(this));
      this.#notifyLoadFailure(error);
      return;
    }
    this.#watchVisibility();
    for (const name of ['tab', 'home']) this.#apply(name);
    await this.#open(this.getAttribute('keep'));
    // The attributes win over a restored session.
    for (const name of ['tab', 'highlight']) this.#apply(name);
  }

  /** Shows the same run with other controls or in another language. */
  async #redraw(): Promise<void> {
    const turn = ++this.#redraws;
    const playground = this.#playground;
    const language = languageOf(this);
    if (!playground || this.#look(language) === this.#drawn) return;
    try {
      const { loadStrings } = await import('./shell/playground.js');
      const { store } = playground;
      const [t] = await Promise.all([loadStrings(language), store.cluster && store.prepare(store.cluster)]);
      if (turn !== this.#redraws || playground !== this.#playground) return;
      this.#drawn = this.#look(language);
      playground.remount(t);
    } catch (error) {
      this.#notifyLoadFailure(error);
    }
  }

  /** The controls of a scenario that the attribute names are reflected in `rule` and `variant`, so that the page can follow them. */
  #reflect(name: string, value: string | undefined): boolean {
    const { scenario, text } = this.#playground?.store.loader.source ?? {};
    const isSame = (this.getAttribute(name) ?? undefined) === value;
    if (text !== undefined || scenario !== this.getAttribute('scenario') || isSame) return false;
    // The steps of another run have other numbers.
    for (const moment of ['start', 'end']) this.removeAttribute(moment);
    if (value === undefined) this.removeAttribute(name);
    else this.setAttribute(name, value);
    return true;
  }

  /** `keep` names the session that may be gone on with. */
  async #open(keep: string | null = null): Promise<void> {
    const playground = this.#playground;
    if (!playground) return;
    this.#outdated = false;
    const turn = ++this.#asked;
    const { store } = playground;
    const isNew = await store.loader.open(sourceOf(this, this.#text), keep);
    if (this.#playground !== playground) return;
    if (this.#outdated) return this.#open();
    // Another one has been asked for since, and is waited for.
    if (turn !== this.#asked) return;
    this.#opened = turn;
    // Also without a cluster: after a source that was refused, another one may be asked for.
    this.#state = 'ready';
    void this.#redraw();
    if (!store.cluster) {
      // What was asked of a run that does not come is not meant for the next one.
      this.#queue.length = 0;
      return;
    }
    const start = this.getAttribute('start');
    if (isNew && start !== null && !figureOf(this)) playground.goTo(start);
    this.#catchUp();
    if (!this.#isSettled) return;
    if (this.hasAttribute('autoplay') && isNew && !store.state.still) this.play();
    if (this.hasAttribute('tour') && isNew) playground.offerTour();
  }

  #release(): void {
    this.#near?.disconnect();
    this.#seen?.disconnect();
    globalThis.document?.removeEventListener('visibilitychange', this.#onVisibility);
    globalThis.document?.removeEventListener('keydown', this.#onPageKey);
    this.#playground?.dispose();
    this.#playground = null;
    showPoster(this);
    this.#state = 'idle';
  }

  #watchVisibility(): void {
    document.addEventListener('visibilitychange', this.#onVisibility);
    document.addEventListener('keydown', this.#onPageKey);
    this.#seen = new IntersectionObserver((entries) => {
      this.#visible = entries.at(-1)?.isIntersecting ?? true;
      this.#onVisibility();
    });
    this.#seen.observe(this);
  }

  readonly #onPageKey = (event: KeyboardEvent): void => {
    // A user who skips to the element focuses it, and nothing in it.
    const isNobodys =
      event.composedPath()[0] === document.activeElement && [document.body, this].includes(event.target as HTMLElement);
    if (isNobodys && this.#visible && this.hasAttribute('page-keys')) this.#playground?.press(event);
  };

  readonly #onVisibility = (): void => {
    this.#playground?.store.suspend(document.hidden || !this.#visible);
  };

  /** Whether the run that is shown is the one that was asked for last. */
  get #isSettled(): boolean {
    return this.#state === 'ready' && this.#opened === this.#asked && !this.#outdated;
  }

  /** What is asked for after another run is about that one. */
  #later(work: (playground: Playground) => void): void {
    if (this.#playground && this.#isSettled) work(this.#playground);
    else this.#queue.push(work);
  }

  #withPlayer(work: (player: Player) => void): void {
    this.#later((playground) => {
      if (playground.store.player) work(playground.store.player);
      playground.refresh();
    });
  }

  /** Does what was asked for meanwhile. Part of that may be another run, which the rest is about. */
  #catchUp(): void {
    while (this.#playground && this.#isSettled) {
      const work = this.#queue.shift();
      if (!work) return;
      work(this.#playground);
    }
  }

  #notify<K extends keyof PlaygroundEvents>(type: K, detail: PlaygroundEvents[K]): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }

  #notifyLoadFailure(error: unknown): void {
    this.#notify('error', { code: 'loadFailed', message: error instanceof Error ? error.message : String(error) });
  }

  /** What the frame around the cluster depends on. `zh` and `zh-Hans` have the same words. */
  #look(language: string): string {
    const figure = figureOf(this);
    return [
      figure?.show,
      this.hasAttribute('show'),
      figure?.controls,
      figure?.compare,
      figure?.isLesson,
      language.toLowerCase().split('-')[0],
    ].join();
  }
}

/** Turns the fenced `raft` code blocks under `root` into figures. The script does this once; a client-side router calls it again. */
export function renderFences(root: ParentNode = document): void {
  replaceFences(root);
}

/** Two versions on one page: the first one stays. */
if (globalThis.customElements && !customElements.get('raft-playground')) {
  customElements.define('raft-playground', RaftPlayground);
  followProse(document);
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', () => renderFences());
  else renderFences();
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-playground': RaftPlayground;
  }
}
