import { expect, test } from 'vitest';
import { parse } from './parser/parse.js';

const read = (line: string) => {
  const { statements, warnings = [] } = parse(line);
  return [...statements.flatMap((one) => ('key' in one ? [one.key, one.value] : [])), ...warnings];
};

test.each([
  ['write k = "（１；２）"', 'k', '（１；２）'],
  ['ｗｒｉｔｅ：ｋ ＝ ＂Ｚ＂', 'k', 'Ｚ', 'read as "k"'],
  ['write: k = "ａ #b."', 'k', 'ａ #b.'],
  ['append 「ＳＥＴ，５」', 'ＳＥＴ，５', ''],
  ['write k = 1.5 to S1 # a note', 'k', '1.5'],
  ['write(k = 1);', 'k', '1'],
  ['read(k)', 'k', ''],
  ['append SET   5 // a note', 'SET 5', ''],
  ['write k = http://a/#b', 'k', 'http://a/#b'],
  ['write k = 1.', 'k', '1.', 'the full stop is part of "1."'],
  ['read k as bob.', 'k', '', 'the full stop is part of "bob."'],
  ['append tag #raft', 'tag', '', '"#raft" starts a comment'],
  ['write k = v ＃２', 'k', 'v', '"#2" starts a comment'],
  ['append a,b', 'a b', '', 'read as "a b"'],
  ['append f(x)', 'f x', '', 'read as "f x"'],
  ['append f()', 'f', '', 'read as "f"'],
  ['write k = [1]', 'k', '1', 'read as "1"'],
  ['write k = ＡＢ', 'k', 'AB', 'read as "AB"'],
])('%s keeps its value, or has a warning', (line, key, value, ...warnings) => {
  expect(read(line)).toEqual([key, value, ...warnings.map((one) => expect.stringContaining(one))]);
});
