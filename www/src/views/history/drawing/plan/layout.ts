// The sizes and the horizontal scale that all parts of a history share, in a story and in the Lab.

import type { CoreStrings } from '../../../../i18n/index.js';
import type { Measure } from '../../../../ui/graphics/measure.js';
import type { Leadership } from '../facts.js';
import type { Shortener } from '../short-texts.js';
import type { Axis } from './axis.js';

export const SMALL_FONT = 11;
export const NAME_FONT = 12;
export const HEIGHT = { flag: 16, leader: 22, lease: 15, value: 20, axis: 24, verdict: 22, omitted: 18 };
/** The column of the icon before a client's name. */
export const ICON_PX = 17;
const NARROW_BELOW_PX = 480;
const MAX_NAME_PX = { wide: 84, narrow: 60 };

/** The height of a bar, and the gaps after a leader's row, after a client's row, and between the two sections. */
export type Spacing = Record<'barPx' | 'leader' | 'row' | 'section', number>;

/** A bar has two lines. */
export const TALL: Spacing = { barPx: 38, leader: 6, row: 10, section: 15 };
/** A bar has one line. */
export const FLAT: Spacing = { barPx: 22, leader: 2, row: 7, section: 9 };
export const SNUG: Spacing = { barPx: 20, leader: 1, row: 5, section: 4 };
/** The lowest spacing. A drawing with it has no time axis. */
export const LOW: Spacing = { barPx: 18, leader: 1, row: 4, section: 3 };

export interface Density {
  /** The place, in the list of an attempt's labels, of the one that each bar must hold. */
  label: number;
  font: number;
  padding: number;
  /** The least distance between two instants. */
  stepPx: number;
  /** A bar that is unfinished at a caption already holds its request. */
  fitsStops?: boolean;
  /** A read says how long it took, which its length does not. */
  hasDurations?: boolean;
  /** Only the shortest label shortens keys and values. */
  isWhole?: boolean;
}

export interface Surroundings {
  width: number;
  t: CoreStrings;
  measure: Measure;
}

export interface Layout extends Surroundings {
  shorten: Shortener;
  axis: Axis;
  density: Density;
  barPx: number;
  /** The ends of the axis. */
  left: number;
  right: number;
  /** `false` for a baseline design and for a file. */
  hasTerms: boolean;
}

/** The leaderships of the server `id`. A row without one is shared, so its bands name their servers. */
export interface LeaderRow {
  id?: number;
  y: number;
  height: number;
  leaderships: Leadership[];
}

/** A narrow drawing has no icons. */
export const isNarrow = ({ width }: Pick<Surroundings, 'width'>): boolean => width < NARROW_BELOW_PX;

/** Where the axis begins, after the names of the rows. */
export function gutterFor(leaders: readonly string[], clients: readonly string[], around: Surroundings): number {
  const [iconPx, gapPx] = isNarrow(around) ? [0, 7] : [ICON_PX, 14];
  const widest = Math.max(
    0,
    ...leaders.map((name) => around.measure(name, NAME_FONT, true)),
    ...clients.map((name) => around.measure(name, NAME_FONT) + iconPx),
  );
  return Math.ceil(Math.min(MAX_NAME_PX[isNarrow(around) ? 'narrow' : 'wide'], widest)) + gapPx;
}
