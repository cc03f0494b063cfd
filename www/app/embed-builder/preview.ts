// The live figure of the builder, and what the form and the code need to know about it.

import type { Scenario } from '../../src/model/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { createFigure, type Figure } from '../embed/figure.js';

export interface Loaded {
  scenario: Scenario;
  moments: RaftPlayground['moments'];
  /** SVG of the start moment. */
  poster: string;
  /** In pixels, in a blog column. */
  height: number;
}

export class Preview {
  readonly box = document.createElement('div');
  status: 'loading' | 'ready' | 'failed' = 'loading';
  /** Of the latest figure that loaded, so that the form does not flicker while the next one loads. */
  loaded: Loaded | null = null;
  readonly #onChange: () => void;
  #element: RaftPlayground | null = null;
  #shown = '';

  constructor(onChange: () => void) {
    this.#onChange = onChange;
    this.box.className = 'preview-box';
  }

  /** `language` is that of the page, which a figure without `lang` follows. */
  show(figure: Figure | null, language: string): void {
    const key = JSON.stringify([figure, language]);
    if (key === this.#shown) return;
    this.#shown = key;
    this.status = 'loading';
    this.box.classList.add('loading');
    const element = figure && createFigure(figure);
    this.#element = element;
    this.box.replaceChildren(...(element ? [element] : []));
    element?.addEventListener('ready', () => this.#read(element).catch(() => this.#settle(element, 'failed')));
    element?.addEventListener('error', () => this.#settle(element, 'failed'));
  }

  /** The moment that the figure shows: the number of a caption if it is at one, or else a time. */
  now(): string | undefined {
    const header = this.#element?.cluster?.frame().header;
    if (!header) return undefined;
    const moment = this.loaded?.moments.find(({ step, timeMs }) => step === header.step && timeMs === header.timeMs);
    return moment ? String(moment.number) : `${Math.round(header.timeMs)}ms`;
  }

  async #read(element: RaftPlayground): Promise<void> {
    const poster = await element.poster();
    if (element !== this.#element || !element.cluster) return;
    const height = Math.ceil(element.getBoundingClientRect().height);
    this.loaded = { scenario: element.cluster.experiment, moments: element.moments, poster, height };
    this.#settle(element, 'ready');
  }

  #settle(element: RaftPlayground, status: 'ready' | 'failed'): void {
    if (element !== this.#element) return;
    this.status = status;
    this.box.classList.remove('loading');
    this.#onChange();
  }
}
