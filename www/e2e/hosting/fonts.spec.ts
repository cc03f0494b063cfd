// The licence of Source Serif reserves the name "Source", so the site's subsets have another.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readFontNames } from '../../../tools/scripts/build/font-names.mjs';
import { dist } from '../../../tools/scripts/build/paths.mjs';
import { useSite } from '../support/harness.js';

const site = useSite();

test("the serif subsets have Adobe's notice, and not its reserved name", { tags: 'quick' }, async () => {
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((name) => /serif.*\.woff2$/.test(name));
  expect(files).toHaveLength(3);
  for (const file of files) {
    const { copyright, names } = await readFontNames(readFileSync(join(dist, file)));
    expect(copyright, file).toMatch(/Adobe .* Reserved Font Name ‘Source’/);
    expect(names, file).toContain('Rafter Serif 4');
    expect(names.join(), file).not.toMatch(/source/i);
  }
});

test.for(['#sandbox', 'blog-post.html', 'learn/split-vote.html'])(
  '%s and its element use the subsets',
  async (path) => {
    const { page, problems } = await site.visit(path, { reducedMotion: 'reduce' });
    await page.locator('raft-playground .ring').first().waitFor();
    for (const selector of ['body', 'raft-playground']) {
      const font = () =>
        page
          .locator(selector)
          .first()
          .evaluate((node) => getComputedStyle(node).getPropertyValue('--raft-font-serif'));
      await expect.poll(font).toMatch(/^"Rafter Serif 4"/);
    }
    await expect(
      page.evaluate(() => [...new Set([...document.fonts].map(({ family }) => family.replaceAll('"', '')))].sort()),
    ).resolves.toEqual(['Inter', 'Rafter Serif 4']);
    expect(problems).toEqual([]);
  },
);
