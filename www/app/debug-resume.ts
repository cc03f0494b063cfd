// Switches "Stop at Rust breakpoints" on again, on the page that follows one which had it on.

import { resumeDebugRun } from '../src/debugger/debug-engine/debug-run.js';
import type { RaftPlayground } from '../src/raft-playground.js';
import type { Store } from '../src/store/store.js';

/** The Sandbox and the Lab, a lesson, a challenge, and the first page's cluster. Any other element is a figure in a post. */
const SUBJECT_OF_PAGE = '#playground, [layout="lesson"], [challenge], .landing *';

/** `key` is the note in sessionStorage. The result is an empty notice. */
export async function resume(element: RaftPlayground, key: string): Promise<string> {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // A second reload during the download makes that fail, and must still find the note.
  let isLeaving = false;
  addEventListener('beforeunload', () => {
    isLeaving = true;
  });
  if (navigation?.type === 'reload' && element.matches(SUBJECT_OF_PAGE) && (await element.live())) {
    // Without the debug engine, playback would run past the breakpoints.
    if (!(await resumeDebugRun(element.debugTarget.store?.() as Store))) element.pause();
  }
  if (!isLeaving) sessionStorage.removeItem(key);
  return '';
}
