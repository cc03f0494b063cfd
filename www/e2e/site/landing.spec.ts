// The landing page, the search and the glossary, and the way between them and the Sandbox.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { SECTIONS } from '../../app/address.js';
import { faults } from '../support/axe.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { keeps } from '../support/kept.js';
import { chooseLanguage, selectLanguage } from '../support/site-bar.js';

const site = useSite();
const { core } = readCurriculum();
const PROGRESS = 'raft-playground:finished-lessons';

const landing = (page: Page) => page.locator('.landing:visible');
const barLink = (page: Page, name: string) => page.locator(`.site-bar [data-t="${name}"]`);
const topOf = async (page: Page, selector: string) =>
  Math.floor(Math.abs((await page.locator(selector).boundingBox())?.y ?? Number.NaN));

async function reloadWithProgress(page: Page, stored: string): Promise<void> {
  await page.evaluate(([key = '', value = '']) => localStorage.setItem(key, value), [PROGRESS, stored]);
  await page.reload();
}

test('the landing page shows a cluster and the progress, and the search finds a lesson', {
  tags: 'quick',
}, async () => {
  const { page, problems } = await site.visit('', { reducedMotion: 'reduce' });
  const start = landing(page).getByRole('link', { name: /^(Start the course|Continue)/ });
  await expect.poll(() => start.getAttribute('href')).toContain(`learn/${core[0]}.html`);

  await reloadWithProgress(page, JSON.stringify(core.slice(0, 2)));
  await landing(page).locator('[part~="node"]').first().waitFor();
  await expect.poll(() => start.textContent()).toBe('Continue: Leader election');
  await expect.poll(() => start.getAttribute('href')).toContain(`learn/${core[2]}.html`);
  await expect.poll(() => landing(page).locator('.progress').textContent()).toBe('2 of 22 parts finished');

  const field = page.getByRole('combobox', { name: 'Search the site' });
  await field.fill('split brain');
  await page.locator('#search-lesson-split-brain[aria-selected="true"]').waitFor();
  await expect.poll(() => faults(page)).toEqual([]);
  await field.press('ArrowUp');
  await field.press('Enter');
  await page.waitForURL(`${site.url}learn/glossary.html#split-brain`);
  await expect.poll(() => page.locator(':target dt').textContent()).toBe('Split brain');
  expect(problems).toEqual([]);
});

test('the search says in both languages that only a common word matched', async () => {
  const { page, problems } = await site.visit('', { viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });
  const field = page.locator('.site-search input');
  const notice = page.locator('.site-search [role="status"]');
  const options = page.locator('.site-search [role="option"]');
  const spaceBelowNotice = async () => {
    const [above, below] = await Promise.all([notice.boundingBox(), options.first().boundingBox()]);
    return above && below && Math.round(below.y - above.y - above.height);
  };

  await field.fill('what if a server yodels');
  await expect.poll(() => notice.textContent()).toMatch(/^No lesson was found: only a common word matched/);
  await expect.poll(() => options.locator('span').allTextContents()).toEqual(['Search the manual']);
  await field.fill('what if a leader yodels');
  await expect.poll(() => notice.textContent()).toMatch(/^Only a common word matched/);
  await expect.poll(spaceBelowNotice).toBeGreaterThanOrEqual(0);
  await expect.poll(() => faults(page)).toEqual([]);
  await field.fill('what if a server cheats');
  await page.locator('#search-lesson-byzantine[aria-selected="true"]').waitFor();
  await expect.poll(() => notice.textContent()).toBe('');

  await field.blur();
  await chooseLanguage(page, 'zh');
  await field.fill('节点唱歌怎么办');
  await expect.poll(() => notice.textContent()).toContain('没有找到相关的课程：只匹配到常见词');
  expect(problems).toEqual([]);
});

