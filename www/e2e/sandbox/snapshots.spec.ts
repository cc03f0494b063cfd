// Kept entries and a slow restore, from a server's menu.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { clickControl } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { openSandbox } from './sandbox-page.js';

const site = useSite();

test.for([
  [1366, 660],
  [390, 664],
])('at %i px the menu keeps entries and slows a restore, and Undo takes each back', async ([width, height]) => {
  const { problems, element, act } = await openSandbox(site, width, height, 3);
  const sentence = async () => (await element.locator('.captions').innerText()).replaceAll(/\s+/g, ' ');
  const inspect = (server: number) => element.evaluate((node: RaftPlayground, id) => node.cluster?.inspect(id), server);
  const undo = () => clickControl(element, '[data-do="undo-action"]');
  async function choose(server: number, ...names: string[]): Promise<void> {
    await element.locator(`[data-server="${server}"]`).click();
    for (const name of names) await element.getByRole('menuitem', { name }).click();
  }
  const secondPage = 'Pause, snapshot, wipe…';

  await choose(3, secondPage, 'Slow down restores');
  await expect.poll(() => inspect(3)).toMatchObject({ restoreLatencyMs: 1_000 });
  await undo();
  await expect.poll(() => inspect(3)).toMatchObject({ restoreLatencyMs: 0 });

  for (let writes = 0; writes < 2; writes++) {
    await choose(2, 'Write here');
    await act((cluster) => void cluster.advance(200));
  }
  await choose(2, secondPage, 'Take snapshot, keep 2 entries');
  await expect.poll(sentence).toContain('S2 takes a snapshot, but keeps entries');
  await undo();
  await expect.poll(() => inspect(2)).toMatchObject({ snapshot: null, keepsEntries: false });
  expect(problems).toEqual([]);
});
