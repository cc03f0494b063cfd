// Finds the first failure of a test. It need not end the test: `Fatal` ends only the goroutine that calls it.

import { existsSync, readFileSync } from 'node:fs';

/**
 * @typedef {object} FirstFailure
 * @property {number} time In simulated microseconds.
 * @property {string} log What the test had logged by then. Go prints that only when the test ends.
 */

const PRINT_TIME = /^\[ *(\d+\.\d{6}) s\] /gm;
/** The tester's own `Fatalf`, since 2025, prints the message and then its callers. */
const TESTER_FATAL = /^Fatal: (.*?)\n {8}\S[^\n]*test\.go:\d+$/ms;

/** @type {(output: string) => string} */
export const withoutTimes = (output) => output.replace(PRINT_TIME, '');

/**
 * Reads the file RAFT_FAILURE, which a patch in course/go-test/cli/runtime/patches.json writes.
 *
 * @type {(file: string) => FirstFailure | undefined}
 */
export function readFirstFailure(file) {
  const [, time, log = ''] = /^(\d+)\n(.*)/s.exec(existsSync(file) ? readFileSync(file, 'utf8') : '') ?? [];
  return time === undefined ? undefined : { time: Number(time), log };
}

/**
 * All lines of the message of the tester's `Fatalf`, of `t.Fatalf`, or of `log.Fatalf`.
 *
 * @param {string} output With its times.
 * @param {FirstFailure | undefined} first
 * @returns {string}
 */
export function failureMessage(output, first) {
  const prints = [...output.matchAll(PRINT_TIME)];
  if (!first) return withoutTimes(output.slice(prints.at(-1)?.index)).replace(/^([\d/]{10} )?\d\d:\d\d:[\d.]+ /, '');
  const later = prints.find(([, seconds]) => Math.round(Number(seconds) * 1e6) > first.time);
  const before = withoutTimes(output.slice(0, later?.index));
  const fatal = before.includes('Fatal: ') ? before.slice(before.lastIndexOf('Fatal: ')) : '';
  const logged = first.log
    .split(/^ {4}(?=\S+\.go:\d+: )/m)
    .at(-1)
    ?.replace(/^ {8}/gm, '');
  return TESTER_FATAL.exec(fatal)?.[1] || logged || /^Fatal: (.*)/.exec(fatal)?.[1] || '';
}
