import type { Page } from 'playwright-core';

/** Replaces the text of the Embed page. `fill` may type before CodeMirror has seen its selection. */
export async function replaceText(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}
