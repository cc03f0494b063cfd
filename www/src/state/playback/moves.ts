// Plays a reader's moves. A playable figure downloads this module with the engine.

import { signal } from '@preact/signals-core';
import { STATUS } from '../../engine/frame.js';
import type { Run } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import type { FrameMessage, Words } from '../../model/index.js';
import type { Story } from '../../model/story.js';
import { describeCluster, type Narration, narrate, type UserMove } from '../../moves/narrate.js';
import type { MoveRequest } from '../../moves/offer.js';
import { findScriptKey, makeMove } from '../../moves/play.js';
import { MAX_SPEED } from '../../player.js';
import type { Store } from '../store.js';
import { moveTo, planPace, positionOf } from '../story/pacing.js';
import { pacedRun } from '../story/story.js';
import { Playback } from './playback.js';

export { takeOver } from '../../moves/take-over.js';

/** The speed for which `planPace` plans. */
const PLANNED_SPEED = 0.04;
/** The shortest length of a move in which a follower installs a snapshot: two seconds, in units of the story's axis. */
const SNAPSHOT_SPAN = 2_000 * PLANNED_SPEED;

/** The author's run and its playback, which are set aside while the reader plays. */
export interface Original {
  run: Run;
  playback: Playback;
}

/** The optional moves that a figure offers. */
export interface Offer {
  /** What each of the author's buttons does. */
  presses: readonly ((cluster: Cluster) => UserMove[])[];
  offersHeal: boolean;
}

/**
 * Plays each move as a short story, from its action until the cluster has settled. `known` remains the author's story.
 */
export class MovePlayback extends Playback {
  readonly original: Original;
  readonly #cluster: Cluster;
  readonly #offer: Offer;
  readonly #latest = signal<Story | null>(null);
  #moves: UserMove[] = [];

  constructor(store: Store, cluster: Cluster, original: Original, offer: Offer) {
    super(store, cluster, original.playback.known);
    this.#offer = offer;
    this.original = original;
    this.#cluster = cluster;
  }

  override get story(): Story | null {
    const story = this.#latest.value;
    if (!story || this.store.run !== this.run) return null;
    const { branch, step } = this.run.frame().header;
    return branch === story.branch && step <= story.headStep ? story : null;
  }

  get pace(): Story | null {
    return this.story;
  }

  override get loops(): boolean {
    return false;
  }

  /** What the last move before the current step has led to. */
  get narration(): Narration {
    const { run, store } = this;
    const { step } = run.frame().header;
    const move = this.story && this.#moves.findLast((one) => one.step < step);
    const { offersHeal } = this.#offer;
    return (move && narrate(run, move, store.t, offersHeal)) ?? describeCluster(run, store.t, offersHeal);
  }

  override get caption(): Words {
    const { move, result } = this.narration;
    return { en: `${move} ${result}`.trim() };
  }

  /** Makes a move at the moment that is shown, and plays it. With `showsResult`, it goes to the end at once. */
  make(request: MoveRequest, showsResult: boolean): void {
    const { store } = this;
    const cluster = this.#cluster;
    // Playback does not slow down for a message that will never arrive.
    const paced = pacedRun(cluster, ({ from, to }: FrameMessage) => {
      const frame = cluster.frame();
      return !frame.cut(from, to) && frame.servers[to - 1]?.status === STATUS.up;
    });
    const first = positionOf(paced);
    const earlier = this.story ? this.#moves.filter(({ step }) => step < first.step) : [];
    const { events } = cluster.frame().header;
    const moves =
      request.kind === 'button'
        ? (this.#offer.presses[request.index]?.(cluster) ?? [])
        : [makeMove(cluster, request, findScriptKey(this.original.run.experiment))];
    const [move, lastMove] = [moves[0], moves.at(-1)];
    if (!move || !lastMove) return;
    const hasSnapshot = cluster.lastEvents({ since: events, kinds: ['snapshotInstalled'] }).length > 0;
    const last = positionOf(paced);
    const { branch, headStep } = cluster.frame().header;
    // Cancel out the author's `speed`, which is meant for the script. A move takes the same time in every figure.
    const scale = Math.min(store.state.speed, MAX_SPEED) / PLANNED_SPEED;
    const planned = planPace(paced, [first, last], last.step - first.step);
    const stretch = hasSnapshot ? Math.max(1, SNAPSHOT_SPAN / (planned.at(-1)?.at || 1)) : 1;
    const knots = planned.map((knot) => ({ ...knot, at: knot.at * scale * stretch }));
    const given = this.known?.given;
    this.#moves = [...earlier, ...moves];
    moveTo(paced, last);
    const { move: said = '', result = '' } = narrate(cluster, lastMove, store.t, this.#offer.offersHeal) ?? {};
    store.host.announce('move', `${said} ${result}`);
    if (!showsResult) cluster.seek(move.step + Math.max(1, move.actions.length));
    this.#latest.value = { branch, headStep, moments: [], stops: [], knots, rest: last, ...(given && { given }) };
    if (store.storyPlayer) store.storyPlayer.hasBegun = true;
    if (showsResult) store.player?.pause();
    else store.play();
    store.changed();
  }
}
