// How the ring and the logs show old leaders, old answers and removed servers.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { boxOf, openSandbox } from '../sandbox/sandbox-page.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const STILL = { reducedMotion: 'reduce' } as const;
const STORY = `rule check-quorum off
elect S1
write x = 1 as alice
partition S1 S3 | S2 S4 S5
elect S4
> Two leaders.
heal
wait 200 ms
> Healed.`;

test('a figure has a wall and an old leader, whose answer goes when it steps down', async () => {
  const { page } = await site.visit('host-page.html', STILL);
  await page.evaluate((source) => {
    const figure = document.createElement('raft-playground');
    for (const [name, value] of Object.entries({ source, start: '1', show: 'ring caption' }))
      figure.setAttribute(name, value);
    figure.style.setProperty('--raft-leader', 'rgb(1, 2, 3)');
    document.body.replaceChildren(figure);
  }, STORY);
  const old = page.getByRole('button', { name: /^S1, leader, .*old leader/ });
  await expect.poll(() => old.locator('.shape').evaluate((node) => getComputedStyle(node).stroke)).toBe('rgb(1, 2, 3)');
  const marks = [
    page.getByText('Old leader', { exact: true }),
    page.locator('.link.walled'),
    page.locator('.ring-client'),
  ];
  const counts = () => Promise.all(marks.map((mark) => mark.count()));
  await expect.poll(counts).toEqual([1, 6, 1]);
  await page.locator('raft-playground').evaluate((figure: RaftPlayground) => figure.goTo(2));
  await expect.poll(counts).toEqual([0, 0, 0]);
});

test.for([
  ['split-brain', ['Old leader', 'Leader']],
  ['stale-read', ['Leader', 'Leader']],
] as const)('the lesson %s names an old leader unless a question is open', async ([lesson, roles]) => {
  const { page } = await site.visit(`learn/${lesson}.html#step=3`, STILL);
  const figure = page.locator('main > [layout="lesson"]');
  await expect.poll(() => figure.locator('.server.leader .word').allTextContents()).toEqual(roles);
  await expect.poll(() => figure.getByTitle('Old leader').count()).toBe(roles[0] === 'Leader' ? 0 : 1);
});

test('a removed server is called removed in the logs, and its links show only if they are faulty or focused', async () => {
  const { element, act, page } = await openSandbox(site);
  await act((cluster) => {
    cluster.act({ type: 'changeMembership', remove: 5 });
    cluster.advance(100);
    cluster.cut(1, 5);
  });
  const note = () => element.getByRole('row', { name: /^S5/ }).locator('.log-note').allTextContents();
  await expect.poll(note).toEqual(['removed']);
  const shown = () =>
    element
      .locator('[data-link$=" 5"] .way')
      .evaluateAll((all) => all.map((way) => getComputedStyle(way).visibility === 'visible'));
  await expect.poll(shown).toEqual([true, false, false, false]);
  await element.getByRole('button', { name: /^Link S3 – S5/ }).focus();
  await page.keyboard.press('ArrowDown');
  await expect.poll(shown).toEqual([true, false, false, true]);

  await act((cluster) => {
    for (let i = 0; i < 30; i++) cluster.propose(2, `x=${i}`);
    cluster.advance(100);
  });
  await element
    .getByRole('gridcell', { name: /\d entries of term/ })
    .first()
    .waitFor();
  await expect.poll(note).toEqual([expect.stringMatching(/removed$/)]);
});

test('the rows of seven logs grow with the window', async () => {
  const { element, page } = await openSandbox(site, 1920, 540, 7);
  const height = async () => (await boxOf(element.getByRole('rowheader', { name: 'S7' }).first())).height;
  await expect.poll(height).toBeLessThan(21);
  await page.setViewportSize({ width: 1920, height: 1000 });
  await expect.poll(height).toBeGreaterThanOrEqual(24);
});
