// Fault rates: every position has a rate, and every rate a position and words.

import { expect, test } from 'vitest';
import { loadStrings, withPanelWords } from '../../../i18n/index.js';
import {
  FAULT_KINDS,
  isShare,
  lastPosition,
  positionOf,
  rateAt,
  ratesText,
  rateText,
  withRate,
} from './fault-rates.js';

const en = await withPanelWords(await loadStrings('en'));
const zh = await withPanelWords(await loadStrings('zh'));

test.each(FAULT_KINDS)('%s: rates increase with the slider position, and map back to it', (kind) => {
  const rates: number[] = [];
  for (let position = 1; position <= lastPosition(kind); position++) {
    const rate = rateAt(kind, position) as number;
    expect(positionOf(kind, rate)).toBe(position);
    rates.push(rate);
  }
  expect(rates).toEqual([...new Set(rates)].sort((a, b) => a - b));
  expect([rates[0], rates.at(-1)]).toEqual([0, isShare(kind) ? 1_000 : 6_000]);
  expect([rateAt(kind, 0), positionOf(kind, undefined)]).toEqual([undefined, 0]);
});

test('a rate between two positions takes the lower one, and is shown exactly', () => {
  expect(rateAt('crash', positionOf('crash', 45))).toBe(30);
  expect(rateText('crash', 45, en)).toBe('45 per minute');
});

test('setting one fault rate keeps the others, and the first position unsets it', () => {
  const faultRates = withRate({ drop: 50 }, 'crash', 1);
  expect(faultRates).toEqual({ drop: 50, crash: 0 });
  expect(withRate(faultRates, 'crash', 0)).toEqual({ drop: 50 });
});

test('fixed fault rates are described in both languages', () => {
  expect(ratesText({}, en)).toBeNull();
  expect(ratesText({ drop: 50, crash: 0 }, en)).toBe('Crashes: never; Message loss: 5% of messages');
  expect(ratesText({ drop: 50, crash: 0 }, zh)).toBe('宕机：关闭；丢包：5% 的消息');
});
