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
