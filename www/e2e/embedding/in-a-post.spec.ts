// The full element in the column of a post, which the wheel and a swipe must keep scrolling.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { drawn, isInView, ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const blog = useBlog();
const PHONE_COLUMN = 358;
const WINDOW_HEIGHT = 664;
const FREE_PLAY = 'preset="paper"';
const CAPTIONED = 'scenario="split-brain" start="3"';

async function open(width: number, attributes: string, header = ''): Promise<Locator> {
  const url = blog.publish(`<style>body { max-width: ${width}px !important; margin: 0 auto 2000px }</style>
    <script type="module" src="${site.url}raft-playground.js"></script>
    ${header}<raft-playground controls="full" ${attributes}></raft-playground>`);
  const viewport = { width: width + 32, height: WINDOW_HEIGHT };
  const { page } = await site.visit(url, { viewport, hasTouch: width === PHONE_COLUMN, reducedMotion: 'reduce' });
  const element = await ready(page);
  await element.locator('.logs tbody tr').first().waitFor();
  return element;
}

/** The classes of the boxes that the user can scroll up or down. */
const scrollers = (element: Locator): Promise<string[]> =>
  element.locator('.playground *').evaluateAll((nodes) =>
    nodes
      .filter((node) => node.checkVisibility())
      .filter((node) => node.scrollHeight > node.clientHeight && /auto|scroll/.test(getComputedStyle(node).overflowY))
      .map((node) => node.className),
  );

async function centerOf(part: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = await part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);
  return { x: x + width / 2, y: y + height / 2 };
}

async function wheelOver(part: Locator): Promise<void> {
  const { x, y } = await centerOf(part);
  await part.page().mouse.move(x, y);
  await part.page().mouse.wheel(0, 60);
}

async function swipeOver(part: Locator): Promise<void> {
  const { x, y } = await centerOf(part);
  const session = await part.page().context().newCDPSession(part.page());
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  for (const distance of [20, 40, 60])
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y: y - distance }] });
  await session.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
}

test.each([680, 720, PHONE_COLUMN].flatMap((width) => [FREE_PLAY, CAPTIONED].map((run) => [width, run] as const)))(
  'at %i px with %s, the logs and the tabs are in view, and the wheel scrolls the post',
  async (width, attributes) => {
    const element = await open(width, attributes);
    for (const part of ['.logs table', '.tabs'])
      await expect.poll(() => isInView(element.locator(part)), { message: part }).toBe(true);
    await expect.poll(() => scrollers(element)).toEqual([]);
    await expect.poll(() => element.evaluate((node) => node.clientHeight)).toBe(WINDOW_HEIGHT);
    const scrolled = () => element.page().evaluate(() => scrollY);
    for (const part of ['.ring-slot', '.sentence', '.logs']) {
      const before = await scrolled();
      await wheelOver(element.locator(part));
      await expect.poll(scrolled, { message: part }).toBe(before + 60);
    }
  },
);

test.each([
  [PHONE_COLUMN, 'servers="15"'],
  [680, 'scenario="figure-8" start="3" style="height: 500px"'],
])('at %i px with %s, the wheel reaches the rows of the logs that do not fit', async (width, attributes) => {
  const element = await open(width, attributes);
  const lastRow = element.locator('.logs tbody tr').last();
  await expect.poll(() => scrollers(element)).toContain('workspace cuts-logs');
  await expect
    .poll(async () => {
      await wheelOver(element.locator('.workspace'));
      return isInView(lastRow);
    })
    .toBe(true);
});

test.for(['.ring-slot', '[data-server="1"]', '.sentence', '.logs'])(
  'a swipe over %s scrolls the post',
  async (part, { skip }) => {
    skip(site.browser.browserType().name() !== 'chromium', 'only Chromium can be sent a swipe');
    const element = await open(PHONE_COLUMN, FREE_PLAY);
    await drawn(element.page());
    await swipeOver(element.locator(part));
    await expect.poll(() => element.page().evaluate(() => scrollY)).toBeGreaterThan(0);
    await expect.poll(() => element.locator('.workspace').evaluate((node) => node.scrollTop)).toBe(0);
  },
);

test('on a small phone, a swipe still scrolls the post after Add server', { tags: 'chromium' }, async () => {
  const element = await open(PHONE_COLUMN, FREE_PLAY);
  const page = element.page();
  await page.setViewportSize({ width: 360, height: 620 });
  await page.addStyleTag({ content: 'body { max-width: 328px !important }' });
  await element.evaluate((node: RaftPlayground) => void node.cluster?.advance(600));
  await element.locator('[data-do="addServer"]').click();
  await expect.poll(() => isInView(element.locator('.logs tbody tr').nth(5))).toBe(true);
  await drawn(page);
  await swipeOver(element.locator('.sentence'));
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await expect.poll(() => scrollers(element)).toEqual([]);
});

test.each([680, PHONE_COLUMN])('at %i px, a tab opens its panel, and an action closes it', async (width) => {
  const element = await open(width, FREE_PLAY);
  const heading = element.locator('.inspector').getByRole('heading').first();
  await expect.poll(() => isInView(heading)).toBe(false);
  await element.getByRole('tab', { name: 'Inspect' }).click();
  await expect.poll(() => isInView(heading)).toBe(true);
  await expect.poll(() => scrollers(element)).toContain('workspace is-scrolled');
  await element.locator('[data-do="write"]').click();
  await expect.poll(() => scrollers(element)).toEqual([]);
  await expect.poll(() => isInView(element.locator('.ring-slot'))).toBe(true);
});

test.each([680, PHONE_COLUMN])('at %i px, the attribute tab opens its panel', async (width) => {
  const element = await open(width, `${FREE_PLAY} tab="rules"`);
  await expect.poll(() => isInView(element.locator('.panel.rules input').first())).toBe(true);
  await expect.poll(() => element.page().evaluate(() => scrollY)).toBe(0);
});

test('at 720 px, Next change leaves the timeline its room', async () => {
  const element = await open(720, FREE_PLAY);
  await expect.poll(() => element.locator('.scrubber').evaluate((node) => node.clientWidth)).toBeGreaterThan(250);
});

test.each([680, 1300])('at %i px, a sticky header of the page stays above the element', async (width) => {
  const header = '<header id="bar" style="position: sticky; top: 0; z-index: 1; height: 100vh"></header>';
  const element = await open(width, CAPTIONED, header);
  await element.locator('[data-do="moreTools"]').dispatchEvent('click');
  await element.locator('.tool-menu').waitFor();
  for (const part of ['[data-do="write"]', '.tool-menu', '.scenario-tools', '.logs']) {
    const point = await centerOf(element.locator(part));
    const topmost = await element.page().evaluate(({ x, y }) => document.elementFromPoint(x, y)?.id, point);
    expect(topmost, part).toBe('bar');
  }
});

test('a page can still raise a part above its header', async () => {
  const cover = 'position: fixed; inset: 0';
  const style = `<style>header { ${cover}; z-index: 9 } ::part(toolbar) { ${cover}; z-index: 10 }</style>`;
  const page = (await open(680, FREE_PLAY, `${style}<header></header>`)).page();
  await expect.poll(() => page.evaluate(() => document.elementFromPoint(40, 40)?.localName)).toBe('raft-playground');
});
