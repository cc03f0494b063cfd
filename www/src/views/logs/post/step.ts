// The cells and the legend of a post's logs at one step, with the place of every text. The page and the posters only paint this.

import { newestServer } from '../../../analysis/cluster/newest.js';
import type { FrameServer } from '../../../analysis/index.js';
import type { Run } from '../../../engine/run.js';
import { hasServer, reveals } from '../../../scenario/presentation/highlight.js';
import {
  type Cell,
  cellsOf,
  hasBarBefore,
  type IndexPointer,
  isHighlighted,
  type LogRow,
  type LogState,
  revealedMarks,
} from '../../../scenario/presentation/log-cells.js';
import { abridged, OMITTED } from '../../../ui/graphics/abridge.js';
import type { LogHistory } from '../../shared/logs/log-history.js';
import { readLogs } from '../../shared/logs/read.js';
import { snapshotForms } from '../../shared/logs/snapshots.js';
import { labelsInPost, type StepContext } from '../../shared/logs/step-context.js';
import type { Span } from '../axis.js';
import { type LegendItem, legendOf } from './legend.js';
import {
  cellPxOf,
  commandsOf,
  fontIn,
  GAP,
  INSET,
  indexText,
  LETTER_PX,
  LOW_ROW_PX,
  type LogsLayout,
  leastRowPx,
  linesIn,
  SMALL,
  termPx,
  widthAt,
} from './plan.js';

/** Lines of text around a center, which is relative to the corner of their cell. */
export interface CellText {
  lines: string[];
  x: number;
  y: number;
  size: number;
}

/** What marks a log that goes on beyond the columns in view. */
export const EDGE_SIGNS = { before: '‹', after: '›' } as const;

export interface DrawnCell {
  cell: Cell;
  /** Its box. Cells are `GAP` apart. */
  x: number;
  width: number;
  isHighlighted: boolean;
  /** It is in the prefix of given logs that every future leader has. */
  isSafe: boolean;
  /** It is on a crashed server, and a highlight presents it as lost. */
  isDestroyed: boolean;
  term?: CellText;
  /** A command, or what a snapshot holds. */
  text?: CellText;
  /** The dots that stand for a command without room. */
  dots?: CellText;
  /** The overwritten entry. If it `isTag`, it lies on the cell's upper edge. */
  struck?: CellText & { width: number; isTag: boolean };
  letters: { mark: IndexPointer; x: number; y: number }[];
  /** Where the bar of its server's commitIndex is. */
  bar: 'before' | 'after' | null;
}

export interface DrawnRow {
  row: LogRow;
  name: string;
  isHighlighted: boolean;
  cells: DrawnCell[];
  /** Whether it has entries before and after the columns that are in view. */
  isCut: { before: boolean; after: boolean };
  /** Its role, or where it ends if that is before these columns. */
  notes: { text: string; x: number; isRole: boolean }[];
}

export interface DrawnLogs {
  state: LogState;
  columns: { index: number; text: string; x: number; width: number }[];
  /** Where the last column ends. */
  right: number;
  rows: DrawnRow[];
  legend: LegendItem[];
}

