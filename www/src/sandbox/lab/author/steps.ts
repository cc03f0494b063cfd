import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Condition, Scenario, ScriptStep, Words } from '../../../analysis/index.js';
import type { AuthorWords } from '../../../i18n/en/features/author.js';
import type { PanelStrings } from '../../../i18n/index.js';
import type { AuthorCommand } from '../../../store/commands/author-command.js';

/** A line of the script, and when it is done. */
export interface Row {
  /** While recording: the step of the run at which it was done. */
  runStep?: number | undefined;
  /** Its place in the script or among what was recorded, from 0. */
  at: number;
  step: ScriptStep;
  timeMs: number | null;
  /** A recorded action. It can be edited only after the recording ends. */
  isFixed: boolean;
  /** The directions in which it can move. */
  moves: readonly (-1 | 1)[];
}

/** The most rows that are listed. The JSON editor has the rest. */
const MAX_ROWS = 300;

/** The rows that are shown of a script: its last ones. */
export function lastRows<Line>(lines: readonly Line[], rowOf: (line: Line, at: number) => Row): Row[] {
  const first = Math.max(0, lines.length - MAX_ROWS);
  return lines.slice(first).map((line, i) => rowOf(line, first + i));
}

/** How long the script is that ends with these rows. */
export const linesOf = (rows: readonly Row[]): number => (rows.at(-1)?.at ?? -1) + 1;

export interface StepsHost {
  t: PanelStrings;
  words: AuthorWords;
  id: string;
  command: (command: AuthorCommand) => void;
  /** Removes a row and leaves the focus near it. */
  remove: (at: number) => void;
  /** Moves a row; the focus goes with it. */
  move: (at: number, by: -1 | 1) => void;
}

/** The script as a list, with each step's caption. */
export function stepList(rows: readonly Row[], host: StepsHost): TemplateResult {
  const { words } = host;
  const more = linesOf(rows) - rows.length;
  return html`
    ${more > 0 ? html`<p class="quiet">${words.earlier(more)}</p>` : nothing}
    <ol class="author-steps" start=${more + 1}>
      ${rows.map((row) => one(row, row === rows.at(-1), host))}
    </ol>`;
}

function one({ at, step, runStep, timeMs, isFixed, moves }: Row, isLast: boolean, host: StepsHost): TemplateResult {
  const { words, command, remove, move } = host;
  const { caption } = step;
  const said = sentences({ step, runStep, isFixed }, isLast, host);
  return html`
    <li class="author-step ${step.do ? 'does' : step.expect || step.expectOff ? 'claims' : 'says'}" data-step=${at}>
      <span class="when">${timeMs === null ? (step.afterMs === undefined ? '' : words.after(step.afterMs)) : words.at(timeMs)}</span>
      <div class="what">
        ${said.map((sentence) => html`<p>${sentence}</p>`)}
        ${caption ? captionFields(at, caption, host) : nothing}
      </div>
      ${
        isFixed
          ? nothing
          : html`<span class="buttons">
              ${caption ? nothing : html`<button type="button" class="small" data-do="caption" aria-label=${words.addCaptionTo(at + 1)} @click=${() => command({ do: 'caption', at, caption: { en: '' } })}>+ ${words.addCaption}</button>`}
              ${moves.map((by) => {
                const label = by < 0 ? words.moveUp(at + 1) : words.moveDown(at + 1);
                return html`<button type="button" class="small" data-do=${by < 0 ? 'up' : 'down'} title=${label} aria-label=${label} @click=${() => move(at, by)}>${by < 0 ? '↑' : '↓'}</button>`;
              })}
              <button type="button" class="small" data-do="remove" title=${words.remove(at + 1)} aria-label=${words.remove(at + 1)} @click=${() => remove(at)}>✕</button>
            </span>`
      }
    </li>`;
}

function sentences(
  { step, runStep, isFixed }: Pick<Row, 'step' | 'runStep' | 'isFixed'>,
  isLast: boolean,
  { t, words }: StepsHost,
): (string | TemplateResult)[] {
  const { do: action, when, expect, expectOff, meanwhile, meanwhileOff, caption } = step;
  const told = (condition: Condition): string => words.condition(condition) ?? JSON.stringify(condition);
  const said: (string | TemplateResult)[] = [];
  if (when) said.push(html`<span class="quiet">${words.waits(told(when))}</span>`);
  if (action)
    said.push(
      isFixed ? t.happened({ kind: 'acted', data: action, server: null, ...{ step: runStep } }) : t.action(action),
    );
  if (expect) said.push(html`✓ ${words.claims(told(expect))}`);
  if (expectOff) said.push(html`✓ ${words.claimsOff(told(expectOff))}`);
  if (meanwhile ?? meanwhileOff) said.push(html`✓ ${words.meanwhile(told((meanwhile ?? meanwhileOff) as Condition))}`);
  if (said.length === 0 && !caption && isLast) said.push(html`<span class="quiet">${words.ends}</span>`);
  return said;
}

/** The English and the Chinese field of a step's caption. */
export function captionFields(
  at: number,
  caption: Words,
  { words, command }: Pick<StepsHost, 'words' | 'command'>,
): TemplateResult {
  const { en, zh = '' } = caption;
  const put = (change: Partial<Words>) => {
    const { en, zh = '' } = { ...caption, ...change };
    command({ do: 'caption', at, caption: zh === '' ? { en } : { en, zh } });
  };
  return html`
    <div class="author-caption">
      <textarea rows="1" maxlength="2000" lang="en" data-caption="en" placeholder=${words.captionField} aria-label=${words.captionOf(at + 1)}
        .value=${en} @input=${(event: Event) => put({ en: textOf(event) })}></textarea>
      <textarea rows="1" maxlength="2000" lang="zh-Hans" data-caption="zh" placeholder=${words.captionFieldZh} aria-label=${words.captionOfZh(at + 1)}
        .value=${zh} @input=${(event: Event) => put({ zh: textOf(event) })}></textarea>
    </div>`;
}

export function textOf(event: Event): string {
  return (event.target as HTMLInputElement | HTMLTextAreaElement).value;
}

/** Whether a server of a scenario is a spare that the lines before `line` do not add. */
export function staysSpare({ cluster, script = [] }: Scenario, server: number, line?: number): boolean {
  const adds = (action?: Action) =>
    action?.type === 'changeMembership' && Object.values(action).flat().includes(server);
  return server > cluster.servers && !script.slice(0, line).some((step) => adds(step.do));
}
