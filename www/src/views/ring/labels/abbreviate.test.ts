import { expect, test } from 'vitest';
import { abbreviator } from './abbreviate.js';

function abbreviated(texts: string[]): string[] {
  const values = texts.map((value) => ({ key: 'x', value, isLabel: false }));
  const abbreviate = abbreviator({ states: new Map([[1, { values, size: values.length }]]), clients: [] });
  return texts.map((text) => abbreviate(text, 14));
}

test('a short text is whole, and a long one keeps both ends', () => {
  expect(abbreviated(['1000500', '12345678901234567890'])).toEqual(['1000500', '123456…567890']);
});

test('texts look different wherever they differ', () => {
  const withOneAt = (i: number) => `${'0'.repeat(i)}1`.padEnd(200, '0');
  const texts = [...[0, 7, 8, 100, 150, 199].map(withOneAt), ...[199, 200, 201].map((length) => '0'.repeat(length))];
  expect(new Set(abbreviated(texts)).size).toBe(texts.length);
  for (const a of texts) for (const b of texts) expect(new Set(abbreviated([a, b])).size).toBe(a === b ? 1 : 2);
});
