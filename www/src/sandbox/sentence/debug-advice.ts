import { html, nothing, type TemplateResult } from 'lit';
import type { Run } from '../../engine/run.js';
import type { Strings } from '../../i18n/index.js';
import { isInSandbox } from '../../store/queries/sandbox.js';
import type { PanelContext } from '../../ui/panel.js';

type Content = TemplateResult | typeof nothing;

const MOSTLY_VISIBLE = 0.8;

/**
 * What the Sandbox says about debugging. Docked developer tools leave no room for a notice or a banner, so it
 * takes the caption's place until the run moves.
 */
export class DebugAdvice {
  readonly #context: PanelContext<Strings>;
  readonly #observer: IntersectionObserver;
  /** The step at which the banner appeared. */
  #bannerStep: number | 'left' | undefined;

  constructor(context: PanelContext<Strings>) {
    this.#context = context;
    this.#observer = new IntersectionObserver(
      (entries) => context.store.set({ isSentenceInView: (entries.at(-1)?.intersectionRatio ?? 0) >= MOSTLY_VISIBLE }),
      { threshold: MOSTLY_VISIBLE },
    );
    this.#observer.observe(context.root);
  }

  /** `badge` is the banner's short form, which stands beside the sentence. */
  render(run: Run): { advice: Content; badge: Content } {
    const { store, t } = this.#context;
    if (!isInSandbox(store)) return { advice: nothing, badge: nothing };
    const { notice, banner } = store.state;
    const { step } = run.frame().header;
    if (!banner) this.#bannerStep = undefined;
    else this.#bannerStep = (this.#bannerStep ?? step) === step ? step : 'left';
    const action = banner?.action;
    const button =
      action && html`<button type="button" class="small" @click=${action.run}>${t.words(action.text)}</button>`;
    const badge = button ? html`<small class="mode-banner">${t.toolbar.rustBreakpoints}${button}</small>` : nothing;
    // Screen readers get this text from the notice.
    if (notice.isDebugAdvice)
      return { advice: html`<p class="debug-advice" aria-hidden="true">${notice.text}</p>`, badge };
    if (!banner || (action && this.#bannerStep === 'left')) return { advice: nothing, badge };
    return { advice: html`<p class="debug-advice mode-banner">${t.words(banner.text)}${button}</p>`, badge: nothing };
  }

  dispose(): void {
    this.#observer.disconnect();
  }
}
