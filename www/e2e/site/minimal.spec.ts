// minimal.html: the example that drives and draws a cluster with only the engine.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { at } from '../../../tools/scripts/build/paths.mjs';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { faults } from '../support/axe.js';
import { useSite } from '../support/harness.js';

const site = useSite();

/** Opens the page with animation frames that only `run` fires, so that each test sees the same run every time. */
async function visit() {
  const { page, problems } = await site.visit('about:blank', { viewport: { width: 390, height: 664 } });
  await page.addInitScript(() => {
    let frames = 0;
    window.requestAnimationFrame = (callback) => {
      addEventListener('frame', () => callback(100 * frames), { once: true });
      return ++frames;
    };
  });
  await page.goto(`${site.url}minimal.html`);
  const button = (name: string) => page.getByRole('button', { name });
  await button('S5').waitFor();
  const logs = page.getByLabel('Logs').locator('.log');
  return {
    page,
    problems,
    button,
    /** Runs one simulated second. */
    run: () =>
      page.evaluate(() => {
        for (let i = 0; i < 200; i++) dispatchEvent(new Event('frame'));
      }),
    async press(name: string, answer: string) {
      await button(name).click();
      await expect.poll(() => page.getByRole('status').innerText()).toContain(answer);
    },
    withRole: (role: string) => page.locator('.server', { hasText: role }).locator('.name').allTextContents(),
    committed: (id: number) =>
      logs
        .nth(id - 1)
        .locator('.snapshot, .committed')
        .allTextContents(),
  };
}

test('the manual links to both files, which are served as written, with the policy', async () => {
  const served = async (path: string) =>
    (await (await fetch(site.url + path)).text()).replace(/<meta name="revision"[^>]*>/, '');
  for (const name of ['minimal.html', 'minimal.js']) {
    await expect(served(name)).resolves.toBe(readFileSync(at('www', name), 'utf8'));
    await expect(served('docs/engine.html')).resolves.toContain(`href="../${name}"`);
  }
  await expect(served('minimal.html')).resolves.toContain(`content="${POLICY}"`);
});

test('the buttons write, take a snapshot and add servers, and a click crashes the leader', {
  tags: 'quick',
}, async () => {
  const { page, problems, run, press, withRole, committed } = await visit();
  await run();
  await press('Write', 'x=1 as entry 2');
  await run();
  for (const id of [1, 2, 3]) await expect.poll(() => committed(id)).toEqual(['no-op', 'x=1']);
  await press('Take a snapshot', 'up to entry 2');
  await press('Take a snapshot', 'already compacted');
  await press('Add a server', 'S4 joins');
  await press('Add a server', 'change');
  await run();
  await expect.poll(() => committed(4)).toEqual(['snapshot', 'config', 'config']);
  await press('Add a server', 'S5 joins');
  await run();
  await expect.poll(() => withRole('follower')).toHaveLength(4);
  await press('Add a server', 'no spare');

  const [leader = ''] = await withRole('leader');
  await press(leader, `${leader} crashed`);
  await run();
  await expect.poll(() => withRole('crashed')).toEqual([leader]);
  await expect.poll(() => withRole('leader')).toHaveLength(1);
  await expect.poll(() => faults(page)).toEqual([]);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(problems).toEqual([]);
});

test('with no leader, or every server down, the buttons say why, and the animation goes on', async () => {
  const { problems, button, run, press, withRole } = await visit();
  const actions = ['Write', 'Take a snapshot', 'Add a server'];
  for (const action of actions) {
    await press('S5', 'S5');
    await press(action, 'no leader');
  }
  await run();
  for (const server of ['S1', 'S2', 'S3']) await press(server, 'crashed');
  await run();
  for (const action of actions) {
    await press('S4', 'S4');
    await press(action, 'All members are down');
  }
  await button('S1').press('Enter');
  await button('S2').press('Space');
  await run();
  await expect.poll(() => withRole('leader')).toHaveLength(1);
  expect(problems).toEqual([]);
});

test('the page invites a click only once the engine has loaded', async () => {
  const { page } = await visit();
  await expect.poll(() => page.getByRole('status').innerText()).toBe('Click a server to crash it.');

  const broken = await site.visit('about:blank', { serviceWorkers: 'block' });
  await broken.page.route('**/*.wasm', (route) => route.abort());
  await Promise.all([broken.page.waitForEvent('pageerror'), broken.page.goto(`${site.url}minimal.html`)]);
  await expect.poll(() => broken.page.getByRole('status').innerText()).toContain('The engine has not loaded');
});

test('the icon that the page names exists', async () => {
  const { page } = await visit();
  const address = await page.locator('link[rel="icon"]').evaluate((link: HTMLLinkElement) => link.href);
  await expect(fetch(address)).resolves.toMatchObject({ status: 200 });
});
