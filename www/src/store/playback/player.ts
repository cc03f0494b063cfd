/**
 * Wall time → simulated time.
 *
 * Knows neither the DOM nor Raft: what it plays and what wakes it up are handed in.
 */
export interface Playable {
  readonly timeMs: number;
  readonly step: number;
  readonly headStep: number;
  /** Runs every step due up to a moment, at most `maxSteps`; returns the steps executed. */
  advanceTo(timeMs: number, maxSteps: number): number;
  /** Executes the next step; `false` when nothing is scheduled. */
  stepOnce(): boolean;
  seek(step: number): void;
  /** Moment of the next step, or -1 when nothing is scheduled. */
  readonly nextTimeMs: number;
  /** Nothing visible is in progress; only timers run. */
  readonly quiet: boolean;
}

/** Something that calls back once per frame, such as `requestAnimationFrame`. */
export interface Scheduler {
  now(): number;
  request(callback: () => void): number;
  cancel(handle: number): void;
  /** Draws now what the next frame would draw. */
  flush?(): void;
}

/** `steps` when the position changed, `state` when it began or stopped playing or the speed changed. */
export type PlayerChange = 'steps' | 'state';

export type Going = 'play' | 'search' | 'go';

export interface PlayerOptions {
  scheduler: Scheduler;
  /** Called after each change. */
  onChange: (change: PlayerChange) => void;
  /** Called when the playable throws; the player has stopped by then. */
  onError: (error: unknown) => void;
  /**
   * Asked after each batch of steps, and after each single one; `true` stops the player. `play`: whatever may be of interest on the
   * way; `search`: only what cannot be passed by; `go`: the user has said where to.
   */
  shouldStop?: (how: Going) => boolean;
  /** Whether steps are slow, and a debugger may pause in them. */
  isDebugged?: () => boolean;
  speed?: number;
}

/** Slowest and fastest ratio of simulated to real time; above the fastest it runs as fast as it goes. */
export const MIN_SPEED = 0.01;
export const MAX_SPEED = 100;
/** As fast as the machine allows. */
export const FULL_SPEED = Number.POSITIVE_INFINITY;

/** Script time that one frame may take. */
const BUDGET_MS = 8;
const BATCH = 32;
const FRAME_MS = 16;
/** Simulated time that one batch may cross at full speed. */
const FULL_STRIDE_MS = 1_000;
/** Slow motion is for watching messages: a quiet stretch at least this long passes that much faster. */
const QUIET_MS = 30;
const IDLE_SPEEDUP = 6;
/** From this speed on, quiet stretches are not sped up. */
const SKIP_IDLE_BELOW_SPEED = 0.5;
/** A frame that comes late (a hidden tab, a breakpoint) must not turn into a leap. */
const MAX_FRAME_MS = 100;

/** Told when a fast-forward is over; `isDone`: nobody has interrupted it. */
type FastForwardEnd = (isDone: boolean) => void;

export class Player {
  readonly #run: Playable;
  readonly #options: PlayerOptions;
  #speed: number;
  #cancelTick: (() => void) | undefined;
  #wanted = false;
  #suspended = false;
  #last = 0;
  #isSkippingIdle = false;
  #isFastForwarding = false;
  /** The step at which a fast-forward ends. */
  #until = Number.POSITIVE_INFINITY;
  #onFastForwardEnd: FastForwardEnd | null = null;

  constructor(run: Playable, options: PlayerOptions) {
    this.#run = run;
    this.#options = options;
    this.#speed = options.speed ?? 1;
  }

  /** Whether it plays or will go on as soon as it is no longer suspended. */
  get playing(): boolean {
    return this.#wanted;
  }

  /** Whether it is passing through a quiet stretch faster than its speed says. */
  get isSkippingIdle(): boolean {
    return this.#isSkippingIdle;
  }

  /** Whether it runs as fast as it goes to somewhere. */
  get isFastForwarding(): boolean {
    return this.#isFastForwarding;
  }

  /** Simulated milliseconds per real millisecond. */
  get speed(): number {
    return this.#speed;
  }

  set speed(value: number) {
    if (!(value > 0)) throw new RangeError('speed must be above 0');
    this.#speed = value > MAX_SPEED ? FULL_SPEED : Math.max(MIN_SPEED, value);
    this.#options.onChange('state');
  }

