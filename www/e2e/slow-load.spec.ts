// What pages show and request while their scripts are on the way.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { drawn, holdBack, ready } from './element.js';
import { useSite, type VisitOptions } from './harness.js';
import { bakePost, startStaticHost } from './static-host.js';

const site = useSite();
const block = (options: string) =>
  `<pre><code class="language-raft">servers 5\n${options}\nelect S1\nwrite x = 1\n&gt; S1 leads.</code></pre>`;

/** Opens a page of the site while the files that match `pattern` are held back. */
async function openWithout(pattern: string, path: string, options: VisitOptions = {}) {
  const { page, problems } = await site.visit('icon.svg', { alone: true, reducedMotion: 'reduce', ...options });
  const release = await holdBack(page, pattern);
  await page.goto(site.url + path, { waitUntil: 'commit' });
  return { page, problems, release };
}

const noteOf = (page: Page) => page.locator('.loading-note span span:visible').allTextContents();
/** Skips the time after which a note gives up. */
const waitLong = (page: Page) =>
  page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish();
  });

test.for([
  ['#sandbox', '**/assets/*.js', 'en-US', 'Loading the simulator…'],
  ['#sandbox', '**/assets/*.js', 'zh-CN', '正在加载模拟器…'],
  ['#sandbox', '**/*.wasm', 'en-US', 'Loading the simulator…'],
  ['embed-builder.html', '**/assets/*.js', 'en-US', 'Loading the simulator…'],
  ['embed-builder.html', '**/*.wasm', 'en-US', 'Loading the simulator…'],
] as const)('%s says that it is loading while it lacks %s, in %s', async ([path, pattern, locale, note]) => {
  const { page, release } = await openWithout(pattern, path, { locale });
  await expect.poll(() => noteOf(page)).toEqual([note]);
  release();
  await ready(page);
  await expect.poll(() => noteOf(page)).toEqual([]);
});

test('the Sandbox stops saying that it is loading if its scripts or its engine never arrive', async () => {
  const { page } = await openWithout('**/assets/*.js', '#sandbox');
  await expect.poll(() => noteOf(page)).toHaveLength(1);
  await waitLong(page);
  await expect.poll(() => noteOf(page)).toEqual([expect.stringContaining('has not loaded')]);

  const other = await site.visit('icon.svg', { alone: true });
  await other.page.route('**/*.wasm', (route) => route.abort());
  await other.page.goto(`${site.url}#sandbox`);
  await other.page.getByRole('button', { name: 'Try again' }).waitFor();
  await expect.poll(() => noteOf(other.page)).toEqual([]);
});

/** The scripts that a page names itself. They are the second round of requests, after the page. */
const namedScripts = (html: string, url: string) =>
  [...html.matchAll(/<(?:script|link)[^>]* (?:src|href)="([^"]+\.js)"/g)].map(
    ([, path = '']) => new URL(path, url).href,
  );

test.for(['the first page', 'the article', 'a baked post'])(
  '%s requests the engine by the fourth round',
  { tags: 'chromium' },
  async (name) => {
    const host = await startStaticHost();
    const path = name === 'the article' ? 'five-minutes.html' : '';
    const url = name === 'a baked post' ? await bakePost(host, block('allow')) : host.url + path;
    const second = namedScripts(await (await fetch(url)).text(), url);
    const page = await (await site.newContext({ reducedMotion: 'reduce' })).newPage();
    const third: (() => Promise<void>)[] = [];
    let isThirdOver = false;
    // What is requested after the third round is never answered.
    await page.route(/\.(js|json|gz|wasm)$/, (route) => {
      if (second.includes(route.request().url())) return route.continue();
      if (!isThirdOver) third.push(() => route.continue());
    });
    await Promise.all([page.waitForRequest(/\/playable-/), page.goto(url)]);
    await drawn(page);
    isThirdOver = true;
    await Promise.all([page.waitForRequest(/\.wasm$/), ...third.map((answer) => answer())]);
    await expect.poll(() => page.locator('.takes-taps [data-server]').count()).toBeGreaterThan(0);
  },
);

test('a playable figure that nobody scrolls to costs under 25 kB', async () => {
  const host = await startStaticHost();
  const { page } = await site.visit(await bakePost(host, `<div style="height: 5000px"></div>${block('allow')}`));
  await page.locator('raft-playground:defined').waitFor();
  await page.waitForLoadState('networkidle');
  const sizes = host.requests.map((path) => gzipSync(readFileSync(join(host.folder, path))).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(25_000);
});
