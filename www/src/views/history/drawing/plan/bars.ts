// The bar of an operation, and the label that fits it.

import { abridged } from '../../../../ui/graphics/abridge.js';
import type { Colour } from '../../../../ui/graphics/palette.js';
import { findingColour } from '../../../shared/clients/colours.js';
import { type Attempt, compare, type Instant, type Operation, ranTwiceBeforeEnd } from '../facts.js';
import { flatLabelsOf, type Label, labelsOf } from '../labels.js';
import { outlasts } from './dots.js';
import { type Layout, SMALL_FONT, TALL } from './layout.js';

/** A narrower bar holds no label. */
const MIN_LABELLED_PX = 12;
/** Between a bar and a label beside it. */
const BESIDE_GAP_PX = 4;
/** Between the shorter line of a label and the duration that ends it. */
const DURATION_GAP_PX = 8;

export interface Part {
  attempt: Attempt;
  left: number;
  right: number;
  /** The place of the fullest label that fits, or -1. */
  label: number;
}

export interface Bar {
  operation: Operation;
  y: number;
  /** The first attempt, and the last if there are several. */
  parts: Part[];
  left: number;
  right: number;
  /** The start of the next bar in its row, or the edge. */
  limit: number;
  /** Its colour, if its answer is stale or fits no legal order, or if it ran twice. */
  alarm: Colour | null;
  /** If no label fits into it: one that stands beside it, or the start of one. */
  extra?: { text: string; left: number; px: number; isInside?: boolean };
  /** It begins after the playhead of the Lab. */
  isFuture?: boolean;
}

export interface ClientRow {
  name: string;
  y: number;
  height: number;
  bars: Bar[];
}

type Lettering = Pick<Layout, 'barPx' | 'density' | 't' | 'measure' | 'shorten'>;

export const shownAttempts = ({ attempts }: Operation): Attempt[] =>
  attempts.filter((_, i) => i === 0 || i === attempts.length - 1);

export const labelsIn = (lettering: Lettering, ...about: [Operation, Attempt, boolean]): Label[] =>
  (lettering.barPx === TALL.barPx ? labelsOf : flatLabelsOf)(...about, lettering);

export function labelPx([main, note, took]: Label, { density, measure }: Lettering): number {
  const lines = [measure(main, density.font), measure(note, SMALL_FONT)];
  const withDuration =
    took && density.hasDurations ? Math.min(...lines) + DURATION_GAP_PX + measure(took, SMALL_FONT) : 0;
  return Math.max(...lines, withDuration) + 2 * density.padding;
}

/** The bar of an operation. An attempt without an end reaches `end`. The bar is at least `minPx` wide. */
export function barOf(operation: Operation, y: number, end: Instant, layout: Layout, minPx = 0): Bar {
  const { axis } = layout;
  const left = axis.x(operation.from);
  const right = Math.min(layout.right, Math.max(left + minPx, axis.x(operation.to ?? end)));
  const parts = shownAttempts(operation).map((attempt, i, all) => {
    const [from, to] = [axis.x(attempt.from), i === all.length - 1 ? right : axis.x(attempt.to ?? end)];
    const fits = (label: Label) => labelPx(label, layout) <= to - from;
    const label = to - from < MIN_LABELLED_PX ? -1 : labelsIn(layout, operation, attempt, true).findIndex(fits);
    return { attempt, left: from, right: to, label };
  });
  const alarm = ranTwiceBeforeEnd(operation) ? 'danger' : operation.finding ? findingColour(operation.finding) : null;
  return { operation, y, parts, left, right, limit: layout.right, alarm };
}

/** For each operation of a client, the first row that is free when it is called. With `orders`, a row is taken until its last dot. */
export function rowsOf(operations: readonly Operation[], orders: readonly Operation[][] = []): number[] {
  const lastOfRow: Operation[] = [];
  return operations.map((operation) => {
    const free = lastOfRow.findIndex(
      (last) => last.to && compare(last.to, operation.from) <= 0 && !outlasts(last, operation, orders),
    );
    const row = free < 0 ? lastOfRow.length : free;
    lastOfRow[row] = operation;
    return row;
  });
}

/**
 * Gives a bar that holds no label one in the free space after it, or else before it from `start` on. If that has no room either,
 * the bar gets the start of its label. Returns where the bar and its label end.
 */
export function labelBeside(bar: Bar, start: number, layout: Layout): number {
  const { measure, density } = layout;
  const { operation, parts, left, right, limit } = bar;
  const before = left - start - 2 * BESIDE_GAP_PX;
  // There is no room after a bar with an unknown outcome, because dashes follow it.
  const after = operation.view.outcome === 'unknown' ? 0 : limit - right - 2 * BESIDE_GAP_PX;
  const inside = right - left - 2 * density.padding;
  if (parts.some(({ label }) => label >= 0) || Math.max(before, after, inside) < MIN_LABELLED_PX) return right;
  const attempt = { ...(parts[0] as Part).attempt, outcome: operation.view.outcome };
  const [, ...texts] = flatLabelsOf(operation, attempt, true, layout).map(([line]) => line);
  const fitsIn = (px: number) => (text: string) => measure(text, SMALL_FONT) <= px;
  const text =
    texts.find(fitsIn(after)) ??
    texts.find(fitsIn(before)) ??
    abridged(texts.at(-1) ?? '', fitsIn(Math.max(before, after, inside)));
  const px = measure(text, SMALL_FONT);
  if (px <= inside) bar.extra = { text, px, left: left + density.padding, isInside: true };
  else bar.extra = { text, px, left: px <= after ? right + BESIDE_GAP_PX : left - BESIDE_GAP_PX - px };
  return Math.max(right, bar.extra.left + px);
}
