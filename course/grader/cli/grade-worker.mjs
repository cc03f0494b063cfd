// The process that `grade-limited.mjs` starts. Its worker thread runs the learner's code, and its main thread watches the memory.

import { writeSync } from 'node:fs';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { MAX_HEAP_MB, MAX_PROCESS_MB, UPDATES_FD } from './grade-limited.mjs';
import { run } from './grade-run.mjs';

/** @import { End, Line } from './grade-limited.mjs' */
/** @import { Job } from './grade-run.mjs' */

/** As deep as the stack of a main thread, so that recursion ends where it does in `grade()`. */
const STACK_MB = 1.15;
/** A thread reserves far more address space for machine code by default, which counts against `ulimit -v`. */
const CODE_MB = 32;
const WATCH_MS = 10;

if (isMainThread) process.once('message', (job) => supervise(/** @type {Job} */ (job)));
else await work(workerData);

/** @type {(job: Job) => void} */
function supervise(job) {
  /** @type {(end: End) => unknown} */
  const finish = (end) => process.send?.(end);
  // `process.exit` would wait for a built-in function that the worker is in.
  process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  const resourceLimits = { maxOldGenerationSizeMb: MAX_HEAP_MB, stackSizeMb: STACK_MB, codeRangeSizeMb: CODE_MB };
  new Worker(new URL(import.meta.url), { workerData: job, resourceLimits })
    .on('error', (/** @type {NodeJS.ErrnoException} */ error) =>
      finish(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? { code: 'memoryTooLarge' } : { error: `${error.stack}` }),
    )
    .on('exit', () => finish({ code: 'processExit' }));
  // Typed arrays are outside the heap.
  setInterval(
    () => process.memoryUsage.rss() > MAX_PROCESS_MB * 2 ** 20 && finish({ code: 'memoryTooLarge' }),
    WATCH_MS,
  );
}

/** @type {(job: Job) => Promise<void>} */
async function work(job) {
  /**
   * It is synchronous, so the last line before a crash is not lost.
   *
   * @type {(line: Line) => boolean}
   */
  const send = (line) => writeSync(UPDATES_FD, `${JSON.stringify(line)}\n`) > 0;
  // A worker's own streams would hold their text back until the grading has ended.
  for (const stream of /** @type {const} */ (['stdout', 'stderr']))
    process[stream].write = (chunk) => send({ stream, text: Buffer.from(chunk).toString() });
  await run(job, send);
  process.exit();
}
