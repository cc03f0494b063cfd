// The part of a history that is shown until the user chooses another.

import { extent } from 'd3-array';
import type { HistoryReport } from '../../model/index.js';
import type { Lane } from './lanes.js';
import type { HistoryState } from './state.js';
import { follow, pan, type Span } from './window.js';

/** How many operations of a lane the default window shows. */
const DEFAULT_OPERATIONS = 12;
const MIN_DEFAULT_MS = 100;
/** The share of the window that is left free on each side. */
const MARGIN = 0.08;
/** The least context on each side of a violation in a file, in the file's time units. */
const VIOLATION_MARGIN = 8;

/** Whether a lane has more operations than the default window shows. */
export const isCrowded = (lanes: readonly Lane[]): boolean => lanes.some(({ all }) => all.length > DEFAULT_OPERATIONS);

export function defaultSpan(
  { operations, endTimeMs, timeMs, imported, storySpan }: HistoryState,
  lanes: readonly Lane[],
): Span {
  const crowd = lanes.reduce((most, { all }) => Math.max(most, all.length), 1) / DEFAULT_OPERATIONS;
  if (imported) return { fromMs: 0, toMs: Math.max(1, endTimeMs / Math.max(1, crowd)) };
  const firstMs = operations[0]?.calledMs ?? 0;
  if (storySpan && crowd <= 1) {
    // The operations that are under way at the start belong to the picture.
    const { fromMs, toMs } = storySpan;
    const margin = Math.max(MIN_DEFAULT_MS / 2, (toMs - fromMs) * MARGIN);
    return { fromMs: Math.max(0, fromMs - margin), toMs: toMs + margin };
  }
  const length = Math.max(MIN_DEFAULT_MS, (endTimeMs - firstMs) * (1 + 2 * MARGIN));
  if (crowd > 1) return follow(timeMs, Math.max(MIN_DEFAULT_MS, length / crowd), endTimeMs);
  const fromMs = Math.max(0, firstMs - length * MARGIN);
  return { fromMs, toMs: fromMs + length };
}

/** The operations of the strongest violated level, with some context. `null` if no level is violated. */
export function violationSpan({ operations, endTimeMs }: HistoryState, report: HistoryReport): Span | null {
  const ids = report.levels.find(({ verdict }) => verdict === 'violated')?.operations ?? [];
  const times = ids.flatMap((id) => [operations[id]?.calledMs, operations[id]?.returnedMs]);
  const [fromMs, toMs] = extent(times, (time) => time);
  if (fromMs === undefined) return null;
  const margin = Math.max(VIOLATION_MARGIN, (toMs - fromMs) / 4);
  return pan({ fromMs: fromMs - margin, toMs: toMs + margin }, 0, endTimeMs);
}
