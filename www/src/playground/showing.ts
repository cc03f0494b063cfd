import { pause } from '../engine/pause.js';
import type { Cluster } from '../engine.js';
import type { Player } from '../player.js';
import type { Panes } from './panes.js';
import type { Sight } from './sight.js';

/** What is read rather than watched follows a playing cluster at a distance: one view after the other, so far apart. */
const NEXT_VIEW_MS = 14;
/** A frame that comes late brings more views up to date, but no more than these, or the next one would come later still. */
const MOST_VIEWS = 2;
/** A view that took so long to draw leaves no time for more. */
const LONG_MS = 5;
/** With so many messages it takes longer to show everything than a button may take to answer. */
const CROWDED_MESSAGES = 100;

/** The run that is shown, and who has to know how far the views are. */
export interface Shown {
  cluster(): Cluster | null;
  player(): Player | null;
  /** The controls are up to date. */
  onAnswer(): void;
  /** Everything is. */
  onShown(cluster: Cluster): void;
  /** Does what comes later, and tells what goes wrong. */
  attempt(work: () => void): void;
}

/** Which view is drawn when: whoever presses a button gets an answer first, and the page never stands still for all of them. */
export class Showing {
  readonly #panes: Panes;
  readonly #sight: Sight;
  readonly #shown: Shown;
  #followedAt = 0;
  /** Only the controls show the present moment. */
  #isBehind = false;
  /** Only the ring shows an earlier moment. */
  #isUndrawn = false;
  /** How many want the views to stay as they are, and whether there was something else to show meanwhile. */
  #holders = 0;
  #isOwed = false;

  constructor(panes: Panes, sight: Sight, shown: Shown) {
    this.#panes = panes;
    this.#sight = sight;
    this.#shown = shown;
  }

  /**
   * Draws each view once, with a pause before each: the first time takes longest. It finds its place at once, since otherwise the next
   * picture has to wait for that, too; unless it has already taken its time. Leaves off when the run is gone.
   */
  async unfold(cluster: Cluster, isGone = () => false): Promise<void> {
    await pause();
    if (!isGone()) this.#panes.prepare(cluster);
    for (let isAll = false; !isAll; ) {
      await pause();
      const began = performance.now();
      isAll = isGone() || this.#panes.follow(cluster, this.#sight, 1);
      if (performance.now() - began > LONG_MS) await pause();
      this.#panes.settle();
      // Whoever waits for all of them has much to do.
      if (isAll) await pause();
    }
  }

  /** Lets everything else be seen first: the ring of a new or crowded run takes its time. */
  drawRingLater(): void {
    if (this.#isUndrawn) return;
    this.#isUndrawn = true;
    this.#afterPaint(() => {
      this.#isUndrawn = false;
      const cluster = this.#shown.cluster();
      if (this.#holders > 0) this.#isOwed = true;
      else if (cluster) this.#panes.draw(cluster, this.#sight);
    });
  }

  /** A part of the page has been fetched. It finds its place before the next picture is made, which takes long enough. */
  arrive(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    this.#panes.catchUp(cluster, this.#sight);
    void pause().then(() => this.#panes.settle());
  }

  /** The run has gone on or back. */
  step(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    if (!this.#shown.player()?.playing) this.refresh();
    else if (!this.#isBehind && this.#holders === 0) {
      if (!this.#isUndrawn) this.#panes.draw(cluster, this.#sight);
      // Not in the same breath as the ring and the picture.
      void pause().then(() => this.#shown.attempt(() => this.#follow()));
    }
  }

  /** The button that was pressed answers first. What else has to change can wait until that is seen. */
  answer(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    this.#lookAtPace();
    this.#panes.steer(cluster, this.#sight);
    this.#shown.onAnswer();
    if (this.#isBehind) return;
    this.#isBehind = true;
    this.#afterPaint(() => {
      // A run that plays brings its views up to date in turn.
      if (this.#isBehind && !this.#shown.player()?.playing) this.#showAll();
      this.#isBehind = false;
    });
  }

  /** Shows the present moment everywhere. */
  refresh(): void {
    const cluster = this.#shown.cluster();
    if (cluster && isCrowded(cluster)) this.answer();
    else this.#showAll();
  }

  /** Leaves the views as they are until a work is done that looks at them. */
  async holdStill<T>(work: () => Promise<T>): Promise<T> {
    this.#holders++;
    try {
      return await work();
    } finally {
      this.#holders--;
      if (this.#isOwed) this.#afterPaint(() => this.#showAll());
    }
  }

  #showAll(): void {
    const cluster = this.#shown.cluster();
    this.#isOwed = this.#holders > 0;
    if (!cluster || this.#isOwed) return;
    this.#isBehind = false;
    this.#lookAtPace();
    const isAll = this.#panes.refresh(cluster, this.#sight);
    if (!isAll) this.#afterPaint(() => !this.#shown.player()?.playing && this.#showAll());
    if (isCrowded(cluster)) this.drawRingLater();
    else if (!this.#isUndrawn) this.#panes.draw(cluster, this.#sight);
    this.#shown.onShown(cluster);
  }

  #follow(): void {
    const cluster = this.#shown.cluster();
    if (!cluster || !this.#shown.player()?.playing || this.#holders > 0) return;
    const now = performance.now();
    const due = Math.min(MOST_VIEWS, Math.floor((now - this.#followedAt) / NEXT_VIEW_MS));
    if (due === 0) return;
    this.#followedAt = now;
    this.#lookAtPace();
    if (this.#panes.follow(cluster, this.#sight, due)) this.#shown.onShown(cluster);
    this.#panes.settle();
  }

  #lookAtPace(): void {
    this.#sight.hurrying = this.#shown.player()?.hurrying ?? false;
  }

  #afterPaint(act: () => void): void {
    // The next picture is painted between the two.
    requestAnimationFrame(() => setTimeout(() => this.#shown.attempt(act)));
  }
}

const isCrowded = (cluster: Cluster): boolean => cluster.frame().header.messages >= CROWDED_MESSAGES;
