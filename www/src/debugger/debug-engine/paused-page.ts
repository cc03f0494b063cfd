// What the page does before and after a pause, for "Debug this", `stepInto`, `breakOn` and breakpoints in Rust.

import type { Store } from '../../store/store.js';
import type { UiState } from '../../store/ui-state.js';

/** A paused page runs no script, so every panel is drawn now. `message` is the notice or the banner about the pause. */
export function beforePause(store: Store, message: Partial<UiState> = {}): void {
  store.say('');
  store.set(message);
  store.changed();
  store.host.scheduler.flush?.();
}

/** Replaces that message before the browser paints again. Of several steps in a row, only the last one is drawn. */
export function afterPause(store: Store, message: Partial<UiState>): void {
  store.set(message);
  queueMicrotask(() => store.host.scheduler.flush?.());
}
