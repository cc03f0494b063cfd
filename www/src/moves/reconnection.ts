// Reconnect in a server's menu. No single action mends all links of one server and leaves the others as they are.

import type { Action } from '../analysis/index.js';

/** The actions that reconnect a server in a cluster of `servers`, spares included. */
export const reconnection = (a: number, servers: number): Action[] =>
  Array.from({ length: servers }, (_, i) => i + 1).flatMap((b): Action[] => (b === a ? [] : [{ type: 'mend', a, b }]));

/** The first of these consecutive actions, if they are a whole reconnection. */
export function leadingReconnection(actions: readonly Action[], servers: number): Action[] | undefined {
  const [first] = actions;
  if (first?.type !== 'mend') return undefined;
  const leading = actions.slice(0, servers - 1);
  const ends = leading.map((one) => (one.type === 'mend' && one.a === first.a && !one.oneWay ? one.b : first.a));
  return new Set([first.a, ...ends]).size === servers ? leading : undefined;
}
