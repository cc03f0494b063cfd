// The branches panel (switch, rename, delete, compare) and the marks on the timeline.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { doubleClick } from '../support/pointing.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** main, branch 1 where S1 crashed in the past of main, branch 2 that leaves branch 1; the panel is open. */
async function open(options = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.evaluate((node: Element) => {
    node.pause();
    const { cluster } = node;
    if (!cluster) return;
    cluster.runUntil({ type: 'leader' });
    cluster.client('a').put('x', '1');
    cluster.advance(400);
    cluster.seekTime(300);
    cluster.partition([
      [1, 2],
      [3, 4, 5],
    ]);
    cluster.advance(500);
    cluster.seekTime(600);
    cluster.crash(1);
    cluster.advance(200);
    cluster.switchBranch(0);
    node.refresh();
  });
  await openPanel(element, 'branches');
  await expect.poll(() => rows().count()).toBe(3);
}

const rows = () => element.locator('[role="treeitem"]');
const names = () => element.locator('.branch-row .branch-name').allTextContents();
const focused = () =>
  page.evaluate(() =>
    document.querySelector('raft-playground')?.shadowRoot?.activeElement?.getAttribute('data-branch'),
  );
const branch = async () => (await position(element)).branch;

test('the tree shows where each branch forks, and leads to any branch and step', async () => {
  await open();
  await expect.poll(names).toEqual(['main', 'branch 1', 'branch 2']);
  await expect
    .poll(() => rows().evaluateAll((items) => items.map((item) => item.getAttribute('aria-level'))))
    .toEqual(['1', '2', '3']);
  await expect.poll(() => element.locator('.branch-fork').count()).toBe(2);
  await rows().nth(2).click();
  await expect.poll(branch).toBe(2);
  await expect.poll(() => rows().nth(2).getAttribute('aria-selected')).toBe('true');
  const lane = await element.locator('[data-lane="1"]').boundingBox();
  await element.locator('[data-lane="1"]').click({ position: { x: (lane?.width ?? 0) / 10, y: 10 } });
  const { branch: shown, step, headStep } = await position(element);
  expect(shown).toBe(1);
  expect(step).toBeGreaterThan(0);
  expect(step).toBeLessThan(headStep);
  expect(problems).toEqual([]);
});

test('a branch is named by mouse, and the name is everywhere', async () => {
  await open();
  await doubleClick(rows().nth(1));
  await element.locator('input.branch-name').fill('S1 and S2 alone');
  await page.keyboard.press('Enter');
  await expect.poll(names).toEqual(['main', 'S1 and S2 alone', 'branch 2']);
  await expect
    .poll(() =>
      element
        .getByRole('combobox', { name: /^Branch/, includeHidden: true })
        .locator('option')
        .allTextContents(),
    )
    .toContainEqual(expect.stringContaining('S1 and S2 alone'));
  await element.locator('[data-do="rename"]').click();
  await element.locator('input.branch-name').fill('<b>x</b>');
  await page.keyboard.press('Escape');
  await expect.poll(names).toEqual(['main', 'S1 and S2 alone', 'branch 2']);
  // What somebody types is text, whatever it looks like.
  await element.locator('[data-do="rename"]').click();
  await element.locator('input.branch-name').fill('<b>x</b>');
  await element.locator('[data-do="delete"]').focus();
  await expect.poll(names).toEqual(['main', '<b>x</b>', 'branch 2']);
  expect(problems).toEqual([]);
});

test('deleted by mouse with its descendants, and restored', async () => {
  await open();
  await expect.poll(() => element.locator('[data-do="delete"]').isDisabled()).toBe(true);
  await rows().nth(1).click();
  await element.locator('[data-do="delete"]').click();
  await expect.poll(names).toEqual(['main']);
  await expect.poll(() => element.locator('.deleted').textContent()).toContain('Deleted branch 1 and 1 descendant.');
  await expect.poll(branch).toBe(0);
  await expect.poll(() => element.getByRole('combobox', { name: /^Branch/, includeHidden: true }).count()).toBe(0);
  await element.locator('[data-do="undo"]').click();
  await expect.poll(names).toEqual(['main', 'branch 1', 'branch 2']);
  expect(problems).toEqual([]);
});

