import { endOf, hasReached, type Moment, type Story } from '../../scenario/presentation/story.js';
import { Playback } from './playback.js';

/**
 * Playback in the full application, which does not run the script ahead. A lesson sets the pace until its end, and the
 * run then continues at an even speed.
 */
export class FreePlayback extends Playback {
  get pace(): Story | null {
    const { story } = this;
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
