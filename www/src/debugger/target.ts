import type { Cluster } from '../engine.js';
import { Breakpoints } from '../store/breakpoints/breakpoints.js';
import { whileAlive } from '../store/failure.js';

/** All that the console API knows of an element. */
export interface DebugTarget {
  /** `null` until the element is ready. */
  cluster(): Cluster | null;
  /** The element's `Store`, for Undo and notices. That type must stay out of the public declarations. */
  store?(): unknown;
  /** The breakpoints that the panel lists; `null` until the element is ready. */
  breakpoints(): Breakpoints | null;
  play(): void;
  /** Pauses playback. A call of the console that is in progress goes on. */
  pause(): void;
  seek(step: number): void;
  /** Pauses and executes `n` steps, or fewer if a breakpoint is hit. */
  step(n: number): void;
  /** The console API sets this for the site, where `raft.seek` is the element's method. */
  advice?: { afterSeek(step: number): void };
  /** Redraws, after the breakpoints have changed. */
  refresh(): void;
  /** Calls `listener` whenever another cluster has replaced the current one. */
  onNewRun(listener: () => void): void;
}

const FRAME_MS = 16;
/** More than one frame has. */
const MAX_FRAME_STEPS = 100_000;

/** The target for a cluster without an element. It cannot use `Player`, whose chunk needs a document. */
export function headless(cluster: Cluster): DebugTarget {
  const breakpoints = new Breakpoints();
  breakpoints.onRunOpened(cluster);
  const shouldStop = () => breakpoints.take() !== null || breakpoints.isInterrupted;
  let timer: ReturnType<typeof setInterval> | undefined;
  const pause = () => clearInterval(timer);
  const playFrame = () => {
    const advance = () => breakpoints.advance(cluster, cluster.frame().header.timeMs + FRAME_MS, MAX_FRAME_STEPS);
    if (whileAlive(advance) === null || shouldStop()) pause();
  };
  return {
    cluster: () => cluster,
    breakpoints: () => breakpoints,
    play() {
      pause();
      timer = setInterval(playFrame, FRAME_MS);
    },
    pause,
    seek(step) {
      pause();
      cluster.seek(Math.min(step, cluster.frame().header.headStep));
    },
    step(n) {
      pause();
      for (let done = 0; done < n; done++) if (!breakpoints.step(cluster) || shouldStop()) return;
    },
    refresh() {},
    onNewRun() {},
  };
}
