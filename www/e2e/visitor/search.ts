// Looks for earlier work as a user would: opens everything that the site lists or offers.

import type { Page } from 'playwright-core';
import type { Piece } from './model.js';
import {
  attemptOffers,
  CHALLENGES,
  chooseAttempt,
  chooseRow,
  followBar,
  openChallenge,
  RECENT_POSTS,
  RECENT_RUNS,
  type RecentList,
  shownPiece,
  shownRun,
} from './pages.js';

export async function findWork(page: Page): Promise<Piece[]> {
  const found: (Piece | null)[] = [];
  await followBar(page, 'Embed');
  found.push(...(await readList(page, RECENT_POSTS, shownPiece)));
  await followBar(page, 'Sandbox');
  found.push(...(await readList(page, RECENT_RUNS, shownRun)));
  for (const id of CHALLENGES) found.push(...(await readAttempts(page, id)));
  return found.filter((piece) => piece !== null);
}

/** What the page shows at first, and after each row of its list is chosen. */
async function readList(page: Page, list: RecentList, read: typeof shownPiece): Promise<(Piece | null)[]> {
  const found = [await read(page)];
  const rows = await list.open(page);
  if (!rows) return found;
  const count = await rows.count();
  for (let turn = 0; turn < count; turn++) {
    await chooseRow(page, list.nextRow(rows, turn));
    found.push(await read(page));
    await list.open(page);
  }
  await chooseRow(page, null);
  return found;
}

async function readAttempts(page: Page, id: string): Promise<(Piece | null)[]> {
  await openChallenge(page, id);
  const found = [await shownPiece(page)];
  const count = await attemptOffers(page).count();
  for (let index = 0; index < count; index++) {
    await chooseAttempt(page, index);
    found.push(await shownPiece(page));
    await page.goBack();
  }
  return found;
}
