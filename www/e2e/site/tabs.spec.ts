// tabs.html: one RaftNode per browser tab.

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { findBrowser } from '../../../tools/scripts/checks/browsers.mjs';
import { TEST_MS, WAIT_MS } from '../../testing/time-limits.js';
import { faults } from '../support/axe.js';
import { useSite } from '../support/harness.js';

const site = useSite();

/** Opens the first tab in a fresh profile. `open` adds tabs to it. */
async function visit() {
  const { page, problems } = await site.visit('tabs.html', { alone: true });
  const context = page.context();
  context.on('weberror', (error) => problems.push(error.error().message));
  await runs(page, 1);
  const open = async (hash = '') => {
    const tab = await context.newPage();
    await tab.goto(new URL(`tabs.html${hash}`, site.url).href);
    return tab;
  };
  return { page, problems, open };
}

const runs = (tab: Page, id: number) => tab.locator(`#S${id}.self dl`).waitFor();
const says = (tab: Page, text: string) => tab.getByRole('status').filter({ hasText: text }).waitFor();

async function propose(tab: Page, text: string): Promise<void> {
  await tab.getByLabel('Value', { exact: true }).fill(text);
  await tab.getByRole('button', { name: 'Propose' }).click();
}

/** `values`: newest first. */
async function expectCommitted(tabs: Page[], values: string[]): Promise<void> {
  for (const tab of tabs)
    await expect.poll(() => tab.locator('.values .committed span').allTextContents()).toEqual(values);
}

test('three tabs commit, go on without the leader, and the reopened tab catches up', { tags: 'quick' }, async () => {
  const { page, problems, open } = await visit();
  const tabs = [page];
  for (const id of [2, 3]) {
    const tab = await open();
    await runs(tab, id);
    tabs.push(tab);
  }
  await propose(page, '<b>first</b>');
  await expectCommitted(tabs, ['<b>first</b>']);

  const id = Number((await page.locator('.node.leader').first().getAttribute('id'))?.slice(1));
  const [leader] = tabs.splice(id - 1, 1);
  await leader?.close();
  await propose(tabs[0] as Page, 'second');
  await expectCommitted(tabs, ['second', '<b>first</b>']);

  const reopened = await open();
  await runs(reopened, id);
  await expectCommitted([reopened], ['second', '<b>first</b>']);

  // With no other node left, the log can only come from IndexedDB.
  for (const tab of tabs) await tab.close();
  await reopened.reload();
  await reopened.locator(`#S${id} .log li`, { hasText: 'second' }).first().waitFor();
  expect(problems).toEqual([]);
});

test('a second tab with the same id waits, then takes over with the stored log', async () => {
  const { page, problems, open } = await visit();
  const second = await open('#node=2');
  await propose(page, 'kept');
  await expectCommitted([page, second], ['kept']);

  const duplicate = await open('#node=1');
  await says(duplicate, 'S1 is already running in another tab');
  await expect.poll(() => duplicate.locator('.self, form').count()).toBe(0);
  await runs(await open(), 3);
  const spare = await open();
  await says(spare, 'All three nodes are running');

  await page.close();
  await runs(duplicate, 1);
  await second.close();
  await runs(spare, 2);
  await expectCommitted([duplicate, spare], ['kept']);
  expect(problems).toEqual([]);
});

test('a node whose storage fails stops without acknowledging the entry', async () => {
  const { page, open } = await visit();
  const second = await open('#node=2');
  await propose(page, 'stored');
  await expectCommitted([page, second], ['stored']);
  const [leader, follower] = (await page.locator('#S1.leader').count()) > 0 ? [page, second] : [second, page];
  await follower.evaluate(() => {
    IDBObjectStore.prototype.add = () => {
      throw new DOMException('the disk is full', 'QuotaExceededError');
    };
  });
  await propose(leader, 'not stored');
  await says(follower, 'This node has stopped: the disk is full');
  await leader.locator('.self:not(.leader)').waitFor();
  await expectCommitted([leader], ['stored']);

  await follower.reload();
  await expectCommitted([leader, follower], ['not stored', 'stored']);
});

test('a late tab catches up from a snapshot, and a reset empties all tabs', async () => {
  const { page, problems, open } = await visit();
  const second = await open('#node=2');
  const values = Array.from({ length: 22 }, (_, i) => `value ${i}`);
  await says(page, 'is the leader');
  for (const value of values) await propose(page, value);
  await expectCommitted([page, second], values.toReversed());
  // After a restart, only the snapshot holds the compacted entries.
  for (const id of [1, 2]) await page.locator(`#S${id}`).getByText('snapshot').waitFor();
  await Promise.all([page.reload(), second.reload()]);
  const late = await open('#node=3');
  await expectCommitted([late], values.toReversed());
  await late.getByText('installed the snapshot').waitFor();
  await expect.poll(() => faults(late)).toEqual([]);

  page.once('dialog', (dialog) => dialog.accept());
  const reloaded = [page, second, late].map((tab) => tab.waitForEvent('load'));
  await page.getByRole('button', { name: 'Reset cluster' }).click();
  await Promise.all(reloaded);
  await propose(late, 'fresh');
  await expectCommitted([page, second, late], ['fresh']);
  expect(problems).toEqual([]);
});

test('a paused tab is shown as not responding, and does not hold up a reset', { tags: 'chromium' }, async () => {
  // The shared browser runs all tabs of a site in one process, which a debugger pauses as a whole.
  const browser = await chromium.launch({
    executablePath: findBrowser('chromium') as string,
    args: ['--no-sandbox'],
    timeout: TEST_MS,
  });
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ serviceWorkers: 'block' });
  context.setDefaultTimeout(WAIT_MS);
  const problems: string[] = [];
  context.on('weberror', (error) => problems.push(error.error().message));
  const tabs: Page[] = [];
  for (const id of [1, 2, 3]) {
    const tab = await context.newPage();
    await tab.goto(new URL(`tabs.html#node=${id}`, site.url).href);
    tabs.push(tab);
  }
  const [page] = tabs as [Page];
  await propose(page, 'old');
  await expectCommitted(tabs, ['old']);
  const id = Number((await page.locator('.node.leader').getAttribute('id'))?.slice(1));
  const [paused] = tabs.splice(id - 1, 1) as [Page];
  const [other] = tabs as [Page];
  const devtools = await context.newCDPSession(paused);
  await devtools.send('Debugger.enable');
  await devtools.send('Debugger.pause');

  await other.locator(`.node.leader:not(#S${id})`).waitFor();
  await expect.poll(() => other.locator('.node.leader').count()).toBe(1);
  await expect.poll(() => other.locator(`#S${id} .role`).textContent()).toBe('Not responding');

  other.once('dialog', (dialog) => dialog.accept());
  const reloaded = tabs.map((tab) => tab.waitForEvent('load'));
  await other.getByRole('button', { name: 'Reset cluster' }).click();
  await Promise.all(reloaded);
  await propose(other, 'new');
  await expectCommitted(tabs, ['new']);

  const rejoined = paused.waitForEvent('load');
  await devtools.send('Debugger.disable');
  await rejoined;
  await expectCommitted([paused, ...tabs], ['new']);
  const databases = () => other.evaluate(async () => (await indexedDB.databases()).length);
  await expect.poll(databases).toBe(1);
  expect(problems).toEqual([]);
});

test('the script example runs in Node.js against the built package', { tags: 'quick' }, () => {
  const script = fileURLToPath(new URL('../../../docs/examples/three-nodes.mjs', import.meta.url));
  expect(execFileSync(process.execPath, [script], { encoding: 'utf8' })).toContain('S3 applied: hello world');
});
