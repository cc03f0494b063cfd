// The Sandbox's toolbar: every action is within reach, its sheets are whole, and Undo takes each action back.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faults } from '../support/axe.js';
import { clickControl, openRequestForm, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };
let element: Locator;

async function open(options: VisitOptions, path = '#servers=5&seed=1&preset=paper') {
  const visit = await site.visit(path, { reducedMotion: 'reduce', ...options });
  element = await ready(visit.page);
  return visit;
}

const press = (selector: string) => clickControl(element, selector);

/** The visible matches that are cut off or covered at the middle of an edge. */
const obscured = (selector: string, mayScroll: boolean) =>
  element.locator(`:is(${selector}):visible`).evaluateAll(
    (nodes, scrolls) =>
      nodes.flatMap((node) => {
        if (scrolls) node.scrollIntoView({ block: 'center' });
        const { left, right, top, bottom } = node.getBoundingClientRect();
        const [x, y] = [(left + right) / 2, (top + bottom) / 2];
        const points = [
          [left + 2, y],
          [right - 2, y],
          [x, top + 2],
          [x, bottom - 2],
        ] as const;
        const root = node.getRootNode() as ShadowRoot;
        return points.every(([atX, atY]) => node.contains(root.elementFromPoint(atX, atY)))
          ? []
          : [node.outerHTML.slice(0, 120)];
      }),
    mayScroll,
  );

test.each([
  [390, 664, 'en-US', false],
  [390, 664, 'zh-CN', false],
  [900, 660, 'en-US', false],
  [1140, 660, 'en-US', false],
  [1366, 660, 'en-US', false],
  [320, 568, 'en-US', true],
  [664, 390, 'en-US', true],
])('at %i × %i in %s, every action can be seen and every sheet is whole', async (width, height, locale, mayScroll) => {
  const { problems } = await open({ viewport: { width, height }, locale, hasTouch: width < 700 });
  await expect.poll(() => obscured('.tool-row button', false)).toEqual([]);
  const options = width >= 860 ? 2 : 0;
  await expect.poll(() => element.locator('.tool-row button:visible').count()).toBe(6 + options);
  await press('[data-do="moreTools"]');
  await expect.poll(() => element.locator('.tool-row button:not([data-do="moreTools"]):visible').count()).toBe(15);
  await expect.poll(() => obscured('.tool-row button', mayScroll)).toEqual([]);
  for (const sheet of ['membership', 'logs', 'request', 'network', 'partition']) {
    if (sheet === 'request') await openRequestForm(element);
    else await press(sheet === 'partition' ? '.tool-sheet [data-act="partition"]' : `[data-sheet="${sheet}"]`);
    await element.locator(`.tool-sheet[data-open="${sheet}"] > div:visible button`).first().waitFor();
    const parts = `.tool-sheet :is(button, input, select, h3)${mayScroll ? '' : ', .tool-sheet'}`;
    await expect.poll(() => obscured(parts, mayScroll), { message: sheet }).toEqual([]);
    if (sheet !== 'network') await press('[data-do="closeSheet"]');
  }
  expect(problems).toEqual([]);
});

test('the menu closes after an action, on Escape and on a tap elsewhere', async () => {
  const { page } = await open(PHONE);
  const menu = element.locator('.tool-menu');
  for (const close of [
    () => press('[data-preset="production"]'),
    () => page.keyboard.press('Escape'),
    () => page.touchscreen.tap(20, 300),
  ]) {
    await press('[data-do="moreTools"]');
    await menu.waitFor();
    await close();
    await menu.waitFor({ state: 'hidden' });
  }
  await press('[data-do="moreTools"]');
  await expect.poll(() => faults(page)).toEqual([]);
});

const pressing =
  (...selectors: string[]) =>
  async () => {
    for (const selector of selectors) await press(selector);
  };
