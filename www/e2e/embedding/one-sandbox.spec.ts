// The same presses do the same on the site and in a post.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const OPTIONS = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;

async function openPost(attributes: string): Promise<Locator> {
  const { page } = await site.visit('about:blank', OPTIONS);
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <raft-playground controls="full" ${attributes} style="width: 680px"></raft-playground>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  return ready(page);
}

const advance = (element: Locator, ms: number): Promise<void> =>
  element.evaluate((node: RaftPlayground, time) => void node.cluster?.advance(time), ms);

const sentenceOf = (element: Locator): Promise<string> =>
  element.evaluate((node: RaftPlayground) => {
    node.refresh();
    const text = node.shadowRoot?.querySelector('.sentence')?.textContent ?? '';
    // Only the site is known to serve the debug engine.
    return text.replace('Debug this', '').replace(/\s+/g, ' ').trim();
  });

const actionsOf = (element: Locator): Promise<unknown> =>
  element.evaluate(({ cluster }: RaftPlayground) =>
    cluster?.markers().flatMap(({ event, step, data }) => (event === 'acted' ? { step, data } : [])),
  );

/** A button, what the sentence then says, and the time that passes before the next press. */
const PRESSES: [name: RegExp, says: RegExp, waitMs: number][] = [
  [/^Write$/, /x = 1/, 200],
  [/^Partition$/, /^You/, 1_500],
  [/^Write to S\d$/, /x = 2/, 0],
  [/^Write to S\d$/, /x = 3/, 200],
  [/^Heal$/, /^You/, 500],
  [/^Snapshot$/, /snapshot/, 100],
  [/^Add server$/, /S6/, 0],
  [/^Step$/, /^Step \d+/, 0],
];

test('a post records the same actions as the site, and says the same sentences', { tags: 'quick' }, async () => {
  const onSite = await ready((await site.visit('#servers=5&seed=1&preset=paper', OPTIONS)).page);
  const inPost = await openPost('servers="5" seed="1" preset="paper"');
  const both = [onSite, inPost];
  for (const element of both) await advance(element, 500);
  for (const [name, says, waitMs] of PRESSES) {
    for (const element of both) {
      await element.getByRole('button', { name }).click();
      await expect.poll(() => sentenceOf(element), { message: String(name) }).toMatch(says);
    }
    for (const ms of [0, waitMs]) {
      if (ms > 0) for (const element of both) await advance(element, ms);
      await expect.poll(async () => new Set(await Promise.all(both.map(sentenceOf))).size).toBe(1);
    }
  }
  await expect(actionsOf(inPost)).resolves.toEqual(await actionsOf(onSite));
  await expect(position(inPost)).resolves.toEqual(await position(onSite));
  await inPost.getByRole('button', { name: 'Next change' }).waitFor();
});

test('the key J reaches the page around a Sandbox', async () => {
  const element = await openPost('');
  const page = element.page();
  const keys = await page.evaluateHandle(() => {
    const heard: string[] = [];
    document.addEventListener('keydown', ({ key, defaultPrevented }) => defaultPrevented || heard.push(key));
    return heard;
  });
  await element.getByRole('button', { name: 'Next change' }).focus();
  await page.keyboard.press('j');
  await expect.poll(() => keys.jsonValue()).toEqual(['j']);
  await expect(position(element)).resolves.toMatchObject({ step: 0 });
});
