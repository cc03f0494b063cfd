// Shortens the keys and values of one drawing, so that different ones never look equal.

import type { ClientFact } from '../../../analysis/ring-facts.js';
import { graphemes } from '../../../util/graphemes.js';
import { shorten } from '../../../util/shorten.js';
import type { RingData } from '../../shared/cluster/facts.js';

/** Returns a text whole, or with about `length` characters. Both ends stay, so that a cut number reads as no other. */
export type Abbreviate = (text: string, length: number) => string;

/** The length of each piece of a text that shows where it differs from others. */
const PIECE = 3;

export function abbreviator({ states, clients }: Pick<RingData, 'states' | 'clients'>): Abbreviate {
  const texts = new Set([
    ...[...states.values()].flatMap(({ values }) => values.flatMap(({ key, value }) => [key, value])),
    ...clients.flatMap(({ operation }) =>
      operation.kind === 'refusedChange' ? [] : [operation.key, operation.value ?? '', operation.expected ?? ''],
    ),
  ]);
  return (text, length) => {
    const short = shorten(text, length);
    if (short === text) return text;
    const alike = [...texts].filter((other) => shorten(other, length) === short).map(graphemes);
    if (alike.length < 2) return short;
    const differences = alike.flatMap((a) => alike.map((b) => a.findIndex((letter, i) => letter !== b[i])));
    const letters = graphemes(text);
    const starts = [0, ...differences.filter((i) => i >= 0), letters.length - PIECE];
    const isKept = (i: number) => starts.some((start) => i >= start && i < start + PIECE);
    const pieces = letters.map((letter, i) => (isKept(i) ? letter : isKept(i - 1) ? '…' : '')).join('');
    // A repetitive text may differ from another only in its length.
    return alike.every((other) => other.length === letters.length) ? pieces : `${pieces} (${letters.length})`;
  };
}

/** A client whose request has its key and values abbreviated. */
export function abbreviatedClient(client: ClientFact, abbreviate: Abbreviate, length: number): ClientFact {
  if (client.operation.kind === 'refusedChange') return client;
  const { key, value, expected } = client.operation;
  const cut = (text: string) => abbreviate(text, length);
  const texts = { key: cut(key), value: value && cut(value), expected: expected && cut(expected) };
  return { ...client, operation: { ...client.operation, ...texts } };
}
