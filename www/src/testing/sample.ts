import { describe, test } from 'vitest';

const STRIDE = 5;

type Define<Args extends unknown[]> = (name: string, run: (...args: Args) => void | Promise<void>) => void;

/** Like `test.each`, but `npm test` runs only the first case and every fifth after it. The others get the tag `full`. */
export function testSample<Row extends readonly unknown[] | [unknown]>(cases: readonly Row[]): Define<[...Row]>;
export function testSample<Case>(cases: readonly Case[]): Define<[Case]>;
export function testSample(cases: readonly unknown[]): Define<unknown[]> {
  return (name, run) => {
    for (const [index, one] of cases.entries()) {
      const tags = index % STRIDE === 0 ? [] : ['full'];
      // Vitest would number every table of one case as 0.
      test.each([one])(name.replaceAll('%#', String(index)), { tags }, run);
    }
  };
}

/** The same for `describe.each`. */
export function describeSample<Case>(cases: readonly Case[]): (name: string, define: (one: Case) => void) => void {
  return (name, define) => {
    for (const [index, one] of cases.entries())
      describe.each([one])(name, { tags: index % STRIDE === 0 ? [] : ['full'] }, () => define(one));
  };
}
