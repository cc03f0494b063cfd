// Switches "Stop at Rust breakpoints" on again, on the page that follows one which had it on.

import { resumeDebugRun } from '../src/devtools/debug-engine/debug-run.js';
import type { RaftPlayground } from '../src/raft-playground.js';
import type { Store } from '../src/state/store.js';

/** The Sandbox and the Lab, a lesson, a challenge, and the first page's cluster. Any other element is a figure in a post. */
const SUBJECT_OF_PAGE = '#playground, [layout="lesson"], [challenge], .landing *';

/** `key` is the note in sessionStorage, and `plays` says that the run has asked to play. The result is an empty notice. */
export async function resume(element: RaftPlayground, key: string, plays: boolean): Promise<string> {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // A second reload during the download makes that fail, and must still find the note.
  let isLeaving = false;
  addEventListener('beforeunload', () => {
    isLeaving = true;
  });
  let mayPlay = true;
  if (navigation?.type === 'reload' && element.matches(SUBJECT_OF_PAGE) && (await element.live())) {
    const { cluster } = element;
    const step = cluster?.frame().header.step;
    const isLoaded = await resumeDebugRun(element.debugTarget.store?.() as Store);
    // Playback would remove the notice of a failure, or take the run from a user who has moved it.
    mayPlay = isLoaded && element.cluster === cluster && cluster?.frame().header.step === step;
  }
  if (!isLeaving) sessionStorage.removeItem(key);
  if (plays && mayPlay) element.play();
  return '';
}
