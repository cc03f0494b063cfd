// What a reader can do within the view `rows`.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const WRITES = Array.from({ length: 9 }, (_, i) => `write job:${i + 2} = queued`).join('\n');
const LONG_LOG = `show rows caption\nrest 1\nservers 3\nelect S1\n${WRITES}\n> Ten entries.`;
const PLAYABLE = 'show rows caption\nallow all\nelect S1\nwrite balance = 100\n> Try it.';

const texts = (page: Page) => page.locator('.rows-view text').allTextContents();
const detail = (page: Page) => page.locator('.rows-detail').textContent();
const button = (page: Page, name: RegExp) => page.getByRole('button', { name });

test('a folded entry opens by a click and by the keyboard', { tags: 'quick' }, async () => {
  const page = await openPost(site, LONG_LOG, 336);
  await page.locator('.rows-view text', { hasText: '…' }).first().click({ force: true });
  await page.mouse.move(0, 0);
  await expect.poll(() => detail(page)).toMatch(/S1, index (\d): term 1, job:\1=queued/);
  for (const key of ['Home', 'ArrowRight', 'ArrowDown']) await page.keyboard.press(key);
  await expect.poll(() => detail(page)).toContain('S2, index 2: term 1, job:2=queued, committed');
  await expect.poll(() => texts(page)).toContain('job:2 =');
  await page.keyboard.press('Escape');
  await expect.poll(() => texts(page)).not.toContain('job:2 =');
  await expect.poll(() => page.locator('.rows-view').ariaSnapshot()).toMatch(/S2, Follower, term 1.*job:2=queued/);
});

test('a finger on the first entry opens it, and does not crash its server', { tags: 'chromium' }, async () => {
  const page = await openPost(site, `allow crash\n${LONG_LOG}`, 336);
  const { x = 0, y = 0, height = 0 } = (await page.locator('.row-entries').first().boundingBox()) ?? {};
  const session = await page.context().newCDPSession(page);
  const touchPoints = [{ x: x + 6, y: y + height / 2 + 8, radiusX: 15, radiusY: 15 }];
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(() => detail(page)).toContain('S1, index');
  await expect.poll(() => texts(page)).toContain('Leader');
});

test('the published colours, font and part reach the rows', async () => {
  const page = await openPost(site, LONG_LOG, 680);
  await page.addStyleTag({
    content: 'raft-playground { --raft-leader: rgb(1, 2, 3); --raft-font: serif } ::part(node) { opacity: 0.5 }',
  });
  const style = (selector: string, name: string) =>
    page
      .locator(`.rows-view ${selector}`)
      .first()
      .evaluate((node, property) => getComputedStyle(node).getPropertyValue(property), name);
  await expect.poll(() => style('.shape path', 'fill')).toBe('rgb(1, 2, 3)');
  await expect.poll(() => style('text', 'font-family')).toBe('serif');
  await expect.poll(() => style('[data-server]', 'opacity')).toBe('0.5');
});

test('rows glide only if the reader accepts motion', async () => {
  const page = await openPost(site, LONG_LOG, 680);
  const glides = () =>
    page
      .locator('.server-row')
      .first()
      .evaluate((node) => Number.parseFloat(getComputedStyle(node).transitionDuration) > 0.1);
  await expect.poll(glides).toBe(false);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.locator('raft-playground').evaluate((node: RaftPlayground) => node.play());
  await expect.poll(glides).toBe(true);
});

test.for([680, 360])('after many moves at %i px, all rows are in view, and Reset restores them', async (width) => {
  const page = await openPost(site, PLAYABLE, width);
  await expect.poll(() => texts(page)).toContain('Leader');
  const [opening, place] = [await texts(page), await button(page, /^Write/).boundingBox()];
  const overflow = () => page.locator('.rows-view').evaluate((node) => node.scrollHeight - node.clientHeight);
  for (let i = 0; i < 50; i++) await button(page, /^Write/).click();
  await expect.poll(() => texts(page)).toContain('put balance = 150');
  for (let i = 0; i < 3; i++)
    for (const name of [/^Partition/, /^Write/, /^Read/, /^Heal/]) {
      await button(page, name).click();
      await expect.poll(overflow).toBe(0);
    }
  for (const id of [1, 2, 3, 4, 5]) await button(page, new RegExp(`^Crash: S${id}`)).press('Enter');
  await expect.poll(() => button(page, /^Restart: S/).count()).toBe(5);
  await expect.poll(() => button(page, /^Write/).boundingBox()).toEqual(place);
  await button(page, /^Reset/).click();
  await expect.poll(() => texts(page)).toEqual(opening);
});
