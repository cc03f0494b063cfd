// Arranges the operations of a history in one lane per client, and merges those that are too narrow to draw into clumps.

import { bisector, sort } from 'd3-array';
import type { OperationView } from '../../analysis/index.js';
import type { Span } from './window.js';

/** An operation with its place: one row of its client's lane, in which no two overlap. */
export interface Placed {
  op: OperationView;
  lane: number;
  row: number;
  /** The time of the response or timeout; infinite while it is pending. */
  endMs: number;
  /** The latest end in its row, up to and including this operation. */
  reachMs: number;
  /** The failed or unknown operations in its row, up to and including this one. */
  unsuccessful: number;
}

/** Binary searches by invocation time and by end time. */
const byCall = bisector<Placed, number>(({ op }) => op.calledMs);
export const byEnd = bisector<Placed, number>(({ endMs }) => endMs);
const byReach = bisector<Placed, number>(({ reachMs }) => reachMs);

/** The operations of one client. Each row is sorted by time. */
export interface Lane {
  client: string;
  rows: Placed[][];
  /** The same, in the order of the calls. */
  all: Placed[];
}

/** The most rows of one client. Further overlapping operations share the last row. */
const MAX_ROWS = 6;

/**
 * Assigns operations to lanes. The lanes `laid` for the operations `before` are updated in place, because only the last few
 * operations of a long history change.
 */
export function lay(
  operations: readonly OperationView[],
  laid: Lane[] = [],
  before: readonly OperationView[] = [],
): Lane[] {
  const lanes = new Map(laid.map((lane) => [lane.client, lane]));
  let same = 0;
  while (same < before.length && before[same] === operations[same]) same++;
  for (const { client } of before.slice(same)) {
    const { all, rows } = lanes.get(client) as Lane;
    rows[(all.pop() as Placed).row]?.pop();
    if (rows.at(-1)?.length === 0) rows.pop();
    if (all.length === 0) lanes.delete(client);
  }
  for (const op of operations.slice(same)) {
    let lane = lanes.get(op.client);
    if (!lane) {
      lane = { client: op.client, rows: [], all: [] };
      lanes.set(op.client, lane);
    }
    const free = lane.rows.findIndex((row) => (row.at(-1)?.endMs ?? 0) <= op.calledMs);
    const row = free >= 0 ? free : Math.min(lane.rows.length, MAX_ROWS - 1);
    const endMs = op.returnedMs ?? Number.POSITIVE_INFINITY;
    const previous = lane.rows[row]?.at(-1);
    const reachMs = Math.max(endMs, previous?.reachMs ?? 0);
    const unsuccessful = (previous?.unsuccessful ?? 0) + Number(isUnsuccessful(op));
    const placed = { op, lane: lane.all[0]?.lane ?? 0, row, endMs, reachMs, unsuccessful };
    if (!lane.rows[row]) lane.rows[row] = [];
    lane.rows[row].push(placed);
    lane.all.push(placed);
  }
  const sorted = sort(lanes.values(), ({ client }) => placeOf(client));
  for (const [index, { all }] of sorted.entries())
    if (all[0]?.lane !== index) for (const placed of all) placed.lane = index;
  return sorted;
}

/** A sort key in which `load-10` follows `load-9`. A page's first `Intl.Collator` would take 30 ms. */
const placeOf = (name: string): string => name.toLowerCase().replaceAll(/\d+/g, (digits) => digits.padStart(24, '0'));

/** One operation that is drawn. */
export interface Bar {
  kind: 'bar';
  placed: Placed;
  x: number;
  width: number;
}

/** Operations too narrow to tell apart, drawn as one. Bins of d3 would also hold those that can be told apart. */
export interface Clump {
  kind: 'clump';
  x: number;
  width: number;
  count: number;
  /** How many of them failed or have an unknown outcome. */
  unsuccessful: number;
  fromMs: number;
  toMs: number;
}

/** An operation is at least this wide, so that it can be seen and hit. */
export const MIN_WIDTH = 7;
/** Limits the width of a clump, so that density stays visible and each clump can be zoomed into. */
const MAX_CLUMP = 48;
/** Space that keeps two narrow ones apart. */
const GAP = 1;

