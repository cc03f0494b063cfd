import type { ContrastCluster } from '../../engine/contrast.js';
import type { ContrastEvent, ContrastServer, Marker, OperationView } from '../../model/index.js';
import type { ScriptedRun } from '../../state/lesson-story.js';
import type { PacedRun } from '../../state/pacing.js';

/** A baseline cluster as the player and the views see it. It caches the events and operations that it has read. */
export class BaselineRun implements PacedRun {
  readonly #cluster: ContrastCluster;
  #events: ContrastEvent[] = [];
  #branch = 0;
  #operations: readonly OperationView[] = [];
  /** Where `#operations` was read. */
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

  /** Differs whenever the views would show something else. */
  get position(): string {
    const { branch, step, headStep, timeMs, endMs } = this.#cluster.view();
    return [branch, step, headStep, timeMs, endMs].join();
  }

  get nextTimeMs(): number {
    return this.#cluster.view().nextMs ?? -1;
  }

  get quiet(): boolean {
    return this.#cluster.view().messages.length === 0;
  }

  isBusy(): boolean {
    return !this.quiet;
  }

  advanceTo(timeMs: number, maxSteps: number): number {
    return this.#cluster.advanceTo(timeMs, maxSteps);
  }

  stepOnce(): boolean {
    return this.#cluster.step();
  }

  /** A step that has not been recorded yet stands for the last one that has. */
  seek(step: number): void {
    this.#cluster.seek(Math.min(step, this.headStep));
  }

  /** The events of the current branch that have been read, including those after the current step. */
  get events(): readonly ContrastEvent[] {
    const { branch, events } = this.#cluster.view();
    if (branch !== this.#branch) this.#events = [];
    this.#branch = branch;
    if (events > this.#events.length) this.#events.push(...this.#cluster.events(this.#events.length, events));
    return this.#events;
  }

  /** The client operations as of the current step. Completed ones are not read again. */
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

  /** The faults and anomalies that the timeline marks. */
  get markers(): Marker[] {
    return this.events.flatMap((event) => {
      const kind = MARKED[event.name];
      return kind ? [mark(event, kind)] : [];
    });
  }

  /** The values that the running servers held at a time. These runs are short, so it seeks there and back. */
  stateAt(timeMs: number) {
    const cluster = this.#cluster;
    const { timeMs: present, endMs, step } = cluster.view();
    if (timeMs > endMs) return null;
    cluster.seekTime(timeMs);
    const running = cluster.view().servers.filter(({ status }) => status === 'up');
    cluster.seekTime(present);
    // Several steps may share that time.
    if (cluster.view().step !== step) cluster.seek(step);
    const keys = [...new Set(running.flatMap(({ state }) => Object.keys(state)))].sort().map((key) => {
      const values = new Set(running.map((server) => storedValue(server, key)));
      const holders = (value: string | null) => running.filter((server) => storedValue(server, key) === value);
      return { key, held: [...values].map((value) => ({ value, servers: holders(value).map(({ id }) => id) })) };
    });
    return { holdings: { servers: running.map(({ id }) => id), keys } };
  }
}

/** Only a script can evaluate a condition on these designs, so the steps of their lessons are script lines. */
export const scriptedBaseline = (cluster: ContrastCluster): ScriptedRun => ({
  run: new BaselineRun(cluster),
  linesCarriedOut: () => cluster.view().linesCarriedOut,
  runUntil: () => false,
});

/** A key may be named like a method of objects, such as `constructor`. */
function storedValue({ state }: ContrastServer, key: string): string | null {
  return Object.hasOwn(state, key) ? (state[key] ?? null) : null;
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
