import { expect, test } from 'vitest';
import { formatAddress, parseAddress } from './address.js';

test.each([
  ['', '', null],
  ['sandbox', '', 'inspect'],
  ['lab', '', 'diagram'],
  ['lab/metrics', '', 'metrics'],
  ['servers=3&seed=1', 'servers=3&seed=1', null],
  ['scenario=figure-8&rule=off&lab/history', 'scenario=figure-8&rule=off', 'history'],
  ['v1:abc&select=S2&lab', 'v1:abc&select=S2', 'diagram'],
])('#%s', (hash, run, tab) => {
  const address = parseAddress(hash);
  expect(address).toEqual({ run, tab });
  expect(address && formatAddress(address)).toBe(hash || 'sandbox');
});

test.each(['nonsense', 'lab/nonsense', 'r=%%%&lab'])('#%s names nothing', (hash) => {
  expect(parseAddress(hash)).toBeNull();
});

test('a tab of the Sandbox can follow a run', () => {
  expect(parseAddress('v1:abc&sandbox/algorithm')).toEqual({ run: 'v1:abc', tab: 'algorithm' });
});
