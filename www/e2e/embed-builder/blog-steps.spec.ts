// The steps for the author's blog, which the Embed page shows after a download. www/consumers/blogs.spec.ts follows them in real generators.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { BLOGS } from '../../app/embed-builder/html-file/blogs.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

const site = useSite();
const blog = useBlog();
const otherHost = useBlog();

const PHONE = { width: 390, height: 664 };
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };

/** The manual prints the iframe once, and its steps link to it. The dialog has the code in the step itself. */
const LINKED_STEPS: Record<string, unknown> = {
  'Paste the iframe.': expect.stringMatching(/^Paste this into the (post|page)/),
  '粘贴 iframe 代码。': expect.stringMatching(/^把这段代码粘贴到(文章|页面)中/),
};

const builder = (id: string) =>
  `embed-builder.html#${new URLSearchParams({ script: `id ${id}\nstart 1\nrest 1\nelect S1\n> Elected.` })}`;
const downloadButton = (page: Page) => page.getByRole('button', { name: /^(Download as one|下载为单个)/ });
const choice = (page: Page, name: string) => page.getByRole('radio', { name, exact: true });
const address = (page: Page) => page.getByRole('textbox', { name: /full address$/ });
const code = (page: Page) => page.getByRole('textbox', { name: 'Paste this' });

async function expectToPlay(url: string): Promise<void> {
  const { page } = await site.visit(url);
  await page.frameLocator('iframe').locator('[part="caption"]', { hasText: 'Elected.' }).waitFor();
}

test('the author gets the steps of their blog, which is remembered', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit(builder('vote'), CLIPBOARD);
  await saved(downloadButton(page));
  await choice(page, 'Hexo').check();
  await address(page).fill('notes');
  await page.getByText('Put the file into source/raft/.').waitFor();
  await expect.poll(() => page.getByRole('textbox', { name: 'skip_render' }).inputValue()).toContain('raft/*.html');
  await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).last().click();
  await page.getByText('Copied.').waitFor();
  await expect(page.evaluate(() => navigator.clipboard.readText())).resolves.toContain('src="/notes/raft/vote.html"');

  await page.goto(site.url + builder('next'));
  await page.reload();
  await saved(downloadButton(page));
  await expect.poll(() => choice(page, 'Hexo').isChecked()).toBe(true);
  await expect.poll(() => code(page).inputValue()).toContain('src="/notes/raft/next.html"');
  expect(problems).toEqual([]);
});

test('the figure plays in plain HTML, and from another host', async () => {
  const { page } = await site.visit(builder('vote'));
  await page.evaluate(() => localStorage.setItem('raft-playground-embed-blog', '{"blog":"constructor"}'));
  const html = String((await saved(downloadButton(page))).bytes);
  await expectToPlay(blog.publish(await code(page).inputValue(), { 'raft/vote.html': html }));

  await choice(page, 'Hosted elsewhere').check();
  await page.getByText('Ghost serves it as plain text').waitFor();
  await expect.poll(() => page.getByRole('dialog').getByRole('button', { name: 'Copy' }).isDisabled()).toBe(true);
  for (const [typed, message] of [
    ['/blog/', 'The address needs its host.'],
    ['javascript:alert(1)', 'This is not a web address'],
    ['http://example.org/', 'cannot show a frame from http://'],
    ['example.org/a', 'from https://example.org/a/vote.html. If example.org is a folder'],
    [otherHost.publish('', { 'vote.html': html }).replace('post', 'vote'), 'This address is on your computer'],
  ] as const) {
    await address(page).fill(typed);
    await page.getByRole('status').filter({ hasText: message }).waitFor();
  }
  await expectToPlay(blog.publish(await code(page).inputValue()));
});

test('without a clipboard or storage, the steps work and Copy selects the code', async () => {
  const { page } = await site.visit(builder('vote'));
  await page.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await saved(downloadButton(page));
  await choice(page, 'Astro').check();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).click();
  await page.getByText('The clipboard is not available.').waitFor();
  await expect
    .poll(() => code(page).evaluate((it: HTMLTextAreaElement) => it.value.slice(it.selectionStart, it.selectionEnd)))
    .toMatch(/^<iframe src="\/raft\/vote.html".*<\/iframe>$/);
});

test.for(['en', 'zh'] as const)('on a phone, the steps in %s fit the width and match the manual', async (language) => {
  const { page } = await site.visit(builder('vote'), { viewport: PHONE, locale: language });
  const { page: manual } = await site.visit(`docs/blogs${language === 'zh' ? '.zh' : ''}.html`);
  await saved(downloadButton(page));
  const dialog = page.getByRole('dialog');
  for (const { name } of Object.values(BLOGS)) {
    await choice(page, name[language]).check();
    await expect.poll(() => dialog.evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
    const inManual = await manual
      .locator(`xpath=//h2[.="${name[language]}"]/following-sibling::ol[1]/li/p`)
      .allInnerTexts();
    const steps = inManual.map((step) => LINKED_STEPS[step] ?? step);
    await expect.poll(() => dialog.locator('li:not(:has(label)), li > label').allInnerTexts()).toEqual(steps);
  }
  await expect.poll(() => faults(page)).toEqual([]);
});

test("on a phone, the download bar leaves the preview's caption and controls visible", async () => {
  const { page } = await site.visit('#servers=5&seed=1&preset=paper', { viewport: PHONE, reducedMotion: 'reduce' });
  const sandbox = await ready(page);
  await sandbox.evaluate((node: RaftPlayground) => node.step(30));
  await sandbox.getByRole('button', { name: 'Write', exact: true }).click();
  await sandbox.evaluate((node: RaftPlayground) => node.step(30));
  await sandbox.getByRole('button', { name: 'Share', exact: true }).click();
  await sandbox.getByRole('link', { name: 'Put this run in a post' }).click();
  const figure = page.locator('.preview-box raft-playground:not(.loading)');
  await figure.locator('[part="caption"]').waitFor();
  const gap = async () => {
    const [bar, shown] = [await downloadButton(page).boundingBox(), await figure.boundingBox()];
    return bar && shown && bar.y - (shown.y + shown.height);
  };
  await expect.poll(gap).toBeGreaterThan(0);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
  // The code does not get the height to which the preview has shrunk.
  const code = () => page.locator('#code').inputValue();
  const heightInCode = async () => Number(/<raft-playground [^>]*height="(\d+)"/.exec(await code())?.[1]);
  await expect.poll(heightInCode).toBeGreaterThan(Number(await figure.getAttribute('height')));
  await page.getByRole('radio', { name: 'Ring' }).check();
  await expect.poll(code).toMatch(/<raft-playground (?![^>]*height=)/);
  await expect.poll(gap).toBeGreaterThan(0);

  await page.setViewportSize({ width: 390, height: 1000 });
  await expect.poll(() => figure.getAttribute('height')).toBeNull();
});
