// The result of the consistency check, as one line of text.

import { html, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import type { HistoryReport, OperationView } from '../../model/index.js';
import { levelsInBrief } from './levels.js';
import type { HistoryState } from './state.js';

const LEVELS = 6;

/** `foundNoError`: "First error" was pressed and found nothing. */
export function checkStatus(
  { judgement, operations }: HistoryState,
  foundNoError: boolean,
  t: PanelStrings,
): TemplateResult | string {
  const words = t.history;
  switch (judgement.status) {
    case 'none':
      return foundNoError ? words.noFailure : '';
    case 'judging':
      return words.checking(judgement.decided, LEVELS);
    case 'failed':
      return words.failed(t.error(judgement.failure));
    case 'judged': {
      const { report } = judgement;
      const verdict = report.levels[0]?.verdict ?? 'exhausted';
      const isNews = ({ kind, calledMs, returnedMs }: OperationView) =>
        kind !== 'sync' && Math.max(calledMs, returnedMs ?? 0) > judgement.untilMs;
      const more = operations.findLast(isNews) ? words.outdated : foundNoError ? words.noError : '';
      return html`<b class=${verdict}>${words.summary[verdict]}</b> ${words.checked(report)} ${more}`;
    }
  }
}

/** The one line under the chart of a figure. */
export function figureVerdict(
  [read]: readonly OperationView[],
  report: HistoryReport | null,
  t: PanelStrings,
): TemplateResult {
  const words = t.history;
  if (report) return levelsInBrief(report, t);
  return html`<p class="judged moment">${read ? html`<b class="violated">${words.summary.violated}</b> ${words.staleRead(read.client)}` : words.noStaleRead}</p>`;
}
