import {
  hasReached,
  type Knot,
  limitAt,
  type Position,
  type Story,
  startOf,
} from '../../scenario/presentation/story.js';
import type { Playable } from './player.js';

/** A run whose pace can be planned. */
export interface PacedRun extends Playable {
  /** Whether anything other than heartbeats is in flight. Call it after each step, in order. */
  isBusy(): boolean;
}

/** The longest and the shortest stretch of the axis between two stops: 4.5 s and 0.4 s at the default speed. */
export const MAX_SPAN = 180;
const MIN_SPAN = 16;
/** An idle stretch plays `IDLE_FACTOR` times faster than a busy one, and takes at most `MAX_IDLE` of the axis. */
const IDLE_FACTOR = 8;
const MAX_IDLE = 24;
/** This much time before each stop plays at normal speed, even if it has only heartbeats. */
const LEAD_IN_MS = 25;
/** A stretch with more steps than this is too dense to follow, and gets one even pace. */
const MAX_TRACED_STEPS = 2_000;

export const positionOf = ({ step, timeMs }: Position): Position => ({ step, timeMs });

/**
 * Advances to `limit.timeMs`, but not past `limit.step`, and returns the number of steps taken. The run must not be
 * past the limit already.
 */
export function advanceWithin(run: Playable, limit: Position, maxSteps = Number.POSITIVE_INFINITY): number {
  const allowed = Math.min(maxSteps, limit.step - run.step);
  const steps = allowed > 0 ? run.advanceTo(limit.timeMs, allowed) : 0;
  const isNextLater = run.nextTimeMs < 0 || run.nextTimeMs > limit.timeMs;
  if (run.timeMs < limit.timeMs && isNextLater) run.advanceTo(limit.timeMs, 1);
  return steps;
}

export function moveTo(run: Playable, position: Position): void {
  run.seek(Math.min(position.step, run.headStep));
  advanceWithin(run, position);
}

/** Moves the run to a place of the story's axis. */
export function moveAlong(run: Playable, story: Story, at: number): void {
  const limit = limitAt(story, at);
  const knot = story.knots.findLast((one) => one.at <= at) ?? startOf(story);
  if (!hasReached(run, knot) || run.timeMs > limit.timeMs || run.step > limit.step) moveTo(run, knot);
  advanceWithin(run, limit);
}

/**
 * Places recorded positions on the story's axis, so that playing from one to the next takes neither too long nor too
 * short. Moves the run.
 */
export function planPace(run: PacedRun, stops: readonly Position[], maxTraced = MAX_TRACED_STEPS): Knot[] {
  const knots: Knot[] = [{ ...positionOf(stops[0] as Position), at: 0 }];
  for (const stop of stops.slice(1)) {
    const from = knots.at(-1) as Knot;
    if (hasReached(from, stop)) continue;
    const parts = splitByActivity(run, from, stop, maxTraced);
    const total = parts.reduce((sum, { span }) => sum + span, 0);
    const scale = Math.min(MAX_SPAN, Math.max(MIN_SPAN, total)) / total;
    let { at } = from;
    for (const { end, span } of parts) {
      at += span * scale;
      knots.push({ ...end, at });
    }
  }
  return knots;
}

/** Splits the way between two positions into busy and idle parts. */
function splitByActivity(
  run: PacedRun,
  from: Position,
  to: Position,
  maxTraced: number,
): { end: Position; span: number }[] {
  const length = to.timeMs - from.timeMs;
  if (length <= LEAD_IN_MS || to.step - from.step > maxTraced)
    return [{ end: positionOf(to), span: Math.max(length, 1) }];
  const parts: { end: Position; span: number }[] = [];
  let startMs = from.timeMs;
  const endPart = (isBusy: boolean) => {
    const ms = run.timeMs - startMs;
    if (ms > 0) parts.push({ end: positionOf(run), span: isBusy ? ms : Math.min(ms / IDLE_FACTOR, MAX_IDLE) });
    startMs = run.timeMs;
  };
  moveTo(run, from);
  const leadIn = { step: to.step, timeMs: to.timeMs - LEAD_IN_MS };
  let wasBusy = run.isBusy();
  while (advanceWithin(run, leadIn, 1) > 0) {
    const isBusy = run.isBusy();
    if (isBusy !== wasBusy) endPart(wasBusy);
    wasBusy = isBusy;
  }
  endPart(wasBusy);
  return [...parts, { end: positionOf(to), span: LEAD_IN_MS }];
}
