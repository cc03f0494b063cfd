// What a newcomer does in the first minutes.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { isInView, openLayout, openPanel, position, ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite, type VisitOptions } from '../support/harness.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
const blog = useBlog();
const PHONE = { viewport: { width: 390, height: 664 } };
let page: Page;
let element: Locator;

const advance = (ms: number) =>
  element.evaluate((node: Playground, ms) => {
    node.cluster?.advance(ms);
    node.refresh();
  }, ms);

/** S2 leads after 400 ms. */
async function open(ms = 400, options: VisitOptions = {}, path = '#servers=5&seed=1&preset=paper') {
  ({ page } = await site.visit(path, { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  if (ms > 0) await advance(ms);
}

const button = (name: string) => element.locator(`[data-do="${name}"]`).first();
const field = (name: string) => element.locator(`.client [name="${name}"]`);
const text = (selector: string) => async () => (await element.locator(selector).allTextContents()).join();
const isPlaying = () => element.evaluate((node: Playground) => node.playing);
const written = () => element.evaluate((node: Playground) => node.cluster?.history().map(({ value }) => value));

test('after a click Space plays and pauses, and after Tab it presses the button', { tags: 'quick' }, async () => {
  await open();
  await button('write').click();
  for (const expected of [true, false]) {
    await page.keyboard.press('Space');
    await expect.poll(isPlaying).toBe(expected);
  }
  await expect(written()).resolves.toHaveLength(1);
  for (const key of ['Tab', 'Shift+Tab', 'Space']) await page.keyboard.press(key);
  await expect.poll(written).toHaveLength(2);
});

test('in a lesson, Space presses the button that was clicked', async () => {
  await open(0, {}, 'learn/stale-read.html');
  await page.locator('.short-answer summary').click();
  await page.keyboard.press('Space');
  await page.locator('.short-answer:not([open])').waitFor();
});

test('Write sends the open form whole, and a field that cannot be sent says why', async () => {
  await open();
  await element.getByRole('button', { name: /^Edit the request/ }).click();
  const values = ['hello'.repeat(6), ''];
  for (const value of values) {
    await field('value').fill(value);
    await button('write').click();
    await advance(100);
  }
  for (const [name, typed, message] of [
    ['value', 'y'.repeat(2_001), 'Use at most 2000 characters.'],
    ['key', ' ', 'This field cannot be empty.'],
  ] as const) {
    await field(name).fill(typed);
    await button('write').click();
    const state = () => field(name).evaluate((it: HTMLInputElement) => [it.value, it.validationMessage]);
    await expect.poll(state).toEqual([typed, message]);
  }
  await expect(written()).resolves.toEqual(values);
});

test.for(['write', 'read'])('without a leader, a later %s says once how to get one', async (name) => {
  await open(0);
  await expect.poll(text('.narration')).toContain('Press Play');
  // A run's first action would wait for the election.
  await element.evaluate(({ cluster }: HTMLElementTagNameMap['raft-playground']) => {
    cluster?.act({ type: 'setClockRate', server: 1, permille: 1000 });
  });
  await button(name).click();
  await expect.poll(text('.narration')).toContain('There is no leader yet. Press Play');
  await expect.poll(text('.notice, .ring-client')).toBe('');
});

test("a server's first menu has both reads, and nothing that is disabled", async () => {
  await open();
  await element.locator('.ring [data-server="2"]').click();
  await expect.poll(text('[role="menuitem"]')).toContain('Read here,Read local state');
  await expect.poll(() => element.getByRole('menuitem', { disabled: true }).count()).toBe(0);
});

test('Undo takes back an interrupted search, and keeps the write', async () => {
  await open();
  await button('write').click();
  const { step } = await position(element);
  await openPanel(element, 'breakpoints');
  await element.getByRole('button', { name: /^Add( breakpoint)?$/ }).click();
  await element.evaluate((node: Playground) => {
    const interrupt = () => {
      node.pause();
      node.dataset.interrupted = '';
    };
    node.addEventListener('step', interrupt, { once: true });
  });
  await element
    .getByRole('button', { name: /^Run to next/ })
    .first()
    .click();
  await expect.poll(() => element.getAttribute('data-interrupted')).toBe('');
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(step);
  const searched = (await position(element)).step;
  await page.keyboard.press('Control+z');
  const heads = () => element.evaluate((node: Playground) => node.cluster?.branches().map(({ headStep }) => headStep));
  await expect.poll(heads).toEqual([searched, step]);
  await expect(written()).resolves.toHaveLength(1);
});

test('one lost heartbeat is drawn, beneath the words', async () => {
  await open(400, PHONE);
  await button('partition').click();
  await advance(110);
  await expect.poll(() => element.locator('.loss.append').count()).toBe(1);
  await expect.poll(() => element.locator('.losses ~ .wall').count()).toBe(1);
});

test('a partition lists the servers that were members then', async () => {
  await open();
  await button('partition').click();
  await button('heal').click();
  await button('addServer').click();
  await advance(500);
  await openPanel(element, 'events');
  await expect.poll(text('.panel.events')).toMatch(/partition: [S1-5 |]*S5[S1-5 |]*\(/);
});

test("the Lab's notice about the previous run can be closed", async () => {
  await open();
  await button('write').click();
  await openLayout(element, 'lab');
  await button('reset').click();
  await element.locator('.visit').getByRole('button', { name: 'Dismiss' }).click();
  await element.locator('.visit').waitFor({ state: 'hidden' });
});

test("the first page's caption has nothing to scroll after a move", async () => {
  ({ page } = await site.visit('', { reducedMotion: 'reduce' }));
  await page.locator('.landing .ring [data-server="1"]').click();
  await expect.poll(() => page.locator('.caption.result').evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
});

test.for([true, false])('a lesson offers its answer at once; with scripts: %s', async (javaScriptEnabled) => {
  ({ page } = await site.visit('learn/stale-read.html', { ...PHONE, javaScriptEnabled }));
  const answer = page.locator('.short-answer p');
  await expect.poll(() => answer.isVisible()).toBe(false);
  await page.getByText('Show the answer').click();
  await expect.poll(() => answer.innerText()).toContain('must confirm with a majority');
  if (!javaScriptEnabled) return;
  await ready(page);
  await expect.poll(() => isInView(answer)).toBe(true);
  await expect(page.evaluate(() => JSON.stringify(localStorage))).resolves.not.toContain('stale-read');
  await page.locator('.controls .next').click();
  await answer.waitFor({ state: 'hidden' });
});

test.for(['learn/stale-read.html', 'index.html#course'])('%s in an iframe leaves its page in place', async (path) => {
  const frame = `<iframe src="${site.url}${path}" width="660" height="500" style="margin-top: 2500px"></iframe>`;
  ({ page } = await site.visit(blog.publish(frame)));
  await page.frameLocator('iframe').locator('raft-playground .poster').first().waitFor({ state: 'attached' });
  await expect(page.evaluate(() => scrollY)).resolves.toBe(0);
});
