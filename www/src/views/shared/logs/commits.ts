// Which commit marks the logs show. Those of the history behind given logs are invented, so they are left out.

import type { LogEntryView, LogWindow } from '../../../analysis/index.js';
import { type GivenLogs, isInventedCommit } from '../../../scenario/given-logs.js';
import type { LogHistory } from './log-history.js';

export interface Commits {
  /** The end of the safe prefix, if that is marked in place of commits. */
  safeIndex: number | undefined;
  showsIndex(commitIndex: number): boolean;
  isCommitted(server: number, entry: LogEntryView, logs: readonly LogWindow[]): boolean;
}

/** `isAsked`: the highlight has the target `commit`. */
export function commitsOf(history: LogHistory, given: GivenLogs | undefined, isAsked: boolean): Commits {
  if (given && isInventedCommit(given, history.highestCommit))
    return {
      safeIndex: isAsked ? given.safePrefix.length : undefined,
      showsIndex: () => false,
      isCommitted: (_, { index, term }) => isAsked && given.safePrefix[index - 1] === term,
    };
  return {
    safeIndex: undefined,
    showsIndex: (commitIndex) => isAsked || !isInventedCommit(given, commitIndex),
    isCommitted: (server, entry, logs) => history.isCommitted(server, entry, logs),
  };
}
