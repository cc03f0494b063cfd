import { showLoadFailure } from './element/load-failure.js';
import { json } from './engine/arguments.js';
import type { ContrastCluster } from './engine/contrast.js';
import { RaftError } from './engine/error.js';
import type { RaftMoment } from './raft-playground.js';
import type { Baseline } from './shell/baseline.js';
import type { BaselineSource } from './shell/baseline-source.js';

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
 * @attr variant - The id of one of the scenario's variants. The element's own control updates it.
 * @attr start - Where the run opens: the number of a step of the lesson (`3`) or a time (`1200ms`, `1.2s`).
 * @attr end - A moment in the same form. The rest of the script is dropped, so that the user takes over.
 * @attr layout - `lesson`: only the stage, the client history and the lesson's timeline, for a page that shows the text itself.
 * @attr theme - `light`, `dark` or `auto`. Default: the page's color scheme.
 * @attr lang - Language of the interface, `en` or `zh`. Default: the page's.
 * @attr speed - Initial ratio of simulated time to real time. Default: 0.04.
 * @event ready - A scenario or a variant has been opened, and `cluster` can be used.
 * @event momentchange - Another step of the lesson has been reached, or its run has been left: `{ number, inStory }`. `number` is 0 before the first.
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
  static readonly observedAttributes = ['scenario', 'variant', 'start', 'end', 'layout', 'lang'];

  readonly #id = `raft-contrast-${++instances}`;
  #baseline: Baseline | null = null;
  /** Aborted when attributes change or the element is removed, so that the latest request wins. */
  #request = new AbortController();
  /** The scenario that `load` was given. */
  #text: string | undefined;
  /** The run that is wanted. `null`: the attributes have to be read again. */
  #source: BaselineSource | null = null;
  /** Calls that wait for the run that is on its way. `null`: it has been opened. */
  #queue: ((baseline: Baseline) => void)[] | null = [];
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
    this.#queue = [];
    this.shadowRoot?.replaceChildren(document.createElement('slot'));
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (before === after) return;
    if (name === 'scenario') this.#text = undefined;
    if (name !== 'lang') this.#source = null;
    if (this.isConnected) void this.#show();
  }

  /** The headless cluster, for the console and for scripts; `null` until `ready`. Acting on it redraws the element. */
  get cluster(): ContrastCluster | null {
    return this.#baseline?.store.open?.cluster ?? null;
  }

  /** Whether the run is playing. */
  get playing(): boolean {
    return this.#baseline?.store.open?.player.playing ?? false;
  }

  /** The steps of the lesson, in the element's language. Empty until `ready`. */
  get moments(): RaftMoment[] {
    return this.#baseline?.moments ?? [];
  }

  /** Pauses and shows a moment: the number of a step (`3`), or a time (`'1200ms'`). This undoes the user's actions. */
  goTo(moment: number | string): void {
    this.#later((baseline) => baseline.store.goTo(String(moment)));
  }

  /** Plays on to a step and stops there. It jumps if that is not ahead, or if the user prefers reduced motion. */
  playTo(number: number): void {
    this.#later((baseline) => baseline.playTo(Number(number)));
  }

  /** Plays from the current step. */
  play(): void {
    this.#later(({ store }) => store.play());
  }

  /** Stops playing. */
  pause(): void {
    this.#later(({ store }) => store.open?.player.pause());
  }

  /** Shows a recorded step of the current branch. */
  seek(step: number): void {
    this.#later(({ store }) => store.open?.player.seek(step));
  }

  /** Replaces the cluster by a scenario of another design than Raft, given as JSON or as the parsed object. */
  load(scenario: string | object): void {
    this.#text = json(scenario, 'scenario');
    this.#source = null;
    if (this.isConnected) void this.#show();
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
    if (scenario === null && this.#text === undefined) return;
    if (!this.#source) this.#queue ??= [];
    this.#source ??= {
      scenario: scenario ?? '',
      text: this.#text,
      variant: this.getAttribute('variant'),
      start: this.#text === undefined ? this.getAttribute('start') : null,
      end: this.#text === undefined ? this.getAttribute('end') : null,
      isLesson: this.getAttribute('layout') === 'lesson',
    };
    const source = this.#source;
    try {
      const { Baseline } = await import('./shell/baseline.js');
      if (signal.aborted) return;
      const speed = Number(this.getAttribute('speed'));
      this.#baseline ??= new Baseline(this, this.#id, {
        speed: speed > 0 ? speed : DEFAULT_SPEED,
        notify: (type, detail) => {
          if (type === 'ready') this.#runQueue();
          this.#notify(type, detail);
        },
        onVariant: (id) => this.#reflectVariant(id),
      });
      this.#baseline.store.suspend(!this.#visible);
      await this.#baseline.show(source, this.#language(), signal);
    } catch (error) {
      if (signal.aborted) return;
      this.#queue = null;
      const isDownload = !(error instanceof RaftError) || error.code === 'loadFailed';
      if (isDownload && !this.cluster) showLoadFailure(this, this.#language());
      this.#notifyError(error);
    }
  }

  #later(work: (baseline: Baseline) => void): void {
    if (this.#queue) this.#queue.push(work);
    else this.#call(work);
  }

  #runQueue(): void {
    const queue = this.#queue ?? [];
    this.#queue = null;
    for (const work of queue) this.#call(work);
  }

  #call(work: (baseline: Baseline) => void): void {
    try {
      if (this.#baseline) work(this.#baseline);
    } catch (error) {
      this.#notifyError(error);
    }
    this.refresh();
  }

  #reflectVariant(id: string | undefined): void {
    // The steps of another run have other numbers.
    for (const moment of ['start', 'end']) this.removeAttribute(moment);
    if (id === undefined) this.removeAttribute('variant');
    else this.setAttribute('variant', id);
  }

  #notifyError(error: unknown): void {
    const { code = 'internal', message = String(error) } = error as { code?: string; message?: string };
    this.#notify('error', { code, message });
  }

  #notify(type: 'ready' | 'momentchange' | 'error', detail?: unknown): void {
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
