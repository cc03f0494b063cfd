// embed.html: the options in its address, and its height in an iframe.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { position, ready } from '../support/element.js';
import { exceptForeign, useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const blog = useBlog();

const SCRIPT = new URLSearchParams({ script: 'servers 3\nelect S1\n> Elected.\nwrite x = 1\n> Written & done.' });

const views = (figure: Locator) =>
  figure.locator('.view').evaluateAll((nodes) => nodes.map((node) => (node as HTMLElement).dataset.view));

async function framed(page: Page): Promise<Locator> {
  const figure = page.frameLocator('iframe').locator('raft-playground');
  await figure.locator('[part~="node"]').first().waitFor();
  return figure;
}

test('options come from the query and the hash, and a new hash shows a new figure', async () => {
  const { page, problems } = await site.visit(`embed.html?show=logs+caption&start=1&theme=dark#${SCRIPT}&start=2`);
  const figure = await ready(page);
  await figure.locator('[part~="caption"]').getByText('Written & done.').waitFor();
  await expect.poll(() => views(figure)).toEqual(['logs']);
  await expect.poll(() => figure.evaluate((node) => getComputedStyle(node).colorScheme)).toBe('dark');
  await expect.poll(() => faults(page)).toEqual([]);
  await page.evaluate((hash) => location.assign(hash), `#${SCRIPT}&show=ring&lang=zh&loop=false`);
  await expect.poll(() => views(figure)).toEqual(['ring']);
  await expect
    .poll(async () => [await figure.getAttribute('lang'), await figure.getAttribute('loop')])
    .toEqual(['zh', null]);
  expect(problems).toEqual([]);
});

test('a link from the Sandbox opens at its moment, with options after it', async () => {
  const sandbox = await site.visit('#servers=3&seed=5', { reducedMotion: 'reduce' });
  const [link, hash] = await (await ready(sandbox.page)).evaluate(
    async ({ cluster }: HTMLElementTagNameMap['raft-playground']) => {
      cluster?.runUntil({ type: 'leader' });
      return [await cluster?.link(), cluster?.stateHash()];
    },
  );
  const { page, problems } = await site.visit(`embed.html${link}&select=S1&show=logs`);
  const figure = await ready(page);
  await expect.poll(() => views(figure)).toEqual(['logs']);
  await expect.poll(async () => (await position(figure)).hash).toBe(hash);
  await expect.poll(() => page.locator('#problems').textContent()).toBe('');
  expect(problems).toEqual([]);
});

test('an unknown option is named as text with the nearest one, and the figure still runs', async () => {
  const { page } = await site.visit('embed.html?servers=3&shwo=logs&autoplya&fbclid=Ab1#<b>x</b>&home=/elsewhere');
  const figure = await ready(page);
  const lines = (await page.locator('#problems').textContent())?.split('\n');
  expect(lines).toEqual([
    'there is no option "shwo"; did you mean "show"?',
    'there is no option "autoplya"; did you mean "autoplay"?',
    expect.stringContaining('there is no option "<b>x</b>"; the options are scenario, '),
    expect.stringContaining('there is no option "home"'),
  ]);
  await expect.poll(() => figure.locator('[data-do="open"]').getAttribute('href')).toContain(`${site.url}#v1:`);
});

test('with embed-resize.js, a frame follows the height of its figure', { tags: 'quick' }, async () => {
  const url = blog.publish(
    `<iframe src="${site.url}embed.html#${SCRIPT}" width="100%" height="100"></iframe>
    <script async src="${site.url}embed-resize.js"></script>`,
  );
  const { page, problems } = await site.visit(url);
  const figure = await framed(page);
  const fitted = () =>
    figure.evaluate(
      (node) => !node.hasAttribute('height') && Math.abs(node.clientHeight - innerHeight) <= 1 && innerHeight,
    );
  await expect.poll(fitted).toBeGreaterThan(300);
  const wide = Number(await fitted());
  await page.setViewportSize({ width: 360, height: 800 });
  await expect.poll(fitted).toBeGreaterThan(wide);
  await page.setViewportSize({ width: 1000, height: 800 });
  await expect.poll(fitted).toBe(wide);
  expect(exceptForeign(problems)).toEqual([]);
});

test('embed-resize.js may load late, and ignores messages from other windows', async () => {
  const { page } = await site.visit(
    blog.publish(`<iframe src="${site.url}embed.html#${SCRIPT}" width="680"></iframe>`),
  );
  await framed(page);
  await page.addScriptTag({ url: `${site.url}embed-resize.js` });
  const height = () => page.locator('iframe').evaluate((node) => node.clientHeight);
  await expect.poll(height).toBeGreaterThan(300);
  const before = await height();
  await page.evaluate(() =>
    dispatchEvent(new MessageEvent('message', { source: window, data: { type: 'raft-playground:resize', height: 9 } })),
  );
  await expect.poll(height).toBe(before);
});

for (const [options, width, height] of [
  ['', 680, 580],
  ['controls=full', 680, 580],
  ['show=ring+logs+diagram+history+caption', 680, 580],
  ['', 340, 480],
] as const) {
  test(`a fixed frame of ${width} x ${height} shows all servers with "${options}"`, async () => {
    const frame = `<iframe src="${site.url}embed.html?servers=5&${options}" width="${width}" height="${height}"></iframe>`;
    const { page } = await site.visit(blog.publish(frame));
    const figure = await framed(page);
    const visible = (nodes: Element[]) =>
      nodes.map((node) => node.getBoundingClientRect()).filter((box) => box.height > 10 && box.bottom <= innerHeight)
        .length;
    await expect.poll(() => figure.locator('[part~="node"]').evaluateAll(visible)).toBe(5);
    await expect.poll(() => figure.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
  });
}

test('without JavaScript, the page says what it needs', async () => {
  const { page } = await site.visit('embed.html', { javaScriptEnabled: false, returning: false });
  await expect.poll(() => page.locator('noscript p').first().isVisible()).toBe(true);
});
