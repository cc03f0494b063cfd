// Fits the layout of a story to one step. It holds still unless that would hide what the step is about.

import type { CoreStrings } from '../../../i18n/index.js';
import type { LogRow } from '../../../scenario/presentation/log-cells.js';
import { snapshotForms } from '../../shared/logs/snapshots.js';
import { contains, type Span } from '../axis.js';
import type { StepNeeds } from './needs.js';
import {
  type ColumnForm,
  columnPx,
  EDGE_PX,
  LETTER_PX,
  type LogsLayout,
  layOutLogs,
  leastRowPx,
  PADDING,
  rolesPxOf,
  SMALL,
  widthAt,
  widthsOf,
  windowAt,
} from './plan.js';
import { indexesIn } from './story-logs.js';

/** Every entry of a log of this length is in view, if only as its term. */
const SHORT_LOG = 9;
/** A narrower column has no use for the start of a long command. */
const MIN_CUT_PX = 72;

export interface FittedLogs {
  layout: LogsLayout;
  span: Span;
}

/** The first layout that shows all that is needed: the story's layout, one for this step alone, or one with narrowed columns. */
export function fitLogs(ofStory: LogsLayout, needs: StepNeeds, step: number, t: CoreStrings): FittedLogs {
  const { logs, highlighted, marked, named, wanted, end } = needs;
  const needed = [...highlighted, ...marked, ...named, ...surroundingsOf(needs)].filter((index) =>
    logs.columns.has(index),
  );
  const shown = (layout: LogsLayout, indexes = needed) =>
    withSnapshots({ layout, span: windowAt(layout, step, [...indexes, ...wanted], end) }, needs, t);
  const suffices = ({ layout, span }: FittedLogs) =>
    needed.every((index) => contains(span, index)) &&
    highlightedSnapshots(needs).every((row) => (lackingPx(layout, span.first, row, needs, t).at(-1) ?? 0) <= 0);

  const kept = shown(withColumns(ofStory, needs));
  // A role that the story's captions lack, such as a candidate's, may use the room that the columns leave.
  const columnsPx = [...kept.layout.columns.values()].reduce((sum, px) => sum + px, 0);
  const rolesPx = rolesPxOf(ofStory.story, ofStory) + Math.max(0, ofStory.roomPx - columnsPx);
  const keepsRoles = !ofStory.roles || (ofStory.roles === 'words' && rolesPxOf(logs, ofStory) <= rolesPx);
  const isKept = suffices(kept);
  if (isKept && keepsRoles && ofStory.isWhole && kept.span.count > end - logs.first) return kept;
  const own = layOutLogs(logs, ofStory.size, ofStory.measure, ofStory);
  const gainsRoles = !keepsRoles && (own.roles === 'words' || ofStory.roles === 'words');
  if (isKept && !gainsRoles && !(own.isWhole && hidesMore(kept, needs))) return kept;
  // Keeps the story's widths for the columns that this step has not read, because a reader can scroll to them.
  const far = [...kept.layout.columns].filter(([index]) => index <= end);
  const layout = { ...own, columns: new Map([...far, ...own.columns]) };
  const alone = shown(layout);
  if (suffices(alone)) return alone;
  const { columns, range } = narrowed(layout, needs, t);
  return shown({ ...layout, columns }, range);
}

const highlightedSnapshots = ({ snapshots, marked }: StepNeeds): LogRow[] =>
  snapshots.filter(({ log, snapshotState }) => snapshotState && marked.includes(log.lastDiscardedIndex));

/** Whether it leaves out a column or cuts a command. */
const hidesMore = ({ layout, span }: FittedLogs, { logs, end }: StepNeeds): boolean =>
  span.count <= end - logs.first ||
  [...logs.columns].some(
    ([index, column]) => columnPx(index, column, { ...layout, mostPx: Infinity }) > widthAt(layout, index),
  );

const isShort = ({ start, end }: StepNeeds): boolean => end - start < SHORT_LOG;

