// The checks of `go-test` and its report, on the scripted servers of testing/hook.

import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { build, runGo } from './cli/build.mjs';
import { fieldsEnv } from './cli/fields.mjs';
import { hookOverlay } from './cli/hook.mjs';
import { findLab } from './cli/lab.mjs';
import { Report } from './cli/report.mjs';
import { RULES } from './cli/rules.mjs';
import { runSeed } from './cli/seed.mjs';
import { findGo, supportedGo } from './cli/toolchain.mjs';
import { drawingEnv, traceOf } from './cli/trace.mjs';
import { TESTER_2026, writeFiles } from './testing/tester.js';

const READABLE = ['dummy', 'no dummy', 'dummy at first', 'indexed', 'nested', 'first index'];
const UNREADABLE = ['map', 'hidden offset', 'two dummies', 'counted from 0'];
const FROM_MESSAGES = ['two-leaders', 'unelected-leader', 'two-votes', 'repeated-refusal'];

/** Each server registers and handles its RPCs in a process of its own, which a restart kills. */
const PROCESSES = {
  ...TESTER_2026,
  'main/raft1d.go': 'package main\nimport ("os"; "6.5840/raft1")\nfunc main() { raft.Programs[os.Args[1]]() }',
  'raft1/launch.go': `package raft
    import ("fmt"; "6.5840/tester1")
    var Programs = map[string]func(){}
    var kills = map[int]func() error{}
    func init() {
      launch = func(id int, register func()) {
        if kill := kills[id]; kill != nil { kill() }
        ready := make(chan bool)
        Programs[fmt.Sprint(id)] = func() { register(); close(ready); select {} }
        kills[id] = tester.Start(fmt.Sprint(id))
        <-ready
      }
    }`,
};

type Files = Record<string, string>;

const root = realpathSync(mkdtempSync(join(tmpdir(), 'go-hook-')));
afterAll(() => rmSync(root, { recursive: true }));

function edit(file: string, from: string, to: string) {
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(from, to));
}

function makeLab(labrpc = 'lab/labrpc', raft = 'raft', files: Files = {}) {
  const folder = mkdtempSync(join(root, 'lab-'));
  cpSync(new URL('testing/hook/labrpc', import.meta.url), join(folder, 'src/labrpc'), { recursive: true });
  cpSync(new URL('testing/hook/raft', import.meta.url), join(folder, 'src', raft), { recursive: true });
  edit(join(folder, 'src', raft, 'raft.go'), 'lab/labrpc', labrpc);
  const module = /^(\w.*)\/labrpc/.exec(labrpc)?.[1];
  if (module) writeFileSync(join(folder, 'src/go.mod'), `module ${module}\n\ngo 1.15\n`);
  writeFiles(join(folder, 'src'), files);
  return { folder, lab: findLab(folder) };
}

async function compile(layout: string, labrpc?: string, raft?: string, files?: Files) {
  const { folder, lab } = makeLab(labrpc, raft, files);
  expect(lab.layout).toBe(layout);
  const { binary } = await build(findGo(), lab, folder);
  return (script: string, style = 'dummy', env = {}) =>
    runSeed({
      binary,
      test: 'TestScript',
      seed: 1,
      folder,
      env: { LAYOUT: layout, SCRIPT: script, STYLE: style, ...env },
    });
}

type Play = Awaited<ReturnType<typeof compile>>;

const kindsOf = (run: { traceFile: string }) => traceOf(run).findings.map(({ kind }) => kind);

async function expectNoAlarm(play: Play, style: string) {
  const run = await play('correct', style);
  expect(run.outcome, style).toBe('passed');
  expect(traceOf(run), style).toMatchObject({ findings: [], reading: { log: READABLE.includes(style) } });
  expect(traceOf(run).reading?.off.length === 0, style).toBe(READABLE.includes(style));
}

const newReport = () =>
  new Report({
    lab: { layout: '2021', raft: 'raft' },
    go: { version: 'go' },
    tests: ['TestScript'],
    seeds: { first: 1, count: 2 },
    repeat: (name, seed) => `again ${name} ${seed}`,
    port: 5000,
  });

test('every rule names a lesson that exists', () => {
  for (const { lesson } of Object.values(RULES))
    expect(existsSync(new URL(`../content/lessons/${lesson}.yaml`, import.meta.url)), lesson).toBe(true);
});

