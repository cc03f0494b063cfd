// Runs the compiled tests. A process runs one test with one seed, so the checks see one cluster.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runChild } from './children.mjs';
import { GoTestError } from './errors.mjs';
import { readFirstFailure, withoutTimes } from './failure.mjs';
import { readOutcome } from './outcome.mjs';

/** @import { Exit } from './children.mjs' */
/** @import { Outcome } from './outcome.mjs' */
/** @typedef {Outcome & { test: string, seed: number, traceFile: string, outputFile: string }} Run */

/** The user's settings of Go's runtime must not change a run. */
const ENVIRONMENT = {
  GOGC: 'off',
  GOMEMLIMIT: 'off',
  GODEBUG: '',
  GOTRACEBACK: 'single',
  TZ: 'UTC',
  VIS_ENABLE: 'never',
  VIS_FILE: '',
};

/**
 * @param {{ binary: string, test: string, subtests?: string[] | undefined, seed: number, folder: string, env?: NodeJS.ProcessEnv }} job
 * @returns {Promise<Run>} Its files are in a subfolder of `folder`.
 */
export async function runSeed({ binary, test, subtests, seed, folder, env }) {
  const own = join(folder, `${test}-${seed}`);
  const traceFile = join(own, 'trace.jsonl');
  const failureFile = join(own, 'failure');
  rmSync(failureFile, { force: true });
  const exit = await runBinary(binary, ['-test.paniconexit0', `-test.run=${patternFor(`^${test}`, subtests)}`], own, {
    RAFT_SEED: String(seed),
    RAFT_TRACE: traceFile,
    RAFT_FAILURE: failureFile,
    ...env,
  });
  return { test, seed, ...readOutcome(exit, readFirstFailure(failureFile)), traceFile, outputFile: exit.outputFile };
}

/**
 * Selects tests as `go test -run` does. For each test, `subtests` has the rest of each alternative that matched it,
 * such as "/sub" or "". It is empty if the pattern names no subtest.
 *
 * @param {string} binary
 * @param {string} folder
 * @param {string} [pattern]
 * @returns {Promise<{ tests: string[], subtests: Map<string, string[]> }>}
 */
export async function selectTests(binary, folder, pattern = '') {
  const alternatives = splitPattern(pattern);
  /** @type {Map<string, string[]>} */
  const subtests = new Map();
  const hasSubtests = alternatives.some((levels) => levels.length > 1);
  for (const [top = '', ...levels] of hasSubtests ? alternatives : []) {
    // Only Go can tell whether a level is a valid regular expression.
    for (const level of levels) await listTests(binary, folder, level);
    for (const test of await listTests(binary, folder, top))
      subtests.set(test, [...(subtests.get(test) ?? []), ['', ...levels].join('/')]);
  }
  const tests = hasSubtests ? [...subtests.keys()] : await listTests(binary, folder, pattern);
  if (tests.length > 0) return { tests, subtests };
  const all = await listTests(binary, folder, '');
  if (all.length === 0) throw new GoTestError("the lab has no tests. Restore them from the course's repository");
  throw new GoTestError(`no test matches "${pattern}". The tests are ${all.join(', ')}`);
}

/**
 * The pattern for one test and its selected subtests.
 *
 * @type {(test: string, subtests?: string[]) => string}
 */
export const patternFor = (test, subtests = ['']) => subtests.map((rest) => `${test}$${rest}`).join('|');

/**
 * Splits at each `|` into alternatives, and at each `/` into levels, except within brackets or parentheses.
 *
 * @type {(pattern: string) => string[][]}
 */
function splitPattern(pattern) {
  const alternatives = [];
  let levels = [''];
  let depth = 0;
  for (const token of pattern.match(/\\.|\[(?:\\.|[^\]])*\]|./gs) ?? []) {
    if (token === '(') depth += 1;
    if (token === ')') depth -= 1;
    if (depth === 0 && token === '|') {
      alternatives.push(levels);
      levels = [''];
    } else if (depth === 0 && token === '/') levels.push('');
    else levels[levels.length - 1] += token;
  }
  return [...alternatives, levels];
}

/** @type {(binary: string, folder: string, pattern: string) => Promise<string[]>} */
async function listTests(binary, folder, pattern) {
  if (!existsSync(binary)) return [];
  const exit = await runBinary(binary, [`-test.list=${pattern || '.'}`], folder);
  const output = withoutTimes(readFileSync(exit.outputFile, 'utf8'));
  const invalid = /^testing: invalid regexp.*error parsing regexp: (.*)/m.exec(output);
  if (invalid) throw new GoTestError(`--run needs a regular expression: ${invalid[1]}`);
  if (exit.code !== 0) {
    const { message, stacks } = readOutcome(exit);
    throw new GoTestError(
      `the lab fails before any test starts. Check its init functions.\n\n${message}\n${stacks}`.trim(),
    );
  }
  return output.match(/^Test[\p{L}\p{N}_]*$/gmu) ?? [];
}

/** @type {(binary: string, args: string[], folder: string, env?: NodeJS.ProcessEnv) => Promise<Exit>} */
function runBinary(binary, args, folder, env) {
  // Some labs write log files, which must not land in the lab.
  const cwd = join(folder, 'src/raft');
  mkdirSync(cwd, { recursive: true });
  return runChild(binary, args, { folder, cwd, env: { ...ENVIRONMENT, ...env } });
}
