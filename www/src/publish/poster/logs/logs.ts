// The logs of a poster or a picture, aligned by index.

import { serverNames } from '../../../i18n/named.js';
import { drawnServers, type MemberStatus, readMembership } from '../../../model/cluster/membership.js';
import { isOldLeader } from '../../../model/cluster/newest.js';
import { hasServer, reveals, targetsOf } from '../../../model/figure/highlight.js';
import { appearance, type FrameServer, type LogWindow } from '../../../model/index.js';
import { isGivenEntry } from '../../../model/logs/given-logs.js';
import type { FixedColumns } from '../../../panels/logs/columns.js';
import { rowPxOf } from '../../../panels/logs/plan.js';
import { type SnapshotForm, snapshotForms } from '../../../panels/logs/snapshots.js';
import { describeLogRow } from '../../../ui/describe-server.js';
import { box, type Mark, n, path } from '../../../ui/graphics/marks.js';
import { fittedNames, nameWidth } from '../../../ui/graphics/names.js';
import { measure } from '../../../ui/graphics/text.js';
import { type PostKeyItem, postKeyOf } from '../../../ui/log-keys.js';
import { describeLogs, sentences } from '../alternative.js';
import { type Block, chip, column, EMPTY } from '../blocks.js';
import { LIGHT, tintOf } from '../colours.js';
import { label, QUIET, type Scene } from '../view.js';
import { contentOf, drawCell, LINE, MARKED, type Row, stacked, type Table } from './log-cell.js';
import { cellsOf, historyOf, snapshotStateOf } from './log-content.js';
import { drawKey, keyHeight } from './log-key.js';
import {
  type Band,
  type Column,
  crowdedBand,
  evened,
  textWidth,
  totalWidth,
  USUAL_CELL,
  wholeBand,
  widened,
  wrappedBands,
} from './log-layout.js';
import { COMMIT_BAR } from './log-marks.js';
import { omittedNotes, overwrittenNotes, snapshotNotes } from './log-notes.js';
import { figureColumns, fixedColumns, tailStart } from './log-tail.js';

/** A picture shows this many indexes. */
export const MAX_INDEXES = 40;
const HEADER = 20;
const MIN_COLUMNS = 3;
const MIN_CELL = 22;
const MAX_NAME = 72;
/** The rows of a poster get further lines of text only within this height. */
const MAX_POSTER_ROWS = 240;
/** The width of the names in a figure. */
const FIGURE_LEFT = 46;
/** A figure of 680 px, or one on a phone, has logs that are this much narrower than its poster's. */
export const FIGURE_INSET = 11;
/** How far the heading may reach into a picture's margin. */
const OVERHANG = 8;

const rowHeight = (lines: number): number => (lines === 1 ? 26 : 10 + LINE * lines);

export interface LogsBlock extends Block {
  /** The marks that it has. */
  key: PostKeyItem[];
}

/**
 * A picture continues in further bands until every entry has its command. A poster has one band, and shortens what does not fit.
 * Of longer logs, both show the highlighted entries, or else the end. `hasRoles` adds each server's role, for a figure without the ring.
 */
export function drawLogs(scene: Scene, width: number, hasRoles: boolean, isPlayable = false): LogsBlock {
  const { t, highlight, isPoster } = scene;
  const fixed = hasRoles ? undefined : fixedColumns(scene, width);
  const whole = tableOf(scene, width, hasRoles, fixed);
  const isLikeFigure = fixed || (isPoster && scene.inPost);
  const { table, columns } = isLikeFigure && !fixed ? asInFigure(whole, width, isPlayable) : whole;
  const { rows, logs, commits, history, compacted, longest } = table;
  const bands = fixed ? [{ columns, lines: 2 }] : bandsOf(table, columns, width - table.left - table.right);
  const first = columns[0]?.index ?? 1;
  const last = first + columns.length - 1;
  const drawn = bands.map((band) => drawBand(table, band, band === bands.at(-1)));
  const heading = drawHeading(table, columns[0] as Column, bands[0]?.columns[0] as Column);

  const hasSnapshotNotes = !isPoster || reveals(highlight, 'snapshot');
  const snapshots = rows
    .filter((row) => hasSnapshotNotes && row.log.lastIncludedIndex > 0)
    .filter((row) => !bands.some((band) => showsWholeSnapshot(table, row, band)))
    .map(({ log, snapshotState }) => ({
      server: log.server,
      text: snapshotForms(log, snapshotState, false, t)[0]?.lines[0] ?? '',
    }));
  const omitted: [number, number][] = [
    [compacted + 1, table.isTail ? 0 : first - 1],
    [last + 1, longest],
  ];
  const safe = commits.safeIndex === undefined ? '' : t.logs.safe(commits.safeIndex);
  const grid = column(drawn, 8, 0);
  const notes = [
    ...omittedNotes(scene, omitted, width),
    ...snapshotNotes(scene, snapshots, width),
    safe ? { ...chip(safe, 'highlighted', width), alternative: sentences([safe], t) } : EMPTY,
    ...overwrittenNotes(scene, history, logs, last, width),
  ];
  const key = keyOf(table, bands, grid.marks);
  const free = (scene.logsHeight ?? 0) - column([grid, ...notes], 6).height;
  const legend = { ...drawKey(key, width, free), height: keyHeight(free) };
  const withKey = column([{ ...grid, marks: [...heading, ...grid.marks] }, legend], 0, 0);
  // A figure's logs begin at the left.
  const main = {
    ...withKey,
    ...(isLikeFigure && { width: Math.max(width, fixed ? 0 : grid.width) }),
    alternative: describeLogs(scene),
  };
  return { ...column([main, ...notes], 6), key };
}

