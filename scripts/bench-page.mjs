// The built site in headless Chromium: what a frame costs with much to show, how soon a button answers, what the first load weighs.

import { filesOf } from './lib/first-load.mjs';
import {
  arrive,
  CROWD,
  HEAD,
  holding,
  mainThreads,
  measure,
  ms,
  opened,
  quantile,
  rowOf,
  SETTLED_MS,
  watched,
} from './lib/page-timing.mjs';

const LOADS = 7;
const PLAYED_MS = 6_000;
const FRAME_MS = 1000 / 60;
const CLICKS = 5;
/** A loop that takes as long as what the page does at once, on a machine that does nothing else. */
const LOOP_MS = 25;
const LOOPS = 100;

/** As many as anybody does by hand, and far more. */
const ACTIONS = 10_000;

/** What is clicked while the crowd plays. */
const BUTTONS = [
  ['play, pause', '[data-do="play"]'],
  ['step back', '[data-do="back"]'],
  ['step', '[data-do="step"]'],
  ['tab *Rules*', '[data-panel="rules"]'],
  ['tab *Inspect*', '[data-panel="inspect"]'],
  ['crash, restart', '.panel.inspect [data-act="crash"], .panel.inspect [data-act="restart"]'],
  ['why is nothing happening?', '.ask-why'],
];

/** What a trace calls the work of the main thread. */
const TASK = new Set(['RunTask', 'ThreadControllerImpl::RunTask', 'BlinkScheduler_PerformMicrotaskCheckpoint']);

measure(async (browser, url) => {
  await firstLoad(browser, url);
  await reopening(browser, url);
  await openings(browser, url);
  await empty(browser, url);
  await alone(browser);
  const { page, servers, messages, events } = await opened(browser, url, CROWD);
  console.log(
    `${servers} servers, ${messages} messages in flight, ${CROWD.entries} entries in each log, ${events} events so far\n`,
  );
  await frames(browser, page);
  await answers(page);
});

async function firstLoad(browser, url) {
  const readyMs = [];
  const held = [];
  let files = [];
  let shift = 0;
  const shifted = new Set();
  for (let i = 0; i < LOADS; i++) {
    const page = await watched(browser);
    held.push(await holding(browser, page, () => arrive(page, () => page.goto(`${url}#servers=5`))));
    const noted = await page.evaluate(() => globalThis.noted);
    readyMs.push(noted.readyMs);
    shift = Math.max(shift, noted.shift);
    for (const name of noted.shifted) shifted.add(name);
    files = await filesOf(page, url);
    await page.context().close();
  }
  const kB = (bytes) => ms(bytes / 1000);
  const sum = (key) => files.reduce((total, one) => total + one[key], 0);
  console.log('| first load | kB | kB gz |\n|---|---|---|');
  for (const { path, bytes, packed } of files.toSorted((a, b) => b.packed - a.packed))
    console.log(`| ${path} | ${kB(bytes)} | ${kB(packed)} |`);
  console.log(`| together | ${kB(sum('bytes'))} | ${kB(sum('packed'))} |`);
  console.log(`\nInteractive after ${Math.round(quantile(readyMs, 0.5))} ms (median of ${LOADS}, the worst`);
  console.log(`${Math.round(Math.max(...readyMs))} ms); cumulative layout shift ${shift.toFixed(4)}.`);
  if (shifted.size > 0) console.log(`Shifted: ${[...shifted].join(', ')}`);
  console.log(HEAD);
  console.log(rowOf('opening the page', held));
}

/** A run to which much was done is kept by the page, which repeats it when it is opened again. */
async function reopening(browser, url) {
  const page = await watched(browser);
  await page.goto(`${url}#servers=3`);
  await page.waitForFunction(() => globalThis.noted.readyMs > 0);
  await page.evaluate((actions) => {
    const element = document.querySelector('raft-playground');
    element.pause();
    const { cluster } = element;
    cluster.runUntil({ type: 'leader' });
    const { id } = cluster.frame().servers.find(({ role }) => role === 3);
    for (let i = 0; i < actions; i++) {
      cluster.propose(id, `x=${i}`);
      if (i % 100 === 99) cluster.advance(60);
    }
    element.refresh();
  }, ACTIONS);
  const held = [];
  for (let i = 0; i < LOADS; i++) {
    await page.waitForTimeout(3_000);
    held.push(await holding(browser, page, () => arrive(page, () => page.reload())));
  }
  await page.context().close();
  console.log(rowOf(`opening a kept run of ${ACTIONS} actions again`, held));
}

/** Opens everything that is fetched when it is first asked for, while a cluster plays. */
async function openings(browser, url) {
  const held = new Map();
  for (let i = 0; i < LOADS; i++) {
    const page = await watched(browser);
    await arrive(page, () => page.goto(`${url}#servers=5`));
    const element = page.locator('raft-playground');
    const names = await element.locator('[data-panel]').evaluateAll((tabs) => tabs.map(({ dataset }) => dataset.panel));
    const open = async (name, target, press) => {
      await target.scrollIntoViewIfNeeded();
      const { x, y, width, height } = await target.boundingBox();
      await page.waitForTimeout(200);
      const opened = await holding(browser, page, async () => {
        await press(x + width / 2, y + height / 2);
        await page.waitForTimeout(1_000);
      });
      held.set(name, [...(held.get(name) ?? []), opened]);
    };
    const click = (x, y) => page.mouse.click(x, y);
    for (const name of names) await open(`panel *${name}*`, element.locator(`[data-panel="${name}"]`), click);
    await open('help', element.locator('[data-do="help"]'), click);
    await page.keyboard.press('Escape');
    const language = page.locator('#language');
    await language.focus();
    // As a reader does it: a driver that chooses an option runs scripts of its own in the page.
    await open('another language', language, () => page.keyboard.press('ArrowDown'));
    await page.context().close();
  }
  for (const [what, opened] of held) console.log(rowOf(`first opening: ${what}`, opened));
}

