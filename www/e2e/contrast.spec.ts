// Other designs than Raft: the same network, clients and judges, and what each of them costs.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from './axe.js';
import { useSite } from './harness.js';

const site = useSite();

async function open(scenario: string, options = {}): Promise<{ page: Page; element: Locator; problems: string[] }> {
  const { page, problems } = await site.visit(`#scenario=${scenario}`, { reducedMotion: 'reduce', ...options });
  const element = page.locator('raft-contrast');
  await page.waitForFunction(() => document.querySelector('raft-contrast')?.cluster != null);
  return { page, element, problems };
}

/** Lets simulated time pass up to a moment, and shows it. */
const advance = (element: Locator, timeMs: number) =>
  element.evaluate(async (node: HTMLElementTagNameMap['raft-contrast'], time) => {
    node.cluster?.advanceTo(time, 100_000);
    node.refresh();
  }, timeMs);

const tally = (element: Locator, name: string) => element.locator(`[data-tally="${name}"]`).textContent();

test('with R + W > N a read sees the latest write; with smaller quorums it does not, and the judges say so', async () => {
  const { page, element, problems } = await open('read-write-quorums');
  expect(await page.locator('raft-playground').isVisible()).toBe(false);
  await advance(element, 400);
  expect(await tally(element, 'staleReads')).toBe('0');
  expect(await element.locator('.overlap').textContent()).toContain('R + W = 4 > N = 3');
  // What the servers had at a moment is told where the pointer is, and they stay where they are.
  const told = async () => {
    await element.locator('.history .chart').hover({ position: { x: 200, y: 20 } });
    return (await element.locator('.history .held').allTextContents()).join();
  };
  await expect.poll(told).toContain('x = ');
  expect(await element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster?.view().timeMs)).toBe(
    400,
  );
  // The same script with other quorums, up to the same moment.
  for (const name of ['r', 'w']) {
    const before = await element.evaluateHandle((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster);
    await element.locator(`[data-quorum="${name}"]`).fill('1');
    await page.waitForFunction((old) => document.querySelector('raft-contrast')?.cluster !== old, before);
  }
  await expect.poll(() => element.locator('.overlap').textContent()).toContain('R + W = 2 ≤ N = 3');
  await expect.poll(() => tally(element, 'staleReads')).toBe('1');
  await element.locator('[data-do="judge"]').click();
  await element.locator('.rung[data-level="linearizable"].violated').waitFor();
  expect(problems).toEqual([]);
});

test('a primary that answers first loses a write when it dies: by hand, with the keyboard', async () => {
  const { page, element, problems } = await open('async-primary');
  await element.locator('[data-do="course"]').selectOption({ index: 1 });
  await expect.poll(() => element.locator('h2').textContent()).toContain('Without fail-over');
  await advance(element, 165);
  await element.locator('[data-act="crash 1"]').press('Enter');
  await element.locator('[data-act="timeout 2"]').press('Enter');
  await element.locator('.contrast-client button[value="read"]').press('Enter');
  await expect.poll(() => tally(element, 'staleReads')).toBe('1');
  expect(await element.locator('.happened').textContent()).toContain('S2 takes over as primary of epoch 2');
  // Its moment can be visited again.
  const step = await element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster?.view().step);
  await element.locator('.happened .crashed button').last().press('Enter');
  const past = () => element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster?.view().step);
  expect(await past()).toBeLessThan(step ?? 0);
  await page.keyboard.press('Tab');
  expect(problems).toEqual([]);
});

test('one server down stops all writes where all must have them, and says so in Chinese', async () => {
  const { page, element, problems } = await open('write-all');
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('.design').textContent()).toContain('不是 Raft');
  await element.locator('[data-act="crash 3"]').click();
  await element.locator('.contrast-client button[value="write"]').click();
  await advance(element, 400);
  const { operations } = await element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) => {
    const outcomes = node.cluster?.history().map(({ client, outcome }) => [client, outcome]);
    return { operations: outcomes };
  });
  expect(operations).toContainEqual(['me', null]);
  expect(problems).toEqual([]);
});

