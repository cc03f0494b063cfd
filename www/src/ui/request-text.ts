// Keys, values, requests and answers, as the views write them.

import type { ClientFact } from '../analysis/ring-facts.js';
import type { CoreStrings } from '../i18n/index.js';
import { MAX_LENGTH, shorten } from '../util/shorten.js';
import { shownValue } from '../util/shown-value.js';

export { MAX_LENGTH, shorten };

export const valueText = (value: string | null, length = MAX_LENGTH): string =>
  shownValue(value && shorten(value, length));
export const entryText = (key: string, value: string | null, isLabel = false, length = MAX_LENGTH): string =>
  isLabel ? shorten(key, length) : `${shorten(key, length)} = ${valueText(value, length)}`;

/** A request as the client's form spells it. */
export function requestText(operation: ClientFact['operation'], isLabel = false, length = MAX_LENGTH): string {
  if (operation.kind === 'refusedChange') return operation.request;
  const key = shorten(operation.key, length);
  const value = valueText(operation.value, length);
  switch (operation.kind) {
    case 'put':
      return isLabel ? key : `put ${key} = ${value}`;
    case 'append':
      return `append ${key} += ${value}`;
    case 'cas':
      return `cas ${key}: ${valueText(operation.expected, length)} ⇒ ${value}`;
    default:
      return `${operation.kind} ${key}`.trim();
  }
}

/** The outcome of a request. `read` is the text for the value that a read has returned. */
export function outcomeText({ operation, finding }: ClientFact, read: string, t: CoreStrings): string {
  if (operation.kind === 'refusedChange') return operation.answer;
  const { kind, outcome, matched } = operation;
  const words = t.cluster.answer;
  if (outcome === null) return '?';
  const success = kind === 'get' ? read : matched === false ? words.mismatch : words.ok;
  return withFinding(outcome === 'ok' ? success : words[outcome], finding, t);
}

/** An answer, and why it is not linearizable. */
export function withFinding(answer: string, finding: ClientFact['finding'], t: CoreStrings): string {
  if (!finding) return answer;
  return { stale: t.cluster.answer.stale, allowed: t.figure.allowedStale, noOrder: t.figure.noOrder }[finding.kind](
    answer,
  );
}

/** The value that a request has written or read. */
export const requestValue = ({ operation }: ClientFact): string | null =>
  operation.kind === 'refusedChange' ? null : operation.value;

export const answerText = (client: ClientFact, t: CoreStrings, length: number): string =>
  `→ ${outcomeText(client, valueText(requestValue(client), length), t)}`;
