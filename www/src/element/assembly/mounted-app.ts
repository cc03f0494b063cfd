import { computed, effect, type ReadonlySignal, Signal, untracked } from '@preact/signals-core';
import type { Run } from '../../engine/run.js';
import { secondRunLook } from '../../figure/layout/figure-look.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { checkViews, type FigureOptions } from '../../scenario/presentation/figure.js';
import { parseHide } from '../../scenario/presentation/hide.js';
import { type Highlight, NO_HIGHLIGHT, parseHighlight, reveals } from '../../scenario/presentation/highlight.js';
import type { Position } from '../../scenario/presentation/story.js';
import { checkMarkup } from '../../shell/check-markup.js';
import { followSurface, secondRunOf } from '../../shell/choose-surface.js';
import { Comparison } from '../../shell/comparison.js';
import type { FigureViews } from '../../shell/figure-export.js';
import { isAnnounced } from '../../shell/figure-speech.js';
import { whenInView } from '../../shell/in-view.js';
import { stopHandledKey } from '../../shell/keyboard.js';
import { checkKeywords } from '../../shell/keywords.js';
import { followPageScheme } from '../../shell/page-scheme.js';
import type { LoadedCode, LookKind, PanelLayout } from '../../shell/panel-layout.js';
import { PanelViews } from '../../shell/panel-views.js';
import { RenderScheduler } from '../../shell/scheduler.js';
import { Shell } from '../../shell/shell.js';
import { loadModule, whileAlive } from '../../store/failure.js';
import { moveTo } from '../../store/playback/pacing.js';
import { pacedRun } from '../../store/playback/story.js';
import type { Notify } from '../../store/runs/run-monitor.js';
import { findHome } from '../../store/sharing/home.js';
import { onlyTextForm, peekText } from '../../store/sources/file-text.js';
import type { Source } from '../../store/sources/source.js';
import { Store } from '../../store/store.js';
import type { Surface } from '../../store/surface.js';
import { findTab, layoutOf } from '../../store/tabs.js';
import { offerTour } from '../../store/tour.js';
import { reachedMoment, readCaptionView } from '../../ui/controls/caption-view.js';

export const mountApp = (root: ShadowRoot, loadedCode: LoadedCode, options: MountOptions): MountedApp =>
  new MountedApp(root, loadedCode, options);

export interface MountOptions {
  /** Prefix that keeps ids unique. */
  id: string;
  speed: number;
  /** The element's current options, if it is a figure. */
  figure(): FigureOptions | null;
  notify: Notify;
  reflect(attribute: 'rule' | 'variant', value: string | undefined): boolean;
  debug?: (() => void) | undefined;
  /** Opens the runs of a baseline design or a challenge. */
  open?(source: Source): Promise<Run>;
  /** Called after a run has been opened, before it is first drawn. */
  begin?(): void;
}

/** The store, the render scheduler and the shell of one element. */
export class MountedApp {
  readonly store: Store;
  readonly #root: ShadowRoot;
  readonly #options: MountOptions;
  readonly #scheduler = new RenderScheduler();
  readonly #lifetime = new AbortController();
  #loadedCode: LoadedCode;
  #look: PanelLayout | undefined;
  readonly #lookKind = new Signal<LookKind>('application');
  readonly #surface: ReadonlySignal<Surface>;
  #shell: Shell;
  #compared: { comparison: Comparison; views: PanelViews } | null = null;
  /** The parsed highlights from each source: the attribute `highlight`, the page's prose, the current caption and `hide`. */
  readonly #highlights = { attribute: NO_HIGHLIGHT, prose: NO_HIGHLIGHT, moment: NO_HIGHLIGHT, hide: NO_HIGHLIGHT };
  /** The unparsed highlights. They are parsed again for a run whose servers have other names. */
  readonly #highlightTexts: { attribute?: string | null; prose?: string | null } = {};
  #home: string | null | undefined;

