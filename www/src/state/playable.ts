import type { Cluster } from '../engine.js';
import type { Playable } from '../player.js';
import type { Breakpoints } from './breakpoints.js';

/** The events after which another server, or none, may be the leader. */
const LEADER_EVENTS = ['becomeLeader', 'becomeFollower', 'crashed', 'acted'] as const;

/** The cluster as the player sees it: it only moves in time. */
export class PlayableRun implements Playable {
  readonly #cluster: Cluster;
  readonly #breakpoints: Breakpoints;

  constructor(cluster: Cluster, breakpoints: Breakpoints) {
    this.#cluster = cluster;
    this.#breakpoints = breakpoints;
  }

  get timeMs(): number {
    return this.#cluster.frame().header.timeMs;
  }

  get step(): number {
    return this.#cluster.frame().header.step;
  }

  get headStep(): number {
    return this.#cluster.frame().header.headStep;
  }

  get nextTimeMs(): number {
    return this.#cluster.frame().header.nextTimeMs;
  }

  get quiet(): boolean {
    return this.#cluster.frame().header.messages === 0;
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    const cluster = this.#cluster;
    const query = { since: cluster.frame().header.events, kinds: LEADER_EVENTS };
    // The batch ends with such a step, so that listeners of `leaderchange` find the cluster at that step.
    return this.#breakpoints.advance(cluster, timeMs, maxSteps, () => cluster.lastEvents(query).length > 0);
  }

  stepOnce(): boolean {
    return this.#breakpoints.step(this.#cluster);
  }

  seek(step: number): void {
    this.#cluster.seek(step);
  }
}
