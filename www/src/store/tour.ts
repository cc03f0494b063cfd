import type { Store } from './store.js';

/** Set in localStorage once the user has finished or skipped the tour. */
const KEY = 'raft-playground-tour';

/** The tour is offered at most once per page load, even if storage is forbidden. */
let offered = false;

/** Starts the tour for a user who has neither finished nor skipped it. */
export function offerTour(store: Store): void {
  if (offered || !store.surface.hasTour || !store.cluster || isOver()) return;
  offered = true;
  store.set({ tour: 0 });
}

export function rememberTourIsOver(): void {
  try {
    localStorage.setItem(KEY, 'over');
  } catch {
    // Without storage, the next visit offers it again.
  }
}

function isOver(): boolean {
  try {
    return localStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}
