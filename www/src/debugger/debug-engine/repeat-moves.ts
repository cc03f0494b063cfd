// Makes a move stop at breakpoints in Rust. A move steps the cluster by itself and cannot be interrupted, so it is computed
// first. Its recorded steps are then executed again, and each is repeated in the debug engine.

import type { Cluster } from '../../engine.js';
import type { Breakpoints, RepeatStep, RunMove } from '../../store/breakpoints/breakpoints.js';
import { moveTo, positionOf } from '../../store/playback/pacing.js';
import { pacedRun } from '../../store/playback/run-ahead.js';

/** Lets `repeat` follow each step, action and move. `onMove` gets the number of a move's steps before the first is repeated. */
export function repeatStepsAndMoves(
  breakpoints: Breakpoints,
  repeat: RepeatStep,
  onMove: (steps: number) => void,
): void {
  let isComputing = false;

  function compute<T>(work: () => T): T {
    isComputing = true;
    try {
      return work();
    } finally {
      isComputing = false;
    }
  }

  function repeatFrom(cluster: Cluster, from: number): void {
    const header = () => cluster.frame().header;
    const { branch } = header();
    const end = positionOf(header());
    onMove(end.step - from);
    cluster.seek(from);
    while (breakpoints.stopsInRust && header().step < end.step && cluster.step()) {
      // An action from the console of the paused debugger starts a branch, which the rest of the move is not on.
      if (repeat(cluster) || header().branch !== branch) return;
    }
    if (header().step <= end.step) moveTo(pacedRun(cluster), end);
  }

  const runMove: RunMove = (cluster, work) => {
    // A listener may make a move during another. Its steps are repeated with those of the outer one.
    if (isComputing) return work();
    const from = cluster.frame().header.step;
    const result = compute(work);
    if (cluster.frame().header.step > from) repeatFrom(cluster, from);
    return result;
  };
  breakpoints.repeatSteps((cluster, action) => !isComputing && repeat(cluster, action), runMove);
}
