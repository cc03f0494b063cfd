// The menus of servers, messages and links, and what the stage shows of their results.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { tap } from '../support/pointing.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** Opens three servers that play in real time, and resolves to their leader. */
async function open(options: VisitOptions = {}): Promise<number> {
  const viewport = { width: 1366, height: 660 };
  ({ page, problems } = await site.visit('#servers=3&seed=1&preset=paper', {
    viewport,
    reducedMotion: 'reduce',
    ...options,
  }));
  element = await ready(page);
  await element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.setAttribute('speed', '1');
  });
  await element.locator('[data-do="play"]').click();
  await expect.poll(leaders).toHaveLength(1);
  return (await leaders())[0] as number;
}

const leaders = () =>
  element.locator('[data-server].leader').evaluateAll((marks) => marks.map(({ dataset }) => Number(dataset.server)));
const server = (id: number) => element.locator(`[data-server="${id}"]`);
const menu = () => element.locator('[role="menu"]');
const client = (name: string) => element.locator(`[data-client-mark="${name}"] .bubble`).textContent();
const label = async (id: number) => (await server(id).getAttribute('aria-label')) ?? '';

async function choose(id: number, item: string): Promise<void> {
  await server(id).click();
  if (item === 'snapshot') await menu().getByRole('menuitem', { name: 'Pause, snapshot, wipe…' }).click();
  await menu().locator(`[data-item="${item}"]`).click();
}

test('leadership is transferred from the menu of a follower', async () => {
  const target = ((await open()) % 3) + 1;
  await expect.poll(() => element.locator('[data-server]').count()).toBe(3);
  await choose(target, 'elect');
  await expect.poll(leaders).toEqual([target]);
  const transfers = await element.evaluate(({ cluster }: RaftPlayground) =>
    cluster?.lastEvents({ kinds: ['transferRequested'] }),
  );
  expect(transfers).toMatchObject([{ data: { target } }]);
  await expect.poll(() => menu().isVisible()).toBe(false);
  expect(problems).toEqual([]);
});

test('an open menu keeps its items through an election, and disables those that stop applying', async () => {
  const leader = await open();
  await element.evaluate((node: RaftPlayground) => node.pause());
  await choose(leader, 'crash');
  const id = (leader % 3) + 1;
  await server(id).click();
  const elect = menu().getByRole('menuitem', { name: 'Make leader' });
  await elect.focus();
  const items = () => menu().getByRole('menuitem').allInnerTexts();
  const before = await items();
  await element.evaluate((node: RaftPlayground, server) => {
    node.cluster?.timeout(server);
    node.play();
  }, id);
  await expect.poll(leaders).toEqual([id]);
  await expect.poll(() => elect.getAttribute('aria-disabled')).toBe('true');
  await expect.poll(items).toEqual(before);
  await expect.poll(() => menu().locator(':focus').innerText()).toBe('Make leader');
});

