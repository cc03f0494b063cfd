// What a reader saves to a file.

import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { TEST_MS } from '../../testing/time-limits.js';

/** Presses a button and reads the file that comes of it. */
export async function saved(button: Locator): Promise<{ name: string; bytes: Buffer }> {
  const [download] = await Promise.all([button.page().waitForEvent('download', { timeout: TEST_MS }), button.click()]);
  const bytes = await readFile(await download.path());
  // A browser gives another file of the same name another name.
  await download.delete();
  return { name: download.suggestedFilename(), bytes };
}
