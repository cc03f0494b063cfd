import { expect, test } from 'vitest';
import { compile, record } from '../../../src/markdown/recorder.js';
import { suggest } from './completion.js';
import { examplesIn } from './examples.js';
import { problemsOf } from './problems.js';

test.each([...examplesIn('en'), ...examplesIn('zh')])('the example $name has no error or warning', async ({ text }) => {
  await expect(record(text)).resolves.toHaveProperty('recording');
  await expect(problemsOf(text, null, 'en')).resolves.toEqual([]);
});

test.each([
  ['  EL', ['elect']],
  ['crash ', ['Ann', '"Node 2"', 'leader', 'nowait']],
  ['show ring s', ['sequence']],
  ['rule pre', ['pre-vote']],
  ['allow crash p', ['partition']],
  ['wait until a', ['Ann']],
  ['write x = 1 n', ['nowait']],
  ['write x = n', []],
  ['read x as a', []],
  ['> crash a', []],
  ['crash Ann # a', []],
  ['rest', []],
  ['but', ['button']],
  ['button "Go on": re', ['read', 'restart', 'resume', 'remove']],
  ['button "a; b": heal; crash a', ['Ann']],
  ['button "Go": el', []],
])('"%s" is completed with %j', (line, labels) => {
  expect(suggest(line, 'servers Ann "Node 2"').options.map(({ label }) => label)).toEqual(labels);
});

test('an error in Chinese keeps its line', async () => {
  const text = '\nelcet S1';
  const problems = await problemsOf(text, await compile(text).catch((error) => error), 'zh');
  expect(problems).toEqual([{ severity: 'error', line: 2, message: expect.stringMatching(/^第 2 行：.*elect/) }]);
});
