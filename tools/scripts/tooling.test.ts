// The workflows, the check of types in tools/scripts/, the late debug engine of `npm start`, and the supported browsers.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { quickBuildNotice } from '../../bin/quick-build.mjs';
import { SUPPORTED } from '../../course/go-test/cli/toolchain.mjs';
import { scanFolder } from '../../www/testing/scan.js';
import { DwarfEngine } from './build/dwarf-engine.mjs';
import { listFolder } from './build/folders.mjs';
import { LateDebugEngine, PLACEHOLDER_GLUE } from './build/late-debug-engine.mjs';
import { bundleTool } from './build/node-tool.mjs';
import { at, generated } from './build/paths.mjs';
import { recordingPrints } from './build/recorded-runs.mjs';
import { run } from './build/run.mjs';
import { SUPPORTED_BROWSERS } from './build/supported-browsers.mjs';
import { NIGHTLY_GROUPS } from './checks/nightly-groups.mjs';
import { errorsOutside } from './checks/script-types.mjs';

const read = (path: string) => readFileSync(at(path), 'utf8');

test.each(scanFolder(at('.github/workflows')))('%s builds with the chosen Rust, and without write access', (name) => {
  const workflow = parse(read(`.github/workflows/${name}`));
  const jobs: { permissions?: object; steps?: { run?: string; uses?: string }[] }[] = Object.values(workflow.jobs);
  const building = jobs.filter(({ steps }) => steps?.some(({ run = '' }) => /\b(npm|cargo) /.test(run)));
  expect(building).not.toEqual([]);
  for (const { permissions = workflow.permissions, steps } of building) {
    expect(Object.values(permissions)).not.toContain('write');
    if (steps !== workflow.jobs.newest?.steps) expect(steps).toContainEqual({ uses: './.github/actions/setup' });
  }
});

test('CI sets no variable of Cargo or Rust, since a newcomer has none', () => {
  const workflows = scanFolder(at('.github/workflows')).map((name) => `.github/workflows/${name}`);
  for (const file of ['.ci/run', '.github/actions/setup/action.yml', ...workflows])
    expect(read(file), file).not.toMatch(/\b(CARGO_|RUST)[A-Z_]+/);
});

test('a deployment waits for the tests, and a later push does not cancel it', () => {
  const { jobs, concurrency } = parse(read('.github/workflows/deploy.yml'));
  expect(concurrency).toEqual({ group: 'pages', 'cancel-in-progress': false });
  expect(jobs.deploy.needs).toEqual(['test', 'build']);
  expect(jobs.test.uses).toBe('./.github/workflows/test.yml');
  const gate = ['npm test', 'npm run test:ci'];
  expect(parse(read('.github/workflows/test.yml')).jobs.test.steps.slice(-2)).toEqual(gate.map((run) => ({ run })));
  expect(read('.ci/run').trimEnd().split('\n').slice(-2)).toEqual(gate);
  expect(jobs.build.steps.slice(-3)).toMatchObject([
    { run: 'npm run build' },
    { run: 'npm run test:dist' },
    { with: { path: 'dist' } },
  ]);
});

test('each nightly group has a scheduled job', () => {
  const { on, jobs } = parse(read('.github/workflows/nightly.yml'));
  expect(on.schedule).toHaveLength(1);
  expect(jobs.group.strategy.matrix.group).toEqual(Object.keys(NIGHTLY_GROUPS));
});

test('go-test has a nightly job for each tested Go, and for the current one on Linux and macOS', () => {
  const { matrix } = parse(read('.github/workflows/nightly.yml')).jobs.group.strategy;
  const [oldest = 0, newest = 0] = SUPPORTED.match(/(?<=1\.)\d+/g)?.map(Number) ?? [];
  const versions = [...matrix.go, ...matrix.include.map(({ go }: { go: string }) => go)];
  for (let minor = oldest; minor <= newest; minor++) expect(versions).toContain(`1.${minor}`);
  expect(matrix.include).toContainEqual({ group: 'go-lab', go: 'stable' });
  expect(matrix.include).toContainEqual({ group: 'go-lab', go: 'stable', os: 'macos-latest' });
});

test('type errors count unless their file is excluded', () => {
  const old = 'scripts/a.mjs(1,2): error TS7006: Implicit any.\n  More about it.\n';
  const fresh = 'bin/b.mjs(3,4): error TS2322: Not assignable.\n  Why not.\nerror TS5023: Unknown option.';
  expect(errorsOutside(['scripts/a.mjs'], old)).toBe('');
  expect(errorsOutside(['scripts/a.mjs'], old + fresh)).toBe(fresh);
});

