// What the scrubber marks, and what there is to jump to.
// @module-tag basic

import { expect, test } from 'vitest';
import type { Action, Marker } from '../index.js';
import { markNear, markPlaces } from './mark-places.js';
import { nextMark } from './timeline-marks.js';

const marker = (step: number, kind: Marker['kind'], action?: Action): Marker => {
  const event = action ? { event: 'acted', data: action } : { event: 'crashed', data: { writes: 0 } };
  return { id: step, step, timeMs: step * 10, kind, term: 1, server: 1, text: '', ...event } as Marker;
};
const run = [
  marker(1, 'election'),
  marker(2, 'leader'),
  marker(3, 'commit'),
  marker(4, 'action', { type: 'partition', groups: [[1, 2], [3]] }),
  marker(5, 'action', { type: 'clientWrite', client: 'a', key: 'x', value: '1' }),
  marker(6, 'fault'),
  marker(7, 'violation'),
];

test('marks are grouped by kind; cut links are faults, and reconnections and other actions have no mark', () => {
  const reconnected = [
    marker(8, 'action', { type: 'heal' }),
    marker(9, 'action', { type: 'mend', a: 1, b: 2 }),
    { ...marker(10, 'fault'), event: 'restarted', data: {} } as Marker,
  ];
  expect(markPlaces([...run, ...reconnected], 100)).toEqual({
    election: [100],
    leader: [200],
    fault: [400, 600],
    move: [],
    violation: [700],
  });
});

test('only one mark is drawn at each position, however long the run is', () => {
  const many = Array.from({ length: 20_000 }, (_, i) => marker(i, 'election'));
  const { election } = markPlaces(many, 200_000);
  expect(election.length).toBeLessThanOrEqual(501);
  expect(Math.max(...election)).toBe(1_000);
});

test('moving between marks skips commits', () => {
  expect([nextMark(run, 2, 1)?.step, nextMark(run, 4, 1)?.step, nextMark(run, 7, 1)]).toEqual([4, 6, null]);
  expect([nextMark(run, 6, -1)?.step, nextMark(run, 4, -1)?.step, nextMark(run, 1, -1)]).toEqual([4, 2, null]);
  expect(nextMark(run, 2, 1)?.kind).toBe('fault');
});

test('moving to a step with several marks selects the most severe, in both directions', () => {
  const both = [marker(2, 'leader'), marker(2, 'violation'), marker(3, 'election')];
  expect([nextMark(both, 1, 1)?.kind, nextMark(both, 3, -1)?.kind]).toEqual(['violation', 'violation']);
});

test('the pointer selects the nearest mark within range', () => {
  expect(markNear(run, 22, 5)?.kind).toBe('leader');
  expect(markNear(run, 50, 5)).toBeNull();
  expect(markNear(run, 30, 5)).toBeNull();
});
