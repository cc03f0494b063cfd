import { describe, test } from 'vitest';

const STRIDE = 5;

type Define<Args extends unknown[]> = (name: string, run: (...args: Args) => void | Promise<void>) => void;

/** Like `test.each`, but `npm test` runs only a sample. The other cases get the tag `full`. */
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

/** The same for `describe.each`. */
export function describeSample<Case>(cases: readonly Case[]): (name: string, define: (one: Case) => void) => void {
  const sample = sampledIndexes(cases);
  return (name, define) => {
    for (const [index, one] of cases.entries())
      describe.each([one])(name, { tags: sample.includes(index) ? [] : ['full'] }, () => define(one));
  };
}

/**
 * The first case and every fifth after it. In a cross product, such as sizes × seeds, a stride can meet the same size every time.
 * Its sample is the diagonal, which has every value of each dimension.
 */
export function sampledIndexes(cases: readonly unknown[]): number[] {
  const rows = cases.map((one): unknown[] => (typeof one === 'object' && one ? Object.values(one) : [one]));
  const dimensions = (rows[0] ?? []).map((_, column) => [...new Set(rows.map((row) => row[column]))]);
  const sizes = dimensions.map(({ length }) => length).filter((size) => size > 1);
  const isCrossProduct = sizes.length > 1 && sizes.reduce((a, b) => a * b) === rows.length;
  if (!isCrossProduct) return [...rows.keys()].filter((index) => index % STRIDE === 0);
  return Array.from({ length: Math.max(...sizes) }, (_, i) =>
    rows.findIndex((row) => dimensions.every((values, column) => row[column] === values[i % values.length])),
  );
}
