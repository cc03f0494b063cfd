// The actions of the console. Unlike those of `Cluster`, they stop at breakpoints, and each call is one step for Undo.

import type { StagingMove } from '../analysis/staging-move.js';
import * as shapes from '../engine/argument-checks.js';
import type { DeliveryOptions } from '../engine/cluster.js';
import { isBroken, pairsWith } from '../engine/links.js';
import { spareToAdd } from '../engine/waiting/submit.js';
import type { Action, ActOutcome, Cluster } from '../engine.js';
import { withPanelWords } from '../i18n/index.js';
import { nextChange } from '../moves/next-change/changes.js';
import { stageMove } from '../moves/staging/staging.js';
import type { Breakpoints } from '../store/breakpoints/breakpoints.js';
import { stepToChange } from '../store/live/next-change.js';
import type { Store } from '../store/store.js';
import { warnIfFailed } from './advice.js';
import { warnIfLong } from './debug-engine/debug-run.js';
import { isManual } from './manual-delivery.js';
import type { DebugTarget } from './target.js';

/** As in `Cluster.deliverAll`. */
const MAX_DELIVERIES = 10_000;

export const storeOf = (target: DebugTarget): Store | null => (target.store?.() ?? null) as Store | null;

export class Driver {
  readonly #target: DebugTarget;
  readonly #cluster: Cluster;
  readonly #breakpoints: Breakpoints;

  constructor(target: DebugTarget, cluster: Cluster, breakpoints: Breakpoints) {
    this.#target = target;
    this.#cluster = cluster;
    this.#breakpoints = breakpoints;
  }

  act(action: (cluster: Cluster) => ActOutcome): void {
    this.#change(() => {
      const { refused, operation } = this.#breakpoints.act(this.#cluster, () => action(this.#cluster));
      const spare = spareToAdd(this.#cluster, refused);
      const advice = spare === null ? '' : `. First call raft.changeMembership({ addLearner: ${spare} })`;
      if (refused) console.warn('%s', `Refused: ${refused.text}${advice}`);
      if (operation !== undefined) storeOf(this.#target)?.summary.noteRequest(operation);
    });
  }

  /** A move cannot be resumed, so it runs past `breakOn`. */
  stage(move: StagingMove): void {
    storeOf(this.#target)?.replay?.finish();
    const cluster = this.#cluster;
    this.#change(() => this.#breakpoints.move(cluster, () => warnIfFailed(cluster, stageMove(cluster, move))));
  }

  nextChange(): void {
    const run = this.#cluster;
    const breakpoints = this.#breakpoints;
    const store = storeOf(this.#target);
    this.#target.pause();
    if (store?.player) stepToChange({ store, run, player: store.player }, 1);
    else nextChange(run, () => breakpoints.step(run) && !breakpoints.take() && !breakpoints.isInterrupted);
    this.#target.refresh();
  }

  /** Delivers one message at a time, so that a breakpoint leaves the rest in flight. */
  deliverAll(options: DeliveryOptions): void {
    const cluster = this.#cluster;
    const { limit = MAX_DELIVERIES } = shapes.delivery(options, 'options');
    const remaining = () => cluster.deliverAll({ ...options, limit: 0 }).remaining;
    if (remaining() === 0) return;
    // Each request has a reply.
    warnIfLong(this.#breakpoints, { steps: Math.min(limit, 2 * remaining()) });
    this.#change(() => {
      for (let done = 0; done < limit; done++) {
        const { delivered, lost } = this.#breakpoints.act(cluster, () => cluster.deliverAll({ ...options, limit: 1 }));
        if (this.#breakpoints.take() || this.#breakpoints.isInterrupted || delivered + lost === 0) return;
      }
      if (options.limit === undefined && remaining() > 0)
        console.warn('%s', `Stopped after ${limit} deliveries, with ${remaining()} left. Pass { limit } for more.`);
    });
  }

  /** The mode is part of the run, so Undo, seeks and links keep it. */
  setManual(on: boolean): void {
    const type = on ? 'holdLink' : 'releaseLink';
    this.#actAll(
      pairsWith(this.#cluster.frame(), ({ held }) => Boolean(held) !== on).map((pair) => ({ type, ...pair })),
    );
    const store = storeOf(this.#target);
    // The notice covers a log, so the next action removes it. The links keep their marks.
    if (on && store)
      void store.report(withPanelWords(store.t).then((t) => (isManual(this.#cluster) ? t.manualDelivery : '')));
  }

  /** The action `heal` would also release the messages that wait for a manual delivery. */
  heal(): void {
    const broken = pairsWith(this.#cluster.frame(), isBroken);
    this.#actAll(isManual(this.#cluster) ? broken.map((pair) => ({ type: 'mend', ...pair })) : [{ type: 'heal' }]);
  }

  #actAll(actions: Action[]): void {
    const cluster = this.#cluster;
    if (actions.length === 0) return;
    this.#change(() => {
      for (const action of actions) this.#breakpoints.act(cluster, () => cluster.act(action));
    });
  }

  #change(work: () => void): void {
    const store = storeOf(this.#target);
    if (store) store.state.undo.act(this.#cluster, work);
    else work();
    // The hit must not stop the player the next time.
    this.#breakpoints.take();
    this.#target.pause();
    store?.say('');
    this.#target.refresh();
  }
}
