import { actionBefore } from '../../scenario/presentation/pace.js';
import type { Phase } from '../../scenario/presentation/phase.js';
import {
  endOf,
  hasReached,
  limitAt,
  placeOf,
  type Stop,
  type Story,
  startOf,
} from '../../scenario/presentation/story.js';
import { advanceWithin, moveAlong } from './pacing.js';
import type { Playable } from './player.js';

const MAX_LEAD = { ofRest: 0.25, ofAction: 0.5 };

export interface StoryPlayerOptions {
  /** The run's story. `null`: it has none, or has left it. */
  story(): Story | null;
  /** Whether the `Player` that drives this one is playing. */
  isPlaying(): boolean;
  loops(): boolean;
  /** How long playback rests at a caption, or at the end before a loop, in units of the axis. */
  restAt(stop: Stop | undefined): number;
  /** How many times slower than usual Play and Next go through the action of a caption. Default: 1. */
  slowdownBefore?(stop: Stop): number;
}

/** The real time for which playback rests at a caption. */
export function readingMs(text: string): number {
  const ideographs = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return Math.min(900 + 40 * text.length + 90 * ideographs, 12_000);
}

/**
 * For how much of the `rest` at a stop the next caption is already shown, in units of the axis. The stop's own caption
 * loses less time by this than it gained while its action played.
 */
export function leadAt(story: Story, at: number, rest: number): number {
  return Math.min(rest * MAX_LEAD.ofRest, actionBefore(story, at) * MAX_LEAD.ofAction);
}

/** Why the run does not advance. `rest` counts down in units of the axis, and `hold` ends when the run leaves its position. */
type Wait = { kind: 'rest'; left: number; lead: number } | { kind: 'hold'; position: string };

/** Where playback stops instead of at the end. With `haste`, it goes there that many times faster than usual. */
interface Destination {
  at: number;
  haste?: number;
}

/**
 * Adapts a run so that the player follows its story: `timeMs` is then a place on the story's axis, and not simulated
 * time. Without a story, calls go straight to the run. Only its methods change its `phase`.
 */
export class StoryPlayer implements Playable {
  readonly #run: Playable;
  readonly #seekable: Playable;
  readonly #options: StoryPlayerOptions;
  /** The place on a story's axis, and the run's position when it was set. If that differs now, other code has moved the run. */
  #place: { story: Story; at: number; position: string } | null = null;
  #wait: Wait | null = null;
  #destination: Destination | null = null;
  #hasBegun = false;

  /** `run` is played, and `seekable`, the same run without breakpoints, is used for seeking. */
  constructor(run: Playable, seekable: Playable, options: StoryPlayerOptions) {
    this.#run = run;
    this.#seekable = seekable;
    this.#options = options;
  }

  get timeMs(): number {
    const story = this.#options.story();
    return story ? this.placeIn(story) : this.#run.timeMs;
  }

