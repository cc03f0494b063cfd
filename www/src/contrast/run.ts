import type { ContrastCluster } from '../engine/contrast.js';
import type { ContrastEvent, Marker, OperationView } from '../model/index.js';
import type { Playable } from '../player.js';

/** Servers of another design as the player sees them: they only move in time. Remembers what has been seen to happen. */
export class ContrastRun implements Playable {
  readonly #cluster: ContrastCluster;
  #events: ContrastEvent[] = [];
  #branch = 0;
  #operations: readonly OperationView[] = [];
  /** When they were looked at. */
  #seen = { branch: 0, step: -1 };

  constructor(cluster: ContrastCluster) {
    this.#cluster = cluster;
  }

  get timeMs(): number {
    return this.#cluster.view().timeMs;
  }

  get step(): number {
    return this.#cluster.view().step;
  }

  get headStep(): number {
    return this.#cluster.view().headStep;
  }

  get nextTimeMs(): number {
    return this.#cluster.view().nextMs ?? -1;
  }

  get quiet(): boolean {
    return this.#cluster.view().messages.length === 0;
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    return this.#cluster.advanceTo(timeMs, maxSteps);
  }

  stepOnce(): boolean {
    return this.#cluster.step();
  }

  seek(step: number): void {
    this.#cluster.seek(step);
  }

  /** All that has been seen of the present branch, also what happens after the present moment. */
  get events(): readonly ContrastEvent[] {
    const { branch, events } = this.#cluster.view();
    // A branch that has left another has other events from then on.
    if (branch !== this.#branch) this.#events = [];
    this.#branch = branch;
    if (events > this.#events.length) this.#events.push(...this.#cluster.events(this.#events.length, events));
    return this.#events;
  }

  /** What clients have asked for, as it is at the present moment. What had ended before is not asked for again. */
  get operations(): readonly OperationView[] {
    const { branch, step } = this.#cluster.view();
    const seen = this.#seen;
    if (branch === seen.branch && step === seen.step) return this.#operations;
    const known = branch === seen.branch && step > seen.step ? this.#operations : [];
    const open = known.findIndex(({ outcome }) => outcome === null);
    const since = open < 0 ? known.length : open;
    this.#operations = [...known.slice(0, since), ...this.#cluster.history(since)];
    this.#seen = { branch, step };
    return this.#operations;
  }

  /** What a user may want to jump to. */
  get markers(): Marker[] {
    return this.events.flatMap((event) => {
      const kind = MARKED[event.name];
      return kind ? [mark(event, kind)] : [];
    });
  }
}

const MARKED: Partial<Record<string, Marker['kind']>> = {
  crashed: 'fault',
  restarted: 'fault',
  staleRead: 'violation',
  conflict: 'violation',
};

function mark({ id, step, timeMs, server, name, sentence }: ContrastEvent, kind: Marker['kind']): Marker {
  const place = { id, step, timeMs, kind, server, term: 0, text: sentence };
  return name === 'restarted'
    ? { ...place, event: 'restarted', data: {} }
    : { ...place, event: 'crashed', data: { writes: 0 } };
}
