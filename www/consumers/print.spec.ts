// What a figure shows where nothing scrolls or loads: on paper, and in an exported frame.

import { mkdir, writeFile } from 'node:fs/promises';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import type { RaftPlayground } from '../src/raft-playground.js';
import { serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

const HEAD =
  '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><main style="max-width: 680px">';
const SCRIPT = '<script type="module" src="raft/raft-playground.js"></script>';
const FAR = '<p style="height: 2400px">A long text.</p>';
const PERSIAN = 'S1 خراب شد و S2 رهبر شد.';
const fence = (text: string) => `<pre><code class="language-raft">servers 3\nelect S1\n${text}</code></pre>`;
const sequence = (writes: number) => fence(`show ring sequence caption\n${'write x = 3\n'.repeat(writes)}> Written.`);
const PAGES = {
  'baked/near': sequence(2),
  'baked/far': FAR + sequence(2),
  'baked/long': sequence(10),
  'baked/persian': fence(`> ${PERSIAN}`),
  'plain/far': `${SCRIPT}${FAR}<raft-playground id="bare" scenario="figure-8" show="ring"> </raft-playground>
    ${fence(`id text\n${'write x = 1\n'.repeat(40)}`)}${fence('id eager\nloading eager\nrest\n> Elected.')}`,
};

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
  for (const folder of ['baked', 'plain']) await mkdir(project.at('site', folder), { recursive: true });
  for (const [name, body] of Object.entries(PAGES)) await writeFile(project.at(`site/${name}.html`), HEAD + body);
  await project.tool('raft-playground', 'bake', 'site/baked');
  await project.tool('raft-playground', 'copy', 'site/plain/raft');
});

async function open(name: keyof typeof PAGES, options: BrowserContextOptions = {}): Promise<Page> {
  const { page } = await visit(`${await serve(project.at('site'))}${name}.html`, options);
  return page;
}

async function beginPrint(page: Page): Promise<void> {
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
}

/** The texts of the elements that lie within all their ancestors, so that nothing clips or covers them. */
const wholeTexts = (elements: Locator) =>
  elements.evaluateAll((all) =>
    all.flatMap((element) => {
      const { top, bottom, height } = element.getBoundingClientRect();
      for (
        let outer: Element | undefined = element;
        outer;
        outer = outer.parentElement ?? (outer.parentNode as ShadowRoot).host
      ) {
        const box = outer.getBoundingClientRect();
        if (height === 0 || top < box.top - 1 || bottom > box.bottom + 1) return [];
      }
      return element.textContent;
    }),
  );

test.each([
  ['a figure', 'baked/near', true, '.sequence-view text'],
  ['a figure that has not loaded', 'baked/far', true, '.raft-sequence text'],
  ['a page without JavaScript', 'baked/near', false, '.raft-sequence text'],
] as const)('the sequence of %s is printed whole', async (_, name, javaScriptEnabled, selector) => {
  const page = await open(name, { javaScriptEnabled });
  const texts = () => wholeTexts(page.locator(selector));
  await expect.poll(texts).toContain('commitIndex = 3');
  await expect.poll(texts).not.toContain('RequestVote');
  await beginPrint(page);
  await expect.poll(texts).toEqual(expect.arrayContaining(['RequestVote', 'commitIndex = 3']));
});

test('a long sequence prints 60 rows, counts the others, and returns to its place', async () => {
  const page = await open('baked/long');
  const present = () => wholeTexts(page.locator('.sequence-view [aria-current]'));
  const rows = () => wholeTexts(page.locator('.sequence-view li'));
  await expect.poll(present).toHaveLength(1);
  await beginPrint(page);
  await expect.poll(rows).toHaveLength(61);
  await expect.poll(rows).toContainEqual(expect.stringContaining('earlier rows are left out'));
  await page.emulateMedia({ media: null });
  await page.pdf();
  await expect.poll(() => page.locator('.sequence-view li').count()).toBeGreaterThan(61);
  await expect.poll(present).toHaveLength(1);
});

test('a figure below the screen prints its fallback or its address, unless it is eager', async () => {
  const page = await open('plain/far');
  const height = () => page.locator('#bare').evaluate((element) => element.clientHeight);
  const noteOf = (id: string) =>
    page.locator(`#${id} slot`).evaluate((slot) => getComputedStyle(slot, '::after').content);
  await page.locator('#eager .server.leader').first().waitFor();
  await beginPrint(page);
  await expect.poll(() => noteOf('bare')).toBe(`"See this figure at ${page.url()}"`);
  await expect.poll(height).toBeLessThan(50);
  await expect.poll(() => noteOf('text')).toBe('""');
  await expect.poll(() => wholeTexts(page.locator('#text pre'))).toHaveLength(1);
  await page.emulateMedia({ media: 'screen' });
  await expect.poll(height).toBeGreaterThan(250);
});

test("an exported frame has the sequence's header above the rows", async () => {
  const page = await open('plain/far');
  const figure = page.locator('#eager');
  await figure.evaluate((element) => element.setAttribute('show', 'sequence'));
  await figure.locator('.sequence-view [aria-current]').waitFor();
  const svg = await figure.evaluate((element: RaftPlayground) => element.poster());
  const header = svg.slice(svg.lastIndexOf('commitIndex'));
  expect(header).toMatch(/<path [^>]*fill="rgb\(255, 255, 255\)".*>S1<.*>S2<.*>S3</s);
});

test.each([
  ['a poster', false, '.raft-caption'],
  ['a figure', true, '[part~="caption"]'],
])('the Persian caption of %s begins at the right, also with S1', async (_, javaScriptEnabled, selector) => {
  const page = await open('baked/persian', { javaScriptEnabled });
  const gap = () =>
    page.locator(selector).evaluate((caption) => {
      const name = caption.querySelector('[data-look]');
      return caption.getBoundingClientRect().right - (name?.getBoundingClientRect().right ?? 0);
    });
  await expect.poll(gap).toBeLessThan(2);
});
