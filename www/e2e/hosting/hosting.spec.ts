// The built site on a plain static host: sub-path, offline, updates, `file:` and the tags of its pages.

import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { PACKS_FOLDER } from '../../../tools/scripts/build/offline-packs.mjs';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';
import { precacheEntries, writeServiceWorker } from '../../../tools/scripts/build/service-worker.mjs';
import { sharedTags, siteBar, siteUrl } from '../../../tools/scripts/site/page.mjs';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { notFoundPage } from '../../../tools/scripts/site/site-pages.mjs';
import { BAR_STRINGS } from '../../app/bar-strings.mjs';
import { partOf } from '../../app/offline/parts.js';
import { TEST_MS } from '../../testing/time-limits.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { type StaticHost, startStaticHost } from '../support/static-host.js';

const site = useSite();

const WITH_WORKER = { serviceWorkers: 'allow', reducedMotion: 'reduce' } as const;
/** Storing the site takes hundreds of requests, so only the test's own time limit applies. */
const STORING = { timeout: TEST_MS };
const SAVED = BAR_STRINGS.en.offlineSaved;
/** The pages with the site's shared tags. runner.html is a hidden frame, minimal.html an example to copy, and 404.html names no file. */
const pages = () =>
  readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.html') && !['runner.html', 'minimal.html', '404.html'].includes(name),
  );

/** Visits the host, and waits until the site is stored. */
async function install(host: StaticHost) {
  const visit = await site.visit(`${host.url}#sandbox`, WITH_WORKER);
  await visit.page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, STORING);
  return visit;
}

const buildId = (host: StaticHost) => readFileSync(join(host.folder, 'build-id.txt'), 'utf8').trim();
const fetchText = (page: Page, path: string) => page.evaluate(async (url) => (await fetch(url)).text(), path);
const storedBuilds = (page: Page) =>
  page.evaluate(async () => (await caches.keys()).flatMap((name) => / build (\w+)$/.exec(name)?.[1] ?? []));
const registrations = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);

const isStored = (page: Page, path: string) =>
  page.evaluate(async (url) => {
    const home = (await navigator.serviceWorker.ready).scope;
    return (await caches.match(home + url, { ignoreSearch: true })) !== undefined;
  }, path);

/** Chooses More, Save for offline use, and resolves to the result that is shown. */
async function saveForOffline(page: Page): Promise<string> {
  await page.locator('.site-bar summary').click();
  await page.locator('.site-bar .offline button').click();
  const result = await page
    .locator('[data-t="offlineSaved"]:visible, [data-t="offlineFailed"]:visible')
    .innerText(STORING);
  await page.keyboard.press('Escape');
  return result;
}

/** Runs one trial, which needs the workshop. */
async function runChaos(element: Locator): Promise<void> {
  await openPanel(element, 'chaos');
  await element.locator('.panel.chaos [name="count"]').fill('1');
  await element.locator('[data-do="start-chaos"]').click();
  await element.locator('.panel.chaos .lab-verdict').waitFor();
}

/** Replaces the site by a build in which every chunk has another name, and the page and `engine.js` say `name`. */
async function deploy({ folder }: StaticHost, name: string): Promise<void> {
  const rename = (text: string) =>
    text.replace(/(-[\w-]{8})(\.[A-Z])?\.js\b/g, (all, hash) => (chunks.has(hash) ? `${hash}.${name}.js` : all));
  const assets = readdirSync(join(folder, 'assets'));
  const chunks = new Set(assets.map((file) => /(-[\w-]{8})(\.[A-Z])?\.js$/.exec(file)?.[1]));
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    // The browser may look for an update at any time, and must not find a worker that is only half replaced.
    if (!/\.(js|html)$/.test(file) || file === 'sw.js') continue;
    const text = readFileSync(join(folder, file), 'utf8');
    rmSync(join(folder, file));
    writeFileSync(join(folder, rename(file)), rename(text).replace(/<body[^>]*>/, `<body data-build="${name}">`));
  }
  appendFileSync(join(folder, 'engine.js'), `\n// build ${name}`);
  await writeServiceWorker(folder);
}

