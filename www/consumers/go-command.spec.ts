// The command `go-test` from the installed package: its options, exit codes and bad input.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { supportedGo } from '../../course/go-test/cli/toolchain.mjs';
import { at } from '../../tools/scripts/build/paths.mjs';
import { Project } from './support/project.js';

const TESTS = `package raft
import ("fmt"; "os"; "runtime"; "syscall"; "testing"; "time")
func TestFlaky(t *testing.T) {
  begin()
  fmt.Println("my print")
  os.WriteFile("debug.log", nil, 0o644)
  if runtime.SimSeed() == 2 { panic("my panic") }
}
func TestStall(t *testing.T) {
  begin()
  time.Sleep(5 * time.Second)
  t.Fatal("no agreement")
}
func TestHistory(t *testing.T) {
  begin()
  go func() {
    time.Sleep(3 * time.Second)
    page, _ := os.CreateTemp("", "*.html")
    if os.Getenv("VIS_ENABLE") != "never" { page.WriteString("the history") }
    t.Fatal("not linearizable")
  }()
  for { time.Sleep(time.Second); s[0].copyTo(1) }
}
func TestUnfinished(t *testing.T) { t.Fatal("no leader") }
func TestLoop(t *testing.T) { for {} }
func TestSkipped(t *testing.T) { t.Skip("not yet") }
func TestParts(t *testing.T) {
  t.Run("good", func(*testing.T) {})
  t.Run("bad", func(t *testing.T) { t.Fatal("bad part") })
}
func TestSlowSeed(t *testing.T) {
  if runtime.SimSeed() == 2 { t.Fatal("early failure") }
  if runtime.SimSeed() > 2 { TestHang(t) }
}
func TestHang(t *testing.T) {
  os.WriteFile(os.Getenv("PID_FILE"), []byte(fmt.Sprint(os.Getpid())), 0o644)
  pipe := make([]int, 2)
  syscall.Pipe(pipe)
  for { syscall.Read(pipe[0], make([]byte, 1)) }
}`;

let project: Project;
let lab: string;
let temporary: string;
const write = (file: string, content: string) => writeFileSync(join(lab, 'src', file), content);

beforeAll(async () => {
  project = await Project.with([]);
  lab = project.at('my lab 实验');
});
beforeEach(() => {
  temporary = mkdtempSync(project.at('tmp-'));
  rmSync(lab, { recursive: true, force: true });
  cpSync(at('course/go-test/testing/hook'), join(lab, 'src'), { recursive: true });
  write('go.mod', 'module lab\n\ngo 1.15\n');
  write('raft/command_test.go', TESTS);
});

const args = (line: string) => [project.at('node_modules/.bin/raft-playground'), 'go-test', ...line.split(' ')];
const options = (env: object) => ({ cwd: lab, env: { ...process.env, TMPDIR: temporary, STYLE: 'indexed', ...env } });
const goTest = (line: string, env = {}) =>
  spawnSync(process.execPath, args(line), { ...options(env), encoding: 'utf8' });
const refusal = (message: RegExp) => ({ status: 2, stdout: '', stderr: expect.stringMatching(message) });

test('without Go, it says which one to install', { tags: 'quick' }, () => {
  expect(goTest('.', { PATH: temporary })).toMatchObject(refusal(/needs Go.*Install Go 1\.24 to/));
});

test.each(['go1.20.14', ''])('the version "%s" is refused', (version) => {
  writeFileSync(join(temporary, 'go'), `#!/bin/sh\necho /go\necho ${version}\n`, { mode: 0o755 });
  expect(goTest('.', { PATH: temporary })).toMatchObject(refusal(/does not support go.*Install Go/i));
});

test.each(['--seeds 0', '--seed x', '--seeds 2 --seed 4294967295', '--port 80'])('%s is refused', (line) => {
  expect(goTest(line)).toMatchObject(refusal(/^raft-playground: --\w+ (must be an integer|needs --open)/));
});

