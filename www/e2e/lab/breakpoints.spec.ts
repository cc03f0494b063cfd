// Breakpoints: a run stops at the exact step, says at which, and goes on to the next.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { fromPlaybackMenu } from '../support/transport.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

async function open(options = {}, path = '#servers=5&seed=11'): Promise<void> {
  ({ page, problems } = await site.visit(path, { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.evaluate((node: Element) => node.pause());
  await openPanel(element, 'breakpoints');
  await expect.poll(() => field('kind').count()).toBe(1);
}

const field = (name: string) => element.locator(`.breakpoint-form [name="${name}"]`);
const rows = () => element.locator('.breakpoint');
const notice = () => element.locator('.notice').textContent();
const stopped = () => expect.poll(notice).toMatch(/^Stopped at breakpoint/);
const hits = () => element.locator('.breakpoint .hits').allTextContents();
const add = () => element.locator('.breakpoint-form [data-do="add"]').click();

test('a run at full speed stops at the very step, and acting there is not acting in the past', {
  tags: 'quick',
}, async () => {
  await open();
  await field('kind').selectOption('becomeLeader');
  await add();
  await expect.poll(() => rows().textContent()).toContain('becomes leader');
  const told = element.evaluate(
    (node: Element) =>
      new Promise((resolve) =>
        node.addEventListener(
          'breakpoint',
          (event) => resolve([(event as CustomEvent).detail.event.kind, node.playing]),
          { once: true },
        ),
      ),
  );
  await element.evaluate((node: Element) => node.setAttribute('speed', '1000'));
  await element.locator('[data-do="play"]').click();
  await stopped();
  await expect(told).resolves.toEqual(['becomeLeader', false]);
  const { step, headStep, roles } = await position(element);
  expect(roles).toContain(3);
  expect(headStep).toBe(step);
  await expect.poll(notice).toBe(`Stopped at breakpoint 1, step ${step}.`);
  await expect.poll(() => element.locator('.notice').getAttribute('role')).toBe('status');
  const last = await element.evaluate(
    (node: Element) => node.cluster?.events({ limit: 100_000 }).findLast((e) => e.kind === 'becomeLeader')?.step,
  );
  expect(last).toBe(step);

  await expect.poll(() => rows().getAttribute('aria-current')).toBe('true');
  await expect.poll(() => element.locator('.stopped').textContent()).toMatch(/lead.* term 1/);
  await expect.poll(hits).toEqual(['1 hit']);
  await shownPanel(element).press('c');
  await expect.poll(async () => (await position(element)).statuses[0]).toBe(1);
  await expect.poll(() => element.evaluate((node: Element) => node.cluster?.branches().length)).toBe(1);
  await expect.poll(() => rows().getAttribute('aria-current')).toBeNull();
  expect(problems).toEqual([]);
});

test('with the keyboard alone: add, run to next, disable, delete, and take that back', async () => {
  await open();
  await field('kind').focus();
  await page.keyboard.type('becomes leader');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect.poll(() => rows().count()).toBe(1);
  await shownPanel(element).focus();
  await page.keyboard.press('n');
  await stopped();
  const { step } = await position(element);
  await page.keyboard.press('Home');
  await page.keyboard.press('n');
  await expect.poll(hits).toEqual(['2 hits']);
  await expect.poll(async () => (await position(element)).step).toBe(step);

  await rows().locator('input').focus();
  await page.keyboard.press('Space');
  await expect.poll(() => element.locator('.breakpoint.off').count()).toBe(1);
  await shownPanel(element).focus();
  await page.keyboard.press('n');
  await expect.poll(notice).toBe('No breakpoint is enabled.');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await rows().locator('[data-do="remove"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => rows().count()).toBe(0);
  await expect
    .poll(() =>
      page.evaluate(() => document.querySelector('raft-playground')?.shadowRoot?.activeElement?.getAttribute('name')),
    )
    .toBe('kind');
  await expect
    .poll(() => element.locator('.panel.breakpoints .deleted').textContent())
    .toContain('Deleted breakpoint 1.');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => element.locator('.breakpoint.off').count()).toBe(1);
  await expect.poll(hits).toEqual(['2 hits']);
  await expect.poll(() => rows().locator('input:focus').count()).toBe(1);
  // What was done to the run itself is taken back from anywhere else.
  await expect.poll(async () => (await position(element)).step).toBe(step);
  expect(problems).toEqual([]);
});

test('a search that finds nothing says so, and returns to where it started', async () => {
  await open();
  await field('kind').selectOption('crashed');
  await add();
  // Not far from where a run asks before it goes on.
  await element.evaluate((node: Element) => {
    node.cluster?.advanceTo(1e7, { maxSteps: 98_000 });
    node.refresh();
  });
  const { step, hash } = await position(element);
  await element.locator('[data-do="run-to-next"]').click();
  await expect.poll(notice).toMatch(/^No breakpoint is hit up to step 100,\d+\./);
  await expect.poll(() => position(element)).toMatchObject({ step, hash });
  // What is interrupted stays where it is.
  await element.evaluate((node: Element) => node.seek(40));
  await element.locator('[data-do="run-to-next"]').click();
  await expect.poll(notice).toBe('Running to the next hit …');
  await element.locator('[data-do="play"]').click();
  await expect.poll(notice).toBe('');
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(40);
  // What is done on the way is not taken back.
  await element.evaluate((node: Element) => node.seek(40));
  await element.locator('[data-do="run-to-next"]').click();
  await shownPanel(element).press('c');
  await expect.poll(notice).not.toContain('Running');
  await expect.poll(async () => (await position(element)).statuses).toContain(1);
  await expect.poll(() => element.evaluate((node: Element) => node.playing)).toBe(false);
  expect(problems).toEqual([]);
});

test('breakpoints that were deleted come back one after the other, each to its place', async () => {
  await open();
  for (const kind of ['becomeLeader', 'voteGranted', 'crashed']) {
    await field('kind').selectOption(kind);
    await add();
  }
  const numbers = () => element.locator('.breakpoint .number').allTextContents();
  await rows().nth(0).locator('[data-do="remove"]').click();
  await rows().nth(0).locator('[data-do="remove"]').click();
  await expect.poll(numbers).toEqual(['3']);
  await element.locator('.deleted [data-do="undo"]').click();
  await expect.poll(numbers).toEqual(['2', '3']);
  await element.locator('.deleted [data-do="undo"]').click();
  await expect.poll(numbers).toEqual(['1', '2', '3']);
  await expect.poll(() => element.locator('.deleted').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('by hand: ten steps stop at the first hit, one step says that it hits, End stops on the way, and time travel does not', async () => {
  await open();
  await field('kind').selectOption('becomeLeader');
  await add();
  await element.locator('[data-do="run-to-next"]').click();
  await stopped();
  const { step } = await position(element);
  const seek = (to: number) =>
    element.evaluate((node: Element, to) => {
      node.cluster?.seek(to);
      node.refresh();
    }, to);
  const told = element.evaluate((node: Element) => {
    const steps: number[] = [];
    node.addEventListener('breakpoint', (event) => steps.push((event as CustomEvent).detail.step));
    Object.assign(globalThis, { steps });
  });
  await told;

  await seek(step - 4);
  await shownPanel(element).focus();
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await expect.poll(notice).toBe(`Stopped at breakpoint 1, step ${step}.`);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(notice).toBe('');
  await page.keyboard.press('ArrowRight');
  await expect.poll(notice).toBe(`Stopped at breakpoint 1, step ${step}.`);
  await page.keyboard.press('ArrowRight');
  await expect.poll(async () => (await position(element)).step).toBe(step + 1);
  await expect.poll(notice).toBe('');

  await page.keyboard.press('Home');
  await page.keyboard.press('End');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await stopped();
  await page.keyboard.press('End');
  await expect.poll(async () => (await position(element)).step).toBe(step + 1);
  await expect.poll(notice).toBe('');
  await page.keyboard.press('Home');
  await fromPlaybackMenu(element, 'To the latest step');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await expect
    .poll(() => element.evaluate(() => (globalThis as unknown as { steps: number[] }).steps))
    .toEqual([step, step, step, step]);
  expect(problems).toEqual([]);
});

test('conditions are combined: event, server, term, index, state, hits to let pass', async () => {
  await open();
  await element.locator('.more-conditions summary').click();
  await field('kind').selectOption('commitAdvanced');
  await field('term').fill('1');
  await field('index').fill('1');
  await field('indexIs').selectOption('atLeast');
  await field('state').selectOption('committed');
  await field('stateIndex').fill('1');
  await field('skip').fill('1');
  await add();
  await expect
    .poll(() => rows().locator('.what').textContent())
    .toBe('commitIndex advances · term 1 · index ≥ 1 · while a majority has committed index 1 · after 1 hit');
  await element.locator('[data-do="run-to-next"]').click();
  await stopped();
  await expect.poll(hits).toEqual(['2 hits']);
  const found = await element.evaluate((node: Element) => ({
    held: node.cluster?.runUntil({ type: 'committed', index: 1 }, { maxSteps: 0 }).held,
    commits: node.cluster?.events({ limit: 100_000 }).filter(({ kind }) => kind === 'commitAdvanced').length,
  }));
  expect(found.held).toBe(true);
  expect(found.commits).toBeGreaterThan(2);
  expect(problems).toEqual([]);
});

test('a breakpoint matches a message to one of several servers, and its count restarts', async () => {
  await open();
  await field('kind').selectOption('delivered');
  await element.locator('.more-conditions summary').click();
  await field('message').selectOption('RequestVoteReply');
  await add();
  await field('kind').selectOption('voteGranted');
  await field('message').selectOption('');
  await add();
  await rows().nth(0).locator('[data-do="run-to"]').click();
  await stopped();
  await expect.poll(notice).toContain('breakpoint 1,');
  await expect.poll(hits).toEqual(['1 hit', '0 hits']);
  await expect.poll(() => element.locator('.stopped').textContent()).toContain('RequestVoteReply');
  await element.locator('.stopped [data-do="why"]').click();
  await expect.poll(() => element.locator('[data-panel="events"]').getAttribute('aria-selected')).toBe('true');
  await expect.poll(() => element.locator('[data-slot="why"]').textContent()).toContain('RequestVoteReply');
  await openPanel(element, 'breakpoints');
  await element.locator('[data-do="clear-hits"]').click();
  await expect.poll(hits).toEqual(['0 hits', '0 hits']);
  expect(problems).toEqual([]);
});

test('the form offers no spare server', async () => {
  await open({}, '#sandbox');
  const { roles } = await position(element);
  const offered = await field('server').locator('option').allTextContents();
  expect(offered).toEqual(['any', 'S1', 'S2', 'S3', 'S4', 'S5']);
  expect(roles.length).toBeGreaterThan(5);
});

test('an invariant: the run stops where the checker finds it broken', async () => {
  await open({}, '#scenario=figure-8&rule=off');
  await element.locator('.more-conditions summary').click();
  await field('kind').selectOption('');
  const broken = await element.evaluate((node: Element) => {
    node.cluster?.runUntil({ type: 'violation' });
    const { invariant, step } = node.cluster?.violations()[0] ?? {};
    node.cluster?.seek(0);
    node.refresh();
    return { invariant, step };
  });
  await field('invariant').selectOption(broken.invariant ?? '');
  await add();
  await element.locator('[data-do="run-to-next"]').click();
  await stopped();
  await expect.poll(async () => (await position(element)).step).toBe(broken.step);
  await expect.poll(async () => (await position(element)).violations).toBeGreaterThan(0);
  expect(problems).toEqual([]);
});

test('an empty form is refused in words; breakpoints outlive a fresh start and another language', async () => {
  await open();
  await field('kind').selectOption('');
  await add();
  await expect.poll(() => element.locator('.breakpoint-form [role="alert"]').textContent()).toContain('at least one');
  await field('kind').selectOption('becomeLeader');
  await expect.poll(() => element.locator('.breakpoint-form [role="alert"]').count()).toBe(0);
  await add();
  await element.locator('[data-do="run-to-next"]').click();
  await stopped();
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await expect.poll(() => rows().count()).toBe(1);
  await element.evaluate((node: Element) => node.setAttribute('lang', 'zh'));
  await expect.poll(() => rows().locator('.what').textContent()).toBe('成为 Leader');
  await element.locator('[data-do="run-to-next"]').click();
  await expect.poll(notice).toMatch(/^停在断点 1，第 \d+ 步。$/);
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open({ viewport: { width: 360, height: 800 } });
  await add();
  await element.locator('.more-conditions summary').click();
  await field('state').selectOption('leads');
  await field('term').fill('1');
  await add();
  await rows().nth(1).locator('input').uncheck();
  await element.locator('[data-do="run-to-next"]').click();
  await stopped();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  expect(problems).toEqual([]);
});
