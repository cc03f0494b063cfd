// <raft-contrast>: designs other than Raft, with the same network, clients and consistency checkers.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { contrast as zh } from '../../src/i18n/zh/contrast.js';
import { faultsIn } from '../support/axe.js';
import { useSite } from '../support/harness.js';

type Contrast = HTMLElementTagNameMap['raft-contrast'];

const site = useSite();

async function open(scenario: string, options = {}): Promise<{ page: Page; element: Locator; problems: string[] }> {
  const { page, problems } = await site.visit(`#scenario=${scenario}`, { reducedMotion: 'reduce', ...options });
  const element = page.locator('raft-contrast');
  await page.waitForFunction(() => document.querySelector('raft-contrast')?.cluster != null);
  return { page, element, problems };
}

/** Advances to a simulated time and redraws. */
const advance = (element: Locator, timeMs: number) =>
  element.evaluate(async (node: Contrast, time) => {
    node.cluster?.advanceTo(time, 100_000);
    node.refresh();
  }, timeMs);

const count = (element: Locator, name: string) => element.locator(`[data-count="${name}"]`).textContent();

test('with R + W > N a read sees the latest write; with smaller quorums it does not, and the checker says so', {
  tags: 'quick',
}, async () => {
  const { page, element, problems } = await open('read-write-quorums');
  await expect.poll(() => page.locator('raft-playground').isVisible()).toBe(false);
  await advance(element, 400);
  await expect.poll(() => count(element, 'staleReads')).toBe('0');
  await expect.poll(() => element.locator('.overlap').textContent()).toContain('R + W = 4 > N = 3');
  // Pointing at the history shows the servers' values at that time, and does not move the run.
  const told = async () => {
    await element.locator('.history .chart').hover({ position: { x: 200, y: 20 } });
    return (await element.locator('.history .held').allTextContents()).join();
  };
  await expect.poll(told).toContain('x = ');
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.view().timeMs)).toBe(400);
  // The same script with other quorums, up to the same moment.
  await element.locator('[data-quorum="r"]').fill('1');
  await expect.poll(() => element.locator('.overlap').textContent()).toContain('R + W = 3 ≤ N = 3');
  await element.locator('[data-quorum="w"]').fill('1');
  await expect.poll(() => element.locator('.overlap').textContent()).toContain('R + W = 2 ≤ N = 3');
  await expect.poll(() => count(element, 'staleReads')).toBe('1');
  await element.locator('[data-do="check-history"]').click();
  await element.locator('.rung[data-level="linearizable"].violated').waitFor();
  expect(problems).toEqual([]);
});

test('`highlight` draws the read and write sets, and the drawing follows the sliders', async () => {
  const { element, problems } = await open('read-write-quorums', { viewport: { width: 1366, height: 660 } });
  const drawing = element.locator('.drawing');
  const description = () => drawing.getByRole('img').getAttribute('aria-label');
  await advance(element, 400);
  await element.evaluate((node) => node.setAttribute('highlight', 'S1 overlap:b'));
  await element.locator('[data-server="1"].highlighted').waitFor();
  await expect.poll(description).toMatch(/2 \+ 2 > 3.*In both sets: S2/);
  await element.locator('[data-quorum="r"]').fill('1');
  await expect.poll(description).toMatch(/1 \+ 2 ≤ 3.*stale read/);
  await expect.poll(() => faultsIn(element)).toEqual([]);
  await element.evaluate((node) => node.removeAttribute('highlight'));
  await drawing.waitFor({ state: 'hidden' });
  expect(problems).toEqual([]);
});

test('a primary that answers first loses a write when it dies: by hand, with the keyboard', async () => {
  const { page, element, problems } = await open('async-primary');
  await element.locator('[data-do="variant"]').selectOption({ index: 1 });
  await expect.poll(() => element.getAttribute('variant')).toBe('no-fail-over');
  await page.waitForFunction(() => document.querySelector('raft-contrast')?.moments.length === 3);
  await advance(element, 165);
  await expect.poll(() => element.locator('[part="caption"]').textContent()).toContain('Failover is off');
  await element.locator('[data-act="crash 1"]').press('Enter');
  await element.locator('[data-act="timeout 2"]').press('Enter');
  await element.locator('.request button[value="read"]').press('Enter');
  await expect.poll(() => count(element, 'staleReads')).toBe('1');
  await element.locator('[data-panel="inspect"]').press('ArrowRight');
  await expect.poll(() => element.locator('.baseline-events').textContent()).toContain('S2 becomes primary in epoch 2');
  // An event leads back to its step.
  const step = await element.evaluate((node: Contrast) => node.cluster?.view().step);
  await element.locator('.baseline-events .crashed button').last().press('Enter');
  const past = () => element.evaluate((node: Contrast) => node.cluster?.view().step);
  await expect.poll(past).toBeLessThan(step ?? 0);
  await page.keyboard.press('End');
  await expect.poll(past).toBe(step);
  expect(problems).toEqual([]);
});

