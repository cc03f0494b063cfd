// What the Sandbox gives to a screen reader, read from Chromium's accessibility tree.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { position } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { openSandbox } from './sandbox-page.js';

const site = useSite();
const tags = 'chromium';
const MESSAGE = /^button (AppendEntries|Heartbeat)/i;

/** One line for each node. */
async function readTree(page: Page): Promise<string[]> {
  const cdp = await page.context().newCDPSession(page);
  const { nodes } = await cdp.send('Accessibility.getFullAXTree');
  await cdp.detach();
  return nodes
    .filter(({ ignored, role }) => !ignored && role?.value !== 'InlineTextBox')
    .map(({ role, name, value, description }) =>
      [role, name, value, description].flatMap((part) => part?.value || []).join(' '),
    );
}

test('while it plays, the messages, the clock, the timeline and the counter are silent', { tags }, async () => {
  const { page, element, button } = await openSandbox(site);
  const changing = async () =>
    (await readTree(page)).filter((line) => MESSAGE.test(line) || /in flight|^slider|step \d+ of/.test(line));
  await expect.poll(changing).toContainEqual(expect.stringMatching(MESSAGE));
  await button('Play').click();
  const kept = [expect.stringMatching(/^button 4 in flight/), expect.stringMatching(/^slider .* 500$/)];
  for (const step of [80, 100]) {
    await expect.poll(async () => (await position(element)).step).toBeGreaterThan(step);
    await expect.poll(changing).toEqual(expect.arrayContaining(kept));
    await expect.poll(changing).toHaveLength(2);
    await expect.poll(() => element.locator('.seek').inputValue()).toBe('500');
    await expect.poll(() => element.locator('.seek').getAttribute('max')).toBe('500');
  }
  await element.locator('[data-server="1"]').focus();
  await expect.poll(changing).toContainEqual(expect.stringMatching(MESSAGE));
  await element.evaluate((node: RaftPlayground) => node.pause());
  await expect.poll(changing).toContainEqual(expect.stringMatching(/step \d+ of/));
  await expect.poll(changing).not.toContainEqual(kept[1]);
});

test('Write says nothing itself, and a space follows the bold start of its result', { tags }, async () => {
  const { page, button } = await openSandbox(site);
  await button('Write').click();
  await expect.poll(() => readTree(page)).toContainEqual(expect.stringMatching(/^StaticText {2}1 of 5 servers/));
  await expect(readTree(page)).resolves.toContain('button Write');
});