describe.skipIf(!supportedGo())('with Go', () => {
  test('a panic ends only its seed, and the lab stays as it was', { tags: 'quick' }, () => {
    const files = readdirSync(lab, { recursive: true });
    const { status, stdout, stderr } = goTest('--run Flaky --seeds 4 --json');
    expect(status).toBe(1);
    expect(stderr).toMatch(/^Found in run 2 of 4:\nAborted: panic: my panic$/m);
    const report = JSON.parse(stdout);
    expect(report).toMatchObject({ runs: 4, failedRuns: 1, findings: [{ seed: 2, message: 'panic: my panic' }] });
    expect(report.findings[0].stacks).toContain('raft.TestFlaky at command_test.go:7');
    expect(existsSync(report.findings[0].file)).toBe(true);
    expect(readdirSync(lab, { recursive: true })).toEqual(files);
    expect(readdirSync(temporary)).toEqual([expect.stringMatching(/^raft-runs-/)]);
  });

  test('--seed shows the prints, and --out gets the run', () => {
    const { status, stdout } = goTest('src/raft --run Flaky --seed 3 --out runs', { GOFLAGS: '-race -trimpath' });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^\[ +0\.\d{6} s\] my print$/m);
    expect(readdirSync(join(lab, 'runs'))).toEqual(['TestFlaky-seed3.json']);
    expect(JSON.parse(goTest('--run Flaky --seed 3 --json').stdout)).toMatchObject({ passed: true, runs: 1 });
  });

  test('a failed test gets the facts, read with the names of --fields', () => {
    const { status, stdout } = goTest('--run Stall --seeds 1 --fields prevLogIndex=LastLogIndex', { RENAMED: '1' });
    expect(status).toBe(1);
    expect(stdout).toMatch(/Facts: .*None of them had sent AppendEntries.*The servers at 5\.\d+ s:/s);
    expect(stdout).toContain('S2: term 1, last index 4 (term 1), commitIndex 4');
    expect(stdout).toMatch(/Repeat: .* --fields prevLogIndex=LastLogIndex\n/);
    expect(goTest('--fields index=Foo')).toMatchObject(refusal(/--fields does not know "index"/));
  });

  test("a test that runs on is reported at its first failure, with the course's page", () => {
    const { stdout } = goTest('--run History --seeds 1 --out runs');
    const read = (type: string) => readFileSync(join(lab, `runs/TestHistory-seed1-failed.${type}`), 'utf8');
    expect(stdout).toMatch(/not linearizable.*The servers at 3\.\d+ s:.*Page: +runs\/TestHistory-seed1-failed\.html/s);
    expect(read('html')).toBe('the history');
    expect(JSON.parse(read('json')).moments[0].timeMs).toBeLessThan(4000);
  });

  test('an unfinished lab is told where to start', () => {
    const stdout = expect.stringMatching(/no leader.*looks unfinished/s);
    expect(goTest('--run Unfinished --seeds 2')).toMatchObject({ status: 1, stdout });
  });

  test('a lab that only loops is stopped early', { tags: 'full' }, () => {
    const { status, stdout, stderr } = goTest('--run Loop');
    expect(status).toBe(1);
    expect(stderr).toContain('Stopped after 3 of 20 runs');
    expect(stdout).toMatch(/Endless loop.*looks unfinished.*Failed: 3 of 3 runs \(1 test, seeds 1 to 3\)/s);
  });

  test('a subtest is selected, and its Repeat command keeps it', () => {
    expect(goTest('--run Parts/good --seeds 1').status).toBe(0);
    const stdout = expect.stringMatching(/bad part.*--run 'TestParts\$\/bad' --seed 1/s);
    expect(goTest('--run Parts/bad --seeds 1')).toMatchObject({ status: 1, stdout });
  });

  test('a skipped test neither passes nor fails', () => {
    const { status, stdout } = goTest('--run Skipped|Flaky --seeds 1');
    expect(status).toBe(0);
    expect(stdout).toMatch(/Skipped in 1 run: TestSkipped \(command_test.go:\d+: not yet\)\n\nPassed: 1 of 2 runs/);
    expect(goTest('--run Skipped --seeds 2').stdout).toContain('Skipped: 2 runs (1 test, seeds 1 to 2).');
  });

  test('a finding is printed at once, and an interrupted verdict counts the seeds that ran', async () => {
    const command = spawn(process.execPath, args('--run SlowSeed'), options({ PID_FILE: join(lab, 'pid') }));
    onTestFinished(() => void command.kill());
    let stderr = '';
    command.stderr.on('data', (chunk) => {
      stderr += chunk;
    });
    await expect.poll(() => stderr).toMatch(/early failure.*Repeat: .* --seed 2/s);
    command.kill('SIGINT');
    await once(command, 'close');
    expect(stderr).toMatch(/Interrupted after 2 of 20 runs.*Failed: 1 of 2 runs \(1 test, seeds 1 to 2\)/s);
  });

  test('wrong folders are refused', () => {
    mkdirSync(join(lab, 'empty'));
    expect(goTest('empty')).toMatchObject(refusal(/there is no MIT .* lab in .*Run go-test in src\/raft/));
    expect(goTest('src/go.mod')).toMatchObject(refusal(/is not a folder/));
    expect(goTest('--out src/go.mod')).toMatchObject(refusal(/--out needs a folder/));
  });

  test("a lab that does not compile gets Go's own error", () => {
    write('raft/command_test.go', 'package raft\nvar x = missing');
    expect(goTest('.')).toMatchObject(refusal(/does not compile.*command_test\.go:2:9: undefined: missing/s));
    expect(readdirSync(temporary)).toEqual([]);
  });

  test('a changed labrpc is refused', () => {
    write('labrpc/labrpc.go', 'package labrpc');
    expect(goTest('.')).toMatchObject(refusal(/labrpc\.go was changed.*Restore/));
  });

  test('Ctrl+C leaves no process and no file', async () => {
    const PID_FILE = join(lab, 'pid');
    const command = spawn(process.execPath, args('--run Hang --seeds 1'), options({ PID_FILE }));
    onTestFinished(() => void command.kill());
    const stderr = text(command.stderr);
    const pid = () => readFileSync(PID_FILE, 'utf8');
    await expect.poll(pid).toMatch(/\d/);
    command.kill('SIGINT');
    await expect(once(command, 'exit')).resolves.toEqual([130, null]);
    await expect(stderr).resolves.toContain('Interrupted after 0 of 1 runs.');
    // In a container, nothing may reap the zombie.
    const state = () => spawnSync('ps', ['-o', 'stat=', '-p', pid()], { encoding: 'utf8' }).stdout.trim();
    await expect.poll(state).toMatch(/^(Z|$)/);
    expect(readdirSync(temporary)).toEqual([]);
  });
});
