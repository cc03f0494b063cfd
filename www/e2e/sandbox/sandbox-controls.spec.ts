// The controls that only the site's Sandbox has, and its first screen.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faults } from '../support/axe.js';
import { isInView, openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { fromPlaybackMenu, openPlaybackMenu } from '../support/transport.js';
import { boxOf, openSandbox, overlap } from './sandbox-page.js';

const site = useSite();
const CLUSTER = '#servers=5&seed=1&preset=paper';
let page: Page;
let element: Locator;

async function open(path = CLUSTER, width = 1366, height = 660, locale = 'en-US') {
  ({ page } = await site.visit(path, { viewport: { width, height }, locale, reducedMotion: 'reduce' }));
  element = await ready(page);
}

const button = (name: string) => element.getByRole('button', { name, exact: true });
const text = (selector: string) => async () => (await element.locator(selector).allTextContents()).join();

/** The step after each of so many presses of a key. */
async function stepsAfter(key: string, presses: number): Promise<number[]> {
  const steps = [];
  for (let i = 0; i < presses; i++) {
    await page.keyboard.press(key);
    steps.push((await position(element)).step);
  }
  return steps;
}

test('Next change tells an election in three presses, and says when nothing changes', {
  tags: ['basic', 'quick'],
}, async () => {
  await open();
  for (const sentence of ['times out', 'votes for', 'leads term 1']) {
    await button('Next change').click();
    await expect.poll(text('.step-line')).toContain(sentence);
  }
  await button('Previous change').click();
  await expect.poll(text('.step-line')).toContain('votes for');
  await stepsAfter('j', 5);
  await expect.poll(text('.notice')).toBe('No change is due in the next 3 s.');
  const settled = await position(element);
  await button('Step').press('ArrowLeft');
  await expect.poll(text('.notice')).toBe('');
  await stepsAfter('j', 3);
  await expect.poll(text('.notice')).toContain('No change is due');
  await expect.poll(() => position(element)).toEqual(settled);
  await page.keyboard.press('?');
  await element.getByText('Next or previous change').waitFor();
});

test('presses of Next change during a look-ahead are all carried out', async () => {
  await open();
  // The leader's slow clock leads to an election, which only a look-ahead finds.
  await element.evaluate(({ cluster }: HTMLElementTagNameMap['raft-playground']) => {
    cluster?.advance(500);
    cluster?.act({ type: 'setClockRate', server: 2, permille: 10 });
  });
  const { step: start } = await position(element);
  await button('Next change').evaluate((node: HTMLElement) => {
    for (let i = 0; i < 3; i++) node.click();
  });
  await expect.poll(async () => (await position(element)).step).toBeGreaterThan(start);
  const steps = await stepsAfter('Shift+J', 3);
  expect(steps.map((step) => step > start)).toEqual([true, true, false]);
});

test('in a narrow window, Previous change is in the playback menu', async () => {
  await open(CLUSTER, 390, 664);
  await button('Next change').click();
  await button('Previous change').waitFor({ state: 'hidden' });
  await fromPlaybackMenu(element, 'Previous change');
  await expect.poll(async () => (await position(element)).step).toBe(0);
});

test('both directions stop at each caption and at a violation', async () => {
  await open('#scenario=figure-8&rule=off');
  const steps: number[] = [];
  const captions = new Set<string>();
  const violation = () =>
    element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.cluster?.violations()[0]?.step);
  while (steps.length < 100 && !(await violation())) {
    steps.push(...(await stepsAfter('j', 1)));
    captions.add((await text('.caption')()).slice(0, 3));
  }
  await expect.poll(violation).toBe(steps.pop());
  expect([...captions]).toEqual(expect.arrayContaining(['(a)', '(b)', '(c)']));
  await expect(stepsAfter('Shift+J', steps.length)).resolves.toEqual(steps.toReversed());
});

test('both directions stop at each hit of a breakpoint', async () => {
  await open();
  await openPanel(element, 'breakpoints');
  await element.locator('.breakpoint-form [name="kind"]').selectOption('voteGranted');
  await element.locator('.breakpoint-form [data-do="add"]').click();
  await button('Sandbox').click();
  await expect(stepsAfter('j', 4)).resolves.toEqual([1, 2, 3, 4]);
  await expect.poll(text('.notice')).toContain('Stopped at breakpoint');
  await expect(stepsAfter('Shift+J', 4)).resolves.toEqual([3, 2, 1, 0]);
});

test('Next change carries a membership change to its end', async () => {
  await open();
  await stepsAfter('j', 6);
  await button('Add server').click();
  await element.locator('.joining').waitFor();
  await stepsAfter('j', 12);
  await element.locator('.joining').waitFor({ state: 'detached' });
});

