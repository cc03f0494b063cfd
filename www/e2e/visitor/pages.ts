// How the visitor moves between the site's pages, and reads the work that they show. Nothing here reads storage.

import type { Locator, Page } from 'playwright-core';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { drawn } from '../support/element.js';
import { followBarLink } from '../support/site-bar.js';
import { marksIn, type Piece } from './model.js';

/** Neither can be solved without a wait, and the visitor never waits. */
export const CHALLENGES = ['lose-a-write', 'two-leaders'];

/** The links of the top bar, and where they lead. The Lab shows the Sandbox's run. */
export const BAR = {
  Sandbox: 'sandbox',
  Lab: 'sandbox',
  Learn: 'landing',
  Challenges: 'challenges',
  Embed: 'embed',
  Docs: 'prose',
} as const;

export type Place = (typeof BAR)[keyof typeof BAR] | 'challenge';

export function placeOf(address: string | URL): Place {
  const { pathname, hash } = new URL(address);
  if (/\/(docs|learn)\//.test(pathname)) return 'prose';
  if (pathname.endsWith('/embed-builder.html')) return 'embed';
  if (pathname.endsWith('/challenges.html')) return hash ? 'challenge' : 'challenges';
  return hash === '' || hash === '#course' ? 'landing' : 'sandbox';
}

export const playground = (page: Page): Locator => page.locator('#playground');
export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
export const captions = (page: Page): Locator => page.getByRole('textbox', { name: /^Caption / });
export const source = (page: Page, name: string): Locator => page.getByRole('radio', { name, exact: true });
export const playedMoves = (page: Page): Locator => page.locator('.played-moves li');
export const attemptOffers = (page: Page): Locator =>
  page.getByRole('group', { name: 'Unfinished attempts' }).getByRole('link');

/** Runs in each page. An outdated page reloads when Back restores it, and `arrive` must wait for that. */
export function markLeaving(): void {
  addEventListener('beforeunload', () => Reflect.set(window, 'isLeaving', true));
  addEventListener('pageshow', () => Reflect.deleteProperty(window, 'isLeaving'));
}

/** Waits until the page is at this place, and shows what its address names. */
export async function arrive(page: Page, place: Place = placeOf(page.url())): Promise<void> {
  await page.waitForURL((url) => placeOf(url) === place, { waitUntil: 'commit' });
  // A page from the back/forward cache has no `load` event.
  await page.waitForFunction(() => document.readyState === 'complete' && !('isLeaving' in window));
  // The page handles a new hash in a later task.
  await drawn(page);
  if (place === 'sandbox') {
    await page.waitForFunction(() => document.querySelector<RaftPlayground>('#playground')?.cluster);
    // This call is queued until the run that was asked for last is shown.
    await playground(page).evaluate((node: RaftPlayground) => node.live());
  }
  if (place === 'embed') {
    await page.locator('.result:not([data-status="loading"])').waitFor();
    if (await source(page, 'Text').isChecked()) await page.locator('.cm-content').waitFor();
  }
  if (place === 'challenge') await button(page, 'Start over').waitFor();
  if (place === 'challenges') await page.getByRole('heading', { name: 'Puzzles' }).waitFor();
  await drawn(page);
}

export async function followBar(page: Page, name: keyof typeof BAR): Promise<void> {
  await followBarLink(page, name);
  await arrive(page, BAR[name]);
}

export async function openChallenge(page: Page, id: string): Promise<void> {
  if (placeOf(page.url()) !== 'challenges') await followBar(page, 'Challenges');
  await page.locator(`[data-challenge="${id}"]`).click();
  await arrive(page, 'challenge');
}

export async function chooseAttempt(page: Page, index: number): Promise<void> {
  await attemptOffers(page).nth(index).click();
  await playedMoves(page).first().waitFor();
}

/** A list of earlier work. Each row is a button that opens a piece. */
export interface RecentList {
  /** Resolves to `null` if the page has no such list. */
  open(page: Page): Promise<Locator | null>;
  /** The row that the search chooses in its turn number `turn`, of as many as there are rows. */
  nextRow(rows: Locator, turn: number): Locator;
}

/** Each row has a second button, which deletes it. */
const openers = (dialog: Locator): Locator =>
  dialog
    .getByRole('listitem')
    .getByRole('button')
    .filter({ hasNotText: /^Delete$/ });

export const RECENT_RUNS: RecentList = {
  async open(page) {
    const menu = page.getByRole('combobox', { name: 'Cluster or experiment' });
    await menu.waitFor();
    if ((await menu.getByRole('option', { name: 'Recent runs…' }).count()) === 0) return null;
    await menu.selectOption({ label: 'Recent runs…' });
    const dialog = page.getByRole('dialog', { name: 'Recent runs' });
    await dialog.locator('ul, .empty').waitFor();
    return openers(dialog);
  },
  // A run that has been opened moves to the top.
  nextRow: (rows) => rows.last(),
};

export const RECENT_POSTS: RecentList = {
  async open(page) {
    if ((await button(page, 'Recent').count()) === 0) return null;
    await button(page, 'Recent').click();
    const dialog = page.getByRole('dialog', { name: 'Recent' });
    await dialog.locator('footer').waitFor();
    return openers(dialog);
  },
  nextRow: (rows, turn) => rows.nth(turn),
};

/** Presses a row of an open list, or closes the list. */
export async function chooseRow(page: Page, row: Locator | null): Promise<void> {
  await (row ? row.click() : page.keyboard.press('Escape'));
  await page.getByRole('dialog', { name: 'Recent' }).waitFor({ state: 'hidden' });
  await arrive(page);
}

/** The written values of the run that is shown. */
export async function shownRun(page: Page): Promise<Piece> {
  const recording = await playground(page).evaluate(({ cluster }: RaftPlayground) =>
    JSON.stringify(cluster?.branches().map((_, branch) => cluster.actions(branch))),
  );
  return { kind: 'run', marks: marksIn(recording) };
}

/** `null` on a page without work. */
export async function shownPiece(page: Page): Promise<Piece | null> {
  const place = placeOf(page.url());
  if (place === 'sandbox') return shownRun(page);
  if (place === 'challenge') {
    const texts = await page.locator('.task h2').or(playedMoves(page)).allTextContents();
    return { kind: 'attempt', marks: texts.map((text) => text.trim()) };
  }
  if (place !== 'embed') return null;
  if (await source(page, 'Text').isChecked())
    return { kind: 'text', marks: marksIn(await page.locator('.cm-content').innerText()) };
  const unplaced = await page.getByRole('group', { name: 'Captions that no longer fit' }).allInnerTexts();
  return { kind: 'post', marks: marksIn([await valuesOf(captions(page)), ...unplaced].join('\n')) };
}

const valuesOf = (fields: Locator): Promise<string> =>
  fields.evaluateAll((all: HTMLInputElement[]) => all.map(({ value }) => value).join('\n'));
