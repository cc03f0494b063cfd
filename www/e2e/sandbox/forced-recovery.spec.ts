// An operator's actions in a server's menu: a wipe, and a forced recovery that ends in two clusters and in a post.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { clickControl, openPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { openSandbox } from './sandbox-page.js';

const site = useSite();

test.for([
  [1366, 660],
  [390, 664],
])('at %i px a forced recovery leaves two clusters, and its post says so', async ([width, height]) => {
  const { page, problems, element, act } = await openSandbox(site, width, height, 3);
  const item = (name: string) => element.getByRole('menuitem', { name });
  const sentence = async () => (await element.locator('.captions').innerText()).replaceAll(/\s+/g, ' ');
  const settle = () => act((cluster) => void cluster.advance(800));
  const inspect = (server: number) => element.evaluate((node: RaftPlayground, id) => node.cluster?.inspect(id), server);
  async function choose(server: number, ...names: string[]): Promise<void> {
    await element.locator(`[data-server="${server}"]`).click();
    for (const name of names) await item(name).click();
  }
  const secondPage = 'Pause, snapshot, wipe…';

  await choose(1, 'Crash');
  await choose(3, 'Crash');
  await expect.poll(sentence).toContain('Only 1 of 3 servers is up');

  await choose(2, secondPage, 'Wipe disk');
  await expect.poll(sentence).toContain('You stopped S2 and wiped its disk.');
  await choose(2, secondPage);
  await expect.poll(() => item('Force recovery').getAttribute('aria-disabled')).toBe('true');
  await page.keyboard.press('Escape');
  await clickControl(element, '[data-do="undo-action"]');
  await expect.poll(() => inspect(2)).toMatchObject({ role: 'leader', currentTerm: 1 });

  await choose(2, secondPage, 'Force recovery');
  await expect.poll(sentence).toContain('You stopped S2 and made it the only voter by force.');
  await choose(2, 'Restart');
  await settle();
  await choose(2, 'Write here');
  await settle();

  await choose(1, 'Restart');
  await choose(3, 'Restart');
  await settle();
  const servers = await Promise.all([1, 2, 3].map(inspect));
  const leaders = servers.filter((one) => one?.role === 'leader');
  expect(leaders.map((one) => one?.configuration.voters.join()).sort()).toEqual(['1,2,3', '2']);

  await openPanel(element, 'share');
  await element.getByRole('link', { name: 'Put this run in a post' }).click();
  await page.locator('.result[data-status="ready"]').waitFor();
  const fields = page.getByRole('textbox', { name: /^Caption / });
  const post = async () => (await Promise.all((await fields.all()).map((field) => field.inputValue()))).join(' ');
  await expect.poll(post).toContain('An operator stops S2 and forces a recovery, with it as the only voter.');
  await expect.poll(post).toContain('S1 lacks a confirmed write: x = 1.');
  await expect.poll(post).toContain('both lead');
  await expect.poll(post).not.toContain('wipes its disk');
  expect(problems).toEqual([]);
});