test('a search that finds nothing goes on in the manual', async () => {
  const { page, problems } = await site.visit('');
  const field = page.locator('.site-search input');
  await field.fill('Wrangler');
  await page.getByRole('option', { name: 'Search the manual' }).waitFor();
  await field.press('Enter');
  await expect.poll(() => page.locator('#search-dialog a b').first().textContent()).toBe('Cloudflare Pages');
  expect(problems).toEqual([]);
});

test('damaged progress counts as none', async () => {
  const { page, problems } = await site.visit('');
  for (const stored of ['{', '{"a":1}', '[1,null,"no-such-lesson"]']) {
    await reloadWithProgress(page, stored);
    await expect.poll(() => landing(page).locator('.chapters .next').getAttribute('data-lesson')).toBe(core[0]);
  }
  expect(problems).toEqual([]);
});

test('without JavaScript it lists all lessons', async () => {
  const { page } = await site.visit('', { javaScriptEnabled: false, returning: false });
  await expect.poll(() => page.locator('#lessons').getByRole('link').count()).toBe(87);
  await page.getByRole('link', { name: 'Debug it' }).click();
  await expect.poll(() => topOf(page, '#debug')).toBe(0);
  await expect.poll(() => page.locator('#playground').isVisible()).toBe(false);
});

test('the chapters show finished lessons, and puzzles that were solved with or without help', async () => {
  const { page } = await site.visit('', { reducedMotion: 'reduce' });
  await page.evaluate(() => {
    localStorage.setItem('raft-playground:solved-challenges', '["tie-the-vote"]');
    localStorage.setItem('raft-playground:helped-challenges', '["two-leaders"]');
  });
  await reloadWithProgress(page, '["figure-8"]');
  await expect
    .poll(() => page.locator('#course').getByRole('link', { name: '(finished)' }).allTextContents())
    .toEqual(['Tie the vote', 'Two leaders at once', 'Figure 8']);
});

test('the address of a section shows the landing page before the modules have run', async () => {
  const page = await (await site.newContext()).newPage();
  await page.route('**/assets/*.js', (route) => route.abort());
  for (const name of SECTIONS) {
    await page.goto(`${site.url}?${name}#${name}`);
    await expect.poll(() => topOf(page, `#${name}`), { message: name }).toBe(0);
  }
});

test('in Chinese, a section has the same address, and its pictures follow the theme menu', async () => {
  const { page, problems } = await site.visit('#course', { locale: 'zh-CN', reducedMotion: 'reduce' });
  await expect.poll(() => topOf(page, '#course:lang(zh)')).toBe(0);
  const loaded = () =>
    page
      .locator('#course img:visible')
      .evaluateAll((all: HTMLImageElement[]) =>
        all.map(({ naturalWidth, src }) => naturalWidth && src.split('-').at(-1)),
      );
  await expect.poll(loaded).toEqual(Array(5).fill('light.svg'));
  await page.selectOption('#theme', 'dark');
  await expect.poll(loaded).toEqual(Array(5).fill('dark.svg'));
  await expect.poll(() => faults(page)).toEqual([]);
  await page.getByRole('button', { name: '搜索，或直接提问' }).click();
  await page.locator('.site-search input:focus').waitFor();
  expect(problems).toEqual([]);
});

test('Open this run shows the refused vote in the Algorithm tab, and Edit this figure opens its text', async () => {
  const { page, problems } = await site.visit('#debug', { reducedMotion: 'reduce' });
  await page.locator('#debug').getByText('press “Step through”').waitFor();
  await page.getByRole('link', { name: 'Open this run' }).click();
  const element = await ready(page, '#playground');
  await element.getByRole('tab', { name: 'Algorithm', selected: true }).waitFor();
  await element.getByRole('button', { name: 'Step through' }).first().waitFor();
  await element.getByText('S3 receives RequestVote from S1').first().waitFor();
  await page.goBack();
  await expect.poll(() => topOf(page, '#debug')).toBe(0);
  await page.getByRole('link', { name: 'Edit this figure' }).click();
  await page.getByRole('textbox').filter({ hasText: 'S2 takes over' }).first().waitFor();
  expect(problems).toEqual([]);
});

