import { computed, signal } from '@preact/signals-core';
import type { Words } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import { captionOf } from '../../scenario/presentation/caption.js';
import { type FigureOptions, showsText } from '../../scenario/presentation/figure.js';
import { type Moment, momentAt, type Stop, type Story } from '../../scenario/presentation/story.js';
import type { Store } from '../store.js';
import { readingMs } from './story-player.js';

/** The default playback speed. Above it, playback rests at a caption for less than its reading time. */
const READING_SPEED = 0.04;

/**
 * How a run is played. `choose.ts` picks a subclass for each run. The getters read the store's signals, so views that
 * use them are updated.
 */
export abstract class Playback {
  /** `playTo` is in progress. */
  isPlayingTo = false;
  protected readonly store: Store;
  protected readonly run: Run;
  readonly #known = signal<Story | null>(null);
  readonly #figure: () => FigureOptions | null;
  /** The user's first action on the story's branch, which is where the run leaves the story. */
  readonly #firstAction = computed(() => {
    const { known } = this;
    return known ? this.store.cluster?.actions(known.branch, 0, 1)[0] : undefined;
  });

  constructor(store: Store, run: Run, story: Story | null) {
    this.store = store;
    this.run = run;
    this.known = story;
    this.#figure = store.host.markup.figure;
  }

  /** The story that sets the pace, and at whose end playback stops. `null`: the run plays at an even speed. */
  abstract get pace(): Story | null;

  /** The story that was found by playing the run ahead. Unlike `story`, it stays set after the user has left it. */
  get known(): Story | null {
    return this.#known.value;
  }

  set known(story: Story | null) {
    this.#known.value = story;
  }

  /** The story, unless the user or a script has left it. */
  get story(): Story | null {
    const { known, run } = this;
    if (!known || this.store.run !== run) return null;
    const { branch, step } = run.frame().header;
    if (branch !== known.branch || (can(run, 'baseline') && run.isModified)) return null;
    return step <= this.lastStepOf(known) ? known : null;
  }

  /** The numbered captions that take the place of the timeline's marks. */
  get stops(): readonly Moment[] {
    return this.story?.stops ?? [];
  }

  /** The caption of the current position. */
  get caption(): Words | null {
    const { story, run } = this;
    if (story?.moments.length) return momentAt(story, run.frame().header)?.text ?? null;
    return this.store.run === run ? captionOf(run.experiment, run.linesCarriedOut()) : null;
  }

  /** Whether the picture has changed since the moment that the caption describes. */
  get isCaptionOutdated(): boolean {
    return false;
  }

  get loops(): boolean {
    return this.#figure()?.loop ?? false;
  }

  /** How long playback rests at a caption so that it can be read, in simulated time. Faster playback rests for less. */
  restAt(stop: Stop | undefined): number {
    const { t, state } = this.store;
    const isShown = stop && showsText(this.#figure());
    const rest = readingMs(isShown ? t.words(stop.text) : '') * Math.min(state.speed, READING_SPEED);
    return stop ? this.shortenRest(stop, rest) : rest;
  }

  /** How many times slower than usual the action of a caption plays. */
  slowdownBefore(_stop: Stop): number {
    return 1;
  }

  /** What is left of a caption's rest, if its action has been slowed. */
  shortenRest(_stop: Stop, rest: number): number {
    return rest;
  }

  /**
   * Plays up to a numbered caption and stops there. Returns `false` if the caller should seek instead: the caption does not lie
   * ahead, or is wanted at once. A seek would skip the breakpoints in Rust, so with those, "at once" is playback at full speed.
   */
  playTo(number: number, isAtOnce = this.store.state.still): boolean {
    if (isAtOnce && !this.store.loader.liveStore?.breakpoints.stopsInRust) return false;
    const { story } = this;
    const { storyPlayer } = this.store;
    const stop = story?.stops.find((one) => one.number === number);
    if (!story || !stop || !storyPlayer || stop.at <= storyPlayer.placeIn(story)) return false;
    this.store.play();
    this.isPlayingTo = true;
    storyPlayer.stopAt(stop.at);
    if (isAtOnce) storyPlayer.arriveWithin(1);
    return true;
  }

  /** Goes to the end of the timeline. */
  toEnd(): void {
    const { player, storyPlayer } = this.store;
    if (this.story) storyPlayer?.show(Number.POSITIVE_INFINITY);
    else player?.seek(this.run.frame().header.headStep);
  }

  /**
   * Returns to the story, by undoing a reader's moves. A baseline design that the user has modified is replaced by a
   * fresh run.
   */
  rejoin(): void {
    const { run } = this;
    this.store.moves?.discard();
    if (this.known && can(run, 'baseline') && run.isModified) this.store.replace(run.fresh(), true);
  }

  /** The last step that is still in the story. */
  protected lastStepOf(story: Story): number {
    return story.leftAt ?? this.#firstAction.value?.step ?? Number.POSITIVE_INFINITY;
  }
}
