// What the pages of 3c1017a stored opens in today's pages. src/release.test.ts checks what needs no browser.

import { expect, test } from 'vitest';
import { fixture } from '../src/testing/examples.js';
import { chooseFile, openBuild, shownCode } from './build-page.js';
import { useSite } from './harness.js';

const site = useSite();
const pages = JSON.parse(fixture('3c1017a', 'pages.json'));
const storage: Record<string, string> = JSON.parse(fixture('3c1017a', 'local-storage.json'));

async function visitWithStorage(path: string) {
  const visit = await site.visit(path);
  await visit.page.evaluate((items) => void Object.assign(localStorage, items), storage);
  await visit.page.reload();
  return visit;
}

test('the Build page has the stored code, its versions and the passed stage', { tags: 'quick' }, async () => {
  const { page, problems } = await visitWithStorage('build.html');
  await expect.poll(() => shownCode(page)).toBe(storage['raft-playground:build-code']);
  await expect.poll(() => page.locator('[data-passed]').count()).toBe(1);
  await page.click('#versions summary');
  await expect.poll(() => page.locator('.version').count()).toBe(3);
  await page.locator('.version').first().click();
  await expect.poll(() => shownCode(page)).toContain('// 第一版');
  expect(problems).toEqual([]);
});

test('a solved puzzle stays solved', async () => {
  const { page, problems } = await visitWithStorage('challenges.html');
  await expect.poll(() => page.getAttribute('[data-challenge="lose-a-write"]', 'data-result')).toBe('solved');
  expect(problems).toEqual([]);
});

test('a link to code shows the code and its stage', async () => {
  const { page, problems } = await site.visit(pages.link);
  await page.locator('.preview').waitFor();
  await expect.poll(() => shownCode(page)).toBe(pages.storage['raft-playground:build-code']);
  await expect.poll(() => page.innerText('h1')).toMatch(/^2\. /);
  expect(problems).toEqual([]);
});

test('a failure file shows its code, and fails in the same test', async () => {
  const { source, trial } = JSON.parse(pages.failure);
  const { page, problems } = await openBuild(site);
  await chooseFile(page, 'failure.json', pages.failure);
  await page.click('#replay');
  await expect.poll(() => page.getAttribute('.tests li[data-status="failed"]', 'data-test')).toBe(trial.test);
  await expect.poll(() => shownCode(page)).toBe(source);
  expect(problems).toEqual([]);
});