/** Resolves when the next service worker has taken over the page. */
async function expectTakeover(page: Page): Promise<() => Promise<unknown>> {
  const before = await page.evaluateHandle(() => navigator.serviceWorker.controller);
  return () =>
    page.waitForFunction(
      (old) => {
        const { controller } = navigator.serviceWorker;
        return controller !== old && controller?.state === 'activated';
      },
      before,
      STORING,
    );
}

test('the site runs in a sub-folder of a host with no special headers and no MIME type for wasm', async () => {
  const host = await startStaticHost();
  const { page, problems } = await site.visit(`${host.url}#scenario=figure-8`);
  await openPanel(await ready(page), 'chaos');
  const targets = await page
    .locator('.site-bar a')
    .evaluateAll((links) => links.map((link) => (link as HTMLAnchorElement).href));
  expect(targets.length).toBeGreaterThanOrEqual(6);
  for (const target of targets) await expect(fetch(target), target).resolves.toHaveProperty('status', 200);

  expect(problems).toEqual([]);
  await page.route('**/no/such/page.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: notFoundPage(new URL(host.url)) }),
  );
  await page.goto(`${host.url}no/such/page.html`);
  await page.locator('main').getByRole('link', { name: 'Sandbox' }).click();
  await ready(page);
  // The link returns to this tab's last run.
  await expect.poll(() => page.url()).toBe(`${host.url}#scenario=figure-8`);
});

test('without SITE_URL, a missing page is legible at any depth, and names no file of the site', async () => {
  const host = await startStaticHost();
  const { page } = await site.visit(`${host.url}docs/no-such-page.html`);
  await expect.poll(() => page.locator('body').evaluate((body) => getComputedStyle(body).maxWidth)).toBe('600px');
  const named = () =>
    page.locator('[href], [src]').evaluateAll((all) => all.map((one) => one.getAttribute('href') ?? one.outerHTML));
  await expect.poll(named).toEqual(['/', '/']);
});

test('the engine loads if its MIME type has a charset', async () => {
  const host = await startStaticHost({}, { '.wasm': 'application/wasm; charset=utf-8' });
  const { page, problems } = await site.visit(`${host.url}#scenario=figure-8`);
  await ready(page);
  expect(problems).toEqual([]);
});

test('one visit stores the lessons and the engine, and the rest is stored when asked for', {
  tags: ['quick', 'chromium'],
}, async () => {
  const host = await startStaticHost({ 'Content-Security-Policy': POLICY });
  const { page, problems } = await install(host);
  expect(
    host.requests.filter((path) => /\.map$|raft_debug|^docs\/|code-editor|codemirror|film-|meta-tags-/.test(path)),
  ).toEqual([]);
  host.isUp = false;
  await page.goto(`${host.url}learn/async-primary.html`);
  await ready(page, 'raft-contrast');
  await page.goto(`${host.url}challenges.html#challenge=task-write-all`);
  await page.getByRole('button', { name: 'Undo' }).waitFor();
  await page.goto(`${host.url}learn/zh/figure-8.html`);
  await page.waitForFunction(() => document.querySelector('raft-playground')?.cluster);
  expect(problems).toEqual([]);

  await expect(saveForOffline(page)).resolves.toContain('保存失败');
  await page.goto(`${host.url}docs/`);
  await expect.poll(() => page.locator('h1').innerText()).toBe('This page is not available offline yet');
  await page.getByRole('link').click();
  host.isUp = true;
  await expect(saveForOffline(page)).resolves.toBe(SAVED);
  host.isUp = false;
  problems.length = 0;

  await page.goto(`${host.url}?from=bookmark#scenario=figure-8`);
  await page.reload();
  await runChaos(await ready(page));
  await page.locator('.site-bar').getByRole('link', { name: 'Docs' }).click();
  await page.locator('.site-bar [data-t="docs"][aria-current]').waitFor();
  expect(problems).toEqual([]);
});

test('offline, Step through says that it needs the network, and works once the site is saved', {
  tags: 'chromium',
}, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  const stepThroughOffline = async () => {
    host.isUp = false;
    await page.reload();
    const element = await ready(page);
    await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
      node.pause();
      node.cluster?.runUntil({ type: 'leader' });
      node.refresh();
    });
    await openPanel(element, 'algorithm');
    await element.getByRole('button', { name: 'Step through' }).click();
  };
  await stepThroughOffline();
  await page.getByText('it needs the network').first().waitFor();
  host.isUp = true;
  await expect(saveForOffline(page)).resolves.toBe(SAVED);
  await stepThroughOffline();
  await page.getByRole('dialog', { name: 'Step through' }).locator('[aria-current="true"]').waitFor();
});