test('clients append, delete, and set a key only if it holds something; five more ask all the time', async () => {
  const { page, element, problems } = await open('write-all');
  const form = element.locator('.contrast-client');
  const say = async (expected: string, value: string, button: string) => {
    await form.locator('[name="expected"]').fill(expected);
    await form.locator('[name="value"]').fill(value);
    await form.locator(`button[value="${button}"]`).click();
  };
  await form.locator('[name="key"]').fill('k');
  await say('', '1', 'write');
  await say('', '2', 'append');
  await say('1', '3', 'write');
  await say('12', '4', 'write');
  await say('', '', 'read');
  await say('', '', 'delete');
  const told = () =>
    element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) =>
      node.cluster?.history().flatMap(({ key, kind, value, matched }) => (key === 'k' ? [[kind, value, matched]] : [])),
    );
  await advance(element, 500);
  expect(await told()).toEqual([
    ['put', '1', null],
    ['append', '2', null],
    ['cas', '3', false],
    ['cas', '4', true],
    ['get', '4', null],
    ['delete', null, null],
  ]);

  const before = await element.evaluateHandle((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster);
  await element.locator('[data-do="busy"]').check();
  await page.waitForFunction((old) => document.querySelector('raft-contrast')?.cluster !== old, before);
  await advance(element, 3_000);
  const asked = await element.evaluate(
    (node: HTMLElementTagNameMap['raft-contrast']) => node.cluster?.view().operations,
  );
  expect(asked).toBeGreaterThan(20);
  await element.locator('[data-do="judge"]').click();
  await element.locator('.rung[data-level="linearizable"].holds').waitFor();
  expect(problems).toEqual([]);
});

test('it is legible for everybody, in both themes and on a narrow screen', async () => {
  const { page, element } = await open('read-write-quorums', { viewport: { width: 360, height: 780 } });
  await advance(element, 300);
  expect(await faultsIn(element)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
});

test('another language goes on with the run, and another experiment brings the playground back', async () => {
  const { page, element, problems } = await open('read-write-quorums');
  const first = await element.evaluateHandle((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster);
  await element.locator('[data-do="course"]').focus();
  await page.keyboard.press('ArrowDown');
  await page.waitForFunction((old) => {
    const now = document.querySelector('raft-contrast')?.cluster;
    return now && now !== old;
  }, first);
  // The keyboard goes on where it was.
  expect(await element.evaluate((node) => node.shadowRoot?.activeElement?.getAttribute('data-do'))).toBe('course');
  await advance(element, 300);
  const before = await tally(element, 'staleReads');
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('[data-do="judge"]').textContent()).toMatch(/\p{Script=Han}/u);
  expect(await element.locator('[data-do="course"]').inputValue()).toBe('1');
  expect(await element.evaluate((node: HTMLElementTagNameMap['raft-contrast']) => node.cluster?.view().timeMs)).toBe(
    300,
  );
  expect(await tally(element, 'staleReads')).toBe(before);
  await page.locator('#experiments').selectOption('scenario=split-brain');
  await expect.poll(() => page.locator('raft-playground').isVisible()).toBe(true);
  expect(await page.locator('raft-contrast').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a design that cannot be loaded is told of, and leaves room for another experiment', async () => {
  const { page } = await site.visit('#servers=3', { reducedMotion: 'reduce' });
  await page.route(/raft-contrast\.js/, (route) => route.abort());
  await page.locator('#experiments').selectOption('scenario=write-all');
  await page.getByRole('alert').filter({ hasText: 'could not be loaded' }).waitFor();
  await page.locator('#experiments').selectOption('scenario=split-brain');
  await expect.poll(() => page.locator('raft-playground').isVisible()).toBe(true);
  expect(await page.locator('#missing').isVisible()).toBe(false);
});
