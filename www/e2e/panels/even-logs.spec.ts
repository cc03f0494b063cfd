// The logs of free play keep equal columns through a change of voters, and cope with long, foreign and many entries.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Cluster } from '../../src/engine.js';
import { boxOf, openSandbox } from '../sandbox/sandbox-page.js';
import { faultsIn } from '../support/axe.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const SIZES = [
  [1366, 660, 7],
  [390, 664, 5],
];

const headings = async (element: Locator): Promise<string[]> =>
  (await element.getByRole('grid').getByRole('columnheader').allTextContents()).slice(1);
const labels = (element: Locator, name: RegExp): Promise<string[]> =>
  element.getByRole('row', { name }).locator('.entry-text').allTextContents();
/** The labels that the browser has had to cut. */
const clipped = (element: Locator): Promise<(string | null)[]> =>
  element
    .locator('.log-cell .entry-text')
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));

function writeForty(cluster: Cluster): void {
  for (let i = 2; i <= 41; i++) cluster.propose(2, `x=${i}`);
  cluster.advance(300);
}

test.each([3, 5, 7])('on a phone with %i servers, ordinary labels take no room from the ring', async (servers) => {
  const { element, act } = await openSandbox(site, 390, 664, servers);
  await element.locator('.log-mentions').waitFor();
  const boxes = () => Promise.all(['.stage', '.logs'].map((part) => boxOf(element.locator(part))));
  const before = await boxes();
  await act((cluster) => {
    const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
    for (const command of ['x=1', 'balance=100', 'username=bob']) cluster.propose(leader, command);
    cluster.advance(300);
  });
  await expect.poll(() => labels(element, /^S1/)).toEqual(['balance=100', 'username=bob']);
  await expect.poll(() => clipped(element)).toEqual([]);
  await expect.poll(boxes).toEqual(before);

  // Between two overviews, the keys still reach each entry.
  await element
    .getByRole('gridcell', { name: /balance=100/ })
    .first()
    .press('ArrowLeft');
  await expect.poll(() => element.locator('td:focus .entry-text').textContent()).toBe('x=1');
});

test.each([
  [1366, 660, 7],
  [390, 664, 4],
])('at %i × %i, %i columns spell out a snapshot and a change of voters', async (width, height, count) => {
  const { element, act, problems } = await openSandbox(site, width, height);
  await act(writeForty);
  await act((cluster) => cluster.act({ type: 'snapshot', server: 2 }));
  const snapshot = expect.stringMatching(/^snapshot (through |≤)41/);
  await expect.poll(() => labels(element, /^S2/)).toEqual([snapshot]);
  await act((cluster) => {
    for (const change of [{ addLearner: 6 }, { addVoter: 6 }, { remove: 1 }]) {
      cluster.act({ type: 'changeMembership', ...change });
      cluster.advance(300);
    }
  });
  // On a phone, the three changes fill the window, and the snapshot is in the overview.
  const newest = [snapshot, 'learner S6', 'voter S6', 'remove S1'].slice(1 - count);
  await expect.poll(() => labels(element, /^S6/)).toEqual(newest);
  await expect.poll(() => headings(element)).toHaveLength(count);
  await expect.poll(() => clipped(element)).toEqual([]);

  await act((cluster) => {
    for (let i = 0; i < 4; i++) cluster.propose(2, `y=${i}`);
    cluster.advance(300);
  });
  await element.getByRole('gridcell', { name: /^S6, .* snapshot through 41, \d entr/ }).waitFor();
  await element.locator('.log-mentions').getByText('snapshot').waitFor();
  await expect.poll(() => faultsIn(element.locator('.logs'))).toEqual([]);
  expect(problems).toEqual([]);
});

test.each(SIZES)('at %i × %i, %i columns hold long and foreign commands as text', async (width, height, count) => {
  const { element, act, problems } = await openSandbox(site, width, height);
  await act((cluster) => {
    for (const command of [`k=${'a'.repeat(497)}z`, `k=${'👩‍🔬'.repeat(20)}`, 'k=שלום', 'k=<b>'])
      cluster.propose(2, command);
    cluster.advance(300);
  });
  const [long, emoji] = [/^k=a+…a*z$/, /^k=(👩‍🔬)*…(👩‍🔬)+$/u].map((pattern) => expect.stringMatching(pattern));
  await expect.poll(() => labels(element, /^S1/)).toEqual(['no-op', long, emoji, 'k=שלום', 'k=<b>']);
  await expect.poll(() => headings(element)).toHaveLength(count);
  await element
    .getByRole('gridcell', { name: /k=a{20}/ })
    .first()
    .click();
  await element.locator('.log-detail').waitFor();
  await expect.poll(() => element.locator('.logs').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
  expect(problems).toEqual([]);
});

test('the wheel moves the window, which then stays until the last column leads back', async () => {
  const { page, element, act } = await openSandbox(site);
  await act(writeForty);
  await expect.poll(() => headings(element)).toContain('1–35');
  await element.getByRole('grid').hover();
  await page.mouse.wheel(0, -600);
  await expect.poll(() => headings(element)).toEqual(['1–25', '26', '27', '28', '29', '30', '31–41 ›']);
  await act(writeForty);
  await expect.poll(() => headings(element)).toEqual(['1–25', '26', '27', '28', '29', '30', '31–81 ›']);
  await element.getByRole('columnheader', { name: '31–81' }).click();
  await expect.poll(() => headings(element)).toContain('81');
});

test('with 25 servers, the line says how many mentions it leaves out', async () => {
  const { element, act } = await openSandbox(site, 1366, 660, 25);
  await act((cluster) => {
    // S6 leads. In its minority, each of four servers gets one entry more than the one before.
    const ids = cluster.frame().servers.map(({ id }) => id);
    const minority = [1, 3, 4, 5, 6];
    const majority = ids.filter((id) => !minority.includes(id));
    for (let cut = 0; cut < 4; cut++) {
      cluster.partition([majority, minority.slice(cut), ...minority.slice(0, cut).map((id) => [id])]);
      cluster.propose(6, `y=${cut}`);
      cluster.advance(60);
    }
    cluster.advance(3_000);
    const leader = cluster.frame().servers.find(({ id, role }) => role === 3 && majority.includes(id))?.id ?? 1;
    for (let i = 0; i < 12; i++) cluster.propose(leader, `x=${i}`);
    cluster.advance(200);
  });
  await expect.poll(() => element.getByRole('button', { name: /^Conflict at/ }).count()).toBe(3);
  await expect.poll(() => element.locator('.log-mentions').textContent()).toMatch(/and 1 more Conflict at 2–/);
});

test.each(SIZES)('at %i × %i, nothing moves when the code of the columns arrives', async (width, height) => {
  const { page } = await site.visit('host-page.html', { viewport: { width, height }, reducedMotion: 'reduce' });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/even-logs/, (route) => released.then(() => route.continue()));
  await page.goto(new URL('./#servers=5&seed=1&preset=paper', page.url()).href);
  const element = await ready(page);
  await element.getByRole('rowheader', { name: 'S5' }).waitFor();
  const tops = () => Promise.all(['.logs', '.tabs'].map(async (part) => (await boxOf(element.locator(part))).top));
  const before = await tops();
  release();
  await element.locator('.log-mentions').waitFor();
  await expect.poll(tops).toEqual(before);
});
