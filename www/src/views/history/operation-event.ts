import type { OperationView } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';

/** Events that are looked at together. */
const PIECE = 500;

/**
 * The event with which a client's operation ended, or with which it was called while it is open; `null`: the run is not there yet.
 * Events stand in the order of time, so few of a long run are looked at.
 */
export function eventOf(run: Run, { id, calledMs, returnedMs }: OperationView): number | null {
  const [kind, timeMs] = returnedMs === null ? ['called', calledMs] : ['returned', returnedMs];
  let first = 0;
  let end = run.frame().header.events;
  const timeAt = (event: number) => run.events({ since: event, limit: 1 })[0]?.timeMs ?? Number.POSITIVE_INFINITY;
  while (first < end) {
    const middle = (first + end) >> 1;
    if (timeAt(middle) < timeMs) first = middle + 1;
    else end = middle;
  }
  for (;;) {
    const events = run.events({ since: first, limit: PIECE });
    const found = events.find(
      (event) => event.kind === kind && 'operation' in event.data && event.data.operation === id,
    );
    if (found) return found.id;
    if (events.length < PIECE || (events.at(-1)?.timeMs ?? 0) > timeMs) return null;
    first += PIECE;
  }
}
