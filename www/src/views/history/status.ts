// The result of the consistency check, as one line of text.

import { html, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import type { CheckState } from './state.js';

const LEVELS = 6;

/** `foundNoError`: "First error" was pressed and found nothing. */
export function checkStatus(check: CheckState, foundNoError: boolean, t: PanelStrings): TemplateResult | string {
  const words = t.history;
  switch (check.status) {
    case 'none':
      return foundNoError ? words.noFailure : '';
    case 'checking':
      return words.checking(check.decided, LEVELS);
    case 'failed':
      return words.failed(t.error(check.failure));
    case 'checked': {
      const { report, of, outdated } = check;
      const verdict = outdated ?? report.levels[0]?.verdict ?? 'exhausted';
      const grown = outdated && words.outdated(of?.step ?? 0, verdict === 'holds');
      if (grown && verdict !== 'violated') return grown;
      const more = grown ?? (foundNoError ? words.noError : '');
      return html`<b class=${verdict}>${words.summary[verdict]}</b> ${words.checked(report)} ${more}`;
    }
  }
}
