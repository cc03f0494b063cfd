// The chaos panel: sweeps in the worker, shrinking, and opening a failure in the Sandbox.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, playToTheEnd, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { broken, listen, withoutRule } from '../support/labs.js';
import { saved } from '../support/saving.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;
let asked: string[];

/** A run with a rule off, and the panel open. */
async function open(options = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  asked = [];
  page.on('request', (request) => asked.push(request.url()));
  await withoutRule(element, 'truncateOnConflict');
  await openPanel(element, 'chaos');
  await element.locator('[data-do="start-chaos"]').waitFor();
}

const field = (name: string) => element.locator(`.panel.chaos [name="${name}"]`);
const start = () => element.locator('[data-do="start-chaos"]').click();
const verdict = () => element.locator('.panel.chaos .lab-verdict');

/** One failure, found and shrunk, that can be opened. */
async function shrinkOne(): Promise<void> {
  await field('style').selectOption('late-messages');
  await field('count').fill('12');
  await start();
  await verdict().waitFor();
  await element
    .locator('tr', { hasText: 'An acknowledged write was lost' })
    .first()
    .locator('[data-do="shrink"]')
    .click();
  await element.locator('[data-do="open-found"]').waitFor();
}

test('a violation is found with a rule off, shrinks, plays to that violation in the Sandbox, and Back returns to the tab', {
  tags: 'quick',
}, async () => {
  await open();
  const said = await listen(element);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.cluster?.runUntil({ type: 'leader' });
    node.refresh();
  });
  const before = await position(element);
  await expect.poll(() => field('rule-truncateOnConflict').isChecked()).toBe(false);
  await expect.poll(() => field('rule-majority').isChecked()).toBe(true);
  expect(asked.filter((url) => /raft_workshop|worker/.test(url))).toEqual([]);

  await field('style').selectOption('late-messages');
  await field('count').fill('12');
  await start();
  await verdict().waitFor();
  expect(asked.filter((url) => /raft_workshop/.test(url))).toHaveLength(1);
  expect(page.workers()).toHaveLength(1);
  await expect.poll(() => verdict().textContent()).toMatch(/12 trials completed\.\s+\d+ trials broke a guarantee/);
  const row = element.locator('.panel.chaos tbody tr', { hasText: 'An acknowledged write was lost' }).first();

  await row.locator('[data-do="shrink"]').focus();
  await page.keyboard.press('Enter');
  await element.locator('.found [data-do="open-found"]').waitFor();
  const focused = await element.evaluate((node) => node.shadowRoot?.activeElement?.textContent);
  expect(focused).toBe('Show');
  await expect
    .poll(() => element.locator('.found').textContent())
    .toContain('because “Truncate only on conflict” is off');
  await expect
    .poll(() => element.locator('.found .lesson-link').getAttribute('href'))
    .toMatch(/\/learn\/only-truncate-on-conflict\.html$/);
  await expect
    .poll(() => element.locator('.found .steps li').allTextContents())
    .toContainEqual(expect.stringMatching(/ms\s+client c\d/));

  await element.locator('[data-do="open-found"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await expect.poll(() => element.locator('.playground').getAttribute('data-layout')).toBe('sandbox');
  await expect.poll(() => element.locator('.visit').textContent()).toContain('kept');
  await playToTheEnd(element);
  await expect.poll(() => broken(element)).toContain('I28');
  await expect.poll(() => element.locator('.violations h3').textContent()).toContain('Lost write');

  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(before);
  await expect.poll(() => element.locator('.visit').isVisible()).toBe(false);
  await expect.poll(() => element.locator('.found [data-do="open-found"]').isVisible()).toBe(true);
  await expect.poll(said).toMatch(/First finding: seed \d+.*12 trials completed/s);
  await expect.poll(said).toContain('Shrinking is done');
  expect(problems).toEqual([]);
});