test.each(['Call', 'MakeService', 'DeleteServer', 'Enable', 'dispatch'])('a labrpc without %s is refused', (name) => {
  const { lab } = makeLab();
  edit(join(lab.labrpc, 'labrpc.go'), ` ${name}(`, ' renamed(');
  expect(() => hookOverlay(lab)).toThrow(`${name} was not found. Restore labrpc`);
});

test('failures that differ in numbers are one kind, and a lab without RPCs is called unfinished', () => {
  const report = newReport();
  const run = { test: 'TestScript', outcome: 'failed', stacks: '', traceFile: join(root, 'missing') } as const;
  expect(report.add({ ...run, seed: 1, message: 'no leader in term 1' })).toHaveLength(1);
  expect(report.add({ ...run, seed: 2, message: 'no leader in term 22' })).toEqual([]);
  expect(report.toJSON()).toMatchObject({ unfinished: true, failedRuns: 2, findings: [{ seed: 1, runs: 2 }] });
  expect(report.text()).toContain('the lab looks unfinished');
});

test.each([
  ['', 'needs pairs'],
  ['log=a&term=b', 'needs pairs'],
  ['LastLogIndex=prevLogIndex', 'does not know "LastLogIndex"'],
  ['log=a,Log=b', 'names log twice'],
])('--fields "%s" is refused', (list, message) => {
  expect(() => fieldsEnv(list)).toThrow(message);
});

