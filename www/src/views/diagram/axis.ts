import { bisectLeft, bisector, bisectRight } from 'd3-array';
import type { History, Step } from './history.js';

/** An idle period: only heartbeats, or no events at all. It is collapsed unless it is open. */
export interface Fold {
  /** The last step before it, which stays the same as the fold grows. */
  key: number;
  fromMs: number;
  toMs: number;
  open: boolean;
  /** Where it lies on the axis. */
  fromU: number;
  toU: number;
}

export interface AxisOptions {
  /** Nothing is drawn beyond this moment, or a little beyond it. */
  endMs: number;
  folding: boolean;
  /** Folds that the user has opened. */
  open: ReadonlySet<number>;
}

/** Shorter idle periods are not collapsed. */
const MIN_FOLD_MS = 200;
/** The time kept on each side of a fold, so that messages in flight are seen to arrive. */
const MARGIN_MS = 30;
/** The time before the end that is never collapsed. */
const TAIL_MS = 120;
/** The width of a closed fold, in axis units. */
const FOLD_U = 36;
/** The least distance between things that happen at the same time. They keep their order. */
const STEP_U = 1;
/** The part of that distance that the events of one step share. */
const SPREAD = 0.8;

/** A closed fold, with the time that earlier folds have removed. */
interface Closed {
  fold: Fold;
  gone: number;
}

const byTime = bisector<Step, number>(({ timeMs }) => timeMs);
const byStep = bisector<Step, number>(({ step }) => step);
const byPlace = bisector<Fold, number>(({ fromU }) => fromU);
const byBeginning = bisector<Closed, number>(({ fold }) => fold.fromMs);

/**
 * The axis of time: a unit is a millisecond, but quiet stretches are folded and crowded moments are widened, so that every
 * event has a place of its own and later ones lie to the right.
 */
export class Axis {
  readonly folds: readonly Fold[];
  /** Place of each event. */
  readonly eventU: Float64Array;
  /** Where the axis ends. */
  readonly endU: number;
  readonly #steps: readonly Step[];
  readonly #stepU: Float64Array;
  readonly #startMs: number;
  readonly #closed: Closed[] = [];

