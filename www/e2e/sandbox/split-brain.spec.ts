// A partition with two leaders, told with the controls of the Sandbox.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openRequestForm, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { openSandbox } from './sandbox-page.js';

const site = useSite();

test.for([1, 2, 3, 4, 5])('split brain has the same result if S%i leads first', async (old) => {
  const { page, element, button, act, problems } = await openSandbox(site);
  const server = (id: number) => element.locator(`[data-server="${id}"]`);
  const bubble = (client: string) => () => element.locator(`[data-client-mark="${client}"] .bubble`).textContent();
  const wait = () => act((cluster) => void cluster.advance(150));
  async function chooseAtOld(...names: string[]): Promise<void> {
    await server(old).click();
    for (const name of names) await element.getByRole('menuitem', { name }).click();
  }
  const why = button('Why is nothing happening?');

  if (old !== 2) await chooseAtOld('Make leader');
  await wait();
  await button('Write').click();
  await wait();
  await expect.poll(bubble('A')).toMatch(/put x = 1\s*→ OK/);
  await why.waitFor({ state: 'hidden' });

  await button('Partition').click();
  await act((cluster) => void cluster.advance(1_500));
  await element.locator('.ring-view').getByText('Old leader').first().waitFor();
  const newer = await element.locator(`[data-server].leader:not([data-server="${old}"])`).getAttribute('data-server');

  await chooseAtOld('Write here');
  await element.locator('.inspector').getByText(`S${old} still thinks it leads`).waitFor();
  await button(`Read at S${newer}`).waitFor();
  await why.waitFor();
  await button(`Write to S${newer}`).click();
  await wait();
  await expect.poll(bubble('A')).toMatch(/put x = 2\s*→ waiting/);
  await expect.poll(bubble('C')).toMatch(/put x = 3\s*→ OK/);
  await why.waitFor({ state: 'hidden' });

  await chooseAtOld('Read local state');
  await expect.poll(bubble('B')).toMatch(/get x\s*→ 1 \(stale\)/);

  await button('Heal').click();
  for (let i = 0; i < 8; i++) await page.keyboard.press('j');
  await element.locator('.notice', { hasText: 'No change is due' }).waitFor();
  await element.getByRole('heading', { name: `Server ${old} · Follower` }).waitFor();
  await button('Write').waitFor();
  await expect
    .poll(() =>
      element.evaluate(({ cluster }: RaftPlayground) => ({
        outcomes: cluster?.history().map(({ outcome }) => outcome),
        values: [1, 2, 3, 4, 5].map((id) => cluster?.state(id).x),
      })),
    )
    .toEqual({ outcomes: ['ok', 'fail', 'ok', 'ok'], values: ['3', '3', '3', '3', '3'] });
  expect(problems).toEqual([]);
});

test.each(['#servers=5&seed=1', 'embed.html?servers=5&seed=1&controls=full'])(
  'in %s, W sends from an idle client to the newer leader',
  async (path) => {
    const element = await ready((await site.visit(path, { reducedMotion: 'reduce' })).page);
    await element.evaluate(({ cluster }: RaftPlayground) => {
      cluster?.act({ type: 'setRule', rule: 'voteStickiness', on: false });
      cluster?.timeout(1);
      cluster?.advance(100);
      cluster?.act({ type: 'partition', groups: [[1], [2, 3, 4, 5]] });
      cluster?.timeout(4);
      cluster?.deliverAll();
      cluster?.act({ type: 'clientWrite', client: 'A', key: 'x', value: '1', server: 1 });
    });
    await element.getByRole('button', { name: /^Write/ }).press('w');
    const last = () =>
      element.evaluate(({ cluster }: RaftPlayground) => cluster?.lastEvents({ kinds: ['acted'] })[0]?.data);
    await expect.poll(last).toMatchObject({ value: '2', client: 'C', server: 4 });
  },
);

test('a write to the old leader leaves the confirmed one in view', async () => {
  const { element, button, act } = await openSandbox(site);
  await button('Partition').click();
  await act((cluster) => void cluster.advance(1_500));
  await element.getByRole('button', { name: /^Write to S/ }).click();
  await act((cluster) => void cluster.advance(100));
  await element.locator('[data-server="2"]').click();
  await element.getByRole('menuitem', { name: 'Write here' }).click();
  for (const hasText of [/put x = 2\s*→ waiting/, /put x = 1\s*→ OK/])
    await element.locator('.bubble', { hasText }).waitFor();
});

test('Write and Read name the server that is chosen in the form', async () => {
  const { element, button } = await openSandbox(site);
  await openRequestForm(element);
  await element.getByRole('combobox', { name: 'Send to' }).selectOption('S3');
  for (const name of ['Write to S3', 'Read at S3']) await button(name).waitFor();
});
