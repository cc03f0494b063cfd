// Holds each download that a user meets to its budget in download-budgets.json. `npm run budgets` rewrites that table.

import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import { quickBuildNotice } from '../../../bin/quick-build.mjs';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { bakePost, type StaticHost, startStaticHost } from '../support/static-host.js';

/** The kB are gzipped. */
type Size = { kB: number; requests: number };

const TABLE = at('www/e2e/hosting/download-budgets.json');
/** How much a budget exceeds the download that was measured. */
const SPARE = 0.1;

const site = useSite();
const budgets: Record<string, Size> = JSON.parse(readFileSync(TABLE, 'utf8'));
const isWriting = process.env.WRITE_BUDGETS !== undefined;

afterAll(() => {
  if (!isWriting) return;
  const rows = Object.entries(budgets).map(
    ([name, { kB, requests }]) => `  "${name}": { "kB": ${kB}, "requests": ${requests} }`,
  );
  writeFileSync(TABLE, `{\n${rows.join(',\n')}\n}\n`);
});

function expectWithinBudget(name: string, paths: string[]): void {
  const kB = paths.reduce((sum, path) => sum + gzipSync(readFileSync(path)).length, 0) / 1000;
  const requests = paths.length;
  if (isWriting) {
    budgets[name] = { kB: Math.round(kB * (1 + SPARE)), requests: Math.round(requests * (1 + SPARE)) };
    console.log(`${name}: ${kB.toFixed(1)} kB in ${requests} requests`);
  }
  const advice = 'if the growth is intended, run `npm run budgets`';
  expect(kB, `kB; ${advice}`).toBeLessThanOrEqual(budgets[name]?.kB ?? 0);
  expect(requests, `requests; ${advice}`).toBeLessThanOrEqual(budgets[name]?.requests ?? 0);
}

interface Download {
  name: string;
  /** Resolves to the address of the page. */
  publish(host: StaticHost): string | Promise<string>;
  /** Resolves when the page has what it needs. The default waits for its cluster. */
  use?(page: Page): Promise<unknown>;
  tags?: 'quick';
}

const SHOW = 'show="ring logs caption"';
const FAILOVER = 'elect S1\nwrite x = 1\ncrash S1\nelect S2\n&gt; S2 takes over, and still has the write.';

const block = (options = '') => `<pre><code class="language-raft">servers 3\n${options}\n${FAILOVER}</code></pre>`;
const baked = (body: string) => (host: StaticHost) => bakePost(host, body);
const sitePage = (path: string) => (host: StaticHost) => host.url + path;
const ownPage = (body: string) => (host: StaticHost) => {
  writeFileSync(
    join(host.folder, 'own.html'),
    `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">${body}`,
  );
  return `${host.url}own.html`;
};
const figure = (attributes: string) =>
  ownPage(`<script type="module" src="raft-playground.js"></script><raft-playground ${attributes}></raft-playground>`);
const program = (code: string) => ownPage(`<script type="module">${code}; document.title = 'done'</script>`);

const waitFor = (selector: string) => (page: Page) => page.locator(selector).first().waitFor();
const programEnd = (page: Page) => page.waitForFunction(() => document.title === 'done');
/** A page of the site downloads the console API last, after its first run. The network can have been idle before that. */
const consoleApi = (page: Page) => page.waitForFunction(() => Reflect.get(globalThis, 'raft')?.help !== undefined);

/** Goes to each caption, because a caption can load a drawing. That takes several requests in turn, so it repeats until none is made. */
async function readCaptions(page: Page): Promise<void> {
  await page.waitForFunction(() => document.querySelector('raft-playground')?.moments?.length);
  const responses: Promise<unknown>[] = [];
  page.on('request', (request) => responses.push(request.response().then((response) => response?.finished())));
  do {
    await Promise.all(responses.splice(0));
    await page.locator('raft-playground').evaluate(async (element: HTMLElementTagNameMap['raft-playground']) => {
      for (let number = 1; number <= element.moments.length; number++) {
        element.goTo(number);
        await new Promise(requestAnimationFrame);
      }
    });
  } while (responses.length > 0);
}

function scenarioWithLargestRecordings(): string {
  const folder = at('www/src/generated/recorded');
  const sizeOf = (name: string) => statSync(join(folder, name)).size;
  const [largest = ''] = readdirSync(folder).sort((one, other) => sizeOf(other) - sizeOf(one));
  return largest.replace(/\.js$/, '');
}

/** Their budgets leave out the wasm modules. */
const DOWNLOADS: Download[] = [
  { name: 'a baked failover', publish: baked(block()), use: readCaptions, tags: 'quick' },
  ...['lang zh', 'show rows caption', 'show ring diagram caption', 'show sequence caption', 'show history caption'].map(
    (line): Download => ({ name: `a baked failover with ${line}`, publish: baked(block(line)), use: readCaptions }),
  ),
  {
    name: 'a baked failover with allow',
    publish: baked(block('allow')),
    async use(page) {
      await page.locator('[data-move="write"]').click();
      await page
        .getByText(/^Write x = 2: confirmed/)
        .first()
        .waitFor();
    },
    tags: 'quick',
  },
  {
    name: 'a baked figure that nobody scrolls to',
    publish: baked(`<div style="height: 5000px"></div>${block('allow')}`),
    use: waitFor('raft-playground:defined'),
  },
  { name: 'Figure 8, recorded', publish: figure(`scenario="figure-8" recorded ${SHOW}`), use: readCaptions },
  {
    name: 'the largest recorded built-in scenario, in Chinese',
    publish: (host) => figure(`scenario="${scenarioWithLargestRecordings()}" recorded lang="zh" ${SHOW}`)(host),
    use: readCaptions,
  },
  { name: 'Figure 8, on the engine', publish: figure(`scenario="figure-8" ${SHOW}`) },
  { name: 'the home page', publish: sitePage(''), use: waitFor('[data-move="write"]') },
  { name: 'the Sandbox', publish: sitePage('#sandbox'), use: consoleApi },
  { name: 'a lesson', publish: sitePage('learn/figure-8.html'), use: consoleApi },
  {
    name: 'the Embed page',
    publish: sitePage('embed-builder.html'),
    use: (page) => Promise.all([waitFor('.cm-content')(page), consoleApi(page)]),
  },
  {
    name: 'Cluster',
    publish: program("import { Cluster } from './engine.js'; await Cluster.create({ servers: 3 })"),
    use: programEnd,
  },
  {
    name: 'RaftNode',
    publish: program("import { RaftNode } from './node.js'; await RaftNode.create({ id: 1, voters: [1] })"),
    use: programEnd,
    tags: 'quick',
  },
];

for (const { name, publish, use = ready, tags = [] } of DOWNLOADS)
  test(`${name} stays within its budget`, { tags: ['chromium', tags].flat() }, async () => {
    const host = await startStaticHost();
    const { page, problems } = await site.visit(await publish(host), { alone: true, reducedMotion: 'reduce' });
    await use(page);
    await page.waitForLoadState('networkidle');
    expect(problems).toEqual([]);
    const paths = [...new Set(host.requests)].filter((path) => !path.endsWith('.wasm'));
    expectWithinBudget(
      name,
      paths.map((path) => join(host.folder, path)),
    );
  });

// The wasm of a quick build is not optimised.
test
  .skipIf(quickBuildNotice(dist).length > 0)
  .for(['raft_wasm_bg.wasm', 'raft_workshop_bg.wasm', 'raft_node_bg.wasm', 'raft_debug_bg.wasm'])(
  '%s stays within its budget',
  { tags: 'quick' },
  (name) => expectWithinBudget(name, [join(dist, name)]),
);
