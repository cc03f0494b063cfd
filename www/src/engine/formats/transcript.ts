import type { Action, Simulation } from '../../generated/glue.js';
import type { Instance } from '../loading/instance.js';

/** A recording as JSON: a string, or a `Blob` with that text. */
export type Packed = string | Blob;

export const sizeOf = (packed: Packed): number => (typeof packed === 'string' ? packed.length : packed.size);

/** An action of the user, with its time and the number of steps before it. */
export interface RecordedAction {
  step: number;
  timeMs: number;
  do: Action;
}

/** The parts of a recording's branches that can be revised. */
export interface Outline {
  branches: { name: string; parent?: number }[];
  current: number;
}

/** The number of actions in one chunk. A run with fewer, counting the lines of its script, is short. */
export const PIECE = 1_000;

/**
 * The recording of a long run, in chunks that are each serialized once: its scenario and a branch's past actions never
 * change. A browser passes a `Blob` of such chunks to a worker or to IndexedDB without copying them.
 */
export class Transcript {
  readonly #instance: Instance;
  #scenario: Blob | undefined;
  /** Of each branch. */
  readonly #pieces: Blob[][] = [];

  constructor(instance: Instance) {
    this.#instance = instance;
  }

  get isLong(): boolean {
    return (
      this.#look((s) => s.branches()).reduce(
        (sum, { actions }) => sum + actions,
        this.#instance.scenario.script.length,
      ) >= PIECE
    );
  }

  /** Writes the pieces that have become full. */
  #catchUp(): void {
    for (const { id, actions } of this.#look((s) => s.branches())) {
      const pieces = this.#pieces[id] ?? [];
      this.#pieces[id] = pieces;
      while ((pieces.length + 1) * PIECE <= actions) {
        pieces.push(new Blob([this.#next(id)]));
      }
    }
  }

  file(revise: (outline: Outline) => Outline): Blob {
    this.#catchUp();
    this.#scenario ??= new Blob([this.#look((s) => s.writtenScenario())]);
    const outline = JSON.parse(this.#look((s) => s.outline())) as Outline;
    for (const [id, branch] of outline.branches.entries()) Object.assign(branch, { actions: [id] });
    // No name of a branch looks like one of these places: its quotes are escaped.
    const parts = JSON.stringify(revise(outline)).split(/(?<=,"scenario":|,"actions":\[)(null|\d+)/);
    const filling = (place: string) =>
      place === 'null' ? [this.#scenario as Blob] : [...(this.#pieces[+place] ?? []), this.#next(+place)];
    return new Blob(parts.flatMap((part, at) => (at % 2 === 0 ? part : filling(part))));
  }

  /** What follows the pieces of a branch. */
  #next(branch: number): string {
    const since = (this.#pieces[branch]?.length ?? 0) * PIECE;
    const items = this.#look((s) => s.actions(branch, since, PIECE)).slice(1, -1);
    return since > 0 && items !== '' ? `,${items}` : items;
  }

  #look<T>(call: (simulation: Simulation) => T): T {
    return this.#instance.look(call);
  }
}
