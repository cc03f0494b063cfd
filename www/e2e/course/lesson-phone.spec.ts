// How a lesson's page divides a phone's screen between the text, the picture and the controls.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { doubleClick } from '../support/pointing.js';
import { problemsAtRest } from './readable-walk.js';

const site = useSite();
const PHONE = { width: 390, height: 664 };
const FIGURE = 'main > [layout="lesson"]';
const NEXT = '.controls > .next';

async function open(path: string, viewport = PHONE) {
  const { page } = await site.visit(`learn/${path}`, { viewport, reducedMotion: 'reduce', hasTouch: true });
  await page.locator(`${FIGURE} .story-track`).waitFor({ state: 'attached' });
  return page;
}

const boxOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect);
const isAbove = async (page: Page, upper: string, lower: string) =>
  (await boxOf(page, upper)).bottom <= (await boxOf(page, lower)).top;

test('before Start the text comes first, and then the picture does', async () => {
  const page = await open('copy-on-write.html');
  await expect.poll(() => isAbove(page, 'main .question', FIGURE)).toBe(true);
  await page.tap(NEXT);
  await expect.poll(() => isAbove(page, FIGURE, '.reading')).toBe(true);
});

test('Play and the timeline appear on request and outside the story, and the stage keeps its size', async () => {
  const page = await open('first-election.html#step=3');
  const play = page.locator(FIGURE).getByRole('button', { name: 'Play' });
  const timeline = page.getByRole('button', { name: 'Timeline' });
  await problemsAtRest(page);
  await expect.poll(() => play.isVisible()).toBe(false);
  const { height } = await boxOf(page, '.view-box');
  await timeline.tap();
  await play.waitFor();
  await expect.poll(async () => (await boxOf(page, '.view-box')).height).toBe(height);
  await timeline.tap();
  await play.waitFor({ state: 'hidden' });

  await page.locator(`${FIGURE} [part~="node"]`).first().tap();
  await page.getByRole('menuitem', { name: 'Crash' }).first().tap();
  await page.locator(`${FIGURE} .figure-controls`).waitFor();
});

test('the same element keeps its controls outside the page of a lesson', async () => {
  const page = await open('first-election.html#step=3');
  await page.locator(FIGURE).evaluate((figure) => document.body.replaceChildren(figure.cloneNode()));
  await page.getByRole('button', { name: 'Play' }).waitFor();
});

test.for(['', 'zh/'])('the buttons of "%s" are in one row at 320 px', async (folder) => {
  const page = await open(`${folder}first-election.html#step=3`, { width: 320, height: 568 });
  await page.tap(NEXT);
  await expect.poll(() => isAbove(page, '.controls > .sandbox', NEXT)).toBe(false);
});

test.for([PHONE, { width: 1366, height: 660 }])(
  'at $width px, a double click on Next does not skip a question',
  async (viewport) => {
    const page = await open('first-election.html#step=3', viewport);
    await doubleClick(page.locator(NEXT));
    await page.getByRole('button', { name: 'Three', exact: true }).click();
    await expect.poll(() => page.locator('.shown .options button:visible').allTextContents()).toContain('Three');
    expect(page.url()).toContain('step=3');
  },
);

test('a wrong answer leaves the chosen and the right option', async () => {
  const page = await open('first-election.html#step=3');
  await page.tap(NEXT);
  await page.getByRole('button', { name: 'Three', exact: true }).tap();
  await expect.poll(() => page.locator('.shown .options button:visible').allTextContents()).toEqual(['Three', 'Two']);
});

test.for([
  { name: 'a phone on its side', viewport: { width: 664, height: 300 }, scale: 1 },
  { name: 'a width of 320 px', viewport: { width: 320, height: 500 }, scale: 1 },
  { name: 'text at 200%', viewport: PHONE, scale: 2 },
])('with $name the text scrolls, shows that there is more, and does not overlap', async ({ viewport, scale }) => {
  const page = await open('figure-8.html', viewport);
  await page.evaluate((scale) => {
    const elements = [...document.querySelectorAll<HTMLElement>('main :is(.reading, .controls) *')];
    const sizes = elements.map((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    for (const [i, { style }] of elements.entries()) style.fontSize = `${(sizes[i] as number) * scale}px`;
    location.hash = '#step=takeaway';
  }, scale);
  await page.locator('.controls[data-more]').waitFor();
  await expect(problemsAtRest(page)).resolves.toEqual([]);
  await page.evaluate(() => {
    for (const box of document.querySelectorAll('html, .reading')) box.scrollTo(0, box.scrollHeight);
  });
  await page.locator('.controls:not([data-more])').waitFor();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
});
