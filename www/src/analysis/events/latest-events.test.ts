// @module-tag basic

import { expect, test, vi } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { latestEvents } from './latest-events.js';

const QUERY = { kinds: ['voteGranted', 'crashed'], limit: 3 } as const;

test('it finds what a full search finds, forwards, backwards and on another branch', async () => {
  const run = await atLessonStep({ scenario: 'figure-8' }, 4);
  const steps = Array.from({ length: run.frame().header.step }, (_, step) => step);
  for (const step of [...steps, ...steps.toReversed(), steps.length]) {
    run.seek(step);
    expect(latestEvents(run, QUERY)).toEqual(run.lastEvents(QUERY));
  }
  expect(latestEvents(run, QUERY)).toHaveLength(3);
  run.seek(1);
  run.crash(3);
  run.advance(10_000);
  expect(latestEvents(run, QUERY)).toEqual(run.lastEvents(QUERY));
});

test('after a step it searches only the new events', async () => {
  const run = await atLessonStep({ scenario: 'figure-8' }, 4);
  const since = run.frame().header.events;
  latestEvents(run, QUERY);
  run.step();
  const search = vi.spyOn(run, 'lastEvents');
  latestEvents(run, QUERY);
  expect(search.mock.calls).toEqual([[{ ...QUERY, since }]]);
});
