// The guide's block for a live cluster, in a post and on the Embed page.

import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { MEMBER } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { clickControl, drawn, position, ready } from '../support/element.js';
import { useSite, type Visit, type VisitOptions } from '../support/harness.js';

const site = useSite();
const GUIDE = readFileSync(new URL('../../../docs/guide/embedding.md', import.meta.url), 'utf8');
const TEXT = /## Embed a live cluster[^`]+```raft\n([^`]+)```/.exec(GUIDE)?.[1] ?? '';
const LONG_TEXT = '<hr size="3000">';
const ADDRESS = 'post.html?page=2#comments';

const block = (id: string): string => `<pre><code class="language-raft">${TEXT}id ${id}</code></pre>`;
const voters = (element: Locator): Promise<number[] | undefined> =>
  element.evaluate(
    ({ cluster }: RaftPlayground, voter) =>
      cluster?.frame().servers.flatMap(({ id, member }) => (member & voter ? id : [])),
    MEMBER.voter,
  );
const setSpeed = (element: Locator, speed: number): Promise<void> =>
  element.evaluate((node, value) => node.setAttribute('speed', String(value)), speed);

async function post(body: string, options: VisitOptions = {}): Promise<Visit> {
  const visit = await site.visit('about:blank', { viewport: { width: 720, height: 900 }, ...options });
  await visit.page.route(`${site.url}post.html*`, (route) =>
    route.fulfill({
      contentType: 'text/html; charset=utf-8',
      headers: { 'content-security-policy': POLICY },
      body: `<!doctype html><html lang="en"><link rel="icon" href="icon.svg"><script type="module" src="raft-playground.js"></script><main>${body}</main>`,
    }),
  );
  await visit.page.goto(site.url + ADDRESS);
  await visit.page.locator('raft-playground').first().waitFor({ state: 'attached' });
  return visit;
}

test('it starts in view, plays on after its election, and waits off the screen', async () => {
  const { page, problems } = await post(LONG_TEXT + block('live') + LONG_TEXT);
  await drawn(page);
  await expect.poll(() => page.locator('#live').evaluate((node: RaftPlayground) => node.cluster)).toBeNull();
  const element = await ready(page, '#live');
  await setSpeed(element, 1);
  await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThan(1_500);

  await page.evaluate(() => scrollTo(0, 0));
  await drawn(page);
  const left = await position(element);
  await drawn(page);
  await drawn(page);
  await expect.poll(() => position(element)).toEqual(left);
  await element.scrollIntoViewIfNeeded();
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(left.step);
  expect(problems).toEqual([]);
});

test('with reduced motion it waits, and says how to start', async () => {
  const { page } = await post(block('live'), { reducedMotion: 'reduce' });
  const element = await ready(page, '#live');
  await element.getByText('Press Play to let the servers elect a leader.').waitFor();
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.playing)).toBe(false);
  await expect.poll(() => position(element)).toMatchObject({ timeMs: 0 });
});

test('after a click on Write, Space pauses and plays, and writes nothing', async () => {
  const { page } = await post(block('live'));
  const element = await ready(page, '#live');
  const state = () => element.evaluate((node: RaftPlayground) => [node.playing, node.cluster?.history().length]);
  await element.locator('[data-do="write"]').click();
  await expect.poll(state).toEqual([true, 1]);
  for (const isPlaying of [false, true]) {
    await page.keyboard.press('Space');
    await expect.poll(state).toEqual([isPlaying, 1]);
  }
});

test.for(['Space', 'Home', 'w'])('once the cluster is off the screen, %s goes to the page', async (key) => {
  const { page } = await post(block('live') + LONG_TEXT);
  const element = await ready(page, '#live');
  await element.locator('[data-do="write"]').click();
  const state = () => element.evaluate(({ playing, cluster }: RaftPlayground) => [playing, cluster?.history().length]);
  await expect.poll(state).toEqual([true, 1]);
  const heard = await page.evaluateHandle(() => {
    const heard: boolean[] = [];
    document.addEventListener('keydown', ({ defaultPrevented }) => heard.push(defaultPrevented));
    scrollTo(0, 1_500);
    return heard;
  });
  await drawn(page);
  await drawn(page);
  await page.keyboard.press(key);
  await expect(heard.jsonValue()).resolves.toEqual([false]);
  if (key !== 'w') await page.waitForFunction(() => scrollY !== 1_500);
  await expect(state()).resolves.toEqual([true, 1]);
});

test('two live clusters affect neither each other nor the address', async () => {
  const { page, problems } = await post(block('first') + block('second'), { reducedMotion: 'reduce' });
  const entries = await page.evaluate(() => history.length);
  const second = await ready(page, '#second');
  const first = await ready(page, '#first');
  const untouched = await position(second);

  await setSpeed(first, 1);
  await first.locator('[data-do="play"]').click();
  await expect.poll(() => first.evaluate(({ cluster }: RaftPlayground) => cluster?.inspect(1).commitIndex)).toBe(1);
  await first.locator('[data-do="write"]').click();
  await clickControl(first, '[data-do="addServer"]');
  await expect.poll(() => voters(first)).toEqual([1, 2, 3, 4, 5, 6]);
  await expect.poll(() => first.locator('[part="title"]').textContent()).toBe('6 servers');
  await first.evaluate((node: RaftPlayground) => node.pause());
  await first.locator('.seek').press('ArrowLeft');
  await second.scrollIntoViewIfNeeded();
  await drawn(page);
  await expect.poll(() => position(second)).toEqual(untouched);

  const paused = await position(first);
  await second.locator('[data-do="play"]').click();
  await expect.poll(async () => (await position(second)).step).toBeGreaterThan(untouched.step);
  await expect.poll(() => position(first)).toEqual(paused);
  await expect.poll(() => voters(second)).toEqual([1, 2, 3, 4, 5]);
  expect(page.url()).toBe(site.url + ADDRESS);
  await expect.poll(() => page.evaluate(() => history.length)).toBe(entries);
  expect(problems).toEqual([]);
});

test('the Embed page previews it, gives its code, and says why no file can hold it', async () => {
  const { page, problems } = await site.visit(`embed-builder.html#${new URLSearchParams({ script: TEXT })}`);
  await page.locator('raft-playground:not(.loading) [data-do="write"]').waitFor();
  await page.getByText('One HTML file cannot hold a live cluster').first().waitFor();
  await page.getByRole('button', { name: 'Download as one HTML file', disabled: true }).first().waitFor();
  await page.getByRole('radio', { name: 'Code', exact: true }).check();
  await page.getByRole('radio', { name: 'Markdown', exact: true }).check();
  await expect.poll(() => page.getByRole('textbox', { name: 'Code', exact: true }).inputValue()).toContain(TEXT.trim());
  expect(problems).toEqual([]);
});