/** What a browser takes to open anything at all. */
async function empty(browser, url) {
  const held = [];
  for (let i = 0; i < LOADS; i++) {
    const page = await watched(browser);
    await page.route('**/word', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>Raft' }));
    const open = async () => {
      await page.goto(`${url}word`);
      await page.waitForTimeout(SETTLED_MS);
    };
    held.push(await holding(browser, page, open));
    await page.context().close();
  }
  console.log(rowOf('for comparison: opening a page of one word', held));
}

/** What the machine adds by itself: a loop in an empty page, again and again. */
async function alone(browser) {
  const page = await watched(browser);
  await page.goto('about:blank');
  const held = [];
  await page.evaluate((wantedMs) => {
    const spin = (rounds) => {
      const start = performance.now();
      let spun = 1;
      for (let round = 0; round < rounds; round++) spun = (spun * 31 + round) % 1_000_003;
      globalThis.spun = spun;
      return performance.now() - start;
    };
    // As fast as it ever is here.
    const fastest = Math.min(...Array.from({ length: 200 }, () => spin(200_000)));
    globalThis.loop = () => void spin((200_000 * wantedMs) / fastest);
  }, LOOP_MS);
  for (let i = 0; i < LOOPS; i++) {
    const loop = async () => {
      await page.evaluate(() => void setTimeout(globalThis.loop));
      await page.waitForTimeout(100);
    };
    held.push(await holding(browser, page, loop));
  }
  await page.context().close();
  console.log(`${rowOf(`for comparison: a loop of ${LOOP_MS} ms in an empty page`, held)}\n`);
}

/** Plays, and adds up from a trace of the browser what its main thread did for each frame. */
async function frames(browser, page) {
  await page.evaluate(() => document.querySelector('raft-playground').play());
  await page.waitForTimeout(1_500);
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline'] });
  await page.waitForTimeout(PLAYED_MS);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  await page.evaluate(() => document.querySelector('raft-playground').pause());

  const isMain = mainThreads(traceEvents);
  // The worker that paints has frames, too.
  const fired = traceEvents.filter((event) => event.name === 'FireAnimationFrame' && isMain(event));
  const thread = fired[0];
  const own = traceEvents
    .filter(({ ph, pid, tid }) => ph === 'X' && pid === thread.pid && tid === thread.tid)
    .sort((a, b) => a.ts - b.ts);
  const starts = fired.filter(({ pid, tid }) => pid === thread.pid && tid === thread.tid).map(({ ts }) => ts);
  /** `dur` is the time that passed, `tdur` the time that the thread had a processor: other programs disturb it less. */
  const perFrame = (names, time) => {
    const costs = starts.slice(1).map(() => 0);
    let end = 0;
    for (const event of own) {
      // What runs within another one is counted with that.
      if (!names.has(event.name) || event.ts < end) continue;
      end = event.ts + (event.dur ?? 0);
      const frame = starts.findLastIndex((start) => start < end);
      if (frame >= 0 && frame < costs.length) costs[frame] += (event[time] ?? 0) / 1000;
    }
    return costs;
  };
  const gaps = starts.slice(1).map((ts, i) => (ts - starts[i]) / 1000);
  const late = gaps.filter((gap) => gap > 1.5 * FRAME_MS).length;
  console.log('| per frame, ms | median | p95 | worst |\n|---|---|---|---|');
  for (const [title, values] of [
    ['main thread', perFrame(TASK, 'dur')],
    ['main thread, CPU', perFrame(TASK, 'tdur')],
    ['from frame to frame', gaps],
  ])
    console.log(
      `| ${title} | ${ms(quantile(values, 0.5))} | ${ms(quantile(values, 0.95))} | ${ms(Math.max(...values))} |`,
    );
  console.log(
    `\n${starts.length} frames in ${PLAYED_MS / 1000} s; ${late} of them came more than half a frame late.\n`,
  );
}

async function answers(page) {
  console.log('| from click to next paint, ms | median | worst |\n|---|---|---|');
  for (const [title, target] of BUTTONS) {
    const durations = [];
    for (let i = 0; i < CLICKS; i++) {
      await page.evaluate(() => globalThis.noted.answers.splice(0));
      await page.locator('raft-playground').locator(target).first().click();
      await page.waitForTimeout(250);
      // Answers within a frame are not even reported.
      durations.push(await page.evaluate(() => Math.max(16, ...globalThis.noted.answers)));
    }
    console.log(`| ${title} | ${quantile(durations, 0.5)} | ${Math.max(...durations)} |`);
  }
}