test('the lesson layout plays to a step, lets the user leave the story and return, and runs a changed scenario', async () => {
  const { page, element, problems } = await open('read-write-quorums', { reducedMotion: 'no-preference' });
  const heard = await element.evaluateHandle((node: Contrast) => {
    const details: unknown[] = [];
    node.addEventListener('momentchange', (event) => details.push((event as CustomEvent).detail));
    node.setAttribute('layout', 'lesson');
    node.setAttribute('start', '1');
    return details;
  });
  const reaches = (number: number, inStory: boolean) =>
    expect.poll(() => heard.evaluate((all) => all.at(-1))).toEqual({ number, inStory });
  await reaches(1, true);
  await expect.poll(() => element.locator('.story-track .moment').count()).toBe(4);

  await element.evaluate((node: Contrast) => node.playTo(2));
  await reaches(2, true);
  await page.waitForFunction(() => !document.querySelector('raft-contrast')?.playing);
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.view().timeMs)).toBe(190);
  await element.locator('[data-server="3"].highlighted').waitFor();
  await element.locator('[data-client-mark="a"].highlighted').waitFor();
  await expect.poll(() => faultsIn(element)).toEqual([]);

  await element.locator('[data-server="2"]').press('Enter');
  await page.keyboard.press('Enter');
  await element.locator('[data-server="2"].crashed').waitFor();
  await reaches(0, false);
  await element.evaluate((node: Contrast) => node.goTo(4));
  await reaches(4, true);
  await expect.poll(() => element.locator('[data-server].crashed').count()).toBe(0);

  const harmWith = (r: number, w: number) =>
    element.evaluate(
      async (node: Contrast, sizes) => {
        const ready = () => new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
        node.removeAttribute('scenario');
        node.setAttribute('scenario', 'read-write-quorums');
        node.setAttribute('variant', 'lossy-network');
        await ready();
        const scenario = structuredClone(node.cluster?.scenario);
        Object.assign(scenario?.cluster.design ?? {}, sizes);
        await node.load(scenario ?? {});
        node.seek(Number.MAX_SAFE_INTEGER);
        return [node.cluster?.view().staleReads, node.cluster?.view().conflicts, node.moments.length];
      },
      { r, w },
    );
  await expect(harmWith(1, 1)).resolves.toEqual([8, 6, 0]);
  await expect(harmWith(1, 5)).resolves.toEqual([0, 0, 0]);
  expect(problems).toEqual([]);
});

test('the stage has the menus of a Raft run, with failover in place of the election timeout', async () => {
  const { element, problems } = await open('async-primary&start=1');
  const choose = async (server: number, name: string) => {
    await element.locator(`[data-server="${server}"]`).click();
    await element.getByRole('menuitem', { name }).click();
  };
  await choose(1, 'Isolate');
  await choose(2, 'Promote');
  await expect
    .poll(() => element.locator('[data-server="2"]').getAttribute('aria-label'))
    .toContain('S2, Primary, epoch 2');
  await element.locator('.heal-wall').click();
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.view().cut)).toEqual([]);
  // What only a Raft run can serve is not offered.
  await expect.poll(() => element.getByRole('tab').allTextContents()).toEqual(['Inspect', 'Events']);
  await expect.poll(() => element.locator('.corner button:visible').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('an address opens a step of a variant, and `end` drops the rest of the script', async () => {
  const { page, element, problems } = await open('write-all&variant=primary-down&start=1&end=1');
  await expect
    .poll(() => element.locator('[part="caption"]').textContent())
    .toContain('the server that crashes is the primary');
  await advance(element, 1_000);
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.history().length)).toBe(1);
  await element.locator('[data-do="variant"]').selectOption({ index: 0 });
  await page.waitForFunction(() => document.querySelector('raft-contrast')?.moments.length === 5);
  expect(new URL(page.url()).hash).toBe('#scenario=write-all');
  expect(problems).toEqual([]);
});

test('one server down stops all writes where all must have them, and says so in Chinese', async () => {
  const { page, element, problems } = await open('write-all');
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('.design').textContent()).toBe(zh.about.writeAll);
  await element.locator('[data-act="crash 3"]').click();
  await element.locator('.request button[value="write"]').click();
  await advance(element, 400);
  const { operations } = await element.evaluate((node: Contrast) => {
    const outcomes = node.cluster?.history().map(({ client, outcome }) => [client, outcome]);
    return { operations: outcomes };
  });
  expect(operations).toContainEqual(['me', null]);
  expect(problems).toEqual([]);
});

