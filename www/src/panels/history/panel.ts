import * as is from '../../engine/arguments.js';
import type { Cluster } from '../../engine.js';
import type { Marker } from '../../model/index.js';
import { whileAlive } from '../../state/failure.js';
import { HistoryFeed } from '../../state/history-feed.js';
import type { Notes, Resumable } from '../../state/panel-state.js';
import { having, orNull, span } from '../../state/stored-shapes.js';
import type { Mount } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { HistoryView, type Outlook } from './history.js';
import { Judging } from './judging.js';
import { eventOf } from './operation-event.js';
import { Hindsight } from './state-at-time.js';
import type { Recalled } from './values.js';

/** What survives when the page is loaded again. Judges say the same again, so only that they were asked is kept. */
interface HistoryNotes {
  outlook: Outlook;
  isJudged: boolean;
}

const historyNotes = having<HistoryNotes>({
  outlook: having({ span: orNull(span), follows: is.boolean }),
  isJudged: is.boolean,
});

export const mount: Mount = (context) => {
  const { store } = context;
  const history = store.panels.attach('history', new HistoryPane(context, context.invalidate));
  return {
    update: (cluster) => history.update(cluster, store.summary.markers, store.state.playing),
    commands: { judge: (on, cluster) => history.judge(cluster, on) },
    figure: () => history.figure(),
    dispose: () => history.dispose(),
  };
};

/** What the panel of clients needs of the cluster and of the judges. */
class HistoryPane implements Resumable {
  readonly #view: HistoryView;
  readonly #feed = new HistoryFeed();
  readonly #judging: Judging;
  readonly #hindsight: Hindsight;
  readonly #onChange: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Part of the history is still to be read. */
  #isBehind = false;
  #cluster: Cluster | null = null;
  /** The judges had looked at this run before the page was loaded again. */
  #wasJudged = false;

  constructor(host: PanelHost, onChange: () => void) {
    this.#view = new HistoryView(host, {
      recall: (timeMs) => this.#recall(timeMs),
      eventOf: (operation) => this.#cluster && eventOf(this.#cluster, operation),
    });
    this.#hindsight = new Hindsight(() => this.#view.recalled());
    this.#judging = new Judging(onChange);
    this.#onChange = onChange;
  }

  update(cluster: Cluster, markers: readonly Marker[], playing: boolean): void {
    const isNew = cluster !== this.#cluster;
    if (isNew) {
      this.#cluster = cluster;
      this.#wasJudged = false;
      this.#judging.cancel();
      this.#view.reset();
    }
    if (this.#wasJudged) {
      this.#wasJudged = false;
      this.#judging.start(cluster);
    }
    const { operations, ticks, complete } = (!playing && this.#feed.peek(cluster)) || this.#feed.read(cluster);
    const { timeMs, endTimeMs } = cluster.frame().header;
    const judgement = this.#judging.of(cluster);
    clearTimeout(this.#timer);
    this.#isBehind = !complete && !playing;
    // The first part of a long history and the first picture each take their time.
    if (isNew && !complete) {
      this.#timer = setTimeout(this.#onChange);
      return;
    }
    this.#view.update({ operations, isPartial: !complete, ticks, markers, timeMs, endTimeMs, playing, judgement });
    if (this.#isBehind) this.#timer = setTimeout(() => this.#readOn(cluster, PARTS_UNSEEN));
  }

  /** Reads some parts, one at a time, and then has them drawn. A panel that is closed by then asks for no more. */
  #readOn(cluster: Cluster, parts: number): void {
    const isAll = whileAlive(() => this.#feed.read(cluster).complete) ?? true;
    this.#timer = setTimeout(isAll || parts === 1 ? this.#onChange : () => this.#readOn(cluster, parts - 1));
  }

  judge(cluster: Cluster, on: boolean): void {
    if (on) this.#judging.start(cluster);
    else this.#judging.cancel();
  }

  /** The lanes of the clients; `undefined` if none has asked for anything, `null` until all is read. */
  figure(): Element | null | undefined {
    return this.#isBehind ? null : this.#view.figure();
  }

  /** What the servers held at a moment. */
  #recall(timeMs: number): Recalled | null {
    return whileAlive(() => this.#cluster && this.#hindsight.at(this.#cluster, timeMs));
  }

  notes(cluster: Cluster): Notes {
    if (cluster !== this.#cluster) return {};
    const isJudged = this.#wasJudged || ['judging', 'judged'].includes(this.#judging.of(cluster).status);
    return { ofRun: { outlook: this.#view.outlook, isJudged } satisfies HistoryNotes };
  }

  resume({ ofRun }: Notes, cluster: Cluster): void {
    if (ofRun === undefined) return;
    const { outlook, isJudged } = historyNotes(ofRun, 'notes');
    this.#view.outlook = outlook;
    this.#wasJudged = isJudged;
    this.#cluster = cluster;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#judging.cancel();
    this.#hindsight.dispose();
    this.#view.dispose();
  }
}

/** So many parts of a long history are read for each picture of it, which takes longer than one of them. */
const PARTS_UNSEEN = 10;
