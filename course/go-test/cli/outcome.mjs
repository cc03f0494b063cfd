// Tells from a run's exit code and output how it ended.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { failureMessage, withoutTimes } from './failure.mjs';
import { isTestBlocked, summarizeStacks } from './stacks.mjs';

/** @import { Exit } from './children.mjs' */
/** @import { FirstFailure } from './failure.mjs' */
/**
 * @typedef {object} Outcome
 * @property {'passed' | 'failed' | 'stopped' | 'panic' | keyof typeof LIMITS} outcome
 * @property {string} message One line.
 * @property {string[]} [details] The further lines of a failure's message.
 * @property {number} [failedAt] The time of the first failure, in simulated microseconds.
 * @property {string} stacks
 * @property {string} [skipped] Why the test was skipped. As in `go test`, that is no failure.
 */

/** The limits of course/go-test/cli/runtime/limits.go. */
const LIMITS = {
  deadlock:
    'Deadlock: the test is blocked. Look for a lock that is never released, or held during an RPC or a channel send.',
  'endless-loop':
    'Endless loop: a goroutine used 3 s of CPU time without locking or blocking. If it waits for another goroutine, add a time.Sleep.',
  'endless-output': 'The test printed more than 256 MB. Look for a print in an endless loop, or print less.',
  'time-limit': 'The test did not end within 200 s of simulated time. The stacks show where it waits.',
  'cpu-limit': 'The test did not end within 120 s of CPU time. Look for a loop that retries without sleeping.',
  'memory-limit': 'The test used more than 2 GB of memory. Look for a loop that appends or starts goroutines.',
};
/** The hook ends a run with this code. */
const STOPPED = 3;
const MAX_MESSAGE_LENGTH = 300;
const MAX_DETAILS = 20;
const MAX_DETAIL_LENGTH = 1000;

/** @type {(exit: Exit, first?: FirstFailure) => Outcome} */
export function readOutcome({ code, signal, outputFile, errorFile }, first) {
  if (code === 0) {
    const skipped = skipReason(withoutTimes(readPart(outputFile, 'last', 1 << 16)));
    return { outcome: 'passed', message: '', stacks: '', ...(skipped && { skipped: shorten(skipped) }) };
  }
  if (code === STOPPED) return { outcome: 'stopped', message: '', stacks: '' };
  const crash = readPart(errorFile, 'first', 16 << 20);
  const stacks = summarizeStacks(crash);
  const limit = /** @type {keyof typeof LIMITS | undefined} */ (/^limit: (.*)/.exec(crash)?.[1]);
  // The test then waits for the client that failed.
  if (first && (limit === 'time-limit' || limit === 'deadlock' || limit === 'cpu-limit'))
    return failed(outputFile, first, 'The test failed without a message.');
  if (limit) {
    // Timers keep firing in most deadlocks, so only the time limit ends them.
    const outcome = limit === 'time-limit' && isTestBlocked(crash) ? 'deadlock' : limit;
    return { outcome, message: LIMITS[outcome], stacks };
  }
  if (crash) {
    const output = withoutTimes(readPart(outputFile, 'last', 1 << 20));
    const cause = /^panic: .*/m.exec(crash)?.[0] ?? output.match(/fatal error: .*/g)?.at(-1) ?? crash;
    return { outcome: 'panic', message: shorten(cause.replace(/ \[recovered.*\]$/, '')), stacks };
  }
  if (signal) return { outcome: 'failed', message: `The test was killed by ${signal}.`, stacks };
  return failed(outputFile, first, `The test exited with code ${code}.`);
}

/**
 * The simulated time of a run's last print, in microseconds.
 *
 * @type {(outputFile: string) => number}
 */
export const lastPrintTime = (outputFile) =>
  Number([...readPart(outputFile, 'last', 1 << 16).matchAll(/^\[ *(\d+\.\d{6}) s\] /gm)].at(-1)?.[1] ?? 0) * 1e6;

/** @type {(outputFile: string, first: FirstFailure | undefined, fallback: string) => Outcome} */
function failed(outputFile, first, fallback) {
  const text = failureMessage(readPart(outputFile, 'last', 16 << 20), first).trim() || fallback;
  const rest = text.split('\n').slice(1);
  const details = rest.slice(0, MAX_DETAILS).map(shortenInside);
  if (rest.length > MAX_DETAILS) details.push(`... (${rest.length + 1} lines in all)`);
  return {
    outcome: 'failed',
    message: shorten(text),
    stacks: '',
    ...(details.length > 0 && { details }),
    ...(first && { failedAt: first.time }),
  };
}

/**
 * Keeps the end, where two values that were appended to usually differ.
 *
 * @type {(line: string) => string}
 */
function shortenInside(line) {
  const half = MAX_DETAIL_LENGTH / 2;
  const kept = line.length > MAX_DETAIL_LENGTH ? `${line.slice(0, half)} ... ${line.slice(-half)}` : line;
  return kept.replace(/\p{Cc}/gu, ' ');
}

/** @type {(output: string) => string | undefined} */
function skipReason(output) {
  if (/testing: warning: no tests to run$/m.test(output)) return 'no subtest matches --run';
  const log = /--- SKIP: Test\S*\n((?: .*\n)*)/.exec(output)?.[1];
  if (log === undefined) return undefined;
  return log.match(/\S+\.go:\d+: .+/g)?.at(-1) ?? 'the test gave no reason';
}

/** @type {(text: string) => string} */
function shorten(text) {
  const [line = ''] = text.trim().split('\n');
  return line.slice(0, MAX_MESSAGE_LENGTH).replace(/\p{Cc}/gu, ' ') + (line.length > MAX_MESSAGE_LENGTH ? '...' : '');
}

/** @type {(path: string, part: 'first' | 'last', maxBytes: number) => string} */
function readPart(path, part, maxBytes) {
  const file = openSync(path, 'r');
  const { size } = fstatSync(file);
  const bytes = Buffer.alloc(Math.min(size, maxBytes));
  readSync(file, bytes, 0, bytes.length, part === 'first' ? 0 : size - bytes.length);
  closeSync(file);
  return bytes.toString();
}
