// The image of link previews: the Sandbox during a network partition.

import { at } from '../build/paths.mjs';
import { SOCIAL_IMAGE } from './page.mjs';

/** Wide enough for the whole toolbar. */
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
  await page.goto(`${url}#scenario=stale-read&rule=off`);
  await page.waitForFunction(() => document.querySelector('raft-playground')?.cluster);
  await page.evaluate(() => {
    const playground = document.querySelector('raft-playground');
    playground.cluster.runUntil({ type: 'violation' });
    playground.cluster.advance(110);
    playground.refresh();
  });
  await page.waitForLoadState('networkidle');
  await page.screenshot({ path: at('www/public', file) });
  await page.close();
}
