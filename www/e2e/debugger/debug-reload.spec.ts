// "Stop at Rust breakpoints" across a reload of the tab.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftConsole } from '../../src/devtools.js';
import type { Cluster } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';
import { navigateBy } from '../support/navigate.js';
import { overPlainHttp } from '../support/plain-http.js';
import { attachDebugger, breakpointRange, mappedRanges } from './debugger.js';

declare const raft: RaftConsole & Omit<RaftPlayground, 'step'> & { cluster: Cluster };

const site = useSite();
const ENGINE = '**/raft_debug_bg.wasm';

const hasConsole = (page: Page) => page.waitForFunction(() => 'help' in ((globalThis as { raft?: object }).raft ?? {}));
const isOn = (page: Page) => page.evaluate(() => raft.debugTarget.breakpoints()?.stopsInRust ?? false);
/** The page has decided whether to switch the mode on. */
const hasDecided = (page: Page) => page.waitForFunction(() => !sessionStorage.getItem('raft-playground-debug'));

async function openDebugged(address: string, script = '') {
  const visit = await site.visit(address);
  await hasConsole(visit.page);
  await visit.page.evaluate(`${script}; raft.debugRun()`);
  return visit;
}

async function reload(page: Page) {
  await page.reload();
  await hasConsole(page);
}

/** Resolves to a function that lets the download go on. */
async function holdEngine(page: Page) {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(ENGINE, (route) => released.then(() => route.continue().catch(() => {})));
  return release;
}

test('after a reload, the run is back with its hashes, and a condition from the source stops', {
  tags: ['quick', 'chromium'],
}, async () => {
  const { page, problems } = await openDebugged('#servers=3&seed=4', 'raft.seek(0); raft.elect(1); raft.run(60)');
  const hash = await page.evaluate(() => raft.cluster.traceHash());
  const cdp = await page.context().newCDPSession(page);
  await reload(page);
  const { pauseAfter, evaluate, setBreakpoint } = await attachDebugger(cdp);
  await expect.poll(() => isOn(page)).toBe(true);
  await page.getByRole('button', { name: 'Turn off' }).waitFor();
  await expect(page.evaluate(() => [raft.cluster.traceHash(), raft.playing])).resolves.toEqual([hash, false]);

  const line = breakpointRange(await mappedRanges(site.url), ({ text }) => text.includes('self.log.append_all('));
  await setBreakpoint(line?.start ?? -1, 'entries.len() > 0 && !self.role().is_leader() && self.voted_for == Some(1)');
  const paused = await pauseAfter(() => page.evaluate("setTimeout(() => { raft.write('x', '1'); raft.deliverAll() })"));
  await expect(evaluate(paused, '[self.id, self.log.last_index() == raft.node().log.at(-1).index]')).resolves.toEqual([
    2,
    true,
  ]);
  await cdp.send('Debugger.disable');

  await page.getByRole('button', { name: 'Turn off' }).click();
  await reload(page);
  await hasDecided(page);
  await expect(isOn(page)).resolves.toBe(false);
  expect(problems).toEqual([]);
});

test('a run that was playing waits for the debug engine, and then plays on', async () => {
  const { page, problems } = await openDebugged('#servers=3&seed=4');
  const release = await holdEngine(page);
  await reload(page);
  await page.getByText('Loading the debug engine').waitFor();
  const timeAfterFrames = () =>
    page.evaluate(async () => {
      for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
      return raft.cluster.frame().header.timeMs;
    });
  const held = await timeAfterFrames();
  await expect(timeAfterFrames()).resolves.toBe(held);
  release();
  await expect.poll(timeAfterFrames).toBeGreaterThan(held);
  await expect(isOn(page)).resolves.toBe(true);
  expect(problems).toEqual([]);
});

test('a pause during the download is kept', async () => {
  const { page } = await openDebugged('#servers=3&seed=4');
  const release = await holdEngine(page);
  await reload(page);
  await page.getByText('Loading the debug engine').waitFor();
  await page.evaluate(() => raft.pause());
  release();
  await hasDecided(page);
  await expect(page.evaluate(() => raft.playing)).resolves.toBe(false);
});

// The quick tests run in the full browser, which has that cache.
test('Turn off holds after a return from the back/forward cache', { tags: ['quick', 'chromium'] }, async () => {
  const { context, url } = await overPlainHttp({ reducedMotion: 'reduce' });
  const page = await context.newPage();
  await page.goto(`${url}#servers=3&seed=4`);
  await hasConsole(page);
  await page.evaluate('raft.debugRun()');
  await page.goto(`${url}docs/devtools.html`);
  await navigateBy(page, 'history.back()');
  await page.getByRole('button', { name: 'Turn off' }).click();
  await reload(page);
  await hasDecided(page);
  await expect(isOn(page)).resolves.toBe(false);
});

test('a second reload during the download keeps the mode', async () => {
  const { page } = await openDebugged('#servers=3&seed=4');
  const release = await holdEngine(page);
  for (let reloads = 0; reloads < 2; reloads++) {
    await reload(page);
    await page.getByText('Loading the debug engine').waitFor();
  }
  release();
  await expect.poll(() => isOn(page)).toBe(true);
});

test('Turn off works during the download', async () => {
  const { page } = await openDebugged('#servers=3&seed=4');
  await holdEngine(page);
  await reload(page);
  await page.getByRole('button', { name: 'Turn off' }).click();
  await hasDecided(page);
  await page.locator('.mode-banner').waitFor({ state: 'detached' });
});

test('without the debug engine, the run opens and the page says so', async () => {
  const { page } = await openDebugged('#servers=3&seed=4', 'raft.crash(2)');
  await page.route(ENGINE, (route) => route.abort());
  await reload(page);
  await page.locator('.notice.problem', { hasText: 'Rust breakpoints are off' }).waitFor();
  await expect(page.evaluate(() => raft.servers()[1]?.role)).resolves.toBe('crashed');
  await expect(isOn(page)).resolves.toBe(false);
  await expect.poll(() => page.locator('.mode-banner').count()).toBe(0);
});

test.for(['learn/figure-8.html', '#lab', ''])('the mode stays on in "%s"', async (address) => {
  const { page, problems } = await openDebugged(address);
  await reload(page);
  await expect.poll(() => isOn(page)).toBe(true);
  await page.getByRole('button', { name: 'Turn off' }).waitFor();
  expect(problems).toEqual([]);
});

test('a new tab, a shared link and a figure in a post start without it', async () => {
  const { page } = await openDebugged('#servers=3&seed=4', 'raft.crash(2)');
  const link = await page.evaluate(() => raft.cluster.link());
  const [tab] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => void open(location.href))]);
  await page.goto(new URL(`index.html#${link.replace(/^#/, '')}`, site.url).href);
  const post = await openDebugged('blog-post.html');
  await post.page.reload();
  for (const opened of [tab, page, post.page]) {
    await hasConsole(opened);
    await hasDecided(opened);
    await expect(isOn(opened)).resolves.toBe(false);
  }
  await tab.close();
});