  get phase(): Phase {
    if (!this.#options.isPlaying()) {
      if (this.#wait?.kind === 'hold' && this.#wait.position === this.#positionKey()) return 'held';
      return this.#hasBegun ? 'paused' : 'previewing';
    }
    if (this.timeMs >= (this.destination ?? Number.POSITIVE_INFINITY)) return 'resting';
    if (this.#wait?.kind !== 'rest') return 'acting';
    return this.#wait.left > this.#wait.lead ? 'resting' : 'leading';
  }

  /** Whether the run has been played, or sent to a moment. Until then, the story's `rest` is only a preview. */
  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** The place at which playback stops instead of at the end. */
  get destination(): number | null {
    return this.#destination?.at ?? null;
  }

  /** Whether playback was last started by a figure's Next. */
  get isHurrying(): boolean {
    return this.#destination?.haste !== undefined;
  }

  get step(): number {
    return this.#run.step;
  }

  get headStep(): number {
    return this.#run.headStep;
  }

  get nextTimeMs(): number {
    const story = this.#options.story();
    if (!story) return this.#run.nextTimeMs;
    const at = this.placeIn(story);
    const last = this.destination ?? (this.#options.loops() ? Number.POSITIVE_INFINITY : endOf(story).at);
    return at >= last ? -1 : at;
  }

  get quiet(): boolean {
    return !this.#options.story() && this.#run.quiet;
  }

  stepOnce(): boolean {
    return this.#run.stepOnce();
  }

  seek(step: number): void {
    this.#run.seek(step);
  }

  advanceTo(target: number, maxSteps: number): number {
    const story = this.#options.story();
    if (!story) return this.#run.advanceTo(target, maxSteps);
    const from = this.placeIn(story);
    if (this.#wait?.kind === 'rest') this.#rest(this.#wait.left - (target - from), this.#wait.lead);
    else if (from >= endOf(story).at) this.#rewind(story);
    else return this.#act(story, from, target, maxSteps);
    return 0;
  }

  /** Ends the preview and any hold: the reader or a script has chosen a moment, or has made a move. */
  begin(): void {
    this.#hasBegun = true;
    if (this.#wait?.kind === 'hold') this.#wait = null;
  }

  /** Makes what is shown a preview again, as after a figure's Reset. */
  preview(): void {
    this.#hasBegun = false;
  }

  /**
   * Prepares for playback. Rewinds if the run is before the story's start, at its end, or still showing the preview.
   */
  cue(): void {
    const story = this.#options.story();
    this.#destination = null;
    this.#wait = null;
    if (!story) return;
    const isPreview = !this.#hasBegun && story.rest?.step === this.#run.step;
    this.#hasBegun = true;
    if (isPreview || this.placeIn(story) >= endOf(story).at || !hasReached(this.#run, startOf(story)))
      this.#rewind(story);
  }

  /** Makes playback stop at a place, and pass the captions before it without a rest. */
  stopAt(at: number): void {
    this.#destination = { ...this.#destination, at };
  }

  /** Reaches the destination in the time that this length of the axis usually takes, or sooner. */
  arriveWithin(length: number): void {
    if (!this.#destination) return;
    const { at, haste = 1 } = this.#destination;
    this.#destination = { at, haste: Math.max(haste, (at - this.timeMs) / length) };
  }

  /** Keeps the coming caption while paused, until the run is moved or played. */
  hold(): void {
    this.#wait = { kind: 'hold', position: this.#positionKey() };
  }

  /** Takes over from the player of another copy of the run, which is at the same position. A rest ends. */
  continueFrom(earlier: StoryPlayer): void {
    this.#hasBegun = earlier.#hasBegun;
    this.#destination = earlier.#destination && { at: earlier.#destination.at };
    this.#wait = earlier.#wait?.kind === 'hold' ? earlier.#wait : null;
  }

  /** Shows a place of the story's axis. */
  show(at: number, story: Story | null = this.#options.story()): void {
    if (!story) return;
    moveAlong(this.#seekable, story, at);
    this.#setPlace(story, Math.min(at, endOf(story).at));
    this.#wait = null;
  }

  /** The current place on a story's axis. */
  placeIn(story: Story): number {
    if (this.#place?.story === story && this.#place.position === this.#positionKey()) return this.#place.at;
    if (this.#wait?.kind === 'rest') this.#wait = null;
    return this.#setPlace(story, placeOf(story, this.#run));
  }

  /** Plays towards `target` at the pace of the current action, but not past the next caption, where a rest begins. Returns the number of steps. */
  #act(story: Story, from: number, target: number, maxSteps: number): number {
    const end = endOf(story).at;
    const stop = story.stops.findLast(({ at }) => at === story.stops.find((one) => one.at > from)?.at);
    const gain = (target - from) * (this.#rateBefore(stop) - 1);
    const to = Math.min(target + gain, stop?.at ?? end, this.destination ?? end);
    const limit = limitAt(story, to);
    const steps = advanceWithin(this.#run, limit, maxSteps);
    const isDue = this.#run.step < limit.step && this.#run.nextTimeMs <= limit.timeMs;
    const reached = isDue ? Math.min(to, Math.max(from, placeOf(story, this.#run))) - Number.EPSILON * to : to;
    const at = this.#setPlace(story, reached);
    if ((at === stop?.at || at === end) && !this.#destination) this.#beginRest(story, at, stop);
    return steps;
  }

  /** How many times faster than usual playback approaches a caption. `playTo` keeps the usual pace. */
  #rateBefore(stop: Stop | undefined): number {
    if (this.#destination && !this.isHurrying) return 1;
    return (this.#destination?.haste ?? 1) / ((stop && this.#options.slowdownBefore?.(stop)) ?? 1);
  }

  #rewind(story: Story): void {
    this.show(0);
    const first = story.stops.findLast(({ at }) => at === 0);
    if (first) this.#beginRest(story, 0, first);
  }

  #beginRest(story: Story, at: number, stop: Stop | undefined): void {
    const length = this.#options.restAt(stop);
    this.#rest(length, leadAt(story, at, length));
  }

  #rest(left: number, lead: number): void {
    this.#wait = left > 0 ? { kind: 'rest', left, lead } : null;
  }

  #setPlace(story: Story, at: number): number {
    // As `nextTimeMs`, a negative place would mean that the story has ended.
    this.#place = { story, at: Math.max(0, at), position: this.#positionKey() };
    return this.#place.at;
  }

  #positionKey(): string {
    return `${this.#run.step} ${this.#run.timeMs}`;
  }
}
