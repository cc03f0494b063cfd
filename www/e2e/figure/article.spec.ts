// The article: its figures run, show what its text says, and move nothing while they load.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { drawn, live, wasmOf } from '../support/element.js';
import { isHint, useSite } from '../support/harness.js';

const site = useSite();

const FIGURES = [
  'commit',
  'majority',
  'election',
  'restriction',
  'split-brain',
  'stale',
  'figure-8',
  'cost',
  'no-majority',
];

async function figure(page: Page, id: string): Promise<Locator> {
  const element = page.locator(`#${id} raft-playground`);
  await element.scrollIntoViewIfNeeded();
  await expect
    .poll(() => element.evaluate((node: RaftPlayground) => node.moments?.length ?? 0), { message: id })
    .toBeGreaterThan(0);
  await element.locator('.view').first().waitFor();
  return element;
}

for (const viewport of [
  { width: 1366, height: 660 },
  { width: 360, height: 800 },
]) {
  test(`at ${viewport.width} px every figure runs, with no console message and no layout shift`, async () => {
    const { page, problems } = await site.visit('icon.svg', { viewport, alone: true });
    page.on('console', (message) => isHint(message) || problems.push(message.text()));
    await page.addInitScript(() => {
      const noted = { shift: 0, errors: [] as unknown[] };
      Object.assign(globalThis, { noted });
      document.addEventListener('error', (event) => noted.errors.push((event as unknown as CustomEvent).detail));
      if (!PerformanceObserver.supportedEntryTypes.includes('layout-shift')) return;
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) noted.shift += (entry as PerformanceEntry & { value: number }).value;
      }).observe({ type: 'layout-shift', buffered: true });
    });
    // Without motion, no figure plays by itself.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(new URL('blog-post.html', site.url).href);
    const height = () => page.evaluate(() => document.documentElement.scrollHeight);
    const before = await height();
    await expect.poll(() => page.locator('raft-playground').count()).toBe(FIGURES.length);
    for (const id of FIGURES) {
      await figure(page, id);
      // Only the chart and the fenced block need the engine, and a figure loads before it is in view.
      if (id === 'stale')
        await expect.poll(() => wasmOf(page)).not.toContainEqual(expect.stringContaining('raft_wasm'));
    }
    await drawn(page);
    await expect(page.evaluate('noted')).resolves.toEqual({ shift: 0, errors: [] });
    await expect.poll(height).toBe(before);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    expect(problems).toEqual([]);
  });
}

test('every link in the text moves its figure to the caption that it names', async () => {
  const { page, problems } = await site.visit('blog-post.html', { reducedMotion: 'reduce' });
  const links = await page.locator('article a[href^="#"]').all();
  expect(links.length).toBeGreaterThan(15);
  for (const link of links) {
    const [, id = '', number] = /^#([\w-]+):(\d+)?/.exec((await link.getAttribute('href')) ?? '') ?? [];
    const element = await figure(page, id);
    await link.click();
    if (!number) continue;
    await element.locator(`[data-moment="${number}"][aria-current="step"]`).waitFor();
  }
  await expect.poll(() => page.locator('.fatal:visible').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('the figures show what the text says', async () => {
  const { page } = await site.visit('blog-post.html', { reducedMotion: 'reduce' });
  /** For each caption, each server's role, the terms of its entries and its commitIndex: `L12/1`. `x` is a crashed server. */
  const states = async (id: string) =>
    (await live(page, `#${id} raft-playground`)).evaluate((node: RaftPlayground) =>
      node.moments.map(({ number }) => {
        node.goTo(number);
        const servers = node.cluster?.view().servers ?? [];
        return servers
          .map(({ id, role, status, commitIndex }) => {
            const terms = node.cluster?.log(id).entries.map(({ term }) => term);
            return status === 'crashed' ? 'x' : `${role[0]?.toUpperCase()}${terms?.join('')}/${commitIndex}`;
          })
          .join(' ');
      }),
    );
  const shown: Record<string, string[]> = {};
  for (const id of FIGURES.filter((id) => id !== 'cost')) shown[id] = await states(id);
  expect(shown).toMatchObject({
    commit: ['L1/1 F1/1 F1/1', 'L11/1 F1/1 F1/1', 'L11/1 F11/1 F11/1', 'L11/2 F11/1 F11/1', 'L11/2 F11/2 F11/2'],
    majority: ['L1/1 F1/1 F1/1', 'L1/1 F1/1 x', 'L11/2 F11/1 x'],
    election: ['L1/1 F1/1 F1/1 F1/1 F1/1', expect.stringMatching(/^x .*L12\/2/)],
    restriction: ['L1/1 F1/1 F1/1', 'L11/2 F11/2 F1/1', 'x F11/2 F1/1', 'x F11/2 C1/1'],
    'split-brain': [
      'L1/1 F1/1 F1/1 F1/1 F1/1',
      'L11/1 F11/1 F1/1 F1/1 F1/1',
      'L11/1 F11/1 L12/2 F12/2 F12/2',
      'L11/1 F11/1 L122/3 F122/3 F122/3',
      'F122/3 F122/3 L122/3 F122/3 F122/3',
    ],
    'figure-8': [
      'L12/0 F12/1 F1/1 F1/1 F1/1',
      'x F12/1 F1/1 F1/1 L13/1',
      'L12/0 F12/1 F12/1 F1/1 x',
      'F13/0 F13/1 F13/1 F13/1 L13/0',
    ],
    'no-majority': ['L1/1 F1/1 F1/1', 'L11/1 x x', 'L11/2 F11/2 x'],
  });
  await page.locator('#stale raft-playground').evaluate((node: RaftPlayground) => node.goTo(node.moments.length));
  await (await figure(page, 'stale')).getByText('Not linearizable').first().waitFor();
  await (await figure(page, 'restriction')).getByText('Leader Completeness').first().waitFor();
});

test('axe finds no fault', async () => {
  const { page } = await site.visit('blog-post.html', { reducedMotion: 'reduce' });
  for (const id of FIGURES) await figure(page, id);
  await expect.poll(() => faults(page)).toEqual([]);
});

test('without JavaScript, each figure is a poster, a description or its own text', async () => {
  const { page, problems } = await site.visit('blog-post.html', { javaScriptEnabled: false, returning: false });
  for (const id of FIGURES)
    await expect.poll(() => page.locator(`#${id} :is(img, .fallback, pre)`).isVisible(), { message: id }).toBe(true);
  const posters = await page.locator('article img').all();
  expect(posters).toHaveLength(6);
  for (const poster of posters) {
    await expect.poll(() => poster.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(300);
  }
  expect(problems.filter((problem) => !/\.js\b/.test(problem))).toEqual([]);
});

test('the figure on the election restriction shows the command that is lost', async () => {
  const { page } = await site.visit('blog-post.html', { viewport: { width: 1366, height: 660 } });
  const element = await figure(page, 'restriction');
  await element.locator('[data-moment]').last().click();
  await expect.poll(() => element.locator('.log-cell .overwritten').allTextContents()).toEqual(['x=1']);
});
