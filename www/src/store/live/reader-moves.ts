// Manages a reader's moves in a figure with `allow`. It loads the engine at the first move, queues moves while that
// loads, and discards them on a reset.

import { signal } from '@preact/signals-core';
import { appearance, type FrameServer } from '../../analysis/index.js';
import { completeEngine } from '../../engine/loading/module.js';
import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { checkPlayable } from '../../moves/check.js';
import { moveLabels } from '../../moves/labels.js';
import { type MoveRequest, moveOn, whyUnavailable } from '../../moves/offer.js';
import type { Narration } from '../../narration/moves/narrate.js';
import { type AllowWord, checkAllow, parseAllow } from '../../scenario/presentation/allow.js';
import { type Position, startOf } from '../../scenario/presentation/story.js';
import { type ButtonLine, buttonsIn, changeMembership } from '../../scenario/text-form/parser/button-line.js';
import { failureOf, isLoadFailure, loadModule } from '../failure.js';
import type { MovePlayback, Original } from '../playback/moves.js';
import { moveTo, positionOf } from '../playback/pacing.js';
import type { Playback } from '../playback/playback.js';
import { pacedRun } from '../playback/run-ahead.js';
import type { Store } from '../store.js';

/** A move during playback forks the run, and the engine limits the branches. After this many, play goes on in a new cluster. */
const MAX_BRANCHES = 50;

/** Downloads everything that a move needs. */
export async function loadEngine(hasButtons: boolean) {
  const buttonCode = hasButtons ? import('../playback/press-buttons.js') : undefined;
  const code = loadModule(Promise.all([import('../playback/moves.js'), import('./live-store.js'), buttonCode]));
  const [[moves, { LiveStore }, buttons]] = await Promise.all([code, completeEngine()]);
  return { ...moves, LiveStore, buttons };
}

export class ReaderMoves {
  /** The moves that wait for the engine. */
  readonly queue = signal<readonly MoveRequest[]>([]);
  /** The last attempt to load the engine has failed, and the figure has not been reset since. */
  readonly hasFailed = signal(false);
  /** The number of moves since the figure was opened or reset. */
  count = 0;
  readonly #store: Store;
  readonly #attribute: (name: string) => string | null;
  readonly #script: () => string;
  #buttons = { script: '', list: buttonsIn('') };
  #playback: MovePlayback | undefined;
  /** Where the figure opened. */
  #opening: Position | undefined;
  /** Incremented when the moves are discarded, so that a download that finishes later has no effect. */
  #generation = 0;

  /** `script` returns the figure's text, which has the author's buttons. */
  constructor(store: Store, attribute: (name: string) => string | null, script: () => string) {
    this.#script = script;
    this.#store = store;
    this.#attribute = attribute;
  }