const packsOf = ({ folder }: StaticHost) =>
  readdirSync(join(folder, PACKS_FOLDER)).map((name) => `${PACKS_FOLDER}/${name}`);
const unpack = ({ folder }: StaticHost, pack: string) => gunzipSync(readFileSync(join(folder, pack))).toString();
const packedFiles = (host: StaticHost, packs = packsOf(host)) =>
  packs.flatMap((pack) => Object.keys(JSON.parse(unpack(host, pack))));
const requestedPacks = (host: StaticHost) => host.requests.filter((path) => path.startsWith(`${PACKS_FOLDER}/`));

/** The files of a first visit that the host's build does not have in its cache, byte for byte. */
function wronglyStored(page: Page, host: StaticHost): Promise<string[]> {
  const files = precacheEntries(host.folder).filter(({ url }) => !partOf(url));
  return page.evaluate(
    async ({ files, home, build }) => {
      const cache = await caches.open(`raft-playground ${home} build ${build}`);
      const wrong: string[] = [];
      for (const { url, revision } of files) {
        const response = await cache.match(`${home}${url}?__WB_REVISION__=${revision}`);
        const hash = await crypto.subtle.digest('SHA-256', (await response?.arrayBuffer()) ?? new ArrayBuffer(0));
        if (new DataView(hash).getBigUint64(0) !== BigInt(`0x${revision}`)) wrong.push(url);
      }
      return wrong;
    },
    { files, home: host.url, build: buildId(host) },
  );
}

test('a visit stores the files again that another page of the origin has deleted', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  await page.evaluate(async () => void (await Promise.all((await caches.keys()).map((name) => caches.delete(name)))));
  host.requests.length = 0;
  await page.reload();
  await expect.poll(() => wronglyStored(page, host), STORING).toEqual([]);
  expect(requestedPacks(host)).toEqual([...new Set(requestedPacks(host))]);
  host.isUp = false;
  await page.reload();
  await ready(page);
});

test.for([false, true])(
  "small files and lessons arrive in packs, with the host's headers (redirects: %s)",
  { tags: 'chromium' },
  async (redirects) => {
    const host = await startStaticHost({ 'X-Frame-Options': 'SAMEORIGIN', 'Content-Security-Policy': POLICY });
    host.hasCleanAddresses = redirects;
    const { page } = await install(host);
    expect(requestedPacks(host).sort()).toEqual(packsOf(host));
    expect(host.requests.filter((path) => path.startsWith('assets/data-sp-'))).toEqual([]);
    expect(host.requests.filter((path) => /^learn\/.*\.html$/.test(path)).length).toBeLessThan(packsOf(host).length);
    await expect(wronglyStored(page, host)).resolves.toEqual([]);

    host.isUp = false;
    for (const folder of ['learn/zh', 'learn']) {
      const lesson = await page.goto(`${host.url}${folder}/figure-8.html`);
      expect(lesson?.headers()).toMatchObject({ 'x-frame-options': 'SAMEORIGIN', 'content-security-policy': POLICY });
      await ready(page);
    }
    const pictures = packedFiles(host).flatMap((path) => (path.endsWith('.svg') ? host.url + path : []));
    const decoding = page.evaluate(
      (urls) => Promise.all(urls.map((src) => Object.assign(new Image(), { src }).decode())),
      pictures,
    );
    await expect(decoding).resolves.toHaveLength(pictures.length);
  },
);

test('a host that adds nonces to its pages gets no request for a pack of pages', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  host.addsNonces = true;
  const { page, problems } = await install(host);
  expect(packedFiles(host, requestedPacks(host)).filter((path) => path.endsWith('.html'))).toEqual([]);
  host.isUp = false;
  const lesson = await page.goto(`${host.url}learn/figure-8.html`);
  expect(lesson?.headers()['content-security-policy']).toContain('nonce-');
  await ready(page);
  expect(problems).toEqual([]);
});

