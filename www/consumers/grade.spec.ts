// The command `grade` and the entry point `raft-playground/build`, as a learner and a course use them.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { replay } from '../../course/grader/replay.js';
import { assemble, moduleNode } from '../../course/grader/testing/modules.js';
import { at } from '../../tools/scripts/build/paths.mjs';
import { blocksOf } from '../../tools/scripts/docs/source.mjs';
import { readFailureFile } from '../app/grader/read-failure-file.js';
import { Project } from './support/project.js';

const solution = (stage: number) => readFileSync(at(`course/content/solutions/stage-${stage}.js`), 'utf8');
const example = (language: string, text: string) =>
  blocksOf('docs/course/build.md').find((block) => block.language === language && block.code.includes(text))?.code ??
  '';
/** The solution of stage 1, with a statement at the start of `onMessage`. */
const withStatement = (statement: string) => solution(1).replace('onMessage(from, message) {', `$&\n${statement}`);

let project: Project;
let folder: string;
beforeAll(async () => {
  project = await Project.with([]);
});
beforeEach(() => {
  folder = mkdtempSync(project.at('learner-'));
  cpSync(project.at('node_modules/raft-playground/build/starter.js'), join(folder, 'my-raft.js'));
});

const write = (file: string, content: string | Uint8Array) => writeFileSync(join(folder, file), content);
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const node = (args: string[], input: string | Uint8Array = '') =>
  spawnSync(process.execPath, args, { cwd: folder, input, encoding: 'utf8' });
const command = (line: string, input: string | Uint8Array = '') =>
  node([project.at('node_modules/.bin/raft-playground'), ...line.split(' ')], input);

test('the starter fails with advice, and the worked solution passes', { tags: 'quick' }, () => {
  const failed = command('grade my-raft.js --stage 1');
  expect(failed).toMatchObject({ status: 1, stderr: '' });
  expect(failed.stdout).toMatch(/^Stage 1 failed at test 1 of .*^my-raft\.js.*setTimer.*Wrote raft-failures/ms);

  write('my-raft.js', solution(4));
  const passed = command('grade my-raft.js --stage 4 --trials 10');
  expect(passed).toMatchObject({ status: 0, stderr: '' });
  expect(passed.stdout).toMatch(/^Stage 4 passed: \d+ tests, and no failure in 10 trials\.\n$/);
  expect(readdirSync(join(folder, 'raft-failures'))).toEqual(['my-raft-stage1-1.json']);
});

test.for([
  [
    'an exception',
    "console.log('got', message.type); message.no.such;",
    /threw an exception.*step \d+, S\d: got Request/s,
  ],
  ['a syntax error', 'const = 1;', /could not be loaded/],
  ['an endless loop', 'while (true) {}', /loop/],
  ['a real timer', 'setTimeout(() => {}, 1);', /setTimer/],
] as const)('%s fails with its file and line', ([, statement, words]) => {
  const source = withStatement(statement);
  const line = source.split('\n').indexOf(statement) + 1;
  write('my-raft.js', source.replaceAll('\n', '\r\n'));
  const { status, stdout } = command('grade my-raft.js --stage 1');
  expect(status).toBe(1);
  expect(stdout).toContain(`\nmy-raft.js:${line}: `);
  expect(stdout).toContain(`\n  ${line} | ${statement}\n`);
  expect(stdout).toMatch(words);
});

test.for([
  ['small arrays', 'while (true) kept.push(new Array(100000).fill(0));'],
  ['large arrays, for which V8 aborts the process', 'while (true) kept.push(new Array(1e7).fill(0));'],
  ['typed arrays, which are outside the heap', 'while (true) kept.push(new Uint8Array(1e7).fill(1));'],
  ['huge strings', "while (true) kept.push('x'.repeat(1e8).toUpperCase());"],
])('code that fills the memory with %s fails', ([, statement]) => {
  write('my-raft.js', `export default class Raft { constructor() { const kept = []; ${statement} } }`);
  const { status, stdout, stderr } = command('grade my-raft.js --stage 1');
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  expect(stdout).toMatch(/^Stage 1 failed at test 1 of .*\n\nmy-raft\.js: Your code ran out of memory\./);
  expect(existsSync(join(folder, 'raft-failures'))).toBe(false);
});

