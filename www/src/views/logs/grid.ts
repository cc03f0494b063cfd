import { html, nothing, type TemplateResult } from 'lit';
import { termTint } from '../../analysis/index.js';
import { hasServer, reveals } from '../../scenario/presentation/highlight.js';
import {
  type Cell,
  hasBarBefore,
  hasStrip,
  type IndexPointer,
  isHighlighted,
  LETTER,
  type LogRow,
  type LogState,
  type Overwritten,
  roleLetter,
} from '../../scenario/presentation/log-cells.js';
import { looksOf } from '../../ui/log-keys.js';
import { shortened } from '../../util/shorten.js';
import { linesOfLabel } from '../shared/logs/labels.js';
import { type Axis, lengthOf } from './axis.js';
import {
  type Columns,
  entryPx,
  type Head,
  MARK_PX,
  marksOf,
  repeatsTerm,
  snapshotFormsOf,
  snapshotPx,
  textPx,
  tracesOf,
} from './columns.js';
import type { Place } from './cursor.js';

export interface Grid extends Columns {
  head: Head;
  state: LogState;
  axis: Axis;
  /** The size of the text, as a multiple of `FONT_PX`. All other widths are for a scale of 1. */
  scale: number;
  /** Fits the text of an entry or a snapshot, in place of the grid's own rules. Such a grid draws no overwritten entries. */
  linesOf?(row: LogRow, cell: Cell, widthPx: number): string[];
  /** The one cell that Tab reaches. */
  stop: Place;
  /** The index under the pointer or the focus. */
  current: number | null;
}

/** The visible part of the logs, as a table that knows the size of the whole. A layout gives the columns and their content. */
export function tableOf(
  grid: Grid,
  widths: readonly number[],
  headings: unknown,
  cellsOf: (row: LogRow, i: number) => unknown,
): TemplateResult {
  const { t, state, axis, head, scale } = grid;
  return html`
    <table role="grid" aria-label=${t.logs.label} aria-rowcount=${state.rows.length + 1} aria-colcount=${lengthOf(axis) + 1}>
      <colgroup><col class="who" width=${Math.floor(head.px * scale)} />${widths.map((width) => html`<col width=${Math.floor(width * scale)} />`)}</colgroup>
      <thead>
        <tr aria-rowindex="1">
          <th scope="col" class="who corner-cell" aria-colindex="1"><span class="visually-hidden">${t.logs.title}</span></th>
          ${headings}
        </tr>
      </thead>
      <tbody>${state.rows.map(
        (row, i) =>
          html`<tr aria-rowindex=${i + 2} class=${row.id === state.chosen ? 'chosen' : nothing}>${serverHead(grid, row)}${cellsOf(row, i)}</tr>`,
      )}</tbody>
    </table>
  `;
}

export function indexesOf({ first, count, axis, current }: Grid): TemplateResult[] {
  return Array.from(
    { length: count },
    (_, i) =>
      html`<th scope="col" class="index ${first + i === current ? 'current' : ''}" aria-colindex=${first + i - axis.first + 2}>${first + i}</th>`,
  );
}

function serverHead(grid: Grid, row: LogRow): TemplateResult {
  const { id, look, badge, alias } = row;
  const { t, highlight, head } = grid;
  const name = t.serverName(id);
  const shown = head.names[id - 1];
  const meaning = badge ? t.cluster[badge] : nothing;
  const dot = html`<span class="dot ${look} ${badge}" aria-hidden="true" title=${meaning}>${roleLetter(row, t)}</span>`;
  return html`
    <th scope="row" class="who" aria-colindex="1">
      <button type="button" class="who-button ${look} ${hasServer(highlight, id) ? 'highlighted' : ''}" tabindex="-1" data-who=${id} aria-description=${meaning} title=${shown === name ? nothing : name}>${alias ?? dot} ${shown}</button>
    </th>
  `;
}

