import { can, type Run } from '../../engine/run.js';
import type { Breakpoints } from '../breakpoints/breakpoints.js';
import type { Playable } from '../playback/player.js';

/** The events after which another server, or none, may be the leader. */
const LEADER_EVENTS = ['becomeLeader', 'becomeFollower', 'crashed', 'acted'] as const;

/** Adapts a run for the player, which can only move it in time. Only a `Cluster` stops at breakpoints. */
export class PlayableRun implements Playable {
  readonly #run: Run;
  readonly #breakpoints: Breakpoints | undefined;

  constructor(run: Run, breakpoints?: Breakpoints) {
    this.#run = run;
    this.#breakpoints = breakpoints;
  }

  get timeMs(): number {
    return this.#run.frame().header.timeMs;
  }

  get step(): number {
    return this.#run.frame().header.step;
  }

  get headStep(): number {
    return this.#run.frame().header.headStep;
  }

  get nextTimeMs(): number {
    return this.#run.frame().header.nextTimeMs;
  }

  get quiet(): boolean {
    return this.#run.frame().header.messages === 0;
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    const run = this.#run;
    if (!this.#breakpoints || !can(run, 'cluster')) return run.advanceTo(timeMs, { maxSteps });
    const query = { since: run.frame().header.events, kinds: LEADER_EVENTS };
    // End the batch at a step that may change the leader, so that `leaderchange` listeners see the cluster at that
    // step.
    return this.#breakpoints.advance(run, timeMs, maxSteps, () => run.lastEvents(query).length > 0);
  }

  stepOnce(): boolean {
    return this.#breakpoints && can(this.#run, 'cluster') ? this.#breakpoints.step(this.#run) : this.#run.step();
  }

  seek(step: number): void {
    this.#run.seek(step);
  }
}
