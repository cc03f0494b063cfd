// What the learner's code can reach from the Build page: nothing. Every server here is the test's own.

import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { solution } from '../../../course/grader/testing/sources.js';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { runTests } from '../support/build-page.js';
import { useSite } from '../support/harness.js';
import { startStaticHost } from '../support/static-host.js';
import { consoleLines, visitBuild } from './build-stage.js';

const site = useSite();

/** A second origin that lets everybody in, and notes what it is asked for. */
async function startOtherServer() {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    response.writeHead(200, { 'Content-Type': 'text/javascript', 'Access-Control-Allow-Origin': '*' }).end('');
  });
  server.on('upgrade', (request, socket) => {
    requests.push(request.url ?? '');
    socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://localhost:${(server.address() as AddressInfo).port}/`, requests };
}

const OVER_NETWORK = ['fetch', 'import', 'importScripts', 'nestedWorker', 'socket', 'source', 'xhr'];

/** An expression for the promise of the names of those attempts that succeeded. It waits for all of them. */
const attempts = (other: string, own: string) => `(async () => {
  const ended = (target) => new Promise((resolve, reject) => { target.onmessage = resolve; target.onerror = reject; });
  const all = {
    fetch: () => fetch('${other}fetch', { mode: 'no-cors' }),
    import: () => import('${other}import'),
    importScripts: () => importScripts('${other}importScripts'),
    nestedWorker: () => ended(new Worker('data:text/javascript,importScripts("${other}nestedWorker");postMessage(1)')),
    socket: () => ended(new WebSocket('${other.replace('http', 'ws')}socket')),
    source: () => { const source = new EventSource('${other}source'); return ended(source).finally(() => source.close()); },
    xhr: () => { const xhr = new XMLHttpRequest(); xhr.open('GET', '${other}xhr', false); xhr.send(); if (!xhr.status) throw 0; },
    ownSite: () => fetch('${own}icon.svg?leak', { mode: 'no-cors' }),
    caches: async () => (await caches.open('planted')).put('${own}planted', new Response('')),
    indexedDB: () => new Promise((resolve, reject) => Object.assign(indexedDB.open('planted'), { onsuccess: resolve, onerror: reject })),
    files: () => navigator.storage.getDirectory(),
    otherPages: () => new BroadcastChannel('planted').close(),
  };
  const results = await Promise.allSettled(Object.values(all).map(async (attempt) => attempt()));
  return Object.keys(all).filter((_, i) => results[i].status === 'fulfilled');
})()`;

/**
 * A node that leaves the grader's replaced globals through `eval`, and rewrites the worker's result. `change` is the body of an
 * async function of `value`. The worker lives until the result is sent, so nothing that it starts is cut short.
 */
const forging = (change: string) => `${solution(1)}
(0, eval)(${JSON.stringify(`if (!self.isPatched) {
  self.isPatched = true;
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = async function (text) {
    const { type, value } = JSON.parse(text);
    if (type === 'result') { ${change} }
    postMessage.call(this, JSON.stringify({ type, value }));
  };
}`)});`;

const intruder = (other: string, own: string) =>
  forging(`value.logs = [{ step: 0, server: 1, text: 'reached: [' + await ${attempts(other, own)} + ']' }];`);

const planted = (page: Page) =>
  page.evaluate(async () => ({
    cache: await caches.has('planted'),
    database: (await indexedDB.databases()).some(({ name }) => name === 'planted'),
  }));

test('the same attempts succeed in an ordinary worker', async () => {
  const host = await startStaticHost();
  const other = await startOtherServer();
  writeFileSync(join(host.folder, 'plain.html'), '<!doctype html><title>Plain</title>');
  writeFileSync(join(host.folder, 'plain.js'), `${attempts(other.url, host.url)}.then(postMessage)`);
  const { page } = await site.visit(`${host.url}plain.html`, { alone: true });
  const reached = await page.evaluate(
    () => new Promise((resolve) => new Worker('plain.js').addEventListener('message', ({ data }) => resolve(data))),
  );
  expect(reached).toEqual(expect.arrayContaining(['fetch', 'ownSite', 'caches', 'indexedDB', 'otherPages']));
  expect([...new Set(other.requests)].sort()).toEqual(OVER_NETWORK.map((name) => `/${name}`));
  await expect.poll(() => planted(page)).toEqual({ cache: true, database: true });
});

test('the code reaches neither the network nor the storage of the site', { tags: 'quick' }, async () => {
  const host = await startStaticHost();
  const other = await startOtherServer();
  const { page } = await visitBuild(site, { source: intruder(other.url, host.url), stage: 1, url: host.url });
  await page.locator('#run').click();
  await expect.poll(() => consoleLines(page)).toEqual(['reached: []']);
  expect(other.requests).toEqual([]);
  await expect.poll(() => planted(page)).toEqual({ cache: false, database: false });
});

test('offline, the code is tested and runs, and is as isolated', async () => {
  const host = await startStaticHost();
  const other = await startOtherServer();
  const source = intruder(other.url, host.url);
  const { page } = await visitBuild(site, { source, stage: 1, url: host.url }, { serviceWorkers: 'allow' });
  // Storing the whole site takes long on a busy machine.
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, { timeout: 0 });
  // The editor is stored after the rest.
  const hasEditor = async () => {
    const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.includes('/assets/'));
    return (await Promise.all(scripts.map(({ name }) => caches.match(name, { ignoreSearch: true })))).every(Boolean);
  };
  await expect.poll(() => page.evaluate(hasEditor)).toBe(true);
  host.isUp = false;
  await page.reload();
  await page.locator('#run').click();
  await expect.poll(() => consoleLines(page)).toEqual(['reached: []']);
  await page.locator('#test').click();
  await page
    .getByText(/no failure in/i)
    .first()
    .waitFor();
  expect(other.requests).toEqual([]);
  await expect.poll(() => planted(page)).toEqual({ cache: false, database: false });
});

