// The command `grade`.

import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { CommandError } from '../../../bin/command.mjs';
import { decode, integer, readBytes, UsageError } from '../../../bin/input.mjs';
import { statusLine } from '../../../bin/status-line.mjs';
import { hasRun, reportWithoutRun, runLimited } from './grade-limited.mjs';
import { GRADER, run as runHere } from './grade-run.mjs';
import { describeFailure, describeIncomplete, describeNotes, describePass } from './grade-text.mjs';

/** @import { Progress, Source, Stage, TestInfo } from '../../../www/src/grader.js' */
/** @import { Values } from '../../../bin/command.mjs' */
/** @import { Update } from './grade-run.mjs' */
/** @typedef {typeof import('../../../www/src/grader.js')} Grader */

export const operand = { kind: 'file' };

export const options = {
  stage: { value: 'N', help: 'What to test: 1 election, 2 replication, 3 persistence, 4 snapshots' },
  trials: { value: 'N', help: 'The number of trials with random faults (default: 1000)' },
  seed: { value: 'N', help: 'The seed of the first of those trials (default: 1)' },
  strict: { help: 'Fail at the first note, which is a safe departure from the paper' },
  json: { help: 'Print the report as JSON' },
};

export const help = {
  usage: 'FILE --stage N [--trials N] [--seed N] [--strict] [--json]',
  description: `Tests your own Raft node. It exits with 0 on a pass, 1 on a failure and 2 on wrong arguments.
A failure is written to a new file in raft-failures/, which the site's Build page opens.
FILE is JavaScript, which runs with your own rights, or a .wasm file. "-" is the standard input.`,
  example: 'my-raft.js --stage 1',
};

/** No test has run: the exit code is 2, since 1 means that a test failed. */
export class GradeError extends CommandError {
  /** @override */
  exitCode = 2;
}

const FAILURES = 'raft-failures';
const MAX_SEED = 2 ** 32 - 1;
const WASM_MAGIC = Buffer.from('\0asm');

/**
 * Tests a file, sets the exit code, and returns the report as text or JSON.
 *
 * @param {string} file
 * @param {Values<typeof options>} values
 * @returns {Promise<string>}
 */
export async function run(file, values) {
  if (values.stage === undefined) throw new UsageError('grade needs --stage, from 1 to 4');
  const stage = /** @type {Stage} */ (integer('stage', values.stage, 1, 4));
  const trials = integer('trials', values.trials ?? '1000', 0, MAX_SEED);
  const seed = integer('seed', values.seed ?? '1', 0, MAX_SEED);
  const name = file === '-' ? 'stdin' : file;
  const grader = await loadGrader();
  const source = await readSource(file, name);

  const tests = grader.testsOf(stage);
  const status = statusLine();
  const job = { source, options: { stage, trials, seed, strict: values.strict ?? false }, needsLogs: !values.json };
  /** @type {Update} */
  const latest = {};
  /** @type {(update: Update) => void} */
  const onUpdate = (update) => {
    Object.assign(latest, update);
    if (update.progress) status(describeProgress(update.progress, tests, trials));
  };
  // A module has its own limits, and a debugger is attached to this thread.
  const end =
    typeof source === 'string' && !isDebugged() ? await runLimited(job, onUpdate) : await runHere(job, onUpdate);
  status('');
  let { report, progress, logs = [] } = latest;
  if (!report) {
    if (!end || 'error' in end) throw new GradeError(`the grader could not run: ${end?.error}`);
    report = reportWithoutRun(end.code, { stage, seed, tests, progress });
  }

  const { failure } = report;
  // A file that is no module has no run, and may be of any size.
  const hasFile =
    failure && hasRun(failure) && (typeof source === 'string' || failure.call !== null || failure.step > 0);
  const saved = !hasFile ? null : save(`${parse(name).name}-stage${stage}`, grader.failureFile(source, failure));
  process.exitCode = failure ? 1 : 0;
  if (values.json) return JSON.stringify({ file, stage, seed, ...report, failureFile: saved }, null, 2);
  const verdict = failure
    ? describeFailure(grader, { name, source, report, failure, logs, saved })
    : describePass(stage, report);
  return [verdict, ...describeIncomplete(tests, report), ...describeNotes(name, report)].join('\n\n');
}

/** @type {() => boolean} */
const isDebugged = () => process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;

/** @type {(file: string, name: string) => Promise<Source>} */
async function readSource(file, name) {
  if (/\.[mc]?ts$/i.test(file)) throw new GradeError(`${name} is TypeScript: compile it, and grade the .js file`);
  if (/\.(rs|go)$/i.test(file))
    throw new GradeError(`${name} must be compiled: build it as its README says, and grade the .wasm file`);
  if (/\.json$/i.test(file))
    throw new GradeError(`${name} is not JavaScript. To replay a failure file, choose Open on the site's Build page`);
  try {
    const bytes = await readBytes(file);
    if (/\.wasm$/i.test(file) || WASM_MAGIC.equals(bytes.subarray(0, WASM_MAGIC.length))) return bytes;
    return await decode(bytes);
  } catch (error) {
    throw unreadable(name, error);
  }
}

/** @type {(name: string, error: unknown) => GradeError} */
function unreadable(name, error) {
  const { code = '', message } = /** @type {NodeJS.ErrnoException} */ (error);
  /** @type {Record<string, string>} */
  const reasons = {
    ENOENT: 'there is no such file',
    EISDIR: 'it is a folder',
  };
  return new GradeError(`cannot read ${name}: ${reasons[code] ?? message}`);
}

/** @returns {Promise<Grader>} */
function loadGrader() {
  if (!existsSync(GRADER)) throw new GradeError('this package has not been built: run `npm run build` in its folder');
  return import(GRADER.href);
}

/** @type {(progress: Progress, tests: TestInfo[], allTrials: number) => string} */
function describeProgress({ done, total, trials, isShrinking }, tests, allTrials) {
  if (isShrinking) return 'A trial failed. Reducing it to a few actions...';
  const test = tests[done];
  const what = test?.group === 'random' ? `random faults, ${trials} of ${allTrials} trials` : test?.title.en;
  return `Test ${done + 1} of ${total}: ${what}`;
}

/**
 * Writes a new file, unless one holds the same failure. Returns its path, or `null` after a warning.
 *
 * @param {string} stem
 * @param {object} failure
 * @returns {string | null}
 */
function save(stem, failure) {
  const text = `${JSON.stringify(failure)}\n`;
  try {
    mkdirSync(FAILURES, { recursive: true });
    for (let number = 1; ; number++) {
      const path = join(FAILURES, `${stem}-${number}.json`);
      if (create(path, text) || holds(path, text)) return path;
    }
  } catch (error) {
    console.error(`raft-playground: the failure file was not written: ${/** @type {Error} */ (error).message}`);
    return null;
  }
}

/**
 * Returns `false` if the path is taken.
 *
 * @type {(path: string, text: string) => boolean}
 */
function create(path, text) {
  try {
    writeFileSync(path, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST') return false;
    throw error;
  }
}

/** @type {(path: string, text: string) => boolean} */
const holds = (path, text) =>
  statSync(path, { throwIfNoEntry: false })?.isFile() === true && readFileSync(path, 'utf8') === text;
