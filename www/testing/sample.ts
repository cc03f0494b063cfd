import { describe, test } from 'vitest';

const STRIDE = 10;

type Define<Args extends unknown[]> = (name: string, run: (...args: Args) => void | Promise<void>) => void;

/** Like `test.each`, but only a sample counts as quick tests. The other cases get the tag `full`. */
export function testSample<Row extends readonly unknown[] | [unknown]>(cases: readonly Row[]): Define<[...Row]>;
export function testSample<Case>(cases: readonly Case[]): Define<[Case]>;
export function testSample(cases: readonly unknown[]): Define<unknown[]> {
  const sample = sampledIndexes(cases);
  return (name, run) => {
    for (const [index, one] of cases.entries()) {
      const tags = sample.includes(index) ? [] : ['full'];
      // Vitest would number every table of one case as 0.
      test.each([one])(name.replaceAll('%#', String(index)), { tags }, run);
    }
  };
}

/** The same for `describe.each`. The sample has a case for each value of the field `dimension`. */
export function describeSample<Case>(
  cases: readonly Case[],
  dimension?: keyof Case,
): (name: string, define: (one: Case) => void) => void {
  const sample = sampledIndexes(cases, dimension);
  return (name, define) => {
    for (const [index, one] of cases.entries())
      describe.each([one])(name, { tags: sample.includes(index) ? [] : ['full'] }, () => define(one));
  };
}

/** The sample of a table, and the first case of each value of `dimension` that it lacks. */
export function sampledIndexes<Case>(cases: readonly Case[], dimension?: keyof Case): number[] {
  const sample = strideOrDiagonal(cases);
  if (dimension === undefined) return sample;
  for (const [index, one] of cases.entries())
    if (!sample.some((i) => cases[i]?.[dimension] === one[dimension])) sample.push(index);
  return sample;
}

/**
 * The first case and every tenth after it. In a cross product, such as sizes × seeds, a stride can meet the same size every time.
 * Its sample is the diagonal, which has every value of each dimension.
 */
function strideOrDiagonal(cases: readonly unknown[]): number[] {
  const rows = cases.map((one): unknown[] => (typeof one === 'object' && one ? Object.values(one) : [one]));
  const dimensions = (rows[0] ?? []).map((_, column) => [...new Set(rows.map((row) => row[column]))]);
  const sizes = dimensions.map(({ length }) => length).filter((size) => size > 1);
  const isCrossProduct = sizes.length > 1 && sizes.reduce((a, b) => a * b) === rows.length;
  if (!isCrossProduct) return [...rows.keys()].filter((index) => index % STRIDE === 0);
  return Array.from({ length: Math.max(...sizes) }, (_, i) =>
    rows.findIndex((row) => dimensions.every((values, column) => row[column] === values[i % values.length])),
  );
}
