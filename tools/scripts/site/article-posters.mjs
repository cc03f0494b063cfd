// The posters of the article's figures, which readers without JavaScript see instead of them.

import { writeFileSync } from 'node:fs';
import { at } from '../build/paths.mjs';

/**
 * Saves the last caption's moment of each figure that has a poster. The site must be built again to show them.
 *
 * @param {import('playwright-core').Browser} browser
 * @param {string} siteUrl
 */
export async function saveArticlePosters(browser, siteUrl) {
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
  await page.goto(new URL('blog-post.html', siteUrl).href);
  for (const figure of await page.locator('raft-playground:has(> img)').all()) {
    await figure.scrollIntoViewIfNeeded();
    await page.waitForFunction((element) => element.moments.length > 0, await figure.elementHandle());
    const [id, svg] = await figure.evaluate(async (element) => {
      element.goTo(element.moments.length);
      return [element.closest('figure').id, await element.poster()];
    });
    writeFileSync(at('www/app/posters', `${id}.svg`), svg);
  }
  await page.close();
}