test('if a pack is missing or damaged, its files are downloaded singly', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const [missing = '', cut = '', edited = '', replaced = ''] = packsOf(host);
  const files = packedFiles(host, [missing, cut, edited, replaced]);
  const replace = (pack: string, content: string | Buffer) => writeFileSync(join(host.folder, pack), content);
  rmSync(join(host.folder, missing));
  const bytes = readFileSync(join(host.folder, cut));
  replace(cut, bytes.subarray(0, bytes.length / 2));
  replace(edited, gzipSync(unpack(host, edited).replace('raft', 'rfat')));
  replace(replaced, '<!doctype html><title>Another page</title>');
  const { page } = await install(host);
  expect(files.filter((file) => !host.requests.includes(file))).toEqual([]);
  await expect(wronglyStored(page, host)).resolves.toEqual([]);
});

test('an update of one small file downloads no pack', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  const takeover = await expectTakeover(page);
  const changed = packedFiles(host).find((path) => path.startsWith('assets/data-sp-')) ?? '';
  appendFileSync(join(host.folder, changed), '\n// changed');
  await writeServiceWorker(host.folder);
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await takeover();
  expect(requestedPacks(host)).toHaveLength(packsOf(host).length);
  expect(host.requests).toContain(changed);
  await expect(wronglyStored(page, host)).resolves.toEqual([]);
});

test('a visitor with the service worker of 0.1.9 updates, and keeps offline use', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const build = JSON.stringify({ id: buildId(host), files: precacheEntries(host.folder) });
  // The sw.js of that release, without its first line, which lists its files.
  const released = readFileSync(at('www/fixtures/1a5f9a50/service-worker.txt'), 'utf8');
  writeFileSync(join(host.folder, 'sw.js'), `const BUILD = ${build};\n${released}`);
  const { page, problems } = await install(host);
  await expect(saveForOffline(page)).resolves.toBe(SAVED);
  expect(requestedPacks(host)).toEqual([]);

  const takeover = await expectTakeover(page);
  await deploy(host, 'B');
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await takeover();
  expect(requestedPacks(host).sort()).toEqual(packsOf(host));
  await expect(wronglyStored(page, host)).resolves.toEqual([]);
  host.isUp = false;
  await page.reload();
  await runChaos(await ready(page));
  await page.goto(`${host.url}learn/figure-8.html`);
  await ready(page);
  await expect.poll(() => page.locator('body').getAttribute('data-build')).toBe('B');
  expect(problems).toEqual([]);
});

/** Opens the first page in a browser that asks to save data. */
async function visitWithSaveData(host: StaticHost): Promise<Page> {
  const { page } = await site.visit(`${host.url}icon.svg`, WITH_WORKER);
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  await page.clock.install();
  await page.goto(host.url);
  await page.locator('[data-move="write"]').waitFor();
  return page;
}

test('under Save-Data, the first page takes no wasm until the site is saved', {
  tags: 'chromium',
}, async () => {
  const host = await startStaticHost();
  const page = await visitWithSaveData(host);
  await page.clock.fastForward(60_000);
  await page.waitForLoadState('networkidle');
  await expect(registrations(page)).resolves.toBe(0);
  expect(host.requests.filter((path) => /\.wasm$|^sw\.js$/.test(path))).toEqual([]);

  await expect(saveForOffline(page)).resolves.toBe(SAVED);
  host.isUp = false;
  await page.reload();
  await page.locator('[data-move="write"]').click();
  await expect.poll(() => page.locator('[part="caption"]').textContent()).toMatch(/x = 2: confirmed/);
});

test('the worker waits for the engine, but only for ten seconds', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  host.hanging.add('raft_wasm_bg.wasm');
  const { page } = await site.visit(`${host.url}icon.svg`, WITH_WORKER);
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  await page.goto(`${host.url}#sandbox`);
  await expect.poll(() => host.requests).toContain('raft_wasm_bg.wasm');
  await page.waitForLoadState('load');
  await expect(registrations(page)).resolves.toBe(0);
  await page.clock.runFor(9_000);
  await expect(registrations(page)).resolves.toBe(0);
  await page.clock.runFor(1_000);
  await expect.poll(() => host.requests).toContain('sw.js');
});

