import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { fromColumns, toColumns } from './columns.js';

const roundTrip = (steps: never[]) => fromColumns(JSON.parse(JSON.stringify(toColumns(steps))));

test('values of every type come back, also where one field has several types', () => {
  const steps = [
    {
      timeMs: 0.1,
      state: { servers: { 1: { deadlineMs: 150.003, cut: [2, 3], state: { '': 'a', k1: '0', k2: null } } } },
    },
    { timeMs: 0.3, state: { messages: { 7: null, 9: { entries: 2, rpc: { entries: [{ index: 4 }] } } } }, events: [] },
    {
      timeMs: 0.3,
      state: {},
      events: [
        { id: 5, data: { to: [[1], []] } },
        { id: 2, data: { to: false, length: 1 } },
      ],
    },
  ] as never[];
  expect(roundTrip(steps)).toEqual(steps);
  expect(roundTrip([])).toEqual([]);
});

test('regular steps take less than half of the space', () => {
  const steps = Array.from({ length: 500 }, (_, i) => ({
    timeMs: i * 10,
    state: { messages: { [i + 1]: null, [i + 2]: { index: i, sentMs: i * 10, arrivesMs: i * 10 + 7 } } },
  }));
  const size = (json: unknown) => gzipSync(JSON.stringify(json)).length;
  expect(size(toColumns(steps))).toBeLessThan(size(steps) / 2);
});
