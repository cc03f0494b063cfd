// One line for each step, one sentence for each missing prerequisite.

import { currentProgress, Progress } from './progress.mjs';
import { CommandFailed } from './run.mjs';

/** Something that only the user can provide; the message says what to do. */
export class Missing extends Error {}

const terminal = process.stdout.isTTY;

/** A log has no status line, so a step that takes longer than this says that it has begun. */
const LONG_STEP_MS = 3000;
/** How often a step says how far it has come. */
const PROGRESS_MS = 45_000;

/** Prints a text in place of the status line. @param {string} text */
export const print = (text) => process.stdout.write(terminal ? `\r\x1b[K${text}` : text);

/** The steps that are being done. */
const open = new Set();

/**
 * @typedef {object} StepTime
 * @property {string} name
 * @property {number} startMs Since the process began.
 * @property {number} durationMs
 * @property {boolean} hasFailed
 */

/** The steps that have ended. @type {StepTime[]} */
export const stepTimes = [];

/** Prints a line about what is done, and on a terminal, below it, what is being done. */
function show(line) {
  const done = line === undefined ? '' : `${line}\n`;
  const doing = open.size > 0 ? `  ${[...open].join(', ')} …` : '';
  print(terminal ? done + doing : done);
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * Names the steps that a signal interrupts, and then lets it end the process.
 *
 * @param {NodeJS.Signals} signal
 */
function reportInterruption(signal) {
  const names = [...open];
  open.clear();
  for (const name of names) show(`✗ ${name}: interrupted by ${signal}; the next command repeats it`);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** "0.4 s", "12 s", "3 min 20 s". */
export function duration(ms) {
  const seconds = ms / 1000;
  if (seconds < 9.95) return `${seconds.toFixed(1)} s`;
  const whole = Math.round(seconds);
  return whole < 60 ? `${whole} s` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

/**
 * Does one piece of work and prints one line about it.
 *
 * @template T
 * @param {string} name
 * @param {(note: (text: string) => void) => T | Promise<T>} work
 *   Calls `note` with what is worth knowing: "ready", "built".
 * @returns {Promise<T>}
 */
export async function step(name, work) {
  const start = performance.now();
  let text = 'done';
  if (open.size === 0) for (const signal of SIGNALS) process.prependListener(signal, reportInterruption);
  open.add(name);
  show();
  const notice = terminal ? undefined : setTimeout(() => show(`… ${name}: started`), LONG_STEP_MS).unref();
  const progress = new Progress();
  const report = () => show(`… ${name}: ${progress.describe()} (${duration(performance.now() - start)})`);
  const reports = setInterval(report, PROGRESS_MS).unref();
  const close = (mark) => {
    clearTimeout(notice);
    clearInterval(reports);
    open.delete(name);
    if (open.size === 0) for (const signal of SIGNALS) process.off(signal, reportInterruption);
    const durationMs = performance.now() - start;
    stepTimes.push({ name, startMs: start, durationMs, hasFailed: mark === '✗' });
    show(`${mark} ${name}: ${text} (${duration(durationMs)})`);
  };
  try {
    const result = await currentProgress.run(progress, work, (note) => {
      text = note;
    });
    close('✓');
    return result;
  } catch (error) {
    text = 'failed';
    close('✗');
    throw error;
  }
}

/** Does several things at the same time. When one of them fails, the others are still brought to their end. */
export async function together(...works) {
  const results = await Promise.allSettled(works.map((work) => work()));
  const failure = results.find((result) => result.status === 'rejected');
  if (failure) throw failure.reason;
}

/** Everything that is known about a failure, as text. */
export function explanation(error) {
  if (error instanceof Missing) return error.cause ? `${explanation(error.cause)}\n${error.message}` : error.message;
  if (error instanceof CommandFailed) return `${error.output.trimEnd()}\n${error.message}`.trimStart();
  return error instanceof Error ? error.stack : String(error);
}

/** Runs a script's body; a failure is explained and ends the process with code 1. */
export async function main(body) {
  try {
    await body();
  } catch (error) {
    console.error(explanation(error));
    process.exit(1);
  }
}
