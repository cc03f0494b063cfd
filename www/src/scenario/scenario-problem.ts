import type { Condition, Failure } from '../analysis/index.js';

/** An error in the text of a scenario, as data for translation. */
export type Wrong =
  | { kind: 'json' }
  | { kind: 'tooLarge'; bytes: number; max: number }
  | { kind: 'unknown'; field: string }
  | { kind: 'missing'; field: string }
  | { kind: 'type'; wanted: string[]; found: string }
  /** The values are JSON texts. */
  | { kind: 'oneOf'; values: string[] }
  | { kind: 'least' | 'most' | 'items'; limit: number }
  | { kind: 'shape' }
  | { kind: 'engine'; failure: Failure };

/** An error and its position. */
export interface Problem {
  /** In the engine's notation, such as `script[3].do.server`. Empty: the whole text. */
  path: string;
  /** Counted from 1. 0: there is no text to point into. */
  line: number;
  from: number;
  to: number;
  wrong: Wrong;
}

/** A failure in a run of a scenario, with the assertion or invariant that failed. */
export interface RunFailure {
  failure: Failure;
  claim?: Condition;
  invariant?: string;
}