  play(): void {
    if (this.#wanted) return;
    this.#wanted = true;
    this.#start();
    this.#options.onChange('state');
  }

  /** Plays as fast as it goes until it stops, at a step at the latest; the speed stays what it was. */
  fastForward(until = Number.POSITIVE_INFINITY, onEnd: FastForwardEnd | null = null): void {
    this.#isFastForwarding = true;
    this.#until = until;
    // Who asks once more on the way still began where they began.
    this.#onFastForwardEnd = onEnd && (this.#onFastForwardEnd ?? onEnd);
    this.play();
  }

  pause(): void {
    this.#end(false);
  }

  /** Holds still while nobody can see it, and goes on afterwards. */
  suspend(suspended: boolean): void {
    if (this.#suspended === suspended) return;
    this.#suspended = suspended;
    if (suspended) this.#stop();
    else if (this.#wanted) this.#start();
  }

  /** Pauses and executes `n` steps, or fewer if it is asked to stop. Returns how many there were to execute. */
  step(n = 1): number {
    this.pause();
    let done = 0;
    let stop = false;
    this.#guard(() => {
      while (done < n && !stop && this.#run.stepOnce()) {
        done++;
        stop = this.#options.shouldStop?.('go') ?? false;
      }
    });
    this.#options.onChange('steps');
    if (stop) this.#options.onChange('state');
    return done;
  }

  stepBack(n = 1): void {
    this.seek(Math.max(0, this.#run.step - n));
  }

  /** Pauses and shows a recorded step; steps beyond the recorded ones show the last. */
  seek(step: number): void {
    this.pause();
    this.#guard(() => this.#run.seek(Math.min(Math.max(0, step), this.#run.headStep)));
    this.#options.onChange('steps');
  }

  dispose(): void {
    this.#wanted = false;
    this.#stop();
  }

  #start(): void {
    if (this.#suspended || this.#cancelTick) return;
    this.#last = this.#options.scheduler.now();
    this.#requestTick();
  }

  #requestTick(): void {
    const { scheduler, isDebugged } = this.#options;
    if (isDebugged?.()) {
      // Chromium does not paint a page that is paused inside an animation frame.
      const timer = setTimeout(this.#tick, Math.max(0, this.#last + FRAME_MS - scheduler.now()));
      this.#cancelTick = () => clearTimeout(timer);
    } else {
      const handle = scheduler.request(this.#tick);
      this.#cancelTick = () => scheduler.cancel(handle);
    }
  }

  #stop(): void {
    this.#cancelTick?.();
    this.#cancelTick = undefined;
  }

  readonly #tick = (): void => {
    this.#cancelTick = undefined;
    const { scheduler } = this.#options;
    const now = scheduler.now();
    const elapsed = Math.min(now - this.#last, MAX_FRAME_MS);
    this.#last = now;
    let stop = false;
    const ok = this.#guard(() => {
      stop = this.#advance(now, elapsed);
    });
    this.#options.onChange('steps');
    // Whoever was told may have stopped it and let it play again.
    if (!ok || !this.#wanted || this.#cancelTick) return;
    if (stop) this.#end(true);
    else if (!this.#suspended) this.#requestTick();
  };

  /** Moves on by one frame. `true`: there is nothing more to play, or it was asked to stop. */
  #advance(now: number, elapsed: number): boolean {
    const { scheduler, shouldStop, isDebugged } = this.#options;
    const how = Number.isFinite(this.#until) ? 'go' : this.#isFastForwarding ? 'search' : 'play';
    const full = this.#isFastForwarding || this.#speed === FULL_SPEED;
    const target = full ? 0 : this.#target(elapsed);
    for (;;) {
      const batch = Math.min(isDebugged?.() ? 1 : BATCH, this.#until - this.#run.step);
      if (this.#run.nextTimeMs < 0 || batch <= 0) return true;
      const steps = this.#run.advanceTo(full ? this.#run.timeMs + FULL_STRIDE_MS : target, batch);
      if (steps > 0 && shouldStop?.(how)) return true;
      // A listener may have paused it meanwhile.
      if (!this.#wanted) return false;
      if ((!full && steps < batch) || scheduler.now() - now > BUDGET_MS) return false;
    }
  }

  /** Where one frame leads to. Skipping idle time never leads beyond the next step. */
  #target(elapsed: number): number {
    const { timeMs, nextTimeMs, quiet } = this.#run;
    const target = timeMs + elapsed * this.#speed;
    const far = quiet && nextTimeMs - timeMs > QUIET_MS;
    // Once begun, skipping lasts until the step that ends the quiet.
    this.#isSkippingIdle =
      this.#speed < SKIP_IDLE_BELOW_SPEED && quiet && nextTimeMs > timeMs && (far || this.#isSkippingIdle);
    if (!this.#isSkippingIdle) return target;
    return Math.max(target, Math.min(nextTimeMs, timeMs + elapsed * this.#speed * IDLE_SPEEDUP));
  }

  #end(isDone: boolean): void {
    const onFastForwardEnd = this.#onFastForwardEnd;
    this.#endFastForward();
    if (!this.#wanted) return;
    this.#wanted = false;
    this.#isSkippingIdle = false;
    this.#stop();
    this.#options.onChange('state');
    onFastForwardEnd?.(isDone);
  }

  #endFastForward(): void {
    this.#isFastForwarding = false;
    this.#onFastForwardEnd = null;
    this.#until = Number.POSITIVE_INFINITY;
  }

  #guard(work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      this.#wanted = false;
      this.#endFastForward();
      this.#stop();
      this.#options.onError(error);
      return false;
    }
  }
}
