import { type Failure, failureOf } from '../../../engine/error.js';
import { withoutPlace } from '../../../engine/failure.js';
import { RaftError } from '../../../engine.js';
import type { Refusal } from './fields.js';

/** Maps a path in the worker's request to a form field. */
export type FieldAt = (path: string) => string | null;

/** The validation error that `error` stands for, or `null` if it is another failure. */
export function refusalOf(error: unknown, fieldAt: FieldAt): Refusal | null {
  if (!(error instanceof RaftError) || error.code === 'panic' || error.code === 'loadFailed') return null;
  const path = (error.details as { path?: unknown } | undefined)?.path;
  if (typeof path !== 'string') return null;
  const field = fieldAt(path.replace(/^(config|options)\./, ''));
  return field === null ? null : { field, message: withoutPlace(failureOf(error)) };
}

/** A validation error that is found before the worker is called. */
export class FormError extends Error {
  readonly refusal: Refusal;

  constructor(field: string, own: Exclude<Refusal['message'], Failure>['own']) {
    super(own);
    this.refusal = { field, message: { own } };
  }
}
