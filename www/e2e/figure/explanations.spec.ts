// A figure in a post explains what the reader points at, and seats the servers that have joined.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { wasmOf } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { tap } from '../support/pointing.js';
import { bakePost, startStaticHost } from '../support/static-host.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const PHONE = { viewport: { width: 312, height: 664 }, hasTouch: true };
const STORY = 'servers Alice Bob Carol; elect Alice; write x = 1 nowait; wait for AppendEntries; > Alice replicates.';

const lines = (text: string) => text.replaceAll('; ', '\n');
const said = (page: Page) => () => page.getByRole('tooltip').allTextContents();

async function open(text: string, attributes: Record<string, string>, options: VisitOptions = {}) {
  const visit = await site.visit('host-page.html', { reducedMotion: 'reduce', ...options });
  await visit.page.evaluate(
    async (given) => {
      const figure = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(given)) figure.setAttribute(name, value);
      document.body.replaceChildren(figure);
      await new Promise((resolve) => figure.addEventListener('ready', resolve));
    },
    { source: lines(text), show: 'ring logs caption', rest: '1', ...attributes },
  );
  return { ...visit, figure: visit.page.locator('raft-playground') };
}

async function expectInside(part: Locator, whole: Locator): Promise<void> {
  const [inner, outer] = [await part.boundingBox(), await whole.boundingBox()];
  if (!inner || !outer) throw new Error('it is not shown');
  const margins = [inner.x - outer.x, inner.y - outer.y];
  margins.push(outer.x + outer.width - inner.x - inner.width, outer.y + outer.height - inner.y - inner.height);
  expect(Math.min(...margins)).toBeGreaterThanOrEqual(0);
}

test('a baked figure explains a message, a timer and an entry without the engine, until Escape', async () => {
  const host = await startStaticHost();
  const block = `<main><h1>Post</h1><pre><code class="language-raft">${lines(STORY)}</code></pre></main>`;
  const { page, problems } = await site.visit(await bakePost(host, block), { reducedMotion: 'reduce' });
  const figure = page.locator('raft-playground');
  const message = figure.getByRole('button', { name: /AppendEntries.*to Bob.*entries/ }).first();
  await message.waitFor();
  const box = await figure.boundingBox();
  expect(host.requests.join()).not.toContain('tooltip');

  await message.locator('.shape').hover({ force: true });
  await expect.poll(said(page)).toEqual(['AppendEntries Alice sends log entry 2 to Bob.']);
  await figure.locator('[data-server="3"]').hover();
  await expect.poll(said(page)).toEqual([expect.stringMatching(/^Election timer: \d+ ms left If Carol hears/)]);
  await expect.poll(() => figure.locator('.ring title').count()).toBe(0);
  await figure.locator('[data-at="1:2:2"]').hover();
  await expect
    .poll(said(page))
    .toEqual([expect.stringMatching(/^Entry 2 of Alice, from term 1 A client’s command: x=1\. It is not committed\./)]);
  await expect.poll(() => figure.locator('.log-detail').isVisible()).toBe(false);
  await expect.poll(() => figure.boundingBox()).toEqual(box);
  await expect(faults(page)).resolves.toEqual([]);

  await page.keyboard.press('Escape');
  await expect.poll(said(page)).toEqual([]);
  await expect(wasmOf(page)).resolves.toEqual([]);
  expect(problems).toEqual([]);
});

test('a tap explains, in Chinese and inside a narrow figure, and a tap elsewhere closes', async () => {
  const { page, figure } = await open(STORY, { lang: 'zh' }, PHONE);
  for (const [mark, text] of [
    ['[data-server="1"]', /^心跳定时器/],
    ['[data-server="2"]', /^选举定时器.*Bob/],
    ['[data-at="3:1:1"]', /^Carol 的日志条目 1/],
  ] as const) {
    await tap(figure.locator(mark));
    await expect.poll(said(page)).toEqual([expect.stringMatching(text)]);
    await expectInside(page.getByRole('tooltip'), figure);
  }
  await tap(figure.getByText('Alice replicates.', { exact: true }));
  await expect.poll(said(page)).toEqual([]);
});

test('a tap that crashes a server explains nothing', async () => {
  const { page, figure } = await open(STORY, { allow: 'crash' }, PHONE);
  await tap(figure.locator('[data-at="1:1:1"]'));
  await expect.poll(said(page)).toHaveLength(1);
  await tap(figure.locator('[data-server="2"]'));
  await figure.locator('[data-server="2"].crashed').waitFor();
  await expect(said(page)()).resolves.toEqual([]);
});

test('a tap that plays or pauses explains nothing', async () => {
  const { page, figure } = await open(`${STORY}; wait 20s; > Later.`, { controls: 'none' }, { hasTouch: true });
  await figure.locator('[data-server="2"]').hover();
  await expect.poll(said(page)).toHaveLength(1);
  await tap(figure.locator('[data-server="3"]'));
  await expect.poll(said(page)).toEqual([]);
});

test('each run of a comparison is explained by itself', async () => {
  const text = 'servers 3; compare pre-vote; elect S1; isolate S3; timeout S3; wait 100ms; > S3 is cut off.';
  const { page, figure } = await open(text, { compare: '' });
  for (const run of [0, 1]) {
    await figure.locator('[data-server="3"]').nth(run).hover();
    await expect.poll(said(page)).toEqual([expect.stringContaining('S3 tries again')]);
  }
});

test.for(['reduce', 'no-preference'] as const)(
  'servers take new seats for a partition, with motion set to %s',
  async (reducedMotion) => {
    const text = 'servers 5; elect S1; > Together.; partition S1 S3 | S2 S4 S5; wait 10ms; > Apart.';
    const { figure } = await open(text, { height: '400' }, { reducedMotion });
    const x = async (id: number) => (await figure.locator(`[data-server="${id}"] .halo`).boundingBox())?.x ?? 0;
    await expect.poll(async () => Math.abs((await x(2)) + (await x(5)) - 2 * (await x(1)))).toBeLessThan(1);
    const seats = await figure.evaluate(async (element: Playground) => {
      const seat = () => element.shadowRoot?.querySelector('[data-server="2"]')?.getAttribute('transform');
      // The clock advances only by frames, so that a slow machine sees the same ones.
      let now = performance.now();
      performance.now = () => now;
      const seen = new Set([seat()]);
      await element.goTo(2);
      for (let frame = 0; frame < 8; frame++, now += 60) {
        await new Promise(requestAnimationFrame);
        seen.add(seat());
      }
      return seen.size;
    });
    if (reducedMotion === 'reduce') expect(seats).toBe(2);
    else expect(seats).toBeGreaterThan(3);
  },
);