test('until the debug engine is built, its request says why it is missing', async () => {
  const [generated = '', dist = ''] = ['generated', 'dist'].map((name) => mkdtempSync(join(tmpdir(), `raft-${name}-`)));
  const engine = new LateDebugEngine({ generated, dist });
  const server = createServer((request, response) => engine.middleware(request, response, () => response.end()));
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => {
    logged.mockRestore();
    server.close();
    for (const folder of [generated, dist]) rmSync(folder, { recursive: true });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ask = async (path: string) =>
    (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`)).statusText;

  expect(await ask('raft_wasm_bg.wasm')).toBe('OK');
  expect(await ask('raft_debug_bg.wasm')).toContain('still being built');
  await engine.complete(() => Promise.reject(new Error('no linker')));
  expect(await ask('raft_debug_bg.wasm')).toContain('could not be built');
  await engine.complete(async () => {
    for (const file of ['raft_debug_bg.wasm', 'raft_debug_bg.wasm.map', 'debug-glue.js'])
      writeFileSync(join(generated, file), file);
  });
  expect(await ask('raft_debug_bg.wasm')).toBe('OK');
  expect(listFolder(dist).sort()).toEqual(['raft_debug.js', 'raft_debug_bg.wasm', 'raft_debug_bg.wasm.map']);
});

test('the placeholder of the debug engine loads the real glue when it is called, not when it is imported', () => {
  const dist = mkdtempSync(join(tmpdir(), 'raft-dist-'));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  mkdirSync(join(dist, 'assets'));
  writeFileSync(join(dist, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(dist, 'assets/debug-glue.js'), PLACEHOLDER_GLUE);
  const page = `
    import { writeFileSync } from 'node:fs';
    import { createGlue } from './assets/debug-glue.js';
    writeFileSync('raft_debug.js', 'export const createGlue = async (module, hooks) => module + hooks;');
    process.stdout.write(await createGlue('module, ', 'hooks'));
  `;
  writeFileSync(join(dist, 'page.js'), page);
  expect(execFileSync(process.execPath, ['page.js'], { cwd: dist, encoding: 'utf8' })).toBe('module, hooks');
});

test('`bake` and `copy` tell a quick build from an optimised one', () => {
  // An optimised engine has about 1 MB, and a quick one also contains the workshop.
  const isQuick = readFileSync(join(generated, 'raft_wasm_bg.wasm')).length > 2_000_000;
  expect(quickBuildNotice(generated)).toEqual(isQuick ? [expect.stringContaining('run `npm run build`')] : []);
});

test('no wasm module names the home folder of its builder, or the checkout', () => {
  const modules = listFolder(generated).filter((file) => file.endsWith('.wasm'));
  expect(modules).toContain('raft_wasm_bg.wasm');
  const folders = [join(homedir(), '.cargo'), join(homedir(), '.rustup'), at('raft-core')];
  for (const module of modules) {
    const bytes = readFileSync(join(generated, module));
    expect(
      folders.filter((folder) => bytes.includes(folder)),
      module,
    ).toEqual([]);
  }
});

test('--dwarf serves its engine from its own folder, once it is built', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-dwarf-'));
  const engine = new DwarfEngine();
  const server = createServer((request, response) => engine.middleware(request, response, () => response.end('dist')));
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ask = (path: string) => fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`);

  expect((await ask('raft_debug_bg.wasm')).statusText).toContain('still being built');
  const files = ['raft_debug_bg.wasm', 'raft_debug_bg.wasm.map'];
  await engine.complete(async () => {
    for (const file of files) writeFileSync(join(folder, file), file);
  }, folder);
  for (const file of files) expect(await (await ask(file)).text()).toBe(file);
  expect((await ask('raft_debug_bg.wasm')).headers.get('content-type')).toBe('application/wasm');
  expect(await (await ask('raft_debug.js')).text()).toBe('dist');
  // Or the service worker would serve the engine that it has stored.
  expect((await ask('build-id.txt')).status).toBe(403);
});

test('the manual names the browsers that the build is for', () => {
  const { Chrome, Firefox, Safari } = SUPPORTED_BROWSERS;
  expect(read('docs/reference/element.md')).toContain(`Chrome ${Chrome}, Firefox ${Firefox} or Safari ${Safari}`);
});

test('a recording is outdated by every module of the recorder and by its own lesson, but not by another lesson', async () => {
  const { modules } = await bundleTool('www/src/publish/record-figure.ts');
  const printWithChanged = (path: string) => {
    expect(modules).toHaveProperty([at(path)]);
    return recordingPrints({ ...modules, [at(path)]: { code: 'changed' } })('figure-8');
  };
  const print = recordingPrints(modules)('figure-8');
  for (const path of [
    'www/src/scenario/presentation/story.ts',
    'www/src/engine/cluster.ts',
    'course/content/lessons/figure-8.yaml',
  ])
    expect(printWithChanged(path), path).not.toBe(print);
  expect(printWithChanged('course/content/lessons/stale-read.yaml')).toBe(print);
});

test.for([
  ['lesson', 'first-election'],
  ['challenge', 'apply-twice'],
] as const)('npm run %s checks %s', async ([script, id]) => {
  await expect(run(process.execPath, [at(`tools/scripts/${script}.mjs`), id])).resolves.toContain(`✓ ${id}`);
});