describe.skipIf(!supportedGo())('the hook', () => {
  let play: Play;
  beforeAll(async () => {
    play = await compile('2021');
  });

  test('passes go vet', async () => {
    const { folder, lab } = makeLab();
    const overlay = hookOverlay(lab);
    expect(await runGo(findGo(), ['vet', '.', '../labrpc'], { lab, folder, overlay })).toBeUndefined();
  });

  test.each([...READABLE, ...UNREADABLE])('raises no alarm on a correct run with the log style "%s"', (style) =>
    expectNoAlarm(play, style),
  );

  test.each(Object.keys(RULES))('finds %s, and nothing else', async (kind) => {
    for (const style of FROM_MESSAGES.includes(kind) ? ['dummy', ...UNREADABLE] : READABLE)
      expect(kindsOf(await play(kind, style)), style).toEqual([kind]);
  });

  test.each<[string, string, string, Files]>([
    ['2018', 'labrpc', 'raft', {}],
    ['2018', '../labrpc', 'raft', {}],
    ['2021', '6.824/labrpc', 'raft', {}],
    ['2025', '6.5840/labrpc', 'raft1', { 'tester1/tester.go': 'package tester' }],
    ['2026', '6.5840/labrpc', 'raft1', PROCESSES],
  ])('raises no false alarm in the layout of %s, importing %s', { tags: 'full' }, async (...layout) => {
    const playThere = await compile(...layout);
    for (const style of [...READABLE, ...UNREADABLE]) await expectNoAlarm(playThere, style);
    expect(traceOf(await playThere('committed-entry-removed')).findings).toMatchObject([{ function: 'set' }]);
  });

  test.each([
    ['retracted', 'agrees with the lab'],
    ['unlocked', 'mutex was not held'],
  ])('turns the log checks off when in doubt: %s', async (script, reason) => {
    const report = newReport();
    expect(report.add(await play(script))).toEqual([]);
    expect(report.text()).toMatch(new RegExp(`Not checked: log and commit index, because .*${reason}`));
  });

  test('points from a failure to the rule that was broken before it', async () => {
    const [cause, failure] = newReport().add({ ...(await play('two-votes')), outcome: 'failed', message: 'lost' });
    expect(cause?.after).toBeUndefined();
    expect(failure?.after).toBe('S0 granted its vote in term 2 to S1, and then to S2.');
  });

  const reportOf = async (...args: Parameters<Play>) => {
    const report = newReport();
    report.add(await play(...args));
    return report.text();
  };

  test('names a field that it did not find, and reads the one that the user names', async () => {
    const withFields = (list?: string) =>
      reportOf('committed-entry-removed', 'dummy', { RENAMED: '1', ...fieldsEnv(list) });
    const text = await withFields();
    expect(text).toContain(
      'log and commit index, because AppendRenamed has no integer argument named like PrevLogIndex',
    );
    expect(text).toContain('give it with --fields prevLogIndex=NAME.');
    expect(text).not.toContain('too few');
    expect(await withFields('prevLogIndex=LastLogIndex')).toMatch(
      /^Broken rule: S1 removed entry 4.*All checks were on/s,
    );
    expect(await withFields('prevLogIndex=Entries')).toContain(
      'Entries of --fields, because RenamedArgs has no field of that name whose type suits prevLogIndex.',
    );
  });

  test.each([
    ['no mutex', 'dummy', 'no field of Raft is a sync.Mutex or sync.RWMutex'],
    ['correct', 'map', 'no field of Raft is a slice of entries'],
    ['integer vote', 'dummy', 'IntegerReply.VoteGranted has the type int, and only a bool can be read'],
  ])('says what it cannot read where no name would help: %s', async (script, style, reason) => {
    const text = await reportOf(script, style);
    expect(text).toContain(`because ${reason}.`);
    expect(text).not.toContain('--fields');
  });

  test('gives a finding at a restart no line', async () => {
    expect(await reportOf('term-not-persisted')).toMatch(/, S1 in Make$/m);
  });

  test('names the follower that acknowledged an entry without storing it', async () => {
    const message = expect.stringContaining('S2 had acknowledged entry 5 while its log ended at 4, in AppendEntries');
    for (const style of READABLE)
      expect(traceOf(await play('success without storing', style)).findings, style).toMatchObject([
        { kind: 'commit-without-majority', server: 0, other: 2, message },
      ]);
    expect(await reportOf('commit-without-majority')).not.toContain('acknowledged');
  });

  test('says where it noticed a change, and that a lab has other mutexes', async () => {
    expect(await reportOf('commit without the mutex', 'own names')).toContain('--fields log=NAME');
    const text = await reportOf(
      'commit without the mutex',
      'own names',
      fieldsEnv('log=journal,snapshotIndex=cut,mutex=mu'),
    );
    expect(text).toMatch(/went back from 4 to 3.\n.*S1, noticed in set /);
    expect(text).toContain('only puppet.mu is watched. Another function may have made the change.');
    expect(await reportOf('commit-decreased')).not.toContain('mutexes');
  });

  test.each(['first', 'second'])('of two leaders, names the one without a majority: the %s', async (which) => {
    expect(traceOf(await play(`late vote, ${which} leader`)).findings).toMatchObject([
      {
        kind: 'two-leaders',
        server: 1,
        other: 2,
        place: 'election',
        message:
          'S1 acted as leader of term 3 with only 1 of 3 votes of that term (its own). During that election, it also received votes of earlier terms: from S0 for term 2. S2 acted as leader of term 3 too.',
      },
    ]);
  });

  test('stops a run that makes no progress', async () => {
    const run = await play('endless refusals');
    expect(run.outcome).toBe('stopped');
    expect(newReport().add(run)).toMatchObject([{ kind: 'repeated-refusal', server: 0, other: 1 }]);
  });

  test('finds the same when it writes every event, and when the last line is cut', async () => {
    const run = await play('conflicting-commit', 'no dummy');
    const plain = traceOf(run);
    const detailed = await play('conflicting-commit', 'no dummy', drawingEnv(run));
    expect(readFileSync(detailed.traceFile, 'utf8')).toContain('{"entries":[{"command":"105","term":2}],"from":5}');
    const trace = readFileSync(detailed.traceFile, 'utf8');
    expect(trace).toMatch(
      /"fields":\[\["Term","2"\],\["PrevLogIdx","\d+"\],\["LeaderCommit","\d+"\],\["len\(Entries\)"/,
    );
    expect(trace).toContain('"fields":[["Term","1"],["Success","true"]]');
    appendFileSync(detailed.traceFile, '{"type":"fin');
    expect(traceOf(detailed)).toEqual(plain);
  });

  test('a broken rule fails a run whose test passes, and a note does not', async () => {
    const report = newReport();
    report.add(await play('commit-decreased'));
    expect(report.passed).toBe(true);
    report.add(await play('accepted-entry-removed'));
    expect(report.passed).toBe(false);
    const text = report.text();
    expect(text).toMatch(
      /^Broken rule: S1 removed entry 5,.*\n.*seed 1, at [\d.]+ s, S1, noticed in set \(raft.go:\d+\)\n.*Caller: keep/,
    );
    expect(text).toContain('http://localhost:5000/site/learn/only-truncate-on-conflict.html');
    expect(text).toContain('lastIncludedIndex (snapshotIndex)');
    expect(text).toContain('In 1 run, the test passed although a rule was broken.');
  });
});
