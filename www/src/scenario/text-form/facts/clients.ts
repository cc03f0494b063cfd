// The facts about the last write or read of a client.

import { type Finding, findingOf, isStale } from '../../../analysis/clients/history-check.js';
import { mayChangeKey } from '../../../analysis/clients/stale-reads.js';
import type { RaftError } from '../../../engine/error.js';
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
const READ_FINDINGS = { stale: 'foundStaleRead', fresh: 'foundFreshRead', noOrder: 'foundReadWithoutOrder' } as const;

/** What is known of a read that has succeeded. */
type Freshness = keyof typeof READ_FINDINGS;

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
    holds: readHolds,
    // The clients of a load keep reading, so a wait for a stale read goes on until one is proved.
    start: (fact, run) => () =>
      readHolds(fact, run) && (fact.is !== 'stale' || !isOfLoad(fact.client, run) || isProvedStale(fact, run)),
    instead: ({ is, client }, run) => {
      const read = lastRequest(run, client, isRead);
      if (!read) return textError('noReadYet', {});
      if (!read.outcome) return textError('readIsPending', {});
      if (read.outcome !== 'ok') return textError('foundReadFailed', {});
      const freshness = provedFreshness(read, run);
      return readError(freshness === 'fresh' && is !== 'stale' ? undefined : freshness, read);
    },
    claim: ({ is, client }, run) => {
      const read = lastRequest(run, client, isRead);
      if (!read || (is !== 'stale' && is !== 'fresh')) return undefined;
      const [proved, recording] = [provedFreshness(read, run), run.pack()];
      return async (checker) => {
        const { acceptedReads, breaks } = await checker(recording);
        const found = breaks.find(({ operation }) => operation === read.id);
        const freshness = found ? freshnessOf(found) : acceptedReads.includes(read.id) ? 'fresh' : proved;
        if (!freshness) return textError('readIsUndecided', { value: quotedValue(read) });
        return freshness === is ? undefined : readError(freshness, read);
      };
    },
    topic: () => 'read',
  }),
};

/** A fact about staleness holds unless it is refuted, because a reader's browser has no checker. */
function readHolds({ is, value, client }: ReadFact, run: Cluster): boolean {
  const read = lastRequest(run, client, isRead);
  if (!read?.outcome) return false;
  if (read.outcome !== 'ok') return is === 'failed';
  if (is === 'stale' || is === 'fresh') return (provedFreshness(read, run) ?? is) === is;
  return read.value === value;
}

function isProvedStale({ client }: ReadFact, run: Cluster): boolean {
  const read = lastRequest(run, client, isRead);
  return read !== undefined && provedFreshness(read, run) === 'stale';
}

function provedFreshness(read: OperationView, run: Cluster): Freshness | undefined {
  const operations = run.history();
  const finding = findingOf(read, operations, run);
  return finding ? freshnessOf(finding) : hasLatestValue(read, operations) ? 'fresh' : undefined;
}

const freshnessOf = (finding: Finding): Freshness => (isStale(finding) ? 'stale' : 'noOrder');

/** Whether a read gives the value of a write that began after all others on its key had completed, and that completed before the read. */
function hasLatestValue(read: OperationView, operations: readonly OperationView[]): boolean {
  const writes = operations.filter(
    (one) => one.key === read.key && mayChangeKey(one) && one.calledMs <= (read.returnedMs ?? Infinity),
  );
  const last = writes.pop();
  if (!last) return read.value === null;
  const precedes = (a: OperationView, b: OperationView) =>
    a.outcome === 'ok' && (a.returnedMs ?? Infinity) < b.calledMs;
  const isLatest = precedes(last, read) && writes.every((write) => precedes(write, last));
  return isLatest && last.kind !== 'append' && last.value === read.value;
}

const quotedValue = ({ value }: OperationView): string => (value === null ? 'nothing' : `"${value}"`);

const readError = (freshness: Freshness | undefined, read: OperationView): RaftError =>
  textError(freshness ? READ_FINDINGS[freshness] : 'foundRead', { value: quotedValue(read) });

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
const isOfLoad = (client: string | undefined, run: Cluster): boolean =>
  run.experiment.cluster.load !== undefined && client?.startsWith(LOAD_CLIENT) === true;
const isRead = ({ kind }: OperationView): boolean => kind === 'get';

/** The last request that `isMeant`, of one client or of any. The clients of a load count only if they are named. */
function lastRequest(
  run: Cluster,
  client: string | undefined,
  isMeant: (request: OperationView) => boolean,
): OperationView | undefined {
  const isOfClient = (name: string) => (client === undefined ? !isOfLoad(name, run) : name === client);
  return run.history().findLast((request) => isMeant(request) && isOfClient(request.client));
}
