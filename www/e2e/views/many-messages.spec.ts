// Hundreds of messages in flight: each of them can still be used.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openExports, ready } from '../support/element.js';
import { type Site, useSite } from '../support/harness.js';
import { tap } from '../support/pointing.js';
import { saved } from '../support/saving.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

/**
 * So long a way and so many heartbeats that some three hundred messages are in flight. At the lowest speed, a message moves less than a
 * pixel in a second, so it is still there when a test has aimed at it.
 */
const CLUSTER = {
  servers: 9,
  seed: 1,
  options: { electionTimeoutMs: [40_000, 60_000], heartbeatMs: 200 },
  network: { latencyMs: [3_700, 3_900] },
};

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** Opens the crowd, which plays so slowly that nothing runs away. */
async function open(options: Parameters<Site['visit']>[1] = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=3', options));
  element = await ready(page);
  await element.evaluate(async (node: Playground, cluster) => {
    const words = { en: 'Crowd', zh: 'Crowd' };
    const opened = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
    node.load({ version: 1, id: 'crowd', title: words, question: words, cluster, script: [] });
    await opened;
    node.cluster?.act({ type: 'timeout', server: 1 });
    node.cluster?.runUntil({ type: 'leader' });
    node.cluster?.advance(20_000);
    node.setAttribute('speed', '0.01');
    node.refresh();
  }, CLUSTER);
}

async function play(): Promise<void> {
  await element.evaluate((node: Playground) => node.play());
  await expect.poll(() => element.locator('[data-message]').count()).toBeGreaterThan(200);
}

/** The middle of a heartbeat from S1 to S5. There are gaps between them. */
function onMessage(): Promise<{ x: number; y: number }> {
  return element.locator('[data-message][aria-label*="server 1 to 5"]').evaluateAll((marks) => {
    const { x, y, width, height } = (marks[marks.length >> 1] as Element).getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });
}

test('a click on a message pauses the run until its menu closes', async () => {
  await open();
  await play();
  const playing = () => element.evaluate((node: Playground) => node.playing);
  const { x, y } = await onMessage();
  await page.mouse.click(x, y);
  const id = await element.locator('[data-message].selected').getAttribute('data-message');
  await expect.poll(playing).toBe(false);
  await element.locator('[data-item="drop"]').click();
  await expect.poll(() => element.locator(`[data-message="${id}"]`).count()).toBe(0);
  await expect.poll(playing).toBe(true);
  expect(problems).toEqual([]);
});

test.each(['mouse', 'finger'])('a message that flies on from under a %s is still the one chosen', async (pointer) => {
  await open({ hasTouch: pointer === 'finger' });
  await expect.poll(() => element.locator('[data-message]').count()).toBeGreaterThan(200);
  // Only the press moves the messages.
  await element.evaluate((node: Playground) => node.pause());
  const ring = element.locator('.ring-view');
  const pressed = await ring.evaluateHandle((root) => {
    const found: { id?: string | undefined } = {};
    const node = (root.getRootNode() as ShadowRoot).host as Playground;
    root.addEventListener('pointerdown', ({ target }) => {
      found.id = (target as Element).closest<SVGElement>('[data-message]')?.dataset.message;
      node.cluster?.advance(500);
      node.refresh();
    });
    return found;
  });
  const { x, y } = await onMessage();
  const box = await ring.boundingBox();
  // The delay lets the page draw the new positions between press and release.
  if (pointer === 'mouse') await page.mouse.click(x, y, { delay: 200 });
  else await tap(ring, { x: x - (box?.x ?? 0), y: y - (box?.y ?? 0) });
  const { id } = await pressed.jsonValue();
  expect(id, 'the message that was pressed').toBeDefined();
  await expect.poll(() => element.locator(`[data-message="${id}"].selected`).count()).toBe(1);
  expect(problems).toEqual([]);
});

test('a message that flies is reached and chosen with the keyboard', async () => {
  await open();
  await play();
  // The last message before the links is the youngest, which has a long way to go.
  await element.locator('[data-link="1 2"]').focus();
  await page.keyboard.press('ArrowUp');
  const focused = element.locator('[data-message]:focus');
  await expect.poll(() => focused.locator('.shape').isVisible()).toBe(true);
  await expect.poll(() => focused.getAttribute('aria-label')).toMatch(/from server \d to \d/);
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('[data-message].selected').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('a figure that is saved while they fly has them all', async () => {
  await open();
  await play();
  await openExports(element);
  const { bytes } = await saved(element.locator('.share-sheet [data-figure="ring.svg"]'));
  expect(bytes.toString().match(/<path /g)?.length).toBeGreaterThan(400);
  expect(problems).toEqual([]);
});

test('with reduced motion messages stand still', async () => {
  await open({ reducedMotion: 'reduce' });
  const mark = element.locator(
    `[data-message="${await element.locator('[data-message]').last().getAttribute('data-message')}"]`,
  );
  const before = await mark.boundingBox();
  await element.evaluate((node: Playground) => {
    node.cluster?.advance(1_000);
    node.refresh();
  });
  await expect.poll(() => mark.boundingBox()).toEqual(before);
});

test('servers that are picked in quick succession are all picked, and Heal keeps the focus as it becomes Partition', async () => {
  await open({ reducedMotion: 'reduce' });
  await expect.poll(() => element.locator('[data-message]').count()).toBeGreaterThan(200);
  await element.locator('[data-server="1"]').press('p');
  await element.locator('.ring.picking').waitFor();
  await element.locator('[data-server]').evaluateAll((servers) => {
    for (const server of servers.slice(1, 4)) server.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(3 * 6);
  await element.getByRole('button', { name: 'Heal', exact: true }).press('Enter');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(0);
  await expect
    .poll(() => element.getByRole('button', { name: 'Partition', exact: true }).and(page.locator(':focus')).count())
    .toBe(1);
});
