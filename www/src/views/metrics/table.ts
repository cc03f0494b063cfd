import { range } from 'd3-array';
import { html, nothing, type TemplateResult } from 'lit';
import type { MetricsReport } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import { type Chart, type Line, valueAt } from './charts.js';
import { stringsOf } from './strings.js';

/** The same numbers as in the plots, for those who would rather read them. */
export function table(
  charts: readonly Chart[],
  report: MetricsReport,
  other: MetricsReport | null,
  at: number,
  t: PanelStrings,
): TemplateResult {
  const words = stringsOf(t);
  const { column } = words;
  return html`
    <div class="table-scroller" tabindex="0" role="region" aria-label=${words.tableCaption}>
      <table class="metrics-table">
        <caption>${words.tableCaption} (${words.at(at)})</caption>
        <thead><tr><th scope="col">${column.metric}</th><th scope="col">${column.unit}</th><th scope="col">${column.here}</th><th scope="col">${column.least}</th><th scope="col">${column.most}</th><th scope="col">${column.total}</th>${other ? html`<th scope="col">${column.other}</th>` : nothing}</tr></thead>
        <tbody>
          ${charts.flatMap(({ title, lines }) =>
            lines.map(
              (line) => html`<tr>
                <th scope="row">${title}: ${line.label}</th><td class="unit">${line.unit}</td>
                <td>${words.short(valueAt(line.points, at))}</td>
                <td>${words.short(extreme(line, Math.min))}</td><td>${words.short(extreme(line, Math.max))}</td>
                <td>${totalOf(report, line, t)}</td>${other ? html`<td>${totalOf(other, line, t)}</td>` : nothing}
              </tr>`,
            ),
          )}
        </tbody>
      </table>
    </div>`;
}

/** A chart may have a thousand windows for each of twenty-five servers: so many numbers are on one page of its table. */
const CELLS = 300;

export interface Paging {
  /** Counted from 0; beyond the last one, the last one. */
  page: number;
  turnTo(page: number): void;
}

/** All windows of one chart, a column for each line, page by page. */
export function windows(chart: Chart, report: MetricsReport, paging: Paging, t: PanelStrings): TemplateResult {
  const words = stringsOf(t);
  const all = [...new Set(chart.lines.flatMap(({ points }) => points.map(([time]) => time)))].sort((a, b) => a - b);
  const rows = Math.ceil(CELLS / (chart.lines.length + 1));
  const pages = range(0, all.length, rows).map((first) => all.slice(first, first + rows));
  const times = pages[paging.page] ?? pages.at(-1) ?? [];
  const turn = ({ target }: Event) => paging.turnTo((target as HTMLSelectElement).selectedIndex);
  return html`
    <label class="windows-of" ?hidden=${pages.length < 2}>${words.time} <select name="page" @change=${turn}>
      ${pages.map((page) => html`<option .selected=${page === times}>${words.short(page[0] ?? 0)} – ${words.short(page.at(-1) ?? 0)}</option>`)}
    </select></label>
    <div class="table-scroller" tabindex="0" role="region" aria-label="${chart.title}, ${chart.unit}">
      <table class="metrics-table">
        <caption>${chart.title} (${chart.unit}) · ${words.windowNow(report.windowMs)}</caption>
        <thead><tr><th scope="col">${words.time}</th>${chart.lines.map(({ label }) => html`<th scope="col">${label}</th>`)}</tr></thead>
        <tbody>${times.map((time) => html`<tr><th scope="row">${words.short(time)}</th>${chart.lines.map(({ points }) => html`<td>${words.short(valueAt(points, time))}</td>`)}</tr>`)}</tbody>
      </table>
    </div>`;
}

function extreme({ points }: Line, pick: (...values: number[]) => number): number | null {
  return points.length === 0 ? null : points.reduce((best, [, value]) => pick(best, value), points[0]?.[1] ?? 0);
}

function totalOf({ totals }: MetricsReport, { name, server }: Line, t: PanelStrings): string {
  const total = totals.find((one) => one.name === name && (one.server ?? null) === server);
  const words = stringsOf(t);
  return total ? `${words.short(total.value)} ${words.unit(total.unit, total.value)}` : '–';
}
