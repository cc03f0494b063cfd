import * as is from '../../engine/arguments.js';
import type { BranchView, Cluster } from '../../engine.js';
import type { Picture } from '../../ui/figure/caption.js';
import { MetricsView } from './metrics.js';
import type { PanelHost } from '../../ui/view.js';
import type { Briefing } from '../../state/run-summary.js';
import { fileName } from '../../util/file-name.js';
import { having } from '../../state/stored-shapes.js';
import { Measurer } from './measurer.js';
import type { Notes, Resumable } from '../../state/panel-state.js';

const own = having<{ measured: unknown; asTable: boolean }>({ measured: (value) => value, asTable: is.boolean });

/** What the panel of metrics needs: the shown run, measured, and another one to compare it with. */
export class MetricsPane implements Resumable {
  readonly measurer: Measurer;
  readonly #view: MetricsView;
  readonly #t: PanelHost['t'];
  /** What makes the shown branch, all of which is measured, another protocol than Raft; empty if it is Raft. */
  #modified = '';

  constructor(host: PanelHost, onChange: () => void) {
    this.#t = host.t;
    this.#view = new MetricsView(host);
    this.measurer = new Measurer(onChange);
  }

  /** `branches` are those to compare with, under the names that the reader knows them by. */
  update(
    cluster: Cluster,
    branches: readonly BranchView[],
    { scenario, rulesOffOnBranch }: Briefing,
    playing: boolean,
  ): void {
    const { length: off } = rulesOffOnBranch;
    this.#modified = off > 0 ? this.#t.modified(off) : '';
    const file = fileName(scenario.id, off > 0, 'metrics.csv');
    this.#view.update({ ...this.measurer.read(cluster, branches, playing), modified: this.#modified, file });
  }

  /** Keeps the metrics of the shown run, and says so; `null` if there are none yet. */
  pin(name: string): string | null {
    const pinned = this.measurer.pin(this.#modified === '' ? name : `${name} (${this.#modified})`);
    return pinned && this.#t.metrics.pinned(pinned);
  }

  /** All plots as a figure; `null` as long as there are none. */
  figure(): Picture | null {
    return this.#view.figure();
  }

  notes(cluster: Cluster): Notes {
    const { always, ofRun } = this.measurer.notes(cluster);
    return { always: { measured: always, asTable: this.#view.asTable }, ofRun };
  }

  resume({ always, ofRun }: Notes, cluster: Cluster): void {
    const { measured, asTable } = own(always, 'notes');
    this.measurer.resume({ always: measured, ofRun }, cluster);
    this.#view.asTable = asTable;
  }

  dispose(): void {
    this.measurer.dispose();
    this.#view.dispose();
  }
}
