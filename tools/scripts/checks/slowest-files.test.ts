import { expect, test } from 'vitest';
import { slowestFiles } from './slowest-files.mjs';

const slowestIn = (lines: string[]) => slowestFiles(lines.join('\n')).map((line) => line.trim());

test("Vitest's five slowest files are named, whether they passed or failed", () => {
  const output = [
    ...[1, 2, 3, 4].map((n) => ` ✓ |unit| src/${n}.test.ts (1 test) ${n}000ms`),
    ' ❯ |e2e| e2e/a.spec.ts (12 tests | 1 failed | 3 skipped) 75000ms',
    '     ✓ a slow test of b.ts  99000ms',
    ' ↓ |unit| src/skipped.test.ts (2 tests | 2 skipped)',
    ' ✓ |unit| ../tools/scripts/b.test.ts (2 tests) 2500ms',
  ];
  expect(slowestIn(output)).toEqual([
    '1 min 15 s  e2e/a.spec.ts',
    '4.0 s  src/4.test.ts',
    '3.0 s  src/3.test.ts',
    '2.5 s  ../tools/scripts/b.test.ts',
    '2.0 s  src/2.test.ts',
  ]);
});

test("nextest's times are added up for each module", () => {
  const output = [
    '        PASS [   1.250s] (  1/400) raft-sim::all bugs::disk::lies',
    '        PASS [   2.000s] raft-core::load converges',
    '        FAIL [   1.250s] (  3/400) raft-sim::all bugs::disk::forgets',
  ];
  expect(slowestIn(output)).toEqual(['2.5 s  raft-sim::all bugs::disk', '2.0 s  raft-core::load']);
});

test('an output without times names nothing', () => {
  expect(slowestIn(['test chaos::recovers ... ok', 'test result: ok. 1 passed; 0 failed'])).toEqual([]);
});
