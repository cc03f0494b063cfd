// The page of `raft-playground go-test --open`, from the installed tarball. It needs no Go.

import { cp, writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { lessonAddress } from '../../course/go-test/cli/report.mjs';
import { STALE_APPEND, traceOf } from '../testing/go-traces.js';
import { visit } from './support/browser.js';
import { Project } from './support/project.js';

const SCRIPT = `#!/usr/bin/env node
import { draw, open } from '../raft-playground/course/go-test/cli/draw.mjs';
import { RULES } from '../raft-playground/course/go-test/cli/rules.mjs';
const run = { test: 'TestAgree', seed: 7, traceFile: 'trace.jsonl' };
const place = { server: 1, function: 'AppendEntries', sourceFile: 'raft.go', line: 77 };
const finding = { kind: 'entry-removed', message: 'S1 removed <img>.', ...place, ...RULES['committed-entry-removed'] };
if (!process.argv[2]) await draw({ run, finding, file: 'run.json' });
console.log(await open('run.json', { port: '0' }));
`;

async function openPage(storedRun?: URL, viewport = { width: 1366, height: 660 }) {
  const project = await Project.with([]);
  await writeFile(project.at('trace.jsonl'), traceOf(STALE_APPEND));
  await writeFile(project.at('node_modules/.bin/draw.mjs'), SCRIPT, { mode: 0o755 });
  if (storedRun) await cp(storedRun, project.at('run.json'));
  return visit(await project.serve('draw.mjs', storedRun ? 'stored' : ''), { viewport });
}

test('the page opens at the finding, and shows only what was observed', { tags: 'quick' }, async () => {
  const { page, problems } = await openPage();
  await page.getByText('Rule: Delete entries only where they conflict').waitFor();
  await page.getByText('S1 in AppendEntries (raft.go:77)').waitFor();
  await page.locator('[data-slot="why"]').getByText('S1 deletes entries 14 to 200').waitFor();
  await page.getByText('S1 removed <img>.').filter({ visible: true }).first().waitFor();
  await page
    .locator('raft-playground[highlight="#14"]')
    .getByText('<img>14')
    .filter({ visible: true })
    .first()
    .waitFor();
  await expect.poll(() => page.locator('img').count()).toBe(0);

  await page.getByRole('tab', { name: 'Inspect' }).click();
  await page.getByRole('heading', { name: 'S1 · Follower' }).waitFor();
  await expect
    .poll(() => page.locator('h4:visible, [data-kept] dt:visible').allTextContents())
    .toEqual(['currentTerm', 'votedFor', 'last log entry', 'commitIndex']);
  expect(problems).toEqual([]);
});

test("the page has the last messages with the lab's fields, and its lesson opens", { tags: 'full' }, async () => {
  const { page, problems } = await openPage(undefined, { width: 390, height: 664 });
  await page.locator('raft-playground[highlight="#14"] [part~="node"]').first().waitFor();
  await expect.poll(() => page.locator('.playground.full .workspace').evaluate((main) => main.scrollTop)).toBe(0);
  await page.getByRole('link', { name: 'The last message of S1' }).click();
  await page.locator('.sequence-view').getByText('AppendEntries(Term=1, PrevIdx=13)').waitFor({ state: 'attached' });

  const lesson = await page.getByRole('link', { name: 'Lesson' }).evaluate((link: HTMLAnchorElement) => link.href);
  expect(lesson).toBe(lessonAddress('only-truncate-on-conflict', Number(new URL(page.url()).port)));
  await page.goto(lesson);
  await page.getByRole('heading', { name: 'Log truncation' }).waitFor();
  await page.locator('[part~="node"]').first().waitFor();
  expect(problems).toEqual([]);
});

test('a run of 0.1.4 opens, with its server selected', { tags: 'full' }, async () => {
  const { page, problems } = await openPage(new URL('../fixtures/d11af528/go-test-run.json', import.meta.url));
  await page.locator('[data-slot="why"]').getByText('a violation').waitFor();
  await page.getByRole('tab', { name: 'Inspect' }).click();
  await page.getByRole('heading', { name: 'S1 · Follower' }).waitFor();
  expect(problems).toEqual([]);
});
