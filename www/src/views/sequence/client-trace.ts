// Reads the clients' part of a trace, step by step: each request and retry, what a read waits for, and each response.

import { type Finding, findingOf } from '../../analysis/clients/history-check.js';
import { READ_ABORTS } from '../../analysis/clients/read-aborts.js';
import { hasClientLatency, type Service, serviceOf } from '../../analysis/clients/read-service.js';
import { type ReadWait, waitOf } from '../../analysis/clients/read-wait.js';
import { recentOperations } from '../../analysis/clients/requests.js';
import { type Retry, retriesIn } from '../../analysis/clients/retries.js';
import { isWrite } from '../../analysis/clients/stale-reads.js';
import type { EventView, OperationView } from '../../analysis/index.js';
import type { RunState } from '../../engine/run.js';
import type { Position } from '../../scenario/presentation/story.js';

interface About extends Position {
  operation: OperationView;
  server: number | null;
}

interface Request extends About {
  kind: 'request';
  isRetry: boolean;
  /** How a read is served. It is set in the step in which the server accepts the read. */
  service?: Service | null;
}

interface Response extends About {
  kind: 'response';
  redirect?: number;
  /** The client has given up, and no server has sent it a reply. */
  isUnanswered?: boolean;
  isNotLeader?: boolean;
  finding?: Finding | undefined;
}

/** A read that waits for an entry or a first commit. A wait for a majority or a leader needs no item, because the messages show it. */
interface Wait extends About {
  kind: 'wait';
  wait: Extract<ReadWait, { type: 'entry' | 'firstCommit' }>;
}

export type ClientItem = Request | Response | Wait;

/** The latest attempt of an operation that has no outcome. */
interface Attempt {
  /** The server that it was last sent to. */
  server: number | null;
  hasArrived: boolean;
  isRetry: boolean;
  request?: Request;
  /** The event that last handed it to a server. A refusal names that event as its cause. */
  event?: number;
  isRefused?: boolean;
  waitsFor?: ReadWait['type'] | undefined;
}

interface Step {
  state: RunState;
  events: EventView[];
  at: Position;
}

export interface ClientStep {
  requests: ClientItem[];
  /** With the waits that begin. */
  responses: ClientItem[];
  /** The servers that have accepted a read. */
  asked: number[];
}

/** A limit that no history reaches. */
export const ALL = 1_000_000;

/** The events that hand a request to a server. */
const HANDOVERS: readonly EventView['kind'][] = ['called', 'asked', 'resent', 'redirected'];

export class ClientTrace {
  readonly #attempts = new Map<number, Attempt>();
  readonly #hasLatency: boolean;
  #operations: number;

  constructor(state: RunState) {
    this.#hasLatency = hasClientLatency(state);
    this.#operations = state.frame().header.clients;
    for (const { id, outcome, server } of state.history({ limit: ALL }))
      if (outcome === null) this.#attempts.set(id, { server, hasArrived: true, isRetry: false });
  }

