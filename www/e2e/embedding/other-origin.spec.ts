// The element in somebody else's page: another origin, none of the site's styles, and some of its own.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openExports, openPanel, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

async function embed() {
  const server = createServer((_, response) =>
    response.setHeader('Content-Type', 'text/html; charset=utf-8').end(`<!doctype html>
      <script type="module" src="${site.url}raft-playground.js"></script>
      <raft-playground servers="5" seed="11" controls></raft-playground>`),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `http://localhost:${(server.address() as AddressInfo).port}/`;
  const { page, problems } = await site.visit(address, { alone: true, reducedMotion: 'reduce' });
  const element = await ready(page);
  await element.evaluate((node: Element) => {
    node.cluster?.advance(3_000);
    node.refresh();
  });
  return { page, problems, element };
}

test('it is as light or dark as the page around it, unless it has a theme', async () => {
  const light = 'rgb(255, 255, 255)';
  const dark = 'rgb(26, 29, 35)';
  const { page, element } = await embed();
  const paper = () => element.locator('.side').evaluate((node) => getComputedStyle(node).backgroundColor);
  await expect.poll(paper).toBe(light);
  await page.addStyleTag({ content: 'body { color-scheme: dark }' });
  await expect.poll(paper).toBe(dark);
  await element.evaluate((node) => node.setAttribute('theme', 'light'));
  await expect.poll(paper).toBe(light);
});

test('how the page sets its own text moves no word of it', async () => {
  const { element } = await embed();
  const [before, after] = await element.locator('.playground').evaluate((playground) => {
    const places = () =>
      [...playground.querySelectorAll('h2, p, dt, dd, text')].map((words) => {
        const range = new Range();
        range.selectNodeContents(words);
        const { x, y, width } = range.getBoundingClientRect();
        return `${words.textContent?.trim()} ${x} ${y} ${width}`;
      });
    const plain = places();
    document.body.style.cssText = `font: italic bold 22px/2 serif; text-align: center; text-indent: 2em; text-transform: uppercase;
      letter-spacing: 2px; word-spacing: 4px; word-break: break-all; white-space: pre-wrap`;
    return [plain, places()];
  });
  expect(before?.length).toBeGreaterThan(10);
  expect(after).toEqual(before);
});

test('what workers do on the site is done without them', async () => {
  const { element, problems } = await embed();
  await openPanel(element, 'metrics');
  await element.locator('.plot').first().waitFor();
  await openPanel(element, 'chaos');
  await element.locator('.panel.chaos [name="count"]').fill('1');
  await element.locator('[data-do="start-chaos"]').click();
  await element.locator('.panel.chaos .lab-verdict').waitFor();
  await openExports(element);
  const { bytes } = await saved(element.locator('.share-sheet [data-figure="diagram.png"]'));
  expect(bytes.toString('latin1', 1, 4)).toBe('PNG');
  expect(problems.filter((problem) => problem.startsWith('exception'))).toEqual([]);
});
