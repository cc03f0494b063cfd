// What a page asks for before anybody touches it, and what that weighs on its way.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { dist } from '../build/paths.mjs';

/**
 * The files that a page of the site has asked for so far, each as it is built and packed as a server would pack it.
 *
 * @param {import('playwright-core').Page} page
 * @param {string} site Address of the site, ending in a slash.
 * @param {string[]} [ignored] Files that are not in dist/.
 */
export async function filesOf(page, site, ignored = []) {
  const urls = await page.evaluate(() => [
    location.href,
    ...performance.getEntriesByType('resource').map(({ name }) => name),
  ]);
  const root = new URL(site).pathname;
  const paths = new Set(urls.map((url) => new URL(url).pathname.slice(root.length) || 'index.html'));
  for (const path of ignored) paths.delete(path);
  return [...paths].map((path) => {
    const content = readFileSync(join(dist, path));
    return { path, bytes: content.length, packed: gzipSync(content, { level: 9 }).length };
  });
}
