import { recentOperations } from '../analysis/clients/requests.js';
import type { RunState } from '../engine/run.js';
import { clientName } from '../scenario/presentation/client-name.js';

/** Reads start with another client, so that the last write stays in the ring. */
const CLIENTS = { put: ['A', 'C', 'D'], get: ['B', 'C', 'D'] } as const;

/** The first client that waits for no answer. The ring shows only a client's latest request. */
export function idleClient(run: RunState, operation: 'put' | 'get', preferred: string = CLIENTS[operation][0]): string {
  const waiting = recentOperations(run).filter(({ outcome }) => outcome === null);
  const names = [preferred, ...CLIENTS[operation]].map((usual) => clientName(run, usual));
  return names.find((name) => waiting.every(({ client }) => client !== name)) ?? clientName(run, preferred);
}
