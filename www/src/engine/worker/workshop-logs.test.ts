// Given logs through the workshop. The analysis itself is tested in raft-sim.
// @module-tag basic

import { afterAll, expect, test } from 'vitest';
import { givenLogs } from '../../i18n/zh/given-logs.js';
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

test('each line is accounted for', async () => {
  const { lines } = await workshop.analyzeLogs('Logs:\nS1: 1\nS2: 1\n\n# mine\nS3:');
  expect(lines.map(({ line, kind }) => `${line} ${kind}`)).toEqual([
    '1 title',
    '2 server',
    '3 server',
    '5 note',
    '6 server',
  ]);
});

test('bad input is rejected with its line and a reason code', async () => {
  const details: LogsErrorDetails = { line: 2, reason: 'notATerm', found: 'x' };
  await expect(workshop.analyzeLogs('S1: 1\nS2: x')).rejects.toMatchObject({ code: 'invalidArgument', details });
  await expect(workshop.analyzeLogs('1', { budget: -1 })).rejects.toMatchObject({
    details: { path: 'options.budget' },
  });
});

test.each([
  ['S1: 112\nS2: 11', 1, 'joinedTerms', '“1 1 2”或“[112]”'],
  ['alice: 1\nbob: 1\ncrashed: 3', 3, 'unusualName', '“crashed: 3”的命名方式'],
  ['i: 1 2 3\nS1: 1\nS2: 1', 1, 'unusualName', '请在行首加 #'],
  ['S1, T3, 1, 1, 2', 1, 'mixedTerms', '“T3”可能是当前任期'],
  ['S1: 1\nS2: 1\nS3: 1 (learner)', 3, 'nonVoter', '没有投票权'],
  ['S1: 1 1#2', 1, 'commentInWord', '加空格'],
])('%j has two meanings, and is refused at line %i', async (text, line, reason, chinese) => {
  const { details, message } = await workshop.analyzeLogs(text).catch((error) => error);
  expect(details).toMatchObject({ line, reason });
  expect(givenLogs.unreadable(details, message)).toContain(chinese);
});