test('with nothing changed no trial is reported as a failure of Raft; without a safety rule the lesson is offered', async () => {
  ({ page, problems } = await site.visit('#lab/chaos'));
  element = await ready(page);
  await start();
  await verdict().waitFor();
  await expect.poll(() => verdict().getAttribute('class')).toContain('ok');
  await expect.poll(() => verdict().textContent()).toContain('200 trials completed. No safety violation was found.');
  for (const result of await element.locator('.lab-result').allTextContents()) expect(result).toBe('Expected');

  await element.locator('.panel.chaos .rules-off summary').click();
  await field('rule-commitCurrentTermOnly').uncheck();
  await field('count').fill('20');
  await start();
  await expect.poll(() => verdict().textContent()).toContain('random faults did not break a guarantee');
  await expect.poll(() => verdict().locator('a').getAttribute('href')).toMatch(/\/learn\/figure-8\.html$/);
  expect(problems).toEqual([]);
});

test('fault rates are set and reset by keyboard, and a sweep keeps those it ran with', async () => {
  await open();
  const faultRate = (kind: string) => element.locator(`.panel.chaos [name="fault-rate-${kind}"]`);
  const faultRates = element.locator('.panel.chaos .fault-rates');
  await faultRates.locator('summary').focus();
  await page.keyboard.press('Enter');
  await faultRate('crash').focus();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => faultRate('crash').getAttribute('aria-valuetext')).toBe('never');
  await faultRate('partition').focus();
  await page.keyboard.press('End');
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft');
  await expect
    .poll(() => faultRates.locator('summary').textContent())
    .toContain('Crashes: never; Partitions: 300 per minute');

  await field('count').fill('6');
  await page.keyboard.press('Enter');
  await verdict().waitFor();
  const swept = element.locator('.panel.chaos').getByText('Fixed rates: Crashes: never; Partitions: 300 per minute.');
  await expect.poll(() => swept.count()).toBe(1);
  await element.locator('.faults-done summary').click();
  const faultsDone = await element.locator('.faults-done').textContent();
  expect(faultsDone).toContain('Partitions: ');
  expect(faultsDone).not.toContain('Crashes: ');

  await element.locator('[data-do="reset-fault-rates"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => faultRates.locator('summary').textContent()).toContain('all random');
  await expect.poll(() => faultRate('partition').getAttribute('aria-valuetext')).toBe('random');
  await expect.poll(() => swept.count()).toBe(1);
  expect(problems).toEqual([]);
});

test('Back returns through each opened failure, also after starting over', async () => {
  await open();
  await shrinkOne();
  const openIt = element.locator('[data-do="open-found"]');
  const before = await position(element);
  await openIt.click();
  await element.locator('[data-do="come-back"]').waitFor();
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.cluster?.advance(50);
    node.refresh();
  });
  const visited = await position(element);
  await openPanel(element, 'chaos');
  await openIt.click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(visited);
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(before);
  await expect.poll(() => element.locator('[data-do="come-back"]').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('by keyboard: Enter in a field starts, the button cancels, and what was found stays', async () => {
  await open();
  const said = await listen(element);
  await field('count').focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('1000000');
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('.panel.chaos tbody tr').count()).toBeGreaterThan(2);
  const bar = element.locator('.panel.chaos progress');
  await expect.poll(() => bar.getAttribute('max')).toBe('1000000');
  await expect.poll(() => element.locator('.panel.chaos .lab-progress').textContent()).toMatch(/per second/);
  const cancel = element.locator('[data-do="cancel-chaos"]');
  await cancel.focus();
  await page.keyboard.press('Enter');
  await verdict().waitFor();
  await expect.poll(() => verdict().textContent()).toMatch(/Cancelled after [\d,]+ of 1,000,000 trials/);
  await expect.poll(() => element.locator('.panel.chaos tbody tr').count()).toBeGreaterThan(2);
  await expect.poll(() => element.locator('[data-do="start-chaos"]').getAttribute('aria-disabled')).toBe('false');
  await expect
    .poll(() => cancel.evaluate((node) => (node.getRootNode() as ShadowRoot).activeElement === node))
    .toBe(true);
  await expect.poll(said).toContain('Cancelled.');
  await expect.poll(() => page.workers().length).toBe(0);
  // Where shortcuts would do something, typing did not.
  await expect.poll(async () => (await position(element)).statuses).not.toContain(1);
  expect(problems).toEqual([]);
});

