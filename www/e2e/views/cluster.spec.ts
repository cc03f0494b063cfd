// The stage: partitions, links, quorums and membership.

import type { Locator, Page } from 'playwright-core';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Cluster } from '../../src/engine.js';
import { faultsIn } from '../support/axe.js';
import { ready, tabTo } from '../support/element.js';
import { type Site, useSite } from '../support/harness.js';
import { slide } from '../support/pointing.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** Opens a run and lets it come to a leader. */
async function open(hash: string, options: Parameters<Site['visit']>[1] = {}): Promise<void> {
  ({ page, problems } = await site.visit(hash, options));
  element = await ready(page);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.pause();
    node.cluster?.runUntil({ type: 'leader' });
    node.refresh();
  });
}

/** Does something to the cluster, and shows it. */
async function act<T>(work: (cluster: Cluster) => T): Promise<T> {
  const cluster = await element.evaluateHandle((node: HTMLElementTagNameMap['raft-playground']) => {
    if (!node.cluster) throw new Error('no cluster');
    return node.cluster;
  });
  const result = await cluster.evaluate(work);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.refresh());
  return result as T;
}

const cutPairs = () =>
  act((cluster) => {
    const frame = cluster.frame();
    return frame.servers.flatMap((a) =>
      frame.servers.filter((b) => frame.cut(a.id, b.id)).map((b) => `${a.id}${b.id}`),
    );
  });

