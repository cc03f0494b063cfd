// The README's animation: a real run, saved as a GIF by the site's Embed page.

import { statSync } from 'node:fs';

const MAX_BYTES = 1_000_000;

const SCRIPT = `servers 5
show rows caption
elect S1
> S1 leads five servers.
write x = 1
> A majority stores x = 1, so S1 commits it.
crash S1
> S1 crashes, and its heartbeats stop.
wait for leader
> A follower times out, and wins the next term.
write x = 2
restart S1
wait 200ms
> The cluster commits x = 2. S1 restarts, and catches up.`;

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} url The built site.
 * @param {string} file
 */
export async function saveReadmeAnimation(browser, url, file) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 900 }, colorScheme: 'light' });
  await page.goto(`${url}embed-builder.html#${new URLSearchParams({ script: SCRIPT, start: '1' })}`);
  await page.locator('[name="tab"][value="film"]').check();
  const download = page.waitForEvent('download', { timeout: 0 });
  await page.locator('[data-film="gif"]').click();
  await (await download).saveAs(file);
  await page.close();
  const { size } = statSync(file);
  if (size > MAX_BYTES) throw new Error(`${file} has ${size} bytes; shorten its run to stay within ${MAX_BYTES}`);
}
