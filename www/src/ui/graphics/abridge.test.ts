import { expect, test } from 'vitest';
import { abridged } from './abridge.js';

const within = (length: number) => (text: string) => text.length <= length;

test.for([
  ['balance=1000500', 15, 'balance=1000500'],
  ['balance=1000500', 12, 'balance=…'],
  ['price=19.99 EUR', 10, 'price=…'],
  ['1000500', 6, '…'],
  ['balance=-1000', 10, 'balance=…'],
  ['owner=alexandra', 10, 'owner=ale…'],
] as const)('%s in %i characters is %s', ([text, length, expected]) => {
  expect(abridged(text, within(length))).toBe(expected);
});

test('at any width, different texts look different or are left out', () => {
  const hosts = ['eu-west-1', 'eu-west-12', 'eu-east-1', 'us-west-1'];
  const texts = hosts.flatMap((host) =>
    ['', '/orders', '/users'].map((path) => `db=primary.${host}.example.com${path}`),
  );
  for (let length = 1; length < 45; length++) {
    const shown = texts.map((text) => abridged(text, within(length), texts)).filter((text) => text !== '…');
    expect([...new Set(shown)].filter(within(length))).toEqual(shown);
    expect(shown.length).toBeGreaterThanOrEqual(length < 16 ? 0 : texts.length);
  }
});
