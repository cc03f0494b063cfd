// What the cells of the logs show in lessons and figures.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';

const site = useSite();
const PHONE = { viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' } as const;

async function openFigure(source: string, attributes: Record<string, string> = {}): Promise<Page> {
  const { page } = await site.visit('host-page.html', PHONE);
  await page.evaluate(
    (all) => {
      const figure = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(all)) figure.setAttribute(name, value);
      document.body.replaceChildren(figure);
    },
    { source, start: '1', show: 'ring logs caption', ...attributes },
  );
  return page;
}

const commandsOf = (page: Page, server: number) =>
  page.locator(`[data-at^="${server}:"] .entry-text`).allTextContents();

/** For each server, where the boxes that are painted in each of its first cells begin and end, from left to right. */
const paintedSpans = (page: Page, indexes: number[]) =>
  page.locator('main > [layout="lesson"] [data-at]').evaluateAll((cells, indexes) => {
    const isPainted = (node: Element) => {
      const { backgroundColor, borderTopColor, borderTopWidth } = getComputedStyle(node);
      const none = 'rgba(0, 0, 0, 0)';
      return backgroundColor !== none || (borderTopWidth !== '0px' && borderTopColor !== none);
    };
    const spanOf = (server: number, index: number) => {
      const cell = cells.find((one) => one.getAttribute('data-at') === `${server}:${index}:${index}`);
      const boxes = [...(cell?.querySelectorAll('*') ?? [])]
        .filter((node) => node.textContent?.trim() && isPainted(node))
        .map((node) => node.getBoundingClientRect());
      return { left: Math.min(...boxes.map(({ left }) => left)), right: Math.max(...boxes.map(({ right }) => right)) };
    };
    return [1, 2, 3, 4, 5].map((server) => indexes.map((index) => spanOf(server, index)));
  }, indexes);

test.each([390, 1366])('at %i px, equal logs line up although some have overwritten entries', async (width) => {
  const { page } = await site.visit('learn/figure-8.html#step=6', { ...PHONE, viewport: { width, height: 664 } });
  const textAt = (at: string) => page.locator(`main > [layout="lesson"] [data-at="${at}"]`).innerText();
  // S1 shows the entry that it lost beside the one that all logs have.
  await expect.poll(async () => (await textAt('1:3:3')).length - (await textAt('5:3:3')).length).toBeGreaterThan(0);

  const logs = await paintedSpans(page, [1, 2, 3]);
  const plain = logs.at(-1) ?? [];
  const offsets = logs.flatMap((log) =>
    log.flatMap(({ left, right }, i) => [left - Number(plain[i]?.left), right - Number(plain[i]?.right)]),
  );
  expect(Math.max(...offsets.map(Math.abs))).toBeLessThanOrEqual(2);
  const gaps = plain.slice(1).map(({ left }, i) => left - Number(plain[i]?.right));
  expect(Math.max(...gaps) - Math.min(...gaps), 'an overwritten entry leaves no hole').toBeLessThanOrEqual(2);
});

test.each([
  ['learn/figure-8.html#step=6', 'main > [layout="lesson"]', '.log-legend'],
  ['#scenario=figure-8&start=6', '#playground', '.legend-list'],
])('in %s, the legend shows "committed" in the colour of a committed entry', async (path, host, legend) => {
  const { page } = await site.visit(path, PHONE);
  const colourOf = (selector: string) =>
    page.locator(`${host} ${selector}`).evaluate((node) => getComputedStyle(node).backgroundColor);
  const ofEntry = await colourOf('[data-at="5:3:3"] .entry.committed');
  await expect.poll(() => colourOf(`${legend} [data-key="committed"] .log-swatch`)).toBe(ofEntry);
});

test.each([
  ['en', '1 term'],
  ['zh', '1 任期'],
])('in %s, the legend of a lesson ends with a key to the bold number', async (lang, text) => {
  const page = await openFigure('servers 3\nelect S1\nwrite x = 1\n> Written.', { layout: 'lesson', lang });
  const key = page.locator('.log-legend .log-key').last();
  await expect.poll(() => key.textContent()).toBe(text);
  const [line, box] = await Promise.all([page.locator('.log-legend').boundingBox(), key.boundingBox()]);
  expect(box?.y, 'it is on the visible line').toBe(line?.y);

  await page.locator('raft-playground').evaluate((figure) => figure.setAttribute('data-untaught', 'term'));
  await expect.poll(() => key.isVisible()).toBe(false);
});

test('on a phone, the key to the term takes the room that a longer key cannot use', async () => {
  const { page } = await site.visit('learn/figure-8.html#step=3', PHONE);
  const keysOnLine = () =>
    page.locator('main > [layout="lesson"] .log-legend').evaluate((line) => {
      const { bottom } = line.getBoundingClientRect();
      const keys = [...line.querySelectorAll<HTMLElement>('.log-key')];
      return keys.filter((key) => key.getBoundingClientRect().top < bottom).map(({ dataset }) => dataset.key);
    });
  await expect.poll(keysOnLine).toEqual(['committed', 'pending', 'commit', 'term']);
});

test('a name with a space stays whole in a configuration entry', async () => {
  const page = await openFigure('servers "Node 1" "Node 2" "Node 3"\nelect "Node 1"\nadd "Node 4"\n> Added.');
  await page.setViewportSize({ width: 1366, height: 660 });
  await expect.poll(() => commandsOf(page, 1)).toContain('learner Node 4');
});

const writes = Array.from({ length: 40 }, (_, i) => `write x = ${i + 1}`);
const LONG_LOGS = ['servers 3', 'elect S1', ...writes.toSpliced(10, 0, 'crash S3'), '> S3 is behind.'].join('\n');

test('a playable figure shows the last commands of long logs, and where a shorter log ends', async () => {
  const page = await openFigure(LONG_LOGS, { allow: 'write' });
  await expect.poll(async () => (await commandsOf(page, 1)).slice(-3)).toEqual(['x=38', 'x=39', 'x=40']);
  await expect.poll(() => page.locator('[data-at^="3:"] .log-note').allTextContents()).toEqual(['← ends at 11']);
});

test.each([
  ['en', '← ends at 11'],
  ['zh', '← 日志止于索引 11'],
])('in %s, a row of a lesson that ends before the window says where', async (lang, note) => {
  const page = await openFigure(LONG_LOGS, { layout: 'lesson', lang });
  await expect.poll(() => page.locator('[data-at^="3:"] .log-note').allTextContents()).toEqual([note]);
  await expect.poll(() => page.locator('.log-note').count()).toBe(1);
});

test('a figure that highlights an old entry shows the commands of its neighbours', async () => {
  const page = await openFigure(LONG_LOGS, { highlight: '#2' });
  const neighbours = ['no-op', 'x=1', 'x=2', 'x=3', 'x=4', 'x=5', 'x=6', 'x=7'];
  await expect.poll(async () => (await commandsOf(page, 1)).slice(0, neighbours.length)).toEqual(neighbours);
  await expect.poll(() => page.locator('.log-note').count()).toBe(0);
});
