// Decides how many columns the logs have, and how many lines a row has. This needs no DOM.

import type { LogState } from '../../../scenario/presentation/log-cells.js';
import { estimate, type LineCount, leastColumnPx } from './wrap.js';

export interface Room {
  /** The width that the columns share. */
  widthPx: number;
  /**
   * A second line costs nothing, so rows always have it. Otherwise it takes height from the cluster or makes the rows scroll, and they
   * get it only if wider columns are not enough.
   */
  hasSpareHeight: boolean;
}

export interface Size {
  columns: number;
  lineCount: LineCount;
}

/** It holds "no-op", "x=12" and "C_new" beside a term of one digit. */
const MIN_COLUMN_PX = 59;
/** The overview and three entries. */
const MIN_COLUMNS = 4;
/** It holds a dozen characters, such as "balance=1000", on one line. */
const ORDINARY_COLUMN_PX = 100;
/** The overview and two entries. Where four ordinary columns do not fit, the third entry is given up before the rows grow or a label is cut. */
const MIN_NARROW_COLUMNS = 3;

/** Sizes the columns of one run by the labels that it has shown. */
export class ColumnSizer {
  /** By index: the column that its longest label needs, with one line and with two. Short labels are left out. */
  readonly #needs = new Map<number, Record<LineCount, number>>();
  /** Rows keep a second line that they once needed, so that the cluster above them holds still. */
  #hasNeededTwoLines = false;

  /** Takes note of the labels in a window. Returns whether the size may have changed. */
  measure({ rows }: LogState, measure = estimate): boolean {
    let hasGrown = false;
    for (const { log, labels } of rows)
      for (const { index, term } of log.entries) {
        const label = labels.get(index)?.[0] ?? '';
        const onePx = leastColumnPx(label, term, 1, measure);
        if (onePx <= (this.#needs.get(index)?.[1] ?? MIN_COLUMN_PX)) continue;
        this.#needs.set(index, { 1: onePx, 2: leastColumnPx(label, term, 2, measure) });
        hasGrown = true;
      }
    return hasGrown;
  }

  /** Forgets the labels that even the narrowest columns would not show. Call it only while the window follows the newest entry. */
  forget(newest: number, { widthPx }: Room): void {
    const reach = Math.max(fewestColumns(widthPx), Math.floor(widthPx / MIN_COLUMN_PX));
    for (const index of this.#needs.keys()) if (Math.abs(newest - index) > reach) this.#needs.delete(index);
  }

  /** `entries` is the number of indexes in all logs. */
  fit({ widthPx, hasSpareHeight }: Room, entries = Infinity): Size {
    const needs = [...this.#needs.values()];
    if (!hasSpareHeight) this.#hasNeededTwoLines ||= needs.some((need) => need[1] > widestPx(widthPx));
    const lineCount = hasSpareHeight || this.#hasNeededTwoLines ? 2 : 1;
    const columnsFor = (lines: LineCount): number =>
      Math.floor(widthPx / needs.reduce((most, need) => Math.max(most, Math.ceil(need[lines])), MIN_COLUMN_PX));
    // No label is broken for the sake of columns that would stay empty.
    const unbroken = columnsFor(1);
    const columns = unbroken >= Math.max(entries, fewestColumns(widthPx)) ? unbroken : columnsFor(lineCount);
    return { columns: Math.max(fewestColumns(widthPx), columns), lineCount };
  }
}

const fewestColumns = (widthPx: number): number =>
  widthPx < MIN_COLUMNS * ORDINARY_COLUMN_PX ? MIN_NARROW_COLUMNS : MIN_COLUMNS;
const widestPx = (widthPx: number): number => Math.floor(widthPx / fewestColumns(widthPx));
