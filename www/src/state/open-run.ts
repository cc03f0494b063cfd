import { untracked } from '@preact/signals-core';
import type { Run } from '../engine/run.js';
import { onSeekAhead } from '../engine/seek-ahead.js';
import { onSettledChange } from '../engine/settled-change.js';
import type { Hit } from '../model/breakpoints.js';
import { type Going, Player } from '../player.js';
import { PlayableRun } from './playable.js';
import { RunMonitor } from './run-monitor.js';
import { RunSummary } from './run-summary.js';
import type { Store } from './store.js';
import { pacedRun } from './story/story.js';
import { StoryPlayer } from './story/story-player.js';

/** The run that a store shows, with what plays and follows it. */
export class OpenRun {
  readonly run: Run;
  readonly player: Player;
  readonly storyPlayer: StoryPlayer;
  readonly monitor: RunMonitor;
  readonly summary: RunSummary;
  readonly #store: Store;
  readonly #stopListening: (() => void)[];
  /** The breakpoint hit that the player is stopping at. */
  #hit: Hit | null = null;

  /** `breaks` names an invariant that the run is known to violate. */
  constructor(store: Store, run: Run, breaks?: string) {
    const { workbench } = store.loader;
    this.#store = store;
    this.run = run;
    workbench?.onRunOpened(run);
    this.storyPlayer = new StoryPlayer(new PlayableRun(run, workbench?.breakpoints), pacedRun(run), {
      story: () => store.playback?.pace ?? null,
      loops: () => store.playback?.loops ?? false,
      restAt: (moment) => store.playback?.restAt(moment) ?? 0,
    });
    this.player = new Player(this.storyPlayer, {
      scheduler: store.host.scheduler,
      speed: store.state.speed,
      onChange: (change) => (change === 'state' ? this.#onPlayerState() : this.#onSteps()),
      onError: (error) => store.fail(error),
      shouldStop: (how) => this.#shouldStop(how),
      isDebugged: () => workbench?.breakpoints.stopsInRust ?? false,
    });
    this.monitor = new RunMonitor(run, () => store.t, store.host, breaks);
    this.summary = new RunSummary(run, () => store.loader.newQuorumFinder());
    this.#stopListening = [
      // A script may act on `element.cluster`. The store's own changes have been seen by then.
      onSettledChange(run, () => store.attempt(() => this.monitor.hasMoved && store.changed())),
      onSeekAhead(run, (step) => untracked(() => this.#seekAhead(step))),
    ];
  }

  /** The run itself is not disposed of. */
  close(): void {
    for (const stop of this.#stopListening) stop();
    this.player.dispose();
  }

  /** A step beyond the script is refused, and must leave the run as it was. */
  #seekAhead(step: number): void {
    const { playback } = this.#store;
    if (step <= (playback?.known?.headStep ?? 0)) playback?.recordUpTo(step);
  }

  #onSteps(): void {
    this.#store.loader.workbench?.operate();
    this.#store.changed();
  }

  #onPlayerState(): void {
    const store = this.#store;
    const { playing, speed } = this.player;
    if (playing !== store.state.playing) store.host.announce('state', store.t.saysState(playing));
    if (store.playback) store.playback.isPlayingTo &&= playing;
    store.set({ playing, speed });
    store.changed();
    // Last, because a listener may resume the run.
    const hit = this.#hit;
    this.#hit = null;
    if (hit) store.host.notify('breakpoint', hit);
  }

  #shouldStop(how: Going): boolean {
    const store = this.#store;
    const { breakpoints } = store.loader.workbench ?? {};
    const hit = breakpoints?.take() ?? null;
    this.#hit = hit;
    // A story has its own end, and goes on past a violation.
    const reason = hit
      ? store.t.stoppedAt(hit)
      : how === 'go' || store.playback?.pace
        ? null
        : this.monitor.reasonToStop(how);
    if (reason) store.say(reason);
    this.monitor.followLeader();
    return reason !== null || Boolean(breakpoints?.isInterrupted);
  }
}
