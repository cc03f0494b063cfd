import { expect, test } from 'vitest';
import { parseJsonc, toPlainJson } from './json.js';

test.for([
  ['// A note.\r\n{ "a": [1, 2,], /* two\nlines */ "b": 3, // the last\n}', { a: [1, 2], b: 3 }],
  ['{ "url": "https://example.org/*,]", "quote": "\\"//", }', { url: 'https://example.org/*,]', quote: '"//' }],
  ['[1 /* 注释 🙂 */, /**/ ] // no line end', [1]],
] as const)('%j is read, and keeps its positions', ([text, value]) => {
  expect(parseJsonc(text)).toEqual(value);
  const lengths = (json: string) => json.split('\n').map(({ length }) => length);
  expect(lengths(toPlainJson(text))).toEqual(lengths(text));
});

test.for(['[1,,]', '{ "a": 1 / 2 }', '{ "a": "open }', '[1 /* open ]', '[1] /* open', '[1] /*/', '// only a comment'])(
  '%j is refused',
  (text) => {
    expect(() => parseJsonc(text)).toThrow(SyntaxError);
  },
);
