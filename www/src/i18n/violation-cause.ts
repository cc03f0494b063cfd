import type { ViolationView } from '../analysis/index.js';
import type { CoreStrings } from './index.js';

/** Names the wipes and forced recoveries that led to a violation. Empty if there are none. */
export function causeText(
  { cause }: Pick<ViolationView, 'cause'>,
  t: Pick<CoreStrings, 'serverName' | 'figure'>,
): string {
  if (cause?.type !== 'cause' && cause?.type !== 'possibleCause') return '';
  const names = (ids: number[]) => ids.map((id) => t.serverName(id));
  return t.figure.cause(cause.type === 'cause', names(cause.wiped), names(cause.forced));
}
