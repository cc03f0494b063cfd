// Figures: each attribute of docs/guide/embedding.md, on a page of another author.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { drawn, holdBack, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Figure = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const QUICK = { tags: 'quick' };

const SCRIPT = JSON.stringify({
  title: 'A partition',
  rule: 'majority',
  cluster: { servers: 5, seed: 1, options: { electionTimeoutMs: [5000, 9000] }, network: { latencyMs: [20, 20] } },
  script: [
    { atMs: 10, do: { type: 'timeout', server: 1 } },
    { when: { type: 'committed', index: 1 }, caption: 'S1 leads.' },
    {
      do: {
        type: 'partition',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
      caption: '<b>A partition.</b>',
    },
    { atMs: 1000, do: { type: 'propose', server: 1, command: 'x=1' } },
    { afterMs: 100, caption: { en: 'Two servers store x=1.', zh: '两个节点存有 x=1。' } },
    { atMs: 1500, caption: 'The end.' },
  ],
});

const figure = (attributes: string, children = '') =>
  `<raft-playground ${attributes}><script type="application/json">${SCRIPT}</script>${children}</raft-playground>`;

/** Opens an article with a column of 680 px. */
async function article(body: string, prepare?: (page: Page) => Promise<unknown>) {
  const { page, problems } = await site.visit('icon.svg', { reducedMotion: 'no-preference' });
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>An article</title><link rel="icon" href="data:,">
    <link rel="stylesheet" href="raft-playground.css"><script type="module" src="raft-playground.js"></script>
    <main style="max-width: 680px"><h1>An article</h1>${body}</main>`;
  await page.route(`${site.url}article.html`, (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await prepare?.(page);
  await page.goto(`${site.url}article.html`, { waitUntil: 'commit' });
  return { page, problems };
}

const heightOf = (element: Locator) => element.evaluate((node: HTMLElement) => node.offsetHeight);
const captionOf = (element: Locator) => element.locator('[part="caption"]').allTextContents();
const goTo = (element: Locator, moment: string) => element.evaluate((node: Figure, to) => node.goTo(to), moment);
const viewsOf = (element: Locator) =>
  element.locator('.view').evaluateAll((views) => views.map((view) => (view as HTMLElement).dataset.view));

test('show, start and end choose the views and the moments, and the timeline is complete', QUICK, async () => {
  const { page, problems } = await article(
    figure('id="a" show="ring logs caption" start="2" end="1200ms" speed="1000"') +
      figure('id="b" show="logs" controls="none" start="1.05s"'),
  );
  const a = await ready(page, '#a');
  const b = await ready(page, '#b');
  await expect.poll(async () => [await viewsOf(a), await viewsOf(b)]).toEqual([['ring', 'logs'], ['logs']]);
  await expect.poll(() => b.locator('.dock :is(button, input, a)').count()).toBe(0);
  await expect.poll(async () => (await position(b)).timeMs).toBe(1050);

  const moments = await a.evaluate((node: Figure) => node.moments);
  expect(moments.map(({ number }) => number)).toEqual([1, 2, 3, 4]);
  await expect.poll(() => position(a)).toMatchObject({ step: moments[1]?.step, timeMs: moments[1]?.timeMs });
  await expect.poll(() => captionOf(a)).toEqual(['<b>A partition.</b>']);
  await expect.poll(() => a.locator('.moment').allTextContents()).toEqual(['2', '3']);

  await a.locator('[data-do="play"]').click();
  await expect.poll(() => a.evaluate((node: Figure) => node.playing)).toBe(false);
  await expect.poll(async () => (await position(a)).timeMs).toBe(1200);
  await expect.poll(() => captionOf(a)).toEqual(['Two servers store x=1.']);
  await a.locator('[data-moment="2"]').click();
  await expect.poll(async () => (await position(a)).step).toBe(moments[1]?.step);
  await b.evaluate((node: Figure, step) => node.seek(step), moments[3]?.step ?? 0);
  await expect.poll(async () => (await position(b)).timeMs).toBe(1500);

  await a.evaluate((node) => node.setAttribute('lang', 'zh'));
  await goTo(a, '3');
  await expect.poll(() => captionOf(a)).toEqual(['两个节点存有 x=1。']);
  expect(problems).toEqual([]);
});

test(
  'a figure has its final height before the script runs, and shows its poster until the run is ready',
  QUICK,
  async () => {
    let releaseScript = () => {};
    let releaseEngine = () => {};
    const { page } = await article(
      figure('id="a" show="logs"', '<p>The poster.</p>') + figure('id="b" show="ring logs caption"'),
      async (page) => {
        releaseScript = await holdBack(page, '**/raft-playground.js');
        releaseEngine = await holdBack(page, '**/*.wasm');
      },
    );
    const a = page.locator('#a');
    const b = page.locator('#b');
    const heights = async () => [await heightOf(a), await heightOf(b)];
    await expect.poll(() => heightOf(b)).toBeGreaterThan(300);
    const reserved = await heights();
    expect(reserved[0]).toBeLessThanOrEqual(280);
    expect(reserved[1]).toBeLessThanOrEqual(480);
    releaseScript();
    await a.locator('.figure.waiting').waitFor();
    await expect.poll(() => page.getByText('The poster.').isVisible()).toBe(true);
    await expect.poll(heights).toEqual(reserved);
    releaseEngine();
    await ready(page, '#b');
    await ready(page, '#a');
    await goTo(b, '4');
    await drawn(page);
    await expect.poll(heights).toEqual(reserved);
    await expect.poll(() => page.getByText('The poster.').isVisible()).toBe(false);
    await b.evaluate((node) => node.setAttribute('height', '300'));
    await expect.poll(() => heightOf(b)).toBe(300);
  },
);

test('compare shows the run with and without its rule at the same caption', QUICK, async () => {
  const { page, problems } = await article(figure('show="logs caption" compare'));
  const element = await ready(page);
  await expect
    .poll(() => element.locator('.run-status b').allTextContents())
    .toEqual(['On: Require a majority', 'Off: Require a majority']);
  await expect.poll(() => element.locator('[data-do="play"]').count()).toBe(1);
  await element.locator('[data-moment="3"]').click();
  const uncommitted = (i: number) =>
    element.locator('.run').nth(i).locator('.entry:not(.committed)', { hasText: 'x=1' }).count();
  await expect.poll(() => element.locator('.entry', { hasText: 'x=1' }).count()).toBe(4);
  await expect.poll(() => uncommitted(0)).toBe(2);
  await expect.poll(() => uncommitted(1)).toBeLessThan(2);
  await expect.poll(() => faults(page)).toEqual([]);
  expect(problems).toEqual([]);
});

test.each([1366, 390])('compare shows the whole rule name beside a violation at %i px', async (width) => {
  const { page } = await site.visit('blog-post.html', { viewport: { width, height: 660 } });
  await page.locator('#restriction').scrollIntoViewIfNeeded();
  const element = page.locator('#restriction raft-playground');
  await element.locator('[data-moment]').last().click();
  const label = element.locator('.run-status:has(.violated) b');
  const hidden = (node: Element) => [node.scrollWidth - node.clientWidth, node.scrollHeight - node.clientHeight];
  // Glyphs may reach one pixel beyond their line.
  await expect.poll(async () => Math.max(...(await label.evaluate(hidden)))).toBeLessThanOrEqual(1);
});

test('loop starts over, and a figure loads near the viewport and stops outside it', async () => {
  const { page, problems } = await article(
    `<div style="height: 3000px"></div>${figure('show="ring" autoplay loop start="1" speed="1000"')}`,
  );
  const element = page.locator('raft-playground');
  await page.waitForLoadState('networkidle');
  const fetched = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(fetched.filter((name) => /wasm|engine/.test(name.split('/').at(-1) ?? ''))).toEqual([]);
  await ready(page);
  const rewound = await element.evaluate(
    (node: Figure) =>
      new Promise((resolve) => {
        let last = 0;
        node.cluster?.onChange(() => {
          const { step = 0 } = node.cluster?.frame().header ?? {};
          if (step < last) resolve(step);
          last = step;
        });
      }),
  );
  expect(rewound).toBe((await element.evaluate((node: Figure) => node.moments))[0]?.step);
  await page.evaluate(() => scrollTo(0, 0));
  await drawn(page);
  await drawn(page);
  const moves = await element.evaluate(async (node: Figure) => {
    let count = 0;
    node.cluster?.onChange(() => count++);
    for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame);
    return [count, node.playing];
  });
  expect(moves).toEqual([0, true]);
  expect(problems).toEqual([]);
});

test('Open leads to the same moment at home, and without a home there is no link', async () => {
  const { page, problems } = await article(
    figure('id="a" show="logs" start="3"') +
      figure('id="b" show="logs" home="/raft/"') +
      figure('id="c" show="logs" home="javascript:alert(1)"'),
  );
  const a = await ready(page, '#a');
  const b = await ready(page, '#b');
  const c = await ready(page, '#c');
  // A link is compressed after its figure is drawn.
  const hrefOf = async (element: Locator) => (await element.locator('.open').getAttribute('href')) ?? '';
  await expect.poll(() => hrefOf(b)).toContain(`${new URL('/raft/', site.url)}#v1:`);
  await expect.poll(() => hrefOf(a)).toContain(`${site.url}index.html#v1:`);
  await expect.poll(() => c.locator('.open').count()).toBe(0);
  const { hash, step } = await position(a);
  await page.goto(await hrefOf(a));
  const opened = await ready(page, '#playground');
  await expect.poll(() => position(opened)).toMatchObject({ hash, step });
  expect(problems).toEqual([]);

  const alone = await article(figure('show="logs"'), (page) =>
    page.route('**/home.json', (route) => route.fulfill({ json: { home: null } })),
  );
  const element = await ready(alone.page);
  await alone.page.waitForLoadState('networkidle');
  await expect.poll(() => element.locator('a').count()).toBe(0);
});