test('in another page, Next change has no key, and the help names none', async () => {
  await open('embed.html?servers=5&controls=full');
  await button('Step').click();
  await expect(stepsAfter('j', 1)).resolves.toEqual([1]);
  await page.keyboard.press('?');
  await element.getByText('Run to the next breakpoint').waitFor();
  await expect.poll(() => element.getByText(/^Next or previous change/).count()).toBe(0);
  await expect.poll(() => element.locator('[data-do="nextChange"]').getAttribute('aria-keyshortcuts')).toBeNull();
});

test('the options of Write and Partition open their sheets, and get the focus back', async () => {
  await open();
  for (const [option, name] of [
    ['Edit the request x=1', 'Client request'],
    ['Sides', 'Partition the cluster'],
  ] as const) {
    await button(option).click();
    await element.getByRole('region', { name }).getByRole('button', { name: 'Close' }).click();
    await button(option).and(page.locator(':focus')).waitFor();
  }
});

test('the request form opens with its value selected, so that typing and Enter send it', async () => {
  await open();
  await button('Edit the request x=1').click();
  await page.keyboard.type('city\n');
  await expect
    .poll(() => element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.cluster?.history()))
    .toMatchObject([{ key: 'x', value: 'city' }]);
});

test('on a touch screen, the request form gives the focus to Send', async () => {
  ({ page } = await site.visit(CLUSTER, { viewport: { width: 390, height: 664 }, hasTouch: true }));
  element = await ready(page);
  await button('Tools').tap();
  await button('Client request').tap();
  await button('Send').and(page.locator(':focus')).waitFor();
});

test('each form takes the focus, and letters are shortcuts only once it is closed', async () => {
  await open();
  const hash = async () => (await position(element)).hash;
  const before = await hash();
  for (const name of ['Edit the request x=1', 'Sides', 'Network', 'Membership', 'Set logs']) {
    if (!(await button(name).isVisible())) await button('Tools').click();
    await button(name).click();
    const form = element.locator('.tool-sheet:focus-within');
    if (name === 'Set logs') await form.getByRole('textbox').and(page.locator(':focus')).waitFor();
    await form.getByRole('button', { name: 'Close' }).focus();
    await page.keyboard.type('city');
    await page.keyboard.press('Escape');
    await expect.poll(hash, { message: name }).toBe(before);
  }
  await page.keyboard.press('c');
  await expect.poll(hash).not.toBe(before);
});

test('a form that is left open in the Sandbox does not take the shortcuts of the Lab', async () => {
  await open();
  await button('Edit the request x=1').click();
  await openPanel(element, 'metrics');
  const { hash } = await position(element);
  await button('Play').press('w');
  await expect.poll(async () => (await position(element)).hash).not.toBe(hash);
});

test('the playback menu names the branch, and leads back after the notice is dismissed', async () => {
  await open();
  await button('Next change').click();
  await fromPlaybackMenu(element, 'Fork');
  await button('Playback menu: branch 1').waitFor();
  await button('Start over').click();
  await button('Dismiss').click();
  await button('Back to my run').waitFor({ state: 'hidden' });
  await fromPlaybackMenu(element, 'Back to my run');
  await button('Playback menu: branch 1').waitFor();
  await expect.poll(() => faults(page)).toEqual([]);
});

test('on a phone the timeline stays in place, and the speed is in the menu', async () => {
  await open(CLUSTER, 390, 664);
  const timeline = () => element.locator('.scrubber').boundingBox();
  const paused = await timeline();
  await openPlaybackMenu(element);
  await element.getByRole('slider', { name: 'Speed' }).press('Home');
  await button('Play').click();
  await button('Pause').waitFor();
  await button('Next change').waitFor();
  await expect.poll(timeline).toEqual(paused);
});

test.each(['en-US', 'zh-CN'])('in %s, Figure 8 shows its ring, caption, logs and tabs at once', async (locale) => {
  await open('#scenario=figure-8&start=2', 390, 664, locale);
  for (const [width, height] of [
    [390, 664],
    [810, 660],
    [1366, 360],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const part of ['.ring-slot', '.sentence', '.logs table', '.tabs'])
      await expect.poll(() => isInView(element.locator(part)), { message: `${part} at ${width}` }).toBe(true);
  }
});

test('the notice about a branch covers neither the cluster nor the sentence', async () => {
  const { page, element, button } = await openSandbox(site, 1366, 660, 6);
  await page.keyboard.press('Shift+J');
  await button('Write').click();
  const notice = element.locator('.notice', { hasText: 'branch 1' });
  for (const part of ['.ring-slot', '.captions'])
    await expect.poll(async () => overlap(await boxOf(notice), await boxOf(element.locator(part)))).toBe(false);
});
