import { html, nothing, type TemplateResult } from 'lit';
import type { HistoryReport, Level, OperationView } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { ImportedHistory } from './imported.js';
import { brief } from './labels.js';

const MARKS = { holds: '✓', violated: '✕', exhausted: '?' } as const;
/** How many operations of a violation get a button. */
const MAX_BUTTONS = 8;

export interface LevelsProps {
  report: HistoryReport;
  operations: readonly OperationView[];
  imported: ImportedHistory | undefined;
  /** The level whose order is drawn. */
  shown: Level | null;
  /** The operations that a level has no place for. */
  unplacedAt(result: HistoryReport['levels'][number]): number[];
  onLevel(level: Level): void;
  onOperation(id: number): void;
}

/** The verdict at each consistency level, strongest first. */
export function levels(props: LevelsProps, t: PanelStrings): TemplateResult {
  const { report, operations, imported, shown, unplacedAt, onLevel, onOperation } = props;
  const words = t.history;
  const label = (id: number) => {
    const op = operations[id];
    const location = imported?.locations[id];
    const name = op ? `${op.client}: ${brief(op, t.isLabel(op.key, op.value))}` : '';
    return location ? `${words.file.location(location)} · ${name}` : name;
  };
  return html`
    <ol class="ladder" aria-label=${words.levels}>
      ${report.levels.map((result) => {
        const { level, verdict, witness, prefix, words: why } = result;
        const conflicting = new Set(unplacedAt(result));
        return html`
          <li class="rung ${verdict}" data-level=${level}>
            <span class="verdict" aria-hidden="true">${MARKS[verdict]}</span>
            <div>
              <b>${words.level[level]}</b> <span class="verdict-word">${words.verdict[verdict]}</span>
              ${
                witness.length + prefix.length > 0
                  ? html`<button type="button" class="small" data-order=${level} aria-pressed=${level === shown} @click=${() => onLevel(level)}>${words.showOrder}</button>`
                  : nothing
              }
              <p class="quiet">${words.guarantee[level]}</p>
              ${why ? html`<p class="why">${words.why(verdict, imported ? why : withNames(why, operations, t))}</p>` : nothing}
              <div class="buttons">${[...new Set([...conflicting, ...result.operations])]
                .slice(0, MAX_BUTTONS)
                .sort((a, b) => a - b)
                .map(
                  (id) =>
                    html`<button type="button" class="small" data-show=${id} title=${conflicting.has(id) ? words.unplaced : nothing} @click=${() => onOperation(id)}>${conflicting.has(id) ? '! ' : ''}${label(id)}</button>`,
                )}</div>
            </div>
          </li>`;
      })}
    </ol>
  `;
}

/** The verdict in short. The weaker levels are listed only if the history is not linearizable. */
export function levelsInBrief({ levels: [strongest, ...weaker] }: HistoryReport, t: PanelStrings): TemplateResult {
  const words = t.history;
  const verdict = strongest?.verdict ?? 'exhausted';
  const level = (one: (typeof weaker)[number]) =>
    html`<span class=${one.verdict} title=${words.verdict[one.verdict]}>${MARKS[one.verdict]} ${words.level[one.level]}</span>`;
  return html`<b class=${verdict}>${words.summary[verdict]}</b> ${verdict === 'holds' ? nothing : weaker.map(level)}`;
}

/** Replaces the checker's numbers of a run's operations and clients by their times and names. */
function withNames(why: string, operations: readonly OperationView[], t: PanelStrings): string {
  return why.replace(/operation (\d+) \(client \d+ /g, (all, id) => {
    const op = operations[Number(id)];
    return op ? `${t.history.operationAt(op.calledMs)} (${op.client} ` : all;
  });
}
