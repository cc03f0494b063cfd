// Grades JavaScript with a limit on its memory, and makes a report even if the code ends its thread.
//
// The worker thread has a process of its own, because V8 aborts the whole process if one large allocation passes a thread's limit.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { text as readAll } from 'node:stream/consumers';
import { run } from './grade-run.mjs';

/** @import { ChildProcess } from 'node:child_process' */
/** @import { Readable } from 'node:stream' */
/** @import { Failure, Progress, Report, Stage, TestInfo } from '../../../www/src/grader.js' */
/** @import { Job, Update } from './grade-run.mjs' */

/** @typedef {keyof typeof WORDINGS} Code */
/** @typedef {{ code: Code } | { error: string }} End Why the thread has ended. An `error` is not the learner's. */
/** @typedef {Update | { stream: 'stdout' | 'stderr', text: string }} Line */

// docs/course/build.md states these.
export const MAX_HEAP_MB = 512;
export const MAX_PROCESS_MB = 1_024;
/** The pipe on which the thread writes each `Line` as JSON. */
export const UPDATES_FD = 3;

/** How V8 and the operating system end a process that has no memory left. */
const OUT_OF_MEMORY = /SIG(ABRT|KILL|TRAP|ILL)|out of memory|invalid size/;

const WORDINGS = {
  memoryTooLarge: {
    text: {
      en: `Your code ran out of memory. It may use up to ${MAX_HEAP_MB} MB of heap, and ${MAX_PROCESS_MB} MB in all.`,
      zh: `你的代码耗尽了内存。堆内存上限为 ${MAX_HEAP_MB} MB，总内存上限为 ${MAX_PROCESS_MB} MB。`,
    },
    hint: {
      en: 'Look for a loop that keeps allocating, or a length that is far too large.',
      zh: '检查是否有不断分配内存的循环，或者过大的长度。',
    },
  },
  processExit: {
    text: { en: 'Your code called process.exit().', zh: '你的代码调用了 process.exit()。' },
    hint: {
      en: 'Throw an exception instead. The report then names its line.',
      zh: '请改为抛出异常，这样报告会给出对应的行号。',
    },
  },
};

/**
 * Does what `run` does, up to the end of the thread. Where no process or thread may be started, it runs here without a limit.
 *
 * @type {(job: Job, onUpdate: (update: Update) => void) => Promise<End | void>}
 */
export async function runLimited(job, onUpdate) {
  const child = await startWorker();
  if (!child) return run(job, onUpdate);
  /** @type {End | undefined} */
  let end;
  child.once('message', (message) => {
    end = /** @type {End} */ (message);
    child.kill('SIGKILL');
  });
  // If the job cannot be sent, the process has ended, and its error output says why.
  child.send(job, () => {});
  const [[status, signal], errors] = await Promise.all([
    once(child, 'close'),
    readAll(/** @type {Readable} */ (child.stderr)),
    readLines(/** @type {Readable} */ (child.stdio[UPDATES_FD]), (line) =>
      'stream' in line ? process[line.stream].write(line.text) : onUpdate(line),
    ),
  ]);
  const error = `its process ended with ${signal ?? `the code ${status}`}\n${errors}`.trim();
  return end ?? (OUT_OF_MEMORY.test(error) ? { code: 'memoryTooLarge' } : { error });
}

/** @returns {Promise<ChildProcess | undefined>} Nothing if Node's permissions or the system refuse it. */
async function startWorker() {
  if (process.permission && !process.permission.has('worker')) return;
  try {
    const child = fork(new URL('./grade-worker.mjs', import.meta.url), {
      stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'ipc'],
      // Otherwise glibc reserves 64 MB of address space for each of Node's threads, which counts against `ulimit -v`.
      env: { ...process.env, MALLOC_ARENA_MAX: '1' },
    });
    await once(child, 'spawn');
    return child;
  } catch {
    return;
  }
}

/**
 * A last line that was cut short is left out.
 *
 * @type {(stream: Readable, onLine: (line: Line) => void) => Promise<void>}
 */
async function readLines(stream, onLine) {
  let rest = '';
  for await (const chunk of stream.setEncoding('utf8')) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine(JSON.parse(line));
  }
}

/**
 * The report of a thread that ended before it made one. Only its last progress is known, so the failure has no run to replay.
 *
 * @param {Code} code
 * @param {{ stage: Stage, seed: number, tests: TestInfo[], progress: Progress | undefined }} grading
 * @returns {Report}
 */
export function reportWithoutRun(code, { stage, seed, tests, progress }) {
  const { test = 'run', done = -1, trials = 0 } = progress ?? {};
  const trial = { test, stage, servers: 0, seed: test === 'random' ? (seed + trials) >>> 0 : 1, actions: [], endMs: 0 };
  const place = { line: null, callers: [], call: null, server: null, handler: null };
  return {
    passed: false,
    tests: tests.map(({ id }, i) => ({ id, status: i < done ? 'passed' : i === done ? 'failed' : 'skipped' })),
    trials,
    failure: { code, values: {}, ...WORDINGS[code], ...place, trial, step: 0, hash: '' },
    notes: [],
    incomplete: [],
  };
}

/** @type {(failure: Failure) => boolean} */
export const hasRun = ({ hash }) => hash !== '';