export function logsAt(layout: LogsLayout, run: Run, history: LogHistory, context: StepContext, span: Span): DrawnLogs {
  const { t, highlight } = context;
  const { head, story, measure } = layout;
  const reference = newestServer(run.frame().servers) as FrameServer;
  const state = readLogs({ ...context, run, history, reference }, span);
  let right = head.px;
  const columns = Array.from({ length: span.count }, (_, i) => {
    const index = span.first + i;
    const width = Math.floor(widthAt(layout, index) * layout.stretch);
    right += width;
    return { index, text: indexText(index, story), x: right - width, width };
  });
  const last = span.first + span.count - 1;
  // The roles stay in one place, behind all columns of the story.
  const storyPx = [...layout.columns.values()].reduce((sum, px) => sum + Math.floor(px * layout.stretch), head.px);
  const rolesX = Math.min(Math.max(right, storyPx), head.px + layout.roomPx * layout.stretch) + 5;

  const rows = state.rows.map((row): DrawnRow => {
    const cells = cellsOf(row, state.reference, span).map((cell) => {
      const covered = columns.filter(({ index }) => cell.first <= index && index <= cell.last);
      const width = covered.reduce((sum, column) => sum + column.width, -GAP);
      // Texts are chosen for the width before stretching, so that a poster has the same.
      const roomPx = covered.reduce((sum, { index }) => sum + widthAt(layout, index), -GAP - 2 * INSET);
      return { ...drawCell({ layout, context, state, row, width, roomPx }, cell), x: covered[0]?.x ?? 0 };
    });
    const endsBefore = row.lastIndex > 0 && row.lastIndex < span.first && !cells.some(({ struck }) => struck);
    const ending = t.logs.endsAt(row.lastIndex);
    const endingPx = measure(ending, SMALL);
    // The note steps aside for letters.
    let endingX = head.px + 4;
    for (const { x, width, letters } of cells)
      if (letters.length > 0 && x + width - letters.length * LETTER_PX < endingX + endingPx + 4)
        endingX = x + width + 4;
    const hasEnding = endsBefore && endingX + endingPx <= head.px + layout.roomPx * layout.stretch;
    const role =
      layout.roles === 'words' && abridged(row.note ?? '', (text) => measure(text, SMALL) <= layout.width - rolesX);
    return {
      row,
      name: head.names[row.id - 1] ?? '',
      isHighlighted: hasServer(highlight, row.id),
      cells,
      isCut: { before: span.first > story.first && row.lastIndex > 0 && !hasEnding, after: row.lastIndex > last },
      notes: [
        ...(hasEnding ? [{ text: ending, x: endingX, isRole: false }] : []),
        ...(role ? [{ text: role, x: rolesX, isRole: true }] : []),
      ],
    };
  });
  return { state, columns, right, rows, legend: legendOf(rows, state, context) };
}

interface CellPlace {
  layout: LogsLayout;
  context: StepContext;
  state: LogState;
  row: LogRow;
  width: number;
  /** The width that its texts have. */
  roomPx: number;
}