/** The ends of a short log, or the neighbours of an old highlighted entry. */
const surroundingsOf = (needs: StepNeeds): number[] =>
  isShort(needs) ? [needs.end, needs.start] : neighboursOf(needs);

/** As many indexes as a short log has, around a highlighted entry that is far from the end of a longer one. */
function neighboursOf(needs: StepNeeds): number[] {
  const index = needs.highlighted[0] ?? needs.end;
  const first = Math.max(needs.start, index - 1);
  return !isShort(needs) && index + SHORT_LOG <= needs.end ? indexesIn({ first, last: first + SHORT_LOG - 1 }) : [];
}

/** Adds and widens columns for what the story does not have, such as a reader's writes. */
function withColumns(layout: LogsLayout, { logs }: StepNeeds): LogsLayout {
  const { story, leastPx, roomPx } = layout;
  const columns = new Map(layout.columns);
  for (const [index, column] of logs.columns) {
    const px = Math.min(columnPx(index, column, layout), roomPx - EDGE_PX);
    columns.set(index, Math.max(columns.get(index) ?? leastPx, px));
  }
  return { ...layout, columns, story: { ...story, columns: new Map([...story.columns, ...logs.columns]) } };
}

/** What a snapshot's cell lacks for each of its forms, the fullest first. If its state is asked for, all of them have it. */
function lackingPx(layout: LogsLayout, first: number, row: LogRow, { logs }: StepNeeds, t: CoreStrings): number[] {
  const { log, snapshotState = '' } = row;
  const lettersPx = (logs.columns.get(log.lastDiscardedIndex)?.letters ?? 0) * LETTER_PX;
  const roomPx = widthsOf(layout, first, log.lastDiscardedIndex) - PADDING - lettersPx;
  return snapshotForms(log, snapshotState, layout.rowPx >= leastRowPx(SMALL, 2, false), t)
    .filter(({ hasState }) => hasState || !snapshotState)
    .map(({ lines }) => Math.ceil(Math.max(...lines.map((line) => layout.measure(line, SMALL)))) - roomPx);
}

/** Gives free room to the snapshots whose state is asked for, and to one that the story starts with. */
function withSnapshots(fitted: FittedLogs, needs: StepNeeds, t: CoreStrings): FittedLogs {
  const { span } = fitted;
  const columns = new Map(fitted.layout.columns);
  const layout = { ...fitted.layout, columns };
  for (const row of needs.snapshots) {
    const index = row.log.lastDiscardedIndex;
    if (!contains(span, index) || !(row.snapshotState || index === layout.story.first)) continue;
    // Only a snapshot that shows its state may take the room of later steps' entries.
    const last = row.snapshotState ? needs.end : Math.max(...columns.keys());
    const freePx = layout.roomPx - widthsOf(layout, span.first, last);
    const px = lackingPx(layout, span.first, row, needs, t).find((one) => one <= freePx) ?? 0;
    columns.set(index, widthAt(layout, index) + Math.max(0, px));
  }
  return { layout, span };
}