test('an invalid field shows its error and takes the focus, and nothing starts', async () => {
  await open();
  await field('first').fill('one');
  await start();
  await expect.poll(() => field('first').getAttribute('aria-invalid')).toBe('true');
  const describedBy = await field('first').getAttribute('aria-describedby');
  await expect.poll(() => element.locator(`#${describedBy}`).textContent()).toContain('whole number');
  await expect
    .poll(() => field('first').evaluate((node) => (node.getRootNode() as ShadowRoot).activeElement === node))
    .toBe(true);
  expect(page.workers()).toEqual([]);
  await field('first').fill('0');
  await field('count').fill('1000000000');
  await start();
  await expect.poll(() => field('count').getAttribute('aria-invalid')).toBe('true');
  await expect.poll(() => field('first').getAttribute('aria-invalid')).toBeNull();
  await expect.poll(() => element.locator('.panel.chaos .problem').textContent()).toContain('at most 100000000 trials');
  await expect.poll(() => verdict().count()).toBe(0);
  await expect.poll(() => element.locator('.panel.chaos progress').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a failure can be exported as a link and as a file', async () => {
  await open({ permissions: ['clipboard-read', 'clipboard-write'] });
  await shrinkOne();
  await element.locator('[data-do="link-found"]').click();
  await expect.poll(() => element.locator('.notice').textContent()).toContain('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const { name, bytes } = await saved(element.locator('[data-do="save-found"]'));
  expect(name).toMatch(/^[il]\d+-\d+\.modified-raft\.json$/);
  expect(link).toMatch(/&modified-raft$/);
  const scenario = JSON.parse(bytes.toString());
  expect(scenario).toMatchObject({ rule: 'truncateOnConflict', breaks: 'I28' });

  const other = await site.visit(new URL(link).hash);
  const shown = await ready(other.page);
  await playToTheEnd(shown);
  await expect.poll(() => broken(shown)).toContain('I28');
  expect(other.problems).toEqual([]);
  expect(problems).toEqual([]);
});

test('a running sweep and the way back survive a change of language', async () => {
  await open();
  await shrinkOne();
  const before = await position(element);
  await element.locator('[data-do="open-found"]').click();
  await element.locator('[data-do="come-back"]').waitFor();
  await openPanel(element, 'chaos');
  await field('count').fill('1000000');
  await start();
  await element.locator('.panel.chaos progress').waitFor();
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('[data-do="start-chaos"]').textContent()).toBe('开始');
  await expect.poll(() => element.locator('.panel.chaos .lab-progress').textContent()).toContain('破坏了 Raft 的保证');
  await expect.poll(() => field('count').inputValue()).toBe('1000000');
  await element.locator('[data-do="cancel-chaos"]').click();
  await expect.poll(() => verdict().textContent()).toContain('已取消');
  await expect.poll(() => element.locator('[data-do="come-back"]').textContent()).toContain('回到我的运行');
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toEqual(before);
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open({ viewport: { width: 360, height: 800 } });
  await field('first').fill('x');
  await start();
  await element.locator('.panel.chaos .problem').waitFor();
  await element.locator('.panel.chaos .rules-off summary').click();
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  await field('first').fill('0');
  await field('count').fill('4');
  await field('style').selectOption('all');
  await start();
  await verdict().waitFor();
  await element.locator('[data-do="shrink"]').first().click();
  await element.locator('[data-do="open-found"]').waitFor();
  await element.locator('[data-do="open-found"]').click();
  await element.locator('[data-do="come-back"]').waitFor();
  await openPanel(element, 'chaos');
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  expect(problems).toEqual([]);
});
