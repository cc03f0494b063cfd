import { html, render } from 'lit';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import { isComposing } from '../../util/key-event.js';
import css from './help.css?inline';
import { stringsOf } from './strings.js';

export interface HelpState {
  open: boolean;
  hasChangeKeys: boolean;
}

/** The keys of Next change and Previous change. */
const CHANGE_KEYS = 'J Shift+J';

/** The sheet of keyboard shortcuts. */
export class HelpView extends PanelView {
  /** The element that had the focus before the sheet opened. */
  #before: HTMLElement | null = null;

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
  }

  update({ open, hasChangeKeys }: HelpState): void {
    const { t, id } = this;
    const words = stringsOf(t);
    render(
      html`
        <dialog class="sheet-room" popover tabindex="-1" aria-modal="true" aria-labelledby="${id}-help" @toggle=${this.#onToggle} @keydown=${this.#onKey} @click=${this.#onClick}>
          <div class="sheet">
            <h2 id="${id}-help">${words.title}</h2>
            <div class="all-keys" tabindex="0" role="region" aria-labelledby="${id}-help">
              ${words.groups.map(
                ({ title, keys }) => html`<div class="key-group">
                  <h3>${title}</h3>
                  <dl>${keys.filter(([names]) => hasChangeKeys || names !== CHANGE_KEYS).map(([names, effect]) => html`<div><dt>${names.split(' ').map((key) => html`<kbd>${key}</kbd> `)}</dt><dd>${effect}</dd></div>`)}</dl>
                </div>`,
              )}
            </div>
            <p class="how-to-debug">${words.debugging}</p>
            <p class="quiet">${words.hint}</p>
            <div class="buttons">
              <button type="button" class="take-tour" data-do="takeTour" @click=${this.#takeTour}>${t.tour.again}</button>
              <button type="button" class="primary" autofocus @click=${this.#close}>${t.close}</button>
            </div>
          </div>
        </dialog>
      `,
      this.root,
    );
    const dialog = this.root.querySelector('dialog');
    if (!dialog) return;
    const isOpen = dialog.matches(':popover-open');
    if (open && !isOpen) this.#show(dialog);
    if (!open && isOpen) this.#hide(dialog);
  }

  #show(dialog: HTMLDialogElement): void {
    this.#before = this.focused;
    dialog.showPopover();
  }

  /** The browser would return the focus to the shadow host, not to the control inside it. */
  #hide(dialog: HTMLDialogElement): void {
    const isInside = dialog.contains(this.focused);
    dialog.hidePopover();
    if (isInside) this.#before?.focus({ preventScroll: true });
  }

  readonly #close = (): void => {
    const used = this.focused;
    // If nothing had the focus before, nothing has it afterwards.
    if (!this.#before?.isConnected && this.root.contains(used)) used?.blur();
    this.emit('help', false);
  };

  /** A click on the backdrop closes the sheet. */
  readonly #onClick = ({ target, currentTarget }: MouseEvent): void => {
    if (target === currentTarget) this.#close();
  };

  /** The browser may close it, too. */
  readonly #onToggle = ({ newState }: ToggleEvent): void => {
    if (newState === 'closed') this.#close();
  };

  /** Traps the focus in the sheet. */
  readonly #onKey = (event: KeyboardEvent): void => {
    if (isComposing(event)) return;
    const [first, last] = ['.all-keys', '.primary'].map((name) => this.root.querySelector<HTMLElement>(name));
    const [edge, other] = event.shiftKey ? [first, last] : [last, first];
    const isEdge = event.target === edge || (event.shiftKey && event.target === event.currentTarget);
    if (event.key === 'Escape') this.#close();
    else if (event.key === 'Tab' && isEdge) other?.focus();
    else return;
    event.preventDefault();
  };

  readonly #takeTour = (): void => {
    // Closing first restores the focus, so that the tour returns it to the same place.
    this.#close();
    this.emit('tour', 0);
  };
}
