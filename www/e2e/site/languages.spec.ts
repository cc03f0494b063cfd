// The site speaks English and Chinese: all of it, at once, and without losing the run.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { BAR_STRINGS } from '../../app/bar-strings.mjs';
import { en } from '../../src/i18n/en/index.js';
import { zh } from '../../src/i18n/zh/index.js';
import { faults } from '../support/axe.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

type Node = HTMLElementTagNameMap['raft-playground'];

const speaks = (element: Locator, name: string) =>
  expect.poll(() => element.locator('[data-panel="inspect"]').textContent()).toBe(name);

const language = (page: Page) => page.evaluate(() => document.documentElement.lang);

test('the language follows the browser, then the user, and the choice is kept but goes into no link', async () => {
  const { page, problems } = await site.visit('#sandbox', { locale: 'zh-CN' });
  const element = await ready(page);
  await speaks(element, zh.panels.inspect);
  await expect.poll(() => language(page)).toBe('zh-Hans');
  await expect.poll(() => page.locator('h1').textContent()).toBe(BAR_STRINGS.zh.brand);

  await page.locator('#language').selectOption('en');
  await speaks(element, en.panels.inspect);
  await expect.poll(() => language(page)).toBe('en');
  await page.reload();
  await speaks(await ready(page), en.panels.inspect);
  await expect.poll(() => page.locator('h1').textContent()).toBe('Raft playground');

  await page.locator('#language').selectOption('zh');
  await speaks(element, zh.panels.inspect);
  await page.locator('#experiments').selectOption('scenario=figure-8');
  expect(page.url()).toContain('figure-8');
  expect(page.url()).not.toMatch(/zh|lang/);
  expect(problems).toEqual([]);
});

test('a run goes on in the other language: same step, same selection, same panel', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce' });
  const element = await ready(page);
  await element.evaluate((node: Node) => {
    node.cluster?.runUntil({ type: 'leader' });
    node.refresh();
  });
  await element.locator('[data-server="3"]').click();
  await page.keyboard.press('Escape');
  await openPanel(element, 'rules');
  const before = await position(element);
  await page.locator('#language').focus();
  await page.getByRole('combobox', { name: 'Language' }).selectOption('zh');
  await speaks(element, zh.panels.inspect);
  await expect.poll(() => position(element)).toEqual(before);
  await expect.poll(() => element.locator('[data-panel="rules"]').getAttribute('aria-selected')).toBe('true');
  await expect.poll(() => element.locator('[data-server="3"]').getAttribute('class')).toContain('selected');
  await expect.poll(() => element.locator('.rule').first().textContent()).toContain('投票前持久化 votedFor');
  expect(problems).toEqual([]);
});

test('the whole page changes, and changes back word for word', async () => {
  const { page } = await site.visit('#scenario=figure-8', { reducedMotion: 'reduce' });
  const element = await ready(page);
  const words = () => page.locator('body').evaluate((body) => (body as HTMLElement).innerText);
  const english = await words();
  await page.locator('#language').selectOption('zh');
  await speaks(element, zh.panels.inspect);
  await expect.poll(words).toContain(BAR_STRINGS.zh.sandbox);
  const text = await words();
  // What stays in Latin letters are names: of the protocol, of servers, of keys, and of the languages.
  // The titles of lessons also name their topic in English, where Chinese engineers do.
  const titles = await page.locator('#experiments optgroup option').allTextContents();
  const latin =
    text
      .split('\n')
      .filter((line) => !titles.includes(line.trim()))
      .join(' ')
      .match(/[A-Za-z]{4,}/g) ?? [];
  expect([...new Set(latin)].filter((word) => !NAMES.has(word))).toEqual([]);
  const { title } = JSON.parse(readFileSync(new URL('../../../scenarios/figure-8.json', import.meta.url), 'utf8'));
  await expect.poll(() => element.locator('[part="title"]').textContent()).toBe(title.zh);
  await expect.poll(() => page.locator('#experiments').inputValue()).toBe('scenario=figure-8');
  await expect
    .poll(() => page.locator('#experiments optgroup').first().getAttribute('label'))
    .toBe(readCurriculum().chapters[0]?.zh);
  await page.locator('#language').selectOption('en');
  await speaks(element, en.panels.inspect);
  await expect.poll(words).toBe(english);
});

test('in Chinese the claims of an experiment and what is refused are said in Chinese', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8', { locale: 'zh-CN', reducedMotion: 'reduce' });
  const element = await ready(page);
  await element.locator('.expectations summary').focus();
  await page.keyboard.press('Enter');
  const claims = await element.locator('.expectations li').allTextContents();
  expect(claims.length).toBeGreaterThan(3);
  for (const claim of claims) {
    expect(claim).toMatch(/\p{Script=Han}/u);
    // Names of servers and keys are all that is left of Latin letters.
    expect(claim.replaceAll(/[A-Z]\d+|\b\w=?\b|"[^"]*"/g, '')).not.toMatch(/[A-Za-z]{3}/);
  }
  await page.keyboard.press('Enter');
  await element.evaluate((node: Node) => {
    node.pause();
    node.cluster?.crash(1);
    node.refresh();
  });
  await element.locator('[data-server="1"]').click();
  await page.keyboard.press('t');
  await expect.poll(() => element.locator('.notice').textContent()).toBe('S1 已宕机，请先重启');
  expect(problems).toEqual([]);
});

test('the words of the other language are fetched only when they are asked for', async () => {
  const { page } = await site.visit('#sandbox', { reducedMotion: 'reduce' });
  await ready(page);
  const fetched = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .filter((name) => /\/zh-[^/]*\.js$/.test(name)),
    );
  await expect.poll(fetched).toEqual([]);
  await page.locator('#language').selectOption('zh');
  // Those of the page and those of the playground.
  await expect.poll(async () => (await fetched()).length).toBeGreaterThanOrEqual(2);
});

test('in Chinese there is no accessibility fault that axe can find', async () => {
  const { page } = await site.visit('#sandbox', { locale: 'zh-CN', reducedMotion: 'reduce' });
  await speaks(await ready(page), zh.panels.inspect);
  await expect.poll(() => faults(page)).toEqual([]);
});

test('in Chinese the page fits into 360 px', async () => {
  const { page } = await site.visit('#sandbox', { locale: 'zh-CN', viewport: { width: 360, height: 800 } });
  await speaks(await ready(page), zh.panels.inspect);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
});

const NAMES = new Set([
  ...['Raft', 'Rust', 'WebAssembly', 'English', 'RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'],
  ...['Leader', 'Follower', 'Candidate', 'Learner'],
  ...['TimeoutNow', 'ReadIndex', 'currentTerm', 'votedFor', 'commitIndex', 'lastApplied', 'matchIndex', 'nextIndex'],
]);
