import type { ContrastCluster } from './engine/contrast.js';
import type { Baseline } from './shell/baseline.js';

/** On a server, importing this file defines nothing. */
const Base = globalThis.HTMLElement ?? (class {} as unknown as typeof HTMLElement);

const DEFAULT_SPEED = 0.04;
let instances = 0;

/**
 * A cluster that replicates data without Raft, for comparison.
 *
 * The engine and the views are downloaded when the element is connected.
 *
 * @attr scenario - `write-all`, `async-primary` or `read-write-quorums`.
 * @attr variant - The id of one of the scenario's variants.
 * @attr theme - `light`, `dark` or `auto`. Default: the page's color scheme.
 * @attr lang - Language of the interface, `en` or `zh`. Default: the page's.
 * @attr speed - Initial ratio of simulated time to real time. Default: 0.04.
 * @event ready - A scenario or a variant has been opened, and `cluster` can be used.
 * @event error - `{ code, message }`.
 * @slot - Shown until the cluster is ready.
 * @csspart playground - The outer box.
 * @csspart stage - The drawing of the cluster.
 * @csspart node - A server on the stage.
 * @csspart message - A message on the stage.
 * @csspart link - The link between two servers.
 * @csspart toolbar - The playback controls.
 * @csspart title - The scenario's title.
 * @csspart caption - The current caption.
 */
export class RaftContrast extends Base {
  static readonly observedAttributes = ['scenario', 'variant', 'lang'];

  readonly #id = `raft-contrast-${++instances}`;
  #baseline: Baseline | null = null;
  /** Aborted when attributes change or the element is removed, so that the latest request wins. */
  #request = new AbortController();
  #observer: IntersectionObserver | undefined;
  #visible = true;

  connectedCallback(): void {
    this.#observer = new IntersectionObserver((entries) => {
      this.#visible = entries.at(-1)?.isIntersecting ?? true;
      this.#baseline?.store.suspend(!this.#visible);
    });
    this.#observer.observe(this);
    void this.#show();
  }

  disconnectedCallback(): void {
    this.#request.abort();
    this.#observer?.disconnect();
    this.#baseline?.dispose();
    this.#baseline = null;
    this.shadowRoot?.replaceChildren(document.createElement('slot'));
  }

  attributeChangedCallback(_name: string, before: string | null, after: string | null): void {
    if (before !== after && this.isConnected) void this.#show();
  }

  /** The headless cluster, for the console and for scripts; `null` until `ready`. Acting on it redraws the element. */
  get cluster(): ContrastCluster | null {
    return this.#baseline?.store.open?.cluster ?? null;
  }

  get playing(): boolean {
    return this.#baseline?.store.open?.player.playing ?? false;
  }

  play(): void {
    this.#baseline?.store.open?.player.play();
  }

  pause(): void {
    this.#baseline?.store.open?.player.pause();
  }

  /** Redraws at once instead of in the next frame. */
  refresh(): void {
    this.#baseline?.refresh();
  }

  async #show(): Promise<void> {
    this.#request.abort();
    this.#baseline?.store.cancelLoad();
    this.#request = new AbortController();
    const { signal } = this.#request;
    const scenario = this.getAttribute('scenario');
    if (scenario === null) return;
    try {
      const { Baseline } = await import('./shell/baseline.js');
      if (signal.aborted) return;
      const speed = Number(this.getAttribute('speed'));
      this.#baseline ??= new Baseline(this, this.#id, {
        speed: speed > 0 ? speed : DEFAULT_SPEED,
        onReady: () => this.#notify('ready'),
      });
      this.#baseline.store.suspend(!this.#visible);
      await this.#baseline.show({ scenario, variant: this.getAttribute('variant') }, this.#language(), signal);
    } catch (error) {
      if (signal.aborted) return;
      const { code = 'internal', message = String(error) } = error as { code?: string; message?: string };
      this.#notify('error', { code, message });
    }
  }

  #notify(type: 'ready' | 'error', detail?: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }

  #language(): string {
    return this.getAttribute('lang') ?? this.closest('[lang]')?.getAttribute('lang') ?? document.documentElement.lang;
  }
}

/** If a page loads two versions, the first one defines the element. */
if (globalThis.customElements && !customElements.get('raft-contrast')) {
  customElements.define('raft-contrast', RaftContrast);
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-contrast': RaftContrast;
  }
}
