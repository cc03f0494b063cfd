import { isAnswer } from '../../scenario/presentation/caption-view.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { showsText } from '../../scenario/presentation/figure.js';
import { restAfterSlowdown, slowdownBefore } from '../../scenario/presentation/pace.js';
import { momentAt, type Stop, type Story } from '../../scenario/presentation/story.js';
import { pictureKey } from '../story/visible-state.js';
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

  override slowdownBefore(stop: Stop): number {
    const story = this.#slowedStory;
    return story ? slowdownBefore(story, stop.at) : 1;
  }

  /** A highlight, a note and the answer to a question appear only on arrival. They keep their whole rest. */
  override shortenRest(stop: Stop, rest: number): number {
    const story = this.#slowedStory;
    const { words } = this.store.t;
    if (!story || displayOf(this.run).highlights?.[stop.number - 1] || stop.highlight?.length) return rest;
    if (isAnswer({ words, title: words(this.run.experiment.title) }, story, stop)) return rest;
    return restAfterSlowdown(story, stop.at, rest);
  }

  /** The story, if its short actions are slowed: where a caption is read during its action, and the author has set no speed. */
  get #slowedStory(): Story | null {
    const { surface, host } = this.store;
    const figure = host.markup.figure();
    return surface.showsComingCaption && showsText(figure) && !figure?.hasSpeed ? this.story : null;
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
