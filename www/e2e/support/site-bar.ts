// Uses the site bar at any width: what it has no room for is in its menu.

import type { Locator, Page } from 'playwright-core';

async function reveal(control: Locator): Promise<void> {
  await control.waitFor({ state: 'attached' });
  if (await control.evaluate((node) => node.closest('details:not([open])') !== null))
    await control.page().locator('.site-bar summary').click();
}

export async function followBarLink(page: Page, name: string | RegExp): Promise<void> {
  const link = page.locator('.site-bar').getByRole('link', { name, exact: true, includeHidden: true });
  await reveal(link);
  await link.click();
}

/** For a page that exists once for each language. The choice opens another page, so there is no menu to close. */
export async function selectLanguage(page: Page, language: string): Promise<void> {
  const menu = page.getByRole('combobox', { name: /^(Language|语言)$/, includeHidden: true });
  await reveal(menu);
  await menu.selectOption(language);
}

/** For a page that is translated in place. */
export async function chooseLanguage(page: Page, language: string): Promise<void> {
  await selectLanguage(page, language);
  const more = page.locator('.site-bar [open] > summary');
  if (await more.isVisible()) await more.click();
}
