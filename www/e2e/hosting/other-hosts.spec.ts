// Hosts that redirect or cache, sandboxed frames, and figures on another origin.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';
import { scanFolder } from '../../testing/scan.js';
import { ready } from '../support/element.js';
import { useBlog } from '../support/foreign.js';
import { useSite } from '../support/harness.js';
import { startStaticHost } from '../support/static-host.js';

const site = useSite();
const blog = useBlog();
const builtPages = () => scanFolder(dist, /\.html$/, { recursive: true });

test('no link of the site names an index.html', () => {
  const naming = [...builtPages(), 'docs/search.json'].filter((name) =>
    /(href=|content=|"url":)"(?!https?:)([^"]*\/)?index\.html/.test(readFileSync(join(dist, name), 'utf8')),
  );
  expect(naming).toEqual([]);
});

test('on a host that drops .html, links lead to the manual, the first page and the Sandbox', async () => {
  const host = await startStaticHost();
  host.hasCleanAddresses = true;
  const { page, problems } = await site.visit(`${host.url}docs/hosting.html`, { reducedMotion: 'reduce' });
  await page.locator('#pages').getByRole('link', { name: 'Manual', exact: true }).click();
  await page.waitForURL(`${host.url}docs/`);
  await page.goto(`${host.url}learn/figure-8.html`);
  await page.goto(await page.locator('a.sandbox').evaluate(({ href }: HTMLAnchorElement) => href));
  await ready(page);
  await page.goto(`${host.url}embed.html#scenario=split-brain`);
  const open = () => page.locator('a.open').getAttribute('href');
  await expect.poll(open).toContain(`${host.url}#v1:`);
  await page.goto(String(await open()));
  await ready(page);
  expect(problems).toEqual([]);
});

test.for([
  ['allow-scripts', {}, false],
  ['allow-scripts', { 'Access-Control-Allow-Origin': '*' }, true],
  ['allow-scripts allow-same-origin', {}, true],
] as const)(
  'a frame with sandbox="%s" and the headers %j plays, or else says what it needs',
  async ([sandbox, headers, plays]) => {
    const host = await startStaticHost(headers);
    const src = `${host.url}embed.html#scenario=split-brain`;
    const { page } = await site.visit(
      blog.publish(`<iframe sandbox="${sandbox}" src="${src}" width="680" height="400"></iframe>`),
    );
    const frame = page.frameLocator('iframe');
    if (plays) await frame.locator('[data-do="play"]').waitFor();
    await expect
      .poll(() => frame.getByText(/needs allow-scripts allow-same-origin.*Access-Control/).isVisible())
      .toBe(!plays);
  },
);

test('the Embed page names the header that its HTML needs on another origin', async () => {
  const { page } = await site.visit('embed-builder.html');
  await page.locator('label', { has: page.locator('[name="tab"][value="code"]') }).click();
  await page.getByText(/Access-Control-Allow-Origin header; otherwise use the iframe/).waitFor();
  expect(readFileSync(at('docs/guide/hosting.md'), 'utf8').replace(/\s+/g, ' ')).toMatch(
    /must send `Access-Control-Allow-Origin`.{0,300}use \[an iframe/,
  );
});

/** Opens a page of a host whose wasm `file` is in the browser's cache, in the version of another release. */
async function withStaleFile(file: string) {
  const host = await startStaticHost({ 'Cache-Control': 'max-age=600' });
  const path = join(host.folder, file);
  const current = readFileSync(path);
  const stale = Buffer.from(current);
  // An import gets another name, as after an update of wasm-bindgen.
  stale.write('X', stale.indexOf('__wbg_') + 6);
  writeFileSync(path, stale);
  const page = await (await site.newContext()).newPage();
  await page.goto(`${host.url}404.html`);
  await page.evaluate(async (url) => void (await (await fetch(url)).arrayBuffer()), file);
  writeFileSync(path, current);
  return { host, page, downloads: () => host.requests.filter((name) => name === file).length };
}

test('an engine of another release in the cache is downloaded once more', async () => {
  const { host, page, downloads } = await withStaleFile('raft_wasm_bg.wasm');
  await page.goto(`${host.url}embed.html#scenario=split-brain`);
  await ready(page);
  expect(downloads()).toBe(2);
});

test('a workshop of another release in the cache fails one task, and is replaced for the next', async () => {
  const { page, downloads } = await withStaleFile('raft_workshop_bg.wasm');
  const attempts = `import('./workshop.js').then(async ({ Workshop }) => {
    const attempt = () => Workshop.shared().analyzeLogs('1; 1; 1').then(() => 'done', ({ code }) => code);
    return [await attempt(), await attempt()];
  })`;
  await expect(page.evaluate(attempts)).resolves.toEqual(['loadFailed', 'done']);
  expect(downloads()).toBe(2);
});

test('no page or README names a repository that is not ours', () => {
  const texts = [
    ...builtPages().map((name) => join(dist, name)),
    ...['.', 'raft-core', 'raft-sim'].map((folder) => at(folder, 'README.md')),
  ];
  expect(texts.filter((path) => /github(\.com\/|:)raft-playground/.test(readFileSync(path, 'utf8')))).toEqual([]);
});
