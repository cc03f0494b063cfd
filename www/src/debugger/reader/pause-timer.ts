// No API tells whether the developer tools are open, but a `debugger` statement takes time only if they are.
// This file is in the folder on the ignore list, so that stepping on from a pause does not stop in it.

/** Above the resolution of `performance.now()`, and below the time that any debugger needs to pause and resume. */
const MIN_PAUSE_MS = 1.5;

let startMs = 0;

export const pauseTimer = {
  /** Whether a debugger paused before the last `stop`. */
  hasPaused: false,
  start(): void {
    startMs = performance.now();
  },
  stop(): void {
    pauseTimer.hasPaused = performance.now() - startMs > MIN_PAUSE_MS;
  },
  /** For a function that ends with its `debugger` statement, because another statement would cost the user a key press. */
  stoppedAfter: (pause: () => void) => (): void => {
    pause();
    pauseTimer.stop();
  },
};
