import { ContrastCluster } from '../engine/contrast.js';
import { RaftError } from '../engine/error.js';
import { loadStrings, withPanelWords } from '../i18n/index.js';
import type { Scenario } from '../model/index.js';
import { part } from '../state/failure.js';
import { baselineJson } from '../state/scenarios.js';
import { type BaselineHost, BaselineShell } from './baseline-shell.js';
import { type BaselineOptions, BaselineStore } from './baseline-store.js';
import { RenderScheduler } from './scheduler.js';

/** The element's attributes that name a run. */
export interface BaselineSource {
  scenario: string;
  variant: string | null;
}

/** What stands behind one `<raft-contrast>`: a store, a render scheduler, and the shell that shows them. */
export class Baseline {
  readonly store: BaselineStore;
  readonly #element: HTMLElement;
  readonly #id: string;
  readonly #scheduler = new RenderScheduler();
  #shell: BaselineShell | null = null;
  #strings: Pick<BaselineHost, 't' | 'words'> | null = null;
  #source: BaselineSource | null = null;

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

  /** Shows a scenario in a language. If only the language has changed, the run goes on. */
  async show(source: BaselineSource, language: string, signal: AbortSignal): Promise<void> {
    const isShown = source.scenario === this.#source?.scenario && source.variant === this.#source.variant;
    const strings = await part(loadStrings(language));
    const [[t, words], found] = await Promise.all([
      part(Promise.all([withPanelWords(strings), strings.contrast()])),
      isShown ? null : find(source),
    ]);
    if (signal.aborted) return;
    const isOtherLanguage = words !== this.#strings?.words;
    this.#strings = { t, words };
    if (this.#shell && isOtherLanguage) this.#mount();
    if (!found) return;
    await this.store.load(found.variants, found.index);
    if (this.store.open?.variants === found.variants) this.#source = source;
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

/** A scenario with its variants, and the index of the one that `source` names. */
async function find({ scenario, variant }: BaselineSource): Promise<{ variants: Scenario[]; index: number }> {
  const json = await baselineJson(scenario);
  const ids = ((JSON.parse(json) as Scenario).variants ?? []).map(({ id }) => id);
  if (variant !== null && !ids.includes(variant)) {
    const known = ids.join(', ') || 'none';
    throw new RaftError('unknownScenario', `${scenario} has no variant ${JSON.stringify(variant)}; it has: ${known}`);
  }
  return { variants: await ContrastCluster.variants(json), index: variant === null ? 0 : ids.indexOf(variant) + 1 };
}
