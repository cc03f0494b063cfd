// Clients' requests: which entry each write became, how each read was served, and what the client was told.

import type { Run } from '../../engine/run.js';
import { READ_ABORTS } from '../clients/read-aborts.js';
import { stateAt } from '../events/step-events.js';
import type { OperationView } from '../index.js';
import { entryIn } from '../logs/entry-history.js';
import type { Call, Emit, Handlers, Leaders, ReadEvent, ReadPath, Reply, WriteEntry } from './types.js';

interface Request {
  call: Call;
  /** The server that appended its latest entry. A retry by the user starts without one. */
  author?: number | undefined;
  isRetry?: boolean;
  /** The event of the latest attempt, and the refusal of that attempt. */
  attempt: number;
  refusal?: Refused | undefined;
  /** How each server would serve it as a read. An abandoned attempt may reach its server after the retry has reached another. */
  paths: Map<number, ReadPath>;
}

type Refused = NonNullable<Reply['refusal']> & { event: number; server: number };

export const isWrite = ({ kind }: Pick<Call, 'kind'>): boolean => kind !== 'get' && kind !== 'sync';
export const hasLeases = ({ experiment }: Run): boolean => experiment.cluster.options?.leaseDriftPermille !== undefined;

/** `startsWithReadIndex` is the state of that rule before the first event. `track` gets each entry of a write. */
export function readRequests(
  run: Run,
  emit: Emit,
  leaders: Leaders,
  startsWithReadIndex: boolean,
  track: (entry: WriteEntry) => void,
): Handlers {
  const requests = new Map<number, Request>();
  const lastWrites = new Map<string, Request>();
  /** By the event that hands a request to a server. The events of that server name it as their cause. */
  const attempts = new Map<number | null, Request>();
  const lastAborts = new Map<number | null, Refused>();
  let hasReadIndex = startsWithReadIndex;

  function attempt({ id, kind, server }: ReadEvent, request: Request | undefined): void {
    if (!request) return;
    attempts.set(id, request);
    request.attempt = id;
    request.refusal = undefined;
    // A client without latency reaches its server at once, and no event names that server.
    if (kind === 'asked') request.paths.delete(server);
    else request.paths.clear();
    for (const leader of leaders.keys())
      if (kind !== 'asked' || leader === server) request.paths.set(leader, hasReadIndex ? 'heartbeats' : 'local');
  }
  const repeat = (event: ReadEvent<'asked' | 'resent' | 'redirected'>): void =>
    attempt(event, requests.get(event.data.operation));

  function replyTo(request: Request, { outcome, matched, result: value }: ReadEvent<'returned'>['data']): Reply {
    const { call, author, isRetry, refusal, paths } = request;
    const refused = ({ server, why, hadLeader }: Refused): Reply => ({
      answer: 'refused',
      server: server || null,
      value,
      refusal: { why, hadLeader },
    });
    if (isWrite(call)) {
      if (outcome === 'fail' && !author && refusal) return refused(refusal);
      if (isRetry && !author && refusal) return { ...refused(refusal), answer: 'unanswered' };
      const answers = {
        ok: matched === false ? 'mismatch' : 'confirmed',
        fail: 'failed',
        unknown: 'unanswered',
      } as const;
      return { answer: answers[outcome], server: author ?? null, value };
    }
    const { server, mode } = run.history({ since: call.id, limit: 1 })[0] as OperationView;
    if (outcome === 'ok') {
      const path = paths.get(server ?? 0) ?? 'viaLeader';
      // A single voter confirms a read at once, without a lease.
      const isLocal =
        mode === 'local' || mode === 'session' || (path === 'lease' && !(mode === 'lease' && hasLeases(run)));
      return { answer: 'confirmed', server, value, path: isLocal ? 'local' : path };
    }
    // The history counts a read without an answer as failed, because it has changed nothing.
    const reason = refusal ?? lastAborts.get(server);
    return reason && reason.event > request.attempt ? refused(reason) : { answer: 'unanswered', server, value };
  }

  return {
    called(event) {
      if (event.data.client === null) return;
      const { operation: id, client, ask: kind, key, value, expected } = event.data;
      const call: Call = { id, client, kind, key, value, expected };
      const request: Request = { call, attempt: event.id, paths: new Map() };
      requests.set(id, request);
      if (isWrite(call)) lastWrites.set(client, request);
      attempt(event, request);
      emit('called', { call });
    },
    asked: repeat,
    resent: repeat,
    redirected: repeat,
    acted(event) {
      const { data } = event;
      if (data.type === 'setRule' && data.rule === 'readIndex') hasReadIndex = data.on;
      const retried = data.type === 'clientRetry' && lastWrites.get(data.client);
      if (!retried) return;
      retried.isRetry = true;
      retried.author = undefined;
      attempt(event, retried);
      emit('called', { call: retried.call });
    },
    refused({ id, server, cause, data }) {
      const refusal: Refused = { event: id, server, why: data.reason.type, hadLeader: leaders.size > 0 };
      const request = attempts.get(cause);
      if (READ_ABORTS.includes(refusal.why)) lastAborts.set(server, refusal);
      else if (request) request.refusal = refusal;
    },
    readsConfirmed: ({ server, cause }) => hasReadIndex && attempts.get(cause)?.paths.set(server, 'lease'),
    entriesAppended({ step, server, cause, data: { last: index, term } }) {
      const request = attempts.get(cause);
      if (!request || !isWrite(request.call) || !leaders.has(server)) return;
      attempts.delete(cause);
      request.author = server;
      track({ call: request.call, server, index, term, text: entryIn(stateAt(run, step), server, index)?.text });
    },
    returned({ data }) {
      const request = requests.get(data.operation);
      if (request) emit('answered', { call: request.call, ...replyTo(request, data) });
    },
  };
}
