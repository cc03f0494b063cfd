// Reads what the logs of a post must show at one step.

import { newestServer } from '../../../analysis/cluster/newest.js';
import type { FrameServer } from '../../../analysis/index.js';
import type { Run } from '../../../engine/run.js';
import { hasEntry } from '../../../scenario/presentation/highlight.js';
import { cellsOf, type LogRow, revealedMarks } from '../../../scenario/presentation/log-cells.js';
import type { LogHistory } from '../../shared/logs/log-history.js';
import { readLogs } from '../../shared/logs/read.js';
import type { StepContext } from '../../shared/logs/step-context.js';
import { addEntry, columnAt, type StoryColumn, type StoryLogs, type Subjects, subjectsAt } from './story-logs.js';

/** This many columns are read on each side of a wanted one, which is more than a window has. */
const REACH = 40;

export interface StepNeeds extends Subjects {
  /** The story with only the entries and the roles of this step. */
  logs: StoryLogs;
  /** The last index that has anything to draw. */
  end: number;
  /** Where all logs are in snapshots, or else the story's first index. */
  start: number;
  /** The rows that have a snapshot's cell. */
  snapshots: LogRow[];
}

export function needsAt(story: StoryLogs, run: Run, history: LogHistory, context: StepContext): StepNeeds {
  const { highlight, given } = context;
  const subjects = subjectsAt(run, context);
  const end = Math.max(story.first, ...subjects.wanted);
  const source = { ...context, run, history, reference: newestServer(run.frame().servers) as FrameServer };
  const letters = revealedMarks(highlight);
  const columns = new Map<number, StoryColumn>();
  let next = story.first;
  for (const index of [...subjects.wanted, end].sort((a, b) => a - b)) {
    const first = Math.max(next, index - REACH);
    const span = { first, count: Math.min(end, index + REACH) - first + 1 };
    if (span.count < 1) continue;
    next = first + span.count;
    for (let at = first; at < next; at++) columnAt(columns, at);
    const { rows, reference } = readLogs(source, span);
    for (const row of rows)
      for (const cell of cellsOf(row, reference, span)) {
        const { last: at, marks, overwritten } = cell;
        const column = columnAt(columns, at);
        const isNamed = hasEntry(highlight, row.id, at, at) || subjects.named.includes(at);
        column.letters = Math.max(column.letters, letters.filter((mark) => marks.includes(mark)).length);
        if (cell.kind === 'entry') addEntry(columns, cell.entry, row.labels.get(at), given).isNamed ||= isNamed;
        if (!overwritten) continue;
        const struck = addEntry(columns, overwritten.entry, overwritten.labels, given);
        struck.isOverwritten = true;
        struck.isNamed ||= isNamed;
      }
  }
  const { rows } = readLogs(source, { first: story.first, count: 1 });
  return {
    ...subjects,
    logs: { ...story, columns, roles: new Set(rows.map(({ note }) => note ?? '')) },
    end,
    start: Math.max(story.first, Math.min(end, ...rows.map(({ log }) => log.lastDiscardedIndex))),
    snapshots: rows.filter(({ log }) => log.lastDiscardedIndex >= story.first),
  };
}