test("the worker takes current files from the browser's cache, and never a stale one", {
  tags: 'chromium',
}, async () => {
  const host = await startStaticHost({ 'Cache-Control': 'max-age=3600' });
  const path = join(host.folder, 'engine.js');
  const current = readFileSync(path, 'utf8');
  const page = await (await site.newContext(WITH_WORKER)).newPage();
  await page.goto(`${host.url}embed.html#servers=5`);
  writeFileSync(path, '// stale');
  await expect(fetchText(page, 'engine.js')).resolves.toBe('// stale');
  writeFileSync(path, current);
  await ready(page);
  await page.goto(`${host.url}#sandbox`);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, STORING);
  expect(host.requests.filter((name) => name === 'raft_wasm_bg.wasm')).toHaveLength(1);
  host.isUp = false;
  await expect(fetchText(page, 'engine.js')).resolves.toBe(current);
});

/** Stops the service worker while it waits for `path`, which the host serves from then on. */
async function stopWorkerAt(page: Page, host: StaticHost, path: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await expect.poll(() => host.requests, STORING).toContain(path);
  await devtools.send('ServiceWorker.stopAllWorkers');
  host.hanging.delete(path);
}

test('saving survives a worker that is stopped, in its installation and after it', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  host.hanging = new Set(['raft_wasm_bg.wasm', 'raft_debug_bg.wasm']);
  // This page loads neither file itself.
  const { page } = await site.visit(`${host.url}docs/hosting.html`, WITH_WORKER);
  await stopWorkerAt(page, host, 'raft_wasm_bg.wasm');
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, STORING);

  const saved = saveForOffline(page);
  await stopWorkerAt(page, host, 'raft_debug_bg.wasm');
  await expect(saved).resolves.toBe(SAVED);
  await expect.poll(() => isStored(page, 'raft_debug_bg.wasm')).toBe(true);
  for (const path of ['build.html', 'docs/package.html'])
    expect(host.requests.filter((it) => it === path)).toHaveLength(1);
});

test('a recorded figure plays offline, with the engine in place of its recording', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  host.isUp = false;
  await page.reload();
  await ready(page);
  await page.evaluate(() => {
    const figure = document.createElement('raft-playground');
    for (const [name, value] of Object.entries({ scenario: 'figure-8', recorded: '', show: 'ring logs caption' }))
      figure.setAttribute(name, value);
    document.body.replaceChildren(figure);
  });
  await page.locator('[data-do="play"]').click();
  await expect.poll(() => page.locator('[part="caption"]').innerText()).toContain('S1');
});

test('the manual and the debug engine are stored on first use, and again after an update', {
  tags: 'chromium',
}, async () => {
  const host = await startStaticHost();
  // The first page of a first visit does not pass through the worker.
  const { page } = await site.visit(`${host.url}docs/hosting.html`, WITH_WORKER);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, STORING);
  await expect.poll(() => isStored(page, 'docs/writing-docs.html')).toBe(true);
  await expect.poll(() => isStored(page, 'raft_debug_bg.wasm')).toBe(false);
  await page.goto(`${host.url}#sandbox`);
  await fetchText(page, 'raft_debug_bg.wasm');
  await expect.poll(() => isStored(page, 'raft_debug_bg.wasm.map')).toBe(true);
  expect(host.requests.filter((path) => path === 'raft_debug_bg.wasm')).toHaveLength(1);

  const takeover = await expectTakeover(page);
  await deploy(host, 'B');
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await takeover();
  host.isUp = false;
  await page.reload();
  await expect(fetchText(page, 'raft_debug_bg.wasm.map')).resolves.toContain('sourcesContent');
  await page.goto(`${host.url}docs/package.html`);
  await expect.poll(() => page.locator('body').getAttribute('data-build')).toBe('B');
});

test('a host that is busy or asks for a login does not cost the stored site', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  for (const status of [429, 408, 503, 401, 403, 302]) {
    host.statuses['build-id.txt'] = status;
    await page.reload();
    await ready(page);
    await expect
      .poll(async () => [status, await registrations(page), await storedBuilds(page)])
      .toEqual([status, 1, [buildId(host)]]);
  }
});