  /** Reads the clients' items of one step. Call it for every step, in order. */
  read(step: Step): ClientStep {
    const { state } = step;
    const found: ClientStep = { requests: [], responses: [], asked: [] };
    const retries = this.#retriesAt(step);
    const ids = new Set([...this.#attempts.keys(), ...retries.keys()]);
    while (this.#operations < state.frame().header.clients) ids.add(this.#operations++);
    for (const operation of operationsOf(ids, state)) {
      const attempt = this.#readRequest(operation, retries.get(operation.id), step, found);
      readRefusal(operation, attempt, step.events);
      this.#readResponse(operation, attempt, step, found);
    }
    return found;
  }

  #retriesAt({ state, events }: Step): Map<number, Retry> {
    const isToldTo = events.some(({ kind, data }) => kind === 'acted' && data.type === 'clientRetry');
    const resent = events.flatMap(({ kind, data }) => (kind === 'resent' ? data.operation : []));
    return retriesIn(events, isToldTo ? state.history({ limit: ALL }) : operationsOf(resent, state), state);
  }

  #readRequest(operation: OperationView, retry: Retry | undefined, step: Step, found: ClientStep): Attempt {
    const { state, events, at } = step;
    const known = retry ? undefined : this.#attempts.get(operation.id);
    const attempt = known ?? { server: null, hasArrived: false, isRetry: retry !== undefined };
    this.#attempts.set(operation.id, attempt);
    const arrival = eventsOf(operation, events).find(({ kind }) => kind === 'asked');
    const server = arrival?.server ?? (known ? null : retry ? retry.server : firstServerOf(operation, events));
    if (server !== null) {
      if (server !== attempt.server || attempt.hasArrived) {
        attempt.request = { ...at, kind: 'request', operation, server, isRetry: attempt.isRetry };
        found.requests.push(attempt.request);
      }
      Object.assign(attempt, { server, hasArrived: arrival !== undefined });
    }
    if (isWrite(operation)) return attempt;
    const isAccepted = server !== null && server === operation.server && (arrival !== undefined || !this.#hasLatency);
    if (isAccepted) {
      found.asked.push(server);
      if (attempt.request) attempt.request.service = serviceOf(operation, state);
    }
    if (isAccepted || events.some(({ kind }) => kind === 'readsConfirmed')) {
      const wait = waitOf(operation, recentOperations(state), state);
      if (wait?.type !== attempt.waitsFor && (wait?.type === 'entry' || wait?.type === 'firstCommit'))
        found.responses.push({ ...at, kind: 'wait', operation, server: operation.server, wait });
      attempt.waitsFor = wait?.type;
    }
    return attempt;
  }

  #readResponse(operation: OperationView, attempt: Attempt, { state, events, at }: Step, found: ClientStep): void {
    const { isRetry } = attempt;
    for (const { kind, data } of eventsOf(operation, events))
      if (kind === 'redirected')
        found.responses.push({ ...at, kind: 'response', operation, server: attempt.server, redirect: data.to });
    if (operation.outcome === null) return;
    // If no server accepts a retry, the operation keeps the server of the attempt before.
    const server = isRetry ? attempt.server : (operation.server ?? attempt.server);
    if (attempt.server === null) found.requests.push({ ...at, kind: 'request', operation, server, isRetry });
    const isNotLeader = events.some(({ kind, data }) => kind === 'refused' && data.reason.type === 'notLeader');
    const finding = findingOf(operation, operation.kind === 'get' ? recentOperations(state) : [], state);
    // The history counts a read without an answer as failed, because it has changed nothing.
    const isUnanswered =
      operation.outcome === 'unknown' || (operation.outcome === 'fail' && !isWrite(operation) && !attempt.isRefused);
    const result = { isUnanswered, isNotLeader, finding };
    found.responses.push({ ...at, kind: 'response', operation, server, ...result });
    this.#attempts.delete(operation.id);
  }
}

/** Notes whether an attempt has been refused. With latency, its client learns of that only in a later step. */
function readRefusal(operation: OperationView, attempt: Attempt, events: EventView[]): void {
  const handover = eventsOf(operation, events).findLast(({ kind }) => HANDOVERS.includes(kind));
  if (handover) Object.assign(attempt, { event: handover.id, isRefused: false });
  attempt.isRefused ||= events.some(({ kind, data, server, cause }) => {
    if (kind !== 'refused') return false;
    if (READ_ABORTS.includes(data.reason.type)) return server === attempt.server;
    // A recording without all events has no causes.
    return cause === null ? handover !== undefined || operation.outcome !== null : cause === attempt.event;
  });
}

const operationsOf = (ids: Iterable<number>, state: RunState): OperationView[] =>
  [...ids].flatMap((since) => state.history({ since, limit: 1 }));

const eventsOf = ({ id }: OperationView, events: EventView[]): EventView[] =>
  events.filter(({ data }) => data && 'operation' in data && data.operation === id);

/**
 * The server that an operation was first sent to. An operation that its server refuses at once does not name that server, but the
 * action does.
 */
function firstServerOf(operation: OperationView, events: EventView[]): number | null {
  const call = eventsOf(operation, events).find(({ kind }) => kind === 'called');
  return operation.server ?? events.find(({ id, kind }) => kind === 'acted' && id === call?.cause)?.server ?? null;
}
