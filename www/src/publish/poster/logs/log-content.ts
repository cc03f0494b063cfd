// What the logs of a poster or a picture contain.

import { hasEntry, reveals } from '../../../model/figure/highlight.js';
import type { LogEntryView, LogWindow } from '../../../model/index.js';
import { isGivenEntry } from '../../../model/logs/given-logs.js';
import { type Commits, commitsOf } from '../../../panels/logs/commits.js';
import { describeWindow } from '../../../panels/logs/labels.js';
import { LogHistory } from '../../../panels/logs/log-history.js';
import { stateText } from '../../../panels/logs/snapshots.js';
import type { Scene } from '../view.js';

export interface Cell {
  entry: LogEntryView;
  /** What the entry says, and then shorter forms of that. */
  texts: string[];
  isMeant: boolean;
}

export function historyOf({ run, story, highlight }: Scene): { history: LogHistory; commits: Commits } {
  const history = new LogHistory(run, story?.given?.events);
  history.update();
  return { history, commits: commitsOf(history, story?.given, reveals(highlight, 'commit')) };
}

export function cellsOf({ run, t, highlight, story }: Scene, log: LogWindow): Cell[] {
  const { server, entries } = log;
  const described = describeWindow(run, log, t);
  return entries.map((entry) => {
    // The commands of the paper's Figure 7 are their terms.
    const texts = described.get(entry.index)?.labels.filter((text) => text !== String(entry.term)) ?? [];
    const isMeant = hasEntry(highlight, server, entry.index, entry.index);
    return { entry, texts: isGivenEntry(story?.given, entry) ? [] : texts, isMeant };
  });
}

/** Empty after given logs, because the state then has values of their invented history. */
export function snapshotStateOf({ t, story }: Scene, history: LogHistory, log: LogWindow): string {
  if (story?.given || log.lastIncludedIndex === 0) return '';
  return stateText(history.snapshotState(log.server, log.lastIncludedIndex), t);
}
