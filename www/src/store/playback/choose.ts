import type { Run } from '../../engine/run.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import type { Story } from '../../scenario/presentation/story.js';
import { lessonFor } from '../sources/lessons.js';
import type { Store } from '../store.js';
import { FreePlayback } from './free.js';
import { moveTo, positionOf } from './pacing.js';
import type { Playback } from './playback.js';
import { pacedRun, runAhead } from './run-ahead.js';
import { StoryPlayback } from './story-playback.js';

/** Chooses how each run of a store is played, from the element's markup. */
export class PlaybackChooser {
  readonly #store: Store;
  /** Whether the last choice was for a figure. */
  #wasFigure = false;

  constructor(store: Store) {
    this.#store = store;
  }

  /** Creates the playback for a run. This may move the run, and throws if a figure's options do not fit it. */
  choose(run: Run): Playback {
    const store = this.#store;
    const figure = this.#store.host.markup.figure();
    this.#wasFigure = figure !== null;
    return figure
      ? new StoryPlayback(store, run, this.#storyOf(run, figure))
      : new FreePlayback(store, run, lessonFor(run)?.story ?? null);
  }

  /** Whether the markup has changed since `choose`, so that the run needs another kind of playback. */
  get isOutdated(): boolean {
    return this.#wasFigure !== (this.#store.host.markup.figure() !== null);
  }

  /** Runs the figure's script ahead. A cluster that the page drives stays where it is, whatever the figure's options say. */
  #storyOf(run: Run, figure: FigureOptions): Story | null {
    if (run !== this.#store.loader.source.cluster) return runAhead(run, this.#withOpening(figure));
    const paced = pacedRun(run);
    const position = positionOf(paced);
    try {
      return runAhead(run, figure);
    } finally {
      moveTo(paced, position);
    }
  }

  /**
   * With reduced motion, a looping animation without controls stays a still picture, so it opens at its main caption.
   * Without `loop`, the page may step through the figure with buttons of its own.
   */
  #withOpening(figure: FigureOptions): FigureOptions {
    const staysStill = figure.autoplay && figure.loop && !figure.controls && this.#store.state.still;
    return staysStill && figure.start === null ? { ...figure, rest: figure.rest ?? '' } : figure;
  }
}
