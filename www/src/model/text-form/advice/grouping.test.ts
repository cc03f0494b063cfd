import { expect, test } from 'vitest';
import { compileText, parse } from '../index.js';

test.each([
  ['logs [1,1] [1,1] [1]', 'logs 1 1 1 1 1', 'logs 1 1 | 1 1 | 1'],
  ['logs [[1, 1], [], [1]]', 'logs 1 1 1', 'logs 1 1 | - | 1'],
  ['logs 1,1 1,1 1', 'logs 1 1 1 1 1', 'logs 1 1 | 1 1 | 1'],
  ['logs 1 1, 1 1, 1 # three', 'logs 1 1 1 1 1', 'logs 1 1 | 1 1 | 1'],
  ['logs [1] [1] [1]', 'logs 1 1 1', 'logs 1 | 1 | 1'],
  ['logs [1][1][2] [1][1] [1]', 'logs 1 1 2 1 1 1', 'logs 1 1 2 | 1 1 | 1'],
  ['log S2: (1,1) (1,2)', 'log S2: 1 1 1 2', 'logs 1 1 | 1 2'],
  ['partition S1,S2; S3,S4', 'partition S1 S2 S3 S4', 'partition S1 S2 | S3 S4'],
  ['partition (S1 S2) (S3)', 'partition S1 S2 S3', 'partition S1 S2 | S3'],
  ['partition(S1 S2)(S3)', 'partition S1 S2 S3', 'partition S1 S2 | S3'],
  ['partition S1,S2 S3,S4 nowait', 'partition S1 S2 S3 S4', 'partition S1 S2 | S3 S4'],
  ['partition S1 S2 and S3 S4', 'partition S1 S2 S3 S4', 'partition S1 S2 | S3 S4'],
  ['partition：S1、S2，S3、S4', 'partition S1 S2 S3 S4', 'partition S1 S2 | S3 S4'],
  ['partition S1 S2，S3 S4', 'partition S1 S2 S3 S4', 'partition S1 S2 | S3 S4'],
  ['partition S1 | S2; S3', 'partition S1 | S2 S3', 'partition S1 | S2 | S3'],
  ['split vote (S1 S4) (S3 S2)', 'split-vote S1 S4 S3 S2', 'split-vote S1 S4 | S3 S2'],
  ['isolate {S1, S2}', 'isolate S1 S2', 'partition S1 S2'],
])('%s is read as one list, with a warning that shows the groups', (text, read, meant) => {
  const { statements, warnings } = parse(text);
  expect(warnings).toEqual([
    `line 1: only | separates groups, so this is read as: ${read}; for groups, write: ${meant}`,
  ]);
  expect(statements).toMatchObject(parse(read).statements);
  expect(parse(meant).warnings).toBeUndefined();
});

test.each([
  'partition S1, S2',
  'partition S1, S2 and S3;',
  'partition {S1, S2} | {S3, S4, S5} # (a) (b)',
  'partition server 1, server 2 | server 3',
  'split-vote between S1 and S3',
  'logs [1, 1] | [] | [1]',
  'log S1: [1, 1, 2]',
  'log S1 = 1,1,2',
  'log S1: [1][1][2]',
  'log S1 (1) (1) (2)',
  'log S1: 1; 1; 2',
  'logs [1][1][2] | [1] [1] | [1]',
  'logs [1][1] | [] | [1]',
  'isolate S1, S2',
  'isolate(S1)',
  'crash S1, S2; S3',
])('%s has no warning', (text) => {
  expect(parse(text).warnings).toBeUndefined();
});

test.each([
  ['logs [1,1,2] [1,1] [1]', 'logs 1 1 2 | 1 1 | 1'],
  ['logs [1,1] [1,1] [1]\nelect S2', 'logs 1 1 | 1 1 | 1'],
  ['partition {S1, S2} {S3, S4, S5}', 'partition S1 S2 | S3 S4 S5'],
])('if %j fails for its ignored groups, the error shows them', async (text, meant) => {
  await expect(compileText(parse(text))).rejects.toMatchObject({
    reason: 'ignoredGroups',
    args: { meant },
    details: { line: 1 },
  });
});

test('an error with another cause keeps its line', async () => {
  await expect(compileText(parse('partition (S1) (S2)\ncrash S9'))).rejects.toMatchObject({ details: { line: 2 } });
});

test.each([
  ['timeouts 150-300ms', 'timeouts 150ms 300ms'],
  ['timeouts 500ms–1s', 'timeouts 500ms 1s'],
  ['timeouts 150–300 ms', 'timeouts 150ms 300ms'],
  ['timeouts 150 - 300 ms', 'timeouts 150ms 300ms'],
  ['timeouts 150 ms — 300 ms', 'timeouts 150ms 300ms'],
  ['timeouts 150 to 300 milliseconds', 'timeouts 150ms 300ms'],
  ['timeouts 150ms to 300ms', 'timeouts 150ms 300ms'],
  ['timeouts 150..300 MS', 'timeouts 150ms 300ms'],
  ['timeouts：150～300 ms', 'timeouts 150ms 300ms'],
  ['timeouts [150, 300] ms # as in the paper', 'timeouts 150ms 300ms'],
  ['timeouts 0.5-1.5 s', 'timeouts 500ms 1500ms'],
  ['cut S1-S2', 'cut S1 S2'],
  ['heal S1--S2', 'heal S1 S2'],
  ['servers a b a-b\nheal a-b', 'servers a b a-b\nheal 3'],
  ['write x := 1', 'write x = 1'],
])('%j is read as %j', (text, plain) => {
  expect(parse(text)).toEqual(parse(plain));
});

test('the colon of := stays in a key that it touches, with a warning', () => {
  expect(parse('write x:=1')).toMatchObject({
    statements: [{ key: 'x:' }],
    warnings: [expect.stringContaining('the colon is part of "x:"')],
  });
});
