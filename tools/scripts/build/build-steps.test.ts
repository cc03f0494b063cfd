// What happens when a build step is late, fails or is interrupted.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { LateManual } from './late-manual.mjs';
import { anyModule, at, sourceOf } from './paths.mjs';
import { Progress } from './progress.mjs';
import { run } from './run.mjs';
import { fingerprint, forget, isCurrent, rebuild } from './stamp.mjs';
import { step } from './step.mjs';

async function serve(manual: LateManual) {
  const server = createServer((request, response) => manual.middleware(request, response, () => response.end('file')));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const get = (path: string) => fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`);
  return { server, get };
}

test('until the manual is built, its pages say so and reload, and the other pages are served', async () => {
  const manual = new LateManual();
  const { get } = await serve(manual);
  for (const path of ['/docs', '/docs/', '/docs/build.html?lang=zh']) {
    const page = await get(path);
    expect([page.status, page.headers.has('refresh')]).toEqual([503, true]);
    expect(await page.text()).toContain('The manual is being built');
  }
  expect(await (await get('/')).text()).toBe('file');
  expect((await get('/build-id.txt')).status).toBe(403);
  await manual.complete(async () => {});
  for (const path of ['/docs/', '/build-id.txt']) expect(await (await get(path)).text()).toBe('file');
});

test('a request for the service worker is answered once that is built', async () => {
  const manual = new LateManual();
  const { server, get } = await serve(manual);
  const script = get('/sw.js');
  const [, response] = await once(server, 'request');
  expect(response.writableEnded).toBe(false);
  await manual.complete(async () => {});
  expect(await (await script).text()).toBe('file');
});

test('if the manual cannot be built, the cause is printed and its pages say so', async () => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => printed.mockRestore());
  const manual = new LateManual();
  const { get } = await serve(manual);
  await manual.complete(() => Promise.reject(new Error('a broken link')));
  expect(printed).toHaveBeenCalledWith(expect.stringContaining('a broken link'));
  const page = await get('/docs/');
  expect(page.headers.has('refresh')).toBe(false);
  expect(await page.text()).toContain('could not be built');
  expect((await get('/sw.js')).status).toBe(503);
  expect(await (await get('/')).text()).toBe('file');
});

test('a build that did not finish is repeated, although an earlier one had the same inputs', async () => {
  const name = `test-${process.pid}`;
  onTestFinished(() => forget(name));
  await rebuild(name, 'inputs', () => {});
  expect(isCurrent(name, 'inputs', [])).toBe(true);
  const failing = () => {
    expect(isCurrent(name, 'inputs', [])).toBe(false);
    throw new Error('disk full');
  };
  await expect(rebuild(name, 'inputs', failing)).rejects.toThrow('disk full');
  expect(isCurrent(name, 'inputs', [])).toBe(false);
});

test.for(['SIGINT', 'SIGTERM'] as const)('%s ends a build, which names the interrupted step', async (signal) => {
  const script = `import { step } from ${JSON.stringify(pathToFileURL(at('tools/scripts/build/step.mjs')).href)};
    await step('fonts', () => {});
    await step('site', () => new Promise(() => { process.stdin.resume(); console.error('started'); }));`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script]);
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await once(child.stderr, 'data');
  child.kill(signal);
  expect(await once(child, 'close')).toEqual([null, signal]);
  expect(output.match(/✗.*/g)).toEqual([`✗ site: interrupted by ${signal}; the next command repeats it`]);
});

test('in a log, only a long step says that it has begun', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    write.mockRestore();
  });
  await step('fonts', () => {});
  await step('engine', () => vi.advanceTimersByTime(10_000));
  expect(write.mock.calls.join('')).toMatch(/^✓ fonts: .*\n… engine: started\n✓ engine: .*\n$/);
});

test('each long step says at least once a minute how far its own programs have come', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  onTestFinished(() => {
    vi.useRealTimers();
    write.mockRestore();
  });
  const print = (text: string) => run(process.execPath, ['-e', `console.error(${JSON.stringify(text)})`]);
  await step('engine', async () => {
    await print('   Compiling serde v1.0.0\n   Compiling raft-core v0.1.10');
    await step('tests', async () => {
      await print('test a ... ok\ntest b ... ignored\ntest c ... ok');
      vi.advanceTimersByTime(60_000);
    });
  });
  vi.advanceTimersByTime(60_000);
  expect(write.mock.calls.join('').match(/….*\)/g)).toEqual([
    '… engine: 2 crates compiled or in progress (45 s)',
    '… tests: 2 tests done (45 s)',
  ]);
});

test.for([
  ['', 'still running'],
  ['    Checking raft-sim v0.1.10\n    Finished `dev` profile', '1 crate compiled'],
  ['   Compiling raft-sim v0.1.10\n    Finished `test` profile\n        PASS [   0.1s] (1/9) a', '1 test done'],
  [' ✓ |unit| a.test.ts (12 tests | 3 skipped) 5ms\n   ✓ a slow one (2 tests) 400ms', '9 tests done'],
  [' ❯ |e2e| a.spec.ts (4 tests | 1 failed) 5ms\n ↓ |e2e| b.spec.ts (2 tests | 2 skipped)', '4 tests done'],
])('progress is read from the output of Cargo, nextest and Vitest (%#)', ([output = '', expected]) => {
  const progress = new Progress();
  for (const line of output.split('\n')) progress.read(line);
  expect(progress.describe()).toBe(expected);
});

test('a module that the build names must exist', () => {
  expect(sourceOf('element/preload')).toBe(at('www/src/element/preload.ts'));
  expect(anyModule('engine', 'element/preload').test(sourceOf('element/preload'))).toBe(true);
  expect(() => anyModule('engine', 'element/renamed')).toThrow('which does not exist');
  expect(() => fingerprint(['www/renamed'])).toThrow('www/renamed as an input');
  expect(() => sourceOf('element/renamed')).toThrow('www/src/element/renamed.ts, which does not exist');
});
