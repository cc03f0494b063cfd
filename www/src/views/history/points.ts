import type { HistoryReport, OperationView } from '../../analysis/index.js';

type LevelReport = HistoryReport['levels'][number];

interface Order {
  key?: string | null | undefined;
  operations: readonly number[];
}

/** A linearization point: a time at which the operation can have taken effect, by the checker's order. */
export interface Point {
  timeMs: number;
  /** Its number in the order, from one on. */
  number: number;
  /** The key that the order is for. `null`: all keys. */
  key: string | null;
}

/**
 * One moment for each operation of an order, within its call and return and not before the one that precedes it. Between the
 * earliest and the latest possible one the middle is taken, so that points do not crowd at the calls.
 */
function moments(operations: readonly OperationView[], order: readonly number[]): Float64Array {
  const times = new Float64Array(order.length);
  for (let at = 0, earliest = 0; at < order.length; at++) {
    earliest = Math.max(earliest, operations[order[at] as number]?.calledMs ?? 0);
    times[at] = earliest;
  }
  let latest = Number.POSITIVE_INFINITY;
  for (let at = order.length - 1; at >= 0; at--) {
    const earliest = times[at] as number;
    // An operation without an answer may take effect at any later time; it is shown where its client waited for it.
    latest = Math.min(latest, Math.max(earliest, operations[order[at] as number]?.returnedMs ?? 0));
    times[at] = (earliest + latest) / 2;
  }
  return times;
}

/** The points of some orders, by the ids of their operations. As columns of numbers: there may be a hundred thousand. */
export class Points {
  size = 0;
  readonly #orders: { key: string | null; times: Float64Array }[] = [];
  /** For each operation its order and its place there, both from one on. */
  readonly #order: Uint32Array;
  readonly #number: Uint32Array;

  constructor(operations = 0) {
    this.#order = new Uint32Array(operations);
    this.#number = new Uint32Array(operations);
  }

  static of(operations: readonly OperationView[], orders: readonly Order[]): Points {
    const points = new Points(operations.length);
    for (const { key = null, operations: named } of orders) {
      const ids = named.filter((id) => id < operations.length);
      const order = points.#orders.push({ key, times: moments(operations, ids) });
      for (const [at, id] of ids.entries()) {
        points.#order[id] = order;
        points.#number[id] = at + 1;
        points.size++;
      }
    }
    return points;
  }

  get(id: number): Point | undefined {
    const order = this.#orders[(this.#order[id] ?? 0) - 1];
    const number = this.#number[id] ?? 0;
    return order && { timeMs: order.times[number - 1] as number, number, key: order.key };
  }
}

/** Where all operations took effect at a level: the order that explains them, or the longest legal one that there is. */
export function pointsOf(operations: readonly OperationView[], { verdict, key, prefix, witness }: LevelReport): Points {
  return Points.of(operations, verdict === 'violated' ? [{ key, operations: prefix }] : witness);
}

/** The operations that the longest legal order has no place for; where there is no such order, all that contradict each other. */
export function unplaced({ verdict, operations, prefix }: LevelReport): number[] {
  if (verdict !== 'violated') return [];
  const left = operations.filter((id) => !prefix.includes(id));
  return left.length > 0 ? left : operations;
}

/** The first operation that violates a level; else the first with an unknown outcome; else the first that failed. */
export function firstError(operations: readonly OperationView[], report: HistoryReport | null): number | null {
  const broken = report?.levels.find(({ verdict, operations: named }) => verdict === 'violated' && named.length > 0);
  if (broken) return unplaced(broken)[0] ?? null;
  const found =
    operations.find(({ outcome }) => outcome === 'unknown') ?? operations.find(({ outcome }) => outcome === 'fail');
  return found?.id ?? null;
}