test('a new page gets a new build at once, and an open tab keeps its build and its run', {
  tags: 'chromium',
}, async () => {
  // The worst case for files that keep their names.
  const host = await startStaticHost({ 'Cache-Control': 'max-age=3600' });
  const { page: old, problems } = await install(host);
  const element = await ready(old);
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    node.pause();
    node.cluster?.runUntil({ type: 'leader' });
  });
  const before = await position(element);
  const takeover = await expectTakeover(old);

  await deploy(host, 'B');
  const fresh = await old.context().newPage();
  await fresh.goto(`${host.url}#servers=3`);
  await expect.poll(() => fresh.locator('body').getAttribute('data-build')).toBe('B');
  await expect(fetchText(fresh, 'engine.js')).resolves.toContain('// build B');
  await ready(fresh);
  await takeover();

  // The pins must outlast the worker, which the browser stops when it is idle.
  const devtools = await old.context().newCDPSession(old);
  await devtools.send('ServiceWorker.enable');
  await devtools.send('ServiceWorker.stopAllWorkers');
  await old.bringToFront();
  await expect(fetchText(old, 'engine.js')).resolves.not.toContain('// build B');
  await expect.poll(() => position(element)).toEqual(before);
  await runChaos(element);
  expect(problems).toEqual([]);

  await expect(old.evaluate(async () => (await fetch('raft_debug_bg.wasm')).status)).resolves.toBe(409);
  await expect(fresh.evaluate(async () => (await fetch('raft_debug_bg.wasm')).status)).resolves.toBe(200);

  host.isUp = false;
  await old.reload();
  await ready(old);
  await expect.poll(() => old.locator('body').getAttribute('data-build')).toBe('B');

  // A build that no tab uses is deleted with the next update.
  const b = buildId(host);
  const nextTakeover = await expectTakeover(old);
  await deploy(host, 'C');
  host.isUp = true;
  await fresh.reload();
  await expect.poll(() => fresh.locator('body').getAttribute('data-build')).toBe('C');
  await nextTakeover();
  await expect.poll(() => storedBuilds(fresh)).toEqual([b, buildId(host)]);
});

for (const late of ['index.html', 'engine.js', 'challenges.html']) {
  test(`a build whose ${late} has not been uploaded yet is stored only later`, { tags: 'chromium' }, async () => {
    const host = await startStaticHost();
    const { page } = await install(host);
    const update = () =>
      page.evaluate(async () => {
        const registration = await navigator.serviceWorker.ready;
        await registration.update();
        const worker = registration.installing as ServiceWorker;
        return new Promise((resolve) => worker.addEventListener('statechange', () => resolve(worker.state)));
      });
    const path = join(host.folder, late);
    const before = readFileSync(path);
    if (late === 'challenges.html') {
      // Only its text changes: it has the same title, and names the same chunks.
      appendFileSync(path, '<p>New.</p>');
      await writeServiceWorker(host.folder);
    } else await deploy(host, 'B');
    const after = readFileSync(path);
    writeFileSync(path, before);
    await expect(update()).resolves.toBe('redundant');
    writeFileSync(path, after);
    await expect(update()).resolves.toBe('installed');
  });
}

test('the page with which a host answers a missing file is not stored in its place', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const home = readFileSync(join(host.folder, 'index.html'));
  const page = await (await site.newContext(WITH_WORKER)).newPage();
  // This page registers no worker by itself.
  await page.goto(`${host.url}icon.svg`);
  const register = () =>
    page.evaluate(async () => {
      const worker = (await navigator.serviceWorker.register('sw.js')).installing as ServiceWorker;
      return new Promise((resolve) => worker.addEventListener('statechange', () => resolve(worker.state)));
    });
  for (const missing of ['challenges.html', 'home.json']) {
    const path = join(host.folder, missing);
    const own = readFileSync(path);
    writeFileSync(path, home);
    await expect(register(), missing).resolves.toBe('redundant');
    writeFileSync(path, own);
  }
  await expect(register()).resolves.toBe('installed');
});

test('a host that no longer names a build is served as it is, and the worker removes itself', {
  tags: 'chromium',
}, async () => {
  const host = await startStaticHost();
  const { page } = await install(host);
  rmSync(join(host.folder, 'build-id.txt'));
  writeFileSync(join(host.folder, 'index.html'), '<title>Another site</title>');
  await page.reload();
  await expect.poll(() => page.title()).toBe('Another site');
  await expect.poll(async () => [await registrations(page), await storedBuilds(page)]).toEqual([0, []]);
});