async function centre(id: number): Promise<{ x: number; y: number }> {
  const box = await element.locator(`[data-server="${id}"] .shape`).boundingBox();
  if (!box) throw new Error(`S${id} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function drag(points: { x: number; y: number }[], key?: string): Promise<void> {
  const [first, ...rest] = points;
  if (!first) return;
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y);
  if (key) await page.keyboard.press(key);
  await page.mouse.up();
}

describe('five servers', () => {
  beforeEach(() => open('#servers=5&seed=11'));

  test('a lasso around a server cuts it off from the others, unless Escape lets go of it', async () => {
    const { x, y } = await centre(3);
    const lasso = Array.from({ length: 26 }, (_, i) => ({
      x: x + 62 * Math.cos((i / 25) * 6.2),
      y: y + 62 * Math.sin((i / 25) * 6.2),
    }));
    await drag(lasso, 'Escape');
    await expect.poll(cutPairs).toEqual([]);
    await drag(lasso);
    await expect.poll(cutPairs).toEqual(['13', '23', '31', '32', '34', '35', '43', '53']);
    expect(problems).toEqual([]);
  });

  test('with the keyboard, marked servers are cut off', async () => {
    await tabTo(page, '[data-server]');
    await page.keyboard.press('m');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('m');
    await expect.poll(() => element.locator('.server.picked:not(.labels)').count()).toBe(2);
    await expect.poll(() => element.locator('[data-server="3"]').getAttribute('aria-label')).toContain('picked');
    await page.keyboard.press('m');
    await expect.poll(() => element.locator('.server.picked:not(.labels)').count()).toBe(1);
    await page.keyboard.press('m');
    await page.keyboard.press('Enter');
    await expect.poll(cutPairs).toHaveLength(12);
    await expect.poll(() => element.locator('.link.cut').count()).toBe(6);
    expect(problems).toEqual([]);
  });

  test('a stroke from one server to another opens their link, which becomes slow and lossy one way', {
    tags: 'quick',
  }, async () => {
    await drag([await centre(2), { x: 400, y: 500 }, await centre(4)]);
    const form = element.locator('.link-form');
    await expect.poll(() => form.getAttribute('aria-label')).toBe('Link S2 – S4');
    await form.locator('[name="direction"]').selectOption('back');
    await form.locator('[name="min"]').fill('40');
    await form.locator('[name="max"]').fill('60');
    await form.locator('[name="loss"]').fill('30');
    await form.locator('[data-do="apply"]').click();
    const link = element.locator('[data-link="2 4"]');
    await expect
      .poll(() => link.getAttribute('aria-label'))
      .toBe('Link S2 – S4; from S2 to S4: connected; from S4 to S2: 40–60 ms · 30% loss');
    await expect.poll(() => link.locator('.way').count()).toBe(2);
    await expect.poll(() => link.locator('.way.slow.lossy .line').getAttribute('d')).toContain('Q');
    await expect.poll(() => element.locator('.link-words', { hasText: '40–60 ms' }).isVisible()).toBe(true);
    // What it shows is how the engine carries messages.
    const times = await act((cluster) => {
      cluster.runUntil({ type: 'message', from: 4, to: 2 });
      return cluster
        .messages()
        .flatMap(({ from, to, sentMs, arrivesMs }) => (from === 4 && to === 2 ? [(arrivesMs ?? 0) - sentMs] : []));
    });
    for (const ms of times) expect(ms).toBeGreaterThanOrEqual(40);
    await form.locator('[data-act="cut"]').click();
    await expect.poll(cutPairs).toEqual(['42']);
    await form.locator('[data-act="mend"]').click();
    await form.locator('[data-do="usual"]').click();
    await expect.poll(() => link.getAttribute('class')).toContain('whole');
    expect(problems).toEqual([]);
  });

  test('with the keyboard, a link is chosen, cut one way and made slow', async () => {
    await tabTo(page, '[data-server]');
    await page.keyboard.press('2');
    await page.keyboard.press('l');
    const focused = () => page.evaluate(() => document.activeElement?.shadowRoot?.activeElement?.getAttribute('name'));
    await expect.poll(focused).toBe('to');
    await element.locator('select:focus').selectOption('4');
    await expect.poll(() => element.locator('.link-form').getAttribute('aria-label')).toBe('Link S2 – S4');
    await page.keyboard.press('Tab');
    await expect.poll(focused).toBe('direction');
    await element.locator('select:focus').selectOption('there');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect.poll(cutPairs).toEqual(['24']);
    await page.keyboard.press('Tab');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('90');
    await page.keyboard.press('Tab');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('95');
    await page.keyboard.press('Enter');
    await expect.poll(() => element.locator('[data-link="2 4"]').getAttribute('aria-label')).toContain('cut, 90–95 ms');
    await tabTo(page, '[data-do="closeLink"]');
    await page.keyboard.press('Enter');
    await expect.poll(() => element.locator('.link-form').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test('bad numbers for a link are refused where they are written', async () => {
    await drag([await centre(2), { x: 400, y: 500 }, await centre(4)]);
    await element.locator('[name="loss"]').fill('130');
    await element.locator('[data-do="apply"]').click();
    await expect
      .poll(() => element.locator('[name="loss"]').evaluate((node: HTMLInputElement) => node.validity.valid))
      .toBe(false);
    await expect.poll(() => element.locator('[data-link="2 4"]').getAttribute('class')).toContain('whole');
  });

  test('the quorums of the last election and commit are drawn on demand, with the servers in both', async () => {
    const leader = await act((cluster) => {
      const first = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 0;
      cluster.runUntil({ type: 'committed', server: first, index: 1 });
      cluster.crash(first);
      cluster.runUntil({ type: 'leader' });
      return cluster.frame().servers.find(({ role, status }) => role === 3 && status === 0)?.id;
    });
    await element.locator('[data-server].crashed').waitFor();
    await expect.poll(() => element.locator('[data-server].elected').count()).toBe(0);
    await element.locator('.ring-legend summary').click();
    await element.locator('[data-do="quorums"]').click();
    await expect
      .poll(() => element.locator('.decided li.elected').textContent())
      .toContain(`elected S${leader} for term`);
    await expect.poll(() => element.locator('.decided li.commits').textContent()).toContain('committed entry 1');
    const [elected, commits, shared] = await Promise.all(
      ['elected', 'commits', 'shared'].map((name) => element.locator(`[data-server].${name}`).count()),
    );
    expect([elected, commits]).toEqual([3, 3]);
    expect(shared).toBeGreaterThan(0);
    await expect.poll(() => element.locator('.quorum.election').getAttribute('d')).toMatch(/Z$/);
    await expect
      .poll(() => element.locator('[data-server].shared').first().getAttribute('aria-label'))
      .toMatch(/quorum of the last election, in the quorum of the last commit/);
    await element.locator('[data-server="1"]').focus();
    await page.keyboard.press('q');
    await expect.poll(() => element.locator('[data-server].elected').count()).toBe(0);
    await expect.poll(() => element.locator('.quorum.election').getAttribute('d')).toBe('');
    await element.locator('[data-do="quorums"]').click();
    await expect.poll(() => element.locator('[data-server].elected').count()).toBe(3);
    expect(problems).toEqual([]);
  });

  test('a lost message is seen where it ended, and again when one goes back', async () => {
    await act((cluster) => {
      cluster.act({ type: 'setLoss', permille: 1000 });
      cluster.runUntil({ type: 'role', server: 1, role: 'preCandidate' }, { maxSteps: 200 });
      cluster.advance(60);
    });
    await act((cluster) => {
      const lost = cluster.events({ limit: 10_000 }).findLast(({ kind }) => kind === 'lost');
      cluster.seek(lost?.step ?? 0);
    });
    const before = await element.locator('.loss').count();
    expect(before).toBeGreaterThan(0);
    await expect.poll(() => element.locator('.loss.chance .why').first().textContent()).toBe('lost');
    await act((cluster) => cluster.stepBack(50));
    await act((cluster) => {
      const lost = cluster.events({ limit: 10_000 }).findLast(({ kind }) => kind === 'lost');
      if (lost) throw new Error('nothing was lost so early');
      for (let i = 0; i < 50; i++) cluster.step();
    });
    await expect.poll(() => element.locator('.loss').count()).toBe(before);
    expect(problems).toEqual([]);
  });

  test('the sheet names the keys', async () => {
    await element.locator('[data-server="1"]').focus();
    await page.keyboard.press('?');
    await element.locator('dialog dt').first().waitFor();
    const keys = await element.locator('dialog dt').allTextContents();
    for (const key of ['M', 'L', 'Q']) expect(keys.map((text) => text.trim())).toContain(key);
  });
});

for (const width of [1280, 360]) {
  test(`a finger draws, too: from a server a link, around a server a partition, ${width} px`, async () => {
    await open('#servers=5&seed=11', { hasTouch: true, reducedMotion: 'reduce', viewport: { width, height: 800 } });
    const ring = element.locator('.ring-view');
    await ring.evaluate((node) => node.scrollIntoView({ block: 'center' }));
    // Down the page, where the browser would rather scroll.
    await slide(page, [await centre(1), await centre(3)]);
    await expect.poll(() => element.locator('.link-form').count()).toBe(1);
    await expect.poll(() => element.locator('.link-form').getAttribute('aria-label')).toBe('Link S1 – S3');
    await element.locator('.link-form [data-act="cut"]').click();
    await expect.poll(cutPairs).toEqual(['13', '31']);
    await element.locator('[data-server="1"]').press('h');

    await element.locator('[data-server="1"]').press('p');
    await ring.evaluate((node) => node.scrollIntoView({ block: 'center' }));
    const { x, y } = await centre(3);
    // A finger that starts too near a server is taken to touch it.
    const radius = width > 360 ? 70 : 50;
    await slide(
      page,
      Array.from({ length: 13 }, (_, i) => ({ x: x + radius * Math.cos(i / 2), y: y + radius * Math.sin(i / 2) })),
    );
    await expect.poll(cutPairs).toEqual(['13', '23', '31', '32', '34', '35', '43', '53']);
    await element.getByRole('button', { name: 'Heal', exact: true }).click();

    // Any other stroke is left to the browser, which scrolls where there is something to scroll.
    const middle = { x: (await centre(1)).x, y: (await centre(2)).y + 20 };
    await slide(page, [{ x: middle.x, y: middle.y + 60 }, middle, { x: middle.x, y: middle.y - 150 }]);
    await expect.poll(cutPairs).toEqual([]);
    expect(problems).toEqual([]);
  });
}

test('on a stage that is scaled down, a drag still joins and parts the servers that it points at', async () => {
  await open('#servers=5&seed=11', { reducedMotion: 'reduce', viewport: { width: 240, height: 900 } });
  await element.locator('.ring-slot').evaluate(({ style }) => style.setProperty('max-inline-size', '220px'));
  const scale = () => element.locator('svg.ring').evaluate((ring: SVGSVGElement) => ring.getScreenCTM()?.a);
  await expect.poll(scale).toBeLessThan(0.8);
  const { x, y } = await centre(3);
  await drag(Array.from({ length: 13 }, (_, i) => ({ x: x + 30 * Math.cos(i / 2), y: y + 30 * Math.sin(i / 2) })));
  await expect.poll(cutPairs).toEqual(['13', '23', '31', '32', '34', '35', '43', '53']);
  await element.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect.poll(cutPairs).toEqual([]);
  await drag([await centre(1), await centre(4)]);
  await expect.poll(() => element.locator('.link-form').getAttribute('aria-label')).toBe('Link S1 – S4');
  expect(problems).toEqual([]);
});

test('a joint configuration has a table of its old and new voters', async () => {
  await open('#scenario=joint-consensus');
  await element.locator('[data-server]').first().waitFor();
  await expect.poll(() => element.locator('.voter-table').count()).toBe(0);
  await act((cluster) => {
    for (let i = 0; i < 20_000 && cluster.frame().header.joint === 0; i++) cluster.step();
  });
  await expect
    .poll(() => element.locator('.voter-table').getAttribute('aria-label'))
    .toMatch(/old voters of S1: S1, S2, S3;.*new voters of S1: S3, S4, S5;/);
  await expect
    .poll(() => element.locator('[data-server="1"]').getAttribute('aria-label'))
    .toContain('old configuration only');
  expect(problems).toEqual([]);
});

test('a learner is labeled as one', async () => {
  await open('#scenario=learners');
  await act((cluster) => {
    for (let i = 0; i < 20_000 && !cluster.frame().servers.some(({ member }) => member === 4); i++) cluster.step();
  });
  await expect.poll(() => element.locator('.labels.learner .word', { hasText: 'Learner' }).count()).toBeGreaterThan(0);
  await expect
    .poll(() => element.locator('[data-server]').evaluateAll((nodes) => nodes.map((n) => n.ariaLabel).join()))
    .toMatch(/learner without a vote/);
});

for (const [width, height] of [
  [1280, 900],
  [360, 800],
] as const) {
  test(`the names of 25 servers do not overlap at ${width} px`, async () => {
    await open('#servers=25&seed=3', { viewport: { width, height } });
    const boxes = await element.locator('.server.labels').evaluateAll((nodes) =>
      nodes.map((node) =>
        [...node.querySelectorAll('text')]
          .filter((text) => text.textContent && getComputedStyle(text).display !== 'none')
          .map((text) => text.getBoundingClientRect())
          .filter((box) => box.width > 0)
          .map(({ left, right, top, bottom }) => ({ left, right, top, bottom })),
      ),
    );
    expect(boxes).toHaveLength(25);
    const overlaps = boxes.flatMap((mine, i) =>
      boxes
        .slice(i + 1)
        .flatMap((others, k) =>
          mine.some((a) =>
            others.some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
          )
            ? [`S${i + 1} and S${i + k + 2}`]
            : [],
        ),
    );
    expect(overlaps).toEqual([]);
    const ring = await element.locator('.ring-view').boundingBox();
    for (const box of boxes.flat()) {
      expect(box.left).toBeGreaterThanOrEqual(ring?.x ?? 0);
      expect(box.right).toBeLessThanOrEqual((ring?.x ?? 0) + (ring?.width ?? 0));
    }
    expect(problems).toEqual([]);
  });
}

test('every link has one line, whether plain or not, and none stays behind in a smaller cluster', async () => {
  await open('#servers=5&seed=1');
  const lines = () =>
    element
      .locator('.link .line')
      .evaluateAll((paths) => paths.flatMap((path) => path.getAttribute('d')?.match(/M/g) ?? []).length);
  await expect.poll(lines).toBe(10);
  await act((cluster) => void cluster.cut(1, 2));
  await element.locator('.link.cut .line').waitFor({ state: 'attached' });
  await expect.poll(lines).toBe(10);
  await element.evaluate((node) => node.setAttribute('servers', '1'));
  await expect.poll(lines).toBe(0);
});

test('no accessibility fault that axe can find, with everything on it', async () => {
  await open('#scenario=joint-consensus');
  await act((cluster) => {
    for (let i = 0; i < 20_000 && cluster.frame().header.joint === 0; i++) cluster.step();
    cluster.act({ type: 'setLoss', a: 1, b: 2, permille: 500 });
  });
  await element.locator('[data-server="2"]').focus();
  // The link's form comes first, because L does nothing while the partition's form is open.
  await page.keyboard.press('l');
  await element.locator('.link-form:focus-within').waitFor();
  await element.locator('[data-server="2"]').press('m');
  await element.locator('.server.picked').waitFor();
  await expect.poll(() => element.locator('.link-form').count()).toBe(1);
  await expect.poll(() => faultsIn(element.locator('.main'))).toEqual([]);
});
