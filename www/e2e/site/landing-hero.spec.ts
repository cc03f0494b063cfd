// The first screen of the landing page: a sentence, a moving cluster and the buttons.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { wasmOf } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };
const LAPTOP = { viewport: { width: 1366, height: 660 } };
const PARTS = 'h2, .intro, .live, .why, .sandbox, .real';

async function open(options: VisitOptions) {
  const visit = await site.visit('', { reducedMotion: 'reduce', ...options });
  const hero = visit.page.locator('.landing:visible .hero');
  await hero.locator('[part~="node"]').first().waitFor();
  return { ...visit, hero };
}

/** The parts that overlap, spill their text or reach beyond the screen. With `mayScroll`, they may lie below it. */
const misplaced = (page: Page, selector: string, mayScroll: boolean) =>
  page.locator('.landing:visible .hero').evaluate(
    (hero, given) => {
      const parts = [...hero.querySelectorAll(given.selector)].map((node) => ({
        node,
        box: node.getBoundingClientRect(),
      }));
      const overlap = (a: DOMRect, b: DOMRect) =>
        a !== b && a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
      return parts
        .filter(
          ({ node, box }) =>
            box.height === 0 ||
            box.right > innerWidth ||
            node.scrollWidth > node.clientWidth + 1 ||
            (!given.mayScroll && box.bottom > innerHeight) ||
            parts.some((other) => overlap(box, other.box)),
        )
        .map(({ node }) => node.className || node.localName);
    },
    { selector, mayScroll },
  );

test.each([
  ['en-US', 'phone', PHONE, /^Raft keeps the same data/],
  ['zh-CN', 'phone', PHONE, /^Raft 让多个节点保存同一份数据/],
  ['en-US', 'laptop', LAPTOP, /^Raft keeps the same data/],
  ['zh-CN', 'laptop', LAPTOP, /^Raft 让多个节点保存同一份数据/],
])(
  'in %s, the first screen of a %s says what Raft is, and has terms and logs on request',
  async (locale, _, device, sentence) => {
    const { page, hero, problems } = await open({ ...device, locale });
    await expect.poll(() => hero.locator('.intro').textContent()).toMatch(sentence);
    await expect.poll(() => misplaced(page, PARTS, false)).toEqual([]);
    for (const part of ['[part="caption"]', '[data-move="reset"]'])
      await expect
        .poll(() => hero.locator(part).evaluate((node) => node.getBoundingClientRect().bottom))
        .toBeLessThan(device.viewport.height);
    const marks = () => Promise.all(['.pill.term:visible', '.entry:visible'].map((mark) => hero.locator(mark).count()));
    await expect.poll(marks).toEqual([0, 0]);
    await hero.locator('.show-logs').click();
    await expect.poll(async () => (await marks()).map((count) => count >= 5)).toEqual([true, true]);
    expect(problems).toEqual([]);
  },
);

test.each([
  [664, 390, 1],
  [320, 568, 1],
  [390, 664, 2],
])('at %i × %i with text scaled by %i, nothing overlaps', async (width, height, scale) => {
  const { page, hero } = await open({ viewport: { width, height } });
  const texts = 'h2, .intro, .why, .sandbox, .real, .uses';
  await hero.locator(texts).evaluateAll((nodes, factor) => {
    for (const node of nodes) node.style.fontSize = `${factor * Number.parseFloat(getComputedStyle(node).fontSize)}px`;
  }, scale);
  await expect.poll(() => misplaced(page, `${texts}, .live`, true)).toEqual([]);
});

test('on a laptop, the article is the one primary button, beside the figure', async () => {
  const { hero } = await open(LAPTOP);
  const colors = await hero
    .getByRole('link', { name: /five minutes|Sandbox/ })
    .evaluateAll((links) => links.map((link) => getComputedStyle(link).backgroundColor));
  expect(colors.map((color) => color === colors[0])).toEqual([true, false]);
  const [article, figure] = await Promise.all(['.why', '.live'].map((part) => hero.locator(part).boundingBox()));
  expect(article && figure && article.x + article.width < figure.x && article.y < figure.y + figure.height).toBe(true);
});

