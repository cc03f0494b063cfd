// On a phone, the picture shows what a step or a challenge speaks of, and little else.

import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { tap } from '../support/pointing.js';

const site = useSite();
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: 'reduce' } as const;

async function openStep(path: string) {
  const { page } = await site.visit(`learn/${path}`, PHONE);
  const figure = page.locator('main > [layout="lesson"]');
  await figure.locator('.moment[aria-current="step"]').waitFor({ state: 'attached' });
  return { page, figure };
}

async function openElement(attributes: string, options = {}) {
  const { page } = await site.visit('about:blank', { ...PHONE, alone: true, ...options });
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script><raft-playground ${attributes}></raft-playground>`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  return page;
}

test.for([
  ['why-no-op.html#rule=off&step=2', 'Client b at S2: get x → failed'],
  ['normal-operation.html#step=4', 'Client a at S1: put x = 1 → OK'],
  ['catch-up-first.html#rule=off&step=3', 'Client a at S1: put y = 1 → waiting'],
  ['slow-follower.html#step=2', 'Client a at S1: put x = 1 → OK'],
  ['zookeeper-sessions.html#step=3', 'Client one at S3: get x → waiting'],
] as const)('at %s, the logs have the request, unless the cluster shows it', async ([path, line]) => {
  const { page, figure } = await openStep(path);
  const lines = () => figure.locator('.log-request:visible').allTextContents();
  await expect.poll(lines).toContain(line);
  await page.setViewportSize({ width: 1366, height: 660 });
  await figure.locator('.ring-client.highlighted').first().waitFor();
  await expect.poll(lines).toEqual([]);
});

test.for([
  ['quorum-overlap.html#step=3', 0, 0],
  ['quorum-overlap.html#step=5', 2, 0],
  ['one-way-link.html#step=1', 4, 4],
] as const)('at %s, %i messages and %i losses are drawn', async ([path, messages, losses]) => {
  const { figure } = await openStep(path);
  await figure.locator('[data-server="1"]').waitFor();
  const counts = () => Promise.all(['[data-message]', '.loss'].map((marks) => figure.locator(marks).count()));
  await expect.poll(counts).toEqual([messages, losses]);
});

test('the logs do not call a learner a follower', async () => {
  const { figure } = await openStep('catch-up-first.html#step=3');
  await figure.locator('[data-tab="logs"]').dispatchEvent('click');
  await expect.poll(() => figure.locator('.who-button .dot').allTextContents()).toEqual(['L', '✕', 'F', 'Ln']);
});

test.for(['reduce', 'no-preference'])(
  'with motion "%s", each request has its route and can be tapped',
  async (reducedMotion) => {
    const page = await openElement('challenge="tie-the-vote"', { reducedMotion });
    for (const name of ['Time out S1', 'Time out S2']) await tap(page.getByRole('button', { name }));
    const routes = ['S1→S2', 'S1→S3', 'S1→S4', 'S2→S1', 'S2→S3', 'S2→S4'];
    await expect.poll(async () => (await page.locator('.name-tag').allTextContents()).sort()).toEqual(routes);
    const closest = () =>
      page.locator('[data-message] .target').evaluateAll((marks) => {
        const boxes = marks.map((mark) => mark.getBoundingClientRect());
        return Math.min(...boxes.flatMap((a, i) => boxes.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y))));
      });
    await expect.poll(closest).toBeGreaterThan(32);
    for (const to of [1, 3, 4]) {
      await tap(page.locator(`[data-message][aria-label*="server 2 to ${to}"] .target`));
      await expect.poll(() => page.getByRole('menuitem').innerText()).toMatch(new RegExp(`S2.*S${to}`));
      await page.keyboard.press('Escape');
    }
  },
);

test('at 360 px, both badges of a figure are whole', async () => {
  const source = `servers 3; rule joint-consensus off; elect S3; add S4 as learner; add S5 as learner
    partition S1 S2 | S3 S4 S5; change S1 S2 S3 S4 S5 nowait; wait 200ms; elect S1; elect S5; > Two majorities.`;
  const page = await openElement(`show="ring logs caption" rest source="${source.replaceAll('; ', '\n')}"`, {
    viewport: { width: 360, height: 664 },
  });
  await page.locator('.run-status .violated').waitFor();
  const whole = () =>
    page.locator('.run-status').evaluate((row) => [row, ...row.children].map((it) => it.scrollWidth <= it.clientWidth));
  await expect.poll(whole).toEqual([true, true, true]);
});
