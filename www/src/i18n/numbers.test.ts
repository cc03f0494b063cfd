// Numbers are written as `Intl` writes them.

import { expect, test } from 'vitest';
import { stringsOf } from '../views/metrics/strings.js';
import { decimal, tenths } from './numbers.js';

const en = stringsOf({ tag: 'en' });
const zh = stringsOf({ tag: 'zh' });

const FIVES = Array.from({ length: 200 }, (_, i) => [i * 37 + 0.05, i * 37 + 0.0005]).flat();
const NUMBERS = [
  ...FIVES,

  0,
  0.04,
  0.06,
  0.1234,
  9.96,
  12,
  12.345,
  999.9,
  999.96,
  1_000,
  1_234.5,
  99_999.99,
  1_234_567.89,
  1e9,
  -1_234.5,
];

test.each(['en', 'zh-CN'])('with decimals and commas, as in both languages: %s', (locale) => {
  const one = new Intl.NumberFormat(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
  const few = new Intl.NumberFormat(locale);
  expect(NUMBERS.map(tenths)).toEqual(NUMBERS.map((number) => one.format(number)));
  expect(NUMBERS.map((number) => decimal(number))).toEqual(NUMBERS.map((number) => few.format(number)));
});

test.each([
  ['en', en.short],
  ['zh-CN', zh.short],
] as const)('short ones in the units of the language, and thousands can be read: %s', (locale, short) => {
  const three = new Intl.NumberFormat(locale, { maximumSignificantDigits: 3 });
  const four = new Intl.NumberFormat(locale, { maximumSignificantDigits: 4 });
  const compact = new Intl.NumberFormat(locale, { notation: 'compact', maximumSignificantDigits: 3 });
  const small = [0, 0.000_123_4, 0.1234, 12.345, 999.4, 999.6, -12.345];
  const large = [
    12_345, 99_960, 123_456, 999_600, 1_234_567, 12_345_678, 123_456_789, 999_600_000, 1.2345e10, 1.2345e12,
  ];
  expect(small.map(short)).toEqual(small.map((number) => three.format(number)));
  expect(short(1_234.5)).toBe(four.format(1_234.5));
  expect(large.map(short)).toEqual(large.map((number) => compact.format(number)));
  expect(short(null)).toBe('–');
});
