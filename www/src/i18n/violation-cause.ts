import { anomalyOf } from '../analysis/clients/anomaly.js';
import type { ViolationView } from '../analysis/index.js';
import type { RunState } from '../engine/run.js';
import type { CoreStrings } from './index.js';

/** A stale read is looked for behind this many of the first violations of Linearizable Reads. */
const MAX_READS = 8;

/** The text of a violation's badge. A read from an old state is called stale only if a client has got an old value. */
export function violationBadge(
  { invariant, name, contradiction: [, answer] }: ViolationView,
  run: RunState,
  t: Pick<CoreStrings, 'serverName' | 'figure' | 'invariantName'>,
): string {
  if (answer.type !== 'answered' && answer.type !== 'leaseVoided')
    return t.figure.violated(t.invariantName(invariant, name), invariant);
  const reads = run.violations().filter((one) => one.invariant === invariant);
  const isSeen = reads.slice(0, MAX_READS).some((one) => anomalyOf(one, run)?.kind === 'staleValue');
  return isSeen ? t.figure.staleRead : t.figure.oldState(t.serverName(answer.server));
}

/** Names the wipes and forced recoveries that led to a violation. Empty if there are none. */
export function causeText(
  { cause }: Pick<ViolationView, 'cause'>,
  t: Pick<CoreStrings, 'serverName' | 'figure'>,
): string {
  if (cause?.type !== 'cause' && cause?.type !== 'possibleCause') return '';
  const names = (ids: number[]) => ids.map((id) => t.serverName(id));
  return t.figure.cause(cause.type === 'cause', names(cause.wiped), names(cause.forced));
}
