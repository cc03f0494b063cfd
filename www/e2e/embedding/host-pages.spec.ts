// A figure in a page that has keys and colours of its own.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { position, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();

async function open(style: string, options?: VisitOptions) {
  const { page } = await site.visit('host-page.html', options);
  const body = `<!doctype html><meta charset="utf-8"><style>${style}</style><script type="module" src="raft-playground.js"></script>
    <main><raft-playground scenario="figure-8"></raft-playground></main>`;
  await page.route('**/page.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}page.html`);
  return { page, figure: await ready(page) };
}

const LIGHT = 'rgb(255, 255, 255)';
const DARK = 'rgb(26, 29, 35)';
const surface = (figure: Locator) =>
  figure.locator('.playground').evaluate((node) => getComputedStyle(node).backgroundColor);

test('the page gets only the keys that the figure does not handle', { tags: 'quick' }, async () => {
  const { page, figure } = await open('');
  const keys = await page.evaluateHandle(() => {
    const keys: string[] = [];
    document.addEventListener('keydown', ({ key }) => keys.push(key));
    return keys;
  });
  await figure.locator('.seek').press('ArrowRight');
  await expect.poll(async () => (await position(figure)).step).toBe(1);
  for (const key of ['PageUp', 'Home', 'x']) await page.keyboard.press(key);
  for (const key of ['Space', 'Enter', 'ArrowLeft', 'Escape', 'Tab'])
    await figure.locator('[data-do="play"]').press(key);
  await expect(keys.jsonValue()).resolves.toEqual(['x', 'Escape', 'Tab']);
});

test('the colours follow a page without `color-scheme` when its theme changes', async () => {
  const { page, figure } = await open('body { background: #131416 } .day body { background: #fff }');
  await expect.poll(() => surface(figure)).toBe(DARK);
  await page.evaluate(() => document.documentElement.classList.add('day'));
  await expect.poll(() => surface(figure)).toBe(LIGHT);
  await page.addStyleTag({ content: '@media (prefers-color-scheme: dark) { main { background: #000 } }' });
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(() => surface(figure)).toBe(DARK);
  await figure.evaluate((node) => node.setAttribute('theme', 'light'));
  await expect.poll(() => surface(figure)).toBe(LIGHT);
});

test('the nearest background or light text decides, unless the page names one scheme', async () => {
  const { page, figure } = await open('');
  for (const [style, expected] of [
    ['html { background: oklch(0.2 0.02 260) } main { background: #fff1 }', DARK],
    ['body { background: #111 } main { background: lab(98 0 0) }', LIGHT],
    ['body { background: color(display-p3 0.1 0.1 0.1) }', DARK],
    ['body { background: #111; color-scheme: light }', LIGHT],
    ['body { background: linear-gradient(#000, #222); color: #eee }', DARK],
    ['body { background: #111 } raft-playground { color-scheme: light }', LIGHT],
    ['body { background: #111; color-scheme: light dark }', DARK],
    ['', LIGHT],
  ] as const) {
    await page.locator('head style').evaluate((node, text) => node.replaceChildren(text), style);
    await expect.poll(() => surface(figure), { message: style }).toBe(expected);
  }
});
