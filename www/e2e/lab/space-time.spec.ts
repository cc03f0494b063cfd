// The space-time diagram: what it shows can be reached by mouse and by keyboard, and taken away as a figure.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { EventView } from '../../src/analysis/index.js';
import { Axis } from '../../src/views/diagram/axis.js';
import { Geometry } from '../../src/views/diagram/geometry.js';
import { History } from '../../src/views/diagram/history.js';
import { fitted } from '../../src/views/diagram/viewport.js';
import { faults } from '../support/axe.js';
import { drawn, openLayout, openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { tap } from '../support/pointing.js';
import { saved } from '../support/saving.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

interface Opened {
  page: Page;
  problems: string[];
  element: Locator;
  stage: Locator;
}

/** A run of some length with the diagram open. With reduced motion nothing plays before it is asked to. */
async function open(path: string, ms: number, options = {}): Promise<Opened> {
  const { page, problems } = await site.visit(path, {
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
    ...options,
  });
  const element = await ready(page, '#playground');
  await element.evaluate((node: Playground, duration) => {
    node.pause();
    node.cluster?.advance(duration);
    node.refresh();
  }, ms);
  await openPanel(element, 'diagram');
  const stage = element.locator('.diagram-stage');
  // What is written on a canvas before its font has come stays as it is.
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await stage.waitFor();
  await drawn(page);
  return { page, problems, element, stage };
}

/** What is painted once all that was asked for is, to tell whether it has changed. */
async function painted(stage: Locator): Promise<string> {
  await drawn(stage.page());
  return stage.locator('.diagram-canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
}

function eventsOf(element: Locator): Promise<EventView[]> {
  return element.evaluate((node: Playground) => node.cluster?.events({ limit: 100_000 }) ?? []);
}

/** Where events stand on the screen after "Whole run". */
async function places(stage: Locator, events: readonly EventView[], servers: number, endMs: number) {
  const history = new History(servers);
  for (const event of events) history.add(event);
  const axis = new Axis(history, { endMs, folding: true, open: new Set() });
  const { width, height } = await stage.locator('.diagram-canvas').evaluate((canvas) => canvas.getBoundingClientRect());
  return new Geometry(history, axis, fitted(axis.endU), width, height);
}

test('the lanes fill the Lab, and a spare gets one when it joins', async () => {
  const { element, stage, problems } = await open('#sandbox', 900);
  const panel = await element.locator('.panel.diagram').boundingBox();
  const canvas = await stage.locator('.diagram-canvas').boundingBox();
  expect(canvas?.width).toBeGreaterThan(1_200);
  expect(canvas?.height).toBeGreaterThan((panel?.height ?? 0) - 200);
  const lanes = async () =>
    (await saved(element.locator('[data-figure="diagram.svg"]'))).bytes.toString().match(/"end"[^>]*>S\d+</g)?.length;
  const members = await element.evaluate(
    ({ cluster }: Playground) => cluster?.frame().servers.filter(({ member }) => member !== 0).length ?? 0,
  );
  await expect.poll(async () => (await position(element)).roles.length).toBeGreaterThan(members);
  await expect(lanes()).resolves.toBe(members);
  await openLayout(element, 'sandbox');
  await element.locator('[data-do="addServer"]').click();
  await element.evaluate((node: Playground) => node.cluster?.advance(300));
  await openPanel(element, 'diagram');
  await expect(lanes()).resolves.toBe(members + 1);
  expect(problems).toEqual([]);
});

test('a click on an event chooses it, lights its past and future, and goes to its moment', {
  tags: 'quick',
}, async () => {
  const { element, stage, problems } = await open('#servers=5&seed=11', 900);
  await element.locator('[data-do="fit"]').click();
  const events = await eventsOf(element);
  const geometry = await places(stage, events, 5, (await position(element)).timeMs);
  const leader = events.findIndex(({ kind }) => kind === 'becomeLeader');
  const { x, y } = geometry.event(leader);
  const before = await painted(stage);
  await stage.locator('.diagram-canvas').click({ position: { x, y } });
  await expect.poll(() => element.locator('.chosen-event b').textContent()).toContain('it leads term');
  await expect.poll(async () => (await position(element)).step).toBe(events[leader]?.step);
  await expect.poll(() => painted(stage)).not.toBe(before);
  // What came of it is still there.
  await expect.poll(() => element.locator('.cones').textContent()).toMatch(/Causal future: \d\d+ events on 5 lanes/);
  await stage.locator('.diagram-canvas').click({ position: { x: geometry.width - 12, y: geometry.y(0) } });
  await expect.poll(() => element.locator('.chosen-event').count()).toBe(0);
  await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThan(events[leader]?.timeMs ?? 0);
  expect(problems).toEqual([]);
});

test('keys move along lanes and messages, and what is reached is spoken', async () => {
  const { page, element, stage, problems } = await open('#servers=3&seed=11', 900);
  const text = () => element.locator('.chosen-event b').textContent();
  await stage.focus();
  await page.keyboard.press('ArrowLeft');
  await expect.poll(text).toBeTruthy();
  await page.keyboard.press('Home');
  const events = await eventsOf(element);
  const lane = (await text())?.match(/S\d/)?.[0] as string;
  await expect.poll(text).toContain(lane);
  for (let i = 0; i < 200 && !(await text())?.includes(' sends '); i++) await page.keyboard.press('ArrowRight');
  const sent = (await text()) as string;
  expect(sent).toContain(' sends ');
  await page.keyboard.press('ArrowDown');
  await expect.poll(text).toContain(sent.replace(/^S\d sends /, 'receives '));
  const live = element.locator('.space-time [aria-live]');
  await expect.poll(() => live.textContent()).toContain(`caused by: ${sent}.`);
  await page.keyboard.press('ArrowUp');
  await expect.poll(text).toBe(sent);
  await page.keyboard.press(sent.startsWith('S1') ? 'PageDown' : 'PageUp');
  await expect.poll(text).not.toBe(sent);
  const chosen = await text();
  const { step } = await position(element);
  await page.keyboard.press('Enter');
  const wanted = events.filter((event) => event.text === chosen).map((event) => event.step);
  await expect.poll(async () => wanted.includes((await position(element)).step)).toBe(true);
  await expect.poll(async () => (await position(element)).step).toBeLessThan(step);
  await page.keyboard.press('Escape');
  await expect.poll(() => element.locator('.chosen-event').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('the neighbours of the chosen event are buttons, and its causes are one of them', async () => {
  const { page, element, stage } = await open('#servers=3&seed=11', 600);
  await stage.focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('End');
  const first = await element.locator('.chosen-event b').textContent();
  const before = element.locator('[data-way="before"]');
  const name = await before.textContent();
  await before.click();
  await expect.poll(() => element.locator('.chosen-event b').textContent()).toBe(name);
  expect(name).not.toBe(first);
  await element.locator('[data-do="why"]').click();
  await expect.poll(() => element.locator('.chain').isVisible()).toBe(true);
});

test('zoom, pan and range by wheel, hand and keys; the plain wheel is left to the browser', async () => {
  const { page, stage } = await open('#servers=5&seed=11', 1_500);
  const canvas = stage.locator('.diagram-canvas');
  await stage.evaluate((node) => node.scrollIntoView({ block: 'center' }));
  const box = (await canvas.boundingBox()) as { x: number; y: number; width: number; height: number };
  const changes = async (work: () => Promise<unknown>, what = '') => {
    const before = await painted(stage);
    await work();
    await expect.poll(() => painted(stage), { message: what }).not.toBe(before);
  };
  await page.mouse.move(box.x + box.width / 2, box.y + 60);
  await page.keyboard.down('Control');
  await changes(() => page.mouse.wheel(0, -240));
  await page.keyboard.up('Control');
  const drag = async (by: number) => {
    await page.mouse.move(box.x + box.width / 2, box.y + 60);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2 + by, box.y + 62, { steps: 4 });
    await page.mouse.up();
  };
  await changes(() => drag(90));
  await page.keyboard.down('Shift');
  await changes(() => drag(-120));
  await page.keyboard.up('Shift');
  await stage.focus();
  for (const key of ['+', '-', 'Shift+ArrowLeft', '0']) await changes(() => page.keyboard.press(key), key);
  const strip = (await stage.locator('.diagram-overview').boundingBox()) as { x: number; y: number; width: number };
  const brush = async () => {
    await page.mouse.move(strip.x + strip.width * 0.1, strip.y + 12);
    await page.mouse.down();
    await page.mouse.move(strip.x + strip.width * 0.3, strip.y + 12, { steps: 4 });
    await page.mouse.up();
  };
  await changes(brush);
  // With Shift, macOS reports the wheel as `deltaX`.
  for (const delta of [{ deltaX: 100 }, { deltaY: 100 }])
    await changes(() => canvas.dispatchEvent('wheel', { ...delta, shiftKey: true }), JSON.stringify(delta));
  const isLeftAlone = await canvas.evaluate((node) =>
    node.dispatchEvent(new WheelEvent('wheel', { deltaY: 200, bubbles: true, cancelable: true })),
  );
  expect(isLeftAlone).toBe(true);
});

test('a finger that taps goes to the moment, one that slides pans', async () => {
  const { element, stage, problems } = await open('#servers=3&seed=11', 900, { hasTouch: true });
  const canvas = stage.locator('.diagram-canvas');
  await stage.evaluate((node) => node.scrollIntoView({ block: 'center' }));
  const { timeMs } = await position(element);
  await tap(canvas, { x: 200, y: 34 });
  await expect.poll(async () => (await position(element)).timeMs).toBeLessThan(timeMs);
  const before = await painted(stage);
  await canvas.evaluate((node) => {
    const { left, top } = node.getBoundingClientRect();
    const touch = (type: string, x: number, pointerId: number) =>
      node.dispatchEvent(
        new PointerEvent(type, {
          pointerId,
          pointerType: 'touch',
          clientX: left + x,
          clientY: top + 60,
          bubbles: true,
        }),
      );
    node.setPointerCapture = () => undefined;
    touch('pointerdown', 300, 1);
    touch('pointermove', 340, 1);
    touch('pointerdown', 150, 2);
    touch('pointermove', 100, 2);
    touch('pointerup', 100, 2);
    touch('pointerup', 340, 1);
  });
  await expect.poll(() => painted(stage)).not.toBe(before);
  await expect.poll(() => element.locator('input[name="follow"]').isChecked()).toBe(false);
  expect(problems).toEqual([]);
});

test('quiet stretches are folded until they are opened', async () => {
  const { page, element, stage } = await open('#servers=3&seed=11', 2_000);
  await element.locator('[data-do="fit"]').click();
  const folded = await painted(stage);
  await stage.focus();
  await page.keyboard.press('o');
  await expect.poll(() => painted(stage)).not.toBe(folded);
  await page.keyboard.press('o');
  await element.locator('[data-do="fit"]').click();
  await expect.poll(() => painted(stage)).toBe(folded);
  await element.locator('input[name="fold"]').uncheck();
  await expect.poll(() => painted(stage)).not.toBe(folded);
});

test('it follows the playhead while playing, until it is moved by hand', async () => {
  const { page, element, stage } = await open('#servers=5&seed=11', 700);
  const follow = element.locator('input[name="follow"]');
  await expect.poll(() => follow.isChecked()).toBe(true);
  const before = await painted(stage);
  await element.evaluate((node: Playground) => node.play());
  await expect.poll(() => painted(stage)).not.toBe(before);
  await stage.focus();
  await page.keyboard.press('Shift+ArrowLeft');
  await expect.poll(() => follow.isChecked()).toBe(false);
  await element.evaluate((node: Playground) => node.pause());
});

test('another run is followed from its beginning, in the colours of the theme; the names of lanes are at no time', async () => {
  const { page, element, stage, problems } = await open('#servers=5&seed=11', 900);
  const { timeMs } = await position(element);
  await stage.locator('.diagram-canvas').click({ position: { x: 12, y: 34 } });
  await drawn(page);
  await expect.poll(async () => (await position(element)).timeMs).toBe(timeMs);
  const light = await painted(stage);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(() => painted(stage)).not.toBe(light);
  const follow = element.locator('input[name="follow"]');
  await follow.uncheck();
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).timeMs).toBe(0);
  await expect.poll(() => follow.isChecked()).toBe(true);
  expect(problems).toEqual([]);
});

test('what came after the present is still there in another language', async () => {
  const { page, element, stage, problems } = await open('#servers=3&seed=11', 900);
  await stage.focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  const numbers = async () => (await element.locator('.cones').textContent())?.match(/\d+/g)?.sort();
  const before = await numbers();
  expect(Math.max(...(before ?? []).map(Number))).toBeGreaterThan(50);
  await page.locator('#language').selectOption('zh');
  await expect.poll(() => element.locator('.cones').textContent()).toContain('事件');
  await expect.poll(numbers).toEqual(before);
  expect(problems).toEqual([]);
});

test('the figure is saved as SVG and PNG, and says when it is not Raft', async () => {
  const { page, element, problems } = await open('#servers=3&seed=11', 700);
  const save = async (format: string) => {
    const { name, bytes } = await saved(element.locator(`[data-figure="diagram.${format}"]`));
    expect(name).toMatch(new RegExp(`diagram\\.${format}$`));
    return bytes;
  };
  const svg = (await save('svg')).toString();
  expect(svg).toMatch(/^<svg xmlns=/);
  expect(svg).not.toContain('Modified');
  expect(svg).not.toMatch(/var\(|style=/);
  const png = await save('png');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  await element.evaluate((node: Playground) => {
    node.cluster?.setRule('persistVote', false);
    node.refresh();
  });
  const modified = await save('svg');
  expect(modified.toString()).toContain('Modified Raft: 1 rule off');
  // The page's own policy forbids it to parse text as a document.
  const blank = await page.context().newPage();
  const shown = await blank.evaluate((text) => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
    return { broken: parsed.querySelector('parsererror') !== null, words: parsed.documentElement.textContent ?? '' };
  }, svg);
  expect(shown.broken).toBe(false);
  expect(shown.words).toContain('S3');
  expect(problems).toEqual([]);
});

test('ten thousand events and twenty-five lanes are all there', async () => {
  const { page, element, stage, problems } = await open('#servers=25&seed=3', 3_500);
  const { events } = await element.evaluate((node: Playground) => ({
    events: node.cluster?.frame().header.events ?? 0,
  }));
  expect(events).toBeGreaterThan(10_000);
  await stage.focus();
  await page.keyboard.press('End');
  const cones = await element.locator('.cones').textContent();
  expect(Number(cones?.match(/Causal past: (\d+)/)?.[1])).toBeGreaterThan(5_000);
  await element.locator('[data-do="fit"]').click();
  expect(problems).toEqual([]);
});

test('acting in the past begins another picture, and the old one comes back with its branch', async () => {
  const { element, stage } = await open('#servers=3&seed=11', 900);
  await element.locator('[data-do="fit"]').click();
  const whole = await painted(stage);
  await element.evaluate((node: Playground) => {
    node.seek(20);
    node.cluster?.crash(1);
    node.refresh();
  });
  await expect.poll(() => painted(stage)).not.toBe(whole);
  await element.evaluate((node: Playground) => {
    node.cluster?.switchBranch(0);
    node.refresh();
  });
  await element.locator('[data-do="fit"]').click();
  await expect.poll(() => painted(stage)).toBe(whole);
});

test('it has no accessibility fault that axe can find, and fits into 360 px', async () => {
  const { page, stage } = await open('#sandbox', 900, { viewport: { width: 360, height: 800 } });
  await stage.focus();
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => faults(page)).toEqual([]);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  // The site's policy leaves a style in the markup unparsed.
  const ignored = await page
    .locator('raft-playground [style]')
    .evaluateAll((all) => all.filter(({ style }) => style.length === 0).map(({ tagName }) => tagName));
  expect(ignored).toEqual([]);
});

test('in the Sandbox, the diagram zooms while it follows the run, and a click moves the run', async () => {
  const { element, problems } = await open('#servers=5&seed=42', 900);
  await openLayout(element, 'sandbox');
  await element.getByRole('tab', { name: 'Diagram' }).click();
  const stage = element.getByRole('tabpanel', { name: 'Diagram' }).getByRole('application');
  await stage.waitFor();
  const before = await painted(stage);
  await stage.press('+');
  await expect.poll(() => painted(stage)).not.toBe(before);
  const { step } = await position(element);
  await stage.press('0');
  await drawn(stage.page());
  await stage.click({ position: { x: 70, y: 100 } });
  await expect.poll(async () => (await position(element)).step).toBeLessThan(step);
  expect(problems).toEqual([]);
});
