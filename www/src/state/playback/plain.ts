import { extendedTo, type Story } from '../../model/figure/story.js';
import { Playback } from './playback.js';

/**
 * A figure as in release 0.1.0. Nothing is recorded ahead, and the story only provides captions: playback keeps an even speed,
 * stops at a violation and continues after the script.
 */
export class PlainPlayback extends Playback {
  get pace(): Story | null {
    return this.isPlayingTo ? this.story : null;
  }

  /** The story, extended by whatever has been played after its end. */
  override get track(): Story | null {
    const { story } = this;
    if (!story) return null;
    const { headStep, endTimeMs } = this.run.frame().header;
    return extendedTo(story, { step: headStep, timeMs: endTimeMs });
  }

  override recordUpTo(step: number): void {
    const { run, story } = this;
    if (!story || this.firstAction.value) return;
    const { headStep } = run.frame().header;
    const last = Math.min(step, story.headStep);
    if (!(last > headStep)) return;
    run.seek(headStep);
    for (let at = headStep; at < last && run.step(); ) at++;
  }

  /** Goes back to before the user's first action, and continues the story from there on a new branch. */
  override rejoin(): void {
    const { known } = this;
    const { cluster } = this.store;
    const action = this.firstAction.value;
    if (!known || !cluster || !action) return;
    cluster.switchBranch(known.branch, action.step);
    this.known = { ...known, branch: cluster.fork(), actions: 0 };
  }
}
