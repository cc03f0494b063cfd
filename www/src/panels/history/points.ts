import type { HistoryReport, OperationView } from '../../model/index.js';

type LevelReport = HistoryReport['levels'][number];

/** Operations that are looked at in one go. */
const PORTION = 5_000;

interface Order {
  key?: string | null | undefined;
  operations: readonly number[];
}

/** The moment at which an operation took effect, as a judge has found. */
export interface Point {
  timeMs: number;
  /** Its number in the order, from one on. */
  number: number;
  /** Of which key the order is; null: of all. */
  key: string | null;
}

/**
 * One moment for each operation of an order, within its call and return and not before the one that precedes it. Between the
 * earliest and the latest possible one the middle is taken, so that points do not crowd at the calls.
 */
function* moments(operations: readonly OperationView[], order: readonly number[]): Generator<void, Float64Array> {
  const times = new Float64Array(order.length);
  for (let at = 0, earliest = 0; at < order.length; at++) {
    earliest = Math.max(earliest, operations[order[at] as number]?.calledMs ?? 0);
    times[at] = earliest;
    if (at % PORTION === PORTION - 1) yield;
  }
  let latest = Number.POSITIVE_INFINITY;
  for (let at = order.length - 1; at >= 0; at--) {
    const earliest = times[at] as number;
    // An operation without an answer may take effect at any later time; it is shown where its client waited for it.
    latest = Math.min(latest, Math.max(earliest, operations[order[at] as number]?.returnedMs ?? 0));
    times[at] = (earliest + latest) / 2;
    if (at % PORTION === PORTION - 1) yield;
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

  /** None yet, of so many operations. */
  constructor(operations = 0) {
    this.#order = new Uint32Array(operations);
    this.#number = new Uint32Array(operations);
  }

  /** Yields after each portion of a long history. */
  static *of(operations: readonly OperationView[], orders: readonly Order[]): Generator<void, Points> {
    const points = new Points(operations.length);
    for (const { key = null, operations: named } of orders) {
      const ids = named.filter((id) => id < operations.length);
      const order = points.#orders.push({ key, times: yield* moments(operations, ids) });
      for (const [at, id] of ids.entries()) {
        points.#order[id] = order;
        points.#number[id] = at + 1;
        if (++points.size % PORTION === 0) yield;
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
export function pointsOf(
  operations: readonly OperationView[],
  { verdict, key, prefix, witness }: LevelReport,
): Generator<void, Points> {
  return Points.of(operations, verdict === 'violated' ? [{ key, operations: prefix }] : witness);
}

/** The operations that the longest legal order has no place for; where there is no such order, all that contradict each other. */
export function unplaced({ verdict, operations, prefix }: LevelReport): number[] {
  if (verdict !== 'violated') return [];
  const left = operations.filter((id) => !prefix.includes(id));
  return left.length > 0 ? left : operations;
}

/** What a user would call the first error: what contradicts a promise, else what nobody knows, else what failed. */
export function firstError(operations: readonly OperationView[], report: HistoryReport | null): number | null {
  const broken = report?.levels.find(({ verdict, operations: named }) => verdict === 'violated' && named.length > 0);
  if (broken) return unplaced(broken)[0] ?? null;
  const found =
    operations.find(({ outcome }) => outcome === 'unknown') ?? operations.find(({ outcome }) => outcome === 'fail');
  return found?.id ?? null;
}
