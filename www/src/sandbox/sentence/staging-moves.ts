import { computed, effect, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit';
import type { StagingMove } from '../../analysis/staging-move.js';
import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { namesIn } from '../../i18n/named.js';
import { stagingLabels } from '../../i18n/staging.js';
import { loadModule } from '../../store/failure.js';
import type * as Staging from '../../store/live/staging.js';
import type { PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';

/** Connects the staging moves to the page. They are downloaded with the first `Cluster`. */
export class StagingMoves {
  readonly #context: PanelContext<Strings>;
  readonly #module = signal<typeof Staging | undefined>(undefined);
  readonly #listeners = new AbortController();
  readonly #stopWatching: () => void;
  readonly #finishReplay = (): void => this.#context.store.replay?.finish();

  constructor(context: PanelContext<Strings>) {
    this.#context = context;
    const isOffered = computed(() => context.store.cluster !== null);
    this.#stopWatching = effect(() => void (isOffered.value && this.#prepare()));
  }

  make(move: StagingMove): void {
    const { store } = this.#context;
    const { run } = store;
    const loaded = this.#module.peek();
    if (loaded) loaded.makeMove(store, move, !matchMedia('(prefers-reduced-motion: reduce)').matches);
    else
      this.#load()
        .then(() => store.run === run && this.make(move))
        .catch((error: unknown) => store.fail(error));
  }

  /** A button for the move that achieves what the user's last action did not. */
  offer(run: Run): TemplateResult | typeof nothing {
    const { store, root, t } = this.#context;
    const move = this.#module.value?.suggestedMove(store, run);
    if (!move) return nothing;
    return html`<button type="button" class="small" @click=${() => dispatch(root, 'stagingMove', move)}>${namesIn(stagingLabels(t).name(move), t)}</button>`;
  }

  dispose(): void {
    this.#stopWatching();
    this.#listeners.abort();
  }

  #prepare(): void {
    // A failed download is reported when a move needs it.
    this.#load().catch(() => {});
    // A control reads the run before it sends its command, so the replay has to end earlier than that.
    for (const type of ['pointerdown', 'keydown', 'click', 'pagehide'])
      addEventListener(type, this.#finishReplay, { capture: true, signal: this.#listeners.signal });
  }

  async #load(): Promise<void> {
    this.#module.value = await loadModule(import('../../store/live/staging.js'));
  }
}
