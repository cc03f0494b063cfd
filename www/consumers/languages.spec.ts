// `raft-playground new`, and nodes in Rust and Go: built by the real compilers, and graded by the installed package.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { replay } from '../../course/grader/replay.js';
import { at } from '../../tools/scripts/build/paths.mjs';
import { isNewerRust } from '../../tools/scripts/build/prerequisites.mjs';
import { ask } from '../../tools/scripts/build/run.mjs';
import { ensureWasmTarget } from '../../tools/scripts/build/wasm-target.mjs';
import { readFailureFile } from '../app/grader/read-failure-file.js';
import { Project } from './support/project.js';

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
});

const sh = (folder: string, line: string, env = {}) =>
  spawnSync('sh', ['-c', line], { cwd: project.at(folder), encoding: 'utf8', env: { ...process.env, ...env } });
const command = (line: string) => sh('.', `node_modules/.bin/raft-playground ${line}`);

/** The commands that `new` prints. */
function newProject(folder: string, language: string) {
  const { status, stdout } = command(`new ${folder} --language ${language}`);
  expect(status).toBe(0);
  return stdout.split('\n').flatMap((line) => (line.startsWith('  ') ? line.trim() : []));
}

test('new writes a project in JavaScript, and never into a folder with files', { tags: 'quick' }, () => {
  const [grade = ''] = newProject('a/js', 'js');
  expect(readdirSync(project.at('a/js')).sort()).toEqual(['.gitignore', 'README.md', 'my-raft.js']);
  expect(sh('a/js', grade)).toMatchObject({ status: 1, stdout: expect.stringContaining('Stage 1 failed at test 1') });

  mkdirSync(project.at('taken'));
  writeFileSync(project.at('taken/mine'), '');
  mkdirSync(project.at('ignoring'));
  writeFileSync(project.at('ignoring/.gitignore'), 'mine');
  for (const [line, status, words] of [
    ['new taken --language go', 1, 'taken is not empty'],
    ['new ignoring --language go', 1, 'it has .gitignore'],
    ['new taken/mine --language go', 1, 'is a file'],
    ['new other --language constructor', 2, 'needs --language rust, go or js'],
    ['grade node.rs --stage 1', 2, 'must be compiled'],
  ] as const)
    expect(command(line)).toMatchObject({ status, stderr: expect.stringContaining(words) });
  expect(readdirSync(project.at('taken'))).toEqual(['mine']);
  expect(readFileSync(project.at('ignoring/.gitignore'), 'utf8')).toBe('mine');
});

test.for([
  ['Rust', '.git/HEAD', 'Cargo.toml'],
  ['javascript', '.DS_Store', 'my-raft.js'],
  ['Golang', 'Thumbs.db', 'node.go'],
] as const)('new --language %s writes beside %s', ([language, hidden, written]) => {
  const mine = project.at('hidden', language, hidden);
  mkdirSync(dirname(mine), { recursive: true });
  writeFileSync(mine, 'mine');
  newProject(`hidden/${language}`, language);
  expect(readdirSync(project.at('hidden', language))).toContain(written);
  expect(readFileSync(mine, 'utf8')).toBe('mine');
});

/** The stage, the text to replace, its replacement, the code of the failure, a text in its line, and its message. */
type Bug = [stage: number, find: string, replacement: string, code: string, line: string | null, says?: RegExp];

interface Language {
  name: string;
  node: string;
  tags: string[];
  lint: string;
  bugs: Bug[];
}

