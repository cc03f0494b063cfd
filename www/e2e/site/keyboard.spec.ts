// Everything can be reached and done with the keyboard alone.

import type { Locator, Page } from 'playwright-core';
import { beforeEach, expect, test } from 'vitest';
import { openRequestForm, position, ready, tabTo } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

beforeEach(async () => {
  ({ page, problems } = await site.visit('#servers=5&seed=11'));
  element = await ready(page);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.pause());
});

test('keys work at once, before anything has the focus; those that scroll still do', async () => {
  const playing = () => element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.playing);
  const { step } = await position(element);
  await page.evaluate(() => scrollTo(0, 0));
  await page.keyboard.press('Space');
  await expect.poll(playing).toBe(true);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
  await page.keyboard.press('Space');
  await expect.poll(playing).toBe(false);
  await page.keyboard.press('Home');
  await expect.poll(async () => (await position(element)).step).toBeGreaterThanOrEqual(step);
  await page.keyboard.press('?');
  await element.locator('dialog:popover-open').waitFor();
  await page.keyboard.press('Escape');
  // What had no focus before has none: the next key is not for some button.
  await page.keyboard.press('Space');
  await expect.poll(playing).toBe(true);
  await page.keyboard.press('Space');
  // Elsewhere on the page they mean what they always do.
  await page.locator('#theme').focus();
  await page.keyboard.press('k');
  await expect.poll(playing).toBe(false);
  // Who skips to the playground is there.
  await page.locator('.skip').focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('k');
  await expect.poll(playing).toBe(true);
});

test('one experiment: choose, play, crash the leader, go back, cut apart, heal, write, fork', {
  tags: 'quick',
}, async () => {
  await tabTo(page, '[data-server]');
  await page.keyboard.press('k');
  await expect.poll(async () => (await position(element)).roles.includes(3)).toBe(true);
  await page.keyboard.press('k');
  const leader = (await position(element)).roles.indexOf(3) + 1;

  await page.keyboard.press(String(leader));
  // Who leads does not campaign.
  const before = await position(element);
  await page.keyboard.press('t');
  await expect.poll(async () => (await position(element)).step).toBe(before.step);
  await page.keyboard.press('c');
  await expect.poll(async () => (await position(element)).statuses[leader - 1]).toBe(1);
  await page.keyboard.press('c');
  await expect.poll(async () => (await position(element)).statuses[leader - 1]).toBe(0);

  const { step } = await position(element);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(async () => (await position(element)).step).toBe(step - 1);
  await page.keyboard.press('ArrowRight');
  await expect.poll(async () => (await position(element)).step).toBe(step);
  await page.keyboard.press('Shift+ArrowLeft');
  await expect.poll(async () => (await position(element)).step).toBe(Math.max(0, step - 10));
  await page.keyboard.press('Home');
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await page.keyboard.press('End');
  await expect.poll(async () => (await position(element)).step).toBe(step);

  await page.keyboard.press('p');
  await page.keyboard.press('1');
  await page.keyboard.press('2');
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(6);
  await page.keyboard.press('h');
  await expect.poll(() => element.locator('.link.cut').count()).toBe(0);
  // Where nothing is cut there is nothing to heal, and no branch begins.
  await page.keyboard.press('Home');
  await page.keyboard.press('h');
  await expect
    .poll(() => element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.cluster?.branches().length))
    .toBe(1);
  await page.keyboard.press('End');

  await page.keyboard.press('f');
  await expect.poll(() => element.locator('[data-do="branch"] option').count()).toBe(2);

  const other = leader === 1 ? 2 : 1;
  await page.keyboard.press(String(other));
  await page.keyboard.press('t');
  expect([1, 2]).toContain((await position(element)).roles[other - 1]);
  expect(problems).toEqual([]);
});

test('up and down move between servers and messages, and Enter selects', async () => {
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.cluster?.runUntil({ type: 'message' });
    node.refresh();
  });
  await tabTo(page, '[data-server]');
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator('[data-message].selected').count()).toBe(1);
  await expect.poll(() => element.locator('.inspector [data-act="drop"]').count()).toBe(1);
});

