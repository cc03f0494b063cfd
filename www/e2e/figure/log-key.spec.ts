// The heading and the legend of the logs in a post.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faultsIn } from '../support/axe.js';
import { openPost, SCRIPT } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const LED = 'show ring logs caption\nservers 3\nelect S1';
const WRITES = Array.from({ length: 10 }, (_, i) => `write x = ${i}`).join('\n');
const WRITTEN = `start 1\n${LED}\nwrite x = 1\nwait 200ms\n> Written.\nwait 60s\n> Later.`;
const KEY = ['1term', 'known committed to here', 'no-op: a new leader’s empty entry'];

const open = (text: string, width: number, script = SCRIPT) => openPost(site, text, width, script);
const shown = (page: Page, selector: string) => () => page.locator(`${selector}:visible`).allTextContents();

test('with spare room, the key is below the logs, and the heading is plain text', async () => {
  const page = await open(WRITTEN, 680);
  await expect.poll(shown(page, '.log-key')).toEqual(KEY);
  await expect.poll(shown(page, 'span.log-heading')).toEqual(['Logs']);
});

test('on a phone, the key has one line', async () => {
  const page = await open(WRITTEN, 336);
  await expect.poll(async () => (await page.locator('.log-legend').boundingBox())?.height).toBe(16);
  await expect(faultsIn(page.locator('.log-view'))).resolves.toEqual([]);
  const svg = await page.locator('raft-playground').evaluate((node: RaftPlayground) => node.poster());
  expect(KEY.slice(1).map((text) => svg.includes(text))).toEqual([true, false]);
});

test.for([
  ['write x = 1\nwrite x = 2\nsnapshot S1', ['snapshot', 'term', 'commit', 'noop']],
  [WRITES, ['term', 'commit']],
  ['change S1 S2 S4', ['joint', 'term', 'commit', 'noop']],
] as const)('the key explains the texts that are shown (%#)', async ([lines, keys]) => {
  const page = await open(`start 1\n${LED}\n${lines}\nwait 200ms\n> Look.`, 680);
  await expect
    .poll(() => page.locator('.log-key').evaluateAll((all) => all.map((one) => one.dataset.key)))
    .toEqual(keys);
});

test('poster() has the heading and the key', async () => {
  const page = await open(WRITTEN, 680);
  await expect.poll(shown(page, '.log-key')).toEqual(KEY);
  const svg = await page.locator('raft-playground').evaluate((node: RaftPlayground) => node.poster());
  for (const text of ['>Logs<', '>known committed to here<']) expect(svg).toContain(text);
});

test.each([
  ['figure', SCRIPT, '[part="caption"]'],
  ['poster', '', '.raft-caption'],
])('the caption of a %s keeps each command on one line', async (_, script, selector) => {
  const text = `S1 stores ${Array.from({ length: 14 }, (_, i) => `x = ${3 ** i}`).join(', ')}.`;
  const caption = (await open(`start 1\n${LED}\n> ${text}`, 336, script)).locator(selector);
  await expect.poll(() => caption.textContent()).toBe(text);
  const lines = () =>
    caption.getByText(/^x = \d+$/).evaluateAll((all) => all.map((one) => one.getClientRects().length));
  await expect.poll(lines).toEqual(Array(14).fill(1));
});
