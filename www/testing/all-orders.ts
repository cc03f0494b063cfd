// Decides what is wrong with each answer of a short history by trying every order. It shares no code with the checker.

import type { Finding } from '../src/analysis/clients/history-check.js';
import type { OperationView } from '../src/analysis/index.js';

/** `called` and `returned` are the ids of its events. */
export type Timed = OperationView & { called: number; returned: number };
type Precedes = (a: Timed, b: Timed) => boolean;

const inRealTime: Precedes = (a, b) => a.outcome === 'ok' && a.returned < b.called;
const inClientOrder: Precedes = (a, b) => a.client === b.client && inRealTime(a, b);
const hasWritten = ({ kind, outcome, matched }: Timed) => kind !== 'get' && outcome === 'ok' && matched !== false;

/** By id, the finding of each answer up to the first write that breaks the history. It is `undefined` if the answer fits. */
export function searchFindings(operations: readonly Timed[]): Map<number, Finding['kind'] | undefined> {
  const found = new Map<number, Finding['kind'] | undefined>();
  const withKeys = operations.filter(({ kind }) => kind !== 'sync');
  const answers = withKeys.filter(({ outcome }) => outcome === 'ok' || outcome === 'fail');
  for (const answer of answers.toSorted((a, b) => a.returned - b.returned)) {
    const known = withKeys
      .filter(({ called }) => called < answer.returned)
      .map((one): Timed => (one.returned > answer.returned ? { ...one, outcome: null, matched: null } : one));
    const history = known.filter(({ id }) => !found.get(id));
    if (hasOrder(history, inRealTime)) found.set(answer.id, undefined);
    else if (answer.kind !== 'get') return found.set(answer.id, 'noOrder');
    else {
      /** Whether the read fits if it follows only the writes that had completed by then. */
      const fitsAfter = (event: number) =>
        hasOrder(history, (a, b) =>
          b === answer ? a.key === b.key && hasWritten(a) && a.returned < event : inRealTime(a, b),
        );
      const isStale = fitsAfter(0) && !fitsAfter(answer.called);
      const syncs = operations.filter((one) => one.kind === 'sync' && inClientOrder(one, answer));
      const withAllowed = known.filter(({ id }) => (found.get(id) ?? 'allowed') === 'allowed');
      const isAllowed =
        answer.mode === 'session' &&
        syncs.every(({ called }) => fitsAfter(called)) &&
        hasOrder(withAllowed, inClientOrder);
      found.set(answer.id, !isStale ? 'noOrder' : isAllowed ? 'allowed' : 'stale');
    }
  }
  return found;
}

/** Whether all that succeeded, and any of the writes with an unknown outcome, can have taken effect one after the other. */
function hasOrder(left: readonly Timed[], precedes: Precedes, state: Record<string, string | null> = {}): boolean {
  if (left.every(({ outcome }) => outcome !== 'ok')) return true;
  return left.some((next) => {
    if (next.outcome === 'fail' || (next.kind === 'get' && next.outcome !== 'ok')) return false;
    const rest = left.filter((one) => one !== next);
    const value = rest.some((one) => precedes(one, next)) ? undefined : valueAfter(next, state[next.key] ?? null);
    return value !== undefined && hasOrder(rest, precedes, { ...state, [next.key]: value });
  });
}

/** `undefined` if the operation's answer does not fit the value before it. */
function valueAfter({ kind, value, expected, matched }: Timed, before: string | null): string | null | undefined {
  if (kind === 'get') return value === before ? before : undefined;
  if (kind === 'append') return (before ?? '') + value;
  if (kind !== 'cas') return value;
  if ((matched ?? true) !== (expected === before)) return undefined;
  return matched === false ? before : value;
}
