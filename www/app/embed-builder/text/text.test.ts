import { expect, test } from 'vitest';
import { compile, record } from '../../../src/publish/markdown/recorder.js';
import { nameOf } from '../file-names.js';
import { examplesIn } from './examples.js';
import { problemsOf } from './problems.js';

test.each([...examplesIn('en'), ...examplesIn('zh')])('the example $name has no error or warning', async ({ text }) => {
  await expect(record(text)).resolves.toHaveProperty('recording');
  await expect(problemsOf({ attributes: {}, script: text }, null, 'en')).resolves.toEqual([]);
});

test('an error in Chinese keeps its line', async () => {
  const text = '\nelcet S1';
  const problems = await problemsOf(
    { attributes: {}, script: text },
    await compile(text).catch((error) => error),
    'zh',
  );
  expect(problems).toEqual([
    {
      severity: 'error',
      line: 2,
      message: expect.stringMatching(/^第 2 行：.*elect/),
      text: expect.stringMatching(/^没有.*elect/),
    },
  ]);
});

test('a warning that only a run can find has its line, and one about an attribute has none', async () => {
  await expect(problemsOf({ attributes: {}, script: 'elect S1\ntimeout S1' }, null, 'en')).resolves.toMatchObject([
    { severity: 'warning', line: 2, text: expect.stringMatching(/^this timeout/) },
  ]);
  await expect(problemsOf({ attributes: { scenario: 'figure-8', allow: '' } }, null, 'en')).resolves.toMatchObject([
    { severity: 'warning', line: 0, message: expect.stringMatching(/^the figure opens/) },
  ]);
});

test.each([
  [{ id: 'vote' }, 'inline', 'vote'],
  [{}, 'inline', 'A split vote'],
  [{}, 'figure-8', 'figure-8'],
])('with %o, the files of the scenario %s are called %s', (attributes, id, name) => {
  expect(nameOf({ attributes }, { id, title: { en: 'A split vote' } })).toBe(name);
});
