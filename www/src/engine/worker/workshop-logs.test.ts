// Given logs through the workshop. The analysis itself is tested in raft-sim.

import { afterAll, expect, test } from 'vitest';
import { type LogsErrorDetails, Workshop } from '../../workshop.js';

const workshop = new Workshop();
afterAll(() => workshop.dispose());

test('Figure 8 (c) has winners, a safe prefix and a history that plays', async () => {
  const { elections, safePrefix, reachability } = await workshop.analyzeLogs('1 2 4; 1 2; 1 2; 1; 1 3');
  expect(elections.filter(({ canWin }) => canWin).map(({ candidate }) => candidate)).toEqual([1, 2, 3, 5]);
  expect(elections[4]?.votes[0]).toEqual({ voter: 1, granted: false, reason: 'lowerLastTerm' });
  expect(elections[4]?.overwrites[0]).toEqual({ server: 1, fromIndex: 2, terms: [2, 4] });
  expect(safePrefix).toEqual([1]);
  if (reachability.verdict !== 'reachable') throw new Error(reachability.verdict);
  expect(reachability.history.withoutNoOp).toBe(false);
  expect(await workshop.playScenario(reachability.history.scenario)).toMatchObject({ isOver: true, problems: [] });
});

test('impossible and undecided logs come with a reason code', async () => {
  expect((await workshop.analyzeLogs('1 3; 2 3')).reachability).toEqual({
    verdict: 'impossible',
    contradiction: { property: 'logMatching', servers: [1, 2], index: 2, term: 3, differsAt: 1 },
  });
  expect((await workshop.analyzeLogs('1 2; 1', { budget: 0 })).reachability).toEqual({
    verdict: 'undecided',
    reason: 'budgetExhausted',
    budget: 0,
  });
});

test('what is skipped is named', async () => {
  const { logs, skipped } = await workshop.analyzeLogs('Logs:\nS1: 1\nS2: 1\ncommitIndex = 1');
  expect(logs.length).toBe(2);
  expect(skipped).toEqual([
    { line: 1, kind: 'title', text: 'Logs:' },
    { line: 4, kind: 'note', text: 'commitIndex = 1' },
  ]);
});

test('each line is accounted for, and a doubtful one has a warning', async () => {
  const { lines, warnings } = await workshop.analyzeLogs('Logs:\nS1: 1\nS2: 1\n\n# mine\nAnswers:');
  expect(lines.map(({ line, kind }) => `${line} ${kind}`)).toEqual([
    '1 title',
    '2 server',
    '3 server',
    '5 note',
    '6 server',
  ]);
  expect(warnings).toEqual([{ line: 6, reason: 'serverWithoutTerms', text: 'Answers:' }]);
});

test('bad input is rejected with its line and a reason code', async () => {
  const details: LogsErrorDetails = { line: 2, reason: 'notATerm', found: 'x' };
  await expect(workshop.analyzeLogs('S1: 1\nS2: x')).rejects.toMatchObject({ code: 'invalidArgument', details });
  await expect(workshop.analyzeLogs('1', { budget: -1 })).rejects.toMatchObject({
    details: { path: 'options.budget' },
  });
});
