// The page of `npm run dev`. No compiler runs: the tests decide how each build ends, and edit the source in memory.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { createLogger, createServer, type ViteDevServer } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { devEngine, readBuild } from '../../../tools/scripts/build/dev-engine.mjs';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';
import { CommandFailed } from '../../../tools/scripts/build/run.mjs';
import type { RaftConsole } from '../../src/devtools.js';
import type { Cluster } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';

declare const raft: RaftConsole & Omit<RaftPlayground, 'step'> & { cluster: Cluster };

const site = useSite();
const REPLICATION = at('raft-core/src/node/replication.rs');
const SOURCE = readFileSync(REPLICATION, 'utf8');
const cacheDir = mkdtempSync(join(tmpdir(), 'raft-dev-'));

let server: ViteDevServer;
let source = SOURCE;
/** Stands in for an edit that changes what the servers do. */
let editScenario = (json: string) => json;
const builds: { resolve(): void; reject(error: Error): void }[] = [];
const warnings: string[] = [];

beforeAll(async () => {
  const engine = devEngine({
    build: () => new Promise((resolve, reject) => builds.push({ resolve, reject })),
    read: () => readBuild().set(REPLICATION, Buffer.from(source)),
  });
  server = await createServer({
    configFile: at('vite.config.ts'),
    root: at('www'),
    cacheDir,
    customLogger: { ...createLogger('silent'), warn: (message) => warnings.push(message) },
    plugins: [
      engine,
      { name: 'edit', transform: (code, id) => (id.includes('/scenarios/figure-8.json') ? editScenario(code) : null) },
    ],
    server: { port: 0 },
  });
  await server.listen();
});

afterAll(async () => {
  await server.close();
  rmSync(cacheDir, { recursive: true });
});

async function open(path: string) {
  const visit = await site.visit(server.resolvedUrls?.local[0] + path, { reducedMotion: 'reduce' });
  await hasConsole(visit.page);
  return { ...visit, status: visit.page.locator('.dev-status') };
}

const hasConsole = (page: Page) => page.waitForFunction(() => 'raft' in globalThis && 'help' in raft);

/** Resolves to the build that the save has started. */
async function save(text: string) {
  source = text;
  server.watcher.emit('all', 'change', REPLICATION);
  await expect.poll(() => builds.length).toBe(1);
  return builds.pop() as (typeof builds)[number];
}

async function saveAndReload(page: Page, text: string) {
  const reloaded = page.waitForEvent('load');
  (await save(text)).resolve();
  await reloaded;
  await hasConsole(page);
}

const lineOfRefusedCommit = () => {
  raft.step(98);
  return raft.source(raft.last('commitBlocked') ?? 0)?.line ?? null;
};

test('an edit shows its build and its error, reloads once, and loses only the line of its rule', async () => {
  const { page, problems, status } = await open('#scenario=figure-8');
  const line = await page.evaluate(lineOfRefusedCommit);
  await page.evaluate(() => raft.crash(2));
  let loads = 0;
  page.on('load', () => loads++);

  const failing = await save(`\n${SOURCE}`);
  await status.getByText('Rebuilding').waitFor();
  failing.reject(new CommandFailed('cargo build', 'exit code 101', 'error: expected <item>'));
  await status.getByText('error: expected <item>').waitFor();
  const other = await open('#scenario=figure-8');
  await other.status.getByText('The build failed').waitFor();
  await expect(other.page.evaluate(lineOfRefusedCommit)).resolves.toBe(line);
  await other.page.close();

  const outdated = await save(`\n\n${SOURCE}`);
  server.watcher.emit('all', 'change', REPLICATION);
  outdated.resolve();
  await saveAndReload(page, SOURCE.replace(/if self\.rules\.has\(Rule::CommitCurrentTermOnly\).*/, 'if false {'));
  await page.getByRole('button', { name: 'Back to my run' }).waitFor();
  await expect(page.evaluate(() => raft.cluster.frame().header.headStep)).resolves.toBe(0);
  await expect(page.evaluate(lineOfRefusedCommit)).resolves.toBeNull();
  await expect(page.evaluate(() => raft.source(raft.last('becomeLeader') ?? 0))).resolves.toHaveProperty('line');
  await page.getByRole('tab', { name: 'Algorithm' }).click();
  await page.locator('[data-step-rule="commitMajority"] .statement').click();
  await page.locator('.excerpt', { hasText: 'index <= self.commit_index' }).waitFor();
  expect(warnings).toContainEqual(expect.stringContaining('of fn maybe_commit occurs 0 times'));

  await page.getByRole('button', { name: 'Back to my run' }).click();
  await expect.poll(() => page.evaluate(() => raft.servers()[1]?.role)).toBe('crashed');
  expect([loads, problems]).toEqual([1, []]);
});

test('a run that departs from its lesson gets one notice and continues, and no figure plays a recording', async () => {
  const { page, problems, status } = await open('#scenario=figure-8');
  await page.evaluate(() => raft.step(200));
  await page.locator('.dock', { hasText: 'step 200' }).waitFor();
  await expect.poll(() => status.isVisible()).toBe(false);

  // S1 never becomes leader, so its first write is refused, and the later steps are not reached.
  editScenario = (json) => json.replace(/timeout/, 'crash');
  await saveAndReload(page, `${SOURCE}\n`);
  await status.getByText('The captions describe the unedited code').waitFor();
  await status.getByRole('button', { name: 'Close' }).click();
  await page.evaluate(() => raft.step(50));
  await page.locator('.dock', { hasText: 'step 50' }).waitFor();
  await expect.poll(() => status.isVisible()).toBe(false);

  const lesson = await open('learn/figure-8.html#step=7');
  await lesson.status.getByText('The captions describe the unedited code').waitFor();
  const isLive = await lesson.page.evaluate(() => {
    const figure = document.createElement('raft-playground');
    for (const [name, value] of Object.entries({
      scenario: 'first-election',
      recorded: '',
      show: 'ring',
      loading: 'eager',
    }))
      figure.setAttribute(name, value);
    document.body.append(figure);
    return new Promise((resolve) => figure.addEventListener('ready', () => resolve(figure.cluster !== null)));
  });
  expect([isLive, problems, lesson.problems]).toEqual([true, [], []]);
});

test('a run that the new engine cannot replay returns with the next one, and debugRun stays on', async () => {
  const { page } = await open('#servers=3&seed=4');
  await page.evaluate(() => raft.crash(2) && raft.debugRun());
  await page.route('**/engine/cluster.ts', async (route) => {
    const body = `${await (await route.fetch()).text()}\nCluster.load = () => Promise.reject(new Error('panic'));`;
    await route.fulfill({ body, contentType: 'text/javascript' });
  });
  await saveAndReload(page, `${SOURCE}\n\n`);
  await page.getByRole('button', { name: 'Turn off' }).click();
  await page.unrouteAll();
  await saveAndReload(page, SOURCE);
  await page.getByRole('button', { name: 'Back to my run' }).click();
  await expect.poll(() => page.evaluate(() => raft.servers()[1]?.role)).toBe('crashed');
});

test('none of this is in dist/', () => {
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.js$|^(learn\/)?[\w-]+\.html$/.test(file),
  );
  const isForDevelopment = /engine:status|app\/dev\.ts|import\.meta\.hot|isMissed/;
  expect(files.filter((file) => isForDevelopment.test(readFileSync(join(dist, file), 'utf8')))).toEqual([]);
});