function drawCell(place: CellPlace, cell: Cell): Omit<DrawnCell, 'x'> {
  const { layout, context, state, row, width, roomPx } = place;
  const { rowPx, font, isTermAbove, measure } = layout;
  const { highlight, given } = context;
  const height = cellPxOf(layout);
  const small = fontIn(layout, SMALL);
  const marks = revealedMarks(highlight).filter((mark) => cell.marks.includes(mark));
  const lettersPx = marks.length * LETTER_PX;
  const lettersAt = (y: number) =>
    marks.map((mark, i) => ({ mark, x: width - 1 - lettersPx + (i + 0.5) * LETTER_PX, y }));
  const drawn = {
    cell,
    width,
    isHighlighted: isHighlighted(highlight, row.id, cell),
    isSafe: cell.kind === 'entry' && cell.committed && state.safeIndex !== undefined,
    isDestroyed: cell.kind === 'entry' && row.look === 'crashed' && reveals(highlight, 'destroyed'),
    letters: lettersAt(height / 2),
    bar: cell.marks.includes('commit') ? ('after' as const) : hasBarBefore(row, cell) ? ('before' as const) : null,
  };
  const centred = (lines: string[], size: number) => ({ lines, size, x: (width - lettersPx) / 2, y: height / 2 });
  if (cell.kind === 'snapshot') return { ...drawn, text: centred(snapshotLines(place, roomPx - lettersPx), small) };

  const old = cell.overwritten?.entry;
  // An overwritten entry shows its command, or its term if it has none.
  const oldLabels = old ? labelsInPost(old, cell.overwritten?.labels, given) : [];
  const oldLabel = old && (oldLabels[0] ?? String(old.term));
  const struckIn = (px: number) => {
    const fits = (text: string) => measure(text, SMALL) <= px;
    const text = oldLabel && (oldLabels.find(fits) ?? abridged(oldLabel, fits, commandsOf(layout)));
    return text && (fits(text) || cell.kind === 'empty')
      ? { lines: [text], size: small, width: Math.ceil(measure(text, SMALL)), isTag: false }
      : undefined;
  };
  if (cell.kind === 'empty') {
    const struck = struckIn(roomPx - lettersPx);
    return { ...drawn, ...(struck && { struck: { ...centred([], SMALL), ...struck } }) };
  }

  // The term is in the upper left corner, and a struck command and letters in the upper right one. An entry without a command
  // has its term in the command's place.
  const { entry } = cell;
  const labels = labelsInPost(entry, row.labels.get(entry.index), given);
  const ownTermPx = termPx(entry.term, measure);
  const linesFor = (px: number) => linesIn(layout, { ...entry, labels }, px - (isTermAbove ? 0 : ownTermPx));
  // In a low row, all share the one line.
  const command = linesFor(roomPx - (rowPx < LOW_ROW_PX ? lettersPx : 0));
  const isOmitted = labels.length > 0 && command.length === 0;
  const cornerPx = command.length > 0 || (isOmitted && isTermAbove) ? ownTermPx : 0;
  const leftPx = isTermAbove ? 0 : cornerPx;
  const widthOf = (lines: string[]) => Math.ceil(Math.max(...lines.map((line) => measure(line, font))));
  const lines = !cornerPx ? [String(entry.term)] : isOmitted ? [OMITTED] : command;
  const freePx = roomPx - leftPx - widthOf(lines) - lettersPx;
  const wantedPx = oldLabel ? measure(oldLabel, SMALL) + GAP : 0;
  const isInline = !isTermAbove && (rowPx < LOW_ROW_PX || wantedPx <= freePx);
  const struck = struckIn(isInline ? freePx - GAP : roomPx - cornerPx - lettersPx + (isTermAbove ? 0 : INSET));
  const areLettersInline = !isTermAbove && (isInline || freePx >= 0);
  const rightPx = (areLettersInline ? lettersPx : 0) + (isInline && struck ? struck.width + GAP : 0);
  const hasTop = cornerPx > 0 || (!isInline && (struck !== undefined || lettersPx > 0));
  const isTag = !isTermAbove && !isInline;
  const isRoomy = isTermAbove && rowPx > leastRowPx(font, layout.lines, true);
  const topY = Math.min(INSET + 4 + Number(isRoomy), height / 2);
  const lowest = Math.max(height / 2, height - INSET - (lines.length * (font + 1) - 1) / 2);
  const y = !hasTop ? height / 2 : isTermAbove ? (height + topY + 1) / 2 : Math.min(lowest, height / 2 + 3);
  const x = Math.min((width + leftPx) / 2, width - INSET - rightPx - widthOf(lines) / 2);
  const main = { lines, size: fontIn(layout, font), x: rightPx > 0 ? x : (width + leftPx) / 2, y };
  const term = { lines: [String(entry.term)], size: small, x: INSET + (cornerPx - GAP) / 2, y: topY };
  const struckX = width - (isTag ? 1 : INSET) - lettersPx - (struck?.width ?? 0) / 2;
  return {
    ...drawn,
    term: cornerPx ? term : { ...main, y: y - Number(isOmitted) },
    ...(command.length > 0 && { text: main }),
    ...(isOmitted && { dots: cornerPx ? main : { ...main, lines: [OMITTED], y: Math.min(y + 3, height - 5.5) } }),
    ...(struck && { struck: { ...struck, x: struckX, y: isTag ? 2 : isInline ? y : topY, isTag } }),
    letters: lettersAt(areLettersInline ? height / 2 : isTag ? 3 : 6),
  };
}

/** The fullest form that fits. A state that does not fit whole is cut. */
function snapshotLines({ layout, context, row, state: { rows } }: CellPlace, px: number): string[] {
  const { rowPx, measure } = layout;
  const state = row.snapshotState ?? '';
  const forms = snapshotForms(row.log, state, rowPx >= leastRowPx(SMALL, 2, false), context.t);
  const fits = (line: string) => measure(line, SMALL) <= px;
  const isWhole = (lines: string[]) => lines.every(fits);
  const whole = forms.find(({ lines }) => isWhole(lines));
  if (whole && (whole.hasState || !state)) return whole.lines;
  const head = forms.at(-2)?.lines[0] ?? '';
  const withState = (text: string) => (forms[0]?.lines.length === 2 ? [head, text] : [`${head}: ${text}`]);
  const others = rows.flatMap(({ snapshotState }) => snapshotState || []);
  const cut = withState(abridged(state, (text) => isWhole(withState(text)), others));
  if (state && isWhole(cut)) return cut;
  return whole?.lines ?? [[`≤${row.log.lastIncludedIndex}`].find(fits) ?? OMITTED];
}
