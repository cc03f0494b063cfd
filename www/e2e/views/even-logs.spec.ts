// The logs of the Sandbox keep equal columns through a change of voters, and cope with long, foreign and many entries.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Cluster } from '../../src/engine.js';
import { boxOf, openSandbox } from '../sandbox/sandbox-page.js';
import { faultsIn } from '../support/axe.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const SIZES = [
  [1366, 660],
  [390, 664],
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
  const boxes = () => Promise.all(['.ring-slot', '.logs'].map((part) => boxOf(element.locator(part))));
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

test.each([
  [1366, 660, 4],
  [390, 664, 3],
])('at %i × %i, %i columns hold long and foreign commands as text', async (width, height, count) => {
  const { element, act, problems } = await openSandbox(site, width, height);
  await act((cluster) => {
    for (const command of ['k=שלום', 'k=<b>']) cluster.propose(2, command);
    cluster.advance(300);
  });
  await expect.poll(() => labels(element, /^S1/)).toEqual(['no-op', 'k=שלום', 'k=<b>']);
  await act((cluster) => {
    for (const command of [`k=${'a'.repeat(497)}z`, `k=${'👩‍🔬'.repeat(20)}`]) cluster.propose(2, command);
    cluster.advance(300);
  });
  const [long, emoji] = [/^k=a+…a*z$/, /^k=(👩‍🔬)*…(👩‍🔬)+$/u].map((pattern) => expect.stringMatching(pattern));
  await expect.poll(() => labels(element, /^S1/)).toEqual(['k=<b>', long, emoji].slice(1 - count));
  await expect.poll(() => headings(element)).toHaveLength(count);
  await element
    .getByRole('gridcell', { name: /k=a{20}/ })
    .first()
    .click();
  await element.locator('.log-detail').waitFor();
  await expect.poll(() => element.locator('.logs').evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);
  expect(problems).toEqual([]);
});

test.each(SIZES)('at %i × %i, long values differ in their cells and in the line below', async (width, height) => {
  const { element, act } = await openSandbox(site, width, height);
  await act((cluster) => {
    cluster.partition([
      [1, 2],
      [3, 4, 5],
    ]);
    for (const host of ['east', 'west']) cluster.propose(2, `primary=db-${host}.example.com`);
    cluster.advance(60);
  });
  const hosts = ['east', 'west'].map((host) => expect.stringContaining(`primary=db-${host}`));
  await expect.poll(async () => (await labels(element, /^S1/)).slice(-2)).toEqual(hosts);
  await expect.poll(() => clipped(element)).toEqual([]);
  await act((cluster) => {
    cluster.advance(900);
    cluster.heal();
    cluster.advance(300);
  });
  await expect.poll(() => element.locator('.log-mention .entry-text').allTextContents()).toEqual(hosts);
});

/** S2 appends entries 2 to 13 in a minority. S4 then leads the majority, and its log ends at 2. */
function strandTwelve(cluster: Cluster): void {
  cluster.partition([
    [1, 2],
    [3, 4, 5],
  ]);
  for (let i = 2; i <= 13; i++) cluster.propose(2, `seat=bob${i}`);
  cluster.advance(900);
}

function writeFiveToS4(cluster: Cluster): void {
  for (let i = 1; i <= 5; i++) cluster.propose(4, `z=${i}`);
  cluster.advance(100);
}

test.each(SIZES)("at %i × %i, the window follows the leader's log, and not a longer one", async (width, height) => {
  const { element, act } = await openSandbox(site, width, height);
  await act(strandTwelve);
  await act(writeFiveToS4);
  await expect.poll(() => labels(element, /^S5/)).toContain('z=5');

  // From older entries, the last column leads back to the leader's last entry, and then on to the end of the longer log.
  const overviews = element.locator('th.log-overview');
  await overviews.first().click({ position: { x: 1, y: 1 } });
  await expect.poll(() => headings(element)).toContain('1');
  await overviews.last().click();
  await act((cluster) => cluster.propose(4, 'z=6'));
  await expect.poll(() => labels(element, /^S4/)).toContain('z=6');
  await overviews.last().click();
  await expect.poll(() => labels(element, /^S2/)).toContain('seat=bob13');
});

test('the tabs hold still while a conflict grows, and when a snapshot enters the overview', async () => {
  const { element, act } = await openSandbox(site);
  await element.locator('.log-mentions').waitFor();
  const top = async (): Promise<number> => (await boxOf(element.locator('.tabs'))).top;
  const before = await top();
  await act(strandTwelve);
  await act(writeFiveToS4);
  await act((cluster) => cluster.propose(2, 'y=1'));
  await element.getByRole('button', { name: /^Conflict at 2–14 on S1, S2:/ }).waitFor();
  await expect.poll(top).toBe(before);
  await act((cluster) => cluster.act({ type: 'snapshot', server: 4 }));
  await act(writeFiveToS4);
  await element.getByRole('gridcell', { name: /^S4, .* snapshot through 7, \d entr/ }).waitFor();
  await expect.poll(top).toBe(before);
});

