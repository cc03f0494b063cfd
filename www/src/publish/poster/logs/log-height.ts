// The height that a baked figure reserves for its logs. The logs are then laid out for that height.

import { drawnServers, readMembership } from '../../../analysis/cluster/membership.js';
import { reveals } from '../../../scenario/presentation/highlight.js';
import { measure } from '../../../ui/graphics/text.js';
import { readStoryLogs } from '../../../views/logs/post/story-logs.js';
import { commitsOf } from '../../../views/shared/logs/commits.js';
import { linesOfLabel } from '../../../views/shared/logs/labels.js';
import { contextAt } from '../../../views/shared/logs/step-context.js';
import { chip, isDrawn } from '../blocks.js';
import { drawRequests } from '../clients.js';
import type { PosterMoment } from '../view.js';
import { drawIndexes } from './indexes.js';
import { overwrittenNotes } from './log-notes.js';
import { historyOf } from './logs.js';

const WIDTH = 330;
/** What a row grows by if a command is below its term, and if it also breaks. */
const TALLER = [8, 20] as const;
/** Rows grow only within this height. */
const MAX_ROWS_PX = 240;
const ROW_PX = 26;

/** The height of a baked figure's logs, with one line for each server. */
export const heightOfRows = (servers: number): number => 30 + Math.min(ROW_PX * servers, 50 + 16 * servers);

/** What the logs get beyond `heightOfRows`: taller rows for crowded commands, and room for what the opening caption points out. */
export function extraHeightOfLogs(scene: PosterMoment): number {
  const { run, t, story, highlight } = scene;
  const frame = run.frame();
  const rows = drawnServers(frame, readMembership(run)).length;
  const { names, columns } = readStoryLogs(run, null, { ...contextAt(story, frame.header, [], t), since: Infinity });
  const room = WIDTH - 14 - Math.min(72, Math.max(...names.map((name) => measure(name, 12, true))));
  const labels = [...columns.values()].map(({ entries }) =>
    [...entries.values()].flatMap((entry) =>
      entry.isOverwritten ? [] : entry.labels.slice(-1).map((text) => ({ ...entry, text })),
    ),
  );
  const fits = (besidesPx: number) =>
    labels.reduce(
      (sum, all) => sum + Math.max(22, ...all.map(({ text }) => Math.ceil(measure(text, 11)) + besidesPx)),
      0,
    ) <= room;
  const canBreak = labels.flat().some(({ text, kind }) => linesOfLabel(text, kind).length > 1);
  const wanted = fits(23) ? 0 : fits(11) || !canBreak ? 1 : 2;
  const taller = TALLER.slice(0, wanted).findLast((px) => rows * (ROW_PX + px) <= MAX_ROWS_PX) ?? 0;

  const history = historyOf(scene);
  const { safeIndex } = commitsOf(history, story?.given, reveals(highlight, 'commit'));
  const logs = frame.servers.map(({ id }) => run.log(id));
  const notes = overwrittenNotes(scene, history, logs, Infinity, WIDTH);
  if (safeIndex !== undefined) notes.push(chip(t.logs.safe(safeIndex), 'plain', WIDTH));
  const tables = [drawIndexes(scene, WIDTH), drawRequests(scene, WIDTH)].filter(isDrawn);
  const heights = [...notes.map(({ height }) => height + 6), ...tables.map(({ height }) => height + 10)];
  // Logs of more indexes than fit get a further line.
  if (22 * columns.size > room) heights.push(21);
  return Math.ceil(heights.reduce((sum, height) => sum + height, rows * taller));
}
