import { can, type Run } from '../../engine/run.js';
import type { FigureOptions } from '../../model/figure/figure.js';
import type { Story } from '../../model/figure/story.js';
import { lessonFor } from '../sources/lessons.js';
import type { Store } from '../store.js';
import { runAhead } from '../story/story.js';
import { FreePlayback } from './free.js';
import { PlainPlayback } from './plain.js';
import type { Playback } from './playback.js';
import { StoryPlayback } from './story.js';

/** Chooses how each run of a store is played, from the element's markup. */
export class PlaybackChooser {
  readonly #store: Store;
  /** The stories that `prepare` has found, for runs that get a `PlainPlayback`. */
  readonly #previews = new WeakMap<Run, Story | null>();
  /** The inputs of the last choice, as a key that `isOutdated` compares. */
  #choiceKey = '';

  constructor(store: Store) {
    this.#store = store;
  }

  /** If the run will get a `PlainPlayback`, finds its story in advance. Call it before `choose`. */
  async prepare(run: Run): Promise<void> {
    const figure = this.#store.host.markup.figure();
    if (figure && can(run, 'cluster') && this.#isPlain(run) && !this.#previews.has(run))
      this.#previews.set(run, await this.#store.workbench.previewStory(run, figure));
  }

  /** Creates the playback for a run. This may move the run, and throws if a figure's options do not fit it. */
  choose(run: Run): Playback {
    const store = this.#store;
    const figure = this.#store.host.markup.figure();
    const isPlain = this.#isPlain(run);
    this.#choiceKey = this.#choiceKeyFor(run);
    if (figure && !isPlain) return new StoryPlayback(store, run, runAhead(run, this.#withOpening(figure)));
    const story = this.#previews.get(run) ?? lessonFor(run)?.story ?? null;
    return figure ? new PlainPlayback(store, run, story) : new FreePlayback(store, run, story, !isPlain);
  }

  /** Whether the markup has changed since `choose`, so that the run needs another kind of playback. */
  isOutdated(run: Run): boolean {
    return this.#choiceKey !== this.#choiceKeyFor(run);
  }

  /**
   * With reduced motion, a looping animation without controls stays a still picture, so it opens at its main caption.
   * Without `loop`, the page may step through the figure with buttons of its own.
   */
  #withOpening(figure: FigureOptions): FigureOptions {
    const staysStill = figure.autoplay && figure.loop && !figure.controls && this.#store.state.still;
    return staysStill && figure.start === null ? { ...figure, rest: figure.rest ?? '' } : figure;
  }

  #choiceKeyFor(run: Run): string {
    return `${this.#store.host.markup.figure() !== null} ${this.#isPlain(run)}`;
  }

  /** Whether the run must play as in release 0.1.0. That release had no text form, so a run from one never does. */
  #isPlain(run: Run): boolean {
    const store = this.#store;
    return store.host.markup.isPlain() && can(run, 'cluster') && !store.workbench.isFromTextForm(run);
  }
}
