// The heading and the key of the logs in a post, and a poster beside its figure.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { bakeStandalone } from '../../src/publish/bake/standalone.js';
import { record } from '../../src/publish/markdown/recorder.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faultsIn } from '../support/axe.js';
import { useSite, type VisitOptions } from '../support/harness.js';

const site = useSite();

const SCRIPT = '<script type="module" src="raft-playground.js"></script>';
const LED = 'show ring logs caption\nservers 3\nelect S1';
const WRITES = Array.from({ length: 10 }, (_, i) => `write x = ${i}`).join('\n');
const WRITTEN = `start 1\n${LED}\nwrite x = 1\nwait 200ms\n> Written.\nwait 60s\n> Later.`;
const KEY = ['1term', 'known committed up to here', 'no-op: a new leader’s empty entry'];

/** A page with the baked figure. Without its script, it keeps the poster. */
async function open(text: string, width: number, script = SCRIPT, options: VisitOptions = {}): Promise<Page> {
  const { attributes, recording } = await record(text);
  const { html, styles } = await bakeStandalone(attributes, async () => recording, {});
  const { page } = await site.visit('about:blank', { viewport: { width, height: 800 }, ...options });
  const body = `<!doctype html><meta charset="utf-8">${script}<style>${styles} body { margin: 0 }</style>${html}`;
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  return page;
}

const shown = (page: Page, selector: string) => () => page.locator(`${selector}:visible`).allTextContents();
const heading = (page: Page) => page.getByRole('button', { name: 'Logs', exact: true });
const rowHeight = async (page: Page) => (await page.locator('.log-cell').first().boundingBox())?.height;

test('with spare room, the key is below the logs, and the heading is plain text', async () => {
  const page = await open(WRITTEN, 680);
  await expect.poll(shown(page, '.log-key')).toEqual(KEY);
  await expect.poll(shown(page, 'span.log-heading')).toEqual(['Logs']);
  await expect.poll(() => rowHeight(page)).toBe(30);
});

test('on a phone the rows keep their height, and the heading opens the key by touch and keyboard', async () => {
  const page = await open(WRITTEN, 336, SCRIPT, { hasTouch: true });
  const key = shown(page, '.log-key');
  await heading(page).waitFor();
  await expect.poll(key).toEqual([]);
  await expect.poll(() => rowHeight(page)).toBe(28);
  await heading(page).tap();
  await expect.poll(key).toEqual(KEY);
  await expect(faultsIn(page.locator('.log-view'))).resolves.toEqual([]);
  for (const [press, isOpen] of [
    ['Escape', false],
    ['Enter', true],
    ['Space', false],
    ['Space', true],
    ['Tab', false],
  ] as const) {
    await page.keyboard.press(press);
    await expect.poll(key).toEqual(isOpen ? KEY : []);
    await expect.poll(() => heading(page).getAttribute('aria-expanded')).toBe(String(isOpen));
  }
});

test('in a figure without controls, a click that opens or closes the key does not pause', async () => {
  const page = await open(`controls none\n${WRITTEN}`, 336);
  const figure = page.locator('raft-playground');
  const isPlaying = () => figure.evaluate((node: RaftPlayground) => node.playing);
  await heading(page).waitFor();
  await figure.evaluate((node: RaftPlayground) => node.play());
  await expect.poll(isPlaying).toBe(true);
  await heading(page).click();
  await page.locator('.log-key-popup').waitFor();
  await expect(isPlaying()).resolves.toBe(true);
  await page.locator('.log-key-popup').click();
  await expect.poll(shown(page, '.log-key')).toEqual([]);
  await expect(isPlaying()).resolves.toBe(true);
});

test.each([
  ['long logs', `${LED}\n${WRITES}`, 680, 7],
  ['long logs', `${LED}\n${WRITES}`, 336, 7],
  ['an overwritten entry', `${LED}\nisolate S1\nwrite y = 1 to S1\nelect S2\nwrite x = 2\nheal\nwait 1s`, 680, 1],
])('the poster of %s has the columns and the key of its figure (%#)', async (_, lines, width, first) => {
  const text = `start 1\n${lines}\n> Look.`;
  const figure = await open(text, width);
  await expect.poll(() => figure.locator('.log-view .index').first().textContent()).toBe(String(first));
  await expect.poll(() => figure.locator('.log-view').getAttribute('data-lines')).toBe('1');
  const commands = await shown(figure, '.entry-text')();
  const key = (await shown(figure, '.log-key')()).join('');
  const omissions = await figure.locator('.log-omitted').count();

  const poster = await open(text, width, '');
  const texts = await shown(poster, '.raft-logs text')();
  expect(texts[0]).toBe('Logs');
  expect(texts.filter((one) => /^(x=\d|no-op)$/.test(one))).toEqual(commands);
  expect(texts.filter((one) => one === '…')).toHaveLength(omissions);
  await expect.poll(async () => (await shown(poster, '.raft-key text')()).join('')).toBe(key);
});

test('poster() has the heading and the key', async () => {
  const page = await open(WRITTEN, 680);
  await expect.poll(shown(page, '.log-key')).toEqual(KEY);
  const svg = await page.locator('raft-playground').evaluate((node: RaftPlayground) => node.poster());
  for (const text of ['>Logs<', '>known committed up to here<']) expect(svg).toContain(text);
});

test.each([
  ['figure', SCRIPT, '[part="caption"]'],
  ['poster', '', '.raft-caption'],
])('the caption of a %s keeps each command on one line', async (_, script, selector) => {
  const text = `S1 stores ${Array.from({ length: 14 }, (_, i) => `x = ${3 ** i}`).join(', ')}.`;
  const caption = (await open(`start 1\n${LED}\n> ${text}`, 336, script)).locator(selector);
  await expect.poll(() => caption.textContent()).toBe(text);
  const lines = () =>
    caption.getByText(/^x = \d+$/).evaluateAll((all) => all.map((one) => one.getClientRects().length));
  await expect.poll(lines).toEqual(Array(14).fill(1));
});