/** Leaves out the columns that the figure leaves out, and indents the others as it does if that costs no text. */
function asInFigure({ table, columns: all }: { table: Table; columns: Column[] }, width: number, isPlayable: boolean) {
  const { scene, rows, left, right } = table;
  const lines = posterLines(rows.length);
  const room = width - left - right;
  const figureWidth = width - FIGURE_INSET - (right - 2);
  const band = wholeBand(all, room, lines);
  const end = band ? undefined : figureColumns(scene, figureWidth, lines);
  const start = (end && tailStart(end, isPlayable)) ?? 0;
  const columns = all.filter(({ index }) => index >= start);
  const figure = figureColumns(scene, figureWidth, lines, { first: columns[0]?.index ?? 1, count: columns.length });
  if (columns.length < all.length)
    return { table: { ...table, figure, isTail: true, left: Math.max(FIGURE_LEFT, left + 6) }, columns };
  const spare = band ? room - totalWidth(withSnapshots(table, band, room).columns) : 0;
  return { table: { ...table, figure, left: Math.max(left, Math.min(FIGURE_LEFT, left + spare)) }, columns };
}

/** `least` is the first column at its least width. That decides whether a picture has the heading, because its layouts are compared by their texts. */
function drawHeading({ scene, left, compacted, isTail }: Table, least: Column, drawn: Column): Mark[] {
  const { title } = scene.t.logs;
  const startBefore = ({ index, width }: Column) =>
    left + (width - measure(indexText(index, compacted), 11)) / 2 - 3 - measure(title, 11, true);
  const x = Math.min(2, Math.floor(startBefore(drawn)));
  if (scene.isPoster ? x < 0 : startBefore(least) < -OVERHANG) return [];
  return [
    label(title, x, HEADER / 2, { ...QUIET, anchor: 'start', weight: '600' }),
    ...(isTail ? [omission(left, HEADER / 2)] : []),
  ];
}

const indexText = (index: number, compacted: number): string =>
  index === compacted && index > 1 ? `1–${index}` : String(index);

const omission = (left: number, y: number): Mark => label('…', left + 1, y, { ...QUIET, anchor: 'end' });

function keyOf(table: Table, bands: Band[], marks: Mark[]): PostKeyItem[] {
  const { figure, scene } = table;
  const drawn = table.rows.map((row, i) =>
    (figure?.cells[i] ?? []).flatMap((cell) =>
      bands.flatMap(({ columns, lines }) => {
        const column = columns.find(({ index }) => index === cell.first);
        const isGiven = cell.kind === 'entry' && isGivenEntry(scene.story?.given, cell.entry);
        return column
          ? { ...cell, ...(isGiven && { conflict: null }), overwritten: contentOf(table, row, column, lines).trace }
          : [];
      }),
    ),
  );
  const texts = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []));
  return postKeyOf(figure?.rows ?? [], drawn, texts, scene.t);
}

/** How much higher a poster's logs are than rows of one line with nothing below them. */
export function extraHeightOfLogs(scene: Scene, width: number): number {
  const rows = drawnServers(scene.run.frame(), readMembership(scene.run)).length;
  return drawLogs({ ...scene, isPoster: true }, width, false).height - bandHeight(rows, 1);
}

const bandHeight = (rows: number, lines: number): number => HEADER + rows * rowHeight(lines) + 2;

