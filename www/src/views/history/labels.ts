// The texts of an operation in the history view: its short form, its full form and its outcome.

import type { OperationView } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { shownValue, UNSET } from '../../util/shown-value.js';

/** The short form of an operation and its result. It is the same in every language. */
export function brief({ kind, key, value, expected, matched, outcome }: OperationView, isLabel = false): string {
  switch (kind) {
    case 'get':
      return `${key} → ${outcome === 'ok' ? shownValue(value) : '?'}`;
    case 'put':
      return isLabel ? key : `${key} = ${shownValue(value)}`;
    case 'append':
      return `${key} += ${shownValue(value)}`;
    case 'cas':
      return `${key}: ${shownValue(expected)} ⇒ ${shownValue(value)}${matched === null ? '' : matched ? ' ✓' : ' ✗'}`;
    case 'delete':
      return `${key} = ${UNSET}`;
    case 'sync':
      return 'sync';
  }
}

export const outcomeOf = ({ outcome }: OperationView): NonNullable<OperationView['outcome']> | 'pending' =>
  outcome ?? 'pending';

/** An operation with its mode, and with its whole key and value. */
export function inFull(op: OperationView, t: PanelStrings): string {
  const kind = t.history.kind[op.kind];
  const mode = op.mode && op.mode !== 'readIndex' ? ` (${t.history.mode[op.mode]})` : '';
  return op.kind === 'sync' ? kind : `${kind}${mode} ${brief(op, t.isLabel(op.key, op.value))}`;
}