const slide = (name: string) => async () => {
  await press('[data-sheet="network"]');
  await element.locator(`[name="${name}"]`).fill('20');
};
const partition = pressing(
  '[data-sheet="network"]',
  '.tool-sheet [data-act="partition"]',
  '.picker label:first-child',
  '[data-act="cut-partition"]',
);
const write = pressing('[data-do="write"]');
const addServer = pressing('[data-do="addServer"]');

const hash = () => element.evaluate((node: RaftPlayground) => node.cluster?.stateHash());
const members = () =>
  element.evaluate((node: RaftPlayground) => node.cluster?.frame().servers.filter(({ member }) => member !== 0).length);
/** Pauses, and lets the cluster settle. */
const settle = () =>
  element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.cluster?.advance(1_000);
    node.refresh();
  });
const step = () => element.evaluate((node: RaftPlayground) => node.cluster?.frame().header.step ?? 0);
const changeVoters = pressing('[data-sheet="membership"]', '[name="voter"][value="6"]', '[data-do="changeVoters"]');

test.each([
  ['Write', write, write],
  ['Read', write, pressing('[data-do="read"]')],
  ['Request', write, pressing('[data-sheet="request"]', '[data-act="write"]')],
  ['Snapshot', write, pressing('[data-do="snapshot"]')],
  ['Add server', write, addServer],
  ['Change voters', write, changeVoters],
  ['Latency', write, slide('latency')],
  ['Message loss', write, slide('loss')],
  ['Partition', write, pressing('[data-do="partition"]')],
  ['Heal', partition, pressing('[data-do="heal"]')],
  ['a picked partition', write, partition],
  ['Heal under Network', partition, pressing('[data-sheet="network"]', '.tool-sheet [data-act="heal"]')],
  ['Production', write, pressing('[data-preset="production"]')],
])('Undo takes back %s and nothing else, and Redo repeats it', async (_, earlier, action) => {
  const { problems } = await open(PHONE);
  await settle();
  const start = await hash();
  await earlier();
  await settle();
  const before = await hash();
  await action();
  await settle();
  const after = await hash();
  expect(after).not.toBe(before);
  for (const [button, expected] of [
    ['undo', before],
    ['undo', start],
    ['redo', before],
    ['redo', after],
  ]) {
    await press(`[data-do="${button}-action"]`);
    await expect.poll(hash).toBe(expected);
  }
  expect(problems).toEqual([]);
});

test.each([
  ['Add server', addServer],
  ['Change voters', changeVoters],
])('after Undo, playback does not continue %s; after Redo it does', async (_, action) => {
  await open(PHONE);
  await settle();
  // The new server cannot catch up, so the change stays in progress.
  await element.evaluate((node: RaftPlayground) => node.cluster?.crash(6));
  await element.evaluate((node) => node.setAttribute('speed', '1'));
  await action();
  await element.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(members).toBe(6);
  await press('[data-do="undo-action"]');
  await expect.poll(() => element.locator('.joining').count()).toBe(0);
  const from = await step();
  await press('[data-do="play"]');
  await expect.poll(step).toBeGreaterThan(from + 200);
  await expect.poll(members).toBe(5);
  await press('[data-do="redo-action"]');
  await expect.poll(members).toBe(6);
  await expect.poll(() => element.locator('.joining').count()).toBe(1);

  await pressing('[data-sheet="membership"]', '.membership p.buttons button')();
  await expect.poll(() => element.locator('.joining').count()).toBe(0);
  await press('[data-do="undo-action"]');
  await expect.poll(() => element.locator('.joining').count()).toBe(1);
});

test.each([
  [true, /pinch to zoom/],
  [false, /Ctrl\+wheel/],
])('the Lab names the gestures of the device (touch: %s)', async (hasTouch, hint) => {
  await open({ ...PHONE, hasTouch }, '#scenario=figure-8&start=3&lab');
  await expect.poll(() => element.locator('p.hint').textContent()).toMatch(hint);
});