test('a deposed leader answers a stale read', { tags: 'quick' }, async () => {
  const old = await open();
  // Answers leave the stage as time passes, so the test moves the clock itself.
  const advance = (ms: number) =>
    element.evaluate((node: RaftPlayground, by) => {
      node.pause();
      node.cluster?.advance(by);
      node.refresh();
    }, ms);
  await advance(100);
  await choose(old, 'write');
  await advance(300);
  await expect.poll(() => client('A')).toMatch(/put x = 1\s*→ OK/);
  await choose(old, 'isolate');
  await advance(1_500);
  await expect.poll(leaders).toHaveLength(2);
  await expect.poll(() => element.locator('.wall').count()).toBe(1);
  await choose((await leaders()).find((id) => id !== old) as number, 'write');
  await advance(300);
  await expect.poll(() => client('A')).toMatch(/put x = 2\s*→ OK/);
  await choose(old, 'readLocal');
  await advance(300);
  await expect.poll(() => client('B')).toMatch(/get x\s*→ 1 \(stale\)/);
  await openPanel(element, 'rules');
  await element.locator('[data-rule="readIndex"]').click();
  await choose(old, 'read');
  await advance(300);
  await expect.poll(() => client('B')).toMatch(/get x\s*→ 1 \(stale\)/);
  await expect.poll(() => element.locator('.detail.stale').textContent()).toContain('x = 1');
  await element.locator('.violation-card').waitFor();
  await element.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect.poll(() => element.locator('.wall').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a partition is described without the spare servers', async () => {
  await open();
  await element.evaluate((node: RaftPlayground) => node.pause());
  await choose(1, 'isolate');
  await openPanel(element, 'events');
  const described = /partition: S1 \| S2 S3 \(/;
  await expect.poll(() => element.locator('.panel.events').textContent()).toMatch(described);
  await expect.poll(() => element.locator('.panel.events').textContent()).not.toMatch(/S[4-7]/);
});

test('a menu works with the keyboard, and axe finds no fault in it', async () => {
  const leader = await open();
  await choose(leader, 'write');
  await element.locator('[data-do="play"]').click();
  const focused = () => menu().locator(':focus').getAttribute('data-item');
  // WebDriver has no code for the menu key.
  await server(leader).press(browserName === 'chromium' ? 'ContextMenu' : 'Shift+F10');
  await expect.poll(focused).toBe('crash');
  await expect.poll(() => menu().locator('[data-item="elect"]').count()).toBe(0);
  await expect.poll(() => faults(page)).toEqual([]);
  await page.keyboard.press('ArrowUp');
  await expect.poll(focused).toBe('page');
  await page.keyboard.press('Escape');
  await expect.poll(() => menu().isVisible()).toBe(false);
  for (const key of ['Enter', 'End', 'Enter', 'Enter']) await page.keyboard.press(key);
  await expect.poll(() => label(leader)).toContain('paused');
  // The focus is back on the server, and a shortcut works from its open menu.
  for (const key of ['Enter', 'c']) await page.keyboard.press(key);
  await expect.poll(async () => (await position(element)).statuses[leader - 1]).toBe(1);
  await expect.poll(() => menu().isVisible()).toBe(false);
  expect(problems).toEqual([]);
});

test('the menu of a link cuts one direction, and opens the form', async () => {
  await open();
  const link = element.locator('[data-link="1 2"]');
  await link.press('Enter');
  await menu().locator('[data-item="cut 2 1"]').click();
  await expect.poll(() => link.getAttribute('class')).toContain('cut-back');
  await link.press('Enter');
  await menu().locator('[data-item="edit"]').click();
  await element.locator('.link-form :focus').waitFor();
  expect(problems).toEqual([]);
});

test('on a phone a tap opens the menu inside the playground, and a tap elsewhere closes it', async () => {
  await open({ viewport: { width: 390, height: 844 }, hasTouch: true });
  for (const id of [1, 2, 3]) {
    await tap(server(id));
    const { x = -1, y = -1, width = 0, height = 0 } = (await menu().boundingBox()) ?? {};
    const top = (await element.boundingBox())?.y ?? 0;
    expect(Math.min(x, y - top, 390 - x - width, 844 - y - height)).toBeGreaterThanOrEqual(0);
    await tap(element.locator('.top'), { x: 2, y: 2 });
    await expect.poll(() => menu().isVisible()).toBe(false);
  }
});

test("on a phone, Inspect in a message's menu brings its fields into view", async () => {
  await open({ viewport: { width: 390, height: 664 }, hasTouch: true });
  await element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.cluster?.advance(200);
    node.cluster?.act({ type: 'clientWrite', client: 'A', key: 'x', value: '1' });
    node.cluster?.advance(5);
    node.refresh();
  });
  await tap(
    element
      .locator('.ring')
      .getByRole('button', { name: /^AppendEntries(?!Re| re)/ })
      .last(),
  );
  await tap(element.getByRole('menuitem', { name: 'Inspect' }));
  const field = element.getByRole('tabpanel').getByText('prevLogIndex', { exact: true }).first();
  const isInView = (node: Element) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return node.contains((node.getRootNode() as ShadowRoot).elementFromPoint(x + width / 2, y + height / 2));
  };
  await expect.poll(() => field.evaluate(isInView)).toBe(true);
});

test('a server that receives a snapshot shows its progress', async () => {
  const leader = await open();
  await choose(leader, 'write');
  await expect.poll(() => client('A')).toContain('OK');
  await choose(leader, 'snapshot');
  await element.evaluate((node: RaftPlayground, id) => {
    const { cluster } = node;
    node.pause();
    cluster?.advance(100);
    cluster?.act({ type: 'changeMembership', addLearner: 4 });
    for (let i = 0; i < 500 && !cluster?.frame().progress(id, 4).snapshotTotal; i++) cluster?.step();
    node.refresh();
  }, leader);
  await expect.poll(() => element.locator('.labels.learner').textContent()).toMatch(/Learner.*snapshot \d+%/s);
});

test('an isolated server keeps its place, on an island of its own', async () => {
  await open({ reducedMotion: 'no-preference' });
  const place = () => server(2).getAttribute('transform');
  const before = await place();
  await choose(2, 'isolate');
  await element.getByRole('button', { name: 'Heal', exact: true }).waitFor();
  await expect
    .poll(() => element.locator('.link.walled').count())
    .toBe((await element.locator('[data-server]').count()) - 1);
  await expect.poll(() => element.locator('.island').count()).toBe(2);
  await expect.poll(place).toBe(before);
  await choose(2, 'reconnect');
  await expect.poll(() => element.locator('.wall').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a write at a follower fails, and the stage shows where it went', async () => {
  const follower = ((await open()) % 3) + 1;
  await element.locator('[data-do="play"]').click();
  await choose(follower, 'write');
  const said = await element.locator('[data-client-mark="A"]').getAttribute('aria-label');
  expect(said).toBe(`Client A at S${follower}: put x = 1 → failed`);
});