test('clients append, delete, and set a key only if it holds something; auto traffic adds clients', async () => {
  const { page, element, problems } = await open('write-all');
  const form = element.locator('.request');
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
    element.evaluate((node: Contrast) =>
      node.cluster?.history().flatMap(({ key, kind, value, matched }) => (key === 'k' ? [[kind, value, matched]] : [])),
    );
  await advance(element, 500);
  await expect.poll(told).toEqual([
    ['put', '1', null],
    ['append', '2', null],
    ['cas', '3', false],
    ['cas', '4', true],
    ['get', '4', null],
    ['delete', null, null],
  ]);

  const before = await element.evaluateHandle((node: Contrast) => node.cluster);
  await element.locator('[data-do="traffic"]').click();
  await page.waitForFunction((old) => document.querySelector('raft-contrast')?.cluster !== old, before);
  await advance(element, 3_000);
  const asked = await element.evaluate((node: Contrast) => node.cluster?.view().operations);
  expect(asked).toBeGreaterThan(20);
  await element.locator('[data-do="check-history"]').click();
  await element.locator('.rung[data-level="linearizable"].holds').waitFor();
  expect(problems).toEqual([]);
});

test('axe finds no fault, and a narrow page does not scroll sideways', async () => {
  const { page, element } = await open('read-write-quorums', { viewport: { width: 360, height: 780 } });
  await advance(element, 300);
  await expect.poll(() => faultsIn(element)).toEqual([]);
  await expect
    .poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth))
    .toBeLessThanOrEqual(0);
});

test('another language goes on with the run, and another experiment brings the playground back', async () => {
  const { page, element, problems } = await open('read-write-quorums');
  const first = await element.evaluateHandle((node: Contrast) => node.cluster);
  await element.locator('[data-do="variant"]').focus();
  await element.locator('select:focus').selectOption({ index: 1 });
  await page.waitForFunction((old) => {
    const now = document.querySelector('raft-contrast')?.cluster;
    return now && now !== old;
  }, first);
  // The focus stays where it was.
  await expect
    .poll(() => element.evaluate((node) => node.shadowRoot?.activeElement?.getAttribute('data-do')))
    .toBe('variant');
  await advance(element, 300);
  const before = await count(element, 'staleReads');
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('[data-do="check-history"]').textContent()).toMatch(/\p{Script=Han}/u);
  await expect
    .poll(() => element.locator('[data-do="variant"]').inputValue())
    .toBe(await element.getAttribute('variant'));
  await expect.poll(() => element.evaluate((node: Contrast) => node.cluster?.view().timeMs)).toBe(300);
  await expect.poll(() => count(element, 'staleReads')).toBe(before);
  await page.locator('#experiments').selectOption('scenario=split-brain');
  await expect.poll(() => page.locator('raft-playground').isVisible()).toBe(true);
  await expect.poll(() => page.locator('raft-contrast').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a design that cannot be loaded is reported, and another experiment still opens', async () => {
  const { page } = await site.visit('#servers=3', { reducedMotion: 'reduce' });
  await page.route(/raft-contrast\.js/, (route) => route.abort());
  await page.locator('#experiments').selectOption('scenario=write-all');
  await page.getByRole('alert').filter({ hasText: 'could not be loaded' }).waitFor();
  await page.locator('#experiments').selectOption('scenario=split-brain');
  await expect.poll(() => page.locator('raft-playground').isVisible()).toBe(true);
  await expect.poll(() => page.locator('#missing').isVisible()).toBe(false);
});

test('on a laptop everything is visible without scrolling, and nothing moves the stage', async () => {
  for (const scenario of ['write-all', 'async-primary', 'read-write-quorums']) {
    const { page, element, problems } = await open(scenario, { viewport: { width: 1366, height: 660 } });
    const stage = await element.locator('.ring-slot').boundingBox();
    await advance(element, 2_000);
    await element.locator('[data-do="check-history"]').click();
    await element.locator('.rung').first().waitFor();
    await expect.poll(() => element.locator('.ring-slot').boundingBox()).toEqual(stage);
    const overflows = (node: Element) => node.scrollHeight > node.clientHeight || node.scrollWidth > node.clientWidth;
    for (const box of ['html', 'body > main', 'raft-contrast .main', 'raft-contrast .request'])
      await expect.poll(() => page.locator(box).evaluate(overflows), { message: `${scenario} ${box}` }).toBe(false);
    expect(problems).toEqual([]);
    await page.goto('about:blank');
  }
});

test('playingchange reports Play and Pause', async () => {
  const { element, problems } = await open('read-write-quorums');
  const heard = await element.evaluateHandle((node: Contrast) => {
    const details: boolean[] = [];
    node.addEventListener('playingchange', (event) => details.push((event as CustomEvent).detail.playing));
    node.play();
    return details;
  });
  await expect.poll(() => heard.jsonValue()).toEqual([true]);
  await element.evaluate((node: Contrast) => node.pause());
  await expect.poll(() => heard.jsonValue()).toEqual([true, false]);
  expect(problems).toEqual([]);
});
