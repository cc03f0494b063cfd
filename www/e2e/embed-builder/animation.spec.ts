// The Embed page's animated SVG.

import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

const site = useSite();

test('the page shows its progress while it draws an animation, and saves that only as an SVG', async () => {
  const script = 'servers 3\nelect S1\n> Elected.\ncrash S1\n> Crashed.';
  const { page, problems } = await site.visit(`embed-builder.html#${new URLSearchParams({ script })}`);
  await page.locator('[name="tab"][value="picture"]').check();
  // An observer runs only when the drawing yields.
  const seen = await page.evaluateHandle(() => {
    const values = new Set<number | undefined>();
    const observer = new MutationObserver(() => values.add(document.querySelector('progress')?.value));
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    return values;
  });
  await page.getByRole('combobox', { name: 'Caption', exact: true }).selectOption('animated');
  await page.getByRole('button', { name: 'Save PNG', disabled: true }).waitFor();
  const { bytes } = await saved(page.getByRole('button', { name: 'Save SVG' }));

  expect(String(bytes)).toMatch(/<title>Elected\. Crashed\.<.*<animateTransform/s);
  await expect.poll(() => seen.evaluate(({ size }) => size)).toBeGreaterThan(3);
  await expect.poll(() => page.getByRole('progressbar').count()).toBe(0);
  await expect.poll(() => page.getByRole('button', { name: 'Save PNG' }).isDisabled()).toBe(true);
  expect(problems).toEqual([]);
});

test('with the theme Auto, a picture has the colours of the preview, as a GIF does', async () => {
  const script = 'servers 3\nelect S1\n> Elected.';
  const { page } = await site.visit(`embed-builder.html#${new URLSearchParams({ script })}`);
  await page.locator('[name="tab"][value="picture"]').check();
  const svg = async () => String((await saved(page.getByRole('button', { name: 'Save SVG' }))).bytes);
  const theme = page.locator('.result').getByRole('combobox', { name: 'Theme', exact: true });
  const light = await svg();
  await theme.selectOption('dark');
  const dark = await svg();
  expect(dark).not.toBe(light);
  await theme.selectOption('');
  await expect(svg()).resolves.toBe(light);
  await page.evaluate(() => document.documentElement.setAttribute('data-theme', 'dark'));
  await expect(svg()).resolves.toBe(dark);
});
