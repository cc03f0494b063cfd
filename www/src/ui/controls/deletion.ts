import { html, type TemplateResult } from 'lit';
import type { PanelStrings } from '../../i18n/index.js';
import { shortcutKey } from '../../util/shortcut-key.js';

/** Names the last deletion and offers Undo. Its styles are in `deletion.css`. */
export function deletion(
  text: string,
  { undo, undoHint }: PanelStrings['deletion'],
  restore: () => void,
): TemplateResult {
  return html`<p class="deleted" role="status">${text}
    <button type="button" class="small" data-do="undo" title=${undoHint} @click=${restore}>${undo}</button></p>`;
}

/** Whether a key press is Ctrl+Z or ⌘Z. */
export function isUndo(event: KeyboardEvent): boolean {
  return (event.ctrlKey || event.metaKey) && !event.shiftKey && shortcutKey(event).toLowerCase() === 'z';
}
