// Which clients are shown, and the words for their requests and answers.

import type { ClientFact } from '../../../analysis/ring-facts.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { hasClient } from '../../../scenario/presentation/highlight.js';
import { outcomeText, requestText, requestValue, valueText } from '../../../ui/request-text.js';
import { unique } from '../lists.js';
import type { Content } from './content.js';
import type { Facts, ServerFacts } from './facts.js';
import { remarkOf, tagOf } from './request-words.js';
import type { RequestFact } from './requests.js';

/** The clients that get one of `lanes` lines. If not all fit, they are the highlighted ones and then the latest. */
export function clientsShown(facts: Facts, { clients }: Content, lanes: number): string[] {
  const latest = facts.clients.map(({ operation }) => operation.client);
  const highlighted = latest.filter((name) => hasClient(facts.highlight, name));
  const shown = unique([...highlighted, ...latest, ...clients]).slice(0, lanes);
  return unique([...clients, ...latest]).filter((name) => shown.includes(name));
}

/** What the reader should look at among the clients' requests. */
export interface Requests {
  /** The requests whose answers belong to an earlier moment, and could be misread as answers of this one. */
  earlier: ClientFact[];
  /** The one request that gets an arrow to its server. Two arrows would share the margin, and neither could be followed. */
  tied: ClientFact | undefined;
}

/** `previous` are the facts at the previous caption. A reader's moves have no captions, so each request ends the earlier arrows. */
export function requestsAt({ clients, highlight }: Facts, previous: Facts | undefined, hasMoves: boolean): Requests {
  const isHighlighted = ({ operation }: ClientFact) => hasClient(highlight, operation.client);
  const isNew = (client: ClientFact) =>
    !previous?.clients.some((shown) => isUnchanged(shown, client)) &&
    !clients.some((other) => supersedes(other, client));
  const candidates = [...clients.filter(isHighlighted), ...clients.filter((one) => isNew(one) && !isDoneWrite(one))];
  const sinceMs = hasMoves && clients[0] ? sentMsOf(clients[0]) : 0;
  return {
    earlier: clients.filter((one) => one.operation.outcome && !one.finding && !isHighlighted(one) && !isNew(one)),
    tied: candidates.find((one) => one.server && !one.serverCrashed && sentMsOf(one) >= sinceMs),
  };
}

/** Whether a server still has the value that it returned to a stale read. */
export const hasStaleValue = ({ id, state }: ServerFacts, key: string, { clients }: Facts): boolean =>
  clients.some(
    ({ finding, server, operation }) =>
      finding?.kind === 'stale' &&
      server === id &&
      operation.kind === 'get' &&
      operation.key === key &&
      operation.value === state.get(key),
  );

const sentMsOf = ({ operation, retry }: RequestFact): number => retry?.timeMs ?? operation.calledMs;

const idOf = (operation: ClientFact['operation']): number | string =>
  operation.kind === 'refusedChange' ? operation.request : operation.id;

/**
 * Whether two facts are the same request in the same state. It compares the times too, because a reader's move can reuse an id of the
 * story.
 */
const isUnchanged = ({ operation: a }: ClientFact, { operation: b }: ClientFact): boolean =>
  idOf(a) === idOf(b) && a.calledMs === b.calledMs && a.returnedMs === b.returnedMs && a.outcome === b.outcome;

/** Whether a write to the same key began after a read had returned. */
function supersedes({ operation: write }: ClientFact, { operation: read, finding }: ClientFact): boolean {
  if (read.kind !== 'get' || finding || write.kind === 'get' || write.kind === 'refusedChange') return false;
  return write.key === read.key && write.id > read.id && write.calledMs >= (read.returnedMs ?? Infinity);
}

/**
 * Whether a write has succeeded without a retry. It needs no arrow, because its entry shows where it went. A retry may have several
 * entries.
 */
const isDoneWrite = ({ operation: { kind, outcome }, retry }: RequestFact): boolean =>
  kind !== 'get' && outcome === 'ok' && !retry;

export const requestOf = ({ operation }: ClientFact, t: CoreStrings): string =>
  operation.kind === 'put' && t.isLabel(operation.key, operation.value)
    ? `append ${operation.key}`
    : requestText(operation, false, Infinity);

export const wholeValueOf = (client: ClientFact): string => valueText(requestValue(client), Infinity);

/** `value` stands for the value that a read has returned. */
export const answerOf = (client: ClientFact, t: CoreStrings, value = wholeValueOf(client)): string =>
  client.operation.outcome ? outcomeText(client, value, t) : t.figure.waiting;

export function describeClient(client: RequestFact, t: CoreStrings): string {
  const noted = (text: string, note: string | undefined) => (note ? `${text} (${note})` : text);
  const request = noted(requestOf(client, t), tagOf(client, t));
  const answer = noted(answerOf(client, t), remarkOf(client, t).texts[0]);
  return t.cluster.clientLabel(client.operation.client, client.server, `${request} → ${answer}`);
}
