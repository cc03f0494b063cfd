// The controls of the Embed page keep their places while its first preview loads.

import { expect, test } from 'vitest';
import { watchControls } from '../support/control-probe.js';
import { useSite } from '../support/harness.js';

const site = useSite();

test.for([
  { width: 1366, height: 660 },
  { width: 390, height: 664 },
])('no control moves when the preview appears at $width px', async (viewport) => {
  const { page } = await site.visit('icon.svg', { viewport, alone: true });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*.wasm*', (route) => released.then(() => route.continue()));
  await page.goto(`${site.url}embed-builder.html`);
  await page.locator('.file-bar').waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  // The figure loads beside the screen, and its views then fit themselves to the column.
  const probe = await watchControls(page, { ignore: '.preview-box .loading, .view' });
  release();
  await page.getByRole('button', { name: /^Opens at/ }).waitFor();
  await page.locator('.cm-content').waitFor();
  await expect(probe.faults()).resolves.toEqual([]);
});
