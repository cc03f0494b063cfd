// Drives the cluster of build.html.

import type { Page } from 'playwright-core';
import type { Stage } from '../../../course/grader/types.js';
import { openCode } from '../support/build-page.js';
import type { Site, Visit, VisitOptions } from '../support/harness.js';

/** Opens the page with `source`, on the host at `url` if there is one. With reduced motion, a run waits for Play. */
export async function visitBuild(
  site: Site,
  { source, stage, trials = 5, url = '' }: { source: string; stage: Stage; trials?: number; url?: string },
  options: VisitOptions = {},
): Promise<Visit> {
  const address = `${url}build.html?trials=${trials}#stage=${stage}`;
  const visit = await site.visit(address, { reducedMotion: 'reduce', alone: true, ...options });
  await visit.page.locator('.cm-content').waitFor();
  await openCode(visit.page, source);
  return visit;
}

export const openView = (page: Page, view: string): Promise<void> =>
  page.locator(`.playground.own [data-panel="${view}"]`).click();

/** Waits until something has been printed. */
export async function consoleLines(page: Page): Promise<string[]> {
  await openView(page, 'console');
  const lines = page.locator('.playground.own .console samp');
  await lines.first().waitFor();
  return lines.allTextContents();
}
