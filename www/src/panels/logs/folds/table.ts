import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Strings } from '../../../i18n/index.js';
import { type Cell, cellsOf, type LogRow } from '../../../model/logs/log-cells.js';
import { textPx } from '../columns.js';
import { type Cursor, cellOf, type Grid, indexesOf, serverHead, withRemoval } from '../grid.js';
import { type Column, isUnfolded, lastOf, rangeText, totalPx } from './layout.js';

/** A fold has its content for each row, and any other column has the grid of its index. */
export interface FilledColumn extends Column {
  grid?: Omit<Grid, keyof Cursor>;
  folds?: readonly TemplateResult[];
}

/** The whole logs as a table with folds. `open` is called with the last index of a fold that is clicked. */
export function foldedTable(
  whole: Grid,
  columns: readonly FilledColumn[],
  t: Strings,
  open: (index: number) => void,
): TemplateResult {
  const { state, axis, head, scale, stop, current } = whole;
  const placeOf = (index: number) => index - axis.first + 2;

  function heading(column: FilledColumn) {
    if (column.grid) return indexesOf({ ...column.grid, stop, current });
    return html`<th scope="col" class="index folded" aria-colindex=${placeOf(column.first)} aria-colspan=${column.count} title=${t.logFolds.hint} @click=${() => open(lastOf(column))}>${rangeText(column)}</th>`;
  }

  /** A snapshot is one cell, across all the columns that it covers. */
  function snapshot(row: LogRow, covered: readonly Column[]) {
    const count = covered.reduce((sum, column) => sum + column.count, 0);
    const [cell] = count > 0 ? cellsOf(row, state.reference, { first: axis.first, count }) : [];
    return (
      cell && cellOf({ ...whole, showsTail: false }, row, cell, totalPx(covered) / covered.length, 0, covered.length)
    );
  }

  function drawRow(row: LogRow, i: number) {
    const { lastIndex } = row;
    const covered = columns.filter((column) => lastOf(column) <= row.log.lastIncludedIndex);
    const empty = columns.filter(({ first }) => first > lastIndex);
    const freePx = empty.some(({ grid }) => grid?.cells[i]?.[0]?.overwritten) ? 0 : totalPx(empty);
    const end = t.logs.endsAt(lastIndex);
    const showsEnd = lastIndex > 0 && !isUnfolded(columns, lastIndex) && textPx(end) + 8 <= freePx;
    const note = withRemoval(whole, row, showsEnd ? end : '', freePx);
    const drawCell = (column: FilledColumn) => {
      const { grid, folds, px } = column;
      const hasNote = note !== '' && column === empty[0];
      if (grid)
        return cellOf(
          { ...grid, stop, current, showsTail: hasNote && showsEnd },
          grid.rows[i] as LogRow,
          grid.cells[i]?.[0] as Cell,
          px,
          hasNote ? freePx : 0,
        );
      return html`<td class="folded" aria-colindex=${placeOf(column.first)} aria-colspan=${column.count} @click=${() => open(lastOf(column))}>${folds?.[i]}${hasNote ? html`<span class="log-note" aria-hidden="true">${note}</span>` : nothing}</td>`;
    };
    return html`<tr aria-rowindex=${i + 2} class="${row.id === state.chosen ? 'chosen' : ''}${note ? ' ends-early' : ''}">
      ${serverHead(whole, row)}${snapshot(row, covered)}${repeat(columns.slice(covered.length), ({ first }) => first, drawCell)}
    </tr>`;
  }

  return html`
    <table role="grid" aria-label=${t.logs.label} aria-description=${t.logFolds.hint} aria-rowcount=${state.rows.length + 1} aria-colcount=${placeOf(Math.max(...columns.map(lastOf)))}>
      <colgroup><col class="who" width=${Math.floor(head.px * scale)} />${columns.map(({ px }) => html`<col width=${Math.floor(px * scale)} />`)}</colgroup>
      <thead>
        <tr aria-rowindex="1">
          <th scope="col" class="who corner-cell" aria-colindex="1"><span class="visually-hidden">${t.logs.title}</span></th>
          ${columns.map(heading)}
        </tr>
      </thead>
      <tbody>${state.rows.map(drawRow)}</tbody>
    </table>
  `;
}
