// The site for the tests of a file, and what goes wrong on its pages.

import { setTimeout } from 'node:timers/promises';
import type { Browser, BrowserContext, BrowserContextOptions, ConsoleMessage, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll } from 'vitest';

export interface Visit {
  page: Page;
  /** Console errors, uncaught exceptions, failed and foreign requests, in order of appearance. Should stay empty. */
  problems: string[];
}

export interface Site {
  /** Address of the site, ending in a slash. */
  url: string;
  browser: Browser;
  /** A context of its own. Unlike `browser.newContext`, it has no service workers unless it asks for them. */
  newContext(options?: BrowserContextOptions): Promise<BrowserContext>;
  /**
   * Opens a page of the site, as in a new tab of somebody who has chosen and kept nothing so far.
   * `path` is relative to the site: "" is the landing page, and the default is the Sandbox.
   * "host-page.html" is a plain page with two embeds.
   */
  visit(path?: string, options?: VisitOptions): Promise<Visit>;
}

export interface VisitOptions extends BrowserContextOptions {
  /** Whether the reader has been here before; who comes for the first time is shown around. */
  returning?: boolean;
  /** In a browser that has neither fetched nor stored anything of the site. */
  alone?: boolean;
}

/** For each page of the present test, what tells how it is. */
const reports: (() => Promise<string>)[] = [];

/** The site for all tests of a file; each begins with a browser that shows nothing. */
export function useSite(): Site {
  const site = {} as Site;
  beforeAll(async () => {
    Object.assign(site, await openSite());
  });
  // A page that plays on would slow the next test down.
  afterEach(async ({ task }) => {
    const hasFailed = task.result?.state === 'fail';
    const [error] = task.result?.errors ?? [];
    // In the error itself, since of a long output only the end may be kept.
    for (const report of reports.splice(0)) if (error) error.message += `\n${await report()}`;
    await (await shared()).home.tidy(hasFailed);
  });
  // A tab that crashes closes Firefox, which would fail the tests of all later files.
  afterAll(async () => {
    if (!site.browser?.isConnected()) await closeShared();
  });
  return site;
}

async function openSite(): Promise<Site> {
  const { url, browser, home, newContext } = await shared();
  return {
    url,
    browser,
    newContext: (options = {}) => newContext(options),
    async visit(path = '#sandbox', { returning = true, alone = !returning, ...options } = {}) {
      const page = await home.newPage(options, alone);
      if (returning)
        await page.addInitScript(() => {
          try {
            localStorage.setItem('raft-playground-tour', 'over');
          } catch {
            // `about:blank` has no storage, and some browsers give none to a cross-site frame.
          }
        });
      const problems = watch(page, new URL(path === 'about:blank' ? '' : path, url).origin);
      reports.push(reporter(page, problems));
      await page.goto(new URL(path, url).href);
      return { page, problems };
    },
  };
}

/** What a failure alone does not tell: what went wrong on the page, what it still waits for, and what it says. */
function reporter(page: Page, problems: string[]): () => Promise<string> {
  const awaited = new Set<string>();
  page.on('request', (request) => awaited.add(request.url()));
  page.on('requestfinished', (request) => awaited.delete(request.url()));
  return async () => {
    const said = page.locator('.notice, .fatal:not([hidden]), .card.failure').allTextContents().catch(String);
    const says = await Promise.race([said, setTimeout(5_000, 'it does not answer')]);
    return JSON.stringify({ page: page.url().slice(0, 200), problems, awaited: [...awaited], says });
  };
}

/** The one line that a page of the site writes to the console. */
export const isHint = (message: ConsoleMessage): boolean => message.text().includes('type raft.help()');

export function watch(page: Page, origin: string): string[] {
  const problems: string[] = [];
  page.on('console', (message) => {
    const { url } = message.location();
    // The whole Chromium asks for this file when a page names no icon. Its headless shell does not.
    if (message.type() === 'error' && !url.endsWith('/favicon.ico'))
      problems.push(`console: ${message.text()} (${url})`);
  });
  page.on('pageerror', (error) => problems.push(`exception: ${error.message}`));
  page.on('requestfailed', (request) => {
    const reason = request.failure()?.errorText ?? '';
    // A reload cancels the downloads that are under way.
    if (!/ERR_ABORTED|NS_BINDING_ABORTED/.test(reason)) problems.push(`failed: ${request.url()} ${reason}`);
  });
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (/^https?:$/.test(url.protocol) && url.origin !== origin) problems.push(`foreign: ${url.href}`);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  return problems;
}