  constructor(root: ShadowRoot, loadedCode: LoadedCode, options: MountOptions) {
    const { speed, figure, notify, reflect, debug, open } = options;
    this.#loadedCode = loadedCode;
    this.#root = root;
    this.#options = options;
    const { signal } = this.#lifetime;
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    motion.addEventListener('change', () => this.store.set({ still: motion.matches }), { signal });
    this.store = new Store(
      loadedCode.t,
      {
        scheduler: this.#scheduler,
        notify: (type, detail) => {
          if (type === 'ready') options.begin?.();
          // Draw first, so that listeners of these events see the state that the event describes.
          if (type === 'ready' || type === 'breakpoint') this.#scheduler.flush();
          notify(type, detail);
        },
        reflect,
        debug,
        open,
        markup: { figure, check: (source) => checkMarkup(root.host, source), surface: () => this.#surface.value },
        announce: (kind, text) =>
          untracked(() => isAnnounced(kind, this.store)) && this.#shell.announcer.say(kind, text),
      },
      { speed, still: motion.matches },
    );
    this.#surface = followSurface(this.store, root.host, this.#lookKind);
    followPageScheme(root, signal);
    (root.host as HTMLElement).addEventListener('keydown', stopHandledKey, { signal });
    // `prose.ts` sends this after a link to a caption.
    root.host.addEventListener('raft-link', () => this.store.set({ isUsed: true }), { signal });
    this.#shell = this.#mount(this.#createLook());
    signal.addEventListener('abort', this.#reportViews());
    signal.addEventListener('abort', this.#reportPlaying());
    signal.addEventListener('abort', this.#followMoments());
    signal.addEventListener('abort', this.#followQuorums());
    signal.addEventListener('abort', this.#followNames());
  }

  /** Shows the same store in another language, with other controls or with other views. */
  remount(loadedCode = this.#loadedCode): void {
    const { store } = this;
    const figure = this.#options.figure();
    this.#unmount();
    this.#loadedCode = loadedCode;
    store.t = loadedCode.t;
    store.say('');
    const look = this.#createLook();
    try {
      this.#checkOwnCluster();
      if (figure) checkViews(figure.show);
      store.moves?.check(store.run);
      store.followMarkup();
    } catch (error) {
      store.loader.fail(error);
    }
    this.applyHide();
    this.#shell = this.#mount(look);
    this.refresh();
  }

  /** Reports an attribute with an unknown keyword, and keeps the run. */
  reportKeywords(): void {
    this.store.attempt(() => checkKeywords((name) => this.#root.host.getAttribute(name)));
  }

  /** The text form that `load()` was given, or else that of the file in `src`. `undefined` if the file cannot be read. */
  async readFile({ text, src = '' }: Source): Promise<string | undefined> {
    return text === undefined ? peekText(src) : onlyTextForm(text);
  }

  /** Opens a tab, or else a layout. Unknown names are ignored. */
  showView(layout: string | null, tab: string | null): void {
    const { lastTabs } = this.store.state;
    const wanted = findTab(tab) ?? (layout === 'lab' || layout === 'sandbox' ? lastTabs[layout] : undefined);
    if (wanted) this.#shell.dispatch({ name: 'showPanel', detail: wanted });
    if (findTab(tab)) this.#shell.revealTab();
  }

  /** Chooses the main view of a lesson with tabs. An unknown name is reported as an error. */
  showMainView(name: string | null): void {
    this.store.set({ mainView: name });
    if (name) this.store.attempt(() => checkViews(name));
  }

  /** Shows a numbered caption or a time. Returns whether it is shown. */
  goTo(moment: string): boolean {
    const isShown = this.#shell.dispatch({ name: 'moment', detail: moment });
    this.#compared?.comparison.goTo(moment);
    return isShown && this.store.run !== null;
  }

  /** Plays. A figure's story first waits until a good part of it is in view, unless the page has already started it. */
  autoplay(): void {
    const { store } = this;
    const waits = !store.state.playing && this.#options.figure() && store.playback?.pace;
    store.play();
    if (waits) {
      store.awaitView(true);
      whenInView(this.#root.host, this.signal, () => store.awaitView(false));
    }
    this.refresh();
  }

  /** Goes on from where another store has left the same figure. */
  resume(progress: Position & Record<'playing' | 'hasBegun', boolean | undefined>): void {
    const { run, storyPlayer, player } = this.store;
    if (run) moveTo(pacedRun(run), progress);
    if (progress.hasBegun) storyPlayer?.begin();
    if (progress.playing) player?.play();
    this.refresh();
  }

  /** Plays up to a numbered caption. Jumps there instead if the caption is not ahead, or if the user prefers reduced motion. */
  playTo(number: number): void {
    const { store } = this;
    if (store.story) store.playback?.rejoin();
    else this.goTo(number > 1 ? String(number - 1) : '0ms');
    if (!store.playback?.playTo(number)) this.goTo(String(number));
    this.refresh();
  }

  highlight(by: 'attribute' | 'prose', text: string | null): void {
    const { run } = this.store;
    this.#highlightTexts[by] = text;
    // Parsing needs the run's server names, to tell a custom name from a typo. `#followNames` retries when there is a run.
    if (text && !run) return;
    this.store.attempt(() => this.#setHighlight(by, text ? parseHighlight(text, displayOf(run).names) : NO_HIGHLIGHT));
  }

  /** What each caption of the run points out, as its author wrote it. */
  get authoredHighlights(): readonly string[] {
    return displayOf(this.store.run).highlights ?? [];
  }

  /** Reads the figure's option `hide` again. */
  applyHide(): void {
    const hidden = parseHide(this.#options.figure()?.hide, displayOf(this.store.run).names);
    if (JSON.stringify(hidden) !== JSON.stringify(this.#highlights.hide)) this.#setHighlight('hide', hidden);
  }

  /** Sets where links lead, from the attribute `home`. */
  async setHome(attribute: string | null): Promise<void> {
    this.#home = attribute;
    const home = await findHome(attribute);
    if (attribute === this.#home) this.store.set({ home });
  }

  /** The figure as an SVG document. */
  async poster(): Promise<string> {
    const { renderPoster } = await loadModule(import('../../shell/figure-export.js'));
    return renderPoster(this.views);
  }

  /** Aborts when the playground is disposed of. */
  get signal(): AbortSignal {
    return this.#lifetime.signal;
  }

  get views(): FigureViews {
    return { root: this.#root, store: this.store, scheduler: this.#scheduler, shells: this.#shells() };
  }

  /** Redraws the run at once. */
  refresh(): void {
    this.store.changed();
    this.#scheduler.flush();
  }

  /** Handles a key that was pressed while nothing had the focus. Keys that scroll the page are left to it. */
  press(event: KeyboardEvent): void {
    if (!/^(Home|End|Arrow(Up|Down))$/.test(event.key)) this.#shell.press(event);
  }

  offerTour(): void {
    offerTour(this.store);
  }

  dispose(): void {
    this.#lifetime.abort();
    this.#unmount();
    this.store.dispose();
  }

  /** Lets go of the page's own cluster, if the element can no longer show it. */
  #checkOwnCluster(): void {
    const { source } = this.store.loader;
    try {
      if (source.cluster) checkMarkup(this.#root.host, source);
    } catch (error) {
      this.store.close();
      throw error;
    }
  }

  #shells(): PanelViews[] {
    return this.#compared ? [this.#shell, this.#compared.views] : [this.#shell];
  }

  /**
   * Creates the look. Its style sheet replaces that of the previous look, and precedes the sheets of the element and
   * the panels.
   */
  #createLook(): PanelLayout {
    const { store } = this;
    const root = this.#root;
    const loadedCode = this.#loadedCode;
    if (loadedCode.LiveStore) store.loader.createLiveStore(loadedCode.LiveStore);
    const others = root.adoptedStyleSheets.filter((sheet) => sheet !== this.#look?.styles);
    this.#look = loadedCode.look(store, this.#options.figure(), root);
    this.#lookKind.value = this.#look.kind;
    root.adoptedStyleSheets = [this.#look.styles, ...others];
    return this.#look;
  }

  #mount(look: PanelLayout): Shell {
    const { store } = this;
    const { id } = this.#options;
    const loadedCode = this.#loadedCode;
    const shell = new Shell(this.#root, store, this.#scheduler, id, look);
    const figure = this.#options.figure();
    if (!figure?.compare) return shell;
    const other: Store = new Store(loadedCode.t, {
      scheduler: this.#scheduler,
      markup: {
        // The second run has no resting position of its own, because it follows the first run.
        figure: () => ({ ...(this.#options.figure() ?? figure), rest: null, autoplay: false }),
        surface: () => secondRunOf(store.surface),
      },
      notify: (type) =>
        type === 'error' && queueMicrotask(() => other.state.fatal && store.loader.fail(other.state.fatal.error)),
      announce: () => {},
    });
    const second = secondRunLook(loadedCode.look(other, figure, this.#root), figure);
    this.#compared = {
      comparison: new Comparison(store, other),
      views: new PanelViews(shell.slot('compare'), other, this.#scheduler, `${id}-off`, second),
    };
    store.set({ compared: other });
    return shell;
  }

  #unmount(): void {
    for (const shell of this.#shells()) shell.dispose();
    this.#compared?.comparison.dispose();
    this.#compared = null;
    this.store.set({ compared: null });
  }

  #setHighlight(by: 'attribute' | 'prose' | 'moment' | 'hide', highlight: Highlight): void {
    if (highlight === this.#highlights[by]) return;
    this.#highlights[by] = highlight;
    const { attribute, prose, moment, hide } = this.#highlights;
    // While the user points at a mention in the prose, it replaces the caption's highlights. Only the caption's choice
    // of chart and its notes stay.
    const ofMoment = prose.length > 0 ? moment.filter(({ kind }) => kind === 'chart' || kind === 'note') : moment;
    this.store.set({ highlight: [...ofMoment, ...attribute, ...prose, ...hide] });
  }

  /** Parses the highlights again when a run opens or the server names change. Returns a function that stops this. */
  #followNames(): () => void {
    const names = computed(() => this.store.run && String(displayOf(this.store.run).names));
    let read: string | null = null;
    return effect(() => {
      if (names.value === null) return;
      const isNew = names.value !== read;
      read = names.value;
      untracked(() => {
        this.applyHide();
        for (const by of ['attribute', 'prose'] as const)
          if (this.#highlightTexts[by] && (isNew || this.#highlights[by] === NO_HIGHLIGHT))
            this.highlight(by, this.#highlightTexts[by]);
      });
    });
  }

  /** Applies the current caption's highlights, and dispatches `momentchange`. Returns a function that stops this. */
  #followMoments(): () => void {
    const current = () => {
      const { run, playback } = this.store;
      // After a reader's move, playback follows another story, in which the author's captions do not apply.
      const story = playback && playback.story === playback.known ? playback.known : null;
      return { run, story, moment: reachedMoment(this.store) };
    };
    let reported: Partial<ReturnType<typeof current>> = {};
    const report = () => {
      const now = whileAlive(current);
      if (!now?.run || (now.run === reported.run && now.story === reported.story && now.moment === reported.moment))
        return;
      reported = now;
      this.#options.notify('momentchange', { number: now.moment?.number ?? 0, inStory: now.story !== null });
    };
    return effect(() => {
      // This also subscribes to the position, which `report` reads later. Only a numbered caption has a highlight, and any
      // other would be read from the engine, in which the debugger may be paused.
      const view = whileAlive(current)?.moment && whileAlive(() => readCaptionView(this.store));
      const highlight = view?.highlight ?? NO_HIGHLIGHT;
      // An equal highlight would redraw the views for nothing.
      if (JSON.stringify(highlight) !== JSON.stringify(this.#highlights.moment))
        this.#setHighlight('moment', highlight);
      // Report after the calls queued for a new run, so that a page that opens at step 3 gets no event for step 0.
      setTimeout(report);
    });
  }

  /** Loads what a recorded run needs to show quorums. Returns a function that stops it. */
  #followQuorums(): () => void {
    const { store } = this;
    const shownIn = computed(() => (store.state.quorums || reveals(store.state.highlight, 'quorums')) && store.run);
    return effect(() => {
      if (shownIn.value) untracked(() => store.loader.prepareQuorums());
    });
  }

  /** Dispatches `playingchange`. Returns a function that stops it. */
  #reportPlaying(): () => void {
    const { store } = this;
    const isPlaying = (): boolean => store.player?.playing ?? false;
    let reported = false;
    // A pause that ends in the same task is no change, as when the engine takes over from a recording.
    const report = (): void => {
      if (isPlaying() === reported) return;
      reported = !reported;
      this.#options.notify('playingchange', { playing: reported });
    };
    const stop = effect(() => {
      // Each change of the player also counts as one of the run.
      void store.run;
      if (isPlaying() !== reported) queueMicrotask(report);
    });
    return () => {
      stop();
      queueMicrotask(report);
    };
  }

  /** Dispatches `viewchange`. Returns a function that stops it. */
  #reportViews(): () => void {
    let reported = this.store.state.tab;
    // Only the latest tab is reported. Otherwise a page that copies each event into `tab` would switch between tabs forever.
    const report = () => {
      const { tab } = this.store.state;
      if (tab === reported) return;
      reported = tab;
      this.#options.notify('viewchange', { layout: layoutOf(tab), tab });
    };
    return effect(() => {
      if (this.store.state.tab !== reported) queueMicrotask(report);
    });
  }
}
