// Which entry a pointer or a key chooses.

import { logY } from './row.js';
import type { Step } from './step.js';

export interface Place {
  server: number;
  index: number;
}

/** Of a cell that stands for several entries, it is the last. */
export function placeAt({ plan, facts, logs, columns, yOf }: Step, x: number, y: number): Place | undefined {
  const server = facts.servers.find(({ id }) => Math.abs(yOf(id) + logY(plan) - y) <= plan.cellPx / 2 + 4);
  const column = columns.find((one) => one.x <= x && x < one.x + one.px);
  if (!server || !column) return undefined;
  const isStruck = logs.slots.get(column.last)?.get(server.id)?.struck;
  const index = isStruck ? column.last : Math.min(column.last, server.lastIndex);
  return index >= column.first ? { server: server.id, index } : undefined;
}

const MOVES = new Map([
  ['ArrowLeft', [0, -1]],
  ['ArrowRight', [0, 1]],
  ['ArrowUp', [-1, 0]],
  ['ArrowDown', [1, 0]],
  ['Home', [0, -Infinity]],
  ['End', [0, Infinity]],
]);

/** The first key opens the end of the newest log. Undefined if the key moves nothing. */
export function placeAfterKey(
  { facts, logs, columns, yOf }: Step,
  at: Place | undefined,
  key: string,
): Place | undefined {
  const [down, right = 0] = MOVES.get(key) ?? [];
  const last = columns.at(-1)?.last;
  if (down === undefined || !last) return undefined;
  const rows = facts.servers.toSorted((a, b) => yOf(a.id) - yOf(b.id));
  const row = rows.findIndex(({ id }) => id === (at?.server ?? logs.reference.id));
  if (!at) return { server: logs.reference.id, index: rows[row]?.lastIndex || 1 };
  return { server: rows[row + down]?.id ?? at.server, index: Math.max(1, Math.min(last, at.index + right)) };
}
