// A baked figure behaves like the images around it: in layouts, in print, in dark themes and when a download fails.

import { mkdir, writeFile } from 'node:fs/promises';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../src/raft-playground.js';
import { showFigures } from './support/baked.js';
import { serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

const TEXT = 'servers 3\nelect S1\nwrite x = 1\ncrash S1\nelect S2\n> S2 leads, and has the write.';
const fence = (text: string) => `<pre><code class="language-raft">${text}</code></pre>`;
const FIGURE = fence(TEXT);
const HEAD = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
  <style>main { max-width: 800px; font: 18px/1.6 sans-serif } body, figure { margin: 0 }</style><main>`;
const DARK = '<style>body { background: #252d38; color: #ccc }</style>';
const PAGES = {
  layouts: `${FIGURE}
    <figure style="display: flex; flex-direction: column; align-items: center">${FIGURE}<figcaption>A</figcaption></figure>
    <figure style="display: table">${FIGURE}<figcaption>B</figcaption></figure>
    <section style="display: grid; justify-items: center">${FIGURE}C</section>
    <table cellspacing="0" cellpadding="0"><tr><td>${FIGURE}<tr><td>D</table>
    <section style="display: flex">${FIGURE}${FIGURE}</section>`,
  print: FIGURE.repeat(3),
  dark: DARK + FIGURE,
  themes: `${DARK}${FIGURE}${fence(`theme light\n${TEXT}`)}
    <section style="background: white; color: #555">${FIGURE}${fence(`theme dark\n${TEXT}`)}</section>`,
  directions: `${FIGURE}<section dir="rtl">${FIGURE}متن</section>`,
  sizes: [TEXT, TEXT.replace('3', '5'), 'scenario figure-8', `${TEXT}\ncrash S2\n> ${'多数派已经宕机。'.repeat(8)}`]
    .map(fence)
    .join(''),
  own: `<style>#a { height: 280px; width: 900px; --raft-font-serif: monospace } #b { --raft-height: 500px }</style>
    ${['id a', 'id b', 'height 300'].map((option) => fence(`${option}\n${TEXT}`)).join('')}`,
};
const WHITE = '255,255,255';
const DARK_SURFACE = '26,29,35';

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
  await mkdir(project.at('site'));
  for (const [name, body] of Object.entries(PAGES)) await writeFile(project.at(`site/${name}.html`), HEAD + body);
  await project.tool('raft-playground', 'bake', 'site');
});

async function open(name: keyof typeof PAGES, options: BrowserContextOptions = {}): Promise<Page> {
  const { page } = await visit(`${await serve(project.at('site'))}${name}.html`, options);
  if (options.javaScriptEnabled !== false) await showFigures(page);
  return page;
}

const measure = (page: Page, side: 'offsetWidth' | 'offsetHeight') =>
  page.locator('raft-playground').evaluateAll((all: HTMLElement[], key) => all.map((one) => one[key]), side);

const stylesOf = (elements: Locator, property: string) =>
  elements.evaluateAll((all, name) => all.map((one) => getComputedStyle(one).getPropertyValue(name)), property);

/** A relative colour is reported with channels from 0 to 1. */
const coloursOf = async (elements: Locator, property: string) =>
  (await stylesOf(elements, property)).map((colour) =>
    String(colour.match(/[\d.]+/g)?.map((value) => Math.round(Number(value) * (colour.startsWith('rgb') ? 1 : 255)))),
  );

describe.for([
  { name: 'a poster', javaScriptEnabled: false, box: '.raft-poster', caption: '.raft-caption' },
  { name: 'a figure', javaScriptEnabled: true, box: '.playground', caption: '[part~="caption"]' },
])('$name', ({ javaScriptEnabled, box, caption }) => {
  test('has a width of its own, and at most that of its column', async () => {
    const page = await open('layouts', { javaScriptEnabled });
    await expect.poll(() => measure(page, 'offsetWidth')).toEqual([800, 680, 680, 680, 680, 400, 400]);
    await page.setViewportSize({ width: 390, height: 664 });
    await expect.poll(() => measure(page, 'offsetWidth')).toEqual([390, 390, 390, 390, 390, 195, 195]);
  });

  test('stays on one printed page', async () => {
    const page = await open('print', { javaScriptEnabled });
    // Three figures would fit on two such pages if one were cut.
    const pdf = await page.pdf({ width: '800px', height: '600px' });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(3);
  });

  test("has the page's colours or those of its theme, and is light in print", async () => {
    const page = await open('themes', { javaScriptEnabled });
    const backgrounds = () => coloursOf(page.locator(box), 'background-color');
    const fills = () => coloursOf(page.locator('.raft-poster').first().locator('[fill="#08754f"]'), 'fill');
    await expect.poll(backgrounds).toEqual([DARK_SURFACE, WHITE, WHITE, DARK_SURFACE]);
    await expect.poll(fills).toContain('79,203,155');
    await page.emulateMedia({ media: 'print' });
    await expect.poll(backgrounds).toEqual([WHITE, WHITE, WHITE, WHITE]);
    await expect.poll(fills).toContain('8,117,79');
  });

  test('is the same in either direction of writing', async () => {
    const page = await open('directions', { javaScriptEnabled });
    const places = (at: number) =>
      page
        .locator(box)
        .nth(at)
        .locator('text, td')
        .evaluateAll((all) => all.map((one) => Math.round(one.getBoundingClientRect().x)).join());
    await expect.poll(() => places(0)).not.toBe('');
    await expect.poll(async () => (await places(0)) === (await places(1))).toBe(true);
  });

  test("has the page's font, and keeps the author's size and font", async () => {
    const page = await open('own', { javaScriptEnabled });
    const captions = page.locator(caption);
    await expect.poll(() => measure(page, 'offsetHeight')).toEqual([280, 500, 300]);
    await expect.poll(() => measure(page, 'offsetWidth')).toEqual([900, 800, 800]);
    await expect.poll(() => stylesOf(captions, 'font-family')).toEqual(['monospace', 'sans-serif', 'sans-serif']);
    await expect.poll(() => stylesOf(captions, 'font-size')).toEqual(['18px', '18px', '15px']);
  });
});

test('a poster keeps its dark colours when Dark Reader overrides each shape', async () => {
  const page = await open('dark', { javaScriptEnabled: false });
  for (const paint of ['fill', 'stroke']) {
    const shapes = page.locator(`.raft-poster [${paint}^="#"]`);
    const before = await coloursOf(shapes, paint);
    expect(new Set(before).size).toBeGreaterThan(2);
    await shapes.evaluateAll((all, name) => {
      const property = `--darkreader-inline-${name}`;
      for (const { style } of all) style.cssText = `${property}: #e8e6e3; ${name}: var(${property}) !important`;
    }, paint);
    await expect.poll(() => coloursOf(shapes, paint)).toEqual(before);
  }
});

