// The explorer panel: exhaustive search of a small cluster, and playing its shortest counterexample.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openExports, openPanel, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { broken, listen, withoutRule } from '../support/labs.js';
import { saved } from '../support/saving.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

async function open(options = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await openPanel(element, 'explorer');
  await element.locator('[data-do="start-explorer"]').waitFor();
}

const field = (name: string) => element.locator(`.panel.explorer [name="${name}"]`);
const start = () => element.locator('[data-do="start-explorer"]').click();
const verdict = () => element.locator('.panel.explorer .lab-verdict');
const fact = (name: string) =>
  element
    .locator('.search-facts div', { has: page.getByText(name, { exact: true }) })
    .locator('dd')
    .textContent();

test('the shortest run to two leaders is found, listed, and played in the Sandbox', { tags: 'quick' }, async () => {
  await open();
  // The second one violates another invariant at the first step, which is not what is looked for.
  for (const rule of ['majority', 'persistVote'] as const) await withoutRule(element, rule);
  const said = await listen(element);
  const before = await position(element);
  await expect
    .poll(() => element.locator('.panel.explorer .rules-off summary').textContent())
    .toContain('Require a majority');
  await field('servers').fill('4');
  await field('proposals').fill('0');
  await field('promise').selectOption('I1');
  await start();
  await verdict().waitFor();
  await expect.poll(() => verdict().textContent()).toContain('Violated after 6 steps: Election Safety (I1)');
  const steps = await element.locator('.found .steps li').allTextContents();
  expect(steps).toHaveLength(6);
  expect(steps[0]).toMatch(/fire the election timer of S\d/);
  expect(steps.join()).toMatch(/deliver the oldest RequestVoteReply from S\d to S\d/);
  await expect.poll(said).toContain('Violated after 6 steps: Election Safety (I1)');

  await element.locator('[data-do="play-found"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => broken(element)).toContain('I1');
  await expect.poll(() => element.locator('.violations').textContent()).toContain('Election Safety');
  await expect.poll(async () => (await position(element)).roles.filter((role) => role === 3)).toHaveLength(2);
  await expect
    .poll(() => element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.playing))
    .toBe(false);
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(before);
  await expect.poll(() => verdict().isVisible()).toBe(true);
  expect(problems).toEqual([]);
});

