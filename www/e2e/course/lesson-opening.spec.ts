// What the site's pages add to a lesson's element: the opening, the servers that join later, the speed and a hidden voter table.

import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { useSite } from '../support/harness.js';

const site = useSite();

async function open(path: string) {
  const visit = await site.visit(`learn/${path}`, { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' });
  const figure = visit.page.locator('[layout="lesson"]');
  await figure.locator('[data-server="1"]').waitFor();
  const press = (name: string) => visit.page.getByRole('button', { name, exact: true }).click();
  const shown = async () => ({
    later: await figure.getByRole('img', { name: 'Joins later' }).count(),
    logs: await figure.locator('[data-view="logs"]').isVisible(),
    speed: await figure.getByRole('button', { name: /^Speed/ }).isVisible(),
  });
  return { ...visit, figure, press, shown };
}

test('a lesson opens with its outline and all its servers, and Start adds the rest', { tags: 'quick' }, async () => {
  const { page, press, shown, problems } = await open('joint-consensus.html');
  await expect
    .poll(() => page.getByRole('definition').allTextContents())
    .toEqual(['6 steps of a real run', '1 question on the way', 'Change members with two servers down']);
  await expect.poll(() => faults(page)).toEqual([]);
  await press('Start');
  await expect.poll(shown).toEqual({ later: 0, logs: true, speed: true });
  await press('Back');
  await expect.poll(shown).toEqual({ later: 2, logs: false, speed: false });
  await page.getByRole('link', { name: 'Chapter 5' }).click();
  await page.getByRole('heading', { name: 'Follow the course' }).waitFor();
  expect(problems).toEqual([]);
});

test('an embedded lesson has no opening, no pale servers and no speed', async () => {
  const { figure, shown } = await open('joint-consensus.html');
  await figure.evaluate((element) => {
    element.removeAttribute('data-page');
    document.body.replaceChildren(element.cloneNode());
  });
  await figure.locator('[data-server="1"]').waitFor();
  await expect.poll(shown).toEqual({ later: 0, logs: true, speed: false });
});

test.for([
  ['joint-consensus', 2],
  ['two-majorities', 3],
])('in %s, the voter table waits for the answer', async ([id, step]) => {
  const { page, figure, press } = await open(`${id}.html#step=${step}`);
  await figure.locator(`[data-moment="${step}"][aria-current="step"]`).waitFor();
  await page.waitForLoadState('networkidle');
  const tables = () => figure.locator('.voter-table').count();
  await expect.poll(tables).toBe(0);
  await press('Next');
  await expect.poll(tables).toBe(0);
  await page.locator('.options').getByRole('button').first().click();
  await expect.poll(tables).toBe(1);
});

test('the chosen speed also holds in the next run', async () => {
  const { figure, press } = await open('stale-read.html#step=1');
  const speed = () => figure.getByRole('button', { name: /^Speed/ }).innerText();
  const usual = await speed();
  await figure.getByRole('button', { name: /^Speed/ }).click();
  await figure.getByRole('slider', { name: 'Speed' }).press('Home');
  await expect.poll(speed).not.toBe(usual);
  const chosen = await speed();
  await press('Off');
  await figure.locator('.modified').waitFor();
  await expect.poll(speed).toBe(chosen);
});

test('a Chinese title wraps between its words', async () => {
  const { page } = await open('zh/figure-8.html');
  const word = page.locator('h1 .word', { hasText: '多数派' });
  await expect.poll(() => word.evaluate((node) => node.getClientRects().length)).toBe(1);
});
