import { html, render } from 'lit';
import { adopt } from '../../ui/sheet.js';
import { type PanelHost, PanelView } from '../../ui/view.js';
import css from './help.css?inline';

export interface HelpState {
  open: boolean;
}

/** The sheet of keyboard shortcuts. */
export class HelpView extends PanelView {
  /** Where the focus was before. */
  #before: HTMLElement | null = null;

  constructor(host: PanelHost) {
    super(host);
    adopt(this.root, css);
    // There is much on it, and to open it takes its own time.
    this.update({ open: false });
  }

  update({ open }: HelpState): void {
    const { t, id } = this;
    render(
      html`
        <dialog class="sheet-room" popover tabindex="-1" aria-modal="true" aria-labelledby="${id}-help" @toggle=${this.#onToggle} @keydown=${this.#onKey} @click=${this.#onClick}>
          <div class="sheet">
            <h2 id="${id}-help">${t.keysTitle}</h2>
            <div class="all-keys" tabindex="0" role="region" aria-labelledby="${id}-help">
              <dl>
                ${t.keys.map(([keys, what]) => html`<div><dt>${keys.split(' ').map((key) => html`<kbd>${key}</kbd> `)}</dt><dd>${what}</dd></div>`)}
              </dl>
            </div>
            <p class="quiet">${t.keysHint}</p>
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

  /**
   * To open it and to lay out all keys is too much at once: they come with the next frame, before anything is seen. A modal sheet
   * would make all else inert, for which the browser goes through the whole page.
   */
  #show(dialog: HTMLDialogElement): void {
    const keys = dialog.querySelector<HTMLElement>('.all-keys');
    if (keys) keys.hidden = true;
    this.#before = this.focused;
    dialog.showPopover();
    requestAnimationFrame(() => {
      if (keys) keys.hidden = false;
    });
  }

  /** The browser would give the focus back to the playground as a whole, not to what had it there. */
  #hide(dialog: HTMLDialogElement): void {
    const isInside = dialog.contains(this.focused);
    dialog.hidePopover();
    if (isInside) this.#before?.focus({ preventScroll: true });
  }

  readonly #close = (): void => {
    const used = this.focused;
    // What had no focus before gets none.
    if (!this.#before?.isConnected && this.root.contains(used)) used?.blur();
    this.emit('help', false);
  };

  /** All around the sheet belongs to it: a click there closes it, and does nothing else. */
  readonly #onClick = ({ target, currentTarget }: MouseEvent): void => {
    if (target === currentTarget) this.#close();
  };

  /** The browser may close it, too. */
  readonly #onToggle = ({ newState }: ToggleEvent): void => {
    if (newState === 'closed') this.#close();
  };

  /** The focus goes round in it: nothing has it that lies behind. */
  readonly #onKey = (event: KeyboardEvent): void => {
    const [first, last] = ['.all-keys', '.primary'].map((name) => this.root.querySelector<HTMLElement>(name));
    const [edge, other] = event.shiftKey ? [first, last] : [last, first];
    const isEdge = event.target === edge || (event.shiftKey && event.target === event.currentTarget);
    if (event.key === 'Escape') this.#close();
    else if (event.key === 'Tab' && isEdge) other?.focus();
    else return;
    event.preventDefault();
  };

  readonly #takeTour = (): void => {
    // First the sheet closes, which gives the focus back: that is where it returns to after the tour.
    this.#close();
    this.emit('tour', 0);
  };
}
