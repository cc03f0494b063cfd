import { hasLink, type Run } from '../engine/run.js';
import { allowError } from '../scenario/presentation/allow.js';

/** Throws unless a reader can make moves in this run. */
export function checkPlayable(run: Run): void {
  const { load, network } = run.experiment.cluster;
  const details = { option: 'allow' };
  if (load?.clients || load?.requestsPerSecond) throw allowError('allowWithWorkload', {}, details);
  if (network?.manual) throw allowError('allowWithManualNetwork', {}, details);
  if (!hasLink(run)) throw allowError('allowWithForeignRun', {}, details);
}
