import { ruleSwitchedOff, rulesEverOff, rulesEverOffOnBranch } from '../../analysis/cluster/modified.js';
import type { QuorumFinder } from '../../analysis/cluster/quorum-finder.js';
import { markersOf } from '../../analysis/events/marker-feed.js';
import type { Marker, OperationView, RuleView, Scenario, ViolationView } from '../../analysis/index.js';
import { LinkHistory } from '../../analysis/reach/link-history.js';
import { type RingFacts, usualQuality } from '../../analysis/ring-facts.js';
import type { Run } from '../../engine/run.js';
import { Cache } from '../../util/cache.js';

/** What several panels show about a run, read once for all of them. */
export class RunSummary {
  readonly scenario: Scenario;
  /** The clients that the script names, in the order of their first actions. */
  readonly clients: readonly string[];
  rules: readonly RuleView[] = [];
  /** The rules of Raft that were off at any time up to the current step. */
  rulesOff: readonly RuleView[] = [];
  /** The rules of Raft that are off at any time on the current branch. */
  rulesOffOnBranch: readonly RuleView[] = [];
  violations: readonly ViolationView[] = [];
  markers: readonly Marker[] = [];
  readonly #run: Run;
  readonly #rules = new Cache<RuleView[]>();
  readonly #violations = new Cache<ViolationView[]>();
  readonly #newQuorumFinder: () => QuorumFinder | undefined;
  #quorums: QuorumFinder | undefined;
  readonly #links = new LinkHistory();
  #revision = -1;
  #facts: RingFacts | null = null;
  /** The few markers that switch a rule off. */
  #ruleOffMarkers: readonly Marker[] = [];
  #request: OperationView | null = null;

  /** `newQuorumFinder` returns `undefined` in a recorded figure that has not shown quorums yet. */
  constructor(run: Run, newQuorumFinder: () => QuorumFinder | undefined) {
    this.#newQuorumFinder = newQuorumFinder;
    this.#run = run;
    this.scenario = run.experiment;
    const { script = [] } = this.scenario;
    this.clients = [
      ...new Set(script.flatMap(({ do: action }) => (action && 'client' in action ? [action.client] : []))),
    ];
  }

  /** Updates the summary, unless it is already at this revision of the store. */
  at(revision: number, playing: boolean): this {
    if (revision === this.#revision) return this;
    const run = this.#run;
    const { branch, step, violations, rulesOff } = run.frame().header;
    // During playback the caches may lag; a paused run is always exact.
    const key = playing ? `${branch} ${rulesOff}` : `${branch} ${rulesOff} ${step}`;
    this.rules = this.#rules.get(key, true, () => run.rules());
    this.violations = this.#violations.get(`${branch} ${violations}`, !playing, () =>
      violations > 0 ? run.violations() : [],
    );
    const markers = markersOf(run);
    if (markers !== this.markers) this.#ruleOffMarkers = markers.filter((marker) => ruleSwitchedOff(marker) !== null);
    this.markers = markers;
    const known = { scenario: this.scenario, rules: this.rules, markers: this.#ruleOffMarkers };
    this.rulesOff = rulesEverOff(run, known);
    this.rulesOffOnBranch = rulesEverOffOnBranch(run, known);
    this.#facts = null;
    this.#revision = revision;
    return this;
  }

  /** The quorums of the last election and commit, and the quality of each link. */
  get facts(): RingFacts {
    const frame = this.#run.frame();
    const { step, servers } = frame.header;
    this.#quorums ??= this.#newQuorumFinder();
    this.#facts ??= {
      quorums: this.#quorums?.find(this.#run, frame, this.markers) ?? { election: null, commit: null },
      links: this.#links.at(step, servers, this.markers, usualQuality(this.scenario.cluster.network)),
    };
    return this.#facts;
  }

  /** Remembers the client operation that the user has just started. */
  noteRequest(operation: number): void {
    this.#request = this.#operation(operation) ?? null;
  }

  /** The current state of that operation. */
  get lastRequest(): OperationView | null {
    if (!this.#request) return null;
    const { id, client, calledMs } = this.#request;
    const found = this.#operation(id);
    // On another branch, its id may belong to another operation.
    return found?.client === client && found.calledMs === calledMs ? found : null;
  }

  #operation(id: number): OperationView | undefined {
    return this.#run.history({ since: id, limit: 1 })[0];
  }
}
