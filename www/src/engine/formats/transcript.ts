import type { Action, BranchView, Simulation } from '../../generated/glue.js';
import { ancestry } from '../ancestry.js';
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

/**
 * A branch as a recording is to have it. Its parent may be any branch before it that has the same first `forkStep` steps, and it may
 * end before its head. One of a list must be the current one.
 */
export type ChosenBranch = Omit<BranchView, 'actions'>;

/** The positions of some consecutive actions in the list of one branch of the engine. `to` is exclusive. */
interface ActionRange {
  branch: number;
  from: number;
  to: number;
}

/** The number of actions in one chunk. A run with fewer, counting the lines of its script, is short. */
export const PIECE = 1_000;

/**
 * Writes the recording of a run, with all its branches or with chosen ones. That of a long run has chunks that are each serialized
 * once: its scenario and a branch's past actions never change. A browser passes a `Blob` of such chunks to a worker or to IndexedDB
 * without copying them.
 */
export class Transcript {
  /** Lists the branches that the cluster saves. A page sets it once its user has undone, renamed or deleted something. */
  chooseBranches: (() => readonly ChosenBranch[]) | undefined;
  readonly #instance: Instance;
  #scenario: Blob | undefined;
  /** By branch and position of the first action. */
  readonly #pieces = new Map<string, Blob>();
  /** How many actions a branch has before a past step, by branch and step. */
  readonly #counts = new Map<string, number>();

  constructor(instance: Instance) {
    this.#instance = instance;
  }

  /** By default, it has all branches. */
  text(chosen?: readonly ChosenBranch[]): string {
    return chosen ? this.#parts(chosen, false).join('') : this.#look((s) => s.save());
  }

  /** Like `text`, but a long run is a `Blob`. */
  pack(chosen?: readonly ChosenBranch[]): Packed {
    const all = this.#look((s) => s.branches());
    const length = all.reduce((sum, { actions }) => sum + actions, this.#instance.scenario.script.length);
    return length < PIECE ? this.text(chosen) : new Blob(this.#parts(chosen ?? all, true));
  }

  /** The number of actions that a chosen branch has since its fork. `all` are the engine's branches. */
  countActions(chosen: ChosenBranch, all: readonly BranchView[]): number {
    return this.#rangesOf(chosen, all).reduce((sum, { from, to }) => sum + to - from, 0);
  }

  /** The first `limit` of those actions, and the number of the others. */
  readActions(chosen: ChosenBranch, limit: number): { actions: RecordedAction[]; more: number } {
    const actions: RecordedAction[] = [];
    let more = 0;
    for (const { branch, from, to } of this.#rangesOf(
      chosen,
      this.#look((s) => s.branches()),
    )) {
      const count = Math.min(to - from, limit - actions.length);
      actions.push(...JSON.parse(`[${this.#actions(branch, from, count)}]`));
      more += to - from - count;
    }
    return { actions, more };
  }

  #parts(chosen: readonly ChosenBranch[], usesBlobs: boolean): Packed[] {
    const all = this.#look((s) => s.branches());
    const { version, step } = JSON.parse(this.#look((s) => s.outline())) as { version: number; step: number };
    const positions = new Map(chosen.map(({ id }, at) => [id, at]));
    const branches = chosen.map((branch): Packed[] => {
      const { name, parent, forkStep, headStep, endTimeMs: endMs } = branch;
      const origin = parent === null ? {} : { parent: positions.get(parent), forkStep };
      const fields = JSON.stringify({ name, ...origin, headStep, endMs });
      const pieces = this.#rangesOf(branch, all).flatMap((range) => this.#piecesOf(range, usesBlobs));
      if (pieces.length === 0) return [fields];
      return [`${fields.slice(0, -1)},"actions":[`, ...withCommas(pieces.map((piece) => [piece])), ']}'];
    });
    const current = chosen.findIndex((branch) => branch.current);
    return [
      `{"version":${version},"scenario":`,
      this.#writtenScenario(usesBlobs),
      ',"branches":[',
      ...withCommas(branches),
      `],"current":${current},"step":${Math.min(step, chosen[current]?.headStep ?? step)}}`,
    ];
  }

  #writtenScenario(asBlob: boolean): Packed {
    const read = () => this.#look((s) => s.writtenScenario());
    if (!asBlob) return read();
    this.#scenario ??= new Blob([read()]);
    return this.#scenario;
  }

  /** A chosen branch also gets the actions that it inherits from ancestors that are left out. */
  #rangesOf({ id, forkStep, headStep }: ChosenBranch, all: readonly BranchView[]): ActionRange[] {
    return ancestry(all, id)
      .filter(({ upTo }) => upTo > forkStep)
      .map(({ branch, upTo }) => {
        const before = (step: number) => this.#countBefore(all[branch] as BranchView, step);
        return { branch, from: before(forkStep), to: before(Math.min(upTo, headStep)) };
      });
  }

  #countBefore({ id, forkStep, headStep, actions }: BranchView, step: number): number {
    if (step <= forkStep) return 0;
    if (step >= headStep) return actions;
    const key = `${id} ${step}`;
    const known = this.#counts.get(key);
    if (known !== undefined) return known;
    let [low, high] = [0, actions];
    while (low < high) {
      const middle = (low + high) >> 1;
      const action: RecordedAction = JSON.parse(this.#actions(id, middle, 1));
      if (action.step < step) low = middle + 1;
      else high = middle;
    }
    this.#counts.set(key, low);
    return low;
  }

  #piecesOf({ branch, from, to }: ActionRange, usesBlobs: boolean): Packed[] {
    const pieces: Packed[] = [];
    for (let first = from; first < to; first += PIECE) {
      const count = Math.min(PIECE, to - first);
      pieces.push(usesBlobs && count === PIECE ? this.#fullPiece(branch, first) : this.#actions(branch, first, count));
    }
    return pieces;
  }

  #fullPiece(branch: number, first: number): Blob {
    const key = `${branch} ${first}`;
    const piece = this.#pieces.get(key) ?? new Blob([this.#actions(branch, first, PIECE)]);
    this.#pieces.set(key, piece);
    return piece;
  }

  /** Actions as JSON, with commas between them and without the brackets. */
  #actions(branch: number, first: number, count: number): string {
    return this.#look((s) => s.actions(branch, first, count)).slice(1, -1);
  }

  #look<T>(call: (simulation: Simulation) => T): T {
    return this.#instance.look(call);
  }
}

const withCommas = (items: Packed[][]): Packed[] => items.flatMap((parts, at) => (at > 0 ? [',', ...parts] : parts));
