// In the Sandbox, a control keeps its place and its meaning until the user opens, closes or resizes something.

import type { Locator } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openSandbox } from '../sandbox/sandbox-page.js';
import { watchControls } from '../support/control-probe.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
/** Messages come and go. The step's number and Debug this are part of the sentence, and change with it. */
const ignore = '[data-message], .step-line, .debug-step';

/** Runs on in small steps, and draws each. */
const pass = (element: Locator, ms: number) =>
  element.evaluate(async (node: RaftPlayground, total) => {
    for (let done = 0; done < total; done += 20) {
      node.cluster?.advance(20);
      node.refresh();
      await new Promise(requestAnimationFrame);
    }
  }, ms);

describe.each([
  [1366, 660],
  [390, 664],
])('at %i × %i', (width, height) => {
  test('through the first election', async () => {
    const { page } = await site.visit('#servers=5&seed=1&preset=paper', {
      viewport: { width, height },
      reducedMotion: 'reduce',
    });
    const element = await ready(page);
    await element.getByText('Press Play to let').waitFor();
    const probe = await watchControls(page, { ignore });
    await element.locator('[data-do="play"]').click();
    await element.getByText('Press Write, then').waitFor();
    await element.locator('[data-do="play"]').click();
    await expect(probe.faults()).resolves.toEqual([]);
  });

  test('through a branch', async () => {
    const { page, element, button } = await openSandbox(site, width, height);
    await button('Write').click();
    const probe = await watchControls(page, { ignore });
    await pass(element, 100);
    await page.keyboard.press('Shift+J');
    await button('Write').click();
    await button('Playback menu: branch 1').waitFor();
    await pass(element, 100);
    await expect(probe.faults()).resolves.toEqual([]);
  });

  test('through an election, with Tools open and the old leader in Inspect', async () => {
    const { page, element, button, act } = await openSandbox(site, width, height);
    await button('Write').click();
    await element.locator('[data-server="2"]').click();
    await page.keyboard.press('Escape');
    await element.getByText('Server 2 · Leader').waitFor();
    await button('Tools').click();
    const enabled = () =>
      Promise.all(['Split vote', 'Crash the leader and split the vote'].map((name) => button(name).isEnabled()));
    await expect.poll(enabled).toEqual([false, true]);
    const probe = await watchControls(page, { ignore });
    await pass(element, 100);
    await act((cluster) => cluster.crash(2));
    await expect.poll(enabled).toEqual([true, false]);
    await pass(element, 600);
    await act((cluster) => cluster.restart(2));
    await pass(element, 200);
    await element.getByText('Server 2 · Follower').waitFor();
    await expect(probe.faults()).resolves.toEqual([]);
  });

  test('after Change voters, the voter table stays, also without a leader', async () => {
    const { page, element, button, act } = await openSandbox(site, width, height, 7);
    await button('Tools').click();
    await button('Membership').click();
    for (const name of ['S6', 'S7']) await element.getByRole('checkbox', { name }).uncheck();
    await button('Change voters').click();
    await page.keyboard.press('Escape');
    await element.evaluate((node: RaftPlayground) => node.pause());
    const table = element.locator('.voter-table');
    await table.waitFor();
    const probe = await watchControls(page, { ignore });
    await pass(element, 1_000);
    await expect.poll(() => table.textContent()).not.toContain('old');
    await act((cluster) => cluster.crash(cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 0));
    await expect.poll(() => table.count()).toBe(1);
    await pass(element, 600);
    await expect(probe.faults()).resolves.toEqual([]);
  });
});
