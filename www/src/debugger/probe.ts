// Finds out whether the developer tools are open, and what their debugger can do.

import { pauseTimer } from './reader/pause-timer.js';

/** Pauses the debugger, unless the last timed pause has shown that it is open. Returns whether it is. */
export function confirmDebugger(): boolean {
  if (pauseTimer.hasPaused) return true;
  pauseTimer.start();
  // biome-ignore lint/suspicious/noDebugger: the pause is what is measured
  debugger; // Resume (F8). This pause only confirms that the debugger is open.
  pauseTimer.stop();
  return pauseTimer.hasPaused;
}

/** Only V8's debugger is known to step out of JavaScript to a line of Rust. No other engine has `console.createTask`. */
export const canStepOutToRust = (): boolean => 'createTask' in console && !isFirefox();

/** Whether this code can pause. The minifier of an application's bundler may have removed the statements for that. */
export const canPause = (): boolean => /\bdebugger\b/.test(String(confirmDebugger));

/** Its debugger steps through wasm by instruction, and does not name the locals. */
export const isFirefox = (): boolean => /\bFirefox\//.test(globalThis.navigator?.userAgent ?? '');
