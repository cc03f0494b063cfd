// What must hold for every page of the site, whatever it shows.

import { expect, test } from 'vitest';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

for (const path of ['#sandbox', 'blog-post.html']) {
  test(`/${path} loads under a sub-path and a strict content security policy`, {
    tags: ['basic', 'quick'],
  }, async () => {
    const { page, problems } = await site.visit(path);
    await page.waitForFunction(() => customElements.get('raft-playground') !== undefined);
    for (const element of await page.locator('raft-playground').all()) {
      await element.scrollIntoViewIfNeeded();
      await element.locator('[part~="playground"]').first().waitFor();
    }
    // In Firefox, Playwright may never report this state, although no request is open.
    if (browserName === 'chromium') await page.waitForLoadState('networkidle');
    expect(problems).toEqual([]);
  });
}

test('the files that embedders name keep their names and types', async () => {
  for (const [name, type] of [
    ['raft-playground.js', 'text/javascript'],
    ['engine.js', 'text/javascript'],
    ['workshop.js', 'text/javascript'],
    ['node.js', 'text/javascript'],
    ['raft_node_bg.wasm', 'application/wasm'],
    ['raft_wasm_bg.wasm', 'application/wasm'],
    ['raft_workshop_bg.wasm', 'application/wasm'],
  ] as const) {
    const response = await fetch(new URL(name, site.url));
    expect(response.status, name).toBe(200);
    expect(response.headers.get('content-type'), name).toContain(type);
  }
});

test('the server of the site sets idle connections no deadline that a late request could run into', async () => {
  const { headers } = await fetch(site.url);
  expect([headers.get('connection'), headers.get('keep-alive')]).toEqual(['keep-alive', null]);
});

for (const [where, viewport] of [
  ['on a desk', { width: 1280, height: 900 }],
  ['on a telephone', { width: 360, height: 780 }],
] as const) {
  test(`the layout does not shift while the page loads, ${where}`, async () => {
    const { page } = await site.visit('#sandbox', { viewport, alone: true, reducedMotion: 'reduce' });
    await ready(page, '#playground');
    const shift = await page.evaluate(
      () =>
        new Promise<number>((resolve) => {
          // Only some browsers measure it.
          if (!PerformanceObserver.supportedEntryTypes.includes('layout-shift')) return resolve(0);
          let sum = 0;
          const add = (entries: PerformanceEntryList) => {
            for (const entry of entries) sum += (entry as PerformanceEntry & { value: number }).value;
          };
          const observer = new PerformanceObserver((list) => add(list.getEntries()));
          observer.observe({ type: 'layout-shift', buffered: true });
          // What has been noted is handed out after a picture.
          requestAnimationFrame(() =>
            setTimeout(() => {
              add(observer.takeRecords());
              resolve(sum);
            }),
          );
        }),
    );
    expect(shift).toBeLessThan(0.01);
  });
}

test('a page downloads Inter once, and a frame for a post downloads no font', async () => {
  const fontsOf = async (path: string) => {
    const { page } = await site.visit(path, { reducedMotion: 'reduce' });
    await page.locator('raft-playground .ring').first().waitFor();
    return page.evaluate(async () => {
      await document.fonts.ready;
      return performance.getEntriesByType('resource').flatMap(({ name }) => name.match(/[^/]+\.woff2$/) ?? []);
    });
  };
  for (const path of ['#sandbox', 'learn/zh/split-vote.html']) {
    const fonts = await fontsOf(path);
    expect(
      fonts.filter((name) => name.startsWith('inter')),
      path,
    ).toEqual(['inter.woff2']);
  }
  await expect(fontsOf('embed.html?scenario=figure-8')).resolves.toEqual([]);
});

test('the bar is one row at every width, and keeps its links and settings', async () => {
  const { page } = await site.visit('challenges.html');
  const bar = page.getByRole('banner');
  for (const width of [1366, 1001, 801, 800, 390, 320]) {
    await page.setViewportSize({ width, height: 660 });
    await expect
      .poll(() => bar.evaluate((node: HTMLElement) => [node.offsetHeight, node.scrollWidth - node.clientWidth]))
      .toEqual([48, 0]);
    await bar.locator('summary').click();
    for (const name of ['Sandbox', 'Learn', 'Challenges', 'Embed', 'Docs', 'Lab', 'Build'])
      await bar.getByRole('link', { name, exact: true }).waitFor();
    for (const name of ['Language', 'Theme']) await bar.getByRole('combobox', { name }).waitFor();
    await page.keyboard.press('Escape');
  }
});

test.each([
  ['the engine', '#sandbox', /\.wasm$/],
  ['the application', '#sandbox', /assets\/application-/],
  ['the element of another design', '#scenario=write-all', /raft-contrast\.js/],
])('the menu of scenarios can be used if %s does not load', async (_, hash, files) => {
  const page = await (await site.newContext()).newPage();
  await page.route(files, (route) => route.abort());
  await page.goto(site.url + hash);
  await page.getByRole('alert').first().waitFor();
  const menu = page.getByRole('combobox', { name: 'Cluster or experiment' });
  await menu.click({ trial: true });
  await menu.selectOption('scenario=split-brain');
  await page.waitForURL(/#scenario=split-brain/);
});

test('the menu of scenarios is the title of either element, and keeps the focus between them', async () => {
  const { page } = await site.visit('#sandbox', { reducedMotion: 'reduce' });
  const menu = page.getByRole('combobox', { name: 'Cluster or experiment' });
  await ready(page);
  await menu.focus();
  for (const [scenario, parent] of [
    ['write-all', 'raft-contrast'],
    ['async-primary', 'raft-contrast'],
    ['split-brain', 'raft-playground'],
  ]) {
    await menu.selectOption(`scenario=${scenario}`);
    await page.locator(`${parent}[scenario="${scenario}"] > select:focus`).waitFor();
  }
});