/** Adds "removed" to the note after a removed server's log, if there is room. In a figure, the ring or the row's role says it. */
function withRemoval({ t, compact }: Grid, { badge }: LogRow, note: string, freePx: number): string {
  const longer = (note && `${note} · `) + t.cluster.removed;
  return badge === 'removed' && !compact && textPx(longer) + 8 <= freePx ? longer : note;
}

/** A log that ends before the visible indexes says where. In a lesson, that must not cover an overwritten entry or a letter. */
function saysEnd(grid: Grid, row: LogRow): boolean {
  if (row.lastIndex === 0 || row.lastIndex >= grid.first) return false;
  const cells = grid.cells[grid.rows.indexOf(row)] ?? [];
  return !grid.compact || cells.every((cell) => !cell.overwritten && marksOf(grid, cell).length === 0);
}

/** The cell covers `span` columns, each `widthPx` wide. `freePx` is the room for a note that starts in it. */
export function cellOf(
  grid: Grid,
  row: LogRow,
  cell: Cell,
  widthPx: number,
  freePx: number,
  span = cell.last - cell.first + 1,
): TemplateResult {
  const { t, state, axis, first, stop, highlight } = grid;
  const isStop = stop.server === row.id && cell.first <= stop.index && stop.index <= cell.last;
  const marks = marksOf(grid, cell);
  const endsBefore = cell.first === first && saysEnd(grid, row);
  const notes = [endsBefore && t.logs.endsAt(row.lastIndex), grid.hasNotes && row.note];
  const note =
    cell.first === Math.max(first, row.lastIndex + 1) &&
    withRemoval(grid, row, notes.filter(Boolean).join(' · '), freePx);
  // A note runs over the empty cells of its row.
  const isUnderNote = grid.hasNotes && row.note && cell.kind === 'empty';
  const overwritten = isUnderNote || grid.linesOf ? undefined : cell.overwritten;
  const roomPx = widthPx * span - marks.length * MARK_PX + 1;
  const isMeant = isHighlighted(highlight, row.id, cell);
  const [label = '', ...shorter] = row.labels.get(cell.first) ?? [];
  const term = cell.kind === 'entry' ? cell.entry.term : 0;
  const isBare = isMeant && grid.lines === 1 && repeatsTerm(row, cell.first, first);
  const ownPx = (text: string, bare = false) => (term ? entryPx(grid, bare ? null : term, text) : 0);
  const leastPx = isMeant ? ownPx(shorter.at(-1) ?? label, isBare) : ownPx('');
  const traces = overwritten ? tracesOf(grid, overwritten) : [];
  const trace =
    traces.slice(0, 2).find(({ px }) => px + ownPx(label) <= roomPx) ??
    traces.slice(isMeant ? 1 : 2).find(({ px }) => px + leastPx <= roomPx);
  const struck = overwritten ? traceOf(overwritten, trace) : nothing;
  const isBarBefore = hasBarBefore(row, cell);
  return html`
    <td class="log-cell${isMeant ? ' highlighted' : ''}" tabindex=${isStop ? 0 : -1} colspan=${span === 1 ? nothing : span}
      aria-colindex=${cell.first - axis.first + 2} data-at="${row.id}:${cell.first}:${cell.last}"
    ><span class="cell-parts">${entryOf(grid, row, cell, t.logs.cell(cell, state.reference), roomPx - (trace?.px ?? 0), isBare)}${struck}${marks.length > 0 ? letters(marks, ownPx('') <= roomPx) : nothing}</span>${
      cell.marks.includes('commit') || isBarBefore
        ? html`<span class="commit-bar${isBarBefore ? ' before' : ''}${reveals(highlight, 'commit') ? ' highlighted' : ''}"></span>`
        : nothing
    }${hasStrip(cell) ? html`<span class="snapshot-strip"></span>` : nothing}${note ? noteOf(note) : nothing}</td>
  `;
}

/** Letters stand beside the entry. Only in a cell that is too narrow for that do they lie over its corner. */
const letters = (marks: readonly IndexPointer[], fit: boolean): TemplateResult =>
  html`<span class="marks${fit ? '' : ' over'}" aria-hidden="true">${marks.map((mark) => html`<b class="log-mark ${mark}">${LETTER[mark]}</b>`)}</span>`;

