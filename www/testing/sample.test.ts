import { expect, test } from 'vitest';
import { sampledIndexes } from './sample.js';

const range = (length: number) => [...Array(length).keys()];

test('the sample of a list is every tenth case', () => {
  const rows = [(i: number) => i, (i: number) => [i], (i: number) => [i, 'same'], (i: number) => [i, i % 2]];
  for (const row of rows) expect(sampledIndexes(range(22).map<unknown>(row))).toEqual([0, 10, 20]);
});

test.for([
  [4, 5],
  [5, 4],
  [5, 2],
  [5, 5],
  [2, 10, 3],
])('the sample of a cross product has every value of each dimension (%#)', (sizes) => {
  const table = sizes.reduce<number[][]>(
    (rows, size) => rows.flatMap((row) => range(size).map((i) => [...row, i])),
    [[]],
  );
  const sample = sampledIndexes(table).map((index) => table[index]);
  expect(sizes.map((_, column) => new Set(sample.map((row) => row?.[column])).size)).toEqual(sizes);
  expect(sample).toHaveLength(Math.max(...sizes));
});

test('the sample of a list has every value of a named dimension', () => {
  const cases = [1, 1, 2, 2, 3, 3, 4].map((stage, id) => ({ id, stage }));
  expect(sampledIndexes(cases, 'stage')).toEqual([0, 2, 4, 6]);
});
