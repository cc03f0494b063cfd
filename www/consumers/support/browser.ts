// What must work in a page that uses the package.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, expect, inject, onTestFailed, onTestFinished } from 'vitest';
import { type Visit, watch } from '../../e2e/support/harness.js';
import { type Launched, launchShared } from '../../e2e/support/launch.js';
import type { RaftPlayground } from '../../src/raft-playground.js';

const TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

let launched: Promise<Launched> | undefined;
afterAll(async () => (await launched)?.browser.close());

/** Serves a folder for the rest of the test, as a static host or a CDN does. */
export async function serve(folder: string): Promise<string> {
  const server = createServer({ keepAliveTimeout: 0 }, async ({ url = '/' }, response) => {
    const path = decodeURI(new URL(url, 'http://localhost').pathname).replace(/\/$/, '/index.html');
    const content = await readFile(join(folder, path)).catch(() => undefined);
    const headers = { 'Content-Type': TYPES[extname(path)] ?? 'text/plain', 'Access-Control-Allow-Origin': '*' };
    response.writeHead(content ? 200 : 404, headers).end(content);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://localhost:${(server.address() as AddressInfo).port}/`;
}

export async function visit(url: string, options: BrowserContextOptions = {}): Promise<Visit> {
  launched ??= launchShared('chromium');
  const context = await (await launched).newContext(options);
  onTestFinished(() => context.close());
  const page = await context.newPage();
  const problems = watch(page, new URL(url).origin);
  onTestFailed(() => console.error(problems));
  await page.goto(url);
  return { page, problems };
}

/** Every figure of the page plays, and none names a folder of the build. */
export async function expectFiguresToPlay(page: Page): Promise<void> {
  await page.locator('raft-playground').first().waitFor({ state: 'attached' });
  for (const figure of await page.locator('raft-playground').all()) {
    await figure.evaluate((element) => element.scrollIntoView());
    const handle = await figure.elementHandle();
    await page.waitForFunction((element) => (element as RaftPlayground).cluster, handle);
    const before = await figure.evaluate((element: RaftPlayground) => {
      const step = element.cluster?.view().step ?? 0;
      element.play();
      return step;
    });
    await page.waitForFunction(
      ({ handle, before }) => ((handle as RaftPlayground).cluster?.view().step ?? 0) > before,
      { handle, before },
    );
    await figure.evaluate((element: RaftPlayground) => element.pause());
    await figure.locator('[part~="node"]').first().waitFor();
    const markup = await figure.evaluate((element) => element.shadowRoot?.innerHTML);
    expect(markup).not.toContain('file:');
    expect(markup).not.toContain(inject('scratch'));
  }
}

/** The page of `apps/page/main.js`: its figure plays, all three wasm modules load, and the workshop has a real worker. */
export async function expectAppToWork(url: string): Promise<void> {
  const { page, problems } = await visit(url);
  await expectFiguresToPlay(page);
  await expect(page.evaluate('useLibrary()')).resolves.toEqual({
    hasLeader: true,
    role: 'follower',
    verdict: 'violated',
  });
  await expect.poll(() => page.workers().length).toBe(1);
  expect(problems).toEqual([]);
}
