import { expect, test } from 'vitest';
import { driftOf, NORMAL_CLOCK_RATE, slowestRate } from './clock-drift.js';

test.each([
  [[1_000, 1_000], 0],
  [[800, 1_000], 250],
  [[1_000, 600, 1_000], 670],
  [[960, 1_040], 90],
])('clocks at %j have a drift of %i thousandths', (rates, drift) => {
  expect(driftOf(rates)).toBe(drift);
});

test('each whole percent of drift has a clock that shows it and does not exceed it', () => {
  for (let drift = 0; drift <= 1_000; drift += 10) {
    expect(driftOf([slowestRate(drift), NORMAL_CLOCK_RATE])).toBe(drift);
    expect(NORMAL_CLOCK_RATE / slowestRate(drift)).toBeLessThanOrEqual(1 + drift / 1_000);
  }
});
