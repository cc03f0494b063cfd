// The file in which a failure goes from the command line to the page.

import { toBase64 } from '../../www/src/util/base64.js';
import type { Failure, Source, Stage, Trial } from './types.js';

export const FAILURE_FORMAT = 'raft-playground-failure';

/** Everything that is needed to replay a failure. The Build page opens its JSON. */
export interface FailureFile {
  format: 'raft-playground-failure';
  version: 1;
  source: string;
  stage: Stage;
  trial: Trial;
  /** The hash that the replay must reach. */
  hash: string;
}

/** The failure file of a WebAssembly module. */
export interface ModuleFailureFile extends Omit<FailureFile, 'version' | 'source'> {
  version: 2;
  /** The module, in base64. */
  module: string;
}

/** The failure file for a failure that `grade` found in `source`. */
export function failureFile(source: string, failure: Failure): FailureFile;
export function failureFile(source: Uint8Array, failure: Failure): ModuleFailureFile;
export function failureFile(source: Source, failure: Failure): FailureFile | ModuleFailureFile;
export function failureFile(source: Source, { trial, hash }: Failure): FailureFile | ModuleFailureFile {
  const run = { stage: trial.stage, trial, hash };
  if (typeof source === 'string') return { format: FAILURE_FORMAT, version: 1, source, ...run };
  return { format: FAILURE_FORMAT, version: 2, ...run, module: toBase64(source) };
}
