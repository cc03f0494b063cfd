// The page's side of the grader. Every promise here rejects with a `RunnerError`, or not at all.

import type { GradeOptions, Progress, Recording, Report, Source, Trial } from '../../../../course/grader/types.js';
import { RunnerError } from './error.js';
import { askWorker } from './isolated-worker.js';
import type { Request } from './protocol.js';
import { checkProgress, checkRecording, checkReport } from './replies.js';

export { RunnerError };

/** No API tells whether a debugger is open. A call takes far less than this, and a person who resumes it takes longer. */
const MIN_PAUSE_MS = 100;

/** Runs the learner's code. Requests of different types run side by side; a new one stops the last one of its type. */
export class Runner {
  readonly #workers = new Map<Request['type'], AbortController>();

  grade(
    source: Source,
    options: Omit<GradeOptions, 'onProgress'>,
    onProgress: (progress: Progress) => void = () => {},
  ): Promise<Report> {
    return this.#ask({ type: 'grade', source, options }, checkReport, (value) =>
      onProgress(checkProgress(value, 'progress')),
    );
  }

  record(source: Source, trial: Trial): Promise<Recording> {
    return this.#ask({ type: 'record', source, trial }, checkRecording);
  }

  /** Replays a trial and pauses in one call. Resolves when that call has returned, to whether a debugger paused it. */
  debug(source: string, trial: Trial, call: number): Promise<boolean> {
    return this.#ask({ type: 'debug', source, trial, call }, (callMs) => Number(callMs) >= MIN_PAUSE_MS);
  }

  /** Terminates a worker. Its request rejects with the code `stopped`. */
  stop(type: Request['type'] = 'grade'): void {
    this.#workers.get(type)?.abort();
  }

  async #ask<T>(
    request: Request,
    check: (value: unknown, path: string) => T,
    onProgress?: (value: unknown) => void,
  ): Promise<T> {
    this.stop(request.type);
    const worker = new AbortController();
    this.#workers.set(request.type, worker);
    try {
      const result = check(await askWorker(request, worker.signal, onProgress), 'result');
      // The learner's file stays in the debugger's list, with its breakpoints, for as long as its worker lives.
      if (request.type !== 'debug') worker.abort();
      return result;
    } catch (error) {
      worker.abort();
      throw error instanceof RunnerError ? error : new RunnerError('crashed', error);
    }
  }
}
