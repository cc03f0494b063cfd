// The table of steps, and the end of a run's output.

import { expect, onTestFinished, test, vi } from 'vitest';
import { GROUPS, lanesOf } from './steps.mjs';
import { Tally } from './tally.mjs';

const namesOf = (...args: Parameters<typeof lanesOf>) =>
  lanesOf(...args).flatMap((lane) => lane.map(({ name }) => name));

test("CI's two commands share no step, and together they run the groups", () => {
  const groups = GROUPS.filter((group) => group !== 'firefox');
  expect([...namesOf('test'), ...namesOf('ci')].sort()).toEqual(namesOf('group', groups).sort());
});

test.for(GROUPS)('the group %s has steps in the quick tier and in the full one', (group) => {
  expect(namesOf('group', [group])).not.toEqual([]);
  expect(namesOf('full', [group])).not.toEqual([]);
});

test('a run ends with what it skipped, the times of its steps, and its counts', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => {
    log.mockRestore();
    write.mockRestore();
  });
  const tally = new Tally();
  await tally.check('sound', async () => 'test result: ok. 3 passed; 0 failed');
  await tally.check('broken', () => Promise.reject(new Error('no')));
  tally.skip('budgets', 'the build is quick');
  tally.report();
  expect(log.mock.lastCall?.[0]).toMatch(
    /^\nSkipped: budgets, because the build is quick\.\n\nstep .*\nsound .* s\nbroken \(failed\) .* s\nthe whole run .*\n\n3 passed, 1 failed$/s,
  );
});
