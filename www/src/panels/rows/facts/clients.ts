// Which clients are shown, and the words for their requests and answers.

import type { CoreStrings } from '../../../i18n/index.js';
import { hasClient } from '../../../model/figure/highlight.js';
import type { ClientFact } from '../../../model/stage-facts.js';
import { outcomeText, requestText, valueText } from '../../../ui/request-text.js';
import { unique } from '../lists.js';
import type { Content } from './content.js';
import type { Facts } from './facts.js';

/** The clients that get one of `lanes` lines. If not all fit, they are the highlighted ones and then the latest. */
export function clientsShown(facts: Facts, { clients }: Content, lanes: number): string[] {
  const latest = facts.clients.map(({ operation }) => operation.client);
  const highlighted = latest.filter((name) => hasClient(facts.highlight, name));
  const shown = unique([...highlighted, ...latest, ...clients]).slice(0, lanes);
  return unique([...clients, ...latest]).filter((name) => shown.includes(name));
}

export const requestOf = ({ operation }: ClientFact, t: CoreStrings): string =>
  operation.kind === 'put' && t.isLabel(operation.key, operation.value)
    ? `append ${operation.key}`
    : requestText(operation, false, Infinity);

export const wholeValueOf = ({ operation }: ClientFact): string => valueText(operation.value, Infinity);

/** `value` stands for the value that a read has returned. */
export const answerOf = (client: ClientFact, t: CoreStrings, value = wholeValueOf(client)): string =>
  client.operation.outcome ? outcomeText(client, value, t) : t.figure.waiting;

export const describeClient = (client: ClientFact, t: CoreStrings): string =>
  t.cluster.clientLabel(client.operation.client, client.server, `${requestOf(client, t)} → ${answerOf(client, t)}`);