  /** The moves that the attribute `allow` names. */
  get allowed(): AllowWord[] {
    const value = this.#attribute('allow');
    try {
      checkAllow(this.#attribute);
      return value === null ? [] : parseAllow(value);
    } catch {
      // `check` reports the error, which is then shown instead of the run.
      return [];
    }
  }

  /** The author's buttons. */
  get buttons(): readonly ButtonLine[] {
    const script = this.#script();
    if (script !== this.#buttons.script) this.#buttons = { script, list: buttonsIn(script) };
    return this.#buttons.list;
  }

  /** Whether a button can change the membership, so that the ring keeps room for that. */
  get changesMembership(): boolean {
    return changeMembership(this.buttons);
  }

  /** `undefined` until the first move has been made. */
  get narration(): Narration | undefined {
    return this.#current?.narration;
  }

  /** False only while the figure is as it opened. */
  get canReset(): boolean {
    const { run, storyPlayer } = this.#store;
    const now = run?.frame().header;
    const hasLeft = storyPlayer?.hasBegun || now?.step !== this.#opening?.step || now?.timeMs !== this.#opening?.timeMs;
    return hasLeft || this.queue.value.length > 0 || this.hasFailed.value || this.count > 0;
  }

  get #current(): MovePlayback | undefined {
    return this.#store.playback === this.#playback ? this.#playback : undefined;
  }

  /** Throws if the attribute `allow` conflicts with another attribute, or if a reader cannot make moves in this run. */
  check(run: Run | null): void {
    checkAllow(this.#attribute);
    if (run && this.#attribute('allow') !== null) checkPlayable(run);
  }

  /** Called just before the store shows a new run at its current step. */
  onRunOpened(run: Run): void {
    this.#playback?.original.run.dispose();
    this.#opening = positionOf(run.frame().header);
    this.hasFailed.value = false;
    this.#clearMoves();
  }

  /** The name of a server as a button: what a tap does, and its state. */
  tapLabel(server: FrameServer, t: CoreStrings): string {
    return `${moveLabels(t).names[moveOn(server)]}: ${t.serverLabel(server, appearance(server))}`;
  }

  /** Crashes, restarts or resumes a server. */
  tap(server: FrameServer): void {
    const queued = this.queue.value.findLast((request) => 'server' in request && request.server === server.id);
    const kind = queued ? (queued.kind === 'crash' ? 'restart' : 'crash') : moveOn(server);
    this.request({ kind, server: server.id });
  }

  request(request: MoveRequest): void {
    const store = this.#store;
    const isWaiting = this.queue.value.length > 0;
    const count = ++this.count;
    if (!isWaiting && this.#current && (store.run?.branches().length ?? 0) < MAX_BRANCHES)
      this.#makeMove(request, false);
    else {
      this.queue.value = [...this.queue.value, request];
      if (!isWaiting) void this.#takeOver();
    }
    const label = request.kind === 'button' ? this.buttons[request.index]?.label : undefined;
    store.host.notify('move', { kind: request.kind, count, ...(label && { label }) });
  }

  /** Discards the moves, and shows the figure as it opened. */
  reset(): void {
    const store = this.#store;
    store.player?.pause();
    this.discard();
    this.hasFailed.value = false;
    const { run, cluster, playback, storyPlayer } = store;
    const story = playback?.known;
    const opening = this.#opening ?? story?.rest ?? (story ? startOf(story) : { step: 0, timeMs: 0 });
    if (story) cluster?.switchBranch(story.branch, 0);
    if (run) moveTo(pacedRun(run), opening);
    storyPlayer?.preview();
    store.say('');
    if (this.#attribute('autoplay') !== null && !store.state.still) store.play();
    store.changed();
  }

  /** Returns to the author's run, at the moment of the first move. */
  discard(): void {
    const store = this.#store;
    const original = this.#current?.original;
    if (original) {
      store.swap(original.run, original.playback).storyPlayer.begin();
      if (store.loader.isLive) queueMicrotask(() => void store.loader.live());
    }
    this.#clearMoves();
  }

  #clearMoves(): void {
    const hadMoves = this.count > 0;
    this.#playback = undefined;
    this.#generation++;
    this.count = 0;
    if (!hadMoves) return;
    this.queue.value = [];
    this.#store.host.notify('move', { kind: 'reset', count: 0 });
  }

  #makeMove(request: MoveRequest, skipsAnimation: boolean): void {
    const { run, state } = this.#store;
    // Finishes the previous move first. A leader takes one membership change at a time, and must not refuse one because playback is slow.
    const button = request.kind === 'button' && this.buttons[request.index];
    if (button && changeMembership([button])) this.#current?.skipToEnd();
    // An earlier move in the queue may have made this one unavailable.
    if (run && !whyUnavailable(run.frame(), request.kind))
      this.#store.attempt(() => this.#current?.make(request, skipsAnimation || state.still));
  }

  /** Loads the engine, replaces the shown run by a copy that the reader can change, and makes the queued moves. */
  async #takeOver(): Promise<void> {
    const store = this.#store;
    const generation = this.#generation;
    const wasPlaying = store.state.playing;
    store.player?.pause();
    this.hasFailed.value = false;
    try {
      const { MovePlayback, narrate, takeOver, LiveStore, buttons } = await loadEngine(this.buttons.length > 0);
      if (generation !== this.#generation || !store.run) return;
      const presses = buttons?.compileButtons(this.#script()) ?? [];
      const cluster = await takeOver(store.run);
      const { run, playback } = store;
      if (generation !== this.#generation || !run) return cluster.dispose();
      const original: Original = this.#current?.original ?? { run, playback: playback as Playback };
      store.loader.createLiveStore(LiveStore);
      const allowed = parseAllow(this.#attribute('allow') ?? '');
      this.#playback = new MovePlayback(store, cluster, original, {
        presses,
        narrate: buttons?.narratePress ?? narrate,
        offersHeal: allowed.includes('partition'),
        offersRestart: allowed.includes('crash'),
      });
      store.swap(cluster, this.#playback, run === original.run);
      const requests = this.queue.value;
      this.queue.value = [];
      for (const request of requests) this.#makeMove(request, request !== requests.at(-1));
    } catch (error) {
      if (generation !== this.#generation) return;
      this.discard();
      if (!isLoadFailure(error)) return store.fail(error);
      this.hasFailed.value = true;
      store.host.notify('error', { code: 'loadFailed', message: failureOf(error).message });
      if (wasPlaying) store.play();
    }
  }
}
