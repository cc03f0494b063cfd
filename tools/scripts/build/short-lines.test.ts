import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { expect, test } from 'vitest';
import { wrapLines } from './short-lines.mjs';

const CODE = 'let a=[1,2,3],b="x,y;{z,x,y;{z",c=/,;{/;function f(){return`p,q;\nr,s;{`+a}let d=1;a=[f(),b,c.source,d];';
const run = (code: string): unknown => new Function(`${code}\nreturn a`)();

test.for([1, 7, 16, 30])('lines of %i columns keep the meaning of the code, and each mapped position', (maxColumns) => {
  const original = CODE.split('\n');
  const identity = original.map((line, row) =>
    [...line].map((_, column): SourceMapSegment => [column, 0, row, column]),
  );
  const { code, mappings } = wrapLines(CODE, encode(identity), maxColumns);
  const lines = code.split('\n');
  expect(run(code)).toEqual(run(CODE));
  // The string cannot be broken.
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(Math.max(maxColumns, 18));
  const mapped = decode(mappings).map((segments) => {
    const characters: unknown[] = [];
    for (const [column, , row = 0, from = 0] of segments) characters[column] = original[row]?.[from];
    return characters.join('');
  });
  expect(mapped).toEqual(lines);
});