test('the same with the keyboard alone', async () => {
  await open();
  await rows().first().focus();
  const before = await position(element);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowRight');
  await expect.poll(focused).toBe('2');
  // The keys of the tree do not play the run.
  await expect.poll(() => position(element)).toEqual(before);
  await page.keyboard.press('Enter');
  await expect.poll(branch).toBe(2);
  await page.keyboard.press('F2');
  await page.keyboard.type('late crash');
  await page.keyboard.press('Enter');
  await expect.poll(names).toEqual(['main', 'branch 1', 'late crash']);
  await expect.poll(focused).toBe('2');
  await page.keyboard.press('Delete');
  await expect.poll(names).toEqual(['main', 'branch 1']);
  await expect.poll(branch).toBe(1);
  await expect.poll(focused).toBe('1');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(names).toEqual(['main', 'branch 1', 'late crash']);
  await page.keyboard.press('Home');
  await page.keyboard.press('Delete');
  await expect.poll(() => rows().count()).toBe(3);
  expect(problems).toEqual([]);
});

test('two branches side by side: the first difference, the events around it, the servers', {
  tags: 'quick',
}, async () => {
  await open();
  await rows().nth(1).click();
  await element.locator('[name="compare"]').selectOption('0');
  const { forkStep, before } = await element.evaluate((node: Element) => ({
    forkStep: node.cluster?.branches()[1]?.forkStep,
    before: { ...node.cluster?.frame().header },
  }));
  await expect.poll(() => element.locator('.compared').textContent()).toContain(`identical for ${forkStep} steps`);
  const first = element.locator('.beside tr.first');
  await expect.poll(() => first.count()).toBe(1);
  await expect.poll(() => first.textContent()).toContain('first difference');
  await expect.poll(() => first.textContent()).toContain('S1 S2 | S3 S4 S5');
  await expect.poll(() => element.locator('.beside tr.same').count()).toBeGreaterThan(1);
  // The figure shows them as the panel does.
  const figure = (await saved(element.locator('.panel.branches [data-figure="branches.svg"]'))).bytes.toString();
  for (const said of ['first difference', 'branch 1', 'main']) {
    expect(figure).toContain(`>${said}</text>`);
  }
  expect(figure).toContain('S1 S2 | S3 S4 S5');
  // Looking at the other one has not moved this one.
  await expect.poll(() => element.evaluate((node: Element) => ({ ...node.cluster?.frame().header }))).toEqual(before);

  await element.locator('[data-do="at-ends"]').click();
  await expect.poll(() => element.locator('[data-do="at-ends"]').getAttribute('aria-pressed')).toBe('true');
  await expect.poll(() => element.locator('.beside').last().locator('tr.differs').count()).toBeGreaterThan(0);
  // An event of the other column leads to the other branch; both stay side by side.
  await element.locator('.beside').first().locator('tbody tr').last().locator('td').last().locator('button').click();
  await expect.poll(branch).toBe(0);
  await expect
    .poll(() => element.locator('.beside').first().locator('th').allTextContents())
    .toEqual(['branch 1', 'main']);
  await expect.poll(() => element.locator('[name="compare"]').inputValue()).toBe('1');
  await element.locator('[name="compare"]').selectOption('');
  await expect.poll(() => element.locator('.comparison').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('names and deletions outlive a change of the language, and a fresh start forgets them', async () => {
  await open();
  await rows().nth(2).click();
  await element.locator('[data-do="delete"]').click();
  await element.locator('[data-do="rename"]').click();
  await element.locator('input.branch-name').fill('kept');
  await page.keyboard.press('Enter');
  await element.evaluate((node: Element) => node.setAttribute('lang', 'zh'));
  await expect.poll(names).toEqual(['主线', 'kept']);
  await element.locator('[data-do="undo"]').click();
  await expect.poll(names).toEqual(['主线', 'kept', '分支 2']);
  await element.locator('[data-do="reset"]').click();
  await expect.poll(names).toEqual(['主线']);
  expect(problems).toEqual([]);
});

test('the scrubber marks elections, leaders, commits and faults, and keys and pointer find them', async () => {
  await open();
  await rows().nth(1).click();
  for (const kind of ['election', 'leader', 'commit', 'fault'])
    await expect.poll(() => element.locator(`.track .mark.${kind}`).count(), { message: kind }).toBe(1);
  await shownPanel(element).focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('.');
  const notice = element.locator('.notice');
  await expect.poll(() => notice.textContent()).toMatch(/^Election, term 1, S\d$/);
  await page.keyboard.press('.');
  await expect.poll(() => notice.textContent()).toMatch(/^New leader, term 1, S\d$/);
  await expect.poll(async () => (await position(element)).roles).toContain(3);
  const { step } = await position(element);
  await page.keyboard.press('.');
  await expect.poll(() => notice.textContent()).toBe('Fault');
  await page.keyboard.press(',');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await page.keyboard.press('Home');
  await page.keyboard.press(',');
  await expect.poll(() => notice.textContent()).toBe('No mark before this.');

  const { from, to } = await element.evaluate((node: Element) => {
    const fault = node.cluster?.markers().find(({ text }) => text.startsWith('partition'));
    return { from: fault?.timeMs ?? 0, to: node.cluster?.frame().header.endTimeMs ?? 1 };
  });
  const box = await element.locator('.seek').boundingBox();
  if (!box) throw new Error('there is no scrubber');
  await page.mouse.move(box.x + 8 + ((box.width - 16) * from) / to, box.y + 10);
  await expect.poll(() => element.locator('.mark-hint').textContent()).toContain('partition: S1 S2 | S3 S4 S5');
  expect(problems).toEqual([]);
});

test('the scrubber marks where an invariant broke, names it under the pointer, and the keys go there', async () => {
  ({ page, problems } = await site.visit('#scenario=figure-8&rule=off', { reducedMotion: 'reduce' }));
  element = await ready(page);
  const { violation, end } = await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.refresh();
    const violation = node.cluster?.violations().find(({ invariant }) => invariant === 'I4');
    return { violation, end: node.cluster?.frame().header.endTimeMs ?? 1 };
  });
  if (!violation) throw new Error('nothing broke');
  const drawn = await element.locator('.track .mark.violation').getAttribute('d');
  // Marks stand on a raster of 500 places.
  const places = [...(drawn ?? '').matchAll(/M([\d.]+) /g)].map(([, x]) => Number(x));
  expect(Math.min(...places.map((x) => Math.abs(x - (1_000 * violation.timeMs) / end)))).toBeLessThan(2);

  const box = await element.locator('.seek').boundingBox();
  if (!box) throw new Error('there is no scrubber');
  await page.mouse.move(box.x + 8 + ((box.width - 16) * violation.timeMs) / end, box.y + 10);
  await expect.poll(() => element.locator('.mark-hint').textContent()).toContain('Violation: Leader Completeness, S5');

  await element.evaluate((node: Element, step) => node.seek(step), violation.step - 1);
  await shownPanel(element).focus();
  await page.keyboard.press('.');
  const notice = element.locator('.notice');
  await expect.poll(() => notice.textContent()).toBe('Violation: Leader Completeness, S5');
  await expect.poll(async () => (await position(element)).step).toBe(violation.step);
  await page.keyboard.press('.');
  await page.keyboard.press(',');
  await expect.poll(async () => (await position(element)).step).toBe(violation.step);
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open({ viewport: { width: 360, height: 800 } });
  await rows().nth(2).click();
  await element.locator('[data-do="delete"]').click();
  await element.locator('[name="compare"]').selectOption('0');
  await expect.poll(() => element.locator('.beside').count()).toBe(2);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  await element.locator('[data-do="rename"]').click();
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  expect(problems).toEqual([]);
});

test('the ring shows the messages of the branch that is chosen, though others have the same numbers', async () => {
  ({ page } = await site.visit('#servers=3&seed=5', { reducedMotion: 'reduce' }));
  const senders = await (await ready(page)).evaluate(async (node: Element) => {
    const { cluster } = node;
    const drawn = async () => {
      node.refresh();
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
      const marks = [...(node.shadowRoot?.querySelectorAll('[data-message]') ?? [])];
      return marks.map((mark) => /from (?:server |S)(\d)/.exec(mark.getAttribute('aria-label') ?? '')?.[1]);
    };
    cluster?.advance(10);
    const branches: number[] = [];
    for (const server of [1, 2]) {
      cluster?.seek(0);
      cluster?.timeout(server);
      await drawn();
      branches.push(cluster?.frame().header.branch ?? 0);
    }
    const senders = [];
    for (const branch of branches) {
      cluster?.switchBranch(branch);
      senders.push(await drawn());
    }
    return senders;
  });
  expect(senders).toEqual([
    ['1', '1'],
    ['2', '2'],
  ]);
});
