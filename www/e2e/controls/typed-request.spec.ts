// Write, Read and the items of a server's menu use the key and the value that the chip shows.

import type { Locator } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openRequestForm, ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const blog = useBlog();

const PLACES = [
  { place: 'the site', width: 1366, height: 660 },
  { place: 'the site', width: 390, height: 664 },
  { place: 'a post', width: 1366, height: 660 },
  { place: 'a post', width: 390, height: 664 },
];

const post = (): string =>
  blog.publish(`<script type="module" src="${site.url}raft-playground.js"></script>
    <raft-playground controls="full" servers="5" seed="1" preset="paper"></raft-playground>`);

const requests = (element: Locator): Promise<string[] | undefined> =>
  element.evaluate(({ cluster }: RaftPlayground) =>
    cluster?.history().map(({ kind, key, value }) => (kind === 'put' ? `${key} = ${value}` : `read ${key}`)),
  );

async function type(element: Locator, key: string, value: string): Promise<void> {
  await element.locator('input[name="key"]').fill(key);
  await element.locator('input[name="value"]').fill(value);
}

async function chooseAtLeader(element: Locator, name: string): Promise<void> {
  await element.locator('[data-server="2"]').click();
  await element.getByRole('menuitem', { name, exact: true }).click();
}

describe.for(PLACES)('in $place at $width px', ({ place, width, height }) => {
  /** S2 leads, and the form is open. */
  async function open(): Promise<Locator> {
    const address = place === 'a post' ? post() : '#servers=5&seed=1&preset=paper';
    const { page } = await site.visit(address, { viewport: { width, height }, reducedMotion: 'reduce' });
    const element = await ready(page);
    await element.evaluate((node: RaftPlayground) => {
      node.cluster?.advance(500);
      node.refresh();
    });
    await openRequestForm(element);
    return element;
  }

  test('Write here and Read here use what is typed and not yet sent', async () => {
    const element = await open();
    await type(element, 'city', 'Paris');
    await element.page().keyboard.press('Enter');
    await type(element, 'pet', 'cat');
    await chooseAtLeader(element, 'Write here');
    await chooseAtLeader(element, 'Read here');
    await expect.poll(() => requests(element)).toEqual(['city = Paris', 'pet = cat', 'read pet']);
  });

  test('Write and Read use what was typed before the form was closed', async () => {
    const element = await open();
    await type(element, 'name', 'Ann');
    await element.page().keyboard.press('Escape');
    await element.locator('input[name="key"]').waitFor({ state: 'hidden' });
    await expect.poll(() => element.locator('.next-write').getAttribute('data-text')).toBe('name=Ann');
    for (const name of ['write', 'read', 'write']) await element.locator(`[data-do="${name}"]`).click();
    await expect.poll(() => requests(element)).toEqual(['name = Ann', 'read name', 'name = 1']);
  });
});