/** The indexes that are shown, in columns of the least width. */
function tableOf(scene: Scene, width: number, hasRoles: boolean, fixed?: FixedColumns) {
  const { run, t, highlight, isPoster } = scene;
  const { history, commits } = historyOf(scene);
  const frame = run.frame();
  const membership = readMembership(run);
  const servers = drawnServers(frame, membership);
  const names = fixed?.head.names ?? fittedNames(serverNames(frame.header.servers, t), 12, MAX_NAME);
  const roleOf = (server: FrameServer) =>
    hasRoles
      ? describeLogRow(
          server,
          { ...(membership.servers[server.id - 1] as MemberStatus), isOld: isOldLeader(server, frame) },
          t,
          false,
        )
      : '';
  const left = fixed?.head.px ?? Math.ceil(Math.max(...names.map((name) => nameWidth(name, 12)))) + 12;
  const right = Math.max(2, ...servers.map(roleOf).map((role) => (role ? textWidth([role]) : 0)));
  const room = width - left - right;

  const longest = Math.max(...servers.map(({ lastIndex }) => lastIndex));
  const compacted = fixed ? 0 : Math.min(...servers.map(({ lastIncludedIndex }) => lastIncludedIndex));
  const start = Math.max(1, compacted);
  const end = Math.max(fixed ? 1 : MIN_COLUMNS, longest);
  const least = Math.max(MIN_CELL, Math.ceil(measure(String(end), 11)) + 6);
  const all = end - start + 1;
  const compactedWidth = compacted > 1 ? Math.max(least, textWidth([`1–${compacted}`])) : least;
  const most =
    isPoster && !fixed
      ? posterColumns(scene, all, least, room - compactedWidth + least, posterLines(servers.length))
      : MAX_INDEXES + Math.sign(compacted);
  const count = Math.min(all, most);
  const meant = targetsOf(highlight, 'entries').map(({ first }) => first - 1);
  const first = Math.max(start, Math.min(end - count + 1, ...meant));

  const logs = frame.servers.map(({ id }) => run.log(id, first, count));
  const rows = servers.map((server): Row => {
    const log = logs[server.id - 1] as LogWindow;
    const cells = cellsOf(scene, log).filter(({ entry }) => entry.index < first + count);
    const snapshotState = isPoster && fixed ? '' : snapshotStateOf(scene, history, log);
    return { server, name: names[server.id - 1] ?? '', role: roleOf(server), log, cells, snapshotState };
  });
  const columns = Array.from({ length: count }, (_, i): Column => {
    const index = first + i;
    const cells = rows.flatMap((row) => row.cells.filter(({ entry }) => entry.index === index));
    return { index, cells, width: fixed?.widths[i] ?? (index === compacted ? compactedWidth : least) };
  });
  const figure = figureColumns(scene, width, 1, { first, count });
  const table: Table = { scene, figure, fixed, rows, logs, commits, history, left, right, compacted, longest };
  return { table, columns };
}

const posterLines = (rows: number): number => [3, 2].find((lines) => rows * rowHeight(lines) <= MAX_POSTER_ROWS) ?? 1;

/** How many of `all` indexes a poster has room for. Other indexes give way to the commands of highlighted entries. */
function posterColumns(scene: Scene, all: number, least: number, room: number, lines: number): number {
  const { run, highlight } = scene;
  const fitting = Math.floor(room / least);
  const meant = targetsOf(highlight, 'entries')
    .flatMap(({ first }) => run.frame().servers.flatMap(({ id }) => cellsOf(scene, run.log(id, first, fitting))))
    .filter(({ isMeant }) => isMeant);
  const indexes = [...new Set(meant.map(({ entry }) => entry.index))];
  const columns = indexes.map((index) =>
    widened({ index, cells: meant.filter(({ entry }) => entry.index === index), width: least }, -1, lines),
  );
  const count = columns.length + Math.floor((room - totalWidth(columns)) / least);
  // The index before the highlighted ones is shown too.
  if (columns.length > 0 && count > Math.max(...indexes) - Math.min(...indexes) + 1) return count;
  // A log that has to be cut anyway leaves room for the text of one entry.
  return all <= fitting ? all : Math.max(1, Math.floor((room - USUAL_CELL) / least) + 1);
}

function bandsOf(table: Table, columns: Column[], room: number): Band[] {
  const { isPoster } = table.scene;
  const maxLines = isPoster ? posterLines(table.rows.length) : 2;
  const whole = wholeBand(columns, room, maxLines);
  if (whole) return [evened(withSnapshots(table, whole, room), room)];
  return isPoster ? [evened(crowdedBand(columns, room, maxLines), room)] : wrappedBands(columns, room);
}

