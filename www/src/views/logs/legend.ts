// The line below the logs that explains their looks. A post's is in `post/`.

import { html, nothing, type TemplateResult } from 'lit';
import { termTint } from '../../analysis/index.js';
import { KEYS, type Key, keyItem, keysOf, markItem, RARE_KEYS, sampleTerm, TRACE_KEYS } from '../../ui/log-keys.js';
import type { Grid } from './grid.js';
import type { LogsLook } from './logs.js';

/** Whether the legend gets a line even if the rows must shrink. */
export const hasLegend = (grid: Grid, look: LogsLook): boolean =>
  look.hasKeys || keysIn(grid, look).length + grid.marks.length > 0 || grid.state.safeIndex !== undefined;

export function legendOf(grid: Grid, look: LogsLook, isDetailed: boolean): TemplateResult {
  const { t, state, marks } = grid;
  const cells = grid.cells.flat();
  const items = [
    state.safeIndex === undefined ? nothing : html`<span class="log-key">${t.logs.safe(state.safeIndex)}</span>`,
    marks.map((mark) => markItem(mark, t)),
    (isDetailed ? [...keysOf(cells).filter((key) => RARE_KEYS.includes(key)), ...KEYS] : keysIn(grid, look)).map(
      (key) => keyItem(key, t, sampleTerm(key, cells)),
    ),
    // The key for the term comes last, because a line that is full leaves out its last keys.
    look.hasKeys ? termKey(grid) : nothing,
  ];
  return html`<p class="quiet log-legend">${items}</p>`;
}

/** Hides the keys that do not fit on the legend's line, so that the short key for the term after them can move up. */
export function fitLegend(root: Element): void {
  const keys = [...root.querySelectorAll<HTMLElement>('.log-legend > :not([data-key="term"])')];
  for (const key of keys) key.classList.remove('left-out');
  const shown = keys.filter(({ offsetHeight }) => offsetHeight > 0);
  const lineEnd = (shown[0]?.offsetTop ?? 0) + (shown[0]?.offsetHeight ?? 0);
  for (const key of shown.filter(({ offsetTop }) => offsetTop >= lineEnd)) key.classList.add('left-out');
}

/** Says that the bold number of an entry is its term. */
function termKey({ t, cells }: Grid): TemplateResult | typeof nothing {
  if (!cells.flat().some(({ kind }) => kind === 'entry')) return nothing;
  const term = sampleTerm('committed', cells.flat());
  return html`<span class="log-key" data-key="term"><b class="log-swatch ${termTint(term)}">${term}</b> ${t.logs.postKey.term}</span>`;
}

/** Without the details, only what is on the screen is explained: in a lesson all of it, in a figure the traces, and everywhere the rare looks. */
function keysIn({ cells }: Grid, { hasKeys, compact }: LogsLook): Key[] {
  const traces: string[] = compact ? Object.values(TRACE_KEYS) : [];
  return keysOf(cells.flat()).filter((key) => hasKeys || traces.includes(key) || RARE_KEYS.includes(key));
}