test('heartbeats move while the engine is prefetched, until the visitor crashes the leader', async () => {
  const { page, hero, problems } = await open({ ...PHONE, reducedMotion: 'no-preference' });
  const places = new Set<string | null>();
  await expect
    .poll(async () => {
      const now = await hero
        .locator('[part~="message"]:visible')
        .evaluateAll((nodes) => nodes.map((node) => node.getAttribute('transform')));
      for (const place of now) places.add(place);
      return places.size;
    })
    .toBeGreaterThan(12);
  await expect.poll(() => hero.locator('[part="caption"]').textContent()).toMatch(/^S1 is the leader/);
  await expect.poll(() => wasmOf(page)).not.toEqual([]);
  await expect
    .poll(() => hero.locator('raft-playground').evaluate(({ cluster }: RaftPlayground) => cluster))
    .toBeNull();
  await hero.locator('[data-server="1"]').tap();
  await expect.poll(() => hero.locator('[part="caption"]').textContent()).toMatch(/You crashed S1.*is the new leader/s);
  expect(problems).toEqual([]);
});

test('any server can be crashed, Logs keeps the moves, and after three moves the article is offered', async () => {
  const { page, hero, problems } = await open(PHONE);
  const caption = () => hero.locator('[part="caption"]').textContent();
  for (const id of [4, 2, 1]) {
    await expect.poll(() => hero.locator('.why').innerText()).toBe('Raft in five minutes');
    await hero.locator(`[part~="node"][data-server="${id}"]`).tap();
    await expect.poll(caption).toContain(`You crashed S${id}`);
  }
  await expect.poll(() => hero.locator('.why').innerText()).toMatch(/^Why/);
  await expect.poll(() => misplaced(page, PARTS, false)).toEqual([]);
  await expect
    .poll(() => hero.getByRole('link').allInnerTexts())
    .toEqual([expect.stringMatching(/^Why/), 'Open the Sandbox', 'Embed it', 'Debug it', 'Host it']);
  await hero.locator('.show-logs').tap();
  await hero.locator('.entry').first().waitFor();
  await hero.locator('[data-move="write"]').tap();
  await expect.poll(caption).toMatch(/refused.*2 of 5/s);
  await hero.locator('.why').tap();
  await page.waitForURL(`${site.url}five-minutes.html`);
  expect(problems).toEqual([]);
});

test('with saveData, the engine waits for the first move', async () => {
  const { page } = await site.visit('icon.svg', { reducedMotion: 'reduce', alone: true });
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  await page.goto(site.url, { waitUntil: 'networkidle' });
  await page.locator('[data-move="write"]').waitFor();
  await expect.poll(() => wasmOf(page)).toEqual([]);
  await page.locator('[data-move="write"]').click();
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toMatch(/x = 2: confirmed/);
});

test('if the engine cannot be loaded, the figure gets a timeline and plays its recorded run', async () => {
  const { page } = await site.visit('icon.svg', { reducedMotion: 'reduce', alone: true });
  await page.route('**/*.wasm*', (route) => route.abort());
  await page.goto(site.url);
  await page.locator('[data-server="1"]').click();
  await page.locator('[data-moment="3"]').click();
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toMatch(/They elect a new leader/);
});

test('after a failed download of the engine, Reset and a later success each remove the message and the timeline', async () => {
  const { page } = await site.visit('icon.svg', { reducedMotion: 'reduce', alone: true });
  await page.route('**/*.wasm*', (route) => route.abort());
  await page.goto(site.url);
  const figure = page.locator('.landing raft-playground');
  const state = async () => [await figure.getAttribute('controls'), await figure.getByText('did not load').count()];
  const crash = () => figure.locator('[data-server="1"]').click();
  await crash();
  await expect.poll(state).toEqual([null, 1]);
  await figure.locator('[data-moment="3"]').waitFor();
  await figure.locator('[data-move="reset"]').click();
  await expect.poll(state).toEqual(['none', 0]);
  await crash();
  await expect.poll(state).toEqual([null, 1]);
  await page.unroute('**/*.wasm*');
  await crash();
  await expect.poll(state).toEqual(['none', 0]);
  await expect.poll(() => figure.locator('[part="caption"]').textContent()).toMatch(/You crashed S1.*new leader/s);
});

test('without JavaScript the cluster is a picture', async () => {
  const { page } = await site.visit('', { javaScriptEnabled: false, returning: false });
  const picture = page.locator('.hero img:visible');
  await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(200);
});

test('under reduced motion the cluster stands still', async () => {
  const { hero } = await open(PHONE);
  const drawings = await hero.locator('[part="stage"]').evaluate(async (stage) => {
    const seen = new Set<string>();
    for (let frame = 0; frame < 30; frame++) {
      await new Promise(requestAnimationFrame);
      seen.add([...stage.querySelectorAll('.timer, [part~="message"]')].map((node) => node.outerHTML).join());
    }
    return seen.size;
  });
  expect(drawings).toBe(1);
});
