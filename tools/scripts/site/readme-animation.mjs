// The README's animation: its own story, saved as a GIF by the site's Embed page.

import { statSync } from 'node:fs';

const MAX_BYTES = 1_000_000;

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} url The built site.
 * @param {string} block The story, with its fence.
 * @param {string} file
 */
export async function saveReadmeAnimation(browser, url, block, file) {
  const script = block.split('\n').slice(1, -1).join('\n');
  const page = await browser.newPage({ viewport: { width: 1366, height: 900 }, colorScheme: 'light' });
  await page.goto(`${url}embed-builder.html#${new URLSearchParams({ script })}`);
  await page.locator('[name="tab"][value="film"]').check();
  const download = page.waitForEvent('download', { timeout: 0 });
  await page.locator('[data-film="gif"]').click();
  await (await download).saveAs(file);
  await page.close();
  const { size } = statSync(file);
  if (size > MAX_BYTES) throw new Error(`${file} has ${size} bytes; shorten its run to stay within ${MAX_BYTES}`);
}
