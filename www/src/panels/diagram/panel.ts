import * as is from '../../engine/arguments.js';
import type { Cluster } from '../../engine.js';
import { isSpare } from '../../model/index.js';
import { atHead } from '../../state/keep-position.js';
import type { Notes, Resumable } from '../../state/panel-state.js';
import { amount, having } from '../../state/stored-shapes.js';
import type { Picture } from '../../ui/figure/caption.js';
import type { Mount, Panel, PanelContext } from '../../ui/panel.js';
import { EventFeed, KEPT_EVENTS } from './feed.js';
import { SpaceTimeView, type ViewState } from './space-time.js';

const viewState = having<ViewState>({
  chosen: is.integer(-1),
  fromMs: amount,
  // Negative if the viewport starts before the run.
  offsetU: (value, path) => amount(typeof value === 'number' ? Math.abs(value) : value, path),
  span: amount,
  follows: is.boolean,
  folding: is.boolean,
  open: is.list(is.integer(-1), 10_000),
});

export const mount: Mount = (context) => context.store.panels.attach('diagram', new DiagramPanel(context));

/** Feeds the events of the current branch to the space-time diagram. */
class DiagramPanel implements Panel, Resumable {
  readonly #store: PanelContext['store'];
  readonly #view: SpaceTimeView;
  readonly #feed = new EventFeed();
  #cluster: Cluster | null = null;
  /** The branch and head step that have been read. */
  #readTo = '';

  constructor(context: PanelContext) {
    this.#store = context.store;
    this.#view = new SpaceTimeView(context, context.invalidate, context.store.state.compact);
  }

  update(cluster: Cluster): void {
    if (cluster !== this.#cluster) {
      this.#view.reset();
      this.#readTo = '';
    }
    this.#cluster = cluster;
    this.#read(cluster);
    const { history } = this.#feed;
    const { header, servers } = cluster.frame();
    history.spares = new Set(servers.filter(isSpare).map(({ id }) => id));
    const { step, timeMs } = header;
    this.#view.update({ history, step, timeMs, messages: cluster.messages({ payloads: false }) });
  }

  frame(cluster: Cluster): void {
    const { step, timeMs } = cluster.frame().header;
    this.#view.frame(step, timeMs);
  }

  /** Reads the events up to the playhead. While paused it also reads those after it, unless the branch is too long to keep. */
  #read(cluster: Cluster): void {
    const { markers } = this.#store.summary;
    const { branch: id, headStep } = cluster.frame().header;
    const branch = cluster.branches().find(({ current }) => current);
    const follow = () => {
      const { events: count, servers } = cluster.frame().header;
      this.#feed.follow(cluster, { count, servers, branch, markers });
    };
    const end = this.#store.state.playing ? '' : `${id} ${headStep}`;
    if (end !== '' && end !== this.#readTo)
      atHead(cluster, () => cluster.frame().header.events <= KEPT_EVENTS && follow());
    this.#readTo = end;
    follow();
  }

  figure(): Picture | null {
    return this.#view.figure();
  }

  notes(cluster: Cluster): Notes {
    return cluster === this.#cluster ? { ofRun: this.#view.viewState } : {};
  }

  resume({ ofRun }: Notes, cluster: Cluster): void {
    if (!ofRun) return;
    this.#view.goTo(viewState(ofRun, 'notes'));
    this.#cluster = cluster;
  }

  dispose(): void {
    this.#view.dispose();
  }
}
