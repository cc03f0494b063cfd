import { isSlowed, shortenedRest, slowdownBefore } from '../../scenario/presentation/pace.js';
import { isOutdatedAt, type Stop, type Story } from '../../scenario/presentation/story.js';
import { Playback } from './playback.js';
import { pictureKey } from './visible-state.js';

/** A figure whose script was run ahead. It rests at each caption, goes on past a violation, and stops at its end. */
export class StoryPlayback extends Playback {
  get pace(): Story | null {
    return this.story;
  }

  override get isCaptionOutdated(): boolean {
    const { story } = this;
    return story ? isOutdatedAt(story, this.run.frame().header) : this.#differsFromCaption();
  }

  override slowdownBefore(stop: Stop): number {
    const story = this.#slowedStory;
    return story ? slowdownBefore(story, stop.at) : 1;
  }

  override shortenRest(stop: Stop, rest: number): number {
    const story = this.#slowedStory;
    return story ? shortenedRest(this.run, story, stop, rest, this.store.t.words) : rest;
  }

  /** The story, if its short actions are slowed. */
  get #slowedStory(): Story | null {
    const { surface, host } = this.store;
    return surface.showsComingCaption && isSlowed(host.markup.figure()) ? this.story : null;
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
