// Plays a reader's moves. A playable figure downloads this module with the engine.

import { signal } from '@preact/signals-core';
import type { Words } from '../../analysis/index.js';
import type { Run } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import type { MoveRequest } from '../../moves/offer.js';
import { findScriptKey, makeMove } from '../../moves/play.js';
import { interruptedAt } from '../../moves/user-move.js';
import { describeCluster, type Narration, type narrate, type UserMove } from '../../narration/moves/narrate.js';
import type { Controls } from '../../narration/moves/situation.js';
import type { Story } from '../../scenario/presentation/story.js';
import type { Store } from '../store.js';
import { PLANNED_SPEED, planMovePace } from './move-pace.js';
import { moveTo, positionOf } from './pacing.js';
import { Playback } from './playback.js';
import { MAX_SPEED } from './player.js';
import { pacedRun } from './run-ahead.js';

export { takeOver } from '../../moves/take-over.js';
export { narrate } from '../../narration/moves/narrate.js';

/** The author's run and its playback, which are set aside while the reader plays. */
export interface Original {
  run: Run;
  playback: Playback;
}

/** The optional moves that a figure offers. */
export interface Offer extends Controls {
  /** With buttons, it describes a whole press. */
  narrate: typeof narrate;
  /** What each of the author's buttons does. */
  presses: readonly ((cluster: Cluster) => UserMove[])[];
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
    return (move && this.#offer.narrate(run, move, store.t, this.#offer)) ?? describeCluster(run, store.t, this.#offer);
  }

  override get caption(): Words {
    const { move, result } = this.narration;
    return { en: `${move} ${result}`.trim() };
  }

  /** Goes to the end of the move that is playing. */
  skipToEnd(): void {
    const rest = this.story?.rest;
    if (rest && this.store.state.playing) moveTo(pacedRun(this.#cluster), rest);
  }

  /** Makes a move at the moment that is shown, and plays it. With `showsResult`, it goes to the end at once. */
  make(request: MoveRequest, showsResult: boolean): void {
    const { breakpoints } = this.store.liveStore;
    // Shows a debugged move's result at once, because playing it would hit its breakpoints again.
    breakpoints.move(this.#cluster, () => this.#make(request, showsResult || breakpoints.stopsInRust));
  }

  #make(request: MoveRequest, showsResult: boolean): void {
    const { store } = this;
    const cluster = this.#cluster;
    const paced = pacedRun(cluster);
    const first = positionOf(paced);
    const earlier = this.story ? this.#moves.filter(({ step }) => step < first.step) : [];
    const interrupts = this.story && interruptedAt(this.#moves, first.step);
    const moves =
      request.kind === 'button'
        ? (this.#offer.presses[request.index]?.(cluster) ?? [])
        : [makeMove(cluster, request, findScriptKey(this.original.run.experiment))];
    const [move, lastMove] = [moves[0], moves.at(-1)];
    if (!move || !lastMove) return;
    if (interrupts) for (const one of moves) one.interrupts = interrupts;
    const last = positionOf(paced);
    const { branch, headStep } = cluster.frame().header;
    // Cancel out the author's `speed`, which is meant for the script. A move takes the same time in every figure.
    const scale = Math.min(store.state.speed, MAX_SPEED) / PLANNED_SPEED;
    const knots = planMovePace(cluster, moves, first).map((knot) => ({ ...knot, at: knot.at * scale }));
    const given = this.known?.given;
    this.#moves = [...earlier, ...moves];
    moveTo(paced, last);
    const { move: said = '', result = '' } = this.#offer.narrate(cluster, lastMove, store.t, this.#offer) ?? {};
    store.host.announce('move', `${said} ${result}`);
    if (!showsResult) cluster.seek(move.step + Math.max(1, move.actions.length));
    this.#latest.value = { branch, headStep, moments: [], stops: [], knots, rest: last, ...(given && { given }) };
    store.storyPlayer?.begin();
    if (showsResult) store.player?.pause();
    else store.play();
    store.changed();
  }
}
