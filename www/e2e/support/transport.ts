// The controls of the transport that open from a button.

import type { Locator, Page } from 'playwright-core';

async function expand(button: Locator): Promise<void> {
  if ((await button.getAttribute('aria-expanded')) !== 'true') await button.click();
}

export const openPlaybackMenu = (element: Locator | Page) =>
  expand(element.getByRole('button', { name: /^(Playback menu|回放菜单)/ }));

/** Presses To the start, To the latest step, Redo or Fork. */
export async function fromPlaybackMenu(element: Locator | Page, name: string): Promise<void> {
  await openPlaybackMenu(element);
  await element.locator('.transport').getByRole('button', { name, exact: true }).click();
}

export async function openSpeedSlider(element: Locator | Page): Promise<Locator> {
  await expand(element.getByRole('button', { name: /^Speed/ }));
  return element.getByRole('slider', { name: 'Speed' });
}
