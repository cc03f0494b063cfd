import { expect, test } from 'vitest';
import { isStale } from '../../analysis/clients/stale-reads.js';
import type { OperationView } from '../../analysis/index.js';
import { entryText } from '../../ui/request-text.js';
import { wrap } from './labels/labels.js';

type Row = [kind: OperationView['kind'], value: string | null, calledMs: number, returnedMs: number | null];

/** Whether the last of these operations, each by another client on one key, is a stale read. */
function stale(...rows: Row[]): boolean {
  const operations = rows.map(([kind, value, calledMs, returnedMs], id): OperationView => {
    const rest = { key: 'x', mode: null, expected: null, matched: null, server: 1 };
    return {
      id,
      client: `c${id}`,
      kind,
      value,
      calledMs,
      returnedMs,
      outcome: returnedMs === null ? null : 'ok',
      ...rest,
    };
  });
  return isStale(operations.at(-1) as OperationView, operations);
}

test('a read is stale if its value was replaced before it was called', () => {
  expect(stale(['put', 'old', 0, 10], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(true);
  expect(stale(['put', 'old', 0, 10], ['delete', null, 20, 30], ['get', 'old', 40, 50])).toBe(true);
  expect(stale(['append', 'a', 0, 10], ['append', 'b', 20, 30], ['get', 'a', 40, 50])).toBe(true);
  expect(stale(['put', 'new', 0, 10], ['get', null, 40, 50])).toBe(true);
});

test('a read is not stale if some order of the writes explains it', () => {
  expect(stale(['put', 'old', 0, 10], ['put', 'new', 20, 45], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', 'old', 0, 25], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', 'old', 0, null], ['put', 'new', 20, 30], ['get', 'old', 40, 50])).toBe(false);
  expect(stale(['put', '1', 0, 10], ['put', '2', 20, 30], ['put', '1', 32, 35], ['get', '1', 40, 50])).toBe(false);
  expect(stale(['append', 'a', 0, 10], ['append', 'b', 20, 30], ['get', 'ab', 40, 50])).toBe(false);
});

test('a bubble wraps between its parts first, and a label cuts only very long values', () => {
  const within = (letters: number) => wrap(['put x = minority', '→ OK'], ({ length }) => length <= letters);
  expect(within(30)).toEqual(['put x = minority → OK']);
  expect(within(18)).toEqual(['put x = minority', '→ OK']);
  expect(within(9)).toEqual(['put x =', 'minority', '→ OK']);
  expect(within(5)).toEqual(['put x', '=', 'minor', 'ity', '→ OK']);
  expect(entryText('x', 'minority')).toBe('x = minority');
  expect(entryText('x', `a${'0'.repeat(200)}z`)).toBe('x = a00000…00000z');
});
