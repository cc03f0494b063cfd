import { existsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { at } from '../build/paths.mjs';
import { run } from '../build/run.mjs';
import { changedFiles, planChecks } from './changes.mjs';

test('a change in TypeScript needs no Rust check', () => {
  const plan = planChecks(['www/src/moves/play.ts']);
  expect(plan).toMatchObject({ rust: false, types: true, scriptTypes: false, tested: ['www/src/moves/play.ts'] });
  expect(plan.leftOut).toContain('the Rust checks');
});

test.each([
  ['raft-core/src/log.rs', true, /engine\.test/],
  ['Cargo.lock', true, /engine\.test/],
  ['docs/reference/bake.md', false, /docs\.test/],
])('a change in %s runs tests that do not import it', (file, rust, pattern) => {
  const plan = planChecks([file]);
  expect(plan).toMatchObject({ rust, types: rust, tested: expect.arrayContaining([expect.stringMatching(pattern)]) });
  expect(plan.tested.filter((path) => !existsSync(at(path)))).toEqual([]);
});

test('an unknown commit is an error that says what to name', () => {
  expect(() => changedFiles('no-such-commit')).toThrow('git knows no commit "no-such-commit"');
});

test('the line of a failed test is printed while its runner is still running', async () => {
  const printed = new Promise((resolve) => vi.spyOn(console, 'log').mockImplementationOnce(resolve));
  const runner = `console.log('passed: a\\nfailed: ' + process.pid); setInterval(() => {}, 1000)`;
  const ended = run(process.execPath, ['-e', runner], { echo: /^failed: / }).catch(String);
  process.kill(Number(/failed: (\d+)/.exec(String(await printed))?.[1]));
  await expect(ended).resolves.toContain('ended by SIGTERM');
  vi.restoreAllMocks();
});

test('a change inside the source of a library runs the tests in that folder', () => {
  expect(planChecks(['raft-sim/src/parts/disk.rs']).crateSource).toBe(true);
  expect(planChecks(['raft-sim/tests/main.rs']).crateSource).toBe(false);
});
