// The panel of the metrics: connects the measurer with the view, and handles the commands for pins, overlays and the window.

import * as is from '../../engine/arguments.js';
import type { BranchView, Cluster } from '../../engine.js';
import { targetsOf } from '../../scenario/presentation/highlight.js';
import type { Notes, Resumable } from '../../store/panel-state.js';
import type { RunSummary } from '../../store/runs/run-summary.js';
import { objectWith } from '../../store/session/stored-shapes.js';
import type { Picture } from '../../ui/graphics/caption.js';
import type { Mount } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { fileName } from '../../util/file-name.js';
import { Measurer } from './measurer.js';
import { type MetricsState, MetricsView } from './metrics.js';
import { stringsOf } from './strings.js';

const own = objectWith<{ measured: unknown; asTable: boolean }>({ measured: (value) => value, asTable: is.boolean });

export const mount: Mount = (context) => {
  const { store, t } = context;
  const { hasFullViews } = store.surface;
  const metrics = store.panels.attach('metrics', new MetricsPanel(context, context.invalidate));
  return {
    update(cluster) {
      const branches = store.liveStore.branches
        .list(cluster)
        .map((branch) => ({ ...branch, name: t.branchTitle(branch.name) }));
      const { playing, highlight, lessonPage } = store.state;
      const only = hasFullViews ? null : targetsOf(highlight, 'chart').map(({ id }) => id);
      metrics.update(cluster, branches, store.summary, playing, { only, hidesFuture: lessonPage !== null });
    },
    commands: {
      overlay: (other) => metrics.measurer.overlay(other),
      metricsWindow: (windowMs) => metrics.measurer.window(windowMs),
      pin: (_, cluster) => store.say(metrics.pin(t.words(cluster.experiment.title)) ?? ''),
    },
    // A full view exports all plots. Otherwise the image is the view as it is shown, so that a poster matches its figure.
    figure: () => (hasFullViews ? metrics.figure() : context.root.querySelector('svg') && context.root),
    dispose: () => metrics.dispose(),
  };
};

/** Connects the measurer and the view, and keeps their state. */
class MetricsPanel implements Resumable {
  readonly measurer: Measurer;
  readonly #view: MetricsView;
  readonly #t: PanelHost['t'];
  /** The "modified Raft" label of the branch; empty if there is none. */
  #modified = '';

  constructor(host: PanelHost, onChange: () => void) {
    this.#t = host.t;
    this.#view = new MetricsView(host);
    this.measurer = new Measurer(onChange);
  }

  /** `branches` have their display names. */
  update(
    cluster: Cluster,
    branches: readonly BranchView[],
    { scenario, rulesOffOnBranch }: RunSummary,
    playing: boolean,
    look: Pick<MetricsState, 'only' | 'hidesFuture'>,
  ): void {
    const { length: off } = rulesOffOnBranch;
    this.#modified = off > 0 ? this.#t.modified(off) : '';
    const file = fileName(scenario.id, off > 0, 'metrics.csv');
    this.#view.update({ ...this.measurer.read(cluster, branches, playing), modified: this.#modified, file, ...look });
  }

  /** Pins the current metrics and returns a notice. `null` if there are none yet. */
  pin(name: string): string | null {
    const pinned = this.measurer.pin(this.#modified === '' ? name : `${name} (${this.#modified})`);
    return pinned && stringsOf(this.#t).pinned(pinned);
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
    this.#view.dispose();
  }
}
