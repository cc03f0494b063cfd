// A page begins with the part of the engine that its first minute needs; the rest comes when somebody acts.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { arrived, holdBack, position } from './element.js';
import { useSite } from './harness.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

/** Which parts of the engine a page has asked for. */
const parts = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').flatMap(({ name }) => /raft_wasm_([a-z]+).*\.wasm$/.exec(name)?.[1] ?? []),
  );

test('a free cluster plays with the first part alone; the rest is fetched when the reader comes near', async () => {
  const { page, problems } = await site.visit('#servers=5&seed=3');
  const element = await arrived(page);
  const played = () => element.evaluate((node: Element) => node.cluster?.frame().header.timeMs ?? 0);
  await expect.poll(played).toBeGreaterThan(100);
  expect(await parts(page)).toEqual(['first']);
  await element.locator('.ring-view').hover();
  await expect.poll(() => parts(page)).toEqual(['first', 'rest']);
  expect(problems).toEqual([]);
});

test('an action that nobody announced waits for the rest, and is carried out', { tags: 'firefox' }, async () => {
  const { page, problems } = await site.visit('#servers=5&seed=3', { reducedMotion: 'reduce' });
  const element = await arrived(page);
  const crashed = await element.evaluate((node: Element) => {
    node.cluster?.crash(2);
    return node.cluster?.frame().servers.map(({ status }) => status);
  });
  expect(crashed).toEqual([0, 1, 0, 0, 0]);
  expect(await parts(page)).toEqual(['first', 'rest']);
  expect(problems).toEqual([]);
});

test('without the rest the page says what could not be loaded, and the same action works once it can be', async () => {
  const { page } = await site.visit('#servers=5&seed=3', { reducedMotion: 'reduce' });
  await page.route(/raft_wasm_rest/, (route) => route.abort());
  const element = await arrived(page);
  const crash = () =>
    element.evaluate((node: Element) => {
      try {
        node.cluster?.crash(2);
        return node.cluster?.frame().servers[1]?.status;
      } catch (error) {
        return (error as { code: string }).code;
      }
    });
  expect(await crash()).toBe('loadFailed');
  await page.unroute(/raft_wasm_rest/);
  expect(await crash()).toBe(1);
});

test('keys that come before the rest wait for it in their order, and the page goes on meanwhile', async () => {
  const { page, problems } = await site.visit('#servers=5&seed=3');
  const release = await holdBack(page, '**/raft_wasm_rest*');
  const element = await arrived(page);
  for (const key of ['2', 'c', '4', 'c', '5']) await page.keyboard.press(key);
  const played = () => element.evaluate((node: Element) => node.cluster?.frame().header.timeMs ?? 0);
  const since = await played();
  await expect.poll(played).toBeGreaterThan(since);
  expect(await element.locator('.notice').textContent()).not.toBe('');
  await page.keyboard.press('k');
  expect(await element.evaluate((node: Element) => node.playing)).toBe(false);
  release();
  await expect.poll(() => element.locator('.notice').textContent()).toBe('');
  expect((await position(element)).statuses).toEqual([0, 1, 0, 1, 0]);
  expect(problems).toEqual([]);
});

test('a click for which the rest does not come is refused in words, and not carried out later', async () => {
  const { page } = await site.visit('#servers=5&seed=3', { reducedMotion: 'reduce' });
  await page.route(/raft_wasm_rest/, (route) => route.abort());
  const element = await arrived(page);
  await element.locator('.faults [data-act="crash"]').click();
  await expect.poll(() => element.locator('.notice').textContent()).toContain('could not be loaded');
  await page.unroute(/raft_wasm_rest/);
  await element.locator('[data-do="step"]').click();
  await expect.poll(() => element.locator('.notice').textContent()).toBe('');
  expect(await position(element)).toMatchObject({ step: 1, statuses: [0, 0, 0, 0, 0] });
});
