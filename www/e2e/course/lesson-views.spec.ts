// Which views a lesson shows where not all of them fit.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { problemsAtRest } from './readable-walk.js';

const site = useSite();
const PHONE = { viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' } as const;
const FIGURE = 'main > [layout="lesson"]';
const NEXT = '.controls > .next';

async function open(path: string, options: VisitOptions = PHONE) {
  const visit = await site.visit(`learn/${path}`, options);
  await visit.page.locator(`${FIGURE} .moment[aria-current="step"]`).waitFor({ state: 'attached' });
  return visit;
}

const shown = (page: Page) =>
  page.locator(`${FIGURE} .view:visible`).evaluateAll((all) => all.map(({ dataset }) => dataset.view));
const marked = (page: Page) => page.locator(`${FIGURE} [data-marked]`).allTextContents();
const tab = (page: Page, name: string) => page.getByRole('group', { name: 'Views' }).getByRole('button', { name });

test('on a phone a step shows its main view, and a tab shows another until the next step', async () => {
  const { page, problems } = await open('split-brain.html#step=1');
  await expect.poll(() => shown(page)).toEqual(['ring']);
  await expect.poll(() => marked(page)).toEqual([]);
  await tab(page, 'Logs').click();
  await expect.poll(() => shown(page)).toEqual(['logs']);
  await expect.poll(() => marked(page)).toEqual(['Cluster']);
  await page.click(NEXT);
  await expect.poll(() => shown(page)).toEqual(['ring']);
  await expect.poll(() => marked(page)).toEqual(['Logs']);
  await expect.poll(() => faults(page)).toEqual([]);

  await tab(page, 'Algorithm').click();
  await page.getByRole('button', { name: 'Timeline' }).click();
  await page.locator(`${FIGURE} [data-moment="4"]`).click();
  await expect.poll(() => page.url()).toContain('step=4');
  await expect.poll(() => shown(page)).toEqual(['algorithm']);
  await tab(page, 'Logs').click();
  await page.locator(`${FIGURE} .drawing`).waitFor();

  await page.setViewportSize({ width: 1366, height: 660 });
  await expect.poll(() => shown(page)).toEqual(['ring', 'logs']);
  await expect.poll(() => page.locator('[data-tab]:visible').allTextContents()).toEqual(['Algorithm']);
  expect(problems).toEqual([]);
});

test('the views move when a step starts, and not when it arrives', async () => {
  // Step 3 has the cluster and the logs. Step 4 adds a drawing, which leaves no room for the cluster.
  const { page } = await open('normal-operation.html#step=3', { viewport: { width: 390, height: 740 } });
  await expect.poll(() => shown(page)).toEqual(['ring', 'logs']);
  const layouts = await page.locator(FIGURE).evaluate(async (figure: RaftPlayground) => {
    const next = document.querySelector('.controls > .next') as HTMLElement;
    // The first press may ask a question.
    while (!figure.playing) next.click();
    const seen = new Set<string>();
    for (let isPlaying = true; isPlaying;) {
      isPlaying = figure.playing;
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const views = [...(figure.shadowRoot?.querySelectorAll<HTMLElement>('.view:not([hidden])') ?? [])];
      seen.add(views.map((view) => `${view.dataset.view} ${view.offsetHeight}`).join());
    }
    return [...seen];
  });
  expect(layouts).toEqual([expect.stringMatching(/^logs \d+$/)]);
});

test.for([
  { name: 'a phone on its side', viewport: { width: 740, height: 330 } },
  { name: 'a width of 320 px', viewport: { width: 320, height: 568 } },
  { name: 'a phone at 200%', viewport: { width: 195, height: 332 } },
])('with $name, nine servers scroll and do not overlap', async ({ viewport }) => {
  const { page } = await open('two-f-plus-one.html#variant=nine&step=3', { ...PHONE, viewport });
  const atStart = await problemsAtRest(page);
  await page.locator('.view-box').evaluate((box) => box.scrollTo(box.scrollWidth, 0));
  const atEnd = await problemsAtRest(page);
  // A server may be scrolled out of sight at one end, but not at both.
  const remains = (problem: string) =>
    !problem.includes('shows no') || (atStart.includes(problem) && atEnd.includes(problem));
  expect([...atStart, ...atEnd].filter(remains)).toEqual([]);
  await expect.poll(() => shown(page)).toEqual(['ring']);
  const { y = 0, height = 0 } = (await page.locator(NEXT).boundingBox()) ?? {};
  expect(y + height).toBeLessThanOrEqual(viewport.height);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);

  await page.goto(`${site.url}index.html#servers=9&seed=11`);
  await page.locator('[controls] [data-server="9"]').waitFor();
  // The Sandbox scrolls as a whole, so some servers are out of sight.
  const aboutServers = (await problemsAtRest(page)).filter((problem) => /S\d(?! shows no)/.test(problem));
  expect(aboutServers).toEqual([]);
});

test('without main-view a lesson figure shows every view, and a wrong name is an error', async () => {
  const { page } = await open('split-brain.html#step=1');
  const figure = page.locator(FIGURE);
  await figure.evaluate((it) => it.setAttribute('main-view', 'log'));
  await expect.poll(() => figure.locator('.notice').textContent()).toContain('logs');
  await figure.evaluate((it) => {
    it.setAttribute('show', 'ring logs');
    it.removeAttribute('main-view');
  });
  await expect.poll(() => shown(page)).toEqual(['ring', 'logs']);
  await expect.poll(() => page.locator('[data-tab]').count()).toBe(0);
});

test('on a phone the menu of a lesson page has every link of the site bar', async () => {
  const { page } = await open('split-brain.html#step=1');
  await page.click('.site-bar summary');
  await page.locator('.site-bar details').getByRole('link', { name: 'Challenges' }).waitFor();
  await page.setViewportSize({ width: 1366, height: 660 });
  await expect
    .poll(() => page.locator('.site-bar nav > a').allTextContents())
    .toEqual(['Sandbox', 'Learn', 'Challenges', 'Embed', 'Docs']);
});
