import type { Cluster } from '../engine.js';
import type { Marker, RuleView, Scenario, ViolationView } from '../model/index.js';
import { Cache } from '../util/cache.js';
import { feedOf } from './marker-feed.js';
import { ruleOff, rulesEverOff, rulesEverOffOnBranch } from './modified.js';

/** What several views tell of a run, asked of its cluster once for all of them. */
export class Briefing {
  readonly cluster: Cluster;
  readonly scenario: Scenario;
  /** Those that the script names, in the order of their first actions. */
  readonly clients: readonly string[];
  rules: readonly RuleView[] = [];
  /** What makes it another protocol than Raft. */
  rulesOff: readonly RuleView[] = [];
  /** What makes it that at any time of the shown branch. */
  rulesOffOnBranch: readonly RuleView[] = [];
  violations: readonly ViolationView[] = [];
  markers: readonly Marker[] = [];
  /** A long run has just been opened, and not all is known of it yet. */
  isBehind = false;
  readonly #rules = new Cache<RuleView[]>();
  readonly #violations = new Cache<ViolationView[]>();
  #branch = -1;
  /** The few markers that switch a rule off. */
  #switches: readonly Marker[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.scenario = cluster.experiment;
    const { script = [] } = this.scenario;
    this.clients = [
      ...new Set(script.flatMap(({ do: action }) => (action && 'client' in action ? [action.client] : []))),
    ];
  }

  /** Whether what it tells is about the branch that is shown. */
  get isOfBranch(): boolean {
    return this.#branch === this.cluster.frame().header.branch;
  }

  update(playing: boolean): void {
    const { cluster } = this;
    const { branch, step, violations, rulesOff } = cluster.frame().header;
    this.#branch = branch;
    // What follows is asked for in the present, so a paused run is always shown as it is.
    const ruled = playing ? `${branch} ${rulesOff}` : `${branch} ${rulesOff} ${step}`;
    this.rules = this.#rules.get(ruled, true, () => cluster.rules());
    this.violations = this.#violations.get(`${branch} ${violations}`, !playing, () =>
      violations > 0 ? cluster.violations() : [],
    );
    const feed = feedOf(cluster);
    const markers = feed.read(cluster);
    this.isBehind = feed.isBehind;
    if (markers !== this.markers) this.#switches = markers.filter((marker) => ruleOff(marker) !== null);
    this.markers = markers;
    const known = { scenario: this.scenario, rules: this.rules, markers: this.#switches };
    this.rulesOff = rulesEverOff(cluster, known);
    this.rulesOffOnBranch = rulesEverOffOnBranch(cluster, known);
  }
}
