// The order of the rows, and their places at one step. Rows move only to keep each side of a partition together.

import type { Link } from '../facts/facts.js';
import type { Sample } from '../facts/survey.js';
import { sum, unique } from '../lists.js';
import { type Vertical, WALL_PX } from './vertical.js';

/** The servers from top to bottom, from this step on. */
export interface RowOrder {
  step: number;
  ids: number[];
}

export interface RowPlaces {
  /** The sides of the partition from top to bottom, or one side with all servers. */
  sides: number[][];
  /** The height of a row. The rows share the room of absent walls. */
  pitch: number;
  wallPx: number;
  /** The centre of a server's row. */
  yOf(id: number): number;
  /** The room for notes below these rows. */
  lanesPx(ids: number[]): number;
}

/** The story opens in the order that its captions need. Rows move only for a caption that this order cannot show. */
export function ordersOf(ids: number[], samples: Sample[]): RowOrder[] {
  const stops = samples.filter(({ isStop }) => isStop);
  let order = stops.reduceRight((later, { sides }) => regroup(later, sides), ids);
  return stops.map(({ step, sides }) => {
    order = regroup(order, sides);
    return { step, ids: order };
  });
}

export const orderAt = (orders: RowOrder[], step: number): number[] =>
  (orders.findLast((order) => order.step <= step) ?? orders[0])?.ids ?? [];

/** `walls` is the number of walls that have room. */
export function placeRows(
  ids: number[],
  partition: number[][],
  { top, bottom, lanes }: Vertical,
  walls: number,
): RowPlaces {
  const order = regroup(ids, partition);
  const sides = partition.toSorted(([a = 0], [b = 0]) => order.indexOf(a) - order.indexOf(b));
  const wallCount = sides.length - 1;
  const wallPx = WALL_PX * Math.min(1, walls / Math.max(1, wallCount));
  const lanesPx = (some: number[]) => sum(some.map((id) => lanes.get(id) ?? 0));
  const pitch = (bottom - top - wallCount * wallPx - lanesPx(order)) / order.length;
  const yOf = (id: number) => {
    const side = sides.findIndex((one) => one.includes(id));
    const wallsAbove = side < 0 ? wallCount : side;
    const at = order.indexOf(id);
    return Math.round(top + (at + 0.5) * pitch + wallsAbove * wallPx + lanesPx(order.slice(0, at)));
  };
  return { sides, pitch, wallPx, yOf, lanesPx };
}

/** The height of the first wall on the way from one server to another, if there is any. */
export function wallBetween({ sides, yOf, pitch, wallPx, lanesPx }: RowPlaces, { from, to }: Link): number | undefined {
  const side = sides.find((one) => one.includes(from));
  if (!side || side.includes(to) || !sides.flat().includes(to)) return undefined;
  const direction = Math.sign(yOf(to) - yOf(from));
  return (
    direction *
    (Math.max(...side.map((id) => direction * yOf(id) + (direction > 0 ? lanesPx([id]) : 0))) + (pitch + wallPx) / 2)
  );
}

/** Keeps each side together, and otherwise changes the order as little as it can. Servers that have not joined come last. */
function regroup(order: number[], sides: number[][]): number[] {
  if (sides.length < 2) return order;
  const middle = (side: number[]) => sum(side.map((id) => order.indexOf(id))) / side.length;
  const sorted = sides.toSorted((a, b) => middle(a) - middle(b));
  return unique([...sorted.flatMap((side) => order.filter((id) => side.includes(id))), ...order]);
}
