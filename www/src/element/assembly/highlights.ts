// What an element's views point out, merged from its four sources.

import { computed, effect, untracked } from '@preact/signals-core';
import { displayOf } from '../../scenario/presentation/display.js';
import type { FigureOptions } from '../../scenario/presentation/figure.js';
import { parseHide } from '../../scenario/presentation/hide.js';
import { type Highlight, NO_HIGHLIGHT, parseHighlight, reveals } from '../../scenario/presentation/highlight.js';
import { whileAlive } from '../../store/failure.js';
import type { Store } from '../../store/store.js';
import { reachedMoment, readCaptionView } from '../../ui/controls/caption-view.js';

/** The attribute `highlight`, and a mention in the page's prose. */
export type HighlightText = 'attribute' | 'prose';
type HighlightSource = HighlightText | 'moment' | 'hide';

export class Highlights {
  readonly #store: Store;
  readonly #figure: () => FigureOptions | null;
  /** The parsed highlights from each source: the two texts, the current caption and `hide`. */
  readonly #parsed = { attribute: NO_HIGHLIGHT, prose: NO_HIGHLIGHT, moment: NO_HIGHLIGHT, hide: NO_HIGHLIGHT };
  /** The unparsed highlights. They are parsed again for a run whose servers have other names. */
  readonly #texts: { [By in HighlightText]?: string | null } = {};

  /** It follows the store until `signal` aborts. */
  constructor(store: Store, figure: () => FigureOptions | null, signal: AbortSignal) {
    this.#store = store;
    this.#figure = figure;
    for (const stop of [this.#followCaption(), this.#followQuorums(), this.#followNames()])
      signal.addEventListener('abort', stop);
  }

  setText(by: HighlightText, text: string | null): void {
    const { run } = this.#store;
    this.#texts[by] = text;
    // Parsing needs the run's server names, to tell a custom name from a typo. `#followNames` retries when there is a run.
    if (text && !run) return;
    this.#store.attempt(() => this.#set(by, text ? parseHighlight(text, displayOf(run).names) : NO_HIGHLIGHT));
  }

  /** Reads the figure's option `hide` again. */
  applyHide(): void {
    const hidden = parseHide(this.#figure()?.hide, displayOf(this.#store.run).names);
    if (JSON.stringify(hidden) !== JSON.stringify(this.#parsed.hide)) this.#set('hide', hidden);
  }

  #set(by: HighlightSource, highlight: Highlight): void {
    if (highlight === this.#parsed[by]) return;
    this.#parsed[by] = highlight;
    const { attribute, prose, moment, hide } = this.#parsed;
    // While the user points at a mention in the prose, it replaces the caption's highlights. Only the caption's choice
    // of chart and its notes stay.
    const ofMoment = prose.length > 0 ? moment.filter(({ kind }) => kind === 'chart' || kind === 'note') : moment;
    this.#store.set({ highlight: [...ofMoment, ...attribute, ...prose, ...hide] });
  }

  /** Parses the highlights again when a run opens or the server names change. Returns a function that stops this. */
  #followNames(): () => void {
    const names = computed(() => this.#store.run && String(displayOf(this.#store.run).names));
    let read: string | null = null;
    return effect(() => {
      if (names.value === null) return;
      const isNew = names.value !== read;
      read = names.value;
      untracked(() => {
        this.applyHide();
        for (const by of ['attribute', 'prose'] as const)
          if (this.#texts[by] && (isNew || this.#parsed[by] === NO_HIGHLIGHT)) this.setText(by, this.#texts[by]);
      });
    });
  }

  /** Applies the current caption's highlights. Returns a function that stops this. */
  #followCaption(): () => void {
    return effect(() => {
      // Only a numbered caption has a highlight, and any other would be read from the engine, in which the debugger may be paused.
      const view = whileAlive(() => reachedMoment(this.#store) && readCaptionView(this.#store));
      const highlight = view?.highlight ?? NO_HIGHLIGHT;
      // An equal highlight would redraw the views for nothing.
      if (JSON.stringify(highlight) !== JSON.stringify(this.#parsed.moment)) this.#set('moment', highlight);
    });
  }

  /** Loads what a recorded run needs to show quorums. Returns a function that stops it. */
  #followQuorums(): () => void {
    const store = this.#store;
    const shownIn = computed(() => (store.state.quorums || reveals(store.state.highlight, 'quorums')) && store.run);
    return effect(() => {
      if (shownIn.value) untracked(() => store.loader.prepareQuorums());
    });
  }
}
