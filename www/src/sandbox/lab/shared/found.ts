import { html, nothing, type TemplateResult } from 'lit';
import type { Scenario } from '../../../analysis/index.js';
import type { PanelStrings } from '../../../i18n/index.js';
import type { TakeCommand } from '../../../store/commands/found-run.js';
import { type Step, stepsOf } from './actions.js';

/** The most actions that are listed. The opened run has the rest. */
const MAX_LINES = 120;

/** The actions of a found run as a list. */
export function steps(scenario: Scenario, t: PanelStrings): TemplateResult | typeof nothing {
  const all = stepsOf(scenario);
  if (all.length === 0) return nothing;
  // The first caption marks the end of the faults. The recovery after it is collapsed.
  const end = all.findIndex(({ caption }) => caption);
  const [faults, rest] = end < 0 ? [all, []] : [all.slice(0, end), all.slice(end)];
  const caption = rest[0]?.caption;
  return html`
    ${list(faults, t)}
    ${caption ? html`<details class="more-steps"><summary>${t.words(caption)} (${rest.length})</summary>${list(rest, t)}</details>` : nothing}`;
}

function list(all: readonly Step[], t: PanelStrings): TemplateResult {
  return lineList(
    all.map((step) => actionLine(step, t)),
    t,
  );
}

/** Something that happens in a found run. */
export interface Line {
  timeMs: number | null;
  text: string;
}

export function actionLine({ timeMs, action }: Step, t: PanelStrings): Line {
  return { timeMs, text: t.action(action) };
}

export function lineList(all: readonly Line[], t: PanelStrings): TemplateResult {
  const more = all.length - MAX_LINES;
  const line = ({ timeMs, text }: Line) => html`<li><div class="step">
    ${timeMs === null ? nothing : html`<span class="when">${t.ms(timeMs)}</span>`}
    <span>${text}</span>
  </div></li>`;
  return html`
    <ol class="steps">${all.slice(0, MAX_LINES).map(line)}</ol>
    ${more > 0 ? html`<p class="quiet">${t.lab.moreSteps(more)}</p>` : nothing}`;
}

/** What the results column shows before the first run. */
export function emptyResults(title: string, text: string): TemplateResult {
  return html`<div class="lab-empty"><h3>${title}</h3><p>${text}</p></div>`;
}

/** Handlers for the buttons below a found run. */
export interface Takes {
  open: (() => void) | null;
  play: (() => void) | null;
  take: (as: TakeCommand['as']) => void;
  /** There is a page that can open a link. */
  hasLink: boolean;
}

export function takes({ open, play, take, hasLink }: Takes, t: PanelStrings): TemplateResult {
  return html`<div class="buttons takes">
    ${play ? html`<button type="button" class="primary" data-do="play-found" title=${t.lab.openHint} @click=${play}>${t.lab.play}</button>` : nothing}
    ${open ? html`<button type="button" class=${play ? '' : 'primary'} data-do="open-found" title=${t.lab.openHint} @click=${open}>${t.lab.open}</button>` : nothing}
    ${hasLink ? html`<button type="button" data-do="link-found" @click=${() => take('link')}>${t.lab.copyLink}</button>` : nothing}
    <button type="button" data-do="save-found" @click=${() => take('file')}>${t.lab.saveJson}</button>
  </div>`;
}