  constructor({ steps, events, startMs }: History, options: AxisOptions) {
    this.#steps = steps;
    const first = steps[0];
    this.#startMs = startMs ?? (first && events[0]?.id !== 0 ? first.timeMs : 0);
    this.folds = foldsOf(steps, this.#startMs, options);
    let gone = 0;
    for (const fold of this.folds) {
      if (fold.open) continue;
      this.#closed.push({ fold, gone });
      gone += fold.toMs - fold.fromMs - FOLD_U;
    }
    this.#stepU = new Float64Array(steps.length);
    this.eventU = new Float64Array(events.length);
    let u = 0;
    let folded = 0;
    // Not by `entries`, which makes a pair for each of ten thousand.
    for (let i = 0; i < steps.length; i++) {
      const step = steps[i] as Step;
      const at = this.#foldedTime(step.timeMs);
      const crowded = i > 0 && !this.#isInFold(step.timeMs);
      u = Math.max(u + at - folded, crowded ? u + STEP_U : u);
      folded = at;
      this.#stepU[i] = u;
    }
    for (let i = 0; i < steps.length; i++) {
      const step = steps[i] as Step;
      const next = steps[i + 1];
      const last = next ? next.first : events.length;
      const start = this.#stepU[i] as number;
      const room = Math.min(STEP_U, next ? (this.#stepU[i + 1] as number) - start : STEP_U) * SPREAD;
      for (let at = step.first; at < last; at++) {
        this.eventU[at] = start + (room * (at - step.first)) / (last - step.first);
      }
    }
    for (const fold of this.folds) {
      fold.fromU = this.toU(fold.fromMs);
      fold.toU = this.toU(fold.toMs);
    }
    this.endU = this.toU(options.endMs);
  }

  /** The position of a time, after all events up to then. */
  toU(timeMs: number): number {
    const i = byTime.right(this.#steps, timeMs) - 1;
    if (i < 0) return this.#foldedTime(timeMs);
    const gone = this.#foldedTime(timeMs) - this.#foldedTime((this.#steps[i] as Step).timeMs);
    const u = (this.#stepU[i] as number) + gone;
    return i + 1 < this.#stepU.length ? Math.min(u, this.#stepU[i + 1] as number) : u;
  }

  /** The time at a position. */
  toTime(u: number): number {
    const i = bisectRight(this.#stepU, u) - 1;
    const step = this.#steps[i];
    const [fromMs, fromU] = step ? [step.timeMs, this.#stepU[i] as number] : [this.#startMs, 0];
    const time = this.#unfoldedTime(this.#foldedTime(fromMs) + Math.max(0, u - fromU));
    const next = this.#steps[i + 1];
    return Math.max(fromMs, next ? Math.min(time, next.timeMs) : time);
  }

  /** Where the moment after a step lies, or a later one at which nothing more has happened. */
  presentU(step: number, timeMs: number): number {
    const i = byStep.right(this.#steps, step) - 1;
    const last = this.#steps[i];
    if (!last || timeMs > last.timeMs) return this.toU(timeMs);
    const end = this.#steps[i + 1]?.first ?? this.eventU.length;
    return this.eventU[end - 1] ?? 0;
  }

  /** The fold, open or closed, in which a place lies. */
  foldAt(u: number): Fold | undefined {
    const after = byPlace.left(this.folds, u);
    const fold = after > 0 ? this.folds[after - 1] : undefined;
    return fold && u < fold.toU ? fold : undefined;
  }

  /** Whether an event lies in a closed fold. */
  hides(at: number): boolean {
    return this.foldAt(this.eventU[at] as number)?.open === false;
  }

  /** Indexes of the events between two places: from the first one on, up to and without the last. */
  range(fromU: number, toU: number): [first: number, last: number] {
    return [bisectLeft(this.eventU, fromU), bisectRight(this.eventU, toU)];
  }

  #isInFold(timeMs: number): boolean {
    const last = this.#lastClosed(timeMs);
    return last !== undefined && timeMs < last.fold.toMs;
  }

  /** The time minus what closed folds have removed before it. */
  #foldedTime(timeMs: number): number {
    const last = this.#lastClosed(timeMs);
    if (!last) return timeMs - this.#startMs;
    const { fold, gone } = last;
    const inside = Math.min(timeMs, fold.toMs) - fold.fromMs;
    return timeMs - this.#startMs - gone - inside * (1 - FOLD_U / (fold.toMs - fold.fromMs));
  }

  #lastClosed(timeMs: number): Closed | undefined {
    const after = byBeginning.left(this.#closed, timeMs);
    // A negative array index is slow, and most steps come before the first fold.
    return after > 0 ? this.#closed[after - 1] : undefined;
  }

  #unfoldedTime(folded: number): number {
    let timeMs = this.#startMs;
    let rest = folded;
    for (const { fold } of this.#closed) {
      const until = fold.fromMs - timeMs;
      if (rest <= until) break;
      if (rest <= until + FOLD_U) return fold.fromMs + ((rest - until) / FOLD_U) * (fold.toMs - fold.fromMs);
      rest -= until + FOLD_U;
      timeMs = fold.toMs;
    }
    return timeMs + rest;
  }
}

/** The idle periods between steps that are not idle. */
function foldsOf(steps: readonly Step[], startMs: number, { endMs, folding, open }: AxisOptions): Fold[] {
  if (!folding) return [];
  const folds: Fold[] = [];
  const add = (key: number, fromMs: number, toMs: number) => {
    if (toMs - fromMs >= MIN_FOLD_MS) folds.push({ key, fromMs, toMs, open: open.has(key), fromU: 0, toU: 0 });
  };
  let key = -1;
  let loudMs = startMs;
  for (const { step, timeMs, quiet } of steps) {
    if (quiet) continue;
    add(key, loudMs + MARGIN_MS, timeMs - MARGIN_MS);
    key = step;
    loudMs = timeMs;
  }
  add(key, loudMs + MARGIN_MS, endMs - TAIL_MS);
  return folds;
}
