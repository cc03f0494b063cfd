// Two fingers on the cluster zoom the page, as they do on text.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { slide } from '../support/pointing.js';
import { middleOf, PHONE } from '../support/stage-moves.js';

const site = useSite();
const GESTURE_SECONDS = 1;
const STEP_SECONDS = 0.03;

/** Moves two fingers, from `from` to `to` pixels to either side of a point on the screen. */
async function pinch(page: Page, { x, y }: { x: number; y: number }, from: number, to: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  // The events say that the fingers rested before they were lifted. Otherwise the browser may fling the view to the page's edge.
  const began = Date.now() / 1000 - GESTURE_SECONDS;
  for (let step = 0; step <= 12; step++) {
    const touchPoints = [-1, 1].map((side, id) => ({ id, x: x + side * (from + ((to - from) * step) / 12), y }));
    await session.send('Input.dispatchTouchEvent', {
      type: step === 0 ? 'touchStart' : 'touchMove',
      touchPoints,
      timestamp: began + step * STEP_SECONDS,
    });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

const view = (page: Page) =>
  page.evaluate(() => ({ scale: visualViewport?.scale ?? 0, left: visualViewport?.offsetLeft ?? 0 }));

async function open(path: string): Promise<{ page: Page; ring: Locator }> {
  const { page } = await site.visit(path, { ...PHONE, isMobile: true, alone: true });
  const ring = page.locator('.ring-view:visible').first();
  await ring.locator('[data-server]').first().waitFor();
  return { page, ring };
}

test.for(['', 'learn/first-election.html', 'embed.html#scenario=split-brain'])(
  'the cluster of "%s" zooms in, pans and zooms out',
  { tags: 'chromium' },
  async (path) => {
    const { page, ring } = await open(path);
    const { x, y } = await middleOf(ring);
    await pinch(page, { x, y }, 20, 100);
    await expect.poll(async () => (await view(page)).scale).toBeGreaterThan(1.5);
    const { left } = await view(page);
    await slide(page, [
      { x, y },
      { x: x + 100, y },
    ]);
    await expect.poll(async () => (await view(page)).left).toBeLessThan(left);
    await pinch(page, { x, y }, 150, 10);
    await expect.poll(async () => (await view(page)).scale).toBeCloseTo(1);
  },
);

test.for(['#servers=5', 'challenges.html#challenge=split-the-cluster'])(
  'the cluster of "%s" zooms, also with a finger on a server',
  { tags: 'chromium' },
  async (path) => {
    const { page, ring } = await open(path);
    const { x, y } = await middleOf(ring.locator('[data-server="1"] .halo'));
    await pinch(page, { x: x + 30, y }, 30, 120);
    await expect.poll(async () => (await view(page)).scale).toBeGreaterThan(1.5);
  },
);
