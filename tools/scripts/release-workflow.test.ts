// The steps of the release workflow, run with stand-ins for `gh` and `node`.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { at, root } from './build/paths.mjs';

const { on, jobs } = parse(readFileSync(at('.github/workflows/release.yml'), 'utf8'));

/** Runs a job's last step as GitHub does. `script` stands in for `program`, whose calls are returned. */
function runLastStep(job: string, program: string, script: string) {
  const folder = mkdtempSync(join(tmpdir(), 'release-workflow-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const log = join(folder, 'calls');
  writeFileSync(join(folder, program), `#!/bin/sh\necho "$*" >> "$CALLS"\n${script}\n`, { mode: 0o755 });
  const env = { PATH: folder + delimiter + process.env.PATH, CALLS: log, TAG: 'v1.2.3' };
  // Without --norc, ~/.bashrc may put the real program first in PATH.
  const args = ['--norc', '-e', '-c', jobs[job].steps.at(-1).run];
  const { status, stdout, stderr } = spawnSync('bash', args, { cwd: root, env });
  return { status, output: `${stdout}${stderr}`, calls: readFileSync(log, 'utf8').trim().split('\n') };
}

test('a tag starts the workflow, and publishing waits for every other job', () => {
  expect(on).toEqual({ push: { tags: ['v*'] } });
  expect([...jobs.publish.needs, 'publish']).toEqual(Object.keys(jobs));
  expect(jobs.test.steps.at(-1)).toEqual({ run: 'npm run test:full' });
});

test.for([
  ['1.2.3', 0],
  ['1.2.4', 1],
] as const)('the tag v1.2.3 with the version %s in package.json gives the exit code %i', ([version, status]) => {
  expect(runLastStep('version', 'node', `echo ${version}`).status).toBe(status);
});

test('the full tier also runs every night', () => {
  const nightly = parse(readFileSync(at('.github/workflows/nightly.yml'), 'utf8'));
  expect(nightly.on.schedule).toHaveLength(1);
  expect(nightly.jobs.full.steps).toEqual(jobs.test.steps);
});

describe('publishing', () => {
  test.for([
    { state: 'no release', isDraft: '', fails: '', status: 0, commands: 'list create upload edit' },
    { state: 'a draft', isDraft: 'true', fails: '', status: 0, commands: 'list upload edit' },
    { state: 'a published release', isDraft: 'false', fails: '', status: 0, commands: 'list download' },
    { state: 'a release without files', isDraft: 'false', fails: 'download', status: 1, commands: 'list download' },
    { state: 'a failed upload', isDraft: '', fails: 'upload', status: 1, commands: 'list create upload' },
    { state: 'a failed lookup', isDraft: '', fails: 'list', status: 1, commands: 'list' },
  ])('with $state runs $commands', ({ state: _, isDraft, fails, ...expected }) => {
    const gh = `case "$2" in "${fails}") exit 1;; list) echo ${isDraft};; esac`;
    const { status, calls } = runLastStep('publish', 'gh', gh);
    expect({ status, commands: calls.map((call) => call.split(' ')[1]).join(' ') }).toEqual(expected);
  });

  test('creates a draft, and makes it public last', () => {
    const { calls } = runLastStep('publish', 'gh', 'exit 0');
    expect(calls[1]).toContain('release create v1.2.3 --draft ');
    expect(calls.at(-1)).toBe('release edit v1.2.3 --draft=false');
  });
});
