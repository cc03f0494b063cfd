import { momentAt, type Story } from '../../model/figure/story.js';
import { pictureKey } from '../story/story-pictures.js';
import { Playback } from './playback.js';

/** A figure whose script was run ahead. It rests at each caption, goes on past a violation, and stops at its end. */
export class StoryPlayback extends Playback {
  get pace(): Story | null {
    return this.story;
  }

  override get isCaptionOutdated(): boolean {
    const { story } = this;
    if (!story) return this.#differsFromCaption();
    const { header } = this.run.frame();
    return header.step >= (momentAt(story, header)?.outdatedAt ?? Number.POSITIVE_INFINITY);
  }

  protected override lastStepOf(story: Story): number {
    return story.headStep;
  }

  /**
   * Whether the cluster looks different from when the script's caption first appeared. This is used after an action has
   * taken the run off its story.
   */
  #differsFromCaption(): boolean {
    const { known, caption } = this;
    const { cluster } = this.store;
    const moment = known?.moments.find(({ text }) => text === caption);
    return Boolean(cluster && moment && pictureKey(cluster) !== pictureKey(cluster.at(moment.step, known?.branch)));
  }
}
