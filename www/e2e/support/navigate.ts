import type { Page } from 'playwright-core';

/** Runs a script that leaves the page. The page may be gone before its answer arrives, so wait for what the next one shows. */
export async function navigateBy(page: Page, script: string): Promise<void> {
  await page.evaluate(script).catch((error: Error) => {
    if (!error.message.includes('Execution context was destroyed')) throw error;
  });
}
