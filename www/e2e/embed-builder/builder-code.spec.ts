// What the Embed page's code takes from the preview, and the advice beside it.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { useBlog } from '../support/foreign.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { saved } from '../support/saving.js';

const site = useSite();
const blog = useBlog();

const code = (page: Page) => page.getByRole('textbox', { name: /^(Code|代码)$/ }).inputValue();

async function withIframe(options?: VisitOptions): Promise<Page> {
  const { page } = await site.visit('embed-builder.html#scenario=first-election', options);
  await page.getByRole('radio', { name: /^(Code|嵌入代码)$/ }).check();
  await page.getByRole('radio', { name: 'iframe' }).check();
  await expect.poll(() => code(page)).toContain('<iframe');
  return page;
}

/** Reads a post on a dark system. */
async function read(post: string) {
  const { page } = await site.visit(blog.publish(post), { colorScheme: 'dark' });
  const figure = page.frameLocator('iframe').locator('[part~="playground"]');
  const isDark = () => figure.evaluate((node) => Number(/\d+/.exec(getComputedStyle(node).color)) > 128);
  return { page, figure, isDark };
}

test("an iframe has the author's language, and the post's colours or else the preview's", async () => {
  const author = await withIframe({ locale: 'zh-CN' });
  const [light = ''] = (await code(author)).split('\n');
  await author.evaluate(() => document.documentElement.setAttribute('data-theme', 'dark'));
  await expect.poll(() => code(author)).toContain('theme=dark');
  const dark = await code(author);

  const { page, figure, isDark } = await read(dark);
  await figure.getByRole('button', { name: '播放' }).first().waitFor();
  await expect.poll(isDark).toBe(false);
  await page.evaluate(() => document.body.style.setProperty('background', '#111'));
  await expect.poll(isDark).toBe(true);

  await expect.poll((await read(light)).isDark).toBe(false);
  await expect.poll((await read(dark.replace('&amp;follow-page', ''))).isDark).toBe(true);
});

test('the page warns of localhost, of a host without https://, and of sites that drop the code', async () => {
  const page = await withIframe();
  await page.getByText(/Hugo drops HTML.*unsafe = true.*GitHub, dev\.to and Medium/).waitFor();
  const warning = page.getByRole('status').filter({ hasText: 'points at your computer' });
  await expect(saved(warning.getByRole('button'))).resolves.toMatchObject({ name: 'first-election.html' });
  await page.getByRole('button', { name: 'Close' }).click();

  await page.getByText('Options of the code').click();
  await page.getByRole('textbox', { name: 'Load the files from' }).fill('me.example.org/blog/raft');
  await page.getByRole('button', { name: 'Add https://' }).click();
  await expect.poll(() => code(page)).toContain('src="https://me.example.org/blog/raft/embed.html');
  await expect.poll(() => warning.count()).toBe(0);
});

test('Rows rewrites the text, and a frame gets the larger of the heights that its story needs', async () => {
  const script = 'servers 9\nshow title ring logs caption\nelect S1\nwrite x = 1\n> Written.';
  const { page, problems } = await site.visit(`embed-builder.html#${new URLSearchParams({ script })}`);
  await page.getByRole('radio', { name: 'Rows' }).check();
  await page.locator('.cm-line', { hasText: 'show title rows caption' }).waitFor();
  const preview = page.locator('raft-playground[show~="rows"]:not(.loading)');
  const heights = [];
  for (const name of [/^Blog/, /^Phone/]) {
    await page.getByRole('radio', { name }).check();
    await expect.poll(async () => (await preview.locator('.rows-view').boundingBox())?.height).toBeGreaterThan(9 * 38);
    heights.push(Number((await preview.boundingBox())?.height));
  }
  await page.getByRole('radio', { name: 'Code' }).check();
  await page.getByRole('radio', { name: 'iframe' }).check();
  await expect.poll(() => code(page)).toContain(`height="${Math.max(...heights)}"`);

  await page.getByRole('radio', { name: 'Ring' }).check();
  await expect.poll(() => code(page)).toContain('show=title+ring+logs+caption');
  expect(problems).toEqual([]);
});
