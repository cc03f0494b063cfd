// With too little room, the logs of a figure still show what its caption is about.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';

const site = useSite();

async function open(attributes: Record<string, string>, width = 680): Promise<Page> {
  const { page } = await site.visit('host-page.html', { viewport: { width, height: 900 }, reducedMotion: 'reduce' });
  await page.evaluate(
    (all) => {
      const figure = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(all)) figure.setAttribute(name, value);
      figure.style.width = '100vw';
      document.body.style.cssText = 'margin: 0; padding: 0; max-width: none';
      document.body.replaceChildren(figure);
    },
    { show: 'ring logs caption', ...attributes },
  );
  await page.locator('.log-cell').first().waitFor();
  return page;
}

const story = (lines: string) => ({ source: `${lines}; > Look.`.replaceAll('; ', '\n'), rest: '1' });
const texts = (page: Page, selector: string) => () => page.locator(selector).allTextContents();
const commands = (page: Page, server: number) => texts(page, `[data-at^="${server}:"] .entry-text`);

test('all six entries of two diverged logs are in view, and the highlighted ones are whole', async () => {
  const page = await open({ scenario: 'dirty-minority-leader', rest: '4' });
  await page.locator('.drawing').waitFor();
  await expect.poll(texts(page, '.highlighted .entry-text')).toEqual(['dirty=5', 'x=clean']);
  await expect.poll(texts(page, 'th.index')).toEqual([...'123456']);
});

test('a slow follower has its matchIndex and its nextIndex', async () => {
  const page = await open({ scenario: 'slow-follower', rest: '3' });
  await expect.poll(texts(page, '[data-at^="3:"] :is(.log-mark, .log-note)')).toEqual(['M', 'N']);
});

test('on a phone, a split brain has all its entries and values', async () => {
  const split = 'partition S1 S2; elect S3; write balance = 101 to S1 as B; write balance = 102 to S3';
  const page = await open(story(`elect S1; write balance = 100; ${split}`), 360);
  await expect.poll(texts(page, 'th.index')).toEqual([...'1234']);
  await expect.poll(commands(page, 1)).toEqual(['balance=100', 'balance=101']);
  await expect.poll(commands(page, 3)).toContain('balance=102');
});

test.for([
  { scenario: 'figure-7', more: {}, width: 360, hidden: [0], leaders: 0 },
  { scenario: 'figure-8', more: { show: 'logs caption', compare: '' }, width: 680, hidden: [0, 0], leaders: 2 },
])('above its drawing, $scenario has every row in view', async ({ scenario, more, width, hidden, leaders }) => {
  const page = await open({ scenario, rest: '4', ...(more as Record<string, string>) }, width);
  await expect.poll(() => page.locator('.drawing').count()).toBe(hidden.length);
  const hiddenPx = () =>
    page.locator('.post-logs').evaluateAll((all) => all.map((one) => one.scrollHeight - one.clientHeight));
  await expect.poll(hiddenPx).toEqual(hidden);
  await expect.poll(() => page.locator('.log-note', { hasText: 'Leader, term 4' }).count()).toBe(leaders);
});

test("a reader's write is whole in a column that had only a no-op", async () => {
  const page = await open(story('allow all; elect S1; write balance = 100'));
  await page.getByRole('button', { name: 'Partition' }).click();
  await expect.poll(texts(page, 'th.index')).toContain('3');
  await page.getByRole('button', { name: 'Write' }).click();
  await expect.poll(commands(page, 1)).toEqual(['no-op', 'balance=100', 'balance=101']);
});

test("so is a script's write", async () => {
  const page = await open(story('servers 3; elect S1; isolate S1; elect S2'));
  await page.locator('raft-playground').evaluate(async (node: RaftPlayground) => {
    await node.live();
    node.cluster?.client('b').put('balance', '101', { server: 1 });
    node.step(20);
  });
  await expect.poll(commands(page, 1)).toEqual(['no-op', 'balance=101']);
});

test('a highlighted snapshot that the story starts with has its term and its keys', async () => {
  const snapshots = 'wait 200ms; snapshot S1; snapshot S2; snapshot S3; highlight snapshot';
  const page = await open({
    ...story(`servers 3; elect S1; write x = 1; write y = 2; write z = 3; ${snapshots}`),
    start: '1',
  });
  await expect.poll(commands(page, 1)).toEqual([expect.stringMatching(/through 4, term 1.*x=1, y=2, z=3/)]);
});

test('a command that the attribute highlights is whole', async () => {
  const command = 'SET config.replication.factor';
  const page = await open({
    ...story(`servers 3; elect S1; append "${command} 3"; append "${command} 5"`),
    highlight: '#2',
  });
  await expect.poll(commands(page, 1)).toContain(`${command} 3`);
});

test('--raft-term-0-edge colours overwritten entries', async () => {
  const page = await open(story('servers 3; elect S1; isolate S1; write x = 1; write x = 2; elect S2; heal; wait 1s'));
  await page.locator('raft-playground').evaluate((node) => node.style.setProperty('--raft-term-0-edge', 'red'));
  const styleOf = (selector: string, name: string) => () =>
    page
      .locator(selector)
      .first()
      .evaluate((node, property) => getComputedStyle(node).getPropertyValue(property), name);
  await expect.poll(styleOf('.entry.vacated', 'border-top-color')).toBe('rgb(255, 0, 0)');
  await expect.poll(styleOf('[data-at="1:2:2"] .struck i', 'background-color')).toBe('rgb(255, 0, 0)');
});

test('configurations have their words while those fit', async () => {
  const page = await open({ scenario: 'joint-consensus', rest: '3' });
  await expect.poll(commands(page, 1)).toEqual(['no-op', 'learner S4', 'learner S5', 'C_old,new']);
  await expect.poll(texts(page, '.log-key')).toContain('C_old,new: both voter sets');
});
