// Which answers of a host are stored. www/e2e/hosting/hosting.spec.ts has the whole service worker.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { markPages, precacheEntries } from '../../../tools/scripts/build/service-worker.mjs';
import { BuildCache } from './build-cache.js';

const SCOPE = 'https://example.org/';
const SEARCH = '["<!doctype html> begins a page"]';

/** Builds a site with one lesson, and returns its page and its list of files. */
function build(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-offline-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'lesson.html'), `<!doctype html><title>Lesson</title><p>${text}</p>`);
  mkdirSync(join(folder, 'docs'));
  writeFileSync(join(folder, 'docs/search.json'), SEARCH);
  const mark = () => {
    markPages(folder);
    return readFileSync(join(folder, 'lesson.html'), 'utf8');
  };
  const page = mark();
  expect(mark()).toBe(page);
  return { page, files: precacheEntries(folder) };
}

/** Whether the worker of the new build stores this answer. */
function isStored(url: string, answer: string): Promise<boolean> {
  const empty = { match: async () => undefined, put: async () => {} };
  vi.stubGlobal('caches', { ...empty, open: async () => empty });
  vi.stubGlobal('fetch', async () => new Response(answer));
  onTestFinished(() => void vi.unstubAllGlobals());
  return new BuildCache('new', SCOPE, build('New.').files, []).store(SCOPE + url).then(
    () => true,
    () => false,
  );
}

test('a page is stored only if it has the text of this build, however the host has rewritten it', async () => {
  const { page } = build('New.');
  const rewritten = page.replaceAll('"', '').replace('Lesson', 'Lesson · My host');
  for (const answer of [page, rewritten]) expect(await isStored('lesson.html', answer)).toBe(true);
  for (const answer of [build('Old.').page, '<!doctype html><title>Lesson</title>', 'Not found'])
    expect(await isStored('lesson.html', answer)).toBe(false);
});

test('a page is not stored in place of another file, which may quote HTML', async () => {
  expect(await isStored('docs/search.json', SEARCH)).toBe(true);
  for (const answer of [build('New.').page, '\n<!-- Not found -->\n<HTML>'])
    expect(await isStored('docs/search.json', answer)).toBe(false);
});
