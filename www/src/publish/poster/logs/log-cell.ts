// One cell of the logs in a poster or a picture.

import { newestServer } from '../../../model/cluster/newest.js';
import type { FrameServer, LogWindow } from '../../../model/index.js';
import { isGivenEntry } from '../../../model/logs/given-logs.js';
import { conflictOf, type Overwritten } from '../../../model/logs/log-cells.js';
import { type Columns, type FixedColumns, struckText, TERM_PX, textPx } from '../../../panels/logs/columns.js';
import type { Commits } from '../../../panels/logs/commits.js';
import type { LogHistory } from '../../../panels/logs/log-history.js';
import { box, type Mark, path } from '../../../ui/graphics/marks.js';
import { LIGHT, tintOf } from '../colours.js';
import { label, type Scene } from '../view.js';
import type { Cell } from './log-content.js';
import { type Column, textIn } from './log-layout.js';
import { type Area, drawTrace, hatching, PENDING, VOLATILE } from './log-marks.js';

export const LINE = 12;
export const MARKED = { stroke: LIGHT.accent, strokeWidth: 2 };

export interface Row {
  server: FrameServer;
  name: string;
  /** Empty if it is not shown. */
  role: string;
  log: LogWindow;
  cells: Cell[];
  snapshotState: string;
}

/** What all bands share. */
export interface Table {
  scene: Scene;
  rows: Row[];
  /** Of all servers, from 1 on. */
  logs: LogWindow[];
  commits: Commits;
  history: LogHistory;
  /** The room for the names, and for the roles. */
  left: number;
  right: number;
  /** The last index that is in every snapshot, and the last of any log. */
  compacted: number;
  longest: number;
  /** The figure's own view of the same entries. */
  figure?: Columns | undefined;
  fixed?: FixedColumns | undefined;
  /** Old columns have given way to commands. */
  isTail?: boolean;
}

interface Content {
  cell: Cell | undefined;
  texts: string[];
  trace: Overwritten | undefined;
}

/** An overwritten entry takes the lower half, unless its successor needs that for its command. */
export function contentOf({ figure, fixed }: Table, row: Row, { index, width }: Column, lines: number): Content {
  const cell = row.cells.find(({ entry }) => entry.index === index);
  const texts = !cell ? [] : fixed ? cell.texts.slice(0, 1) : textIn(cell, width, lines);
  const hasRoom = texts.length < 2 && textPx(texts.join()) + TERM_PX + 4 <= width;
  const trace = figure?.rows.find(({ id }) => id === row.server.id)?.overwritten.get(index);
  return { cell, texts, trace: hasRoom ? trace : undefined };
}

export function drawCell(table: Table, row: Row, column: Column, whole: Area, lines: number): Mark[] {
  const { scene, logs, commits, history, fixed } = table;
  const { cell, texts, trace } = contentOf(table, row, column, lines);
  const area = { ...whole, height: !cell ? 0 : trace ? whole.height / 2 : whole.height };
  const rest = { ...whole, y: whole.y + area.height, height: whole.height - area.height + 1 };
  const struck = trace ? drawTrace(rest, struckText(trace.entry, column.width), trace.was !== 'uncommitted') : [];
  if (!cell) return struck;
  const { entry } = cell;
  const reference = logs[(newestServer(scene.run.frame().servers)?.id ?? 0) - 1];
  const isConflict =
    reference &&
    !isGivenEntry(scene.story?.given, entry) &&
    conflictOf(entry, { log: reference }, () => history.isSuperseded(entry));
  const isCommitted = commits.isCommitted(entry, logs);
  const look = {
    ...tintOf(entry.term),
    ...(!isCommitted && PENDING),
    ...(entry.index > row.server.durableIndex && VOLATILE),
    ...(isConflict && { stroke: LIGHT.candidate }),
    ...((cell.isMeant || (isCommitted && commits.safeIndex !== undefined)) && MARKED),
  };
  return [
    ...struck,
    path(box(area.x, area.y, area.width, area.height, trace ? 3 : 5), look),
    ...(isConflict ? [hatching(area)] : []),
    ...cellText(String(entry.term), texts, area, trace ? 11 : (fixed?.font ?? 11)),
  ];
}

export const stacked = (lines: string[], x: number, middle: number, size = 11): Mark[] =>
  lines.map((line, i) => label(line.trim(), x, middle + (i - (lines.length - 1) / 2) * LINE, { size }));

/** The term stands in the corner, unless there is no command. */
function cellText(term: string, texts: string[], { x, y, width, height }: Area, size: number): Mark[] {
  const [centre, middle] = [x + width / 2, y + height / 2];
  // The dots lie below the term, where they take no width.
  if (texts.length === 0 || texts[0] === '…')
    return [...stacked([term], centre, middle), ...stacked(texts, centre, middle + 5)];
  const isLow = height < 20;
  return [
    label(term, x + 3, y + 6.5, { size: 11, anchor: 'start' }),
    ...stacked(
      texts,
      centre + (isLow ? TERM_PX / 2 : 0),
      middle + (isLow ? 0 : Math.min(5, height / 6, height / 2 - size * 0.62)),
      size,
    ),
  ];
}
