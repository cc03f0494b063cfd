import { PANELS, type Panel } from './layout.js';

/** The tabs of the panels: one is chosen, and the arrow keys go along them. */
export class Tabs {
  readonly #frame: HTMLElement;
  readonly #id: string;

  constructor(frame: HTMLElement, id: string) {
    this.#frame = frame;
    this.#id = id;
  }

  choose(panel: Panel): void {
    for (const name of PANELS) {
      const chosen = name === panel;
      const tab = this.#tab(name);
      tab?.setAttribute('aria-selected', String(chosen));
      tab?.setAttribute('tabindex', chosen ? '0' : '-1');
      const body = this.#frame.querySelector<HTMLElement>(`#${this.#id}-panel-${name}`);
      if (!body) continue;
      if (!chosen && !body.hidden) dropCaret(body);
      body.hidden = !chosen;
    }
  }

  focus(panel: Panel, options?: FocusOptions): void {
    this.#tab(panel)?.focus(options);
  }

  /** The panel that a click on its tab chooses. */
  clicked({ target }: Event): Panel | null {
    const tab = target instanceof Element ? target.closest<HTMLElement>('[data-panel]') : null;
    return (tab?.dataset.panel as Panel | undefined) ?? null;
  }

  /** The panel to the left or right of the one whose tab has the focus, as the pattern for tabs asks. */
  beside(event: KeyboardEvent): Panel | null {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return null;
    const from = this.clicked(event);
    if (!from) return null;
    const at = PANELS.indexOf(from) + (event.key === 'ArrowRight' ? 1 : -1);
    return PANELS[(at + PANELS.length) % PANELS.length] ?? null;
  }

  #tab(panel: Panel): HTMLElement | null {
    return this.#frame.querySelector(`#${this.#id}-tab-${panel}`);
  }
}

/** For a caret that is left in a closed panel Chromium looks for another place, through all that is hidden and for every picture. */
function dropCaret(panel: HTMLElement): void {
  const selection = (panel.getRootNode() as Partial<Document>).getSelection?.();
  if (selection && panel.contains(selection.anchorNode)) selection.removeAllRanges();
}
