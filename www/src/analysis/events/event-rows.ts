import type { EventView } from '../index.js';

/** A client action is recorded as the action and again as the call that it causes. This keeps only the action. */
export function withoutRepeatedCalls(events: readonly EventView[]): EventView[] {
  const actions = new Set(events.filter(({ kind, data }) => kind === 'acted' && 'client' in data).map(({ id }) => id));
  return events.filter(({ kind, cause }) => !((kind === 'called' || kind === 'resent') && actions.has(cause ?? -1)));
}
