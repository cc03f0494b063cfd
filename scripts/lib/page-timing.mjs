// What the benchmarks of the page share: a browser, pages that note what holds them up, and runs with much in them.

import { loadavg } from 'node:os';
import { chromium } from 'playwright-core';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { buildSite, serveSite } from './site.mjs';
import { main } from './step.mjs';

/** By then everything has come that a page gets by itself. */
export const SETTLED_MS = 3_000;

/** For how long a page may stand still. */
const LIMIT_MS = 50;

/** Nine servers, ten thousand entries in each log, and so long a way between them that some three hundred messages are on it. */
export const CROWD = {
  entries: 10_000,
  cluster: {
    servers: 9,
    seed: 1,
    options: { electionTimeoutMs: [20_000, 40_000], heartbeatMs: 20 },
    network: { latencyMs: [370, 390] },
  },
};

export const quantile = (values, q) =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * q))];
export const ms = (value) => value.toFixed(1);

/** Builds and serves the site, and gives a browser and the address to what measures it. */
export const measure = (work) =>
  main(async () => {
    await buildSite();
    await ensureBrowser('chromium');
    const site = await serveSite({ port: 0 });
    const browser = await chromium.launch({
      executablePath: findBrowser('chromium'),
      args: ['--no-sandbox', '--disable-gpu'],
    });
    console.log(`\nChromium ${browser.version()}, headless; load of the machine ${loadavg()[0].toFixed(1)}\n`);
    try {
      await work(browser, site.url);
    } finally {
      await browser.close();
      await site.close();
    }
  });

/** A page that notes when it could be used, shifts of its layout, and how long after an input the next picture came. */
export async function watched(browser) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(() => {
    if (location.protocol === 'http:') localStorage.setItem('raft-playground-tour', 'over');
    const noted = { readyMs: 0, shift: 0, shifted: [], answers: [] };
    Object.assign(globalThis, { noted });
    addEventListener('ready', () => {
      noted.readyMs ||= performance.now();
      console.debug('ready');
    });
    const observe = (type, onEntry, options = {}) =>
      new PerformanceObserver((list) => list.getEntries().forEach(onEntry)).observe({
        type,
        buffered: true,
        ...options,
      });
    observe('layout-shift', ({ startTime, value, sources }) => {
      // What plays is to move.
      if (noted.readyMs > 0 && startTime > noted.readyMs + 500) return;
      noted.shift += value;
      for (const { node } of sources) {
        const { localName, className } = node ?? {};
        noted.shifted.push(`${localName ?? 'text'}.${className?.baseVal ?? className ?? ''}`);
      }
    });
    observe('event', ({ name, duration }) => name === 'click' && noted.answers.push(duration), {
      durationThreshold: 16,
    });
  });
  return page;
}

/**
 * Goes somewhere and waits until there is a cluster. Whatever else a driver asks of a page brings half a megabyte of its own scripts,
 * and that would be measured, too.
 */
export async function arrive(page, go) {
  const ready = page.waitForEvent('console', { predicate: (message) => message.text() === 'ready' });
  await go();
  await ready;
  await page.waitForTimeout(SETTLED_MS);
}

/**
 * Does something and returns what held the page up: how long the longest task took the main thread a processor, and the tasks that were
 * longer than 50 ms by the clock, which also runs while other programs have the processor. Each of those with its cause: the
 * page's own work, a full garbage collection, or waiting for a processor or another process.
 */
export async function holding(browser, page, act) {
  // In the first category a task includes the promises that are settled at its end; the second has the collections.
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline', 'devtools.timeline'] });
  await act();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const events = traceEvents.filter(mainThreads(traceEvents));
  const named = (name) => events.filter((event) => event.name === name && event.tdur !== undefined);
  const [tasks, collections] = [named('RunTask'), named('MajorGC')];
  const within = (task) =>
    collections.filter(({ pid, ts }) => pid === task.pid && ts >= task.ts && ts < task.ts + task.dur);
  const without = (task, time) => within(task).reduce((left, part) => left - part[time], task[time]) / 1_000;
  const causeOf = (task) => {
    if (without(task, 'tdur') > LIMIT_MS) return 'own work';
    return without(task, 'dur') > LIMIT_MS ? 'waiting' : 'full GC';
  };
  return {
    cpu: Math.max(0, ...tasks.map(({ tdur }) => tdur / 1_000)),
    own: Math.max(0, ...tasks.map((task) => without(task, 'tdur'))),
    // From the trace: a page is not told of all its long tasks.
    long: tasks
      .filter(({ dur }) => dur / 1_000 > LIMIT_MS)
      .map((task) => ({ durationMs: task.dur / 1_000, cause: causeOf(task) })),
  };
}

/** Tells whether an event of a trace is one of a main thread. */
export function mainThreads(traceEvents) {
  const keyOf = ({ pid, tid }) => `${pid} ${tid}`;
  const named = traceEvents.filter(({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain');
  const keys = new Set(named.map(keyOf));
  return (event) => keys.has(keyOf(event));
}

export const HEAD =
  '\n| longest task | CPU, median, ms | CPU, worst | without full GC | over 50 ms by the clock | at worst | by cause |\n|---|---|---|---|---|---|---|';

export function rowOf(what, held) {
  const cpu = held.map((one) => one.cpu);
  const times = held.filter(({ long }) => long.length > 0).length;
  const long = held.flatMap((one) => one.long);
  const worst = times > 0 ? `${Math.round(Math.max(...long.map(({ durationMs }) => durationMs)))} ms` : '';
  const causes = long.map(({ cause }) => cause);
  const counted = [...new Set(causes)]
    .sort()
    .map((cause) => `${cause} ${causes.filter((one) => one === cause).length}`);
  return `| ${what} | ${ms(quantile(cpu, 0.5))} | ${ms(Math.max(...cpu))} | ${ms(Math.max(...held.map(({ own }) => own)))} | ${times} of ${held.length} | ${worst} | ${counted.join(', ')} |`;
}

/** A page with a paused run, to whose leader so many `entries` were proposed, and in which at least so many `events` have happened. */
export async function opened(browser, url, { cluster, entries = 0, events = 0 }) {
  const page = await watched(browser);
  await page.goto(`${url}#servers=3`);
  await page.waitForFunction(() => document.querySelector('raft-playground').cluster);
  const header = await page.evaluate(
    async ({ cluster, entries, events }) => {
      const element = document.querySelector('raft-playground');
      element.removeAttribute('autoplay');
      const words = { en: 'crowd', zh: 'crowd' };
      const ready = new Promise((resolve) => element.addEventListener('ready', resolve, { once: true }));
      element.load({ version: 1, id: 'crowd', title: words, question: words, cluster, script: [] });
      await ready;
      const run = element.cluster;
      run.act({ type: 'timeout', server: 1 });
      run.runUntil({ type: 'leader' });
      for (let i = 0; i < entries; i++) run.act({ type: 'propose', server: 1, command: `x=${i}` });
      while (run.frame().servers.some(({ commitIndex }) => commitIndex < entries)) run.advance(500);
      run.advance(3_000);
      while (run.frame().header.events < events) run.advance(100);
      element.refresh();
      return run.frame().header;
    },
    { cluster, entries, events },
  );
  // What it has to tell comes in portions; then it is as somebody sees it who goes on.
  await page.waitForTimeout(SETTLED_MS);
  return { page, ...header };
}
