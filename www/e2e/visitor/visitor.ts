// A user with several tabs, whose choices follow from a seed.

import type { BrowserContext, Page } from 'playwright-core';
import { expect } from 'vitest';
import { Random } from '../../../course/challenges/exercises/random.js';
import { watch } from '../support/harness.js';
import { type Field, Model } from './model.js';
import { arrive, shownPiece } from './pages.js';

export class Visitor {
  readonly model = new Model();
  readonly random: Random;
  /** Links to runs that it has copied. */
  readonly links: string[] = [];
  /** The open tabs. The last one is in front. */
  readonly tabs: Page[] = [];
  readonly #context: BrowserContext;
  readonly #siteUrl: string;
  readonly #problems: string[][] = [];

  constructor(context: BrowserContext, siteUrl: string, seed: number) {
    this.#context = context;
    this.#siteUrl = siteUrl;
    this.random = new Random(seed);
  }

  get page(): Page {
    return this.tabs.at(-1) as Page;
  }

  /** The uncaught errors, console errors and failed requests of all tabs, closed ones too. */
  get problems(): string[] {
    return this.#problems.flat();
  }

  /** `path` is relative to the site. */
  async goTo(path: string): Promise<void> {
    await this.page.goto(new URL(path, this.#siteUrl).href);
    await arrive(this.page);
  }

  async openTab(path: string): Promise<void> {
    this.#adopt(await this.#context.newPage());
    await this.goTo(path);
  }

  /** The copy inherits the tab's `sessionStorage`. */
  async duplicateTab(): Promise<void> {
    const { page } = this;
    const [copy] = await Promise.all([
      page.waitForEvent('popup'),
      page.evaluate(() => void window.open(location.href)),
    ]);
    this.#adopt(copy);
    await copy.waitForURL(/^http/);
    await arrive(copy);
  }

  async switchToTab(index: number): Promise<void> {
    this.tabs.push(...this.tabs.splice(index, 1));
    await this.page.bringToFront();
  }

  /** As with the tab's close button, the page gets `beforeunload`. */
  async closeTab(): Promise<void> {
    const page = this.tabs.pop() as Page;
    await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
    await this.tabs.at(-1)?.bringToFront();
  }

  /** Types a new mark, and adds the piece that then has it to the model. */
  async make(field: Field, type: (mark: string) => Promise<unknown>, read = shownPiece): Promise<string> {
    const mark = this.model.newMark(field);
    await type(mark);
    await expect.poll(async () => (await read(this.page))?.marks).toContain(mark);
    await this.remember(read);
    return mark;
  }

  /** Adds the piece that is shown to the model. */
  async remember(read = shownPiece): Promise<void> {
    const piece = await read(this.page);
    if (piece) this.model.pieces.push(piece);
  }

  #adopt(page: Page): void {
    this.tabs.push(page);
    this.#problems.push(watch(page, new URL(this.#siteUrl).origin));
  }
}
