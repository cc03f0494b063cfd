// Accessibility faults that axe can find.

import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import type { Locator, Page } from 'playwright-core';

/** What axe finds in a page, in light and in dark. */
export const faults = (page: Page): Promise<string[]> => faultsIn(page.locator('html'));

/** The same in a part of a page: what surrounds it is looked at once, not with every part. */
export async function faultsIn(part: Locator): Promise<string[]> {
  const page = part.page();
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(await SOURCE);
  await page.emulateMedia({ colorScheme: 'light' });
  const inLight = await run(part, {});
  await page.emulateMedia({ colorScheme: 'dark' });
  // Nothing but colours differs.
  const inDark = await run(part, { runOnly: ['color-contrast', 'link-in-text-block'] });
  await page.emulateMedia({ colorScheme: null });
  return [...inLight, ...inDark.map((fault) => `in dark: ${fault}`)];
}

const SOURCE = readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

function run(part: Locator, options: axe.RunOptions): Promise<string[]> {
  return part.evaluate(async (node, options) => {
    // What it would fetch beforehand is for rules about sound, of which there is none, and for some that are off.
    const asked = { ...options, preload: false, resultTypes: ['violations' as const] };
    const { violations } = await (globalThis as unknown as { axe: typeof axe }).axe.run(node, asked);
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(' | ')}`);
  }, options);
}
