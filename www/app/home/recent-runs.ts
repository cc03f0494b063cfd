// Connects the Sandbox to the recent runs, whose code is downloaded when the playground starts.

import type { Language } from '../../src/i18n/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import type { Source } from '../../src/store/sources/source.js';
import type { Store } from '../../src/store/store.js';
import type { SandboxRuns } from '../recent-runs/sandbox-runs.js';
import { isResuming, type Router } from './router.js';

export class RecentRuns {
  /** The playground's state, once it has started. */
  store: Store | undefined;
  /** It resolves to `null` if the download fails. The Sandbox works without it. */
  #runs: Promise<SandboxRuns | null> = Promise.resolve(null);
  readonly #missing = document.querySelector('#recent-missing') as HTMLElement;
  readonly #language: () => Language;

  constructor(language: () => Language) {
    this.#language = language;
  }

  start(playground: RaftPlayground, router: Router): void {
    const download = import('../recent-runs/sandbox-runs.js').catch(() => null);
    const page = {
      language: this.#language,
      resumes: isResuming,
      takeRunId: () => router.takeRunId(),
      nameRun: (origin?: Source) => this.store && router.nameRun(this.store, origin),
    };
    const onMount = () => {
      const store = playground.debugTarget.store?.() as Store;
      this.store = store;
      this.#runs = download.then((code) => code && new code.SandboxRuns(store, page));
      store.liveStore.stack.loadingRecent = this.#runs;
    };
    playground.site = { isRenaming: false, onMount };
  }

  async showList(): Promise<void> {
    const [runs, dialog] = await Promise.all([this.#runs, import('../recent-runs/dialog.js').catch(() => null)]);
    if (runs && dialog) await dialog.showRecentRuns(runs, this.#language());
    else this.#missing.hidden = false;
  }

  /** Hides the notice that the list could not be downloaded. */
  dismissNotice(): void {
    this.#missing.hidden = true;
  }
}
