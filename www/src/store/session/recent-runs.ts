// What the run stack needs from the site's list of recent runs. `www/app/recent-runs` implements it, so no element downloads it.
//
// The database `raft-playground-runs` holds each run in the session's form, and a summary apart from it. A read before the
// write would lose the save on leaving, so new work takes a fresh key, and the same transaction deletes the key that was last
// read or written. A new position alone rewrites the run and not its summary, so it lists no deleted run again. A run's id
// never changes, and ties it to its post.

import type { Run } from '../../engine/run.js';
import type { Source } from '../sources/source.js';
import type { StoredSession } from './session.js';

/** A line that offers to continue an earlier run. */
export interface Offer {
  text: string;
  label: string;
  accept(): void;
  dismiss(): void;
}

export interface RecentRuns {
  /** Whether the tab's session is restored whatever source it began with. */
  readonly resumes: boolean;
  /** The paths under which the page may have stored its session, the preferred one first. */
  readonly paths: readonly string[];
  /** Reading it subscribes to it, as with a signal. */
  readonly offer: Offer | null;
  /** The id of a run. Undo, branches and a reload keep it. */
  idOf(run: Run): string;
  /** What the session stores with a run. */
  entryOf(run: Run): unknown;
  /** Gives a restored run the entry that was stored with it. */
  recall(run: Run, entry: unknown): void;
  /** Called with the tab's session, before that is restored or overwritten. It may change the runs' entries. */
  onSessionRead(session: StoredSession): Promise<void>;
  /** Called just before the store shows this run. */
  onRunOpened(run: Run): void;
  /** Called just before the current run is replaced. */
  onLeave(): void;
  /** A run is shown that the page did not ask for. `origin` is what the page asked for when it stored the session. */
  onReturn(origin?: Source): void;
  /** Something has changed that may have to be stored. */
  onChange(): void;
  dispose(): void;
}
