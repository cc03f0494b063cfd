import { QuorumFinder } from '../../analysis/cluster/quorum-finder.js';
import type { TermStart } from '../../analysis/events/terms.js';
import type { MembershipGoal } from '../../analysis/membership-request.js';
import { foldMoves } from '../../analysis/move-notes.js';
import { can, type Run } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import { type Strings, withAllWords } from '../../i18n/index.js';
import type { AuthorMark } from '../author-marks.js';
import { Breakpoints } from '../breakpoints/breakpoints.js';
import { COMMANDS } from '../commands/handlers.js';
import { followAnswers } from '../queries/consistency-check.js';
import { withoutIgnoredCandidates } from '../queries/ignored-candidates.js';
import { memberTermStarts } from '../queries/member-terms.js';
import { BranchBook } from '../runs/branches.js';
import type { Loading } from '../runs/loading.js';
import { type Loader, RunStack } from '../runs/run-stack.js';
import { openSource } from '../sources/source.js';
import type { Store } from '../store.js';
import { AutomaticRequests } from './automatic-requests.js';
import { goalInProgress } from './membership-requests.js';
import { onBranch } from './stored-goals.js';

/**
 * The parts of the store that need the engine. The application passes this class to its store, and a recorded figure
 * downloads it when it switches to the engine.
 */
export class LiveStore {
  readonly branches = new BranchBook();
  readonly breakpoints = new Breakpoints();
  /** The captions and assertions that an earlier release stored with a run. They are stored again unchanged. */
  readonly storedMarks = new WeakMap<Run, AuthorMark[]>();
  readonly stack: RunStack;
  readonly commands = COMMANDS;
  readonly openSource = openSource;
  readonly foldMoves = foldMoves;
  readonly withoutIgnoredCandidates = withoutIgnoredCandidates;
  readonly onBranch = onBranch;
  readonly #store: Store;
  #automatic: AutomaticRequests | null = null;
  #isAutomaticHeld = false;
  #isRequesting = false;
  #stopFollowingActions: (() => void) | undefined;

  constructor(store: Store, loading: Loading, loader: Loader) {
    this.#store = store;
    this.stack = new RunStack(store, loading, loader);
  }

  /** Called just before the store shows this run. */
  onRunOpened(run: Run): void {
    this.breakpoints.onRunOpened(run);
    this.stack.recent?.onRunOpened(run);
    this.#automatic = can(run, 'cluster') ? new AutomaticRequests() : null;
    this.#stopFollowingActions?.();
    this.#stopFollowingActions = can(run, 'cluster') ? this.#followActions(run) : undefined;
  }

  /** On the site, has the checker check the answers that are new. Call it after each change of the run. */
  checkNewAnswers(): void {
    const store = this.#store;
    const { run, surface, host } = store;
    if (!surface.checksAnswers || !host.markup.isOnSite?.() || !can(run, 'act')) return;
    followAnswers(run, false, () => store.run === run && store.changed());
  }

  /** Also stops listening to the cluster, which may be the page's and outlive the element. */
  dispose(): void {
    this.#stopFollowingActions?.();
    this.breakpoints.repeatSteps(null);
    this.stack.dispose();
  }

  /** Puts the actions that a script makes directly on the undo stack. The automatic requests are not the user's. */
  #followActions(cluster: Cluster): () => void {
    return cluster.onAction((_, { branch, forked }) => {
      if (this.#isRequesting || this.#store.run !== cluster) return;
      this.#store.state.undo.add({ branch, step: cluster.frame().header.step - 1, opensBranch: forked });
    });
  }

  /** The membership change in progress at the moment that is shown. */
  get goal(): MembershipGoal | null {
    const { cluster, surface, state } = this.#store;
    return cluster && surface.continuesMembership ? goalInProgress(cluster, state.goals) : null;
  }

  /** Makes the requests that the user has asked to be made while the run plays. */
  makeDueRequests(): void {
    const store = this.#store;
    const automatic = this.#automatic;
    const { cluster } = store;
    if (!cluster || !automatic || this.#isAutomaticHeld) return;
    this.#isRequesting = true;
    store.attempt(() => automatic.act(cluster, store.state.traffic, this.goal));
    this.#isRequesting = false;
  }

  /**
   * Makes a request that is due, or else executes the next step. It never does both, so that the user sees each. Returns
   * whether the same run is shown at a later step.
   */
  stepOrRequest(): boolean {
    const { run, player } = this.#store;
    const from = run?.frame().header.step;
    const hasMoved = () => this.#store.run === run && run?.frame().header.step !== from;
    this.makeDueRequests();
    if (hasMoved()) return true;
    this.#isAutomaticHeld = true;
    try {
      player?.step();
    } finally {
      this.#isAutomaticHeld = false;
    }
    return hasMoved();
  }

  /** Where the bands of terms begin in the application. Elsewhere it is `undefined`, and a band is the highest term of any server. */
  termStarts(): readonly TermStart[] | undefined {
    const store = this.#store;
    const { cluster } = store;
    const applies = cluster && store.surface.isSandbox;
    return applies ? memberTermStarts(cluster, store.summary.markers) : undefined;
  }

  newQuorumFinder(): QuorumFinder {
    return new QuorumFinder();
  }

  /** Like `Store.say`, but first loads the full set of strings, which a recorded figure does not have yet. */
  say(pick: (t: Strings) => string, problem = false): void {
    withAllWords(this.#store.t, (t) => this.#store.say(pick(t), problem));
  }
}