test('a small configuration is exhausted, with the numbers of the native search, as a chart and as a table', async () => {
  await open();
  await field('servers').fill('4');
  await field('proposals').fill('0');
  await element.locator('.panel.explorer summary', { hasText: 'Search limits' }).click();
  await field('terms').fill('1');
  await start();
  await verdict().waitFor();
  await expect.poll(() => verdict().textContent()).toContain('No violation in any of the 1,659 states');
  await expect.poll(() => fact('States')).toBe('1,659');
  await expect.poll(() => fact('Memory')).toMatch(/^\d+ kB$/);
  const bars = await element.locator('.depths rect').count();
  expect(bars).toBeGreaterThan(5);
  await element.locator('[data-do="depths-table"]').click();
  const counts = await element.locator('.panel.explorer .lab-table td').allTextContents();
  expect(counts).toHaveLength(bars);
  expect(counts.reduce((sum, text) => sum + Number(text.replace(',', '')), 0)).toBe(1_659);
  await expect.poll(() => element.locator('.found').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a search tells how far it is, reaches its limit, or is cancelled', async () => {
  await open();
  await field('timeouts').fill('4');
  await field('proposals').fill('3');
  await field('crashes').fill('3');
  await element.locator('.panel.explorer summary', { hasText: 'Search limits' }).click();
  await field('states').fill('50000000');
  await start();
  await expect.poll(() => fact('States per second')).toMatch(/^[\d,]+$/);
  const count = async () =>
    Number((await element.locator('.search-facts dd').first().textContent())?.replaceAll(',', ''));
  const first = await count();
  await expect.poll(count).toBeGreaterThan(first);
  await element.locator('[data-do="cancel-explorer"]').click();
  await verdict().waitFor();
  await expect.poll(() => verdict().textContent()).toMatch(/Cancelled after [\d,]+ states/);
  await expect.poll(() => page.workers().length).toBe(0);

  await field('states').fill('5000');
  await start();
  await expect.poll(() => verdict().textContent()).toContain('Reached the state limit');
  await field('states').fill('1000000');
  await field('depth').fill('3');
  await start();
  await expect.poll(() => verdict().textContent()).toContain('Reached the depth limit of 3');
  expect(problems).toEqual([]);
});

test('an example fills in the form, and finds what it is about', async () => {
  await open();
  await field('example').selectOption({ label: 'Rule off: Election restriction' });
  await expect.poll(() => field('promise').inputValue()).toBe('I4');
  await expect
    .poll(() => element.locator('.panel.explorer .rules-off summary').textContent())
    .toContain('Election restriction');
  await start();
  await verdict().waitFor();
  await expect.poll(() => verdict().textContent()).toContain('Violated after 8 steps: Leader Completeness (I4)');
  await field('drops').fill('1');
  await expect.poll(() => field('example').inputValue()).toBe('');
  expect(problems).toEqual([]);
});

test('what a search cannot do is said at the field', async () => {
  await open();
  await field('servers').fill('9');
  await start();
  await expect.poll(() => field('servers').getAttribute('aria-invalid')).toBe('true');
  await expect
    .poll(() => element.locator('.panel.explorer .problem').textContent())
    .toMatch(/^only 1 to 5 servers can be explored/);
  await field('servers').fill('3');
  // The field is folded away, and opens.
  await element.locator('.panel.explorer summary', { hasText: 'Search limits' }).click();
  await field('terms').fill('300');
  await element.locator('.panel.explorer summary', { hasText: 'Search limits' }).click();
  await start();
  await expect.poll(() => element.locator('.panel.explorer .problem').isVisible()).toBe(true);
  await expect.poll(() => field('terms').getAttribute('aria-invalid')).toBe('true');
  await expect.poll(() => verdict().count()).toBe(0);
  expect(problems).toEqual([]);
});

for (const locale of ['en', 'zh-CN']) {
  test(`the panel has no accessibility fault that axe can find, and fits into 360 px, ${locale}`, async () => {
    await open({ viewport: { width: 360, height: 800 }, locale });
    await withoutRule(element, 'majority');
    for (const summary of await element.locator('.panel.explorer summary').all()) await summary.click();
    await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
    await field('servers').fill('4');
    await field('promise').selectOption('I1');
    await start();
    await verdict().waitFor();
    for (const way of ['depths-chart', 'depths-table']) {
      await element.locator(`[data-do="${way}"]`).click();
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
      await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
    }
    expect(problems).toEqual([]);
  });
}

test('the states at each depth are saved as a figure of the search, once there are some', async () => {
  await open();
  await openExports(element);
  await element.locator('.share-sheet [data-figure="explorer.svg"]').click();
  await expect.poll(() => element.locator('.notice').textContent()).toContain('nothing to export yet');
  await openPanel(element, 'explorer');
  await start();
  await verdict().waitFor();
  await element.locator('[data-do="depths-table"]').click();
  const { name, bytes } = await saved(element.locator('.panel.explorer [data-figure="explorer.svg"]'));
  // The rules that a search has off by default are not safety rules.
  expect(name).toBe('search.explorer.svg');
  const svg = bytes.toString();
  expect(svg).toContain('<title>Search with 3 servers · States at each depth</title>');
  expect(svg.match(/<path/g)?.length).toBeGreaterThan(Number(await fact('Depth')));
  await expect.poll(() => element.locator('[data-do="depths-table"]').getAttribute('aria-pressed')).toBe('true');
  const { bytes: png } = await saved(element.locator('.panel.explorer [data-figure="explorer.png"]'));
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  await field('example').selectOption('0');
  await start();
  await element.locator('.found').waitFor();
  const modified = await saved(element.locator('.panel.explorer [data-figure="explorer.svg"]'));
  expect(modified.name).toBe('search.modified-raft.explorer.svg');
  expect(modified.bytes.toString()).toContain('Modified Raft');
  expect(problems).toEqual([]);
});
