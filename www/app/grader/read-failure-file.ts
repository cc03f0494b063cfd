import { FAILURE_FORMAT } from '../../../course/grader/failure-file.js';
import { checkTrial, demand } from '../../../course/grader/trial.js';
import type { Source, Trial } from '../../../course/grader/types.js';
import { fromBase64 } from '../../src/util/base64.js';

/** Reads what `raft-playground grade` wrote. Throws an error that names what is wrong. */
export function readFailureFile(text: string): { source: Source; trial: Trial; hash: string } {
  const { format, version, source, module, trial, hash } = JSON.parse(text) ?? {};
  demand('format', format, () => format === FAILURE_FORMAT);
  demand('version', version, () => version === 1 || version === 2);
  if (version === 1) demand('source', source, () => typeof source === 'string');
  else
    demand('module', module, () => typeof module === 'string' && module.length % 4 === 0 && !/[^\w+/=]/.test(module));
  demand('hash', hash, () => typeof hash === 'string');
  return { source: version === 1 ? source : fromBase64(module), trial: checkTrial(trial), hash };
}