test.runIf(process.platform === 'linux')('the solution passes with 1.5 GB of address space', () => {
  write('my-raft.js', solution(4));
  const line = 'ulimit -v 1500000 && ../node_modules/.bin/raft-playground grade my-raft.js --stage 4 --trials 10';
  expect(spawnSync('sh', ['-c', line], { cwd: folder, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});

test('code that exits in a random trial fails with the seed of that trial', () => {
  write('my-raft.js', withStatement('if (this.ctx.peers.length === 3 && message.term > 9) process.exit(0);'));
  const { status, stdout } = command('grade my-raft.js --stage 1 --seed 7 --json');
  const { tests, failure, failureFile } = JSON.parse(stdout);
  expect({ status, failureFile }).toEqual({ status: 1, failureFile: null });
  expect(failure).toMatchObject({ code: 'processExit', line: null });
  expect(tests.filter(({ status }: { status: string }) => status !== 'passed')).toEqual([
    { id: 'random', status: 'failed' },
  ]);
  const options = `--seed ${failure.trial.seed} --trials 1`;
  expect(command(`grade my-raft.js --stage 1 ${options}`).stdout).toContain(`add ${options}.`);
});

test('what the code writes to the streams of the process comes before the report', () => {
  write('my-raft.js', `process.stdout.write('甲'); process.stderr.write('乙');\n${read('my-raft.js')}`);
  const { stdout, stderr } = command('grade my-raft.js --stage 1');
  expect(stdout).toMatch(/^甲+Stage 1 failed/);
  expect(stderr).toMatch(/^乙+$/);
});

test('with a debugger, the code runs in the thread that it is attached to', () => {
  write(
    'my-raft.js',
    "throw new Error('main thread: ' + process.getBuiltinModule('node:worker_threads').isMainThread); export default class {}",
  );
  const args = [project.at('node_modules/.bin/raft-playground'), 'grade', 'my-raft.js', '--stage', '1'];
  expect(node(['--inspect=127.0.0.1:0', ...args]).stdout).toContain('main thread: true');
  expect(node(args).stdout).toContain('main thread: false');
});

test('a module is known by its bytes, on the standard input too', () => {
  write('node.wasm', moduleNode());
  write('node.bin', moduleNode());
  const failureOf = (file: string) =>
    JSON.parse(command(`grade ${file} --stage 1 --json`, moduleNode()).stdout).failure;
  const failure = failureOf('node.wasm');
  expect(failure.code).toBe('start-election');
  expect(['-', 'node.bin'].map(failureOf)).toEqual([failure, failure]);
});

test('a module that fills its memory without end fails as an endless loop', () => {
  const module = assemble(`(module (memory (export "memory") 16) (func (export "raft_call_v1") (param i32)
    (loop $again (memory.fill (i32.const 0) (i32.const 0) (i32.const 1000000)) (br $again))))`);
  const { status, stdout } = command('grade - --stage 1 --json', module);
  const { failure, failureFile } = JSON.parse(stdout);
  expect({ status, code: failure.code }).toEqual({ status: 1, code: 'endlessLoop' });
  const file = readFailureFile(read(failureFile));
  expect(replay(file.source, file.trial).hash).toBe(failure.hash);
});

test('a note is printed and passes, and --strict makes it the failure', () => {
  write('my-raft.js', solution(1).replace(' || this.votedFor === from', ''));
  const noted = command('grade my-raft.js --stage 1 --trials 2');
  expect(noted).toMatchObject({ status: 0, stderr: '' });
  expect(noted.stdout).toMatch(/^Stage 1 passed.*^1 note: .*^my-raft\.js:\d+: note: S1 voted for S2, but refused/ms);
  expect(existsSync(join(folder, 'raft-failures'))).toBe(false);

  const strict = command('grade my-raft.js --stage 1 --strict --json');
  const { failure, notes, failureFile } = JSON.parse(strict.stdout);
  expect({ status: strict.status, notes }).toEqual({ status: 1, notes: [failure] });
  const file = readFailureFile(read(failureFile));
  expect(replay(file.source, file.trial).hash).toBe(failure.hash);
});

test('tests that could not finish are printed, and pass', () => {
  write('my-raft.js', solution(4).replace('onCompact(index, data) {', "$& if (this.role === 'leader') return;"));
  const { status, stdout } = command('grade my-raft.js --stage 4 --trials 1');
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Stage 4 passed: .* 6 of the tests could not finish\.\n/);
  expect(stdout).toMatch(/^6 tests could not finish.*needs a snapshot.*^ {2}incomplete: A leader sends its snapshot/ms);
});

test('a failure in a helper shows its callers', () => {
  const source = withStatement('const helper = () => null.x;\nhelper();');
  write('my-raft.js', source);
  const caller = source.split('\n').indexOf('helper();') + 1;
  expect(command('grade my-raft.js --stage 1').stdout).toContain(`null.x;\nCalled from:\n  ${caller} | helper();\n`);
});

test('a random trial is repeated from its seed, and its file replays to the same hash', () => {
  // No scripted test reaches such a term on 4 servers.
  const source = withStatement("console.log('x'); if (this.ctx.peers.length === 3 && message.term > 9) throw 1;");
  write('my-raft.js', source);
  const report = JSON.parse(command('grade my-raft.js --stage 1 --seed 7 --json').stdout);
  expect(report).toMatchObject({ file: 'my-raft.js', stage: 1, seed: 7, passed: false });
  expect(report.tests.at(-1)).toEqual({ id: 'random', status: 'failed' });

  const file = readFailureFile(read(report.failureFile));
  expect(file).toMatchObject({ source, hash: report.failure.hash });
  expect(replay(file.source, file.trial).hash).toBe(file.hash);

  const options = `--seed ${file.trial.seed} --trials 1`;
  const { stdout } = command(`grade my-raft.js --stage 1 ${options}`);
  expect(stdout).toMatch(/^On 4 servers, with \d+ actions?.*:\n +\d+ ms {2}\w/m);
  expect(stdout).toContain(`add ${options}.`);
  expect(stdout).toContain(`Wrote ${report.failureFile}.`);
});

test('no file is overwritten, and the failure is reported even if none can be written', () => {
  write('raft-failures', 'mine');
  const blocked = command('grade my-raft.js --stage 1 --json');
  expect(blocked.status).toBe(1);
  expect(blocked.stderr).toContain('the failure file was not written');
  expect(JSON.parse(blocked.stdout)).toMatchObject({ passed: false, failureFile: null });
  expect(read('raft-failures')).toBe('mine');

  const source = read('my-raft.js');
  folder = mkdtempSync(project.at('learner-'));
  mkdirSync(join(folder, 'raft-failures/stdin-stage1-2.json'), { recursive: true });
  write('raft-failures/stdin-stage1-1.json', 'mine');
  const written = [source, `${source}\n`, source].map((input) => command('grade - --stage 1', input).stdout);
  expect(written.map((text) => /stdin-stage1-(\d)/.exec(text)?.[1])).toEqual(['3', '4', '3']);
  expect(read('raft-failures/stdin-stage1-1.json')).toBe('mine');
});

test.for([[[]], [['--allow-child-process']]])('grade gives a verdict under Node’s permissions %j', ([allowed = []]) => {
  const permission = ['--permission', '--experimental-permission'].find((flag) =>
    process.allowedNodeEnvironmentFlags.has(flag),
  );
  const start = [`${permission}`, '--allow-fs-read=*', ...allowed, project.at('node_modules/.bin/raft-playground')];
  const grade = () => node([...start, 'grade', 'my-raft.js', '--stage', '1', '--trials', '3']);
  expect(grade()).toMatchObject({ status: 1, stdout: expect.stringMatching(/^Stage 1 failed at test 1/) });
  write('my-raft.js', solution(1));
  expect(grade()).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Stage 1 passed/) });
});

