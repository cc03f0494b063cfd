// What Undo takes back does not return, and does not leave the browser. It is the same on the site and in a post's live cluster.

import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { decodeLink } from '../../src/engine/formats/link.js';
import { STATUS } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { SCRIPT } from '../support/baked-post.js';
import { clickControl, isInView, openPanel, openRequestForm, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { keeps } from '../support/kept.js';
import { saved } from '../support/saving.js';
import { fromPlaybackMenu, openPlaybackMenu } from '../support/transport.js';

const site = useSite();
const LAPTOP = { width: 1366, height: 660 };
const PHONE = { width: 390, height: 664 };
const LIVE_CLUSTER = 'servers 5\nspares 4\ntimeouts 150ms 300ms\ncontrols full\nautoplay';
/** Long enough for an election or a change of voters. */
const SETTLE_MS = 600;

let page: Page;
let problems: string[];
let element: Locator;

async function openSite(viewport: typeof LAPTOP, address = '#servers=5&seed=1&preset=paper'): Promise<void> {
  ({ page, problems } = await site.visit(address, { viewport, reducedMotion: 'reduce' }));
  element = await ready(page);
}

async function openPost(viewport: typeof LAPTOP, attributes = '', text = LIVE_CLUSTER): Promise<void> {
  ({ page, problems } = await site.visit('about:blank', { viewport, reducedMotion: 'reduce' }));
  const block = `<raft-playground ${attributes}><script type="text/raft">${text}</script></raft-playground>`;
  const body = `<!doctype html><meta charset="utf-8">${SCRIPT}${block}`;
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  element = await ready(page);
}

const button = (name: string) => element.getByRole('button', { name, exact: true });
const undo = () => clickControl(element, '[data-do="undo-action"]');
const sentence = async () => (await element.locator('.captions').innerText()).replaceAll(/\s+/g, ' ');
const crashed = async () =>
  (await position(element)).statuses.flatMap((status, at) => (status === STATUS.crashed ? at + 1 : []));

const settle = () =>
  element.evaluate((node: RaftPlayground, ms) => {
    node.cluster?.advance(ms);
    node.refresh();
  }, SETTLE_MS);

async function crash(server: number): Promise<void> {
  await element.locator('[data-do="write"]').press(String(server));
  await page.keyboard.press('c');
  await expect.poll(crashed).toContain(server);
}

async function write(key: string, value: string): Promise<void> {
  const keyField = element.getByRole('textbox', { name: 'Key' });
  if (!(await keyField.isVisible())) await openRequestForm(element);
  await keyField.fill(key);
  await element.getByRole('textbox', { name: 'Value' }).fill(value);
  await element.locator('[data-act="write"]').click();
  await settle();
}

/** Plays until a time, and pauses. */
async function playUntil(timeMs: number): Promise<void> {
  await element.evaluate((node) => node.setAttribute('speed', '1'));
  await element.locator('[data-do="play"]').click();
  await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThan(timeMs);
  await element.locator('[data-do="play"]').click();
}

/** A text, followed by the recording of each link in it. */
async function decoded(text: string): Promise<string> {
  const links = text.match(/#v1:[\w-]+/g) ?? [];
  return [text, ...(await Promise.all(links.map((link) => decodeLink(link))))].join();
}

async function sharedLink(): Promise<string> {
  await openPanel(element, 'share');
  const field = element.locator('.share-sheet input').first();
  await expect.poll(() => field.inputValue()).toContain('#v1:');
  return field.inputValue();
}

async function postAsFile(): Promise<string> {
  await openPanel(element, 'share');
  const address = await element.getByRole('link', { name: 'Put this run in a post' }).getAttribute('href');
  await page.goto(address ?? '');
  return String((await saved(page.getByRole('button', { name: 'Download as one HTML file' }))).bytes);
}

describe.each([
  ['the site', () => openSite(LAPTOP)],
  ['the site on a phone', () => openSite(PHONE)],
  ['a post', () => openPost(LAPTOP)],
  ['a post on a phone', () => openPost(PHONE)],
])('in %s', (_, open) => {
  test('after Redo, the sentence names the action, although the run has gone on since', async () => {
    await open();
    await settle();
    await crash(2);
    await settle();
    await undo();
    await fromPlaybackMenu(element, 'Redo');
    await expect.poll(sentence).toContain('You crashed S2.');
  });

  test('after Undo, Play does not repeat a crash, and Redo does', async () => {
    await open();
    await settle();
    const { timeMs } = await position(element);
    await crash(2);
    await undo();
    await playUntil(timeMs + SETTLE_MS);
    await expect(crashed()).resolves.toEqual([]);
    await expect.poll(() => element.locator('.on-branch').count()).toBe(0);
    await fromPlaybackMenu(element, 'Redo');
    await expect.poll(crashed).toEqual([2]);
    expect(problems).toEqual([]);
  });

  test('Undo takes back the last action of the branch that is shown, and names it', async () => {
    await open();
    await settle();
    await crash(1);
    await clickControl(element, '[data-do="back"]');
    await crash(3);
    await openPlaybackMenu(element);
    await element.getByRole('combobox', { name: 'Branch' }).selectOption({ index: 0 });
    await expect.poll(crashed).toEqual([1]);
    await undo();
    await expect.poll(sentence).toContain('Just before you crashed S1.');
    await expect.poll(() => element.locator('.on-branch').getAttribute('aria-label')).toContain('main');
    expect(problems).toEqual([]);
  });

  test.each([
    ['Undo', undo],
    ['going back', (step: number) => element.evaluate((node: RaftPlayground, to) => node.seek(to), step)],
  ])('after %s, the HTML file lacks the value that was taken back', async (_, takeBack) => {
    await open();
    await settle();
    const { step } = await position(element);
    await write('token', 'hunter2');
    await takeBack(step);
    await write('x', 'public1');
    const file = await decoded(await postAsFile());
    expect([file.includes('public1'), file.includes('hunter2')]).toEqual([true, false]);
  });

  test('a link opens on the sentence that its sender saw, and can be played from the start', async () => {
    await open();
    await settle();
    for (const selector of ['[data-sheet="membership"]', '[name="voter"][value="6"]', '[data-do="changeVoters"]'])
      await clickControl(element, selector);
    await playUntil((await position(element)).timeMs + SETTLE_MS);
    await expect.poll(sentence).toContain('You asked');
    const seen = await sentence();
    const { step } = await position(element);
    await openSite(page.viewportSize() ?? LAPTOP, new URL(await sharedLink()).hash);
    await expect.poll(sentence).toContain(seen);
    await expect(isInView(button('Play from the start'))).resolves.toBe(true);
    await button('Play from the start').click();
    await expect(element.evaluate((node: RaftPlayground) => node.playing)).resolves.toBe(true);
    await expect.poll(async () => (await position(element)).step).toBeLessThan(step);
    expect(problems).toEqual([]);
  });
});

test('a paused run returns from a reload on its sentence, and can be played from the start', async () => {
  await openSite(LAPTOP);
  await settle();
  await crash(2);
  await playUntil((await position(element)).timeMs + SETTLE_MS);
  const seen = await sentence();
  await keeps(page);
  await page.reload();
  await ready(page);
  await expect.poll(sentence).toContain(seen);
  await button('Play from the start').waitFor();
});

test('without a home, a post offers a file and no link', async () => {
  await openPost(LAPTOP, 'home=""');
  await settle();
  await write('token', 'hunter2');
  await undo();
  await write('x', 'public1');
  await openPanel(element, 'share');
  const file = String((await saved(button('Save recording'))).bytes);
  expect([file.includes('public1'), file.includes('hunter2')]).toEqual([true, false]);
  await expect.poll(() => element.locator('.share-sheet').innerText()).not.toMatch(/link|in a post/i);
});

test('the figure of a run that no script can repeat ends as the run does, and has its captions', async () => {
  await openPost(LAPTOP, '', 'servers 5\ncontrols full\nelect S1');
  const holders = (node: RaftPlayground) =>
    node.cluster?.frame().servers.filter(({ lastIndex }) => lastIndex === 2).length;
  await element.evaluate(({ cluster }: RaftPlayground) => cluster?.runScript());
  await button('Write').click();
  while ((await element.evaluate(holders)) !== 2) await page.keyboard.press('ArrowRight');
  await element.evaluate(({ cluster }: RaftPlayground) => cluster?.partition([[1], [2, 3, 4, 5]]));
  await crash(1);
  const { hash } = await position(element);
  const body = await postAsFile();
  await page.route(`${site.url}figure.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  const preview = await ready(page);
  await preview.evaluate((node: RaftPlayground) => node.seek(node.cluster?.frame().header.headStep ?? 0));
  await expect(position(preview)).resolves.toMatchObject({ hash });
  await page.goto(`${site.url}figure.html`);
  await page.locator('[data-moment]').last().click();
  await expect.poll(() => page.locator('[part="caption"]').first().innerText()).toContain('S1 crashes');
});

test('the Embed page disables the HTML file for a live cluster, and advises to bake', async () => {
  ({ page } = await site.visit(`embed-builder.html#${new URLSearchParams({ script: LIVE_CLUSTER })}`));
  await page.getByText(/One HTML file cannot hold a live cluster.*raft-playground bake/).waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Download as one HTML file' }).isDisabled()).toBe(true);
});

test('in the Lab, the notice of Redo names the action', async () => {
  await openSite(LAPTOP);
  await settle();
  await crash(2);
  await settle();
  await openPanel(element, 'chaos');
  await undo();
  await fromPlaybackMenu(element, 'Redo');
  await expect.poll(() => element.locator('.notice').textContent()).toBe('Redone. You crashed S2.');
});
