// Where tests open their pages: most of them in one context, in which what was fetched and compiled stays, and what pages have
// stored does not.

import type { BrowserContext, BrowserContextOptions, Page } from 'playwright-core';
import type { Launched } from './launch.js';

/** What can be chosen for each page; who asks for more gets a context of their own. */
const CHOICES = ['viewport', 'colorScheme', 'reducedMotion'];

export class Home {
  readonly #launched: Launched;
  /** A file of the site that does nothing: shown as text, it keeps the process of the site alive. */
  readonly #quietUrl: string;
  #common: { context: BrowserContext; anchor: Page } | null = null;

  constructor(launched: Launched, siteUrl: string) {
    this.#launched = launched;
    this.#quietUrl = new URL('raft-playground.js', siteUrl).href;
  }

  /** `alone`: in a context of its own, for which nothing has been fetched yet. */
  async newPage(options: BrowserContextOptions, alone = false): Promise<Page> {
    const { newContext, canShare } = this.#launched;
    if (alone || !canShare || Object.keys(options).some((name) => !CHOICES.includes(name)))
      return (await newContext(options)).newPage();
    this.#common ??= await this.#open();
    const page = await this.#common.context.newPage();
    const { viewport, colorScheme = null, reducedMotion = null } = options;
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion });
    return page;
  }

  /** Closes what a test has opened and forgets what it has stored. What a failed one leaves behind is not trusted. */
  async tidy(hasFailed: boolean): Promise<void> {
    const common = this.#common;
    if (hasFailed) this.#common = null;
    const contexts = this.#launched.browser.contexts().filter((context) => context !== this.#common?.context);
    await Promise.all(contexts.map((context) => context.close()));
    if (!common || hasFailed) return;
    const pages = common.context.pages().filter((page) => page !== common.anchor);
    await Promise.all(pages.map((page) => page.close()));
    await common.anchor.evaluate(async () => {
      localStorage.clear();
      // Sessions belong to one tab, but the other databases hold work that the next page would offer.
      const names = (await indexedDB.databases()).flatMap(({ name }) =>
        name && name !== 'raft-playground' ? name : [],
      );
      const remove = (name: string) =>
        new Promise((resolve) =>
          Object.assign(indexedDB.deleteDatabase(name), { onsuccess: resolve, onerror: resolve }),
        );
      await Promise.all(names.map(remove));
    });
  }

  async #open(): Promise<{ context: BrowserContext; anchor: Page }> {
    const context = await this.#launched.newContext({});
    const anchor = await context.newPage();
    await anchor.goto(this.#quietUrl);
    return { context, anchor };
  }
}