test.for([1366, 570, 360])('at %i px one height suits the whole run', async (width) => {
  const viewport = { width, height: 664 };
  const heights = await measure(await open('sizes', { viewport, javaScriptEnabled: false }), 'offsetHeight');
  expect(heights[0]).toBeLessThan(heights[1] as number);
  const page = await open('sizes', { viewport });
  for (const figure of await page.locator('raft-playground').all()) {
    await figure.scrollIntoViewIfNeeded();
    for (const { number, text } of await figure.evaluate((it: RaftPlayground) => it.moments)) {
      await figure.evaluate((it: RaftPlayground, moment) => it.goTo(moment), number);
      const caption = figure.locator('[part~="caption"]', { hasText: text });
      await expect.poll(() => caption.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
      await expect.poll(() => measure(page, 'offsetHeight')).toEqual(heights);
    }
  }
});

test('no title is shown that the author did not write', async () => {
  const page = await open('dark');
  await page.locator('[data-do="play"]').press('Home');
  await page.locator('[part~="caption"]').waitFor({ state: 'detached' });
  await expect.poll(() => page.locator('[part~="title"]').getAttribute('class')).toBe('visually-hidden');
});

test.for(['blocked', 404, 200] as const)('the poster stays if the request for its recording is %s', async (status) => {
  const page = await open('dark');
  const box = await page.locator('raft-playground').boundingBox();
  const messages: string[] = [];
  page.on('console', (message) => messages.push(message.text()));
  await page.route('**/*.json.gz', (route) =>
    status === 'blocked' ? route.abort() : route.fulfill({ status, body: '<p>No such page.' }),
  );
  await page.reload();
  await expect.poll(() => page.getByRole('alert').innerText()).toBe('Try again');
  await expect.poll(() => page.locator('.raft-poster').boundingBox()).toEqual(box);
  await expect.poll(() => messages.join()).toMatch(/recordings\/\w+\.json\.gz could not be loaded/);
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('[part~="caption"]').getByText('S2 leads').waitFor();
});

test("the poster stays if the figure's code is blocked", async () => {
  const page = await open('dark');
  const box = await page.locator('raft-playground').boundingBox();
  await page.route('**/assets/*.js', async (route) => {
    const code = await (await route.fetch()).text();
    await (code.includes('captions-slot') ? route.abort() : route.continue());
  });
  await page.reload();
  await page.getByText('Reload the page').waitFor();
  await expect.poll(() => page.locator('.raft-poster').boundingBox()).toEqual(box);
});
