// The built site in headless Chromium: the first load, and under two loads the frame rate, the elements that a frame restyles,
// and how soon a click is answered.

import { loadavg } from 'node:os';
import { chromium } from 'playwright-core';
import { buildSite, serveSite } from './build/site.mjs';
import { main } from './build/step.mjs';
import { ensureBrowser, findBrowser } from './checks/browsers.mjs';
import { filesOf } from './checks/first-load.mjs';

const PLAYED_MS = 5_000;
const CLICKS = 5;
const TRACED_FRAMES = 60;

const SERVERS = 9;
const STEPS = 10_000;
const HEARTBEAT_MS = 20;

/** Messages in flight: the load that the manual promises, and five times as much. */
const LOADS = [60, 300];

/** A cluster whose latency keeps about this many heartbeats and replies in flight. @param {number} messages */
function clusterWith(messages) {
  const latencyMs = Math.round((messages * HEARTBEAT_MS) / (2 * (SERVERS - 1)));
  return {
    servers: SERVERS,
    seed: 1,
    options: { electionTimeoutMs: [20_000, 40_000], heartbeatMs: HEARTBEAT_MS },
    network: { latencyMs: [latencyMs - 10, latencyMs + 10] },
  };
}

/** What is clicked while the busy cluster plays. */
const BUTTONS = {
  'play or pause': '[data-do="play"]',
  step: '[data-do="step"]',
  write: '[data-do="write"]',
  'Rules tab': '[data-panel="rules"]',
  'Inspect tab': '[data-panel="inspect"]',
};

/** @param {number[]} values @param {number} q */
const quantile = (values, q) => values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * q)].toFixed(1);

/** @param {import('playwright-core').Page} page @param {string} url */
async function firstLoad(page, url) {
  await page.goto(`${url}#sandbox`, { waitUntil: 'networkidle' });
  await page.waitForFunction(() => document.querySelector('raft-playground').cluster);
  // Panels are downloaded after the first drawing.
  await page.waitForTimeout(4000);
  const files = await filesOf(page, url);
  const packed = files.reduce((sum, file) => sum + file.packed, 0);
  console.log(`First load of the Sandbox: ${files.length} files, ${(packed / 1000).toFixed(0)} kB gzipped.`);
}

/** A page with one figure, far below its first screen. */
const FIGURE_PAGE = `<!doctype html><link rel="icon" href="data:,"><script type="module" src="raft-playground.js"></script>
  <raft-playground scenario="split-brain" show="ring logs caption" style="margin-top: 3000px"></raft-playground>`;

/** @param {import('playwright-core').Page} page @param {string} url */
async function figureLoad(page, url) {
  const packed = async () => {
    await page.waitForLoadState('networkidle');
    const files = await filesOf(page, url, ['figure.html']);
    return `${(files.reduce((sum, file) => sum + file.packed, 0) / 1000).toFixed(1)} kB in ${files.length} files`;
  };
  await page.goto(`${url}figure.html`);
  const before = await packed();
  await page.locator('raft-playground').scrollIntoViewIfNeeded();
  await page.locator('.caption, .opening').waitFor();
  console.log(`A figure, gzipped: ${before} before it nears the viewport, and ${await packed()} when it is live.`);
}

/**
 * Counts rounds of requests, from the page itself until the figure is drawn. All responses are held until the page has been
 * quiet for a second, and then released together.
 *
 * @param {import('playwright-core').Browser} browser @param {string} url @param {string} attributes
 */
async function rounds(browser, url, attributes) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  /** @type {import('playwright-core').Route[]} */
  const held = [];
  await page.route('**/*', (route) => void held.push(route));
  const body = FIGURE_PAGE.replace(/(?<=<raft-playground )[^>]*/, attributes);
  await page.route('**/figure.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${url}figure.html`, { waitUntil: 'commit' });
  let count = 1;
  let wasm = 0;
  for (;;) {
    for (let seen = -1; seen !== held.length; await page.waitForTimeout(1_000)) seen = held.length;
    if (await page.locator('[data-server]').count()) break;
    if (held.length > 0) count++;
    if (held.some((route) => route.request().url().endsWith('.wasm'))) wasm = count;
    await Promise.all(held.splice(0).map((route) => route.continue()));
  }
  console.log(`${attributes}: ${count} rounds of requests; ${wasm ? `the wasm is in round ${wasm}` : 'no wasm'}.`);
  await page.close();
}

