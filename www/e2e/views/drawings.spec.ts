// The drawings of reasons, in a figure and in the Sandbox.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { drawn } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

async function open(attributes: string, width: number) {
  const { page, problems } = await site.visit('about:blank', { alone: true, reducedMotion: 'reduce' });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <main style="width: ${width}px"><raft-playground ${attributes}></raft-playground></main>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  await page.locator('.log-cell').first().waitFor();
  await drawn(page);
  return { page, problems, figure: page.locator('raft-playground'), drawing: page.locator('.drawing') };
}

const ringOf = (page: Page) => page.locator('.ring-view').boundingBox();

test.for([680, 360])('in a figure of %i px a highlight draws the reason, and the ring stays', async (width) => {
  const { page, figure, drawing, problems } = await open('scenario="figure-8" start="3" show="ring logs"', width);
  const ring = await ringOf(page);
  // The poster waits for the drawing's download.
  const poster = await figure.evaluate((it: Figure) => {
    it.highlight('copies:S1#2');
    return it.poster();
  });
  expect(poster).toContain('3 copies, 3 needed');
  await expect
    .poll(() => drawing.getByRole('img').getAttribute('aria-label'))
    .toContain('3 copies, 3 needed (S1, S2, S3)');
  await expect
    .poll(() => drawing.evaluate((it) => it.scrollHeight <= it.clientHeight && it.scrollWidth <= it.clientWidth))
    .toBe(true);
  const logs = await page.locator('.log-view').boundingBox();
  const card = await drawing.boundingBox();
  expect(logs && card && (logs.x + logs.width <= card.x || logs.y + logs.height <= card.y)).toBe(true);
  await expect.poll(async () => [await ringOf(page), problems]).toEqual([ring, []]);
});

test('in the Sandbox a click on an entry draws its copies', { tags: 'quick' }, async () => {
  const { page, drawing, problems } = await open('controls="full"', 1200);
  await page.locator('raft-playground').evaluate((it: Figure) => {
    it.pause();
    it.cluster?.runUntil({ type: 'committed', server: 1, index: 1 });
    it.refresh();
  });
  await drawn(page);
  await page.locator('.log-cell').first().scrollIntoViewIfNeeded();
  const ring = await ringOf(page);
  await expect.poll(() => drawing.count()).toBe(0);
  await page.locator('.log-cell').first().click();
  await expect.poll(() => drawing.textContent()).toMatch(/Copies of entry 1.*Committed/s);
  await expect.poll(() => ringOf(page)).toEqual(ring);
  await drawing.getByRole('button', { name: 'Close' }).click();
  await expect.poll(async () => [await drawing.isVisible(), problems]).toEqual([false, []]);
});

test.for([
  ['copy-on-write', 3],
  ['forget-the-vote', 3],
  ['lease-and-clock', 2],
  ['read-write-quorums', 4],
  ['zookeeper-sessions', 4],
])('on a phone the drawing of %s is whole, and at its full size', async ([id, step]) => {
  const options = { reducedMotion: 'reduce', viewport: { width: 360, height: 664 } } as const;
  const { page, problems } = await site.visit(`learn/${id}.html#step=${step}`, options);
  const host = id === 'read-write-quorums' ? 'history' : 'logs';
  await page.locator(`main [data-tab="${host}"]:is([data-marked], [aria-pressed="true"])`).dispatchEvent('click');
  const drawing = page.locator('main [layout="lesson"] .drawing');
  const fit = (it: Element) => [it.firstElementChild?.currentCSSZoom, it.scrollHeight <= it.clientHeight];
  await expect.poll(() => drawing.evaluate(fit)).toEqual([1, true]);
  expect(problems).toEqual([]);
});

test.for([340, 358])('at %i px, distant entries give way to the names of highlighted ones', async (width) => {
  const { page } = await open('scenario="fast-backup" start="5" show="ring logs" highlight="S1#2-5"', width);
  await expect
    .poll(() => page.locator('.log-cell.highlighted .entry-text').allTextContents())
    .toEqual(['no-op', 'kept=1', 'kept=2', 'kept=3']);
});
