import type { Cluster } from '../../engine.js';
import type { Marker, Scenario } from '../../model/index.js';
import { NO_FACTS, type RingFacts, usualQuality } from '../../model/stage-facts.js';
import { type RingState, RingView } from './ring.js';
import type { ViewHost } from '../../ui/view.js';
import { LinkHistory } from '../../state/link-history.js';
import { Losses } from './losses.js';
import { QuorumFinder } from '../../state/quorum-finder.js';

/** Events are read in pieces, and each takes a few milliseconds. */
const PIECES = 1;

/** What of the ring depends on the reader alone. */
export type RingSight = Pick<RingState, 'selection' | 'picked' | 'still' | 'playing' | 'quorums' | 'compact'>;

/** Asks the cluster for what the ring shows: the losses at every frame, who decided what when it is read. */
export class StagePane {
  readonly ring: RingView;
  readonly #losses = new Losses();
  readonly #finder = new QuorumFinder();
  readonly #links = new LinkHistory();
  facts: RingFacts = NO_FACTS;

  constructor(host: ViewHost) {
    this.ring = new RingView(host);
  }

  draw(cluster: Cluster, { selection, picked, still, playing, quorums, compact }: RingSight): void {
    const frame = cluster.frame();
    const losses = this.#losses.recent(cluster, frame);
    const { facts } = this;
    this.ring.update({ frame, selection, picked, still, playing, quorums, compact, losses, facts });
  }

  /** Who decided is still being looked for: `learn` goes on with it. */
  get isBehind(): boolean {
    return this.#finder.isBehind;
  }

  /** Finds out what is drawn from now on besides the state of the cluster. */
  learn(cluster: Cluster, markers: readonly Marker[], scenario: Scenario): void {
    const frame = cluster.frame();
    const usual = usualQuality(scenario.cluster.network);
    this.facts = {
      quorums: this.#finder.find(cluster, frame, markers, PIECES),
      links: this.#links.at(frame.header.step, frame.header.servers, markers, usual),
    };
  }
}
