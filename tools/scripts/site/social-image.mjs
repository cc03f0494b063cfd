// The image of link previews: the Sandbox during a network partition.

import { at } from '../build/paths.mjs';
import { SOCIAL_IMAGE } from './page.mjs';

/** Wide enough for two columns. */
const PAGE_WIDTH = 1400;

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} url The built site.
 */
export async function screenshotSocialImage(browser, url) {
  const { file, width, height } = SOCIAL_IMAGE;
  const page = await browser.newPage({
    viewport: { width: PAGE_WIDTH, height: (PAGE_WIDTH * height) / width },
    deviceScaleFactor: width / PAGE_WIDTH,
    colorScheme: 'light',
    reducedMotion: 'reduce',
  });
  await showPartition(page, url);
  await page.screenshot({ path: at('www/public', file) });
  await page.close();
}

/**
 * Cuts the leader off until the others have elected a new one, and writes to both. The old leader's write waits, and the new
 * leader's is confirmed.
 *
 * @param {import('playwright-core').Page} page It prefers reduced motion, so that the run starts paused.
 * @param {string} url The built site.
 */
export async function showPartition(page, url) {
  await page.goto(`${url}#servers=5&seed=1&preset=paper`);
  await page.waitForFunction(
    () => document.querySelector('raft-playground')?.cluster && 'tick' in Reflect.get(window, 'raft'),
  );
  await page.evaluate('void raft.tick(400)');
  const old = await page.evaluate('raft.leader()');
  for (const name of ['Write', 'Partition']) {
    await page.getByRole('button', { name, exact: true }).click();
    await page.evaluate('void raft.tick(80)');
  }
  await page.evaluate('void raft.tick(250)');
  await page.locator(`[data-server="${old}"]`).click();
  await page.getByRole('menuitem', { name: 'Write here' }).click();
  await page.evaluate('void raft.tick(20)');
  await page.getByRole('button', { name: /^Write to S/ }).click();
  await page.evaluate('void raft.tick(60)');
  await page.getByRole('tab', { name: 'Diagram' }).click();
  // Playback brings back the sentence about the write, in place of that about the last step.
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.locator('.narration b').waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  for (const answer of [/x = 2\s*→ waiting/, /x = 3\s*→ OK/])
    await page.locator('.bubble', { hasText: answer }).waitFor();
  await page.waitForLoadState('networkidle');
  await page.waitForTimeout(500);
}
