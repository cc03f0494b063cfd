// The simulated Go runtime of `go-test`, with the Go that is on the path.

import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runGo } from './cli/build.mjs';
import { runSeed, selectTests } from './cli/seed.mjs';
import { findGo, supportedGo } from './cli/toolchain.mjs';

const lab = { raft: fileURLToPath(new URL('../../www/fixtures/go-test/runtime', import.meta.url)), module: 'programs' };

describe.skipIf(!supportedGo())('the simulated runtime', () => {
  let folder: string;
  let binary: string;
  const go = (args: string[], env = {}) => runGo(findGo(), args, { lab, folder, env });
  const run = (test: string, seed = 1, env = {}) => runSeed({ binary, test, seed, folder, env });
  const output = async (...args: Parameters<typeof run>) => readFileSync((await run(...args)).outputFile, 'utf8');
  const trace = (text: string) => text.match(/.* trace .*/g);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'go-runtime-'));
    binary = join(folder, 'programs.test');
    const error = await go(['test', '-c', '-vet=off', '-ldflags=-s -w', '-o', binary]);
    expect(error).toBeUndefined();
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([0, 1, 2 ** 32 - 1])('seed %i gives one trace, also with prints and collections', async (seed) => {
    const plain = await output('TestTrace', seed);
    const again = await output('TestTrace', seed, { GOMAXPROCS: '8' });
    const noisy = await output('TestTrace', seed, { PRINTS: '1' });
    expect(trace(plain)).toHaveLength(601);
    expect(again).toBe(plain);
    expect(plain).toContain('collected: false');
    expect(noisy).toContain('collected: true');
    expect(trace(noisy)).toEqual(trace(plain));
  });

  // It compiles Go's standard library once more, so CI leaves it out.
  test('a second installation of Go that shares the cache gives the same trace', {
    tags: ['full', 'release'],
  }, async () => {
    const root = join(folder, 'second-go');
    symlinkSync(findGo().root, root);
    const second = join(folder, 'second.test');
    const args = ['test', '-c', '-vet=off', '-o', second];
    await expect(runGo({ ...findGo(), root }, args, { lab, folder, env: { GOROOT: root } })).resolves.toBeUndefined();
    const { outputFile } = await runSeed({ binary: second, test: 'TestTrace', seed: 1, folder, env: { PRINTS: '1' } });
    expect(trace(readFileSync(outputFile, 'utf8'))).toEqual(trace(await output('TestTrace')));
  });

  test('some seeds find a race between two critical sections', { tags: 'full' }, async () => {
    const runs = await Promise.all(Array.from({ length: 40 }, (_, seed) => run('TestLostUpdate', seed)));
    const results = new Set(runs.map(({ outcome, message }) => `${outcome} ${message.replace(/\d+/, 'N')}`));
    expect(results).toEqual(new Set(['passed ', 'failed schedule_test.go:N: lost update']));
  });

  test('a line of output starts with the simulated time', async () => {
    await expect(output('TestSleep')).resolves.toMatch(/^\[100\.000\d{3} s\] one line\n/);
  });

  test.each(['TestBusyWaiting', 'TestKill', 'TestUnlockCallback', 'TestTemporaryFiles'])('%s passes', async (name) => {
    await expect(run(name)).resolves.toMatchObject({ outcome: 'passed', message: '' });
  });

  test('log.Fatal fails a test', async () => {
    await expect(run('TestLogFatal')).resolves.toMatchObject({ outcome: 'failed', message: 'apply error' });
  });

  test.each([
    ['TestPanic', 'panic', /^panic: .*index out of range \[3\] with length 0$/],
    ['TestUnlockTwice', 'panic', /unlock of unlocked mutex/],
    ['TestRecursion', 'panic', /stack overflow/],
    ['TestDeadlock', 'deadlock', /^Deadlock/],
    ['TestDeadlockWithTimers', 'deadlock', /^Deadlock/],
    ['TestEndlessWait', 'time-limit', /simulated time/],
    ['TestEndlessLoop', 'endless-loop', /^Endless loop/],
    ['TestEndlessOutput', 'endless-output', /256 MB/],
    ['TestHugeAllocation', 'memory-limit', /2 GB/],
  ])('%s ends as %s, with its stack', { tags: 'full' }, async (name, outcome, message) => {
    const result = await run(name);
    expect(result).toMatchObject({ outcome, message: expect.stringMatching(message) });
    expect(result.stacks).toContain(`programs.${name} at failure_test.go:`);
    expect(result.stacks).not.toContain('runtime');
  });

  test("tests are selected by Go's regular expressions", async () => {
    const select = (pattern: string) => selectTests(binary, folder, pattern);
    await expect(select('(?i)panic|deadlock$')).resolves.toMatchObject({ tests: ['TestPanic', 'TestDeadlock'] });
    await expect(select('9Z')).rejects.toThrow(/no test matches "9Z". The tests are TestLogFatal, /);
    await expect(select('9Z/a')).rejects.toThrow(/no test matches "9Z\/a"/);
    for (const pattern of ['(', 'Panic/('])
      await expect(select(pattern)).rejects.toThrow(/--run needs a regular expression: missing closing/);
  });

  test.each([
    ['Subtests', 'a a/x a/y b b/x b/y'],
    ['Subtests/a', 'a a/x a/y'],
    ['Subtests/(a|b)/y', 'a a/y b b/y'],
    ['Subtests/a/x|9Z|Subtests/[/b]/y', 'a a/x b b/y'],
  ])('%s runs the subtests %s', async (pattern, expected) => {
    const { tests, subtests } = await selectTests(binary, folder, pattern);
    expect(tests).toEqual(['TestSubtests']);
    const job = { binary, folder, test: 'TestSubtests', subtests: subtests.get('TestSubtests'), seed: 1 };
    const { outputFile, skipped } = await runSeed(job);
    expect(readFileSync(outputFile, 'utf8').match(/(?<=TestSubtests\/)\S+/g)).toEqual(expected.split(' '));
    expect(skipped).toBeUndefined();
  });

  test('a skipped test has its reason', async () => {
    const skipped = expect.stringMatching(/^selection_test\.go:\d+: not yet$/);
    await expect(run('TestSkipped')).resolves.toMatchObject({ outcome: 'passed', skipped });
    const unmatched = await runSeed({ binary, folder, test: 'TestSubtests', subtests: ['/z'], seed: 1 });
    expect(unmatched.skipped).toBe('no subtest matches --run');
  });

  test('passes go vet', async () => {
    // Go's own tests of the runtime would take a minute to compile, and its own code fails `unsafeptr`.
    const runtime = join(findGo().root, 'src/runtime');
    const tests = readdirSync(runtime).filter((name) => name.endsWith('_test.go'));
    const overlay = new Map(tests.map((name) => [join(runtime, name), '//go:build ignore\n\npackage runtime\n']));
    const args = ['vet', '-unsafeptr=false', 'runtime', '.'];
    await expect(runGo(findGo(), args, { lab, folder, overlay })).resolves.toBeUndefined();
  });

  test.each(['arm64', 'amd64'])('compiles for macOS on %s', { tags: 'nightly' }, async (GOARCH) => {
    const args = ['test', '-c', '-vet=off', '-o', join(folder, GOARCH)];
    await expect(go(args, { GOOS: 'darwin', GOARCH })).resolves.toBeUndefined();
  });
});
