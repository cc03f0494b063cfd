// What a figure shows before Play, and that its caption agrees with its picture.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const SCRIPT =
  'servers 3\nelect S1\n> S1 leads.\ncrash S1\nwait 200ms\nelect S2\n> S2 leads.\nrestart S1\n> S1 is back.';

async function open(options: Record<string, string>) {
  const { page } = await site.visit(`embed.html#${new URLSearchParams({ script: SCRIPT, ...options })}`);
  const figure = page.locator('raft-playground');
  const caption = figure.locator('[part="caption"]');
  await caption.first().waitFor();
  return { figure, caption };
}

test('a figure rests on a moment, which is its poster, and plays from its start', async () => {
  const { figure, caption } = await open({ rest: '', start: '1' });
  await expect.poll(() => caption.textContent()).toBe('S2 leads.');
  await expect.poll(() => figure.evaluate((node: RaftPlayground) => node.poster())).toContain('S2 leads.');
  const afterPlay = (moment: number | null) =>
    figure.evaluate(async (node: RaftPlayground, moment) => {
      if (moment) await node.goTo(moment);
      node.play();
      node.pause();
    }, moment);
  await afterPlay(null);
  await expect.poll(() => caption.textContent()).toBe('S1 leads.');
  await afterPlay(2);
  await expect.poll(() => caption.textContent()).toBe('S2 leads.');
});

test('a caption whose picture has changed is marked while paused, and hidden while playing', async () => {
  const { figure, caption } = await open({ start: '1' });
  const earlier = figure.getByText('Earlier:');
  await expect.poll(() => caption.textContent()).toBe('S1 leads.');
  await expect.poll(() => earlier.count()).toBe(0);
  await figure.evaluate((node: RaftPlayground) => node.goTo(`${(node.moments[0]?.timeMs ?? 0) + 100}ms`));
  await earlier.waitFor();
  await expect.poll(() => caption.textContent()).toBe('S1 leads.');
  const whilePlaying = await figure.evaluate((node: RaftPlayground) => {
    node.play();
    return node.shadowRoot?.querySelector('[part="caption"]')?.textContent;
  });
  expect(whilePlaying).toBe('');
});
