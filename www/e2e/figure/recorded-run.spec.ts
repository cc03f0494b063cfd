// A recorded run in the page: from a file, from `src` and from `load()`.

import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../src/engine.js';
import { record } from '../../src/scenario/recorded/record.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { keeps } from '../support/kept.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const MARKUP = '<img src=x>';
const site = useSite();
/** S1 is elected, a client writes, and S3 crashes. */
let text: string;
let headStep: number;

beforeAll(async () => {
  const title = { en: `Title ${MARKUP}` };
  using cluster = await Cluster.fromScenario({
    version: 2,
    id: 'a',
    title,
    cluster: { servers: 3, seed: 1 },
    script: [],
  });
  cluster.act({ type: 'timeout', server: 1 });
  cluster.advance(140);
  cluster.client(MARKUP).put('x', MARKUP);
  cluster.advance(150);
  cluster.crash(3);
  text = record(cluster);
  headStep = cluster.frame().header.step;
});

function drop(element: Locator, text: string): Promise<void> {
  return element.evaluate((node: Element, text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'run.json'));
    const event = new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer });
    node.shadowRoot?.querySelector('.playground')?.dispatchEvent(event);
  }, text);
}

const server = (element: Locator, id: number) => element.locator(`.ring-slot [data-server="${id}"]`);
const label = (element: Locator, id: number) => server(element, id).getAttribute('aria-label');
const notice = (element: Locator) => element.locator('.notice').textContent();

test('a dropped recorded run shows its servers, logs, events, causes and diagram', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce' });
  const element = await ready(page);
  await drop(element, text);
  await expect.poll(() => element.locator('[part="title"]').textContent()).toBe(`Title ${MARKUP}`);
  await element.evaluate((node: Element, step) => node.seek(step), headStep);
  await expect.poll(() => label(element, 1)).toMatch(/leader, term 1/i);
  await expect.poll(() => element.locator('.log-stage').textContent()).toContain('no-op');

  await server(element, 1).focus();
  await page.keyboard.press('1');
  await expect.poll(() => element.locator('.inspector [data-kept="memory"]').textContent()).toContain(`x = ${MARKUP}`);
  await expect.poll(() => element.locator('[data-act]:visible').count()).toBe(0);
  await element.locator('.inspector [data-do="askWhy"]').click();
  const causes = () => element.locator('.cause .what').allTextContents();
  await expect.poll(async () => (await causes()).at(-1)).toBe('S1 wins the election: it leads term 1');
  await expect.poll(causes).toContainEqual(expect.stringMatching(/^S[23] receives RequestVote S1/));
  await expect.poll(() => element.locator('.rows.events .what').allTextContents()).toContain('S3 is down');

  await openPanel(element, 'diagram');
  await element.locator('.diagram-stage').press('ArrowLeft');
  await expect.poll(() => element.locator('.chosen-event b').textContent()).toMatch(/S3/);
  await expect.poll(() => element.locator('img').count()).toBe(0);
  expect(problems).toEqual([]);
});

test.each([
  ['en', 'cut short', 'has version 9'],
  ['zh', '可能已被截断', '版本是 9'],
])('a bad one is refused in %s, and the run is kept', async (lang, cutShort, version) => {
  const { page } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce' });
  const element = await ready(page);
  await element.evaluate((node: Element, lang) => {
    node.lang = lang;
    node.cluster?.advance(400);
  }, lang);
  const before = await position(element);
  await element.locator(`[part="playground"][lang^="${lang}"]`).waitFor();
  await drop(element, text.slice(0, -100));
  await expect.poll(() => notice(element)).toContain(cutShort);
  const later = text.replace('"version":1', '"version":9');
  await expect(element.evaluate((node: Element, text) => node.load(text), later)).resolves.toBe(false);
  await expect.poll(() => notice(element)).toContain(version);
  await expect.poll(() => position(element)).toEqual(before);
});

test('one that was loaded is there again after a reload', async () => {
  const { page, problems } = await site.visit('#servers=5&seed=11');
  const element = await ready(page);
  await keeps(page);
  // The reload may come before the timed write, and Chromium loses most writes of a file that start at `pagehide`.
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value) {
      if (window.event?.type !== 'beforeunload') throw new DOMException('lost', 'AbortError');
      return put.call(this, value);
    };
  });
  await drop(element, text);
  const title = () => element.locator('[part="title"]').textContent();
  await expect.poll(title).toBe(`Title ${MARKUP}`);
  await page.reload();
  await expect.poll(title).toBe(`Title ${MARKUP}`);
  expect(problems).toEqual([]);
});

test('a figure plays the example of the manual from `src` to its end, and then one from `load()`', async () => {
  const manual = readFileSync(new URL('../../../docs/reference/recorded-runs.md', import.meta.url), 'utf8');
  const { page, problems } = await site.visit('host-page.html');
  await page.route('**/run.json', (route) => route.fulfill({ body: /```json\n(.*?)```/s.exec(manual)?.[1] ?? '' }));
  await page.evaluate(() => {
    const figure = document.createElement('raft-playground');
    for (const [name, value] of Object.entries({ src: 'run.json', show: 'ring logs', speed: '1', autoplay: '' }))
      figure.setAttribute(name, value);
    document.body.replaceChildren(figure);
  });
  const element = page.locator('raft-playground');
  await expect.poll(() => label(element, 1)).toMatch(/leader, term 1/i);
  await expect.poll(() => element.evaluate((node: Element) => [node.playing, node.cluster])).toEqual([false, null]);
  await expect(element.evaluate((node: Element, text) => node.load(JSON.parse(text)), text)).resolves.toBe(true);
  await server(element, 3).waitFor();
  expect(problems).toEqual([]);
});
