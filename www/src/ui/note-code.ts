import type { Run } from '../engine/run.js';
import type { CoreStrings } from '../i18n/index.js';
import { displayOf } from '../model/figure/display.js';
import { targetsOf } from '../model/figure/highlight.js';
import { hasNotes } from '../model/figure/notes.js';
import type { PanelContext } from './panel.js';

/**
 * The code with which a view places and draws an author's notes. Most runs have none, so it is a download of its own.
 * The room for the notes is reserved without it, so nothing moves when it arrives.
 */
export class NoteCode<Code extends object> {
  readonly #context: PanelContext<CoreStrings>;
  readonly #load: () => Promise<Code>;
  #code: Code | 'loading' | 'failed' | undefined;
  #runWithoutNotes: Run | undefined;

  constructor(context: PanelContext<CoreStrings>, load: () => Promise<Code>) {
    this.#context = context;
    this.#load = load;
  }

  get isLoading(): boolean {
    return this.#code === 'loading';
  }

  /** The code, once it has arrived. The download begins if any caption of the run has a note, or the current highlight does. */
  read(run: Run): Code | undefined {
    if (!this.#code && this.#isNeeded(run)) void this.#download();
    return typeof this.#code === 'object' ? this.#code : undefined;
  }

  #isNeeded(run: Run): boolean {
    if (run !== this.#runWithoutNotes && hasNotes(displayOf(run))) return true;
    this.#runWithoutNotes = run;
    return targetsOf(this.#context.store.state.highlight, 'note').length > 0;
  }

  async #download(): Promise<void> {
    this.#code = 'loading';
    try {
      this.#code = await this.#load();
    } catch {
      this.#code = 'failed';
    }
    this.#context.store.set({ areNotesMissing: this.#code === 'failed' });
    this.#context.invalidate();
  }
}
