import { languageOf, normalizeChange } from './element/attributes.js';
import { dispatch } from './element/dispatch.js';
import { ElementLifecycle } from './element/lifecycle.js';
import { showLoadFailure } from './element/load-failure.js';
import { defineLang } from './element/properties.js';
import { json } from './engine/arguments.js';
import type { BaselineRun } from './engine/baseline-run.js';
import type { ContrastCluster } from './engine/contrast.js';
import type { RaftMoment } from './raft-playground.js';
import type { FigureOptions } from './scenario/presentation/figure.js';

/** On a server, importing this file defines nothing. */
const Base = globalThis.HTMLElement ?? (class {} as unknown as typeof HTMLElement);

const OBSERVED_ATTRIBUTES = [
  'scenario',
  'variant',
  'start',
  'end',
  'layout',
  'lang',
  'theme',
  'highlight',
  'main-view',
];

const LESSON: FigureOptions = {
  show: 'ring history',
  controls: true,
  isLesson: true,
  compare: false,
  loop: false,
  start: null,
  end: null,
};

/**
 * A cluster that replicates data without Raft, for comparison.
 *
 * The engine and the views are downloaded when the element is connected.
 *
 * @attr scenario - `write-all`, `async-primary` or `read-write-quorums`.
 * @attr variant - The id of one of the scenario's variants. The element's own control updates it.
 * @attr start - Where the run opens: the number of a step of the lesson (`3`) or a time (`1200ms`, `1.2s`).
 * @attr end - A moment in the same form. The rest of the script is dropped, so that the user takes over.
 * @attr layout - `lesson`: only the ring, the client history and the lesson's timeline, for a page that shows the text itself.
 * @attr main-view - With `layout="lesson"`: the view that is shown in any case, such as `history`. Views that do not fit beside it are behind tabs, which update this attribute.
 * @attr highlight - What to point out, such as `S2`, or `overlap` for the versions and the read and write sets.
 * @attr theme - `light`, `dark` or `auto`. Default: the page's color scheme.
 * @attr lang - Language of the interface, `en` or `zh`. Default: the page's.
 * @attr speed - Initial ratio of simulated time to real time. Default: 0.04.
 * @event ready - A scenario or a variant has been opened, and `cluster` can be used.
 * @event momentchange - Another step of the lesson has been reached, or its run has been left: `{ number, inStory }`. `number` is 0 before the first.
 * @event playingchange - Playback has begun or ended, for whatever reason: `{ playing }`. A pause that ends in the same task is not reported.
 * @event error - `{ code, message }`.
 * @slot - Shown until the cluster is ready.
 * @csspart playground - The outer box.
 * @csspart stage - The drawing of the cluster.
 * @csspart node - A server in the ring.
 * @csspart message - A message in the ring.
 * @csspart link - The link between two servers.
 * @csspart toolbar - The playback controls.
 * @csspart title - The scenario's title.
 * @csspart caption - The current caption.
 */
export class RaftContrast extends Base {
  static readonly observedAttributes = OBSERVED_ATTRIBUTES;

  readonly #controller: ElementLifecycle = new ElementLifecycle(this, {
    code: () => import('./element/assembly/contrast.js'),
    poster: () => {
      const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
      root.replaceChildren(document.createElement('slot'));
      return root;
    },
    source: (text) => {
      const [scenario, variant, end] = ['scenario', 'variant', 'end'].map(
        (name) => this.getAttribute(name) ?? undefined,
      );
      return text === undefined ? { scenario, variant, end } : { text };
    },
    figure: () =>
      this.getAttribute('layout') === 'lesson' ? { ...LESSON, hasTabs: this.hasAttribute('main-view') } : null,
    start: () => (this.#controller.isLoaded ? null : this.getAttribute('start')),
    dropsCalls: true,
    onMount: () => {
      this.#highlight();
      this.#controller.playground?.showMainView(this.getAttribute('main-view'));
    },
    onDownloadFailure: () => showLoadFailure(this, languageOf(this)),
    notify: (type, detail) => {
      const notify = (detail?: unknown) => dispatch(this, type, detail);
      // Its listeners find `start` and the queued calls applied.
      if (type === 'ready') this.#controller.later(() => notify());
      else if (type === 'momentchange' || type === 'playingchange') notify(detail);
      // An action that the user is refused is only a notice.
      else if (type === 'error' && this.#controller.isBusy) notify(detail);
      // Only the site's lessons listen to this.
      else if (type === 'step') this.dispatchEvent(new Event('raft-step'));
    },
  });

  connectedCallback(): void {
    this.#start();
  }

  disconnectedCallback(): void {
    this.#controller.release();
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (!normalizeChange(this, name, before, after) || name === 'theme') return;
    if (name === 'highlight') {
      this.#highlight();
      return;
    }
    if (name === 'main-view') {
      this.#controller.playground?.showMainView(after);
      if (before === null || after === null) this.#controller.update(false);
      return;
    }
    if (name === 'scenario') this.#controller.unload();
    if (this.#hasSource) this.#controller.update(name !== 'lang');
    this.#start();
  }

  /** The headless cluster, for the console and for scripts; `null` until `ready`. Acting on it redraws the element. */
  get cluster(): ContrastCluster | null {
    return (this.#controller.playground?.store.run as BaselineRun | null | undefined)?.cluster ?? null;
  }

  /** Whether the run is playing. */
  get playing(): boolean {
    return this.#controller.playground?.store.player?.playing ?? false;
  }

  /** The steps of the lesson, in the element's language. Empty until `ready`. */
  get moments(): RaftMoment[] {
    return this.#controller.moments;
  }

  /**
   * Pauses and shows a moment: the number of a step (`3`), or a time (`'1200ms'`). This undoes the user's actions.
   * Resolves to whether the moment is shown. It never rejects: the `error` event has the reason.
   */
  goTo(moment: number | string): Promise<boolean> {
    return this.#controller.goTo(String(moment));
  }

  /** Plays on to a step and stops there. It jumps if that is not ahead, or if the user prefers reduced motion. */
  playTo(number: number): void {
    this.#controller.later((playground) => playground.playTo(Number(number)));
  }

  /** Plays from the current step. */
  play(): void {
    this.#controller.play();
  }

  /** Stops playing. */
  pause(): void {
    this.#controller.withPlayer((player) => player.pause());
  }

  /** Shows a recorded step of the current branch. */
  seek(step: number): void {
    this.#controller.seek(step);
  }

  /**
   * Replaces the cluster by a scenario of another design than Raft, given as JSON or as the parsed object.
   * Resolves to whether that run is shown. It never rejects: the `error` event has the reason.
   */
  load(scenario: string | object): Promise<boolean> {
    const shown = this.#controller.load(json(scenario, 'scenario'));
    this.#start();
    return shown;
  }

  /** Redraws at once instead of in the next frame. */
  refresh(): void {
    this.#controller.playground?.refresh();
  }

  get #hasSource(): boolean {
    return this.hasAttribute('scenario') || this.#controller.isLoaded;
  }

  #highlight(): void {
    this.#controller.playground?.highlights.setText('attribute', this.getAttribute('highlight'));
  }

  /** It also starts again after a download that failed. */
  #start(): void {
    if (!this.isConnected || !this.#hasSource) return;
    this.#controller.connect();
    void this.#controller.start();
  }
}

defineLang(RaftContrast);

/** If a page loads two versions, the first one defines the element. */
if (globalThis.customElements && !customElements.get('raft-contrast')) {
  customElements.define('raft-contrast', RaftContrast);
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-contrast': RaftContrast;
  }
}
