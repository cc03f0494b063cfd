// What the history view is given to draw.

import type { TemplateResult } from 'lit';
import type { Finding } from '../../analysis/clients/history-check.js';
import type { Failure, HistoryCheck, HistoryReport, Marker, OperationView } from '../../analysis/index.js';
import type { Leadership, Operation, TimedAction } from './drawing/facts.js';
import type { ImportedHistory } from './imported.js';
import type { Recalled } from './values.js';
import type { Span } from './window.js';

/** The state of a consistency check. */
export type CheckState =
  | { status: 'none' }
  | { status: 'checking'; decided: number }
  | { status: 'failed'; failure: Failure }
  /** `of` is set for a run. Once its history has grown, `report` keeps only what more operations cannot change. */
  | { status: 'checked'; report: HistoryReport; of?: CheckedHistory | undefined; outdated?: Verdict };

/** The operations of a branch at its last step. */
export interface CheckedHistory {
  step: number;
  operations: readonly OperationView[];
}

export type Verdict = HistoryReport['levels'][number]['verdict'];

export interface HistoryState {
  /** All operations of the branch, also those after the present moment. */
  operations: readonly OperationView[];
  operationOf(view: OperationView): Operation;
  findingOf(view: OperationView): Finding | undefined;
  /** The checker's result for each answer, if it has been asked. */
  answers?: HistoryCheck | undefined;
  /** `null` if the history has no terms. */
  leaderships: readonly Leadership[] | null;
  markers: readonly Marker[];
  actions: readonly TimedAction[];
  timeMs: number;
  endTimeMs: number;
  playing: boolean;
  check: CheckState;
  /** Set if the operations come from a file. Then there is no run to seek in. */
  imported?: ImportedHistory;
  /** Shown above the toolbar, and in it. */
  header?: TemplateResult;
  tools?: TemplateResult;
}

/** The visible part of the history. */
export interface Outlook {
  /** `null`: chosen automatically. */
  span: Span | null;
  /** The playhead is kept in view. */
  follows: boolean;
}

/** What the view asks about the run. */
export interface Past {
  /** The state machines at a time, with that of the server that got `operation`. */
  recall(timeMs: number, operation?: OperationView): Recalled | null;
  /** The event that completed an operation, or invoked it if it is pending. `null`: that is after the playhead. */
  eventOf(operation: OperationView): number | null;
}
