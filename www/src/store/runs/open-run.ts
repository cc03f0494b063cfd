import type { Hit } from '../../analysis/events/breakpoints.js';
import { engineError } from '../../engine/reasons.js';
import type { Run } from '../../engine/run.js';
import { onSettledChange } from '../../engine/settled-change.js';
import { PlayableRun } from '../live/playable.js';
import { type Going, Player } from '../playback/player.js';
import { pacedRun } from '../playback/run-ahead.js';
import { StoryPlayer } from '../playback/story-player.js';
import { showError } from '../show-failure.js';
import type { Store } from '../store.js';
import { RunMonitor } from './run-monitor.js';
import { RunSummary } from './run-summary.js';

/** The run that a store shows, with its players, its monitor and its summary. */
export class OpenRun {
  readonly run: Run;
  readonly player: Player;
  readonly storyPlayer: StoryPlayer;
  readonly monitor: RunMonitor;
  readonly summary: RunSummary;
  readonly #store: Store;
  readonly #stopListening: () => void;
  readonly #stopAwaitingDisposal: (() => void) | undefined;
  /** The breakpoint hit that the player is stopping at. */
  #hit: Hit | null = null;

  /** `breaks` names an invariant that the run is known to violate. */
  constructor(store: Store, run: Run, breaks?: string) {
    const { liveStore } = store.loader;
    this.#store = store;
    this.run = run;
    liveStore?.onRunOpened(run);
    this.storyPlayer = new StoryPlayer(new PlayableRun(run, liveStore?.breakpoints), pacedRun(run), {
      story: () => store.playback?.pace ?? null,
      isPlaying: () => store.state.playing,
      loops: () => store.playback?.loops ?? false,
      restAt: (stop) => store.playback?.restAt(stop) ?? 0,
      slowdownBefore: (stop) => store.playback?.slowdownBefore(stop) ?? 1,
    });
    this.player = new Player(this.storyPlayer, {
      scheduler: store.host.scheduler,
      speed: store.state.speed,
      onChange: (change) => (change === 'state' ? this.#onPlayerState() : this.#onSteps()),
      onError: (error) => store.fail(error),
      shouldStop: (how) => this.#shouldStop(how),
      isDebugged: () => liveStore?.breakpoints.pausesDebugger ?? false,
    });
    this.monitor = new RunMonitor(run, () => store.t, store.host, breaks);
    this.summary = new RunSummary(run, () => store.loader.newQuorumFinder());
    // Notices the changes that a script makes through `element.cluster`. The monitor has already seen the store's own
    // changes when this is called, so they are skipped.
    this.#stopListening = onSettledChange(run, () => store.attempt(() => this.monitor.hasMoved && store.changed()));
    // The page gets no `error` event, because it may dispose of its cluster in order to load another.
    const { cluster: ofPage } = store.loader.source;
    if (run === ofPage)
      this.#stopAwaitingDisposal = ofPage.onDispose(() => showError(store, engineError('clusterDisposed', {}), false));
  }

  /** Stops playing and listening. It does not dispose of the run. */
  close(): void {
    this.#stopListening();
    this.#stopAwaitingDisposal?.();
    this.player.dispose();
  }

  #onSteps(): void {
    this.#store.loader.liveStore?.makeDueRequests();
    this.#store.changed();
  }

  #onPlayerState(): void {
    const store = this.#store;
    const { playing, speed } = this.player;
    if (playing !== store.state.playing) store.host.announce('state', store.t.saysState(playing));
    if (store.playback) store.playback.isPlayingTo &&= playing;
    store.set({ playing, speed });
    store.changed();
    // Notify last, because a listener may resume the run.
    const hit = this.#hit;
    this.#hit = null;
    if (hit) store.host.notify('breakpoint', hit);
  }

  #shouldStop(how: Going): boolean {
    const store = this.#store;
    const { breakpoints } = store.loader.liveStore ?? {};
    const hit = breakpoints?.take() ?? null;
    this.#hit = hit;
    // The monitor does not stop a story, which has its own end and continues past a violation.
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
