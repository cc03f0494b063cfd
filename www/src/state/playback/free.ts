import type { Run } from '../../engine/run.js';
import { endOf, hasReached, type Moment, type Story } from '../../model/figure/story.js';
import type { Store } from '../store.js';
import { Playback } from './playback.js';

/**
 * Playback in the full application, which does not run the script ahead. A lesson sets the pace until its end, and the
 * run then continues at an even speed.
 */
export class FreePlayback extends Playback {
  readonly #isPaced: boolean;

  /** Unless `isPaced`, the lesson sets the pace only for `playTo`, as in release 0.1.0. */
  constructor(store: Store, run: Run, story: Story | null, isPaced: boolean) {
    super(store, run, story);
    this.#isPaced = isPaced;
  }

  get pace(): Story | null {
    const { story } = this;
    if (!this.#isPaced) return this.isPlayingTo ? story : null;
    return !story || this.store.player?.isFastForwarding || hasReached(this.run.frame().header, endOf(story))
      ? null
      : story;
  }

  override get stops(): readonly Moment[] {
    return [];
  }

  override toEnd(): void {
    this.store.player?.seek(this.run.frame().header.headStep);
  }
}
