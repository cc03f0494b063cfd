// What must work in a baked page.

import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { visit } from './browser.js';

/** The captions at which the two figures of `apps/baked/post.md` rest. */
const CAPTIONS = ['S1 cannot commit x = 1. S3 commits x = 2 & says "<b>done</b>".', /^So S1 does not commit/];

const boxesOf = (page: Page) =>
  page
    .locator('raft-playground')
    .evaluateAll((all: HTMLElement[]) => all.map(({ offsetWidth, offsetHeight }) => [offsetWidth, offsetHeight]));

/** Scrolls to each figure, and waits until it has taken over from its poster. */
export async function showFigures(page: Page): Promise<void> {
  await page.locator('raft-playground').first().waitFor();
  for (const figure of await page.locator('raft-playground').all()) {
    await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await figure.locator('[part~="node"], .log-view table').first().waitFor();
  }
}

/** The page and everything that it has requested, with the gzipped size of each. */
export async function downloadsOf(page: Page): Promise<{ url: string; bytes: number }[]> {
  const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  return Promise.all(
    [...new Set([page.url(), ...urls])].map(async (url) => {
      const content = await (await fetch(url)).arrayBuffer();
      return { url, bytes: gzipSync(content).length };
    }),
  );
}

/** Without JavaScript, the post shows its posters. With it, figures of the same size play without wasm. */
export async function expectBakedPostToWork(url: string): Promise<void> {
  const still = await visit(url, { javaScriptEnabled: false });
  for (const caption of CAPTIONS) await still.page.locator('.raft-caption').getByText(caption).waitFor();
  await expect.poll(() => still.page.getByRole('img', { name: /S1, leader, term/ }).count()).toBe(2);
  await expect.poll(() => still.page.getByRole('img', { name: /The term of each log entry/ }).count()).toBe(2);
  const heights = (await boxesOf(still.page)).map(([, height]) => height);

  const { page, problems } = await visit(url);
  await showFigures(page);
  await expect.poll(async () => (await boxesOf(page)).map(([, height]) => height)).toEqual(heights);
  await expect.poll(() => page.locator('.raft-poster:visible').count()).toBe(0);
  for (const caption of CAPTIONS) await page.locator('[part~="caption"]').getByText(caption).waitFor();
  await page.getByRole('link', { name: 'after the heal' }).click();
  await page.locator('#split [part~="caption"]').getByText('分区恢复后').waitFor();
  await page.locator('#split [data-do="play"]').click();
  await page.locator('#split [data-do="play"][aria-label="Pause"]').waitFor();
  await expect
    .poll(() => page.locator('pre:visible').allInnerTexts())
    .toEqual([expect.stringContaining('const stays')]);
  await expect
    .poll(() => page.evaluate('performance.getEntries().some(({ name }) => /\\.wasm$/.test(name))'))
    .toBe(false);
  // Without JavaScript, Chromium reports the hint for a script as a blocked request.
  expect([...still.problems.filter((problem) => !problem.endsWith('.js csp')), ...problems]).toEqual([]);
}
