// Makes the moves of a challenge with a finger, on the stage.

import type { Locator, Page } from 'playwright-core';
import { slide, tap } from './pointing.js';

export const PHONE = { viewport: { width: 390, height: 750 }, hasTouch: true, reducedMotion: 'reduce' } as const;

export const server = (page: Page, id: number): Locator => page.locator(`[data-server="${id}"]`);
export const barButton = (page: Page, name: string): Locator =>
  page.locator('.play-bar').getByRole('button', { name, exact: true });

export async function middleOf(target: Locator): Promise<{ x: number; y: number }> {
  const box = await target.boundingBox();
  if (!box) throw new Error(`${target} is not shown`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Two taps: on a mark of the stage, and on an item of its menu. */
export async function choose(mark: Locator, name: string): Promise<void> {
  await tap(mark);
  await tap(mark.page().getByRole('menuitem', { name, exact: true }));
}

/** Draws a loop around a server, which starts and ends beside it. */
export async function encircle(mark: Locator): Promise<void> {
  const { x, y } = await middleOf(mark);
  const corners = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((i) => (i * Math.PI) / 4);
  await slide(
    mark.page(),
    corners.map((angle) => ({ x: x - 48 * Math.cos(angle), y: y + 48 * Math.sin(angle) })),
  );
}