/** Gives each snapshot the free room that its fullest text needs. */
function withSnapshots({ rows, scene }: Table, { columns, lines }: Band, room: number): Band {
  const wider = columns.map((one) => ({ ...one }));
  for (const { log, snapshotState } of rows.toSorted((a, b) => a.log.lastIncludedIndex - b.log.lastIncludedIndex)) {
    const covered = wider.filter(({ index }) => index <= log.lastIncludedIndex);
    const lacking = snapshotForms(log, snapshotState, lines > 1, scene.t)
      .map((form) => textWidth(form.lines) - totalWidth(covered))
      .find((more) => totalWidth(wider) + more <= room);
    if (covered[0]) covered[0].width += Math.max(0, lacking ?? 0);
  }
  return { columns: wider, lines };
}

/** The width of the part of a snapshot that is in this band, and what it has room to say. */
function snapshotIn(
  { scene }: Table,
  { log, snapshotState }: Row,
  band: Band,
): { span: number; form?: SnapshotForm | undefined } {
  const span = totalWidth(band.columns.filter(({ index }) => index <= log.lastIncludedIndex));
  const forms = snapshotForms(log, snapshotState, band.lines > 1, scene.t);
  return { span, form: forms.find(({ lines }) => textWidth(lines) <= span) };
}

function showsWholeSnapshot(table: Table, row: Row, band: Band): boolean {
  const { form } = snapshotIn(table, row, band);
  return form?.hasTerm === true && (form.hasState || !row.snapshotState);
}

function drawBand(table: Table, band: Band, isLast: boolean): Block {
  const { scene, rows, left, right, compacted, longest, commits } = table;
  const { highlight } = scene;
  const { columns, lines } = band;
  // The rows of a figure leave room for its key.
  const asFigure = table.figure?.stacks && lines <= 2 && rowPxOf({ rows: rows.length }, scene.logsHeight ?? 0);
  const height = table.fixed?.rowPx ?? (asFigure || rowHeight(lines));
  const xOf = (at: number) => left + totalWidth(columns.filter(({ index }) => index < at));
  const marks: Mark[] = columns.map(({ index, width }) =>
    label(indexText(index, compacted), xOf(index) + width / 2, HEADER / 2, QUIET),
  );
  for (const [i, row] of rows.entries()) {
    const { id, commitIndex, lastIndex } = row.server;
    const look = appearance(row.server);
    const y = HEADER + i * height;
    const middle = y + height / 2;
    const fill = hasServer(highlight, id) ? LIGHT.accent : look === 'crashed' ? LIGHT.crashed : LIGHT.ink;
    marks.push(label(row.name, 2, middle, { anchor: 'start', weight: '600', fill }));
    const first = columns[0]?.index ?? 1;
    if (table.isTail && lastIndex > 0) marks.push(omission(left, middle));
    if (scene.inPost && lastIndex > 0 && lastIndex < first)
      marks.push(label(scene.t.logs.endsAt(lastIndex), left + 8, middle, { ...QUIET, anchor: 'start' }));
    const { span, form } = snapshotIn(table, row, band);
    if (span > 0)
      marks.push(
        path(box(left + 2, y + 1, span - 4, height - 2, 5), {
          ...tintOf(0),
          ...(reveals(highlight, 'snapshot') && MARKED),
        }),
        ...stacked(form?.lines ?? ['…'], left + span / 2, middle),
      );
    for (const one of columns)
      marks.push(
        ...drawCell(
          table,
          row,
          one,
          { x: xOf(one.index) + 2, y: y + 1, width: one.width - 4, height: height - 2 },
          lines,
        ),
      );
    const isBarBefore = commitIndex === 0 && row.cells[0]?.entry.index === first && first === 1 && look !== 'crashed';
    if ((isBarBefore || columns.some(({ index }) => index === commitIndex)) && commits.showsIndex(commitIndex)) {
      const bar = reveals(highlight, 'commit') ? { stroke: LIGHT.accent, strokeWidth: 3 } : COMMIT_BAR;
      marks.push(path(`M${n(xOf(commitIndex + 1))} ${y + 1}v${height - 2}`, bar));
    }
    if (row.role && isLast) {
      const colour = LIGHT[look === 'preCandidate' ? 'precandidate' : look];
      marks.push(label(row.role, xOf(longest + 1) + 8, middle, { anchor: 'start', size: 11, fill: colour }));
    }
  }
  return {
    width: left + totalWidth(columns) + right,
    height: HEADER + (table.fixed?.rows ?? rows.length) * height + 2,
    marks,
    alternative: '',
  };
}
