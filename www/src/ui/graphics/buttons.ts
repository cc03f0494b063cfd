import { html, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import { FIGURE_FORMATS, type FigureCommand } from '../../store/commands/figure-command.js';

/** A button for each format that a view is saved in. */
export function figureButtons(
  { share }: PanelStrings,
  of: FigureCommand['of'],
  save: (command: FigureCommand) => void,
  disabled = false,
): TemplateResult[] {
  return FIGURE_FORMATS.map((format) => {
    const name = format.toUpperCase();
    return html`<button type="button" class="small" data-figure="${of}.${format}" ?disabled=${disabled} aria-label=${share.figure(share.view[of], name)} @click=${() => save({ of, format })}>${name}</button>`;
  });
}