/** What to draw of one row within a stretch of time that is `width` pixels wide. Those in `whole` are never merged. */
export function draw(row: readonly Placed[], span: Span, width: number, whole: ReadonlySet<number>): (Bar | Clump)[] {
  // A plain function is used instead of a d3 scale, because it may be called a hundred thousand times.
  const x = (timeMs: number) => ((timeMs - span.fromMs) / (span.toMs - span.fromMs)) * width;
  const first = Math.max(0, byEnd.left(row, span.fromMs) - 1);
  const barMs = (MIN_WIDTH / width) * (span.toMs - span.fromMs);
  const drawn: (Bar | Clump)[] = [];
  for (let at = first; at < row.length; at++) {
    const placed = row[at] as Placed;
    if (placed.op.calledMs > span.toMs) break;
    const next = row[at + 1];
    const edge = next ? Math.min(x(next.op.calledMs), width) : width;
    const isOpen = placed.op.outcome === null || placed.op.outcome === 'unknown';
    if (placed.endMs < span.fromMs && !(isOpen && edge > 0)) continue;
    const left = Math.max(x(placed.op.calledMs), -MIN_WIDTH);
    const right = Math.min(x(Math.min(placed.endMs, span.toMs)), width + MIN_WIDTH);
    const last = drawn.at(-1);
    const small = right - left < MIN_WIDTH && !whole.has(placed.op.id);
    if (
      small &&
      last &&
      last.width < MAX_CLUMP &&
      last.x + last.width + GAP > left &&
      (last.kind === 'clump' || isSmall(last, whole))
    ) {
      const clump = merge(last, placed, Math.max(left + MIN_WIDTH, right));
      drawn[drawn.length - 1] = clump;
      // Whatever ends under this one's bar belongs to the clump, too, and need not be looked at.
      const upTo = lastBy(row, at, Math.min(span.toMs, placed.op.calledMs + barMs), whole);
      if (upTo === at) continue;
      const end = row[upTo] as Placed;
      clump.count += upTo - at;
      clump.unsuccessful += end.unsuccessful - placed.unsuccessful;
      clump.toMs = end.reachMs;
      clump.width = x(end.op.calledMs) + MIN_WIDTH - clump.x;
      at = upTo;
      continue;
    }
    drawn.push({ kind: 'bar', placed, x: left, width: Math.max(MIN_WIDTH, right - left) });
  }
  return drawn;
}

/** The place of the last operation from `at` on that ends before a moment, with none of `whole` on the way. */
function lastBy(row: readonly Placed[], at: number, timeMs: number, whole: ReadonlySet<number>): number {
  const first = row[at] as Placed;
  const last = byReach.left(row, timeMs, at + 1) - 1;
  for (const id of whole) if (first.op.id < id && id <= (row[last] as Placed).op.id) return at;
  return last;
}

function isSmall({ width, placed }: Bar, whole: ReadonlySet<number>): boolean {
  return width <= MIN_WIDTH && !whole.has(placed.op.id);
}

/** Takes one more operation into a clump; in place, since there may be thousands of them. */
function merge(last: Bar | Clump, placed: Placed, right: number): Clump {
  const clump = last.kind === 'clump' ? last : clumpOf(last);
  clump.width = right - clump.x;
  clump.count++;
  clump.unsuccessful += Number(isUnsuccessful(placed.op));
  clump.toMs = Math.max(clump.toMs, endOf(placed));
  return clump;
}

function clumpOf({ placed, x, width }: Bar): Clump {
  const { op } = placed;
  return {
    kind: 'clump',
    x,
    width,
    count: 1,
    unsuccessful: Number(isUnsuccessful(op)),
    fromMs: op.calledMs,
    toMs: endOf(placed),
  };
}

function endOf({ op, endMs }: Placed): number {
  return Number.isFinite(endMs) ? endMs : op.calledMs;
}

export function isUnsuccessful({ outcome }: OperationView): boolean {
  return outcome === 'fail' || outcome === 'unknown';
}

/** How many operations were in progress at a moment: called, and not yet returned. */
export function openAt(lanes: readonly Lane[], timeMs: number): number {
  let open = 0;
  for (const { rows } of lanes)
    for (const row of rows) {
      const placed = row[byEnd.left(row, timeMs)];
      if (placed && placed.op.calledMs <= timeMs) open++;
    }
  return open;
}

/** The next operation in a direction: along the lane, or in another lane the nearest in time. */
export function neighbour(lanes: readonly Lane[], from: Placed, key: string): Placed | undefined {
  const lane = lanes[from.lane];
  const at = lane?.all.indexOf(from) ?? -1;
  switch (key) {
    case 'ArrowLeft':
      return lane?.all[at - 1];
    case 'ArrowRight':
      return lane?.all[at + 1];
    case 'Home':
      return lane?.all[0];
    case 'End':
      return lane?.all.at(-1);
    default: {
      const other = lanes[from.lane + (key === 'ArrowUp' ? -1 : 1)]?.all;
      return other?.[byCall.center(other, from.op.calledMs)];
    }
  }
}
