// The view `storyboard` in a page: as a baked still, as a still that the element draws, and above other views.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { generatedFiles, type PagePlan, planPage, SHEET, writePage } from '../../src/publish/bake/index.js';
import { escaped } from '../../src/publish/bake/page/tags.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openPost, SCRIPT } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const STORY = `servers 3
elect S1
write x = 1
> S1 commits x = 1.
crash S1
> S1 crashes.
elect S2
> S2 takes over.`;

const boxOf = (one: Locator) => one.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);

async function serve(page: Page, path: string, body: string, contentType: string, policy = ''): Promise<void> {
  const headers = { 'Content-Security-Policy': policy };
  await page.route(site.url + path, (route) => route.fulfill({ contentType, body, headers }));
}

test('a baked still follows the width and the theme under a strict policy', { tags: 'quick' }, async () => {
  const post = `<!doctype html><meta charset="utf-8"><pre class="raft">${escaped(`show storyboard caption\n${STORY}`)}</pre>`;
  const plan = (await planPage('post.html', Buffer.from(post), { folder: 'raft', read: () => undefined })) as PagePlan;
  const generated = generatedFiles([plan]);
  const html = String(writePage(plan, { hasEngine: false, generated }));
  const { page, problems } = await site.visit('about:blank');
  await serve(page, 'post.html', html, 'text/html', "default-src 'none'; style-src 'self'; img-src 'self'");
  await serve(page, `raft/${SHEET}`, String(generated.get(SHEET)), 'text/css');
  await page.goto(`${site.url}post.html`);

  const shown = page.locator('svg:visible');
  const margins = 16;
  for (const [column, drawing] of [
    [288, 264],
    [325, 264],
    [326, 304],
    [517, 304],
    [518, 496],
    [677, 496],
    [678, 648],
  ] as const) {
    await page.setViewportSize({ width: column + margins, height: 800 });
    await expect.poll(() => shown.getAttribute('width')).toBe(String(drawing));
    const { width, right } = await boxOf(shown);
    expect(width).toBeGreaterThanOrEqual(drawing);
    expect(right).toBeLessThan(column);
  }
  await expect.poll(() => page.getByRole('img').count()).toBe(1);

  const isLight = () =>
    shown
      .locator('rect')
      .first()
      .evaluate((node) => /255, 255, 255|srgb 1 1 1/.test(getComputedStyle(node).fill));
  await expect.poll(isLight).toBe(true);
  await page.evaluate(() => document.body.style.setProperty('color', '#eee'));
  await expect.poll(isLight).toBe(false);
  // Playwright cannot make a stock Firefox use the styles for print.
  if (site.browser.browserType().name() === 'chromium') {
    await page.emulateMedia({ media: 'print' });
    await expect.poll(isLight).toBe(true);
  }
  expect(problems).toEqual([]);
});

test('a storyboard leads its figure, and takes the place that it has in the poster', { tags: 'quick' }, async () => {
  const page = await openPost(site, `show storyboard rows caption\nrest 2\n${STORY}`, 600, '');
  const figure = page.locator('raft-playground');
  const [host, poster] = await Promise.all([boxOf(figure), boxOf(page.locator('.raft-board > svg:visible'))]);
  await page.addScriptTag({ type: 'module', url: 'raft-playground.js' });
  const column = (number: number) => figure.locator('.storyboard-slot').getByRole('button', { name: `Step ${number}` });
  await expect.poll(() => column(2).getAttribute('aria-current')).toBe('step');
  const drawn = await boxOf(figure.locator('.storyboard-slot svg'));
  for (const side of ['x', 'y', 'width', 'height'] as const) expect(drawn[side]).toBeCloseTo(poster[side], 0);
  await expect.poll(async () => (await boxOf(figure)).height).toBeCloseTo(host.height, 0);

  const caption = () => figure.locator('[part~=caption]').textContent();
  await column(1).click();
  await expect.poll(caption).toBe('S1 commits x = 1.');
  await page.keyboard.press('End');
  await expect.poll(caption).toBe('S2 takes over.');
  await page.keyboard.press('ArrowLeft');
  await expect.poll(caption).toBe('S1 crashes.');
  await expect
    .poll(() => figure.locator('[data-column][aria-current=step]:focus').getAttribute('data-column'))
    .toBe('2');
});

test('the element draws a still without a player, and leaves a baked one alone', async () => {
  const page = await openPost(site, `show storyboard caption\n${STORY}`, 680, SCRIPT);
  const events = await page.evaluate(async () => {
    const figure = document.createElement('raft-playground');
    Object.entries({ scenario: 'figure-8', show: 'storyboard caption', compare: '' }).map((one) =>
      figure.setAttribute(...one),
    );
    const seen: string[] = [];
    for (const type of ['violation', 'error']) figure.addEventListener(type, () => seen.push(type));
    document.body.prepend(figure);
    await new Promise((resolve) => figure.addEventListener('ready', resolve));
    await figure.poster();
    return [...seen];
  });
  expect(events).toEqual([]);
  const [live, baked] = (await page.locator('raft-playground').all()) as [Locator, Locator];
  await expect.poll(() => live.locator('button:visible, [role=button], input:visible').count()).toBe(0);
  const [host, drawing] = await Promise.all([boxOf(live), boxOf(live.locator('.storyboard-slot svg'))]);
  expect(host.height - drawing.height).toBeCloseTo(22, 0);
  await expect.poll(() => baked.evaluate((node) => node.shadowRoot)).toBeNull();
  for (const figure of [live, baked])
    await expect(figure.evaluate((node: RaftPlayground) => node.goTo(2))).resolves.toBe(false);
});

test('a figure with one caption has no numbered track', async () => {
  const page = await openPost(site, 'servers 3\nshow rows caption\nelect S1\n> S1 leads.', 680);
  await page.locator('.story-track').waitFor();
  await expect.poll(() => page.locator('.story-track .moment').count()).toBe(0);
});