/** Starts with only the terms, and hands out the room in the order of importance. `range` has the ends of what then fits. */
function narrowed(layout: LogsLayout, needs: StepNeeds, t: CoreStrings) {
  const { logs, highlighted, marked, named, conflicting, overwritten, snapshots, end } = needs;
  const pxOf = (index: number, form: ColumnForm, writing = layout) => {
    const column = logs.columns.get(index);
    return column ? columnPx(index, column, writing, form) : Infinity;
  };
  const widths = new Map([...logs.columns.keys()].map((index) => [index, pxOf(index, 'term')]));
  const narrow = { ...layout, columns: widths };
  let [first, last] = [Infinity, 0];

  /** Brings a column into view with the width `px`, or with all that is left if that is at least `leastPx`. */
  function grant(index: number, px: number, leastPx = px): void {
    const [from, to, own] = [Math.min(first, index), Math.max(last, index), widths.get(index)];
    const freePx = layout.roomPx - (to < end ? EDGE_PX : 0) - widthsOf(narrow, from, to);
    if (own === undefined || freePx < 0 || own + freePx < Math.min(px, leastPx)) return;
    widths.set(index, Math.max(own, Math.min(px, own + freePx)));
    [first, last] = [from, to];
  }
  function show(indexes: readonly number[], ...forms: ColumnForm[]): void {
    for (const form of forms) for (const index of indexes) grant(index, pxOf(index, form));
  }
  const isInView = (index: number) => first <= index && index <= last;
  const isNoop = (index: number) =>
    [...(logs.columns.get(index)?.entries.values() ?? [])].every(({ kind }) => kind === 'noop');
  const wholePx = (index: number) => pxOf(index, 'command', { ...layout, mostPx: Infinity });
  const halfPx = Math.floor(layout.roomPx / 2);
  function showSnapshots(rows: readonly LogRow[], mostPx: number): void {
    for (const row of rows.filter(({ log }) => isInView(log.lastDiscardedIndex))) {
      const index = row.log.lastDiscardedIndex;
      const px = widthAt(narrow, index) + (lackingPx(narrow, first, row, needs, t).at(-1) ?? 0);
      grant(index, Math.min(px, mostPx), MIN_CUT_PX);
    }
  }

  const meant = [...highlighted, ...named];
  const firstOverwritten = overwritten.filter((index) => !overwritten.includes(index - 1));
  const unusual = [...firstOverwritten, ...conflicting.slice(0, 1)];
  const newest = Math.max(...[...widths.keys()].filter((index) => !isNoop(index)));
  const neighbours = neighboursOf(needs);
  const unusualNeighbours = unusual.filter((index) => neighbours.includes(index));
  show(highlighted, 'term', 'short');
  show(marked, 'term');
  show(named, 'short');
  show(meant, 'command', 'term');
  // If the caption points at no entry, the unusual entries and the newest get room, since it most likely speaks of them.
  if (meant.length === 0 && highlightedSnapshots(needs).length === 0 && isShort(needs))
    show([...unusual, newest, end], 'command', 'all');
  show(isShort(needs) ? surroundingsOf(needs) : [...neighbours.slice(0, 1), ...unusualNeighbours], 'term');
  if (last === 0) show([end], 'term');
  showSnapshots(highlightedSnapshots(needs), halfPx);
  for (const index of meant) grant(index, pxOf(index, 'command'), MIN_CUT_PX);
  showSnapshots(snapshots, MIN_CUT_PX / 2);
  show([...meant, ...firstOverwritten].filter(isInView), 'command', 'all');
  // The rest of a truncation comes before ordinary commands, apart from the newest.
  const rest = overwritten.filter((index) => isInView(index) && !firstOverwritten.includes(index));
  if (rest.length > 0) show([...unusual, newest, ...rest].filter(isInView), 'all');
  // A longer log does not fit anyway, so a few whole commands tell more than many terms.
  show([...unusualNeighbours, ...neighbours], 'short');

  const inView = [...widths.keys()].filter(isInView).sort((a, b) => b - a);
  const commands = [...conflicting.slice(0, 1).filter(isInView), ...inView].filter((index) => !isNoop(index));
  const long = commands.filter((index) => wholePx(index) > halfPx);
  const ordinary = commands.filter((index) => !long.includes(index));
  show(ordinary, 'short', 'command', 'all');
  // Long commands are whole if they fit, and otherwise share what is left.
  for (const index of long) grant(index, wholePx(index));
  for (let px = MIN_CUT_PX; px < layout.roomPx; px += PADDING)
    for (const index of long) grant(index, Math.min(px, wholePx(index)));
  showSnapshots(snapshots, Infinity);
  show(inView, 'all');
  const columns = new Map([...layout.columns, ...[...widths].filter(([index]) => isInView(index))]);
  return { columns, range: [first, last] };
}
