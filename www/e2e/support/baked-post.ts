// A post with one baked figure.

import type { Page } from 'playwright-core';
import { bakeStandalone } from '../../src/publish/bake/standalone.js';
import { record } from '../../src/publish/markdown/recorder.js';
import type { Site } from './harness.js';

export const SCRIPT = '<script type="module" src="raft-playground.js"></script>';

/** A page with the baked figure. Without its script, it keeps the poster. */
export async function openPost(site: Site, text: string, width: number, script = SCRIPT): Promise<Page> {
  const { attributes, recording } = await record(text);
  const { html, styles } = await bakeStandalone(attributes, async () => recording, {});
  const { page } = await site.visit('about:blank', { viewport: { width, height: 800 }, reducedMotion: 'reduce' });
  const body = `<!doctype html><meta charset="utf-8">${script}<style>${styles} body { margin: 0 }</style>${html}`;
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  return page;
}
