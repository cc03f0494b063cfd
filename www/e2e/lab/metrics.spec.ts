// Metrics: plots with units, a crosshair by hand and by key, tables, two runs over one another, files.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** A cluster whose leader crashed while clients asked; the panel is open and has measured it. */
async function open(options = {}): Promise<void> {
  ({ page, problems } = await site.visit('#servers=5&seed=11', { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.evaluate(async (node: Element) => {
    const isReady = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
    const load = { clients: 4, thinkMs: 20, operations: { get: 1, put: 1 } };
    node.load({ version: 1, id: 'load', title: { en: 'Load' }, cluster: { servers: 5, seed: 42, load }, script: [] });
    await isReady;
    node.pause();
    node.cluster?.advance(1_500);
    node.cluster?.crash(node.cluster.frame().servers.find(({ role }) => role === 3)?.id ?? 1);
    node.cluster?.advance(1_500);
    node.refresh();
  });
  await openPanel(element, 'metrics');
  await expect.poll(() => element.locator('.plot').count()).toBeGreaterThan(5);
}

const plot = (id: string) => element.locator(`[data-chart="${id}"]`);

test('plots name what they show and its unit, and their lines are what the engine measured', async () => {
  await open();
  await expect.poll(() => plot('throughput').locator('figcaption').textContent()).toContain('operations/s');
  await expect.poll(() => plot('latency').locator('figcaption').textContent()).toContain('ms');
  await expect.poll(() => plot('throughput').locator('.y-tick').count()).toBeGreaterThan(1);
  await expect.poll(() => plot('throughput').locator('.x-tick').first().textContent()).toContain('ms');
  await expect.poll(() => plot('logEntries').locator('.plot-legend li').count()).toBe(5);
  const measured = await element.evaluate((node: Element) => {
    const report = node.cluster?.metrics({ windowMs: 100 });
    return report?.series.find(({ name }) => name === 'throughput')?.points.find(([time]) => time === 1_000);
  });
  await plot('throughput').locator('[role="slider"]').focus();
  await page.keyboard.press('Home');
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowRight');
  await expect
    .poll(() => plot('throughput').locator('.plot-legend b').first().textContent())
    .toBe(String(measured?.[1]));
  expect(problems).toEqual([]);
});

test('the crosshair moves by key and by pointer in all plots at once, and Enter or a click goes to its moment', {
  tags: 'quick',
}, async () => {
  await open();
  const slider = plot('throughput').locator('[role="slider"]');
  await slider.focus();
  await page.keyboard.press('Home');
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowRight');
  await expect.poll(() => slider.getAttribute('aria-valuenow')).toBe('500');
  await expect.poll(() => slider.getAttribute('aria-valuetext')).toMatch(/at 500 ms: all [\d.]+, writes/);
  await expect.poll(() => plot('latency').locator('.crosshair').count()).toBe(1);
  await page.keyboard.press('Enter');
  const { timeMs } = await position(element);
  expect(timeMs).toBeGreaterThan(450);
  expect(timeMs).toBeLessThanOrEqual(500);
  await expect.poll(() => plot('latency').locator('.playhead').count()).toBe(1);
  await slider.hover();
  await slider.click();
  await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThan(1_000);
  expect(problems).toEqual([]);
});

test('spare servers have no lines', async () => {
  ({ page, problems } = await site.visit('#sandbox', { reducedMotion: 'reduce' }));
  element = await ready(page);
  const members = await element.evaluate(({ cluster }: Element) => {
    cluster?.advance(1_000);
    return cluster?.frame().servers.flatMap(({ id, member }) => (member === 0 ? [] : [`S${id}`]));
  });
  await expect.poll(async () => (await position(element)).roles.length).toBeGreaterThan(members?.length ?? 0);
  await openPanel(element, 'metrics');
  const legend = async () => (await plot('logEntries').locator('.plot-legend').textContent())?.match(/S\d+/g);
  await expect.poll(legend).toEqual(members);
});

test('the same numbers stand in tables', async () => {
  await open();
  await element.locator('[data-do="as-table"]').click();
  await expect.poll(() => element.locator('.metrics-table').count()).toBe(2);
  await expect.poll(() => element.locator('.metrics-table').first().textContent()).toContain('Latency: p99');
  const total = await element.evaluate(
    (node: Element) => node.cluster?.metrics().totals.find(({ name }) => name === 'elections')?.value,
  );
  const row = element.locator('.metrics-table tr', { hasText: 'Elections: started' });
  await expect.poll(() => row.locator('td').last().textContent()).toBe(`${total} elections`);
  await element.locator('[name="detail"]').selectOption('elections');
  await expect.poll(() => element.locator('.metrics-table').nth(1).locator('tbody tr').count()).toBeGreaterThan(20);
  expect(problems).toEqual([]);
});

test('a window can be chosen', async () => {
  await open();
  await element.locator('[name="window"]').selectOption('500');
  const slider = plot('throughput').locator('[role="slider"]');
  await slider.focus();
  await expect
    .poll(async () => {
      await page.keyboard.press('Home');
      await page.keyboard.press('ArrowRight');
      return slider.getAttribute('aria-valuenow');
    })
    .toBe('500');
});

test('another branch of the run lies under this one', async () => {
  await open();
  await element.evaluate((node: Element) => {
    node.cluster?.seekTime(1_500);
    node.cluster?.partition([
      [1, 2],
      [3, 4, 5],
    ]);
    node.cluster?.advance(1_000);
    node.refresh();
  });
  await expect.poll(() => element.locator('[name="overlay"] option').count()).toBe(2);
  await element.locator('[name="overlay"]').selectOption({ index: 1 });
  await expect.poll(() => plot('throughput').locator('.line.other').count()).toBe(3);
  await expect.poll(() => element.locator('.overlay-note').textContent()).toContain('main');
  await element.locator('[name="overlay"]').selectOption('');
  await expect.poll(() => plot('throughput').locator('.line.other').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a pinned run is there when another one is shown', async () => {
  await open();
  await element.locator('[data-do="pin"]').click();
  await expect.poll(() => element.locator('.notice').textContent()).toContain('Load');
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await element.evaluate((node: Element) => {
    node.cluster?.advance(2_000);
    node.refresh();
  });
  await expect.poll(() => element.locator('.plot').count()).toBeGreaterThan(5);
  await element.locator('[name="overlay"]').selectOption({ index: 1 });
  await expect.poll(() => plot('throughput').locator('.line.other').count()).toBe(3);
  expect(problems).toEqual([]);
});

test('the numbers and the figure can be taken along as CSV, SVG and PNG', async () => {
  await open();
  const take = async (format: string) => {
    const button = format === 'csv' ? '[data-export="csv"]' : `[data-figure="metrics.${format}"]`;
    const { name, bytes } = await saved(element.locator(button));
    expect(name).toMatch(new RegExp(`metrics\\.${format}$`));
    return bytes;
  };
  const lines = (await take('csv')).toString().trimEnd().split('\n');
  expect(lines[0]).toBe('run,name,unit,server,time_ms,value');
  expect(lines.length).toBeGreaterThan(500);
  const svg = (await take('svg')).toString();
  expect(svg).toMatch(/^<svg xmlns/);
  expect(svg).toContain('Throughput (operations/s)');
  expect(svg).not.toMatch(/NaN|undefined|var\(/);
  const png = await take('png');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  expect(png.readUInt32BE(16)).toBeGreaterThan(1_500);
  expect(problems).toEqual([]);
});

test('numbers of modified Raft say so in the name of their file and in the name of the run', async () => {
  await open();
  await element.evaluate((node: Element) => {
    node.cluster?.setRule('persistVote', false);
    node.cluster?.setRule('persistVote', true);
    node.cluster?.advance(100);
    // All of the branch is measured, whichever moment is shown.
    node.seek(0);
  });
  const { name, bytes } = await saved(element.locator('[data-export="csv"]'));
  expect(name).toBe('load.modified-raft.metrics.csv');
  const [header, ...lines] = bytes.toString().trimEnd().split('\n');
  expect(header).toBe('run,name,unit,server,time_ms,value');
  for (const line of lines) expect(line).toMatch(/^This run \(Modified Raft: 1 rule off\),/i);
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open({ viewport: { width: 360, height: 800 } });
  for (const way of ['as-plots', 'as-table']) {
    await element.locator(`[data-do="${way}"]`).click();
    await element.locator(`[data-do="${way}"][aria-pressed="true"]`).waitFor();
    if (way === 'as-table') await element.locator('.metrics-table').nth(1).waitFor();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
    await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  }
  expect(problems).toEqual([]);
});

test('a long table of windows has pages, which together have each window once', async () => {
  await open();
  await element.locator('[name="window"]').selectOption('10');
  await element.locator('[data-do="as-table"]').click();
  const pages = element.locator('[name="page"]');
  await pages.waitFor();
  const times = element.locator('.metrics-table').nth(1).locator('tbody th');
  const all: string[] = [];
  for (const [index, name] of (await pages.locator('option').allTextContents()).entries()) {
    await pages.selectOption({ index });
    await expect.poll(() => times.first().textContent()).toBe(name.split(' – ')[0]);
    all.push(...(await times.allTextContents()));
  }
  expect(all.length).toBeGreaterThanOrEqual(300);
  expect(new Set(all).size).toBe(all.length);
});