test('an embedded figure registers no service worker', { tags: 'chromium' }, async () => {
  const host = await startStaticHost();
  const { page } = await site.visit(`${host.url}embed.html#scenario=figure-8`, WITH_WORKER);
  await ready(page, 'raft-playground');
  await page.waitForLoadState('networkidle');
  expect(host.requests).not.toContain('sw.js');
  await expect.poll(() => registrations(page)).toBe(0);
});

test('opened as a file, each page says what to do, in both languages', async () => {
  const page = await (await site.newContext()).newPage();
  for (const name of pages().filter((name) => /^[^/]+$|index\.html$/.test(name))) {
    await page.goto(pathToFileURL(join(dist, name)).href);
    await expect
      .poll(() => page.locator('body').innerText(), { message: name })
      .toMatch(/needs a web server.*http\.server.*Web 服务器/s);
  }
});

test('every page has a title, a description, link previews and the way home', async () => {
  const page = await (await site.newContext()).newPage();
  const titles: string[] = [];
  for (const name of pages()) {
    const tags = await page.evaluate(
      (html) => {
        const { head, title } = new DOMParser().parseFromString(html, 'text/html');
        const metas = [...head.querySelectorAll('meta')];
        return { title, ...Object.fromEntries(metas.map((m) => [m.name || m.getAttribute('property'), m.content])) };
      },
      readFileSync(join(dist, name), 'utf8'),
    );
    const resolve = (path: string) => new URL(path, site.url + name).href;
    expect(tags, name).toMatchObject({
      description: expect.stringMatching(/.{20}/),
      'og:title': tags.title,
      'og:description': tags.description,
      'twitter:card': 'summary_large_image',
    });
    expect(resolve(tags['raft-playground-home']), name).toBe(site.url);
    expect(resolve(tags['og:image']), name).toBe(`${site.url}social.png`);
    titles.push(tags.title);
  }
  expect(titles.filter((title, i) => !title || titles.indexOf(title) !== i)).toEqual([]);
  const png = readFileSync(join(dist, 'social.png'));
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630]);
});

test('with SITE_URL the tags are absolute, and a title stays text', () => {
  const page = { root: '../', path: 'docs/index.html', title: '"><b>', description: 'About' };
  const tags = sharedTags(page, siteUrl('https://example.org/raft'));
  expect(tags).toContain('<link rel="canonical" href="https://example.org/raft/docs/" />');
  expect(tags).toContain('"og:image" content="https://example.org/raft/social.png"');
  expect(tags).not.toContain('<b>');
  expect(sharedTags(page, null)).not.toMatch(/canonical|og:url/);
  expect(() => siteUrl('example.org')).toThrow(/SITE_URL must be/);
  expect(siteBar({ root: '../../', language: 'zh' })).toContain(' href="../../docs/" data-t="docs">文档（英文）</a>');
});

test('Embed takes a scenario by name, and a changed run as a link', async () => {
  const { page } = await site.visit('#scenario=figure-8&rule=off', { reducedMotion: 'reduce' });
  const follow = async () => {
    await page.locator('.site-bar').getByRole('link', { name: 'Embed' }).click();
    await page.waitForURL(/embed-builder/);
    return new URL(page.url()).hash;
  };
  await ready(page);
  await expect(follow()).resolves.toContain('scenario=figure-8&rule=off');
  await page.goBack();
  await (await ready(page)).evaluate((node: HTMLElementTagNameMap['raft-playground']) => void node.cluster?.crash(3));
  await expect(follow()).resolves.toMatch(/^#v\d+:/);
});

test('on a phone the bar fits, and More leads to the article and closes like a menu', async () => {
  const { page } = await site.visit('#sandbox', { viewport: { width: 390, height: 844 } });
  const article = page.locator('.site-bar [data-t="article"]');
  await page.locator('.site-bar summary').click();
  await expect.poll(() => article.isVisible()).toBe(true);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await page.keyboard.press('Escape');
  await expect.poll(() => article.isVisible()).toBe(false);
});
