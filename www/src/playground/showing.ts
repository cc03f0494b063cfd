import { pause } from '../engine/pause.js';
import type { Cluster } from '../engine.js';
import type { Player } from '../player.js';
import { afterPicture } from '../ui/after-picture.js';
import type { Panes } from './panes.js';
import type { Sight } from './sight.js';

/** What is read rather than watched follows a playing cluster at a distance: one view after the other, so far apart. */
const NEXT_VIEW_MS = 14;
/** A frame that comes late brings more views up to date, but no more than these, or the next one would come later still. */
const MOST_VIEWS = 2;
/** A view that took so long to draw leaves no time for more. */
const LONG_MS = 5;
/** Views that take no longer than this can be done in a row. */
const SHORT_MS = 2;
/** With so many of any of these, it takes longer to show another moment everywhere than a button may take to answer. */
const HEAVY = { messages: 100, servers: 10, headStep: 10_000 };

/** The run that is shown, and who has to know how far the views are. */
export interface Shown {
  cluster(): Cluster | null;
  player(): Player | null;
  /** The controls are up to date. */
  onAnswer(): void;
  /** So is everything else, or it is about to be. */
  onShown(cluster: Cluster): void;
  /** As `holdFocus`. */
  holdFocus(): () => void;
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
  /** What all views show, of a run that stands still. */
  #moment = '';
  /** The views are brought up to date one by one, and will have to be once more. */
  #isInTurn = false;
  #isAskedAgain = false;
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
    const start = performance.now();
    if (!isGone()) this.#panes.prepare(cluster);
    await this.#settle(start);
    for (let isAll = false; !isAll; ) {
      await pause();
      const began = performance.now();
      isAll = isGone() || this.#panes.follow(cluster, this.#sight, 1);
      await this.#settle(began);
      // Whoever waits for all of them has much to do.
      if (isAll) await pause();
    }
  }

  /** Lets everything else be seen first: the ring of a new run takes its time. */
  begin(): void {
    this.#moment = '';
    if (this.#isUndrawn) return;
    this.#isUndrawn = true;
    this.#afterPaint(() => {
      this.#isUndrawn = false;
      this.#withRun((cluster) => this.#drawRing(cluster));
    });
  }

  /** The next refresh has as much to do as one of another moment. */
  expectMuch(): void {
    this.#moment = '';
  }

  /** A part of the page has been fetched. It finds its place before the next picture is made, which takes long enough. */
  arrive(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    this.#panes.catchUp(cluster, this.#sight);
    void breath().then(() => this.#panes.settle());
  }

  /** The run has gone on or back. */
  step(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    if (!this.#shown.player()?.playing) this.refresh();
    else if (!this.#isBehind && this.#holders === 0) void this.#playOn(cluster);
  }

  /** The button that was pressed answers first. What else has to change can wait until that is seen. */
  answer(): void {
    const cluster = this.#shown.cluster();
    if (!cluster) return;
    this.#moment = '';
    this.#lookAtPace();
    this.#panes.steer(cluster, this.#sight);
    this.#shown.onAnswer();
    if (isHeavy(cluster)) this.#panes.settle();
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
    if (!cluster || !this.#isMuch(cluster)) return void this.#showAll();
    this.answer();
    this.#shown.onShown(cluster);
  }

  /** Lets the views come up to date, and leaves them as they are until a work is done that looks at them. */
  async holdStill<T>(work: () => Promise<T>): Promise<T> {
    while (this.#isBehind || this.#isInTurn) await new Promise<void>(afterPicture);
    // While it plays, the open panel may not have had its turn.
    if (this.#sight.playing) this.#withRun((cluster) => this.#panes.catchUp(cluster, this.#sight));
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
    if (this.#isMuch(cluster)) return void this.#showInTurn();
    this.#panes.refresh(cluster, this.#sight);
    this.#drawRing(cluster);
    this.#finish(cluster);
  }

  /** Whether more has to be drawn than can be at once. */
  #isMuch(cluster: Cluster): boolean {
    return isHeavy(cluster) && this.#moment !== momentOf(cluster, this.#sight);
  }

  /** A round is not given up for a later moment: whoever drags the scrubber would never see the last views move. */
  async #showInTurn(): Promise<void> {
    this.#isAskedAgain = this.#isInTurn;
    if (this.#isInTurn) return;
    this.#isInTurn = true;
    for (const part of [...this.#panes.parts(this.#sight), (cluster: Cluster) => this.#drawRing(cluster)]) {
      const keepFocus = this.#shown.holdFocus();
      const began = performance.now();
      this.#withRun(part);
      await this.#settle(began);
      keepFocus();
      if (performance.now() - began > SHORT_MS) await pause();
    }
    this.#isInTurn = false;
    this.#withRun((cluster) => {
      if (this.#isAskedAgain) this.#showAll();
      else if (!this.#isBehind) this.#finish(cluster);
    });
  }

  #finish(cluster: Cluster): void {
    const isAll = this.#panes.knowsAll(cluster);
    this.#moment = isAll && !this.#isOwed && !this.#sight.playing ? momentOf(cluster, this.#sight) : '';
    if (!isAll) this.#afterPaint(() => !this.#shown.player()?.playing && this.#showAll());
    this.#shown.onShown(cluster);
  }

  /** The views follow in another breath than the ring, and a heavy ring in another than the steps and the picture. */
  async #playOn(cluster: Cluster): Promise<void> {
    if (isHeavy(cluster)) await pause();
    this.#withRun((shown) => this.#drawRing(shown));
    await pause();
    this.#withRun((shown) => this.#follow(shown));
  }

  #drawRing(cluster: Cluster): void {
    if (this.#isUndrawn) return;
    this.#panes.draw(cluster, this.#sight);
    if (isHeavy(cluster)) void breath().then(() => this.#panes.settle());
  }

  /** Draws something of the run that is shown by now, unless the views are to stay as they are. */
  #withRun(work: (cluster: Cluster) => void): void {
    const cluster = this.#shown.cluster();
    if (this.#holders > 0) this.#isOwed = true;
    else if (cluster) this.#shown.attempt(() => work(cluster));
  }

  #follow(cluster: Cluster): void {
    if (!this.#shown.player()?.playing) return;
    const now = performance.now();
    const due = Math.min(MOST_VIEWS, Math.floor((now - this.#followedAt) / NEXT_VIEW_MS));
    if (due === 0) return;
    this.#followedAt = now;
    this.#lookAtPace();
    const keepFocus = this.#shown.holdFocus();
    if (this.#panes.follow(cluster, this.#sight, due)) this.#shown.onShown(cluster);
    void this.#settle(now).then(keepFocus);
  }

  /** Lays out what was drawn, so that the next picture need not; at once, unless the drawing has used up the time. */
  async #settle(began: number): Promise<void> {
    if (performance.now() - began > LONG_MS) await breath();
    this.#panes.settle();
  }

  #lookAtPace(): void {
    this.#sight.hurrying = this.#shown.player()?.hurrying ?? false;
  }

  #afterPaint(act: () => void): void {
    afterPicture(() => this.#shown.attempt(act));
  }
}

/** A pause that is over before the next picture, where a browser can be asked for that. */
const breath = (): Promise<void> => globalThis.scheduler?.postTask(() => {}, { priority: 'user-blocking' }) ?? pause();

/** Runs with a long branch, whichever is shown. */
const long = new WeakSet<Cluster>();

function isHeavy(cluster: Cluster): boolean {
  const { messages, servers, headStep } = cluster.frame().header;
  if (headStep >= HEAVY.headStep) long.add(cluster);
  return messages >= HEAVY.messages || servers >= HEAVY.servers || long.has(cluster);
}

function momentOf(cluster: Cluster, { panel }: Sight): string {
  const { branch, step } = cluster.frame().header;
  return `${branch} ${step} ${panel}`;
}
