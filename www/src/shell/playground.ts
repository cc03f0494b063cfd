import { effect } from '@preact/signals-core';
import { loadStrings, type Strings } from '../i18n/index.js';
import { findTab, layoutOf } from '../model/tabs.js';
import type { Notify } from '../state/run-monitor.js';
import { Store } from '../state/store.js';
import { offerTour } from '../state/tour.js';
import type { Controls } from './layouts.js';
import { RenderScheduler } from './scheduler.js';
import { Shell } from './shell.js';

export { loadStrings };

export interface PlaygroundOptions {
  /** Prefix that keeps ids unique. */
  id: string;
  t: Strings;
  controls: Controls;
  speed: number;
  notify: Notify;
  switchRule(on: boolean): boolean;
}

/** What stands behind one `<raft-playground>`: a store, a render scheduler, and the shell that shows them. */
export class Playground {
  readonly store: Store;
  readonly #root: ShadowRoot;
  readonly #id: string;
  readonly #scheduler = new RenderScheduler();
  readonly #lifetime = new AbortController();
  #shell: Shell;

  constructor(root: ShadowRoot, { id, t, controls, speed, notify, switchRule }: PlaygroundOptions) {
    this.#root = root;
    this.#id = id;
    const { signal } = this.#lifetime;
    const motion = matchMedia('(prefers-reduced-motion: reduce)');
    motion.addEventListener('change', () => this.store.set({ still: motion.matches }), { signal });
    this.store = new Store(
      t,
      {
        scheduler: this.#scheduler,
        notify: (type, detail) => {
          // Listeners of these find the page as the event describes it.
          if (type === 'ready' || type === 'breakpoint') this.#scheduler.flush();
          notify(type, detail);
        },
        switchRule,
        announce: (kind, text) => this.#shell.announcer.say(kind, text),
      },
      { speed, still: motion.matches, compact: controls !== 'full' },
    );
    this.#shell = new Shell(root, this.store, this.#scheduler, id, controls);
    let reported = this.store.state.tab;
    // Only the latest tab is reported: a page that copies each event into `tab` would reopen an earlier one, without end.
    const report = () => {
      const { tab } = this.store.state;
      if (tab === reported) return;
      reported = tab;
      notify('viewchange', { layout: layoutOf(tab), tab });
    };
    const stop = effect(() => {
      if (this.store.state.tab !== reported) queueMicrotask(report);
    });
    signal.addEventListener('abort', stop);
  }

  /** Shows the same store in another language or with other controls. */
  remount(t: Strings, controls: Controls): void {
    this.#shell.dispose();
    this.store.t = t;
    this.store.say('');
    this.store.set({ compact: controls !== 'full' });
    this.#shell = new Shell(this.#root, this.store, this.#scheduler, this.#id, controls);
    this.#scheduler.flush();
  }

  /** Opens a tab, or else a layout. Unknown names are ignored. */
  showView(layout: string | null, tab: string | null): void {
    const { lastTabs } = this.store.state;
    const wanted = findTab(tab) ?? (layout === 'lab' || layout === 'sandbox' ? lastTabs[layout] : undefined);
    if (wanted) this.#shell.dispatch({ name: 'showPanel', detail: wanted });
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
    this.#shell.dispose();
    this.store.dispose();
  }
}
