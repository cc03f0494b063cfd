// In free play, a write can be followed and an action found again.

import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { useSite } from '../support/harness.js';
import { boxOf, openSandbox, type SandboxPage } from './sandbox-page.js';

const site = useSite();

async function openList({ element, button }: SandboxPage) {
  await element.getByRole('tab', { name: 'Events' }).click();
  await expect.poll(() => button('All events').getAttribute('aria-pressed')).toBe('true');
  await button('Your actions').click();
  return element.getByRole('list', { name: 'Your actions' }).getByRole('listitem');
}

test('an entry travels as its cell, and its loss leads to a red refusal', { tags: 'quick' }, async () => {
  const { element, button, act, problems } = await openSandbox(site);
  const cells = element.locator('.messages .cell');
  await button('Write').click();
  await expect.poll(() => cells.allTextContents()).toEqual(Array(4).fill('x=1'));
  await expect.poll(() => element.locator('.messages .routine').count()).toBe(4);
  await element.evaluate((node) => node.style.setProperty('--raft-leader', 'rgb(1, 2, 3)'));
  const trail = cells.first().locator('.tail');
  await expect.poll(() => trail.evaluate((node) => getComputedStyle(node).stroke)).toBe('rgb(1, 2, 3)');
  await cells.last().click();
  await element.getByRole('menuitem', { name: 'Drop' }).click();
  await expect.poll(() => cells.count()).toBe(3);
  await act((cluster) => cluster.propose(2, `x=${'v'.repeat(200)}`));
  await expect.poll(() => cells.allTextContents()).toContain('#3');
  await act((cluster) => {
    for (let i = 0; i < 100 && !cluster.frame().messages.some(({ success }) => success === 0); i++) cluster.step();
  });
  await element.locator('.messages .refusal').waitFor();
  expect(problems).toEqual([]);
});

test('only an entry on a cut link has a dashed outline', async () => {
  const { element, button, act } = await openSandbox(site);
  await button('Write').click();
  const outlines = element.locator('.messages .cell .shape');
  const dashes = () => outlines.evaluateAll((all) => all.map((one) => getComputedStyle(one).strokeDasharray).sort());
  await expect.poll(dashes).toEqual(['none', 'none', 'none', 'none']);
  await act((cluster) => cluster.cut(2, 1));
  await expect.poll(dashes).toEqual(['3px, 2px', 'none', 'none', 'none']);
});

test('the keyboard goes back to before a snapshot, and returns to the first branch', { tags: 'quick' }, async () => {
  const sandbox = await openSandbox(site);
  const { page, element, button, act, problems } = sandbox;
  const rows = await openList(sandbox);
  const expectRows = (...texts: RegExp[]) =>
    expect.poll(() => rows.allInnerTexts()).toEqual(texts.map((text) => expect.stringMatching(text)));
  await element.getByText('No actions yet').waitFor();
  for (const name of ['Write', 'Snapshot']) {
    await button(name).click();
    await act((cluster) => cluster.advance(200));
  }
  await act((cluster) => {
    cluster.fork();
    cluster.switchBranch(0);
  });
  await expectRows(/You asked for a snapshot/, /x = 1: confirmed/);
  await rows.getByRole('button', { name: /^Rewind to just before: .*snapshot/ }).press('Enter');
  await expect.poll(() => rows.first().getAttribute('class')).toContain('ahead');
  await element.locator('[data-server="1"]').press('Enter');
  await element.getByRole('menuitem', { name: 'Crash' }).first().press('Enter');
  await expectRows(/You crashed S1/, /Switch to/, /x = 1: confirmed/);
  await rows.getByRole('button', { name: /^Switch to/ }).press('Enter');
  await expectRows(/You asked for a snapshot/, /Switch to “branch 2”/, /x = 1: confirmed/);
  await expect.poll(() => rows.locator(':focus').innerText()).toContain('branch 2');
  const track = await boxOf(element.locator('.scrubber .track'));
  await page.mouse.move(track.x + (track.width * 700) / 900, track.y + 15);
  await expect.poll(() => element.locator('.mark-hint').textContent()).toContain('snapshot');
  await expect(faultsIn(element)).resolves.toEqual([]);
  expect(problems).toEqual([]);
});

test('the list stays under the pointer when a step has fewer servers', async () => {
  const sandbox = await openSandbox(site);
  await sandbox.button('Add server').click();
  await sandbox.act((cluster) => cluster.advance(200));
  const row = (await openList(sandbox)).last();
  const { y } = await boxOf(row);
  await row.getByRole('button', { name: /^Rewind/ }).click();
  await expect.poll(() => sandbox.element.getByRole('rowheader').count()).toBe(5);
  await expect(boxOf(row)).resolves.toMatchObject({ y });
});

test.each([1366, 390])('at %i px, only the rows in view of 1,000 are told, and the switch stays', async (width) => {
  const sandbox = await openSandbox(site, width);
  await sandbox.act((cluster) => {
    for (let i = 1; i <= 1_000; i++) {
      cluster.client('A').put('x', `${i}`);
      cluster.advance(60);
    }
  });
  const rows = await openList(sandbox);
  const all = sandbox.element.locator('.past-action');
  await expect.poll(() => all.count()).toBe(1_000);
  await rows.last().scrollIntoViewIfNeeded();
  await expect.poll(() => all.last().textContent()).toContain('x = 1: confirmed');
  await expect.poll(() => all.nth(500).textContent()).not.toContain('confirmed');
  await expect.poll(async () => (await boxOf(sandbox.button('All events'))).y).toBeGreaterThan(0);
});

test('on a phone, Rewind brings the cluster into view', async () => {
  const sandbox = await openSandbox(site, 390, 664);
  await sandbox.button('Write').click();
  await sandbox.act((cluster) => cluster.advance(200));
  const rewind = (await openList(sandbox)).getByRole('button', { name: /^Rewind/ });
  await rewind.scrollIntoViewIfNeeded();
  const workspace = await boxOf(sandbox.element.locator('.workspace'));
  const isInView = async () => (await boxOf(sandbox.element.locator('[data-server="1"]'))).top >= workspace.top;
  await expect.poll(isInView).toBe(false);
  await rewind.click();
  await expect.poll(isInView).toBe(true);
});