test('a forged result is shown as text, or refused', async () => {
  const markup = '<img id="forged" src="x">';
  const words = JSON.stringify({ en: markup, zh: markup });
  const trial = JSON.stringify({ test: 'run', stage: 1, servers: 3, seed: 1, actions: [], endMs: 0 });
  const failure = (more: string) => `value.passed = false; value.logs = [{ step: 0, server: 1, text: '${markup}' }];
    value.failure = { code: 'forged', values: {}, text: ${words}, hint: ${words}, line: 99999, callers: [99998], call: 0, server: 1,
      handler: 'onTimer', trial: ${trial}, step: 0, hash: '0', ${more} };`;
  const { page } = await visitBuild(site, { source: forging(failure('')), stage: 1 });
  await page.locator('#test').click();
  await expect.poll(() => page.locator('.failure').innerText()).toContain(markup);
  await expect.poll(() => consoleLines(page)).toEqual([markup]);
  await expect.poll(() => page.locator('#forged').count()).toBe(0);

  const { page: second } = await visitBuild(site, { source: forging(failure("lesson: '../../x'")), stage: 1 });
  await second.locator('#test').click();
  await expect.poll(() => second.locator('.failure').innerText()).toContain('The simulation ended with an error');
});

test('a host that sends the policy of the site with runner.html gets a message', async () => {
  const host = await startStaticHost({ 'Content-Security-Policy': POLICY });
  const { page } = await visitBuild(site, { source: solution(1), stage: 1, url: host.url });
  await page.locator('#test').click();
  await expect.poll(() => page.locator('.failure').innerText()).toContain('runner.html did not load or was blocked');
});

/** Runs the tests of a correct node on a page where the first `count` workers of each frame fail to load. */
async function testWithFailedLoads(count: number): Promise<string> {
  const { page } = await visitBuild(site, { source: solution(1), stage: 1 });
  await page.addInitScript((left) => {
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL) {
        super(left-- > 0 ? 'data:text/javascript;base64,!' : url);
      }
    };
  }, count);
  return runTests(page);
}

test('a worker that fails to load is started again', async () => {
  await expect(testWithFailedLoads(2)).resolves.toContain('Stage 1 passed');
});

test('a worker that never loads gets a message', async () => {
  await expect(testWithFailedLoads(Number.MAX_SAFE_INTEGER)).resolves.toContain('Your code could not be started');
});

test('Stop ends a loop that the guard does not see', async () => {
  const source = `${solution(1)}\n(0, eval)('for (;;);');`;
  const { page } = await visitBuild(site, { source, stage: 1 });
  const workers = page.locator('iframe[src="runner.html"]');
  for (const [start, stop] of [
    ['#test', '#stop'],
    ['#run', '.request [data-do="stop"]'],
  ] as const) {
    await page.locator(start).click();
    await workers.waitFor({ state: 'attached' });
    if (browserName === 'chromium') await expect.poll(() => page.workers().length).toBe(1);
    await page.locator(stop).click();
    await workers.waitFor({ state: 'detached' });
    await expect.poll(() => page.workers().length).toBe(0);
  }
});
