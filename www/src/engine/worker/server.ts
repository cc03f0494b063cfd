// Runs tasks concurrently, a time slice of each in turn, so that it can report progress and receive cancellations.

import { failureOf, isErrorShape, RaftError } from '../error.js';
import type { Failure, Reply, Request, TaskName } from './protocol.js';
import { begin } from './tasks.js';

/** Yields to the event loop. */
export type Pause = () => Promise<void>;

interface Running {
  task: TaskName;
  work: Generator<unknown, unknown>;
}

export class Server {
  readonly #send: (reply: Reply) => void;
  readonly #pause: Pause;
  readonly #sliceMs: number;
  readonly #running = new Map<number, Running>();
  #module: WebAssembly.Module | undefined;
  #busy = false;
  #sliceEnds = 0;

  constructor(send: (reply: Reply) => void, options: { pause: Pause; sliceMs: number }) {
    this.#send = send;
    this.#pause = options.pause;
    this.#sliceMs = options.sliceMs;
  }

  receive(request: Request): void {
    switch (request.type) {
      case 'open':
        this.#module = request.module;
        this.#send({ type: 'opened' });
        return;
      case 'cancel':
        this.#running.delete(request.id);
        return;
      case 'start': {
        const { id, task, args } = request;
        // Nothing runs before its first turn, so that what goes wrong at the start is reported like anything else.
        this.#running.set(id, { task, work: this.#work(task, args) });
        if (!this.#busy) void this.#takeTurns();
      }
    }
  }

  *#work(task: TaskName, args: unknown): Generator<unknown, unknown> {
    if (!this.#module) throw new Error('the workshop was not opened');
    // Which arguments a task needs is settled by the types of the request.
    return yield* begin(task, this.#module, args as never, () => performance.now() < this.#sliceEnds);
  }

  async #takeTurns(): Promise<void> {
    this.#busy = true;
    while (this.#running.size > 0) {
      for (const [id, running] of [...this.#running]) {
        // A `cancel` can arrive during the pause.
        await this.#pause();
        if (this.#running.get(id) === running) this.#slice(id, running);
      }
    }
    this.#busy = false;
  }

  #slice(id: number, { task, work }: Running): void {
    this.#sliceEnds = performance.now() + this.#sliceMs;
    try {
      const { done, value } = work.next();
      if (!done) {
        if (value !== undefined) this.#send({ type: 'progress', id, progress: value });
        return;
      }
      this.#send({ type: 'done', id, result: value });
    } catch (error) {
      this.#send({ type: 'failed', id, error: failure(task, error) });
    }
    this.#running.delete(id);
  }
}

/** Anything but a `RaftError` or the error shape of the Rust side is a bug of ours. */
function failure(task: TaskName, error: unknown): Failure {
  if (isErrorShape(error) || error instanceof RaftError) return failureOf(error);
  const trap = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const message = `the workshop has failed at “${task}”, which is a bug in raft-playground (${trap})`;
  return { code: 'panic', message, details: { task, trap } };
}
