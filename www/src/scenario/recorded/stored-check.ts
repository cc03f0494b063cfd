// The field `check` of a recorded run: the consistency checker's result.

import { stalenessOf } from '../../analysis/clients/stale-reads.js';
import type { HistoryCheck } from '../../analysis/index.js';
import * as is from '../../engine/arguments.js';
import type { RunState } from '../../engine/run.js';
import { MAX_ITEMS } from './format.js';

/** Up to 0.4.0, a result had only the first break: its operation, and whether that is an allowed read. */
export type StoredCheck = Pick<HistoryCheck, 'linearizableUntil' | 'orders'> &
  Partial<HistoryCheck> & { brokenBy?: number; isAllowed?: boolean };

const ids = is.list(is.count(), MAX_ITEMS);
const oneBreak = is.object(
  { operation: is.count(), kind: is.oneOf('stale', 'allowed', 'noOrder'), missed: is.count() },
  'operation',
  'kind',
);

export const storedCheck = is.object(
  {
    linearizableUntil: is.count(),
    orders: is.list(ids, MAX_ITEMS),
    acceptedReads: ids,
    breaks: is.list(oneBreak, MAX_ITEMS),
    brokenBy: is.count(),
    isAllowed: is.boolean,
  },
  'linearizableUntil',
  'orders',
) as is.Check<StoredCheck>;

/** A stored result in today's form. `end` is the state at the run's last step. */
export function readCheck(stored: StoredCheck, end: RunState): HistoryCheck {
  const { linearizableUntil, orders, acceptedReads = [], breaks = firstBreak(stored, end) } = stored;
  return { linearizableUntil, orders, acceptedReads, breaks };
}

/** The break of a result from 0.4.0 or earlier. Those releases left it to the views to find the missed write, and a `sync` after it. */
function firstBreak({ brokenBy, isAllowed }: StoredCheck, end: RunState): HistoryCheck['breaks'] {
  const operations = end.history();
  const answer = operations[brokenBy ?? -1];
  if (!answer) return [];
  const missed = stalenessOf(answer, operations, end)?.missed;
  if (missed === undefined) return [{ operation: answer.id, kind: isAllowed ? 'allowed' : 'noOrder' }];
  const hasSynced = operations
    .slice(missed, answer.id)
    .some(({ kind, client, outcome }) => kind === 'sync' && client === answer.client && outcome === 'ok');
  return [{ operation: answer.id, kind: isAllowed && !hasSynced ? 'allowed' : 'stale', missed }];
}
