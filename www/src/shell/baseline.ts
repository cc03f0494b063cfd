import { effect } from '@preact/signals-core';
import { loadStrings, withPanelWords } from '../i18n/index.js';
import type { Moment } from '../model/story.js';
import { part } from '../state/failure.js';
import { type BaselineHost, BaselineShell } from './baseline-shell.js';
import { type BaselineSource, findRuns } from './baseline-source.js';
import { type BaselineOptions, BaselineStore } from './baseline-store.js';
import { RenderScheduler } from './scheduler.js';

interface ElementOptions extends Pick<BaselineOptions, 'speed' | 'onVariant'> {
  /** Dispatches an event of the element. */
  notify(type: 'ready' | 'momentchange', detail?: unknown): void;
}

/** What stands behind one `<raft-contrast>`: a store, a render scheduler, and the shell that shows them. */
export class Baseline {
  readonly store: BaselineStore;
  readonly #element: HTMLElement;
  readonly #id: string;
  readonly #scheduler = new RenderScheduler();
  readonly #stopReporting: () => void;
  #shell: BaselineShell | null = null;
  #strings: Pick<BaselineHost, 't' | 'words'> | null = null;
  #source: BaselineSource | null = null;

  constructor(element: HTMLElement, id: string, { speed, notify, onVariant }: ElementOptions) {
    this.#element = element;
    this.#id = id;
    this.store = new BaselineStore(this.#scheduler, {
      speed,
      onVariant,
      textOf: (moment) => this.#textOf(moment),
      onReady: () => {
        if (this.#shell?.isLesson !== this.store.open?.source.request.isLesson) this.#mount();
        this.#begin();
        this.#scheduler.flush();
        notify('ready');
      },
    });
    this.#stopReporting = this.#reportMoments(notify);
  }

  /** The steps of the lesson, in the current language. */
  get moments(): { number: number; step: number; timeMs: number; text: string }[] {
    return (this.store.open?.story?.moments ?? []).map((moment) => {
      const { number, step, timeMs } = moment;
      return { number, step, timeMs, text: this.#textOf(moment) };
    });
  }

  /** Shows a scenario in a language. If `source` is the object that was shown last, the run goes on. */
  async show(source: BaselineSource, language: string, signal: AbortSignal): Promise<void> {
    const strings = await part(loadStrings(language));
    const [[t, words], found] = await Promise.all([
      part(Promise.all([withPanelWords(strings), strings.contrast()])),
      source === this.#source ? null : findRuns(source),
    ]);
    if (signal.aborted) return;
    const isOtherLanguage = words !== this.#strings?.words;
    this.#strings = { t, words };
    if (this.#shell && isOtherLanguage) this.#mount();
    if (found) await this.store.load({ ...found, request: source });
  }

  /** Plays on to a step. If that is not ahead, or the user prefers reduced motion, it is shown at once. */
  playTo(number: number): void {
    const { store } = this;
    if (!store.story) store.goTo(number > 1 ? String(number - 1) : '0ms');
    if (matchMedia('(prefers-reduced-motion: reduce)').matches || !store.playTo(number)) store.goTo(String(number));
  }

  /** Redraws the run at once. */
  refresh(): void {
    this.store.changed();
    this.#scheduler.flush();
  }

  dispose(): void {
    this.#stopReporting();
    this.#shell?.dispose();
    this.store.dispose();
  }

  /** Goes to the start that the element names. A run that is reset begins at 0 ms. */
  #begin(): void {
    const request = this.store.open?.source.request;
    if (!request || request === this.#source) return;
    this.#source = request;
    const { start } = request;
    if (start !== null) this.store.attempt(() => this.store.goTo(start));
    this.store.changed();
  }

  #textOf({ text }: Moment): string {
    return this.#strings?.t.words(text) ?? '';
  }

  /** Dispatches `momentchange`. Returns a function that stops it. */
  #reportMoments(notify: ElementOptions['notify']): () => void {
    const { store } = this;
    let reported: unknown[] = [];
    const report = () => {
      const { open, story, moment } = store;
      const now = [open, story, moment];
      if (!open || now.every((value, i) => value === reported[i])) return;
      reported = now;
      notify('momentchange', { number: moment?.number ?? 0, inStory: story !== null });
    };
    // After the calls that were queued for a new run, so that a page that opens at step 3 is not told of step 0.
    return effect(() => {
      if (store.open) setTimeout(report);
    });
  }

  #mount(): void {
    if (!this.#strings) return;
    this.#shell?.dispose();
    // Attached only now, so that the element's children stay visible until there is a run.
    const root = this.#element.shadowRoot ?? this.#element.attachShadow({ mode: 'open' });
    this.#shell = new BaselineShell({ root, id: this.#id, ...this.#strings }, this.store, this.#scheduler);
  }
}