test('buttons, tabs, sliders and the scrubber can all be reached', async () => {
  let unreached = [
    '[data-do="reset"]',
    '[data-server]',
    '[data-act="crash"]',
    '[data-do="write"]',
    '[role="tab"]',
    '.seek',
    '[data-do="play"]',
    '.speed input',
    '[data-do="fork"]',
  ];
  // In one pass: after the last control, Firefox moves the focus out of the page.
  for (let i = 0; i < 120 && unreached.length > 0; i++) {
    await page.keyboard.press('Tab');
    const opener = element.getByRole('button', { name: /^(Speed|Playback menu)/ }).and(element.locator(':focus'));
    if (await opener.count()) await page.keyboard.press('Enter');
    unreached = await element.evaluate(
      (node, selectors) => selectors.filter((selector) => !node.shadowRoot?.activeElement?.matches(selector)),
      unreached,
    );
  }
  expect(unreached).toEqual([]);
});

test('in an article, shortcuts work only while the focus is inside', async () => {
  const { page } = await site.visit('host-page.html');
  const element = await ready(page, '#split-brain');
  const before = await position(element);
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  for (const key of ['ArrowRight', 'Space', 'c', 'f']) await page.keyboard.press(key);
  await expect.poll(() => position(element)).toEqual(before);
});

test('typing into a field is typing, not commanding', async () => {
  const before = await position(element);
  await openRequestForm(element);
  await element.locator('input[name="key"]').focus();
  await page.keyboard.type('chf');
  await expect.poll(async () => (await position(element)).hash).toBe(before.hash);
});

test('the sheet of shortcuts opens with ? and closes with Escape', async () => {
  await tabTo(page, '[data-server]');
  await page.keyboard.press('?');
  await expect.poll(() => element.locator('dialog').isVisible()).toBe(true);
  // On a narrow page, too, it begins with the first key and can be closed without scrolling.
  await page.setViewportSize({ width: 360, height: 640 });
  const isSeen = (selector: string) =>
    element
      .locator(selector)
      .first()
      .evaluate((node) => {
        const { top, bottom, width } = node.getBoundingClientRect();
        return width > 0 && top >= 0 && bottom <= innerHeight;
      });
  await expect.poll(() => isSeen('dialog kbd')).toBe(true);
  await expect.poll(() => isSeen('dialog .primary')).toBe(true);
  await page.keyboard.press('Escape');
  await expect.poll(() => element.locator('dialog').isVisible()).toBe(false);
});

test('when the focused control is removed, the focus moves to one beside it', async () => {
  const focus = () =>
    page.evaluate(() => {
      const used = document.activeElement?.shadowRoot?.activeElement as HTMLElement | null;
      return used?.dataset.act ?? used?.dataset.server ?? null;
    });
  await element.locator('.inspector [data-act="crash"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(focus).toBe('restart');
  await page.keyboard.press('Enter');
  await expect.poll(focus).toBe('crash');

  // A message that arrives takes the focus along, also when it is answered at once.
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.cluster?.runUntil({ type: 'leader' });
    while (node.cluster?.messages().length === 0) node.cluster.step();
    node.refresh();
  });
  await element.locator('[data-message]').first().focus();
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    const used = node.shadowRoot?.activeElement as SVGElement;
    while (node.cluster?.messages().some(({ id }) => String(id) === used.dataset.message)) node.cluster.step();
    node.refresh();
  });
  await expect.poll(focus).toMatch(/^\d$/);
  expect(problems).toEqual([]);
});

/** Sends the focused element a key press of another layout, and returns whether the page used it. */
function pressKey(on: Page, init: Omit<KeyboardEventInit, 'view'>): Promise<boolean> {
  return on.evaluate((init) => {
    const target = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement ?? document.body;
    return !target.dispatchEvent(
      new KeyboardEvent('keydown', { ...init, bubbles: true, composed: true, cancelable: true }),
    );
  }, init);
}

