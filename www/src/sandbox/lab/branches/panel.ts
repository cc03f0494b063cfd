import type { BranchView, Cluster } from '../../../engine.js';
import type { Notes, Resumable } from '../../../store/panel-state.js';
import type { BranchBook } from '../../../store/runs/branches.js';
import { count, objectWith } from '../../../store/session/stored-shapes.js';
import type { Mount } from '../../../ui/panel.js';
import type { PanelHost } from '../../../ui/view.js';
import { BranchesView, type Comparison } from './branches.js';
import { Comparer } from './compare.js';

export const mount: Mount = (context) => {
  const { store, root } = context;
  const branches = store.panels.attach('branches', new BranchesPanel(context));
  return {
    update: (cluster) => branches.update(cluster, store.liveStore.branches, store.state.playing),
    commands: {
      compareBranch(other) {
        branches.compare(other);
        context.invalidate();
      },
    },
    figure: () => root.querySelector('.branch-figure'),
  };
};

/** Supplies the branch tree and the comparison. */
class BranchesPanel implements Resumable {
  readonly #view: BranchesView;
  readonly #comparer = new Comparer();
  #cluster: Cluster | null = null;
  /** Which branches are compared, in the order of their columns. */
  #pair: readonly [number, number] | null = null;
  /** The branch to compare with from the next update on. */
  #wanted: number | null | undefined;
  #compared: { key: string; comparison: Comparison } | null = null;

  constructor(host: PanelHost) {
    this.#view = new BranchesView(host);
  }

  /** Compares a branch with the current one. `null` ends the comparison. */
  compare(other: number | null): void {
    this.#wanted = other;
  }

  update(cluster: Cluster, book: BranchBook, playing: boolean): void {
    if (cluster !== this.#cluster) {
      this.#cluster = cluster;
      this.#pair = null;
      this.#wanted = undefined;
      this.#compared = null;
    }
    const branches = book.list(cluster);
    const current = branches.find((branch) => branch.current);
    if (current) this.#choose(current.id);
    const [a, b] = (this.#pair ?? []).map((id) => branches.find((branch) => branch.id === id));
    this.#view.update({
      branches,
      step: cluster.frame().header.step,
      deleted: book.lastDeleted(cluster),
      compared: a && b ? { a, b, comparison: this.#comparison(cluster, a, b, branches, playing) } : null,
    });
  }

  notes(cluster: Cluster): Notes {
    return cluster === this.#cluster && this.#pair ? { ofRun: this.#pair } : {};
  }

  resume({ ofRun }: Notes, cluster: Cluster): void {
    if (ofRun === undefined) return;
    this.#pair = objectWith<[number, number]>({ 0: count, 1: count })(ofRun, 'notes');
    this.#cluster = cluster;
  }

  /** One of the two compared branches is always the current one. */
  #choose(current: number): void {
    if (this.#wanted !== undefined) this.#pair = this.#wanted === null ? null : [current, this.#wanted];
    else if (this.#pair && !this.#pair.includes(current)) this.#pair = [current, this.#pair[1]];
    this.#wanted = undefined;
  }

  /** A comparison replays the other branch, so during playback the last result is kept. */
  #comparison(
    cluster: Cluster,
    a: BranchView,
    b: BranchView,
    branches: readonly BranchView[],
    playing: boolean,
  ): Comparison {
    const pair = `${a.id} ${b.id} `;
    const key = `${pair}${a.headStep} ${b.headStep}`;
    const known = this.#compared;
    if (known && (known.key === key || (playing && known.key.startsWith(pair)))) return known.comparison;
    const comparison = this.#comparer.compare(cluster, a, b, branches);
    this.#compared = { key, comparison };
    return comparison;
  }
}
