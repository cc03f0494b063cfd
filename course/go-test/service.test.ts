// `go-test` in the labs that build a service on Raft, with the stand-ins of testing/service.

import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { build } from './cli/build.mjs';
import { findLab } from './cli/lab.mjs';
import { Report } from './cli/report.mjs';
import { runSeed } from './cli/seed.mjs';
import { findGo, supportedGo } from './cli/toolchain.mjs';
import { drawingEnv, traceOf } from './cli/trace.mjs';
import { factsOfLabRun } from './facts.js';
import { recordLabRun } from './record.js';
import { TESTER_2026, writeFiles } from './testing/tester.js';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'go-service-')));
afterAll(() => rmSync(root, { recursive: true }));

function makeSrc(files: Record<string, string>) {
  const src = join(mkdtempSync(join(root, 'lab-')), 'src');
  writeFiles(src, { 'go.mod': 'module lab\n\ngo 1.15\n', ...files });
  cpSync(new URL('testing/hook/labrpc', import.meta.url), join(src, 'labrpc'), { recursive: true });
  return src;
}

test.each([
  ['kvraft', 'raft'],
  ['shardmaster', 'raft'],
  ['shardctrler', 'raft'],
  ['shardkv', 'raft'],
  ['kvraft1', 'raft1'],
  ['kvraft1/rsm', 'raft1'],
  ['shardkv1', 'raft1'],
])('%s is a service on %s', (service, raft) => {
  const src = makeSrc({ 'raft/raft.go': '', 'raft1/raft.go': '', [`${service}/server.go`]: '' });
  expect(findLab(join(src, service))).toMatchObject({ src, raft: join(src, raft), service: join(src, service) });
  expect(findLab(src).service).toBeUndefined();
});

test.each(['mr', 'shardkv1/shardgrp'])('%s is refused, with the folders that are served', (folder) => {
  const files = ['raft1/raft.go', 'kvraft1/rsm/rsm.go', 'shardkv1/shardgrp/server.go', 'mr/worker.go'];
  const src = makeSrc(Object.fromEntries(files.map((file) => [file, ''])));
  expect(() => findLab(join(src, folder))).toThrow(
    `does not run the tests of ${folder}. Run it in one of these folders of ${src}: raft1, kvraft1/rsm, kvraft1, shardkv1`,
  );
});

