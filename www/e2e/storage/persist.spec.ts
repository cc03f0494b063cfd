// The site asks for persistent storage once, when there is typed work to keep.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { replaceText } from '../support/builder-text.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const EDITORS = { text: 'embed-builder.html#source=servers%203', code: 'build.html#stage=1' };

/** Counts the requests of all pages of a tab. The browser refuses each. */
async function watchRequests(): Promise<{ page: Page; requests: () => Promise<number> }> {
  const { page } = await site.visit('about:blank', { alone: true, reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    StorageManager.prototype.persist = async () => {
      sessionStorage.requests = Number(sessionStorage.requests ?? 0) + 1;
      return false;
    };
  });
  return { page, requests: () => page.evaluate(() => Number(sessionStorage.requests ?? 0)) };
}

test.for(Object.entries(EDITORS))('typing %s asks once, and a reload does not ask again', async ([, path]) => {
  const { page, requests } = await watchRequests();
  await page.goto(site.url + path);
  await page.locator('.cm-content').waitFor();
  await expect(requests()).resolves.toBe(0);
  await replaceText(page, '// Mine');
  await expect.poll(requests).toBe(1);
  await page.reload();
  await replaceText(page, '// Mine, too');
  await page.locator('.cm-line', { hasText: 'Mine, too' }).waitFor();
  await expect(requests()).resolves.toBe(1);
});

test('a figure never asks', async () => {
  const { page, requests } = await watchRequests();
  await page.goto(`${site.url}embed.html#servers=3&controls=full`);
  const element = await ready(page);
  await element.getByRole('button', { name: 'Write', exact: true }).click();
  await element
    .getByText(/^Write x = 1/)
    .first()
    .waitFor();
  await expect(requests()).resolves.toBe(0);
});
