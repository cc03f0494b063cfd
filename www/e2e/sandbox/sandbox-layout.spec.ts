// The Sandbox at the sizes that phones and docked developer tools leave, and the controls of its frame.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { isInView, openRequestForm, position, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { openPlaybackMenu, openSpeedSlider } from '../support/transport.js';

const site = useSite();
const CLUSTER = '#servers=5&seed=1&preset=paper';
let page: Page;
let element: Locator;

const button = (name: string) => element.getByRole('button', { name, exact: true });
const advance = (ms: number) =>
  element.evaluate((node: RaftPlayground, by) => {
    node.cluster?.advance(by);
    node.refresh();
  }, ms);

/** Opens a paused run that has a leader. */
async function open(width = 1366, height = 660, path = CLUSTER, options: VisitOptions = {}) {
  ({ page } = await site.visit(path, { viewport: { width, height }, reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await advance(500);
}

async function openSheet(name: string) {
  if (name === 'Client request') await openRequestForm(element);
  else for (const label of ['Tools', name]) await button(label).click();
}

const boxOf = (part: Locator) => part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);

test.each([
  [810, 660],
  [1366, 360],
  [844, 330],
  [683, 330],
])('at %i × %i the servers, Write, the sentence and Step are in view', async (width, height) => {
  await open(width, height);
  for (const part of [button('Write'), button('Step'), element.locator('.sentence'), element.locator('.ring-slot')])
    await expect.poll(() => isInView(part)).toBe(true);
  await expect.poll(() => element.locator('[part~="node"]:visible').count()).toBe(5);
});

test.each([
  [810, CLUSTER],
  [680, '#servers=9&seed=1'],
])('at %i px the tabs are in view, and a notice stands above them and the actions', async (width, path) => {
  await open(width, 660, path);
  const tabs = element.getByRole('tablist');
  await expect.poll(() => isInView(tabs)).toBe(true);
  await button('Undo').click();
  const notice = await boxOf(element.getByRole('status').filter({ hasText: 'nothing to undo' }));
  for (const part of [tabs, button('Write')])
    await expect.poll(async () => (await boxOf(part)).top).toBeGreaterThanOrEqual(notice.bottom);
  await element.getByRole('tab', { name: 'Inspect' }).click();
  await expect.poll(() => isInView(button('Crash'))).toBe(true);
});

test.each([
  [1366, 660, CLUSTER],
  [390, 664, CLUSTER],
  [1366, 660, '#lesson=figure-8'],
  [390, 664, '#lesson=figure-8'],
])('at %i × %i the five logs of %s need no scrollbar', async (width, height, path) => {
  ({ page } = await site.visit(path, { viewport: { width, height }, reducedMotion: 'reduce' }));
  const logs = (await ready(page)).locator('.logs');
  await logs.getByRole('rowheader', { name: /S5/ }).waitFor();
  await expect.poll(() => logs.evaluate((node) => node.scrollHeight - node.clientHeight)).toBe(0);
});

test.each([610, 660, 900])('at a height of %i px, opening a form moves no button of the toolbar', async (height) => {
  await open(1366, height, '#scenario=joint-consensus');
  const bottom = async () => (await boxOf(button('Tools'))).bottom;
  await element.locator('[data-server="2"]').press('m');
  await element.locator('.tool-sheet').waitFor();
  const card = element.locator('.tool-row');
  await expect.poll(() => card.evaluate((node) => node.scrollHeight - node.clientHeight)).toBe(0);
  const withForm = await bottom();
  await page.keyboard.press('Escape');
  await element.locator('.tool-sheet').waitFor({ state: 'hidden' });
  await expect.poll(bottom).toBeCloseTo(withForm, 0);
});

test('in one column, a sheet leaves every log in view', async () => {
  await open(810);
  for (const sheet of ['Client request', 'Membership']) {
    await openSheet(sheet);
    await element.getByRole('region', { name: sheet }).waitFor();
    await expect.poll(() => isInView(element.locator('.logs table'))).toBe(true);
  }
});

test("a violation's headline is in view in two columns and on a phone", async () => {
  await open(1366, 660, '#scenario=figure-8&rule=off');
  await element.evaluate((node: RaftPlayground) => node.cluster?.runUntil({ type: 'violation' }));
  const headline = element.locator('.violation-card').getByRole('heading').first();
  for (const [width, height] of [
    [1366, 660],
    [1366, 360],
    [390, 664],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => isInView(headline), { message: `${width} × ${height}` }).toBe(true);
  }
});

test.each([
  [844, 330, ['.sentence']],
  [810, 660, ['.sentence', '.logs table', '.tabs']],
])('at %i × %i a violation covers nothing, and its badge leads to its card', async (width, height, parts) => {
  await open(width, height, '#scenario=figure-8&rule=off');
  await advance(5500);
  const badge = element.locator('.top').getByRole('button', { name: /State Machine Safety/ });
  const headline = element.locator('.violation-card').getByRole('heading').first();
  await headline.waitFor();
  for (const part of [badge, ...parts.map((selector) => element.locator(selector))])
    await expect.poll(() => isInView(part), { message: String(part) }).toBe(true);
  await badge.click();
  await expect.poll(() => isInView(headline)).toBe(true);
});

test("the transport's menus close on Escape and on a click elsewhere, and show the time on a phone", async () => {
  await open(390, 664);
  await button('Play').click();
  const popup = element.locator('.popup:visible');
  for (const show of [openPlaybackMenu, openSpeedSlider])
    for (const close of [() => page.keyboard.press('Escape'), () => page.mouse.click(4, 300)]) {
      // A phone has the speed only in the playback menu.
      if (show === openSpeedSlider) await page.setViewportSize({ width: 600, height: 664 });
      await show(element);
      await expect.poll(() => popup.innerText()).toMatch(show === openPlaybackMenu ? /step \d+ of/ : /real time/);
      await close();
      await expect.poll(() => popup.count()).toBe(0);
    }
});

test('under forced colours, Play and a menu have an edge, and the selected tab a mark', {
  tags: 'chromium',
}, async () => {
  await open(1366, 660, CLUSTER, { forcedColors: 'active', alone: true });
  await openPlaybackMenu(element);
  for (const part of [button('Play'), element.locator('.popup:visible')])
    await expect.poll(() => part.evaluate((node) => getComputedStyle(node).borderTop)).toMatch(/^1px solid rgb\(/);
  const marks = () =>
    element.getByRole('tab').evaluateAll((tabs) => tabs.map((tab) => getComputedStyle(tab).textDecorationLine));
  await expect.poll(marks).toEqual(['underline', 'none', 'none', 'none', 'none']);
});

test('a paused run stays paused after Add server, and the change goes on as it is stepped', async () => {
  await open();
  await button('Add server').click();
  const joining = element.locator('.joining');
  await joining.waitFor();
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.playing)).toBe(false);
  for (let i = 0; i < 200 && (await joining.count()) > 0; i++) await page.keyboard.press('ArrowRight');
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.cluster?.frame().servers[5]?.member)).toBe(1);
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.playing)).toBe(false);
});

