// The first screen shows the cluster and what can be done to it, also on a telephone.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { openPlaybackMenu } from '../support/transport.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

async function open(path: string) {
  const { page, problems } = await site.visit(path, {
    viewport: { width: 390, height: 844 },
    reducedMotion: 'reduce',
  });
  const element = await ready(page);
  await page.evaluate(() => scrollTo(0, 0));
  return { problems, element };
}

/** How far the ring reaches behind the controls, in pixels. */
async function covered(element: Locator): Promise<number> {
  const ring = await element.locator('.ring-view').boundingBox();
  const dock = await element.locator('.dock').boundingBox();
  if (!ring || !dock) throw new Error('no box');
  return ring.y + ring.height - dock.y;
}

test('a free cluster fits the first screen, and the controls keep their height when a branch opens', async () => {
  const { element, problems } = await open('#servers=5&seed=11');
  await expect.poll(() => covered(element)).toBeLessThanOrEqual(0);
  const height = async () => (await element.locator('.dock').boundingBox())?.height;
  const before = await height();
  await element.evaluate((node: Element) => {
    node.pause();
    node.cluster?.advance(300);
    node.cluster?.seek(Math.floor(node.cluster.frame().header.headStep / 2));
    node.cluster?.crash(1);
    node.refresh();
  });
  await openPlaybackMenu(element);
  await element.getByRole('combobox', { name: 'Branch' }).waitFor();
  await expect.poll(height).toBe(before);
  expect(problems).toEqual([]);
});

test('a scenario shows its whole stage and its caption while it plays', async () => {
  const { element, problems } = await open('#scenario=figure-8');
  await expect.poll(() => covered(element)).toBeLessThanOrEqual(0);
  await element.locator('[data-do="play"]').click();
  await expect.poll(() => covered(element)).toBeLessThanOrEqual(0);
  await element.locator('.captions').waitFor();
  expect(problems).toEqual([]);
});

test('on a desktop the fault buttons are visible without scrolling', async () => {
  const { page } = await site.visit('#servers=5&seed=11', { viewport: { width: 1280, height: 900 } });
  const element = await ready(page);
  await page.evaluate(() => scrollTo(0, 0));
  const crash = await element.locator('.inspector [data-act="crash"]').boundingBox();
  const dock = await element.locator('.dock').boundingBox();
  if (!crash || !dock) throw new Error('no box');
  expect(crash.y + crash.height).toBeLessThanOrEqual(dock.y);
});
