// Which entry a pointer or a key chooses.

import type { StepLayout } from './layout/step.js';

export interface Place {
  server: number;
  index: number;
}

/** How far above or below a cell a pointer still chooses it. */
const POINTER_MARGIN_PX = 4;

/** Of a cell that stands for several entries, it is the last. */
export function placeAt({ plan, facts, logs, columns, rows }: StepLayout, x: number, y: number): Place | undefined {
  const { logY, cellPx } = plan.vertical;
  const server = facts.servers.find(
    ({ id }) => plan.content.ids.includes(id) && Math.abs(rows.yOf(id) + logY - y) <= cellPx / 2 + POINTER_MARGIN_PX,
  );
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
  { plan, facts, logs, columns, rows: { yOf } }: StepLayout,
  at: Place | undefined,
  key: string,
): Place | undefined {
  const [down, right = 0] = MOVES.get(key) ?? [];
  const last = columns.at(-1)?.last;
  if (down === undefined || !last) return undefined;
  const rows = facts.servers.filter(({ id }) => plan.content.ids.includes(id)).sort((a, b) => yOf(a.id) - yOf(b.id));
  const row = rows.findIndex(({ id }) => id === (at?.server ?? logs.reference.id));
  if (!at) return { server: logs.reference.id, index: rows[row]?.lastIndex || 1 };
  return { server: rows[row + down]?.id ?? at.server, index: Math.max(1, Math.min(last, at.index + right)) };
}