test('a bad view or moment is named with a suggestion, beside the fallback, and other figures run', async () => {
  const cases = {
    'show="rnig"': 'there is no view "rnig"; did you mean "ring"?',
    'show="logs" start="7"': 'there is no moment "7"; did you mean "4"?',
    'show="logs" end="1200"': 'there is no moment "1200"; did you mean "1200ms"?',
    'show="logs" start="3" end="2"': 'end "2" is before start "3"',
    'show="logs" start="9s"': 'there is no moment "9s"; did you mean "1500ms"?',
    'show="log" lang="zh"': '视图 "log" 不存在；是否想写 "logs"？',
  };
  const bad = Object.keys(cases).map((attributes) => figure(`loading="eager" ${attributes}`, '<p>The fallback.</p>'));
  const { page, problems } = await article(figure('id="good" show="logs"') + bad.join(''));
  await expect.poll(() => page.locator('.fatal-card .quiet').allTextContents()).toEqual(Object.values(cases));
  await expect.poll(() => page.locator('p:text("The fallback."):visible').count()).toBe(bad.length);
  const good = await ready(page, '#good');
  await goTo(good, '12');
  await expect.poll(() => good.locator('.notice').textContent()).toContain('did you mean "4"?');
  await goTo(good, '4');
  await expect.poll(async () => (await position(good)).timeMs).toBe(1500);

  const mended = page.locator('raft-playground').nth(1);
  await mended.evaluate((node) => node.setAttribute('show', 'ring'));
  await mended.locator('svg.ring').waitFor();
  expect(problems).toEqual([]);
});

test('every view draws, also on a phone, and the poster is an SVG of the moment', async () => {
  const { page, problems } = await article(figure('show="ring logs diagram history metrics caption" start="3"'));
  const element = await ready(page);
  await expect.poll(() => viewsOf(element)).toEqual(['ring', 'logs', 'diagram', 'history', 'metrics']);
  const poster = await element.evaluate((node: Figure) => node.poster());
  expect(poster).toMatch(/^<svg [^>]*width="680"/);
  expect(poster).toContain('<title>Two servers store x=1.</title>');
  expect(poster).toContain('>S5</text>');
  await page.setViewportSize({ width: 360, height: 740 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await drawn(page);
  await expect.poll(() => faults(page)).toEqual([]);
  expect(problems).toEqual([]);
});