test.for([
  ['grade --stage 1', 'grade needs a file'],
  ['grade my-raft.js', 'grade needs --stage'],
  ['grade my-raft.js --stage 5', '--stage must be an integer from 1 to 4, not "5"'],
  ['grade my-raft.js --stage 1 --trials 1e3', '--trials must be an integer'],
  ['grade my-raft.js --stage 1 --seed 4294967296', '--seed must be an integer'],
  ['grade my-raft.js --stage 1 --out x', 'grade has no option --out'],
  ['grade missing.js --stage 1 --json', 'cannot read missing.js: there is no such file'],
  ['grade . --stage 1', 'cannot read .: it is a folder'],
  ['grade binary.js --stage 1', 'cannot read binary.js: the file is not UTF-8 or UTF-16 text'],
  ['grade my-raft.ts --stage 1', 'my-raft.ts is TypeScript'],
  ['grade failure.json --stage 1', 'failure.json is not JavaScript'],
  ['compile my-raft.js --json', 'compile has no option --json'],
])('%s is wrong use', ([line = '', message]) => {
  write('binary.js', Buffer.from('\x7fELF\x02\x01\x01\0'));
  const { status, stdout, stderr } = command(line);
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toContain(`raft-playground: ${message}`);
  expect(existsSync(join(folder, 'raft-failures'))).toBe(false);
});

test('the test file of the manual passes the solution and fails the starter', () => {
  write('raft.test.js', example('js', 'node:test'));
  expect(node(['--test', 'raft.test.js'])).toMatchObject({ status: 1, stdout: expect.stringContaining('election') });
  write('my-raft.js', solution(2));
  expect(node(['--test', 'raft.test.js']).status).toBe(0);
});

test('wrong arguments of the entry point throw a TypeError', () => {
  const code = `
    import { grade, record, testsOf } from 'raft-playground/build';
    const calls = [() => grade('', { stage: 0 }), () => grade(class {}, { stage: 1 }), () => record('', {}), () => testsOf(5)];
    for (const call of calls) try { call(); } catch (error) { console.log(error.name, error.message.split(' ')[0]); }`;
  const { stdout } = node(['--input-type=module', '--eval', code]);
  expect(stdout).toBe('TypeError stage\nTypeError source\nTypeError trial.test\nTypeError stage\n');
});

test.for(['5.9.3', '7.0.2'])('TypeScript %s checks nodes in JSDoc and in TypeScript', async (version) => {
  const typed = await Project.with([`typescript@${version}`], 'learner');
  folder = typed.folder;
  cpSync(at('course/content/solutions'), folder, { recursive: true });
  cpSync(typed.at('node_modules/raft-playground/build/starter.js'), typed.at('starter.js'));
  write('my-raft.ts', example('ts', 'RaftServer'));
  await expect(typed.tool('tsc')).resolves.toBe('');
  // The compiled node loads and sets its timer, so it gets further than the starter.
  const { tests } = JSON.parse(command('grade out/my-raft.js --stage 1 --json').stdout);
  expect(tests[0].status).toBe('passed');
});
