// The table of a post's logs: the way to its hidden columns, its legend, and a reader's moves.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const LED = 'servers 3\nelect S1';
const LONG = `start 1\n${LED}\n${Array.from({ length: 30 }, (_, i) => `write x = ${i + 2}`).join('\n')}\n> Long.`;

const indexes = (page: Page) => async () => (await page.locator('th.index').allTextContents()).map(Number);
const focused = (page: Page) => () => page.locator('td:focus').getAttribute('data-at');

test('the keyboard reaches every column', { tags: 'quick' }, async () => {
  const page = await openPost(site, LONG, 336);
  await page.locator('td[tabindex="0"]').focus();
  await expect.poll(focused(page)).toBe('1:31:31');
  await page.keyboard.press('Home');
  await expect.poll(focused(page)).toBe('1:1:1');
  for (let i = 0; i < 11; i++) await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowDown');
  await expect.poll(focused(page)).toBe('2:12:12');
  await expect.poll(() => page.locator('td:focus').getByRole('img').getAttribute('aria-label')).toContain('x=12');
  await page.keyboard.press('End');
  await expect.poll(focused(page)).toBe('2:31:31');
});

test('scrolling and the marks at both edges lead to the hidden columns', async () => {
  const page = await openPost(site, LONG, 336);
  const edges = () => page.locator('tbody tr').first().locator('.log-omitted').allTextContents();
  await expect.poll(indexes(page)).toContain(31);
  await expect.poll(edges).toEqual(['‹']);
  await page.locator('.log-scroller').evaluate((node) => node.scrollTo(0, 0));
  await expect.poll(indexes(page)).toContain(1);
  await expect.poll(edges).toEqual(['›']);
  const next = Math.max(...(await indexes(page)())) + 1;
  await page.locator('.log-omitted').first().click();
  await expect.poll(async () => (await indexes(page)())[0]).toBe(next);
  await expect.poll(edges).toEqual(['‹', '›']);
});

test('on a phone, Logs opens the marks that the legend has no room for', async () => {
  const page = await openPost(site, `start 1\n${LED}\nisolate S1\nwrite x = 1\nelect S2\n> Two leaders.`, 336);
  const noop = page.getByText('no-op: a new leader’s empty entry').locator('visible=true');
  await page.getByRole('button', { name: 'Logs' }).waitFor();
  await expect.poll(() => noop.count()).toBe(0);
  await page.getByRole('button', { name: 'Logs' }).click();
  await expect.poll(() => noop.count()).toBe(1);
  await page.keyboard.press('Escape');
  await expect.poll(() => noop.count()).toBe(0);
  await page.locator('.log-more').click();
  await expect.poll(() => noop.count()).toBe(1);
});

test("an overwritten command goes with a reader's next move, and Reset restores the story", async () => {
  const page = await openPost(site, `allow write partition\n${LED}\nwrite x = 1\n> Written.`, 336);
  const struck = () => page.locator('.log-cell .overwritten').allTextContents();
  const widths = () => page.locator('col').evaluateAll((all) => all.map((one) => one.getAttribute('width')));
  async function move(name: string) {
    const before = await page.locator('[part="caption"]').textContent();
    await page.getByRole('button', { name }).click();
    await expect.poll(() => page.locator('[part="caption"]').textContent()).not.toBe(before);
  }
  await expect.poll(indexes(page)).toEqual([1, 2]);
  const ofStory = await widths();
  for (const name of ['Partition', 'Write', 'Heal']) await move(name);
  await expect.poll(struck).toEqual(['x=2']);
  await expect.poll(indexes(page)).toEqual([1, 2, 3, 4]);
  await move('Write');
  await expect.poll(struck).toEqual([]);
  await move('Reset');
  await expect.poll(widths).toEqual(ofStory);
});

test('in a wide font, every text stays inside its cell', async () => {
  const page = await openPost(
    site,
    `start 1\n${LED}\nwrite lilliput = 1111\nwrite i = ${'l'.repeat(200)}\n> Wide.`,
    336,
  );
  await page.addStyleTag({ content: 'raft-playground { --raft-font: monospace; width: 335px }' });
  const outside = () =>
    page.locator('.entry > span').evaluateAll((all) =>
      all.flatMap((text) => {
        const [own, cell] = [text, text.parentElement as Element].map((one) => one.getBoundingClientRect()) as [
          DOMRect,
          DOMRect,
        ];
        return own.left < cell.left + 2 || own.right > cell.right - 2 ? text.textContent : [];
      }),
    );
  await expect.poll(() => page.locator('.entry-text').last().textContent()).toMatch(/…$/);
  await expect.poll(outside).toEqual([]);
  await expect.poll(() => page.locator('.entry').last().getAttribute('aria-label')).toContain('l'.repeat(200));
});
