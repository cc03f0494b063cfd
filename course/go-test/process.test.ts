// The processes and sockets that `go-test` gives the tester of 2026.

import { cpSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runGo } from './cli/build.mjs';
import type { Lab } from './cli/lab.mjs';
import { processOverlay } from './cli/process.mjs';
import { runSeed } from './cli/seed.mjs';
import { findGo, supportedGo } from './cli/toolchain.mjs';
import { TESTER_2026, writeFiles } from './testing/tester.js';

function temporaryFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'go-process-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function copyPackage() {
  const folder = temporaryFolder();
  const raft = join(folder, 'process');
  for (const source of ['./cli/process', '../../www/fixtures/go-test/process'])
    cpSync(new URL(source, import.meta.url), raft, { recursive: true });
  writeFileSync(join(raft, 'go.mod'), 'module process\n\ngo 1.22\n');
  return { lab: { raft, module: 'process' }, folder, overlay: new Map() };
}

test.skipIf(!supportedGo())('a kill ends one process, with its timers and sockets', async () => {
  const job = copyPackage();
  const binary = join(job.folder, 'process.test');
  await expect(runGo(findGo(), ['test', '-c', '-vet=all', '-o', binary], job)).resolves.toBeUndefined();
  const run = await runSeed({ binary, test: 'TestKillEndsOneProcessAndItsSockets', seed: 1, folder: job.folder });
  expect(run).toMatchObject({ outcome: 'passed', message: '' });
});

test('a changed file of the tester is named', () => {
  const lab = { src: '/lab', raft: '/lab/raft1', module: 'lab' } as Lab;
  const changed = new Map([[join('/lab', 'main/raft1d.go'), 'package main\n']]);
  expect(() => processOverlay(lab, changed)).toThrow(/raft1d\.go .* restore the original/);
});

test("the course's tester of January 2026 is told to update", () => {
  const src = temporaryFolder();
  const daemon = TESTER_2026['tester1/daemonsrv.go']?.replace('rpcc = flag.Arg(0)', '') ?? '';
  writeFiles(src, { ...TESTER, 'tester1/daemonsrv.go': daemon });
  const lab = { src, raft: join(src, 'raft1'), module: 'lab' } as Lab;
  expect(() => processOverlay(lab, new Map())).toThrow(/daemonsrv\.go .* pull its update/);
});

/** A program with each anchor of the overlay. Two servers set the same package variable, and later read it. */
const TESTER = {
  'go.mod': 'module lab\ngo 1.22',
  'main/raft1d.go': 'package main\nimport ("os"; "lab/tester1")\nfunc main() { tester.Serve(os.Args[1]) }',
  ...TESTER_2026,
  'raft1/raft_test.go': `package raft
    import ("testing"; "lab/tester1"; _ "lab/tester1/demux"; _ "lab/tester1/sockrpc")
    func TestTwo(t *testing.T) {
      tester.Start("a")
      tester.Start("b")
      if seen := <-tester.Seen + <-tester.Seen; seen != "aaabbb" && seen != "bbbaaa" { t.Fatal(seen) }
    }`,
};

test.skipIf(!supportedGo())('each server has its own arguments and connection', { tags: 'full' }, async () => {
  const folder = temporaryFolder();
  const lab = { src: join(folder, 'src'), raft: join(folder, 'src/raft1'), module: 'lab' } as Lab;
  writeFiles(lab.src, TESTER);
  const binary = join(folder, 'raft.test');
  const job = { lab, folder, overlay: processOverlay(lab, new Map()) };
  await expect(runGo(findGo(), ['test', '-c', '-vet=off', '-o', binary], job)).resolves.toBeUndefined();
  const run = await runSeed({ binary, test: 'TestTwo', seed: 1, folder });
  expect(run).toMatchObject({ outcome: 'passed', message: '' });
});