test('Write and Write here follow one rule, and say what they will send', async () => {
  await open();
  await openSheet('Client request');
  await element.getByRole('textbox', { name: 'Key' }).fill('colour');
  await element.getByRole('textbox', { name: 'Value' }).fill('dark teal');
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('.primary + .option').textContent()).toBe('colour=dark teal');
  await page.keyboard.press('Escape');
  await advance(100);
  await expect.poll(() => element.locator('.primary + .option').textContent()).toBe('colour=1');
  await button('Write').click();
  await advance(100);
  await element.locator('[data-server="2"]').click();
  const here = element.getByRole('menuitem', { name: 'Write here' });
  await expect.poll(() => here.getAttribute('title')).toBe('Write colour = 2');
  await here.click();
  await expect
    .poll(() =>
      element.evaluate((node: RaftPlayground) => node.cluster?.history().map(({ key, value }) => `${key}=${value}`)),
    )
    .toEqual(['colour=dark teal', 'colour=1', 'colour=2']);
});

test('without a clipboard, the link is shown and selected', async () => {
  await open();
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await button('Share').click();
  await element.getByRole('button', { name: /^Copy/ }).first().click();
  const field = element.getByRole('textbox', { name: 'Copy the selected text' });
  const selected = (node: HTMLTextAreaElement) =>
    node.matches(':focus') && node.value.slice(node.selectionStart, node.selectionEnd);
  await expect.poll(() => field.evaluate(selected)).toMatch(/^http.*#v1:/);
  await page.keyboard.press('Escape');
  await field.waitFor({ state: 'hidden' });
});

test('the Diagram stays open when a server is selected, and leads to the Lab and back with the same run', {
  tags: 'quick',
}, async () => {
  await open();
  await button('Write').click();
  const before = await position(element);
  await element.getByRole('tab', { name: 'Diagram' }).click();
  await element.locator('[data-who="3"]').click();
  await button('Open in the Lab').click();
  await element.getByRole('tab', { name: 'Metrics' }).waitFor();
  await button('Sandbox').click();
  await button('Open in the Lab').waitFor();
  await expect.poll(() => position(element)).toEqual(before);
});

test('the advice of debugRun also fits manual delivery, and covers nothing', { tags: 'chromium' }, async () => {
  await open(810, 660, '#servers=3&seed=4');
  await page.waitForFunction(() => 'debugRun' in Reflect.get(window, 'raft'));
  await page.evaluate('raft.manual(true); raft.debugRun()');
  await element.getByText('then step or deliver a message').waitFor();
  await expect.poll(() => element.locator('.notice').textContent()).toBe('');
  await expect.poll(() => isInView(element.locator('.logs'))).toBe(true);
});
