// The rule switches: each says what it protects, and a run without a safety rule is marked everywhere.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { openExports, openPanel, position, ready, tabTo } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { listen } from '../support/labs.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

async function open(path: string): Promise<void> {
  ({ page, problems } = await site.visit(path, { reducedMotion: 'reduce' }));
  element = await ready(page);
  await openPanel(element, 'rules');
  await expect.poll(() => element.locator('[data-rule]').count()).toBeGreaterThan(0);
}

const rules = () => element.evaluate((node: Element) => node.cluster?.rules() ?? []);
const rulesOff = async () => (await rules()).flatMap(({ name, on }) => (on ? [] : [name]));
const mark = () => element.getByTitle(/^This run/).filter({ hasText: 'Modified Raft' });
const rule = (name: string) => element.locator(`[data-rule="${name}"]`);

async function link(): Promise<string> {
  await openExports(element);
  const input = element.locator('.share-sheet input').first();
  await expect.poll(() => input.inputValue()).toContain('#v1:');
  return input.inputValue();
}

test('a screen reader announces elections, commits and violations', async () => {
  await open('#scenario=figure-8&rule=off');
  const said = await listen(element);
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    for (let step = 1; step < 5_000 && cluster?.violations().length === 0; step++) {
      cluster.step();
      if (step % 20 === 0) node.refresh();
    }
    node.refresh();
  });
  for (const words of [/Server \d became leader in term \d\./, /Entry \d is committed\./, /is violated\./])
    await expect.poll(said).toMatch(words);
  expect(problems).toEqual([]);
});

test('every switch names its rule, what that protects and where it is written; the rule of the experiment is first', async () => {
  await open('#scenario=figure-8');
  const all = await rules();
  const switches = element.locator('.panel.rules').getByRole('switch');
  await expect.poll(() => switches.count()).toBe(all.length);
  await expect.poll(() => switches.first().getAttribute('data-rule')).toBe('commitCurrentTermOnly');
  const group = (name: string) => element.locator(`.rule-group:has([data-rule="${name}"]) h3`).textContent();
  await expect
    .poll(async () => [await group('majority'), await group('preVote')])
    .toEqual(['Safety rules', 'Other rules']);
  const said = await switches.evaluateAll((nodes) =>
    nodes.map((node) => [
      (node as HTMLInputElement).dataset.rule,
      (node as HTMLInputElement).checked,
      (node as HTMLInputElement).labels?.[0]?.textContent,
    ]),
  );
  for (const { name, on, section, protects } of all) {
    const [, checked, text] = said.find(([shown]) => shown === name) ?? [];
    expect(checked, name).toBe(on);
    expect(section, name).toMatch(/\d/);
    expect(protects.length, name).toBeGreaterThan(10);
    expect(text, name).toContain(section);
    expect(text, name).toContain(protects);
  }
  expect(problems).toEqual([]);
});

test('a switch changes the run, which is modified Raft from then on: on the page, in the link and in files', {
  tags: 'quick',
}, async () => {
  await open('#servers=3&seed=3');
  await expect.poll(() => mark().count()).toBe(0);
  await rule('majority').click();
  await expect.poll(rulesOff).toEqual(['majority']);
  await expect.poll(() => mark().textContent()).toContain('Modified Raft: majority off');
  await expect.poll(() => mark().getAttribute('title')).toContain('Require a majority');

  await element.evaluate((node: Element) => {
    node.cluster?.advance(5_000);
    node.refresh();
  });
  await expect.poll(async () => (await position(element)).violations).toBeGreaterThan(0);
  await expect.poll(() => mark().isVisible()).toBe(true);
  await expect(link()).resolves.toContain('&modified-raft');
  const { name, bytes } = await saved(element.locator('.share-sheet [data-export="mermaid"]'));
  expect(name).toContain('.modified-raft.');
  expect(bytes.toString()).toContain('modified Raft: without majority');

  await openPanel(element, 'rules');
  await rule('majority').click();
  await expect.poll(rulesOff).toEqual([]);
  // What happened without the rule is still there.
  await expect.poll(() => mark().isVisible()).toBe(true);
  await expect(link()).resolves.toContain('&modified-raft');
  expect(problems).toEqual([]);
});

test('with the keyboard rules are switched off and on again, and Undo turns a switch back', async () => {
  await open('#servers=3&seed=3');
  await tabTo(page, '[data-rule]');
  const [first = '', second = ''] = (await rules()).map(({ name }) => name);
  await page.keyboard.press('Space');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect.poll(rulesOff).toEqual([first, second]);
  await expect.poll(() => mark().textContent()).toContain(`${first}, ${second} off`);
  await page.keyboard.press('Space');
  await expect.poll(rulesOff).toEqual([first]);
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(rulesOff).toEqual([]);
  await expect.poll(() => rule(first).isChecked()).toBe(true);
  await expect.poll(() => mark().count()).toBe(0);
  expect(problems).toEqual([]);
});

test('the card of a violation shows its facts only on request', async () => {
  await open('#scenario=figure-8');
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    const rule = cluster?.experiment.rule;
    if (!cluster || !rule) throw new Error('the scenario has no rule');
    cluster.act({ type: 'setRule', rule, on: false });
    cluster.runScript();
    node.refresh();
  });
  const card = element.locator('.violation-card');
  await card.getByRole('heading').waitFor();
  await expect.poll(() => card.getByRole('listitem').count()).toBe(0);
  await card.getByText(/invariants? violated/).click();
  await expect.poll(() => card.locator('.contradiction').isVisible()).toBe(true);
});