test.each(SIZES)('at %i × %i, the keyboard holds the window, and a click does not', async (width, height) => {
  const { page, element, act } = await openSandbox(site, width, height);
  await act(writeForty);
  await element.locator('[data-at="1:41:41"]').click();
  await act(writeForty);
  await expect.poll(() => headings(element)).toContain('81');
  await element.getByRole('button', { name: /^Selected at 41 on S1/ }).waitFor();

  await element.locator('[data-at="1:81:81"]').click();
  await page.keyboard.press('ArrowLeft');
  await act(writeForty);
  await element.getByRole('columnheader').filter({ hasText: /›$/ }).waitFor();
  await expect.poll(() => element.locator('td:focus').getAttribute('data-at')).toBe('1:80:80');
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
    // Four leaders in turn are cut off with an entry of their own, each at another index.
    const ids = cluster.frame().servers.map(({ id }) => id);
    const cut: number[] = [];
    const leader = (): number =>
      cluster.frame().servers.find(({ id, role }) => role === 3 && !cut.includes(id))?.id ?? 1;
    for (let i = 0; i < 4; i++) {
      const old = leader();
      cut.push(old);
      cluster.partition([ids.filter((id) => !cut.includes(id)), ...cut.map((id) => [id])]);
      cluster.propose(old, `y=${i}`);
      cluster.advance(2_000);
    }
    for (let i = 0; i < 12; i++) cluster.propose(leader(), `x=${i}`);
    cluster.advance(200);
  });
  await expect.poll(() => element.getByRole('button', { name: /^Conflict at/ }).count()).toBe(3);
  await expect.poll(() => element.locator('.log-mentions').textContent()).toMatch(/and 1 more Conflict at \d/);
});

test.each(SIZES)('at %i × %i, the label of a short snapshot stays clear of its ends', async (width, height) => {
  const { element, act } = await openSandbox(site, width, height);
  await act((cluster) => {
    cluster.propose(2, 'x=1');
    cluster.advance(300);
    cluster.act({ type: 'snapshot', server: 2 });
  });
  await expect.poll(() => labels(element, /^S2/)).toEqual(['snapshot ≤2']);
  const snapshot = element.locator('.log-cell .compacted');
  const [cell, label] = [await boxOf(snapshot), await boxOf(snapshot.locator('.entry-text'))];
  expect(cell.width - label.width).toBeGreaterThanOrEqual(8);
});

test('on a phone, the columns are narrow again after a long label has left the window', async () => {
  const { element, act } = await openSandbox(site, 390, 664);
  await act((cluster) => cluster.propose(2, 'order:1042=paid'));
  await expect.poll(async () => (await headings(element)).length).toBeLessThan(5);
  await act((cluster) => {
    for (let i = 1; i <= 8; i++) cluster.propose(2, `x=${i}`);
    cluster.advance(300);
  });
  await expect.poll(() => headings(element)).toEqual(['1–6', '7', '8', '9', '10']);
});

test('the header of an overview has its whole range in its name', async () => {
  const { element, act } = await openSandbox(site);
  await act(writeForty);
  await element.getByRole('columnheader', { name: 'Indexes 1–35', exact: true }).waitFor();
  await expect.poll(() => element.locator('[aria-colspan]').count()).toBe(0);
});

test.each(['system-ui', 'monospace'])('in a page with the font %s, no change of voters is cut', async (font) => {
  const { element, act } = await openSandbox(site, 720, 900);
  await element.evaluate((node, family) => node.style.setProperty('--raft-font', family), font);
  await act((cluster) => {
    for (const change of [{ addLearner: 6 }, { addVoter: 6 }, { remove: 1 }]) {
      cluster.act({ type: 'changeMembership', ...change });
      cluster.advance(300);
    }
  });
  await expect.poll(() => labels(element, /^S6/)).toEqual(['no-op', 'learner S6', 'voter S6', 'remove S1']);
  await expect.poll(() => clipped(element)).toEqual([]);
});

test('the entries of an overview count for the part dense-logs', async () => {
  const { element, act } = await openSandbox(site, 390, 664, 3);
  await element.locator('.log-view:not([part~="dense-logs"]) .entry.committed').first().waitFor();
  await act((cluster) => {
    const leader = cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
    for (let i = 2; i <= 7; i++) cluster.propose(leader, `x=${i}`);
    cluster.advance(300);
  });
  await element.locator('[part~="dense-logs"] th.log-overview').waitFor();
});

test('at the caption of a lesson, all indexes have cells', async () => {
  const { page } = await site.visit('#scenario=figure-7&start=2', { viewport: { width: 390, height: 664 } });
  const element = await ready(page);
  const indexes = Array.from({ length: 12 }, (_, i) => String(i + 1));
  await expect.poll(async () => (await headings(element)).slice(0, 12)).toEqual(indexes);
});

test('a highlighted entry has a cell, and the columns are even again without it', async () => {
  const { element, act } = await openSandbox(site, 390, 664);
  await act(writeForty);
  await element.evaluate((node) => node.setAttribute('highlight', '#2-9'));
  await expect.poll(() => element.locator('.highlighted[data-at^="1:"]').count()).toBe(8);
  await element.evaluate((node) => node.removeAttribute('highlight'));
  await element.locator('th.log-overview').first().waitFor();
});
