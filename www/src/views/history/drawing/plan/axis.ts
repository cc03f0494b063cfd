// Where an instant is drawn. The rest of the drawing knows an axis only by this interface.

import { compare, type Instant } from '../facts.js';

export interface Axis {
  /** An instant beyond an end of the axis is at that end. */
  x(at: Instant): number;
  includes(at: Instant): boolean;
  isLinear: boolean;
}

/** Two instants are at least `px` apart, because a label stands between them. */
export interface Need {
  from: Instant;
  to: Instant;
  px: number;
}

/** A stretch without a need gets room by the square root of its duration, which is capped at this value. */
const LONGEST_MS = 400;
/** The cap for the last stretch. It is small, because a story plays on after its last event. */
const LAST_MS = 4;
const SCALE_PRECISION = 0.001;

export const linearAxis = (fromMs: number, toMs: number, left: number, right: number): Axis => ({
  x: ({ timeMs }) => left + Math.max(0, Math.min(1, (timeMs - fromMs) / (toMs - fromMs))) * (right - left),
  includes: ({ timeMs }) => fromMs <= timeMs && timeMs <= toMs,
  isLinear: true,
});

/**
 * An axis that keeps the order of the instants, puts them `stepPx` apart, and meets the needs. If that takes more than the room,
 * everything shrinks alike, and `fits` is false.
 */
export function fittedAxis(
  instants: readonly Instant[],
  needs: readonly Need[],
  { left, right, stepPx }: Record<'left' | 'right' | 'stepPx', number>,
): Axis & { fits: boolean } {
  const knots = instants.toSorted(compare).filter((at, i, all) => i === 0 || compare(all[i - 1] as Instant, at) < 0);
  const indexOf = (at: Instant) => knots.findLastIndex((knot) => compare(knot, at) <= 0);
  const weights = knots.slice(1).map((to, i) => {
    const isLast = i === knots.length - 2;
    return Math.sqrt(Math.min(isLast ? LAST_MS : LONGEST_MS, to.timeMs - (knots[i] as Instant).timeMs) + 1);
  });
  const spans = needs
    .map(({ from, to, px }) => ({ first: Math.max(0, indexOf(from)), end: Math.max(0, indexOf(to)), px }))
    .sort((a, b) => a.end - a.first - (b.end - b.first));
  const gapsAt = (scale: number): number[] => {
    const gaps = weights.map((weight) => stepPx + scale * weight);
    for (const { first, end, px } of spans) {
      const share = (px - sum(gaps.slice(first, end))) / sum(weights.slice(first, end));
      for (let i = first; i < end && share > 0; i++) gaps[i] = (gaps[i] as number) + share * (weights[i] as number);
    }
    return gaps;
  };
  const room = right - left;
  let [low, high] = [0, room];
  while (high - low > SCALE_PRECISION) {
    const scale = (low + high) / 2;
    if (sum(gapsAt(scale)) > room) high = scale;
    else low = scale;
  }
  const gaps = gapsAt(low);
  const total = sum(gaps);
  const xs = [left];
  for (const gap of gaps) xs.push((xs.at(-1) as number) + (gap * room) / total);
  return {
    fits: total <= room,
    isLinear: false,
    includes: (at) => indexOf(at) >= 0 && compare(at, { ...(knots.at(-1) as Instant), isLate: true }) <= 0,
    x(at) {
      const i = indexOf(at);
      const [from, to, x = left, next = x] = [knots[i], knots[i + 1], xs[i], xs[i + 1]];
      if (!from || !to || to.timeMs === from.timeMs) return x;
      return x + ((next - x) * (at.timeMs - from.timeMs)) / (to.timeMs - from.timeMs);
    },
  };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
