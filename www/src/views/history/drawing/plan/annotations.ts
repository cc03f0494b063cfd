// Places the texts of faults above a history, and the times below it.

import type { Instant } from '../facts.js';
import type { Fault } from '../labels.js';
import { HEIGHT, isNarrow, type Layout, SMALL_FONT } from './layout.js';

/** Between a fault's line and its text, between any line and a text, and between two texts. */
const GAP_PX = { ownLine: 5, line: 4, text: 8 };
/** How far a time may stand beside its tick, in parts of its width. */
const SHIFTS = [0, 0.2, -0.2, 0.42, -0.42];

export interface Flag extends Fault {
  x: number;
  /** The row of its text, from 0 for the lowest. */
  row: number;
  /** The start and the width of its text. */
  left: number;
  px: number;
}

export interface Tick {
  at: Instant;
  x: number;
  /** Where the line from its event begins. */
  top: number;
  text: string;
  centre: number;
}

/** An instant that gets a tick if its text has room. */
export interface WantedTick extends Pick<Tick, 'at' | 'top'> {
  text?: string;
  /** `beside` may also stand beside its tick. `sparse` keeps a sixth of the width from the others. */
  place: 'beside' | 'close' | 'sparse';
}

export const flagsHeight = (rows: number): number => (rows > 0 ? rows * HEIGHT.flag + 2 : 0);

/**
 * Places the texts of faults. Each stands right or left of its line, in the lowest row in which no other text or line meets it.
 * Otherwise it is left out, and its `px` is 0. No text begins before `start`.
 */
export function placeFlags(faults: readonly Fault[], rows: number, layout: Layout, start = 0): Flag[] {
  const { axis, measure, width } = layout;
  const flags: Flag[] = [];
  const lines = faults.map(({ at }) => axis.x(at));
  const covers = (left: number, px: number, line: number) =>
    px > 0 && line > left - GAP_PX.line && line < left + px + GAP_PX.line;
  for (const [i, fault] of faults.entries()) {
    const text = (isNarrow({ width }) && fault.shortText) || fault.text;
    const [x, px] = [lines[i] as number, measure(text, SMALL_FONT)];
    const sides = [x + GAP_PX.ownLine, x - GAP_PX.ownLine - px].filter((left) => left >= start && left + px <= width);
    const isApart = (left: number, other: Flag) =>
      other.px === 0 || left > other.left + other.px + GAP_PX.text || left + px < other.left - GAP_PX.text;
    const free = Array.from({ length: rows }, (_, row) => sides.map((left) => ({ left, row })))
      .flat()
      .filter(({ left, row }) => flags.every((other) => other.row !== row || isApart(left, other)));
    const uncrossed = free.filter(({ left, row }) =>
      flags.every((other) => (other.row >= row ? !covers(left, px, other.x) : !covers(other.left, other.px, x))),
    );
    const laterLines = (left: number) => lines.slice(i + 1).filter((line) => covers(left, px, line)).length;
    const place =
      uncrossed.find(({ left }) => laterLines(left) === 0) ??
      // Leaves the lower rows to the later faults, so that their lines begin below this text.
      uncrossed.find(({ left, row }) => laterLines(left) <= row) ??
      uncrossed[0] ??
      (rows > 1 ? free[0] : undefined);
    flags.push({ ...fault, text, x, px, ...(place ?? { left: x, row: 0, px: 0 }) });
  }
  return flags;
}

/** Places the ticks whose texts have room. Earlier ones of `wanted` take precedence. No text begins before `start`. */
export function placeTicks(wanted: readonly WantedTick[], start: number, { axis, measure, width }: Layout): Tick[] {
  const ticks: (Tick & { px: number })[] = [];
  for (const { at, top, place, text = `${Math.round(at.timeMs)} ms` } of wanted) {
    if (ticks.some((tick) => tick.text === text)) continue;
    const [x, px] = [axis.x(at), measure(text, SMALL_FONT)];
    const gap = place === 'sparse' ? width / 6 : GAP_PX.text;
    const isFree = (middle: number) =>
      middle - px / 2 >= start && ticks.every((tick) => Math.abs(tick.centre - middle) > (tick.px + px) / 2 + gap);
    const centre = (place === 'beside' ? SHIFTS : [0]).map((by) => Math.min(x + by * px, width - px / 2)).find(isFree);
    if (centre !== undefined) ticks.push({ at, x, top, text, centre, px });
  }
  return ticks;
}
