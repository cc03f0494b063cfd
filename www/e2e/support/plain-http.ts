// The site as a laptop serves it to a classroom. That origin is not secure, so it has no Web Locks, and Chromium keeps its
// pages in the back/forward cache, which Playwright otherwise turns off.

import type { BrowserContext, BrowserContextOptions } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { serveSite } from '../../../tools/scripts/build/site.mjs';
import { launch } from './launch.js';

/** Chromium resolves this name to the loopback address. */
const HOST = 'classroom.test';

/**
 * Starts a server and a Chromium for the current test. `url` ends in a slash, and `pages` adds HTML by file name.
 * The headless shell has no such cache, so a test that needs it is quick or nightly.
 * A restored page has no `load` event, so go back with `navigateBy` and `history.back()`.
 */
export async function overPlainHttp(
  options: BrowserContextOptions = {},
  pages: Record<string, string> = {},
): Promise<{ context: BrowserContext; url: string }> {
  const server = await serveSite({ port: 0, pages, allowedHosts: [HOST] });
  const flags = [`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, '--no-proxy-server'];
  const { browser, newContext } = await launch('chromium', flags, ['--disable-back-forward-cache']);
  onTestFinished(() => browser.close().then(server.close));
  return { context: await newContext(options), url: server.url.replace('localhost', HOST) };
}
