// The facts about the last write or read of a client.

import { stalenessOf } from '../../../analysis/clients/stale-reads.js';
import type { Action, Cluster, OperationView } from '../../../engine.js';
import type { Line } from '../parser/line.js';
import { readText, readValue } from '../parser/read-request.js';
import { textError } from '../reasons.js';
import { fact } from './fact.js';

/** The names of a load's clients begin with this. */
const LOAD_CLIENT = 'load-';
/** A retry is looked for among this many of the latest actions. */
const RECENT_ACTIONS = 200;
const WRITE_FINDINGS = { ok: 'foundWriteOk', fail: 'foundWriteRefused', unknown: 'foundWriteUnanswered' } as const;

export interface ReadFact {
  is: 'failed' | 'stale' | 'fresh' | 'answered';
  /** The answer. It is `null` for a key that is not set. */
  value?: string | null;
  client: string | undefined;
}

export const CLIENT_FACTS = {
  // A write fails if its client gets no success. It may still be committed later.
  write: fact({
    read: (line) => {
      const succeeds = line.takes('write succeeds');
      if (!succeeds && !line.takes('write fails')) return false;
      line.example = 'expect write succeeds';
      return { succeeds, client: readClient(line) };
    },
    holds: ({ succeeds, client }, run) => {
      const write = lastWrite(run, client);
      return Boolean(write?.outcome) && (write?.outcome === 'ok' && write.matched !== false) === succeeds;
    },
    instead: ({ client }, run) => {
      const write = lastWrite(run, client);
      if (!write) return textError('noWriteYet', {});
      if (write.matched === false) return textError('foundMismatch', {});
      return textError(write.outcome ? WRITE_FINDINGS[write.outcome] : 'writeIsPending', {});
    },
    topic: () => 'write',
  }),
  read: fact({
    read: (line): ReadFact | false => {
      if (line.takes('read fails')) return { is: 'failed', client: readClient(line) };
      if (line.takes('read is stale')) return { is: 'stale', client: readClient(line) };
      if (line.takes('read is not stale')) return { is: 'fresh', client: readClient(line) };
      if (!line.takes('read gives', 'read returns')) return false;
      line.example = 'expect read gives 1';
      line.offer('nothing');
      return { is: 'answered', value: readValue(line), client: readClient(line) };
    },
    holds: ({ is, value, client }, run) => {
      const read = lastRequest(run, client, isRead);
      if (!read?.outcome) return false;
      if (read.outcome !== 'ok') return is === 'failed';
      if (is === 'stale' || is === 'fresh') return isStale(read, run) === (is === 'stale');
      return read.value === value;
    },
    instead: ({ is, client }, run) => {
      const read = lastRequest(run, client, isRead);
      if (!read) return textError('noReadYet', {});
      if (!read.outcome) return textError('readIsPending', {});
      if (read.outcome !== 'ok') return textError('foundReadFailed', {});
      const value = read.value === null ? 'nothing' : `"${read.value}"`;
      if (isStale(read, run)) return textError('foundStaleRead', { value });
      return textError(is === 'stale' ? 'foundFreshRead' : 'foundRead', { value });
    },
    topic: () => 'read',
  }),
};

/** The last write of a client, or else the one that was sent last. A retry sends an earlier write again. */
export const lastWrite = (run: Cluster, client = lastRetrier(run)): OperationView | undefined =>
  lastRequest(run, client, ({ kind }) => kind !== 'get' && kind !== 'sync');

/** Whether an action sends a write, for the first time or again. */
export const sendsWrite = (action: Action): boolean =>
  'client' in action && action.type !== 'clientRead' && action.type !== 'clientSync';

/** The client that has retried a write, if no other write has been sent since. */
function lastRetrier(run: Cluster): string | undefined {
  const events = run.lastEvents({ kinds: ['acted'], limit: RECENT_ACTIONS });
  const last = events.flatMap((event) => (event.kind === 'acted' ? event.data : [])).find(sendsWrite);
  return last?.type === 'clientRetry' ? last.client : undefined;
}

const readClient = (line: Line): string | undefined => (line.takes('as') ? readText(line) : undefined);
const isStale = (read: OperationView, run: Cluster): boolean => stalenessOf(read, run.history(), run) !== null;
const isRead = ({ kind }: OperationView): boolean => kind === 'get';

/** The last request that `isMeant`, of one client or of any. The clients of a load count only if they are named. */
function lastRequest(
  run: Cluster,
  client: string | undefined,
  isMeant: (request: OperationView) => boolean,
): OperationView | undefined {
  const hasLoad = run.experiment.cluster.load !== undefined;
  const isOfClient = (name: string) =>
    client === undefined ? !(hasLoad && name.startsWith(LOAD_CLIENT)) : name === client;
  return run.history().findLast((request) => isMeant(request) && isOfClient(request.client));
}
