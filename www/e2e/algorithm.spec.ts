// The Algorithm panel in a lesson, in the Sandbox and in a figure.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from './axe.js';
import { openPanel, position, ready } from './element.js';
import { useSite } from './harness.js';

const site = useSite();
const OPTIONS = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;

const decided = (element: Locator) => element.locator('.this-step [data-decided]');
const text = (part: Locator) => part.innerText().then((said) => said.replace(/\s+/g, ' '));

test('a lesson loads the panel when it is opened, and shows the deciding rule with its source', {
  tags: 'quick',
}, async () => {
  const { page, problems } = await site.visit('learn/election-restriction.html#step=3', OPTIONS);
  const element = await ready(page);
  await element.locator('[part~="node"]').first().waitFor();
  const loaded = await page.evaluate(async () => {
    const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'));
    return (await Promise.all(scripts.map(async ({ name }) => (await fetch(name)).text()))).join();
  });
  // The view, the rules, the panel's words and the excerpts. The code that finds an event's rule comes with the console API.
  for (const part of ['algorithm-view', 'No other candidate may', 'Run until this rule', 'is_up_to_date'])
    expect(loaded.includes(part), part).toBe(false);

  await page.getByRole('button', { name: 'Algorithm' }).click();
  await expect.poll(() => text(decided(element))).toContain('same last term 1, but index 1 < 2');
  await expect
    .poll(() => text(element.locator('.source-line[aria-current="true"]')))
    .toMatch(/is_up_to_date|LogBehind/);
  for (const part of ['[data-view="ring"]', '[data-view="logs"]', '.this-step ol']) {
    const { y = 0, height = 0 } = (await element.locator(part).boundingBox()) ?? {};
    expect(height, part).toBeGreaterThan(100);
    expect(y + height, part).toBeLessThan(660);
  }
  await expect.poll(() => element.locator('details[open]').getAttribute('data-rule-group')).toBe('requestVote');
  await expect
    .poll(() => element.locator('[data-link="lesson"]').getAttribute('href'))
    .toBe(`${site.url}learn/election-restriction.html`);
  expect(problems).toEqual([]);
});

test('the Sandbox runs until a rule decides, says when it does not, and has the switch', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8', OPTIONS);
  const element = await ready(page);
  await openPanel(element, 'algorithm');
  const runUntil = async (group: string, rule: string) => {
    await element.locator(`[data-rule-group="${group}"] summary`).press('Enter');
    await element.locator(`[data-listed-rule="${rule}"] .statement`).press('Enter');
    await element.locator(`[data-listed-rule="${rule}"] [data-do="run-until"]`).press('Enter');
  };
  await runUntil('leaders', 'commitOwnTerm');
  await expect.poll(() => text(element.locator('.notice'))).toContain('The rule decides at step');
  await expect.poll(() => text(decided(element))).toContain('entry 2 has term 2 < currentTerm 4');
  await expect.poll(() => faultsIn(element.locator('.panel.algorithm'))).toEqual([]);

  const before = await position(element);
  await runUntil('installSnapshot', 'restore');
  await expect.poll(() => text(element.locator('.notice')), { timeout: 30_000 }).toContain('does not decide');
  await expect.poll(() => position(element)).toEqual(before);

  await decided(element).getByRole('switch').click();
  await expect.poll(() => text(decided(element))).toContain('commitIndex 0 → 2');
  await expect.poll(() => text(element.locator('[data-step-rule="commitOwnTerm"]'))).toContain('Switched off');
  await expect.poll(() => element.locator('.headline .modified').isVisible()).toBe(true);

  await page.keyboard.press('c');
  await expect.poll(() => text(element.locator('.this-step'))).toContain('belongs to the simulator');
  expect(problems).toEqual([]);
});

test('a figure shows the rule of its caption, in its language and without a way to change the run', async () => {
  const { page, problems } = await site.visit('host-page.html', OPTIONS);
  await page.evaluate(() => {
    const figure = document.createElement('raft-playground');
    const attributes = { lang: 'zh', scenario: 'consistency-check', show: 'logs algorithm caption', start: '4' };
    for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
    document.body.replaceChildren(figure);
  });
  const element = await ready(page);
  await expect.poll(() => text(decided(element))).toContain('条目 3 的任期 1 ≠ prevLogTerm 2');
  await expect.poll(() => element.getByRole('switch').count()).toBe(0);
  expect(problems).toEqual([]);
});
