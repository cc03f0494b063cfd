// Drives build.html.

import type { Page } from 'playwright-core';
import type { Stage } from '../../../course/grader/types.js';
import type { Site, Visit, VisitOptions } from './harness.js';

export interface BuildOptions extends VisitOptions {
  source?: string;
  stage?: Stage;
  trials?: number;
}

/** Opens the page, and `source` as the learner's own file. */
export async function openBuild(
  site: Site,
  { source, stage = 1, trials = 5, ...options }: BuildOptions = {},
): Promise<Visit> {
  const visit = await site.visit(`build.html?trials=${trials}#stage=${stage}`, options);
  await visit.page.locator('.cm-content').waitFor();
  if (source !== undefined) await openCode(visit.page, source);
  return visit;
}

export const chooseFile = (page: Page, name: string, text: string): Promise<void> =>
  page.setInputFiles('#file', { name, mimeType: 'text/plain', buffer: Buffer.from(text) });

/** Replaces the learner's code. */
export async function openCode(page: Page, source: string): Promise<void> {
  await chooseFile(page, 'raft.js', source);
  await page.waitForFunction(() => (document.querySelector('#file') as HTMLInputElement).value === '');
}

/** Clicks Test, and returns the text of the card. */
export async function runTests(page: Page): Promise<string> {
  await page.click('#test');
  return page.locator('.card:not(.testing, .notes)').innerText();
}

/** The code that the page shows, as Download gives it. The editor draws only the lines in view. */
export async function shownCode(page: Page): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('.file-bar').getByRole('button', { name: 'Download' }).click(),
  ]);
  return Buffer.concat(await (await download.createReadStream()).toArray()).toString();
}
