import * as is from '../../engine/arguments.js';
import type { Cluster } from '../../engine.js';
import type { Frame, Marker } from '../../model/index.js';
import { atHead } from '../../state/history-feed.js';
import type { Notes, Resumable } from '../../state/panel-state.js';
import { amount, having } from '../../state/stored-shapes.js';
import type { Picture } from '../../ui/figure/caption.js';
import type { Mount } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { SpaceTimeView, type Standpoint } from './space-time.js';
import { KEPT_EVENTS, Trail } from './trail.js';

/** What the diagram is about. */
export interface Drawn {
  cluster: Cluster;
  frame: Frame;
  playing: boolean;
  markers: readonly Marker[];
}

/** Between two parts of a long run the page may do something else. */
const NEXT_PART_MS = 10;

const standpoint = having<Standpoint>({
  chosen: is.integer(-1),
  fromMs: amount,
  // Some room may be left before the beginning.
  offsetU: (value, path) => amount(typeof value === 'number' ? Math.abs(value) : value, path),
  span: amount,
  follows: is.boolean,
  folding: is.boolean,
  open: is.list(is.integer(-1), 10_000),
});

export const mount: Mount = (context) => {
  const { store } = context;
  const diagram = store.panels.attach('diagram', new DiagramPane(context, context.invalidate));
  return {
    update: (cluster) =>
      diagram.update({ cluster, frame: cluster.frame(), playing: store.state.playing, markers: store.summary.markers }),
    frame: (cluster) => diagram.glide(cluster.frame()),
    figure: () => diagram.figure(),
    dispose: () => diagram.dispose(),
  };
};

/** What the space-time diagram needs of the cluster: all events, bit by bit. */
class DiagramPane implements Resumable {
  readonly #view: SpaceTimeView;
  readonly #trail = new Trail();
  readonly #onChange: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #cluster: Cluster | null = null;
  /** The end of the branch that was read last. */
  #readTo = '';
  /** The first picture takes as long as to read what it shows. */
  #isNew = true;

  constructor(host: PanelHost, onChange: () => void) {
    this.#view = new SpaceTimeView(host);
    this.#onChange = onChange;
  }

  update({ cluster, frame, playing, markers }: Drawn): void {
    if (cluster !== this.#cluster) {
      this.#view.reset();
      this.#readTo = '';
    }
    this.#cluster = cluster;
    const { step, timeMs } = frame.header;
    const behind = this.#read(cluster, playing, markers) || this.#isNew;
    this.#isNew = false;
    this.#view.update({
      history: this.#trail.history,
      behind,
      playing,
      messages: behind ? [] : cluster.messages({ payloads: false }),
      step,
      timeMs,
    });
    clearTimeout(this.#timer);
    // While it plays, the next look comes by itself.
    if (behind && !playing) this.#timer = setTimeout(this.#onChange, NEXT_PART_MS);
  }

  /** Takes in some events that are new, and what comes after the present when nothing plays. `true`: there are more. */
  #read(cluster: Cluster, playing: boolean, markers: readonly Marker[]): boolean {
    const { branch: id, headStep } = cluster.frame().header;
    const branch = cluster.branches().find(({ current }) => current);
    const follow = () => {
      const { events: count, servers } = cluster.frame().header;
      return this.#trail.follow(cluster, { count, servers, branch, markers });
    };
    const end = `${id} ${headStep}`;
    if (playing) this.#readTo = '';
    if (playing || end === this.#readTo) return follow();
    // Of a long run, only what leads to the present fits into the picture.
    const behind = atHead(cluster, () => cluster.frame().header.events <= KEPT_EVENTS && follow());
    if (!behind) this.#readTo = end;
    return behind || follow();
  }

  /** Moves the present between two updates. */
  glide({ header: { step, timeMs } }: Frame): void {
    this.#view.glide(step, timeMs);
  }

  /** What is in view, as a figure; `null` as long as there is nothing to draw. */
  figure(): Picture | null {
    return this.#view.figure();
  }

  notes(cluster: Cluster): Notes {
    return cluster === this.#cluster ? { ofRun: this.#view.standpoint } : {};
  }

  resume({ ofRun }: Notes, cluster: Cluster): void {
    if (!ofRun) return;
    this.#view.goTo(standpoint(ofRun, 'notes'));
    this.#cluster = cluster;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#view.dispose();
  }
}
