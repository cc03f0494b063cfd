// The full element and <raft-contrast> at the sizes that other people's pages give them.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { isInView } from '../support/element.js';
import { exceptForeign, useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const blog = useBlog();
const ATTRIBUTES = {
  'raft-playground': 'controls="full" scenario="split-brain" start="3"',
  'raft-contrast': 'scenario="read-write-quorums" start="3"',
};

async function open(tag: keyof typeof ATTRIBUTES, width: number, height: number, css = ''): Promise<Locator> {
  const url = blog.publish(`<style>body { max-width: none !important; margin: 0 } ${css}</style>
    <script type="module" src="${site.url}${tag}.js"></script><${tag} ${ATTRIBUTES[tag]}></${tag}>`);
  const { page } = await site.visit(url, { viewport: { width, height }, reducedMotion: 'reduce' });
  await page.locator('[part="caption"]').waitFor();
  return page.locator(tag);
}

const boxOf = (part: Locator) => part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);

test('the header grows with the text of the title', async () => {
  const element = await open('raft-playground', 1000, 660, '::part(title) { font-size: 26px }');
  const title = await boxOf(element.getByRole('heading', { name: /Split brain/ }));
  const controls = await boxOf(element.locator('.scenario-tools'));
  const stage = await boxOf(element.locator('.ring-slot'));
  expect(title.height).toBeGreaterThan(2 * 26);
  expect(controls.top).toBeGreaterThanOrEqual(title.bottom);
  expect(stage.top).toBeGreaterThan(controls.top + controls.height / 2);
});

test.each([680, 1000, 1366])('at %i px a contrast shows its history, message names and drawing', async (width) => {
  const element = await open('raft-contrast', width, 720);
  await expect.poll(() => element.locator('.name-tag').allTextContents()).toEqual(['Fetched 2']);
  for (const part of ['.drawing-content', '.history .chart'])
    await expect.poll(() => isInView(element.locator(part)), { message: part }).toBe(true);
  await expect.poll(() => element.locator('.drawing').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
});

test('a step that only carries a caption has no sentence', async () => {
  const element = await open('raft-playground', 1000, 660);
  const sentence = () => element.locator('.step-line span').textContent();
  await element.getByRole('button', { name: 'Step', exact: true }).click();
  await expect.poll(sentence).toMatch(/S\d/);
  await element.page().keyboard.press('ArrowLeft');
  await expect.poll(sentence).toBe('');
});

test.each([680, 810])('a frame of %i × 600 shows all five logs', async (width) => {
  const element = await open('raft-playground', width, 600);
  await expect.poll(() => element.locator('.logs tbody tr').count()).toBe(5);
  await expect.poll(() => isInView(element.locator('.logs table'))).toBe(true);
});

test('the actions fit into a low element in a tall window', async () => {
  const element = await open('raft-playground', 1000, 900, 'raft-playground { height: 420px }');
  const more = element.getByRole('button', { name: 'Tools', exact: true });
  await expect.poll(async () => (await boxOf(more.locator('.icon'))).height).toBeGreaterThan(15);
  const bar = await boxOf(element.locator('.tool-row'));
  await expect.poll(async () => (await boxOf(more)).bottom).toBeLessThan(bar.bottom);
});

test('with height: auto the element grows with its content', async () => {
  const element = await open('raft-playground', 680, 660, 'raft-playground { height: auto }');
  await expect.poll(async () => (await boxOf(element)).height).toBeGreaterThan(820);
});

test.for([
  { width: 680, display: 'block' },
  { width: 390, display: 'flex' },
  { width: 1366, display: 'grid' },
])('with height: auto in a $display of $width px, the height is steady once the panels are drawn', async (parent) => {
  const url = blog.publish(`<style>body { max-width: none !important; margin: 0; display: ${parent.display} }</style>
    <script type="module" src="${site.url}raft-playground.js"></script>`);
  const { page, problems } = await site.visit(url, {
    viewport: { width: parent.width, height: 660 },
    reducedMotion: 'reduce',
  });
  const heights = await page.evaluate(async () => {
    const element = document.createElement('raft-playground');
    element.setAttribute('controls', 'full');
    element.style.cssText = 'height: auto; width: 100%';
    document.body.append(element);
    const seen: number[] = [];
    while (seen.length < 10) {
      await new Promise(requestAnimationFrame);
      // Inspect is downloaded last.
      if (element.shadowRoot?.querySelector('[data-slot="inspect"] > *')) seen.push(element.offsetHeight);
    }
    return seen;
  });
  expect(heights).toEqual(heights.map(() => heights[0]));
  expect(exceptForeign(problems)).toEqual([]);
});

test('with height: auto the actions move to the side in a low window, and back in a tall one', async () => {
  const element = await open('raft-playground', 680, 660, 'raft-playground { height: auto }');
  const isAtSide = async () =>
    (await boxOf(element.locator('.tool-row'))).right <= (await boxOf(element.locator('.ring-slot'))).left;
  for (const height of [400, 660]) {
    await element.page().setViewportSize({ width: 680, height });
    await expect.poll(isAtSide).toBe(height === 400);
  }
});