/** An overwritten entry, struck through. Without a form that fits, it is a sliver. The line is an element, so that exports have it. */
function traceOf({ entry, was }: Overwritten, form?: { text: string; remark: string }): TemplateResult {
  return html`<span class="overwritten ${was === 'uncommitted' ? 'term-0' : 'alarming'}" data-was=${was} aria-hidden="true">${
    form && html`<span class="struck"><b>${entry.term}</b> ${form.text}<i></i></span>${form.remark}`
  }</span>`;
}

/** A text that does not fit ends in "…", or leaves only that mark. `description` has everything, for screen readers. `mayBeBare`: its name outranks its term. */
export function entryOf(
  grid: Grid,
  row: LogRow,
  cell: Cell,
  description: string,
  widthPx: number,
  mayBeBare: boolean,
): TemplateResult {
  if (cell.kind === 'empty') return html`<span class="entry blank" role="img" aria-label=${description}></span>`;
  const lines = grid.linesOf?.(row, cell, widthPx - 1);
  if (cell.kind === 'snapshot') {
    const form = lines
      ? { lines, hasState: false }
      : snapshotFormsOf(grid, row).find((one) => snapshotPx(one) <= widthPx);
    const omits = !form || (row.snapshotState && !form.hasState);
    return html`<span class="entry compacted${cell.isRestoring ? ' restoring' : ''}${omits ? ' omits' : ''}" role="img" aria-label=${[description, row.snapshotState].filter(Boolean).join(': ')}>${textOf(form?.lines ?? [])}</span>`;
  }
  if (row.look === 'crashed' && reveals(grid.highlight, 'destroyed'))
    return html`<span class="entry destroyed" role="img" aria-label=${description}><span class="struck">${row.labels.get(cell.first)?.[0]}<i></i></span></span>`;
  const { entry, committed } = cell;
  const isSafe = committed && grid.state.safeIndex !== undefined;
  const look = `${looksOf(cell).join(' ')}${isSafe ? ' safe' : ''}`;
  const labels = row.labels.get(entry.index) ?? [];
  const fitting = (term: number | null) => labels.find((label) => entryPx(grid, term, label, entry.kind) <= widthPx);
  const beside = lines?.join('') ?? fitting(entry.term);
  const alone = !beside && mayBeBare ? fitting(null) : undefined;
  const shortest = labels.at(-1) ?? '';
  // The ellipsis is about as wide as two letters.
  const fitsCut = (start: string) => entry.kind !== 'noop' && entryPx(grid, entry.term, `${start}.`) <= widthPx;
  const text = beside ?? alone ?? shortened(shortest, fitsCut);
  // The commands of the paper's Figure 7 are their terms.
  const isTerm = text === String(entry.term);
  const omits = !text && shortest !== '' && shortest !== String(entry.term);
  const linesOf = (label: string) =>
    grid.lines > 2 && textPx(label) + 7 > widthPx ? linesOfLabel(label, entry.kind) : [label];
  return html`
    <span class="entry ${termTint(entry.term)} ${look}${alone ? ' bare' : ''}${omits ? ' omits' : ''}" role="img" aria-label=${description}>
      ${alone && !isTerm ? nothing : html`<span class="entry-term${isTerm ? ' entry-text' : ''}">${entry.term}</span>`}${text && !isTerm ? html` ${textOf(lines ?? linesOf(text))}` : nothing}
    </span>
  `;
}

const textOf = ([first, second]: readonly string[]): TemplateResult =>
  html`<span class="entry-text${second ? ' two-lines' : ''}">${first}${second ? html`<br />${second}` : nothing}</span>`;

/** The term follows the role after a comma. It has an element of its own, which the first lessons hide. */
function noteOf(note: string): TemplateResult {
  const [role, term] = note.split(/(?=[,，])/);
  return html`<span class="log-note">${role}<span class="note-term">${term}</span></span>`;
}
