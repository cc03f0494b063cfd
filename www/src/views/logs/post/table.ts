// Paints the logs of a post as an HTML table. step.ts has decided every text and its place.

import { html, nothing, type TemplateResult } from 'lit';
import { termTint } from '../../../analysis/index.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { hasStrip, LETTER, roleLetter } from '../../../scenario/presentation/log-cells.js';
import { isEntryLook, looksOf, SAMPLES } from '../../../ui/log-keys.js';
import { struckParts } from '../../shared/logs/labels.js';
import type { Place } from '../cursor.js';
import { type LegendItem, STRUCK_SAMPLE } from './legend.js';
import type { LogsLayout } from './plan.js';
import { type CellText, type DrawnCell, type DrawnLogs, type DrawnRow, EDGE_SIGNS } from './step.js';

export interface TableProps {
  t: CoreStrings;
  layout: LogsLayout;
  logs: DrawnLogs;
  /** The last index that can be reached. */
  end: number;
  /** The one cell that Tab reaches. */
  stop: Place;
  highlightsCommit: boolean;
  heading: TemplateResult;
}

export function tableOf(props: TableProps): TemplateResult {
  const { t, layout, logs, end, heading } = props;
  const { first } = layout.story;
  return html`
    <table role="grid" aria-label=${t.logs.label} aria-rowcount=${logs.rows.length + 1} aria-colcount=${end - first + 2}>
      <colgroup><col width=${layout.head.px} />${logs.columns.map(({ width }) => html`<col width=${width} />`)}</colgroup>
      <thead>
        <tr aria-rowindex="1">
          <th scope="col" class="who" aria-colindex="1">${heading}</th>
          ${logs.columns.map(({ index, text }) => html`<th scope="col" class="index" aria-colindex=${index - first + 2}>${text}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${logs.rows.map((row, i) => html`<tr aria-rowindex=${i + 2}>${headOf(props, row)}${row.cells.map((cell) => cellOf(props, row, cell))}</tr>`)}
      </tbody>
    </table>
  `;
}

function headOf({ t, layout, logs }: TableProps, { row, name, isHighlighted, isCut }: DrawnRow): TemplateResult {
  const { id, look, badge } = row;
  const meaning = badge ? t.cluster[badge] : nothing;
  const dot = html`<span class="dot ${look} ${badge}" aria-hidden="true" title=${meaning}>${roleLetter(row, t)}</span>`;
  const edge = (side: 'before' | 'after', x: number) =>
    isCut[side]
      ? html`<span class="log-omitted" data-side=${side} aria-hidden="true" .style=${`left: ${x}px`}>${EDGE_SIGNS[side]}</span>`
      : nothing;
  return html`<th scope="row" class="who" aria-colindex="1">
    <button type="button" class="who-button ${look} ${isHighlighted ? 'highlighted' : ''}" tabindex="-1" data-who=${id} aria-description=${meaning} title=${name.endsWith(t.serverName(id)) ? nothing : t.serverName(id)}>${layout.roles === 'letters' ? dot : nothing} ${name}</button>${edge('before', layout.head.px - 6)}${edge('after', logs.right + 4)}
  </th>`;
}

function cellOf(
  { t, layout, logs, stop, highlightsCommit }: TableProps,
  drawnRow: DrawnRow,
  drawn: DrawnCell,
): TemplateResult {
  const { row, cells, notes } = drawnRow;
  const { cell, term, text, dots, struck, letters, bar } = drawn;
  const isStop = stop.server === row.id && cell.first <= stop.index && stop.index <= cell.last;
  const name = [t.logs.cell(cell, logs.state.reference), cell.kind === 'snapshot' && row.snapshotState];
  const was = cell.overwritten?.was;
  return html`<td class="log-cell${drawn.isHighlighted ? ' highlighted' : ''}" tabindex=${isStop ? 0 : -1} colspan=${cell.last > cell.first ? cell.last - cell.first + 1 : nothing}
      aria-colindex=${cell.first - layout.story.first + 2} data-at="${row.id}:${cell.first}:${cell.last}"
    ><span class="entry ${classesOf(drawn)}" role="img" aria-label=${name.filter(Boolean).join(': ')}
      >${term && html`<span class="entry-term" .style=${styleOf(term)}>${term.lines}</span>`} ${
        text &&
        html`<span class="entry-text" .style=${styleOf(text)}>${drawn.isDestroyed ? struckText(text.lines.join('')) : text.lines.map((line, i) => (i > 0 ? html`<br />${line}` : line))}</span>`
      }${dots && html`<span class="entry-dots" .style=${styleOf(dots)}>${dots.lines}</span>`}</span>${
        struck &&
        html`<span class="overwritten${was === 'uncommitted' ? '' : ' alarming'}${struck.isTag ? ' tag' : ''}" data-was=${was} aria-hidden="true" .style=${styleOf(struck)}>${struckText(struck.lines.join(''))}</span>`
      }${letters.map(({ mark, x, y }) => html`<b class="log-mark ${mark}" aria-hidden="true" .style=${`left: ${x}px; top: ${y}px`}>${LETTER[mark]}</b>`)}${
        bar && html`<span class="commit-bar ${bar}${highlightsCommit ? ' highlighted' : ''}"></span>`
      }${hasStrip(cell) ? html`<span class="snapshot-strip${drawn === cells[0] ? '' : ' joined'}"></span>` : nothing}${drawn === cells.at(-1) ? notes.map((note) => html`<span class="log-note" .style=${`left: ${note.x - drawn.x}px`}>${note.text}</span>`) : nothing}</td>`;
}

function classesOf({ cell, struck, isSafe, isDestroyed }: DrawnCell): string {
  if (cell.kind === 'empty') return struck ? 'blank vacated' : 'blank';
  if (cell.kind === 'snapshot') return cell.isRestoring ? 'compacted restoring' : 'compacted';
  if (isDestroyed) return 'destroyed';
  return [termTint(cell.entry.term), ...looksOf(cell), ...(isSafe ? ['safe'] : [])].join(' ');
}

const styleOf = ({ x, y, size }: CellText): string => `left: ${x}px; top: ${y}px; font-size: ${size}px`;

/** The line is an element, so that exports have it. */
const struckText = (text: string): unknown[] =>
  struckParts(text).map((part, i) => (i % 2 ? part : html`<span class="struck">${part}<i></i></span>`));

/** Only `safe` states a fact. The others explain marks, which screen readers get in the names of the cells. */
export const legendItem = (item: LegendItem, style = ''): TemplateResult =>
  html`<span class="log-key" data-key=${item.key} aria-hidden=${item.key === 'safe' ? nothing : 'true'} .style=${style}>${sampleOf(item)}${item.text}</span>`;

function sampleOf({ key, term }: LegendItem): TemplateResult | typeof nothing {
  if (isEntryLook(key) || key === 'commit' || key === 'restoring')
    return html`<i class="log-swatch ${SAMPLES[key]} ${termTint(term)}"></i>`;
  switch (key) {
    case 'safe':
    case 'joint':
    case 'change':
    case 'omitted':
    case 'noop':
      return nothing;
    case 'term':
    case 'snapshot':
      return html`<span class="log-swatch ${termTint(term)}">${term || '≤'}</span>`;
    case 'overwritten':
    case 'wasCommitted':
    case 'wasAcknowledged':
      return html`<span class=${SAMPLES[key]} aria-hidden="true">${struckText(STRUCK_SAMPLE)}</span>`;
    default:
      return html`<b class="log-mark ${key}">${LETTER[key]}</b>`;
  }
}