describe.each<Language>([
  {
    name: 'rust',
    node: 'src/node.rs',
    tags: [],
    // The findings of a newer Rust are no errors.
    lint: isNewerRust(ask('rustc', ['--version']) ?? '')
      ? 'cargo clippy --quiet -- --cap-lints warn'
      : 'cargo fmt --check && cargo clippy --quiet -- -D warnings',
    bugs: [
      [1, '2 * count >', '2 * count >=', 'noMajority', null],
      [
        1,
        'self.reset_election_timer();\n        let request',
        'while self.ctx.now() >= 0.0 {}\n        let request',
        'endlessLoop',
        null,
      ],
      [2, '.next_index - 1', '.next_index - 2', 'panic', '.next_index - 2'],
      [2, ' && is_up_to_date', '', 'electionRestriction', 'RequestVoteReply {'],
      [3, 'Some(from);\n            self.persist();', 'Some(from);', 'voteUnsaved', 'RequestVoteReply {'],
      [4, 'index > self.commit_index {', 'index > self.snapshot.index {', 'restoreBack', 'self.ctx.restore('],
    ],
  },
  {
    name: 'go',
    node: 'node.go',
    tags: ['nightly'],
    lint: 'test -z "$(gofmt -l .)" && go vet && GOOS=wasip1 GOARCH=wasm go vet',
    bugs: [
      [1, '2*count >', '2*count >=', 'noMajority', null],
      [1, 'r.votes = map', 'for r.Role == Candidate {\n}\nr.votes = map', 'endlessLoop', null],
      [
        1,
        'r.ctx.Send(peer, RequestVote',
        'go r.ctx.Send(peer, RequestVote',
        'start-election',
        null,
        /goroutine \(node\.go:\d+\)/,
      ],
      [1, 'r.votes = map', '<-make(chan int)\nr.votes = map', 'panic', '<-make', /waits for a lock, a channel/],
      [2, 'index <= r.lastIndex() && r.termAt', 'r.termAt', 'panic', 'return r.Log[index-'],
      [2, 'canVote && isUpToDate', 'canVote && (isUpToDate || true)', 'electionRestriction', 'RequestVoteReply{'],
      [3, 'r.VotedFor = from\n\t\tr.persist()', 'r.VotedFor = from', 'voteUnsaved', 'RequestVoteReply{'],
      [4, 'LastIncludedIndex > r.CommitIndex', 'LastIncludedIndex > r.Snapshot.Index', 'restoreBack', 'r.ctx.Restore('],
    ],
  },
])('in $name', ({ name, node, tags, lint, bugs }) => {
  test('the starter says what to write, the solution passes, and each bug has its reason', { tags }, async () => {
    const [build = '', grade = ''] = newProject(name, name);
    if (name === 'rust') await ensureWasmTarget();
    const compile = (source: string) => {
      writeFileSync(project.at(name, node), source);
      const { status, stderr } = sh(name, build);
      expect(status, stderr).toBe(0);
    };
    const reportOf = (stage: number, trials: number) =>
      JSON.parse(sh(name, `${grade.replace('--stage 1', `--stage ${stage}`)} --trials ${trials} --json`).stdout);

    compile(readFileSync(project.at(name, node), 'utf8'));
    expect(sh(name, grade)).toMatchObject({ status: 1, stdout: expect.stringContaining('without any timer') });

    const solution = readFileSync(at('course/content/solutions', name, basename(node)), 'utf8');
    compile(solution);
    expect(sh(name, lint)).toMatchObject({ status: 0 });
    for (const stage of [1, 2, 3, 4])
      expect(reportOf(stage, stage === 4 ? 50 : 5)).toMatchObject({ passed: true, notes: [] });

    for (const [stage, find, replacement, code, line, says] of bugs) {
      expect(solution).toContain(find);
      const source = solution.replace(find, replacement);
      compile(source);
      const { failure, failureFile } = reportOf(stage, 0);
      expect(failure).toMatchObject({ code, ...(line ? { sourceFile: node } : { line: null }) });
      if (line) expect(source.split('\n')[failure.line - 1]).toContain(line);
      if (says) expect(`${failure.text.en} ${failure.hint.en}`).toMatch(says);
      if (code === 'noMajority') expect(failure.nearby).toMatchObject({ sourceFile: node });
      const file = readFailureFile(readFileSync(project.at(name, failureFile), 'utf8'));
      expect(replay(file.source, file.trial).hash).toBe(failure.hash);
    }
  });
});
