// Places the checker's order as dots: for each operation, an instant at which it can have taken effect.

import { isWrite } from '../../../../analysis/clients/stale-reads.js';
import type { OperationView } from '../../../../analysis/index.js';
import { compare, type Operation } from '../facts.js';
import type { Bar } from './bars.js';

const MAX_VALUE_LANES = 2;
/** The distances between dots that are tried, in this order. */
const GAPS_PX = [24, 16, 10, 4, 0];
/** The distance that a dot keeps from the ends of its bar, if there is room. */
const INSET_PX = 9;

export interface Dot {
  x: number;
  bar: Bar;
  /** The value of the operation's key afterwards. */
  value: string | null;
}

const hasSucceeded = ({ view }: Operation): boolean => view.outcome === 'ok';
const precedes = (a: Operation, b: Operation): boolean =>
  hasSucceeded(a) && a.to !== null && compare(a.to, b.from) <= 0;

/** The orders that get dots. Dots explain something only if a write overlaps another operation on its key. */
export function ordersToDraw(orders: readonly number[][], operations: readonly Operation[]): Operation[][] {
  // Keeps the writes that have not failed and the reads that have succeeded. The order may be that of a longer run, in which more
  // operations have answers.
  const counts = (one: Operation) => (isWrite(one.view) ? one.view.outcome !== 'fail' : hasSucceeded(one));
  const known = orders
    .map((ids) => ids.flatMap((id) => operations[id] ?? []).filter(counts))
    .filter(({ length }) => length);
  const overlap = (a: Operation, b: Operation) => a !== b && !precedes(a, b) && !precedes(b, a);
  const explains = known.some((order) =>
    order.some((write) => isWrite(write.view) && order.some((other) => overlap(write, other))),
  );
  return explains && known.length <= MAX_VALUE_LANES ? known : [];
}

/**
 * Whether an operation can take effect only after another one's call, because its order has one before it that was called no earlier.
 * That happens to a write whose client has given up.
 */
export function outlasts(operation: Operation, other: Operation, orders: readonly Operation[][]): boolean {
  return orders.some((order) =>
    order.slice(0, order.indexOf(operation) + 1).some(({ from }) => compare(other.from, from) <= 0),
  );
}

/** Each dot is halfway between its earliest and its latest place, as far from its neighbours and its bar's ends as all can be. */
export function placeDots(order: readonly Operation[], bars: readonly Bar[]): Dot[] {
  let value: string | null = null;
  const dots = order.map((operation) => {
    value = valueAfter(operation.view, value);
    return { x: 0, value, bar: bars.find((bar) => bar.operation === operation) as Bar };
  });
  for (const gap of GAPS_PX) {
    const inset = Math.min(INSET_PX, gap / 2);
    const earliest: number[] = [];
    for (const { bar } of dots) earliest.push(Math.max((earliest.at(-1) ?? -Infinity) + gap, bar.left + inset));
    let [latest, fits] = [Infinity, true];
    for (const [i, dot] of [...dots.entries()].reverse()) {
      const [low, next, { operation, right, limit }] = [earliest[i] as number, dots[i + 1], dot.bar];
      latest = Math.min(latest - gap, (hasSucceeded(operation) ? right : limit) - inset);
      fits &&= low <= latest;
      // Nobody knows when a write without an answer took effect, so its dot stands just before the next operation.
      const isUnsure = operation.attempts[0]?.outcome !== 'ok' && next;
      dot.x = isUnsure ? Math.max(low, Math.min(latest, next.bar.left - inset)) : (low + latest) / 2;
      if (next) dot.x = Math.min(dot.x, next.x - gap);
    }
    if (fits) break;
  }
  return dots;
}

function valueAfter({ kind, value, matched }: OperationView, before: string | null): string | null {
  if (kind === 'append') return (before ?? '') + value;
  if (kind === 'delete') return null;
  return kind === 'get' || matched === false ? before : value;
}
