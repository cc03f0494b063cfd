// What `compile`, `record` and `picture` say about texts that can be misread, from the installed tarball.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { Project } from './support/project.js';

const COMMANDS = ['compile', 'record', 'picture'];

let project: Project;
beforeAll(async () => {
  project = await Project.with([]);
});

function run(command: string, text: string) {
  writeFileSync(project.at('a.raft'), text);
  const program = project.at('node_modules/raft-playground/bin/raft-playground.mjs');
  return spawnSync(process.execPath, [program, command, 'a.raft'], { cwd: project.folder, encoding: 'utf8' });
}

test('a range of names is several servers', { tags: 'quick' }, () => {
  const { status, stdout, stderr } = run('compile', 'servers S1-S3\nwait for leader\nwrite x = 1');
  expect([status, JSON.parse(stdout).cluster.servers, stderr]).toEqual([0, 3, '']);
});

test.for(COMMANDS)('%s refuses an ambiguous line, and shows the corrected one', (command) => {
  const { status, stderr } = run(command, 'servers 3\nappend order #12');
  expect(status).toBe(1);
  expect(stderr).toMatch(/a\.raft:2: .*write: append "order #12"/);
});

test('a range of timeouts may have a space before its unit', () => {
  const { stdout, stderr } = run('compile', 'timeouts 150–300 ms\nwait for leader');
  expect([JSON.parse(stdout).cluster.options.electionTimeoutMs, stderr]).toEqual([[150, 300], '']);
});

test('terms in boxes get no warning', () => {
  const { stdout } = run('compile', 'logs 1 1 2 | 1 1 | 1\ntimeout S1');
  const boxes = run('compile', 'log S1: [1][1][2]\nlog S2: [1][1]\nlog S3: [1]\ntimeout S1');
  expect(boxes).toMatchObject({ status: 0, stdout, stderr: '' });
});

test.for([
  ['log S1: 112\nlog S2: 11\nlog S3: 1', 1, 'separate the terms: log S1: 1 1 2'],
  ['logs 11 | 11 | 11', 1, '"11" could be one term or several'],
  ['# elect S1\n# crash S1', 0, 'warning: every line is a comment'],
  ['// S1: 5 6 7\n// S2: 5 8', 1, 'every line is a comment'],
] as const)('%j ends with %i, and says how it was read', ([text, status, message]) => {
  expect(run('compile', text)).toMatchObject({ status, stderr: expect.stringContaining(message) });
});

test.for(COMMANDS)('%s prints a warning that only a run can find, and succeeds', (command) => {
  expect(run(command, 'elect S1\ntimeout S1')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('a.raft:2: warning: this timeout does nothing'),
  });
});
