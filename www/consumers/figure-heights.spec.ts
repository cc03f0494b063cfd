// The heights of figures, baked and live, in a wide and a narrow column.

import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { showFigures } from './support/baked.js';
import { serve, visit } from './support/browser.js';
import { Project } from './support/project.js';

/** `heights` has those of the figures of `texts`, by the kind of page and the width of its column. */
const { texts, heights } = JSON.parse(
  readFileSync(new URL('../fixtures/1a5f9a50/figure-heights.json', import.meta.url), 'utf8'),
) as { texts: string[]; heights: Record<string, Record<number, number[]>> };

const HEAD = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
  <style>body { margin: 0; font: 16px/1.5 sans-serif }</style>`;
const SCRIPT = '<script type="module" src="../node_modules/raft-playground/dist/raft-playground.js"></script>';
const fences = (list: string[]) => list.map((text) => `<pre><code class="language-raft">${text}</code></pre>`).join('');

const STORY = 'servers 3\nelect S1\n> S1 leads.\nwrite x = 1\n> It is committed.';
const LONG_TITLE = 'Why a leader that has lost its majority can never commit another entry';
const TITLED = [
  `title Short\nshow ring logs caption\n${STORY}`,
  `title Short\nshow title ring logs caption\n${STORY}`,
  `title ${LONG_TITLE}\nshow title ring logs caption\n${STORY}`,
];

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
  await Promise.all(['baked', 'live'].map((folder) => mkdir(project.at(folder))));
  await writeFile(project.at('baked/index.html'), HEAD + fences(texts));
  await writeFile(project.at('baked/titled.html'), HEAD + fences(TITLED));
  await writeFile(project.at('live/index.html'), HEAD + SCRIPT + fences(texts));
  await project.tool('raft-playground', 'bake', 'baked');
});

const heightsOf = (page: Page, selector = 'raft-playground') =>
  page.locator(selector).evaluateAll((all: HTMLElement[]) => all.map((one) => one.offsetHeight));

test.each(['baked', 'live'])('20 %s figures have their expected heights', async (kind) => {
  expect(texts).toHaveLength(20);
  const { page, problems } = await visit(`${await serve(project.folder)}${kind}/`);
  await showFigures(page);
  for (const width of [680, 336]) {
    await page.setViewportSize({ width, height: 700 });
    await expect.poll(() => heightsOf(page), { message: `${width} px` }).toEqual(heights[kind]?.[width]);
  }
  expect(problems).toEqual([]);
});

test('the view title adds its lines to the height, in the poster and in the figure, and takes none from the views', async () => {
  const url = `${await serve(project.folder)}baked/titled.html`;
  const viewport = { width: 336, height: 700 };
  const poster = await visit(url, { viewport, javaScriptEnabled: false });
  await expect.poll(() => poster.page.locator('.raft-title').allTextContents()).toEqual(['Short', LONG_TITLE]);
  const reserved = await heightsOf(poster.page);
  expect(reserved[1]).toBe((reserved[0] ?? 0) + 26);

  const { page } = await visit(url, { viewport });
  await showFigures(page);
  await expect.poll(() => heightsOf(page)).toEqual(reserved);
  await expect.poll(() => page.locator('[part="title"]').allTextContents()).toEqual(['Short', 'Short', LONG_TITLE]);
  const [plain = 0, short, long] = await heightsOf(page, '.runs');
  expect(short).toBe(plain);
  expect(long).toBeGreaterThanOrEqual(plain);
});
