// Next change tells a snapshot and a membership change from end to end.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
/** No stage is further than this from the one before. */
const MAX_PRESSES = 8;
let page: Page;
let element: Locator;

/** Opens five servers, of which S2 leads. */
async function open(): Promise<void> {
  const options = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;
  ({ page } = await site.visit('#servers=5&seed=1&preset=paper', options));
  element = await ready(page);
  await element.evaluate((node: RaftPlayground) => {
    node.cluster?.advance(600);
    node.refresh();
  });
  await expect.poll(sentence).toMatch(/Press Write|Step \d+ \S/);
}

const button = (name: string) => element.getByRole('button', { name, exact: true });
const sentence = async () => (await element.locator('.captions').innerText()).replace(/\s+/g, ' ');

/** Presses a key, and returns the sentence of the step that it leads to. */
async function press(key: string): Promise<string> {
  const from = await position(element);
  await page.keyboard.press(key);
  await expect.poll(() => position(element)).not.toEqual(from);
  const { step } = await position(element);
  await expect.poll(sentence).toMatch(new RegExp(`Step ${step} \\S`));
  return sentence();
}

async function follow(...stages: string[]): Promise<void> {
  for (const stage of stages) {
    const told: string[] = [];
    while (told.length < MAX_PRESSES && !told.at(-1)?.includes(stage)) told.push(await press('j'));
    expect(told.join('\n')).toContain(stage);
  }
}

test('a snapshot is taken, needed, sent and installed', async () => {
  await open();
  await element.evaluate(({ cluster }: RaftPlayground) => {
    cluster?.crash(4);
    for (let value = 1; value <= 6; value++) {
      cluster?.client('A').put('x', String(value));
      cluster?.advance(100);
    }
  });
  await button('Snapshot').click();
  await expect.poll(sentence).toContain('S2 replaces the applied part of its log with a snapshot. S4 lacks entries');
  await element.locator('.ring-view [data-server="4"]').click();
  await element.getByRole('menuitem', { name: 'Restart' }).click();
  await expect(press('j')).resolves.toContain('it needs entry 2, which S2 has compacted into a snapshot');
  await expect(press('j')).resolves.toContain('so it sends its snapshot');
  await element.locator('.name-tag', { hasText: 'InstallSnapshot' }).first().waitFor();
  await expect(press('j')).resolves.toContain('S4 installs S2’s snapshot, which replaces entries 1–7');
  await expect(press('Shift+J')).resolves.toContain('so it sends its snapshot');
});

test('a server joins and gets its vote, and a joint configuration removes another', async () => {
  await open();
  await button('Add server').click();
  await expect.poll(sentence).toContain('S6 joins as a learner');
  await follow(
    'the change that makes S6 a learner is complete',
    'S6 has caught up',
    'a configuration that makes S6 a voter',
    'the change that makes S6 a voter is complete',
  );
  await button('Tools').click();
  await element.locator('[data-sheet="membership"]').click();
  await element.getByRole('checkbox', { name: 'S3' }).uncheck();
  await element.locator('[data-do="changeVoters"]').click();
  await button('Next change').focus();
  await follow(
    'The joint configuration is committed',
    'joint consensus ends',
    'S3 does not know that it was removed',
    'ignores S3’s vote request',
  );
  await page.keyboard.press('j');
  await expect.poll(() => element.locator('.notice').innerText()).toMatch(/^No change is due.*ignore campaigns/);
  await element.locator('[data-server="3"]').click();
  await element.getByRole('heading', { name: 'Server 3 · Candidate · removed' }).waitFor();
  await element.getByRole('menuitem', { name: 'Crash' }).waitFor();
  await expect.poll(() => element.getByRole('menuitem', { name: 'Make leader' }).count()).toBe(0);
});

test('Add server says when no spare is left', async () => {
  ({ page } = await site.visit('#servers=3&seed=1'));
  element = await ready(page);
  await button('Add server').click();
  await element.getByText('This run has no server left to add.').waitFor();
});

test('Add server says so when a pending change has claimed every spare', async () => {
  await open();
  const spares = await element.evaluate(({ cluster }: RaftPlayground) => cluster?.experiment.cluster.spares ?? 0);
  for (let presses = 0; presses <= spares; presses++) await button('Add server').click();
  await element.getByText('This run has no server left to add.').waitFor();
});
