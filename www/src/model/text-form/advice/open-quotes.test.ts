import { expect, test } from 'vitest';
import { figureWarnings } from '../../../publish/markdown/warnings.js';
import { parse } from '../parser/parse.js';

const warningsOf = (line: string) => figureWarnings({ source: `elect S1\n${line}` }, { runs: false });

test.for([
  ['write x = "abc', '"abc', 'closing'],
  ['write x="abc # a note', '"abc', 'closing'],
  ['write x = “abc', '“abc', 'closing'],
  ['write x = 「abc', '「abc', 'closing'],
  [`write x = 'abc"`, `'abc"`, 'closing'],
  ['write x = abc"', 'abc"', 'opening'],
  ['read "x', '"x', 'closing'],
  ['append "SET 5', '"SET', 'closing'],
  ['write x = 1 as "bob', '"bob', 'closing'],
  ['button "Write": write x = "abc', '"abc', 'closing'],
] as const)('%s has a warning', async ([line, word, missing]) => {
  await expect(warningsOf(line)).resolves.toEqual([
    `line 2: the quotation mark in ${word} is read as part of the word; add the ${missing} one, or remove it`,
  ]);
});

test.for([
  'write x = "a b"',
  `write x = "'tis"`,
  `write x = '"abc'`,
  "write x = it's",
  "write x = users'",
  'write x = 27"',
  'write x = 1 # "a note',
  '# "a note',
  '// "a note',
  '> "A caption.',
  'title "A title',
  'button "Write": write x = "a; b"',
])('%s has none', async (line) => {
  await expect(warningsOf(line)).resolves.toEqual([]);
});

test('the value keeps its quotation mark', () => {
  expect(parse('write x = "abc').statements).toMatchObject([{ key: 'x', value: '"abc' }]);
});
