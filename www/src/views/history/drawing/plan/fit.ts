// Fits the axis of a story to its labels, and shortens the labels until all have room.

import { compare, type Facts, type Instant, type Period } from '../facts.js';
import type { Label } from '../labels.js';
import { wordsOf } from '../strings.js';
import { fittedAxis, type Need } from './axis.js';
import { labelPx, labelsIn, shownAttempts } from './bars.js';
import { type Density, type Layout, SMALL_FONT, TALL } from './layout.js';

/** The highest density at which a part of a story is drawn. A whole story may be denser. */
export const EXCERPT_DENSITY: Density = { label: 3, font: 11, padding: 4, stepPx: 5 };
export const DENSEST: Density = { label: 5, font: 11, padding: 3, stepPx: 3 };

/** Letters of this size need a tall bar. */
const LARGE_FONT = 13;
/** From the most generous on. */
const ROOMY_DENSITIES: Density[] = [
  { label: 0, font: LARGE_FONT, padding: 9, stepPx: 10, fitsStops: true, hasDurations: true },
  { label: 0, font: 12, padding: 7, stepPx: 8, fitsStops: true, hasDurations: true },
  { label: 0, font: 12, padding: 7, stepPx: 8, fitsStops: true },
  { label: 1, font: 12, padding: 6, stepPx: 6, fitsStops: true },
  { label: 2, font: 12, padding: 5, stepPx: 6, fitsStops: true },
  { label: 2, font: 11, padding: 4, stepPx: 4 },
  EXCERPT_DENSITY,
  { ...DENSEST, label: 4 },
];
/** The densities in the order in which they are tried. A label gives up its other words before a key or a value is shortened. */
const DENSITIES = [...ROOMY_DENSITIES.map((density) => ({ ...density, isWhole: true })), ...ROOMY_DENSITIES, DENSEST];
/** If even the densest does not fit, the bars get the room that many faults and elections would take. */
const CROWDED: Density = { ...DENSEST, stepPx: 0.5 };
/** The dashes after an unknown outcome. */
const OPEN_END_PX = 24;
/** Around the text of a leader's band. */
const BAND_PADDING_PX = 14;

/** What the axis has to hold. */
export interface Content extends Pick<Facts, 'operations' | 'leaderships' | 'end'> {
  /** `null` if it begins with the story. */
  start: Instant | null;
  faults: readonly { at: Instant }[];
  /** Where the story pauses. */
  stops: readonly Instant[];
}

export type Room = Omit<Layout, 'axis' | 'density'>;

/** The layout at the most generous density that fits. */
export function fitLayout(content: Content, room: Room): Layout {
  for (const density of DENSITIES.filter(({ font }) => room.barPx === TALL.barPx || font < LARGE_FONT)) {
    const axis = axisAt(density, content, room);
    if (axis.fits) return { ...room, density, axis };
  }
  return { ...room, density: CROWDED, axis: axisAt(CROWDED, content, room) };
}

export function axisAt(density: Density, content: Content, room: Room): ReturnType<typeof fittedAxis> {
  const { operations, leaderships, faults, stops, start, end } = content;
  const words = wordsOf(room.t);
  const lettering = { ...room, density };
  const isInside = (at: Instant) => (!start || compare(start, at) <= 0) && compare(at, end) <= 0;
  const needs: Need[] = [];
  const need = (from: Instant, to: Instant | null, px: number) => needs.push({ from, to: to ?? end, px });
  const textPx = (text = '') => room.measure(text, SMALL_FONT) + BAND_PADDING_PX;

  for (const operation of operations) {
    const attempts = shownAttempts(operation);
    for (const one of attempts) {
      const px = (hasEnded: boolean) =>
        labelPx(labelsIn(lettering, operation, one, hasEnded)[density.label] as Label, lettering) + 0.5;
      need(one.from, one.to, px(true));
      const stop = stops.find((at) => compare(one.from, at) < 0 && compare(at, one.to ?? end) < 0);
      if (stop && density.fitsStops) need(one.from, stop, px(false));
    }
    const [first, retry] = attempts;
    const gapPx = retry && density.label < 2 ? textPx(words.sameRequest) : OPEN_END_PX;
    if (first?.to && first.outcome === 'unknown') need(first.to, retry?.from ?? null, gapPx);
    if (retry?.to && retry.outcome === 'unknown') need(retry.to, null, OPEN_END_PX);
  }
  for (const { term, from, to, successor, leases } of density.label < DENSEST.label ? leaderships : []) {
    const names = words.leads(term);
    need(from, successor?.at ?? to, textPx(density.label === 0 ? names[0] : names.at(-2)));
    const stop = stops.find((at) => compare(from, at) < 0);
    // A band without an operation below it may be too short for its text at a caption.
    const isBare = stop && !operations.some((one) => compare(from, one.from) < 0 && compare(one.from, stop) < 0);
    if (isBare) need(from, stop, textPx(names.at(density.fitsStops ? -2 : -1)));
    if (!successor) continue;
    if (!to) need(successor.at, to, textPx(words.oldLeader[1]));
    const expiry = leases.at(-1)?.hasExpired && leases.at(-1)?.to;
    // Keeps the gap between a lease's end and the next election visible, because that margin is what makes a lease safe.
    if (expiry && compare(expiry, successor.at) < 0)
      need(expiry, successor.at, density.label === 0 ? textPx(words.leaseEnds) : 3 * density.stepPx);
  }

  const periods: Period[] = [
    ...operations.flatMap(shownAttempts),
    ...leaderships,
    ...leaderships.flatMap(({ leases }) => leases),
  ];
  const instants = [
    ...periods.flatMap(({ from, to }) => [from, to ?? end]),
    ...faults.map(({ at }) => at),
    ...needs.map(({ to }) => to),
    start ?? end,
    end,
  ];
  return fittedAxis(instants.filter(isInside), needs, { ...room, stepPx: density.stepPx });
}
