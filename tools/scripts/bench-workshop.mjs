// The judge and the explorer in the wasm of a page, next to the native program. Reading the documents is part of it.
//
//   node tools/scripts/bench-workshop.mjs
//
// Both take turns. The ratio is the median of those of the rounds: a machine that others use, too, is for seconds at a time half as
// fast, which then counts for both.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { generated, target } from './build/paths.mjs';
import { run } from './build/run.mjs';
import { main } from './build/step.mjs';
import { ensureBrowser, findBrowser } from './checks/browsers.mjs';
import { busyHistory } from './checks/histories.mjs';
import { spread } from './checks/spread.mjs';

const ROUNDS = 21;
/** Rounds in which the browser only compiles what is hot. A worker that has run for some seconds is past them. */
const WARM_UP = 5;
/** Times that a history is judged in one round, so that starting a program does not count. */
const REPEATS = 20;
const HISTORIES = [
  ['10,000 operations, 50 clients, 10 registers', busyHistory(10_000, 50, 10)],
  ['10,000 operations, 50 clients, one register', busyHistory(10_000, 50, 1)],
];
const EXPLORED = { servers: 3, bounds: { timeouts: 3, proposals: 1, states: 300_000 } };
/** No such host is asked: the browser is given the files of the workshop for it. */
const ORIGIN = 'http://workshop.invalid/';

const raftSim = (...args) => {
  const start = performance.now();
  spawnSync(join(target, 'release/raft-sim'), args, { stdio: 'ignore' });
  return performance.now() - start;
};

/** Both in turn: the median of each, and of how many times as long the second took. */
async function compare(name, native, wasm) {
  const rounds = [];
  for (let round = 0; round < WARM_UP + ROUNDS; round += 1) rounds.push([native(), await wasm()]);
  const counted = rounds.slice(WARM_UP);
  const [nativeMs, wasmMs] = [0, 1].map((at) =>
    spread(
      counted.map((round) => round[at]),
      1,
    ),
  );
  const ratio = spread(
    counted.map(([native, wasm]) => wasm / native),
    2,
  );
  console.log(`| ${name} | ${nativeMs} | ${wasmMs} | ${ratio} |`);
}

/** A page that can judge and explore, and tells how many milliseconds it took. */
async function workshop(browser) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.route(`${ORIGIN}**`, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1);
    return name
      ? route.fulfill({ path: join(generated, name) })
      : route.fulfill({ contentType: 'text/html', body: '' });
  });
  await page.goto(ORIGIN);
  await page.evaluate(async () => {
    const { createGlue } = await import('/workshop-glue.js');
    const module = await WebAssembly.compileStreaming(fetch('/raft_workshop_bg.wasm'));
    const { HistoryChecker } = createGlue(module);
    const msOf = (work) => {
      const start = performance.now();
      work();
      return performance.now() - start;
    };
    globalThis.judge = (text, times) => {
      // As a file is read.
      const bytes = new TextEncoder().encode(text);
      return msOf(() => {
        for (let time = 0; time < times; time += 1) {
          const checker = HistoryChecker.ofHistory(bytes, 'linearizable');
          checker.advance();
          checker.free();
        }
      });
    };
    globalThis.explore = (config) =>
      msOf(() => {
        const explorer = createGlue(module).StateExplorer.create(JSON.stringify(config), config.bounds.states);
        globalThis.states = explorer.advance(2 ** 32 - 1).states;
        explorer.free();
      });
  });
  return page;
}

main(async () => {
  await run('cargo', ['build', '--quiet', '--release', '-p', 'raft-sim'], { inherit: true });
  await ensureBrowser('chromium');
  const browser = await chromium.launch({ executablePath: findBrowser('chromium'), args: ['--no-sandbox'] });
  const folder = mkdtempSync(join(tmpdir(), 'raft-workshop-'));
  try {
    const page = await workshop(browser);
    console.log(`\nChromium ${browser.version()}, headless\n`);
    console.log('| | native, ms | wasm, ms | ratio |\n|---|---|---|---|');
    for (const [name, text] of HISTORIES) {
      const file = join(folder, 'history.jsonl');
      writeFileSync(file, text);
      await compare(
        name,
        () => raftSim('check', ...Array(REPEATS).fill(file)) / REPEATS,
        async () => (await page.evaluate(([text, times]) => globalThis.judge(text, times), [text, REPEATS])) / REPEATS,
      );
    }
    const file = join(folder, 'explored.json');
    writeFileSync(file, JSON.stringify(EXPLORED));
    const search = () => page.evaluate((config) => globalThis.explore(config), EXPLORED);
    await search();
    const states = await page.evaluate(() => globalThis.states);
    await compare(
      `${states.toLocaleString('en')} states, 3 servers, 3 timeouts, 1 command`,
      () => raftSim('explore', file, '--jobs', '1'),
      search,
    );
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
});
