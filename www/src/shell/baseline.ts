import { ContrastCluster } from '../engine/contrast.js';
import { loadStrings, withPanelWords } from '../i18n/index.js';
import { part } from '../state/failure.js';
import { baselineJson } from '../state/scenarios.js';
import { type BaselineHost, BaselineShell } from './baseline-shell.js';
import { type BaselineOptions, BaselineStore } from './baseline-store.js';
import { RenderScheduler } from './scheduler.js';

/** What stands behind one `<raft-contrast>`: a store, a render scheduler, and the shell that shows them. */
export class Baseline {
  readonly store: BaselineStore;
  readonly #element: HTMLElement;
  readonly #id: string;
  readonly #scheduler = new RenderScheduler();
  #shell: BaselineShell | null = null;
  #strings: Pick<BaselineHost, 't' | 'words'> | null = null;

  constructor(element: HTMLElement, id: string, { speed, onReady }: BaselineOptions) {
    this.#element = element;
    this.#id = id;
    this.store = new BaselineStore(this.#scheduler, {
      speed,
      onReady: () => {
        if (!this.#shell) this.#mount();
        this.#scheduler.flush();
        onReady();
      },
    });
  }

  /** Shows a scenario in a language. If it is the scenario that is shown, its run goes on. */
  async show(scenario: string, language: string, signal: AbortSignal): Promise<void> {
    const isShown = scenario === this.store.open?.variants[0]?.id;
    const strings = await part(loadStrings(language));
    const [[t, words], variants] = await Promise.all([
      part(Promise.all([withPanelWords(strings), strings.contrast()])),
      isShown ? null : baselineJson(scenario).then((json) => ContrastCluster.variants(json)),
    ]);
    if (signal.aborted) return;
    const isOtherLanguage = words !== this.#strings?.words;
    this.#strings = { t, words };
    if (this.#shell && isOtherLanguage) this.#mount();
    if (variants) await this.store.load(variants, 0);
  }

  /** Redraws the run at once. */
  refresh(): void {
    this.store.changed();
    this.#scheduler.flush();
  }

  dispose(): void {
    this.#shell?.dispose();
    this.store.dispose();
  }

  #mount(): void {
    if (!this.#strings) return;
    this.#shell?.dispose();
    // Attached only now, so that the element's children stay visible until there is a run.
    const root = this.#element.shadowRoot ?? this.#element.attachShadow({ mode: 'open' });
    this.#shell = new BaselineShell({ root, id: this.#id, ...this.#strings }, this.store, this.#scheduler);
  }
}
