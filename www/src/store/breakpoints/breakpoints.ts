import { can, type Run } from '../../engine/run.js';
import type { Action, Cluster } from '../../engine.js';

import { BreakpointList } from './list.js';

/** More events than any single step produces. */
const MAX_EVENTS = 100_000;

/**
 * Repeats the step that a cluster has just executed in the debug engine, so that it hits breakpoints in Rust. `action`
 * is given if the step was a new action. Returns whether the user paused or moved the run while the debugger was
 * stopped in that step.
 */
export type RepeatStep = (cluster: Cluster, action?: Action) => boolean;

/** Calls `work`, which steps the cluster directly, and returns its result. */
export type RunMove = <T>(cluster: Cluster, work: () => T) => T;

/** Steps a run that is playing or taking several steps at once, and stops it at the breakpoints of its list or in Rust. */
export class Breakpoints extends BreakpointList {
  #repeat: RepeatStep | null = null;
  #stopRepeatingActions: (() => void) | undefined;
  #runMove: RunMove | undefined;
  /** How often a script has asked the run to pause. */
  pauseRequests = 0;
  /** What `RepeatStep` returned for the last step. If it is true, a call that executes several steps stops early. */
  isInterrupted = false;

  requestPause(): void {
    this.pauseRequests++;
  }

  /** Whether each step also runs in the debug engine. */
  get stopsInRust(): boolean {
    return this.#repeat !== null;
  }

  /** Whether a step may pause the debugger: in Rust, or at a breakpoint that was set from the console. */
  get pausesDebugger(): boolean {
    return this.stopsInRust || this.hasScripted;
  }

  /**
   * Calls `repeat` after each step and each action, also in later runs, but never for a seek. Moves go through
   * `runMove`. `null` ends both.
   */
  repeatSteps(repeat: RepeatStep | null, runMove?: RunMove): void {
    const { run } = this;
    this.#repeat = repeat;
    this.#runMove = runMove;
    this.#stopRepeatingActions?.();
    this.#stopRepeatingActions =
      repeat && can(run, 'cluster') ? run.onAction((action) => this.#repeatStep(run, action)) : undefined;
  }

  override onRunOpened(cluster: Run): void {
    this.isInterrupted = false;
    if (cluster === this.run) return;
    super.onRunOpened(cluster);
    this.repeatSteps(this.#repeat, this.#runMove);
  }

  /** Like `Cluster.step`, but counts hits. */
  step(cluster: Cluster): boolean {
    return this.act(cluster, () => {
      if (!cluster.step()) return false;
      this.#repeatStep(cluster);
      return true;
    });
  }

  /** Counts the hits of the step that `work` executes. */
  act<T>(cluster: Cluster, work: () => T): T {
    this.aim(null);
    const armed = this.arm(cluster);
    const since = cluster.frame().header.events;
    const result = work();
    if (armed.length > 0) this.countHits(cluster, armed, cluster.events({ since, limit: MAX_EVENTS }));
    return result;
  }

  /**
   * Calls `work`, which steps the cluster directly. Its steps count no hits, but they stop at breakpoints in Rust. If the
   * user pauses the run there, it stays at that step.
   */
  move<T>(cluster: Cluster, work: () => T): T {
    return this.#runMove ? this.#runMove(cluster, work) : work();
  }

  /** Like `Cluster.advanceTo`, but stops right after the step at which a breakpoint is hit, or after which `isDone` is true. */
  advance(cluster: Cluster, timeMs: number, maxSteps: number, isDone?: () => boolean): number {
    const armed = this.arm(cluster);
    if (armed.length === 0 && !isDone && !this.#repeat) return cluster.advanceTo(timeMs, { maxSteps });
    let since = cluster.frame().header.events;
    for (let steps = 0; steps < maxSteps; steps++) {
      // Go one step at a time. Steps past a hit would stay recorded, so an action at the hit would fork the run.
      if (cluster.advanceTo(timeMs, { maxSteps: 1 }) === 0) return steps;
      this.#repeatStep(cluster);
      const events = armed.length > 0 ? cluster.events({ since, limit: MAX_EVENTS }) : [];
      since += events.length;
      if (this.countHits(cluster, armed, events) || this.isInterrupted || isDone?.()) return steps + 1;
    }
    return maxSteps;
  }

  #repeatStep(cluster: Cluster, action?: Action): void {
    this.isInterrupted = this.#repeat?.(cluster, action) ?? false;
  }
}
