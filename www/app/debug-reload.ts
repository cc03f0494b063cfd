// Keeps "Stop at Rust breakpoints" on across a reload of the tab. Every visitor downloads this file, and debug-resume.ts does the rest.

import type { RaftPlayground } from '../src/raft-playground.js';
import type { Store } from '../src/store/store.js';

/** It is in sessionStorage from the unloading of a debugged page until the next page has dealt with it. */
const KEY = 'raft-playground-debug';

/** Returns a function to call for each run that is ready. */
export function keepRustBreakpoints(): (element: RaftPlayground) => void {
  let wasOn: unknown;
  try {
    wasOn = sessionStorage[KEY];
    addEventListener('pagehide', () => {
      for (const element of document.querySelectorAll('raft-playground'))
        if (element.debugTarget?.breakpoints()?.stopsInRust) sessionStorage[KEY] = 1;
    });
    // A page that returns from the back/forward cache has kept its own mode.
    addEventListener('pageshow', ({ persisted }) => persisted && sessionStorage.removeItem(KEY));
  } catch {
    // Storage is forbidden, so the mode ends with the page.
  }
  return (element) => {
    if (!wasOn) return;
    wasOn = false;
    const store = element.debugTarget.store?.() as Store;
    // `autoplay` and a restored session are about to call `play`, which has to wait for the debug engine.
    store.hold(true);
    void store.report(
      import('./debug-resume.js').then((it) => it.resume(element, KEY)).finally(() => store.hold(false)),
    );
  };
}
