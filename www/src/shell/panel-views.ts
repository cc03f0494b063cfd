import { computed, untracked } from '@preact/signals-core';
import { render } from 'lit';
import { ABILITIES, can, type Run } from '../engine/run.js';
import type { Command } from '../store/commands/commands.js';
import { errorText, isLoadFailure, loadModule } from '../store/failure.js';
import { offerRetry, withdrawRetry } from '../store/show-failure.js';
import type { Store } from '../store/store.js';
import { holdFocus } from '../ui/focus.js';
import type { RunPanel } from '../ui/panel.js';
import { dispatch } from '../ui/view.js';
import { explainOnPointing } from './explanations/listen.js';
import type { PanelLayout } from './panel-layout.js';
import type { PanelName } from './registry.js';
import type { RenderScheduler, TaskHandle } from './scheduler.js';

/** These panels hide themselves when they are closed, so they are updated even while they are not visible. */
const OVERLAYS: ReadonlySet<PanelName> = new Set(['help', 'tour']);
/** The classes of a frame that also decide the size of its container. */
const FRAME_KINDS = ['full', 'figure', 'tabbed', 'challenge'];

/** Draws the frame of a `PanelLayout` for one store, and mounts the visible panels. Their commands bubble up to a `Shell`. */
export class PanelViews {
  protected readonly root: ShadowRoot;
  protected readonly container = document.createElement('div');
  protected readonly store: Store;
  protected readonly scheduler: RenderScheduler;
  protected readonly look: PanelLayout;
  protected readonly panels = new Map<PanelName, RunPanel>();
  readonly #id: string;
  readonly #tasks: TaskHandle[] = [];
  readonly #loading = new Map<PanelName, Promise<RunPanel | undefined>>();
  /** Panels whose download failed. */
  readonly #failed = new Set<PanelName>();
  /** The current run. It notifies only when the run is replaced, and not at every step. */
  readonly #run = computed(() => this.store.run);
  readonly #visible = computed(
    () => new Set(this.look.visible().flatMap((name) => (name && this.isServed(name) ? name : []))),
  );
  readonly #hasRing = computed(() => this.#visible.value.has('ring'));
  #isDisposed = false;

  /** `parent` is the shadow root, or an element in it. */
  constructor(
    parent: ShadowRoot | HTMLElement,
    store: Store,
    scheduler: RenderScheduler,
    id: string,
    look: PanelLayout,
  ) {
    this.root = parent.getRootNode() as ShadowRoot;
    this.store = store;
    this.scheduler = scheduler;
    this.look = look;
    this.#id = id;
    this.container.className = 'shell';
    parent.replaceChildren(this.container);
    this.#render();
    for (const kind of FRAME_KINDS)
      if (this.container.firstElementChild?.classList.contains(kind)) this.container.classList.add(`has-${kind}`);
    if (store.surface.explainsOnPointing) explainOnPointing(this.container, store);
    this.addTask(() => this.#drawFrame(), true);
  }

  /** Returns a panel's controller, and mounts the panel on first use. Resolves to `undefined` if its download fails. */
  mount(name: PanelName): Promise<RunPanel | undefined> {
    const loading = this.#loading.get(name) ?? this.#load(name);
    this.#loading.set(name, loading);
    return loading;
  }

  slot(name: PanelName | 'live' | 'fatal' | 'compare'): HTMLElement {
    return this.container.querySelector(`[data-slot="${name}"]`) as HTMLElement;
  }

  /** Unmounts the views. Their state and their jobs stay in the store. */
  dispose(): void {
    this.#isDisposed = true;
    this.store.panels.detachViews(this.store.run);
    for (const task of this.#tasks) task.remove();
    for (const panel of this.panels.values()) panel.dispose?.();
    this.container.remove();
  }

  /** Whether the panel can show the current run. Without a run it is true, so that every panel keeps its place in the layout. */
  protected isServed(name: PanelName): boolean {
    const run = this.#run.value;
    return !run || this.look.serves(run, name);
  }

  /** Retries the visible panels whose download failed. */
  protected retry(): void {
    for (const name of this.#failed) if (this.#visible.peek().has(name)) void this.mount(name);
  }

  protected addTask(draw: () => void, perFrame = false, isUrgent?: () => boolean): TaskHandle {
    const attempt = () => {
      const restoreFocus = holdFocus(this.root);
      this.store.attempt(draw);
      restoreFocus();
    };
    const task = this.scheduler.add(attempt, perFrame, isUrgent);
    this.#tasks.push(task);
    return task;
  }

  #render(): void {
    const run = this.#run.value;
    const frame = this.look.frame({
      id: this.#id,
      state: this.store.state,
      run,
      visible: this.#visible.value,
      lacks: ABILITIES.filter((ability) => run && !can(run, ability)).join(' '),
      dispatch: ({ name, detail }: Command) => dispatch(this.container, name, detail),
    });
    render(frame, this.container);
  }

  #drawFrame(): void {
    this.#render();
    if (!this.#run.value) return;
    const missing = [...this.#visible.value].filter((name) => !this.#failed.has(name));
    untracked(() => {
      for (const name of missing) void this.mount(name);
    });
  }

  async #load(name: PanelName): Promise<RunPanel | undefined> {
    const { store, look } = this;
    const tasks: TaskHandle[] = [];
    const invalidate = () => {
      for (const task of tasks) task.invalidate();
      store.loader.scheduleSave();
    };
    let panel: RunPanel;
    try {
      const root = this.slot(name);
      const id = `${this.#id}-${name}`;
      const mounted = look.mount(name, { root, id, store, invalidate, hasRing: this.#hasRing });
      panel = mounted instanceof Promise ? await loadModule(mounted) : mounted;
    } catch (error) {
      this.#loading.delete(name);
      this.#failed.add(name);
      if (this.#isDisposed) return undefined;
      if (isLoadFailure(error)) offerRetry(store, () => [...this.#failed].map((failed) => this.mount(failed)));
      else store.say(errorText(error, store.t), true);
      return undefined;
    }
    if (this.#isDisposed) return void panel.dispose?.();
    this.panels.set(name, panel);
    if (this.#failed.delete(name) && ![...this.#failed].some((other) => this.#visible.peek().has(other)))
      withdrawRetry(store);
    const isShown = computed(() => (OVERLAYS.has(name) && this.isServed(name)) || this.#visible.value.has(name));
    const whenShown = (draw: (run: Run) => void) => () => isShown.value && store.run && draw(store.run);
    let drawnInstant: string | undefined;
    const update = whenShown((run) => {
      drawnInstant = look.instant?.();
      panel.update(run);
    });
    // This task comes first, because `frame` may draw what `update` has read.
    tasks.push(this.addTask(update, false, () => look.instant?.() !== drawnInstant));
    if (panel.frame) {
      const drawFrame = whenShown((run) => panel.frame?.(run));
      tasks.push(this.addTask(drawFrame, true));
    }
    // Draw at once. If the browser painted the empty panel first, the layout would shift when the content arrived.
    this.scheduler.flush();
    return panel;
  }
}