test.for([
  { layout: 'Russian', c: { key: 'с', code: 'KeyC' }, w: { key: 'ц', code: 'KeyW' }, z: { key: 'я', code: 'KeyZ' } },
  { layout: 'AZERTY', c: { key: 'c', code: 'KeyC' }, w: { key: 'w', code: 'KeyZ' }, z: { key: 'z', code: 'KeyW' } },
])('crash, undo and write work with the $layout layout', async ({ c, w, z }) => {
  const state = () =>
    element.evaluate(({ cluster }: HTMLElementTagNameMap['raft-playground']) => [
      cluster?.inspect(2).status,
      cluster?.history().length,
    ]);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.step(80));
  await page.keyboard.press('2');
  await pressKey(page, c);
  await expect.poll(state).toEqual(['crashed', 0]);
  await pressKey(page, { ...z, ctrlKey: true });
  await expect.poll(state).toEqual(['up', 0]);
  await pressKey(page, w);
  await expect.poll(state).toEqual(['up', 1]);
  expect(problems).toEqual([]);
});

test('the shortcuts of the manual and of the Build page work with the Russian layout', async () => {
  const manual = (await site.visit('docs/index.html')).page;
  await expect.poll(() => pressKey(manual, { key: 'л', code: 'KeyK', ctrlKey: true })).toBe(true);
  await manual.getByRole('dialog').waitFor();
  const build = (await site.visit('build.html')).page;
  await expect.poll(() => pressKey(build, { key: 'ы', code: 'KeyS', ctrlKey: true })).toBe(true);
});

const COMPOSITIONS = [
  { browser: 'Chromium', mark: { isComposing: true } },
  { browser: 'Safari', mark: { keyCode: 229 } },
];

test.for(COMPOSITIONS)('the Escape that ends a composition in $browser leaves a form open', async ({ mark }) => {
  await openRequestForm(element);
  const field = element.locator('.write input[name="value"]');
  await field.focus();
  await expect(pressKey(page, { key: 'Escape', ...mark })).resolves.toBe(false);
  await field.press('Escape');
  await field.waitFor({ state: 'hidden' });
});

test.for(COMPOSITIONS)('the Enter that ends a composition in $browser opens no search result', async ({ mark }) => {
  const manual = (await site.visit('docs/index.html')).page;
  await manual.getByRole('button', { name: 'Search' }).click();
  await manual.getByRole('searchbox').fill('switchbranch');
  await manual.locator('#search-dialog li').first().waitFor();
  for (const key of ['Enter', 'Escape']) await expect(pressKey(manual, { key, ...mark })).resolves.toBe(false);

  const landing = (await site.visit('')).page;
  await landing.getByRole('combobox', { name: 'Search the site' }).fill('split brain');
  await landing.getByRole('option', { selected: true }).first().waitFor();
  for (const key of ['Enter', 'ArrowDown']) await expect(pressKey(landing, { key, ...mark })).resolves.toBe(false);
  await expect(pressKey(landing, { key: 'ArrowDown' })).resolves.toBe(true);
});

test.for([
  { platform: 'MacIntel', held: { altKey: true } },
  { platform: 'Win32', held: { altKey: true, ctrlKey: true, modifierAltGraph: true } },
])('on $platform, a shortcut’s character may be typed with Option or AltGr', async ({ platform, held }) => {
  const setPlatform = (on: Page) =>
    on.evaluate((value) => void Object.defineProperty(navigator, 'platform', { value }), platform);
  await setPlatform(page);
  await expect(pressKey(page, { key: 'ArrowLeft', ...held })).resolves.toBe(false);
  await pressKey(page, { key: '?', ...held });
  await element.locator('dialog:popover-open').waitFor();

  const manual = (await site.visit('docs/index.html')).page;
  await setPlatform(manual);
  await expect.poll(() => pressKey(manual, { key: '/', ...held })).toBe(true);
});