/** @param {import('playwright-core').Page} page @param {number} load */
async function frames(page, load) {
  const { step, messages, gaps } = await page.evaluate(
    async ([cluster, steps, playedMs]) => {
      const element = document.querySelector('raft-playground');
      const ready = new Promise((resolve) => element.addEventListener('ready', resolve, { once: true }));
      element.load({ version: 3, id: 'busy', title: { en: 'Busy' }, cluster, script: [] });
      await ready;
      element.cluster.timeout(1);
      while (element.cluster.frame().header.step < steps) element.cluster.advance(100);
      element.play();
      const frame = () => new Promise(requestAnimationFrame);
      for (let i = 0; i < 30; i++) await frame();
      const times = [await frame()];
      while (times.at(-1) - times[0] < playedMs) times.push(await frame());
      const { step, messages } = element.cluster.frame().header;
      return { step, messages, gaps: times.slice(1).map((time, i) => time - times[i]) };
    },
    [clusterWith(load), STEPS, PLAYED_MS],
  );
  const fps = (1000 * gaps.length) / gaps.reduce((a, b) => a + b);
  console.log(
    `\n${SERVERS} servers, ${step} steps, ${messages} messages in flight: ${fps.toFixed(0)} fps; 95% of frames within ${quantile(gaps, 0.95)} ms.`,
  );
}

/**
 * Counts the elements whose style Chromium recalculates during playback. Tracing slows the page, so nothing is timed here.
 *
 * @param {import('playwright-core').Browser} browser @param {import('playwright-core').Page} page
 */
async function restyles(browser, page) {
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.evaluate(async (frames) => {
    const element = document.querySelector('raft-playground');
    element.play();
    console.timeStamp('frames');
    for (let i = 0; i < frames; i++) await new Promise(requestAnimationFrame);
    console.timeStamp('frames');
  }, TRACED_FRAMES);
  /** @type {{ name: string, ts: number, args: { elementCount?: number, data?: { message?: string } } }[]} */
  const events = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const [start, end] = events.filter(({ args }) => args?.data?.message === 'frames');
  const elements = events
    .filter(({ name, ts }) => name === 'UpdateLayoutTree' && ts >= start.ts && ts <= end.ts)
    .reduce((sum, { args }) => sum + (args.elementCount ?? 0), 0);
  console.log(`A frame restyles ${(elements / TRACED_FRAMES).toFixed(0)} elements on average.`);
}

/** From the click until the frame after it has been painted. @param {import('playwright-core').Page} page */
async function clicks(page) {
  console.log('\n| click | median ms | worst ms |\n|---|---|---|');
  for (const [name, selector] of Object.entries(BUTTONS)) {
    const times = [];
    for (let i = 0; i < CLICKS; i++) {
      await page.evaluate(() => {
        document.querySelector('raft-playground').play();
        globalThis.answered = new Promise((resolve) => {
          const onClick = ({ timeStamp }) =>
            requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
          addEventListener('click', onClick, { once: true });
        });
      });
      await page.locator(selector).click();
      times.push(await page.evaluate(() => globalThis.answered));
    }
    console.log(`| ${name} | ${quantile(times, 0.5)} | ${quantile(times, 1)} |`);
  }
}

main(async () => {
  await buildSite();
  await ensureBrowser('chromium');
  const site = await serveSite({ port: 0, pages: { 'figure.html': FIGURE_PAGE } });
  const args = ['--no-sandbox', '--disable-gpu'];
  const browser = await chromium.launch({ executablePath: findBrowser('chromium'), args });
  console.log(`\nChromium ${browser.version()}, headless, no GPU; load of the machine ${loadavg()[0].toFixed(1)}\n`);
  try {
    const page = await browser.newPage({ serviceWorkers: 'block', viewport: { width: 1366, height: 660 } });
    await figureLoad(page, site.url);
    for (const source of ['scenario="split-brain"', 'source="elect S1"', 'scenario="split-brain" recorded'])
      await rounds(browser, site.url, `${source} show="ring logs caption"`);
    await firstLoad(page, site.url);
    for (const load of LOADS) {
      await frames(page, load);
      await restyles(browser, page);
      await clicks(page);
    }
  } finally {
    await browser.close();
    await site.close();
  }
});