describe.skipIf(!supportedGo())('a service', { tags: 'full' }, () => {
  const src = makeSrc({});
  const folder = join(src, '..');
  let binary: string;
  beforeAll(async () => {
    for (const [from, to] of Object.entries({ raft: 'raft', models: 'models', kv: 'shardkv' }))
      cpSync(new URL(`testing/service/${from}`, import.meta.url), join(src, to), { recursive: true });
    ({ binary } = await build(findGo(), findLab(join(src, 'shardkv')), folder));
  });
  const play = (test: string, seed = 1, env = {}) => runSeed({ binary, test, seed, folder, env });
  const newReport = () => {
    const lab = findLab(join(src, 'shardkv'));
    return new Report({ lab, go: { version: 'go' }, tests: [], seeds: { first: 1, count: 1 }, repeat: () => '' });
  };

  test('has its log checked, and commands that encoding changes raise no alarm', async () => {
    expect(traceOf(await play('TestCorrect'))).toMatchObject({ findings: [], reading: { log: true, off: [] } });
  });

  test('has its commands compared, also after a server outside the group has stopped', async () => {
    const { findings } = traceOf(await play('TestOverwrite'));
    expect(findings).toMatchObject([{ kind: 'committed-entry-removed', server: 0, index: 2 }]);
  });

  test('with several groups is neither checked nor drawn, and its seeds repeat', async () => {
    const run = await play('TestGroups');
    const report = newReport();
    expect(report.add(run)).toMatchObject([{ kind: 'failed' }]);
    expect(report.toJSON()).toMatchObject({ folder: join(src, 'shardkv'), checksOff: [{ runs: 1 }] });
    expect(report.text()).toContain('Not checked: all rules, because the test has several Raft groups.');
    const again = await play('TestGroups', 1, drawingEnv(run));
    expect(again.message).toBe(run.message);
    const about = { test: again.test, seed: again.seed, caption: again.message };
    expect(recordLabRun(readFileSync(again.traceFile, 'utf8'), about)).toBeUndefined();
    expect((await play('TestGroups', 2)).message).not.toBe(run.message);
  });

  test('whose clerk retries forever has no deadlock', async () => {
    const run = await play('TestEndlessRetries');
    expect(run).toMatchObject({ outcome: 'time-limit', stacks: expect.stringContaining('(*Clerk).Get') });
  });

  test("whose test waits for a failed client reports that client's failure", async () => {
    expect(await play('TestFailedClient')).toMatchObject({ outcome: 'failed', message: 'wrong value' });
  });

  test.each(['testing', 'tester', 'log'])(
    'gets all lines of its first failure through %s, and a hint',
    async (FATAL) => {
      const report = newReport();
      report.add(await play('TestWrongValue', 1, { FATAL }));
      expect(report.text()).toMatch(/^Failed test: .*wanted:\n {4}ab\n {4}got:\n {4}abb\n {2}First:/);
      expect(report.text()).toMatch(/Hint: +All checks of Raft were on.*The service or the clerk may be at fault/);
    },
  );

  test.each(['TestGroups', 'TestOverwrite'])('is not suspected if a check was off or fired: %s', async (name) => {
    const report = newReport();
    report.add({ ...(await play(name)), outcome: 'failed' });
    expect(report.text()).not.toContain('Hint:');
  });

  test('has a long message cut, with the ends of its lines', async () => {
    const { details = [] } = await play('TestLongMessage');
    expect(details).toHaveLength(21);
    expect(details.slice(-2)).toEqual([expect.stringMatching(/^x{500} \.{3} x{497}end$/), '... (100 lines in all)']);
  });

  test('whose test runs on has the facts and the drawing of its first failure', async () => {
    const run = await play('TestWrongValue', 1, { RAFT_EVENTS: '1' });
    const trace = readFileSync(run.traceFile, 'utf8');
    const facts = factsOfLabRun(trace, { ...run, layout: '2021', printedAt: 50e6 });
    expect(facts.join('\n')).toMatch(/The servers at 3\.0\d\d s:\n.*last index 4 /);
    const { moments } = JSON.parse(recordLabRun(trace, { ...run, caption: '' }) ?? '');
    expect(moments[0].timeMs).toBeLessThan(3100);
  });

  test('that fails before any RPC is not told to implement leader election', async () => {
    const report = newReport();
    report.add(await play('TestEarlyFailure'));
    expect(report.toJSON()).toMatchObject({ failedRuns: 1, unfinished: false });
  });

  test('has its clients slowed only after many requests', async () => {
    expect(await play('TestBusyClient')).toMatchObject({ outcome: 'passed', message: '' });
  });

  test('is not blamed for the limit on CPU time', async () => {
    const [finding] = newReport().add({ ...(await play('TestCorrect')), outcome: 'cpu-limit' });
    expect(finding?.message).toContain('a correct lab can need more');
  });

  test('reaches the timeout of its linearizability checker', async () => {
    expect(await play('TestCheckerTimeout')).toMatchObject({ outcome: 'passed' });
  });

  test('of 2026 starts each server with its own program', async () => {
    const main = (name: string) =>
      `package main\nimport ("os"; "lab/tester1")\nfunc main() { tester.Seen <- "${name} as " + os.Args[1] }`;

    const src = makeSrc({
      ...TESTER_2026,
      'main/raft1d.go': '',
      'main/kvsrv1d.go': main('kvsrv1d'),
      'main/shardgrp1d.go': main('shardgrp1d'),
      'raft1/raft.go': 'package raft\nimport "lab/labrpc"',
      'shardkv1/client.go': 'package shardkv',
      'shardkv1/shardkv_test.go': `package shardkv
        import ("testing"; "lab/tester1"; exec "lab/tester1/simprocess")
        func TestPrograms(t *testing.T) {
          for _, name := range []string{"kvsrv1d", "shardgrp1d"} {
            exec.Command("/src/main/" + name, "S0").Start()
            if seen := <-tester.Seen; seen != name + " as S0" { t.Fatal(seen) }
          }
        }`,
    });
    const folder = join(src, '..');
    const { binary } = await build(findGo(), findLab(join(src, 'shardkv1')), folder);
    expect(await runSeed({ binary, test: 'TestPrograms', seed: 1, folder })).toMatchObject({ outcome: 'passed' });
  });
});
