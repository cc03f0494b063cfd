// Where a group of tests spends its time, read from its runner's output.

import { duration } from '../build/step.mjs';

const COUNT = 5;

/** Vitest's line for a finished file, as in ` ✓ |unit| a.test.ts (12 tests | 3 skipped) 5ms`. */
const VITEST_FILE = /^ *[✓❯] .*?(\S+\.ts) \(\d+ tests?[^)]*\) (\d+)ms/gm;
/** Nextest's line for a test, as in `PASS [ 1.250s] (3/9) raft-sim::all chaos::recovers`. Cargo's own runner prints no times. */
const NEXTEST_TEST = /^ *(?:PASS|FAIL) \[ *([\d.]+)s\] (?:\(.*?\) )?(\S+(?: \S+(?=::))?)/gm;

/**
 * One line for each of the slowest files, slowest first. A Rust module counts as a file.
 *
 * @param {string} output
 * @returns {string[]}
 */
export function slowestFiles(output) {
  /** @type {Map<string, number>} */
  const times = new Map();
  for (const [, file = '', ms] of output.matchAll(VITEST_FILE)) times.set(file, Number(ms));
  for (const [, seconds, module = ''] of output.matchAll(NEXTEST_TEST))
    times.set(module, (times.get(module) ?? 0) + 1000 * Number(seconds));
  return [...times]
    .sort(([, a], [, b]) => b - a)
    .slice(0, COUNT)
    .map(([file, ms]) => `${duration(ms).padStart(13)}  ${file}`);
}
