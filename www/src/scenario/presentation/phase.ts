/**
 * What a figure's player is doing. `store/playback/story-player.ts` moves between the phases, and `caption-view.ts` says what each shows.
 * A new phase fails the type check until it has a line there and in `IS_PLAYING`.
 *
 * | phase | playing | meaning |
 * |---|---|---|
 * | `previewing` | no | Nobody has played the figure or chosen a moment. What it shows is only a preview. |
 * | `paused` | no | It stands at a moment that playback, the reader or a script has chosen. |
 * | `held` | no | The reader has paused it during an action, and is still reading that action's caption. |
 * | `acting` | yes | The run moves towards the next caption. |
 * | `resting` | yes | The run stands at a caption, so that it can be read. |
 * | `leading` | yes | The last part of that rest, in which the next caption may already appear. |
 */
export type Phase = 'previewing' | 'paused' | 'held' | 'acting' | 'resting' | 'leading';

const IS_PLAYING: Record<Phase, boolean> = {
  previewing: false,
  paused: false,
  held: false,
  acting: true,
  resting: true,
  leading: true,
};

export const isPlayingIn = (phase: Phase): boolean => IS_PLAYING[phase];