test('the address of a run never shows the landing page, also before the modules have run', async () => {
  const page = await (await site.newContext()).newPage();
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.goto(`${site.url}#scenario=figure-8`);
  await expect.poll(() => page.locator('#playground').isVisible()).toBe(true);
  await expect.poll(() => landing(page).count()).toBe(0);
});

test("Open the Sandbox moves the focus to the Sandbox's heading, each time", async () => {
  const { page } = await site.visit('', { reducedMotion: 'reduce' });
  for (let visit = 0; visit < 2; visit++) {
    await landing(page).getByRole('link', { name: 'Open the Sandbox' }).press('Enter');
    await expect.poll(() => page.locator('#playground h2[part="title"]:focus').count()).toBe(1);
    await barLink(page, 'learn').click();
  }
});

test('the run of the Sandbox survives Learn, Back and a reload of the landing page', async () => {
  const { page, problems } = await site.visit('', { reducedMotion: 'reduce' });
  await landing(page).getByRole('link', { name: 'Open the Sandbox' }).click();
  const element = await ready(page, '#playground');
  await keeps(page);
  await element.locator('.inspector [data-act="crash"]').click();
  const crashed = async () => (await position(element)).statuses.filter((status) => status === 1).length;
  await expect.poll(crashed).toBe(1);

  await barLink(page, 'learn').click();
  await expect.poll(async () => [page.url(), await element.isVisible()]).toEqual([site.url, false]);
  await page.goBack();
  await element.waitFor();
  await expect.poll(async () => [await landing(page).count(), await crashed()]).toEqual([0, 1]);

  // In Firefox, `goBack` waits for a load event that this step does not fire.
  await page.evaluate(() => history.back());
  await landing(page).waitFor();
  await page.reload();
  await barLink(page, 'sandbox').click();
  await ready(page, '#playground');
  await expect.poll(crashed).toBe(1);
  expect(problems).toEqual([]);
});

test('the Sandbox opens at a step, links to the lesson, and keeps the rule and the variant in its address', async () => {
  const { page, problems } = await site.visit('#scenario=stale-read&start=3', { reducedMotion: 'reduce' });
  const element = await ready(page);
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(0);
  await expect.poll(() => page.locator('#lesson').getAttribute('href')).toBe('./learn/stale-read.html');
  await element.locator('[data-do="tryRule"]').click();
  await page.waitForURL(/#scenario=stale-read&rule=off$/);

  await page.locator('#experiments').selectOption('scenario=two-f-plus-one');
  await element.locator('[data-do="variant"]').selectOption('seven');
  await page.waitForURL(/#scenario=two-f-plus-one&variant=seven$/);
  expect(problems).toEqual([]);
});

test('on a phone, in Chinese, the search leads to the glossary, whose menu leads to the English page', async () => {
  const viewport = { width: 360, height: 780 };
  const { page, problems } = await site.visit('', { locale: 'zh-CN', viewport, reducedMotion: 'reduce' });
  await expect.poll(() => landing(page).getAttribute('lang')).toBe('zh-Hans');
  const field = page.getByRole('combobox', { name: '站内搜索' });
  await field.fill('qqqqzzzz');
  await page.getByText('没有找到').waitFor();
  await field.fill('脑裂');
  const term = page.locator('#search-term-split-brain');
  await term.waitFor();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
  await expect.poll(async () => (await term.boundingBox())?.x).toBeGreaterThanOrEqual(0);
  await term.click();
  await page.waitForURL(`${site.url}learn/zh/glossary.html#split-brain`);
  await expect.poll(() => faults(page)).toEqual([]);
  await selectLanguage(page, 'en');
  await page.waitForURL(`${site.url}learn/glossary.html#split-brain`);
  expect(problems).toEqual([]);
});
