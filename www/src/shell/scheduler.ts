import { effect } from '@preact/signals-core';
import type { Scheduler } from '../store/playback/player.js';

/** Text panels that are still dirty after this much of a frame wait for the next one. */
const BUDGET_MS = 8;
/** The minimum time between two updates of a text panel, unless it is urgent or `flush` forces one. */
export const TEXT_INTERVAL_MS = 100;

/** Something that the scheduler draws. */
export interface TaskHandle {
  /** Requests a redraw. This happens automatically when a signal that the last draw read changes. */
  invalidate(): void;
  remove(): void;
}

interface Task {
  draw(): void;
  perFrame: boolean;
  /** Whether a text panel must not wait for its turn. */
  isUrgent: (() => boolean) | undefined;
  dirty: boolean;
  drawnAt: number;
  unsubscribe?: () => void;
}

/** The one animation frame loop: it advances the player, draws what moves, and then draws text while time remains. */
export class RenderScheduler implements Scheduler {
  readonly #tasks = new Set<Task>();
  readonly #callbacks = new Map<number, () => void>();
  #lastHandle = 0;
  #frame: number | undefined;
  #isDrawing = false;

  now(): number {
    return performance.now();
  }

  /** Calls back at the start of the next frame, before anything is drawn. */
  request(callback: () => void): number {
    this.#callbacks.set(++this.#lastHandle, callback);
    this.#scheduleFrame();
    return this.#lastHandle;
  }

  cancel(handle: number): void {
    this.#callbacks.delete(handle);
  }

  /** Draws with `draw` in the next frame, and whenever a signal that it read has changed. `draw` must not throw. */
  add(draw: () => void, perFrame = false, isUrgent?: () => boolean): TaskHandle {
    const task: Task = { draw, perFrame, isUrgent, dirty: false, drawnAt: Number.NEGATIVE_INFINITY };
    this.#tasks.add(task);
    this.#invalidate(task);
    return {
      invalidate: () => this.#invalidate(task),
      remove: () => {
        task.unsubscribe?.();
        this.#tasks.delete(task);
      },
    };
  }

  /** Draws everything that is dirty now, so that a click or a key is answered in the same frame. */
  flush(): void {
    if (this.#isDrawing) return;
    for (const task of this.#tasks) if (task.dirty) this.#draw(task);
  }

  #invalidate(task: Task): void {
    task.dirty = true;
    this.#scheduleFrame();
  }

  #scheduleFrame(): void {
    this.#frame ??= requestAnimationFrame(this.#onFrame);
  }

  readonly #onFrame = (): void => {
    this.#frame = undefined;
    const start = this.now();
    for (const [handle, callback] of [...this.#callbacks]) if (this.#callbacks.delete(handle)) callback();
    for (const task of this.#tasks) if (task.dirty && (task.perFrame || task.isUrgent?.())) this.#draw(task);
    const text = [...this.#tasks].filter(({ dirty, perFrame }) => dirty && !perFrame);
    // The stalest panel is drawn even in a frame that is over budget, so that none starves.
    for (const task of text.sort((a, b) => a.drawnAt - b.drawnAt)) {
      if (start - task.drawnAt < TEXT_INTERVAL_MS) break;
      if (this.#tasks.has(task)) this.#draw(task);
      if (this.now() - start > BUDGET_MS) break;
    }
    if ([...this.#tasks].some(({ dirty }) => dirty)) this.#scheduleFrame();
  };

  #draw(task: Task): void {
    task.unsubscribe?.();
    task.dirty = false;
    task.drawnAt = this.now();
    // The effect's first run draws and subscribes to what was read. Its second run only marks the task.
    let isFirst = true;
    this.#isDrawing = true;
    try {
      task.unsubscribe = effect(() => {
        if (!isFirst) return this.#invalidate(task);
        isFirst = false;
        task.draw();
      });
    } finally {
      this.#isDrawing = false;
    }
  }
}
