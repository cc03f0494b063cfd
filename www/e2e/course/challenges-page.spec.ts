// challenges.html: the list, progress, an author's file and the exercises. challenge.spec.ts plays challenges.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { checkedChallenge, decodeMoves, encodeMoves } from '../../../course/challenges/index.js';
import { at } from '../../../tools/scripts/build/paths.mjs';
import { readPuzzles, readTask } from '../../../tools/scripts/site/challenge-files.mjs';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { POLICY } from '../../../tools/scripts/site/policy.mjs';
import { challengeHash } from '../../app/challenges/address.js';
import { plainText } from '../../src/scenario/lessons/lesson.js';
import { faults } from '../support/axe.js';
import { useSite } from '../support/harness.js';
import { chooseLanguage } from '../support/site-bar.js';
import { startStaticHost } from '../support/static-host.js';

const site = useSite();

const PHONE = { viewport: { width: 390, height: 844 } };
const puzzles = readPuzzles();
/** Its solution ends with a plain wait. */
const puzzle = checkedChallenge(puzzles.find(({ id }) => id === 'lose-a-write'));
const withMoves = (moves = puzzle.solution) => `challenges.html${challengeHash(puzzle.id, encodeMoves(moves))}`;

const resultOf = (page: Page, id: string) => page.getAttribute(`[data-challenge="${id}"]`, 'data-result');
const pageWidth = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth);

test('a solved puzzle is marked in the list, and its moves are in the address', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit(withMoves(puzzle.solution.slice(0, -1)), { reducedMotion: 'reduce' });
  await page.evaluate(() => localStorage.setItem('raft-playground:finished-lessons', '["figure-8"]'));
  await page.getByRole('button', { name: 'Let it play', exact: true }).click();
  await page.locator('[slot="next"]').waitFor();
  const moves = new URLSearchParams(new URL(page.url()).hash.slice(1)).get('moves') ?? '';
  expect(decodeMoves(moves)).toHaveLength(puzzle.solution.length);

  await page.getByRole('link', { name: 'All challenges' }).click();
  await expect.poll(() => resultOf(page, puzzle.id)).toBe('solved');
  await page.locator(`[data-challenge="${puzzle.id}"]:focus`).waitFor();
  await page.reload();
  await expect.poll(() => page.innerText('.puzzles .progress')).toBe(`1 of ${puzzles.length} puzzles solved`);
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('raft-playground:finished-lessons')))
    .toBe('["figure-8"]');
  expect(problems).toEqual([]);
});

test('the moves of a link are not counted as progress', async () => {
  const { page } = await site.visit(withMoves(), { reducedMotion: 'reduce' });
  await page.locator('[slot="next"]').waitFor();
  await page.getByRole('link', { name: 'All challenges' }).click();
  await expect.poll(() => resultOf(page, puzzle.id)).toBeNull();
});

test('the list has every puzzle in both languages, fits a phone, and ignores damaged progress', async () => {
  const { page, problems } = await site.visit('challenges.html', PHONE);
  await page.evaluate(() => localStorage.setItem('raft-playground:solved-challenges', '{"a'));
  await page.reload();
  for (const language of ['zh', 'en'] as const) {
    await chooseLanguage(page, language);
    await expect
      .poll(() => page.locator('.puzzles li b').allInnerTexts())
      .toEqual(puzzles.map(({ title }) => title[language]));
    await expect.poll(() => pageWidth(page)).toBe(390);
  }
  await expect.poll(() => faults(page)).toEqual([]);
  await page.click('.site-bar summary');
  await expect.poll(() => page.locator('.site-bar details').getByRole('link', { name: 'Docs' }).isVisible()).toBe(true);
  await page.setViewportSize({ width: 1366, height: 660 });
  await page.locator('.site-bar nav > [data-t="docs"]').waitFor();
  expect(problems).toEqual([]);
});

test('a lesson shows its task, opens it, and links to its puzzles', async () => {
  const task = checkedChallenge(readTask('election-restriction'));
  const { page, problems } = await site.visit(`${learnPath('election-restriction', 'en')}#step=takeaway`);
  await expect.poll(() => page.textContent('.task p')).toBe(plainText(task.brief.en));
  await expect.poll(() => page.locator('.ending .puzzles a').allTextContents()).toContain(puzzle.title.en);
  await page.evaluate(() => localStorage.setItem('raft-playground:finished-lessons', '["election-restriction"]'));
  await page.click('.try-it');
  await page.locator('raft-playground[challenge]').getByText(task.title.en).waitFor();
  await expect
    .poll(() => page.getByRole('link', { name: 'Skip', exact: true }).getAttribute('href'))
    .toBe(challengeHash('elect-s3'));
  await page.locator('.play .lessons a').click();
  await page.waitForURL(/learn\/election-restriction\.html$/);
  expect(problems).toEqual([]);
});

test('a puzzle with a secret rule does not name its lessons before it is solved', async () => {
  const secret = checkedChallenge(puzzles.find(({ secret, lessons }) => secret && lessons?.length));
  const { page } = await site.visit(`challenges.html${challengeHash(secret.id)}`, { reducedMotion: 'reduce' });
  await page.locator('.play .level').waitFor();
  await expect.poll(() => page.locator('.play .lessons').count()).toBe(0);
  await page.goto(`${site.url}challenges.html${challengeHash(secret.id, encodeMoves(secret.solution))}`);
  await page.locator('.play .lessons').waitFor();
});

test("an author's file opens and survives a reload, and a broken one names its line", async () => {
  const { page } = await site.visit('challenges.html');
  const open = (text: string) =>
    page.setInputFiles('.own input', { name: 'mine.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text) });
  const file = readFileSync(at('course/content/challenges', `${puzzle.id}.yaml`), 'utf8');
  await open('#'.repeat(100_001));
  await page.getByText('mine.yaml is larger than 100 kB').waitFor();

  await open(file.replace(/^title: .*$/m, 'title: My <b>own</b> & more'));
  await page.getByText('My <b>own</b> & more').waitFor();
  await page.reload();
  await page.getByText('My <b>own</b> & more').waitFor();

  await page.getByRole('link', { name: 'All challenges' }).click();
  await open(file.replace(/^level: .*$/m, 'level: tricky'));
  const line = file.split('\n').findIndex((text) => text.startsWith('level:')) + 1;
  await page
    .getByText(new RegExp(`line ${line}\\b`, 'i'))
    .first()
    .waitFor();
});

test('an exercise is marked after the answer, explains each vote, and opens its history', async () => {
  const { page, problems } = await site.visit('challenges.html#exercises=1', PHONE);
  const question = (server: string) =>
    page.getByRole('group', { name: `Can ${server} win the next election?` }).first();
  await question('S1').waitFor();
  await expect.poll(() => page.innerText('main')).not.toMatch(/votes (yes|no)|The answer is|Open the history/);

  // S1 has [1 3 3 3 4], S2 [1 3 3 3 4 4], S3 [1], and S4 and S5 [1 5 5 5].
  for (const server of ['S1', 'S2']) await question(server).getByRole('button', { name: 'Yes' }).click();
  await question('S1').getByRole('button', { name: 'No' }).click({ force: true });
  await expect.poll(() => question('S1').innerText()).toContain('The answer is No. S1 can get 2 votes and needs 3');
  // Firefox 153 crashes when WebDriver reads these items with `allInnerTexts`.
  await expect
    .poll(async () => (await question('S1').innerText()).split('\n'))
    .toContain('S2 refuses: same last term, but the candidate’s log is shorter');
  await expect.poll(() => question('S2').getAttribute('data-mark')).toBe('right');
  await page.reload();
  await expect.poll(() => page.innerText('.score')).toBe('2 of 10 answered, 1 right');
  await expect.poll(() => pageWidth(page)).toBe(390);
  await expect.poll(() => faults(page)).toEqual([]);

  await page.getByRole('button', { name: 'Open the history' }).click();
  await page.waitForFunction(() => document.querySelector('raft-playground')?.cluster);
  const lengths = await page.evaluate(async () => {
    const figure = document.querySelector('raft-playground');
    await figure?.goTo(figure.moments.length);
    return figure?.cluster?.frame().servers.map((server) => server.lastIndex);
  });
  expect(lengths).toEqual([5, 6, 1, 4, 4]);

  await page.getByRole('link', { name: 'Next set' }).first().click();
  await page.getByRole('heading', { name: 'Raft exercises, set 2' }).waitFor();
  await expect.poll(() => page.innerText('.score')).toBe('0 of 10 answered, 0 right');
  await page.goto(`${site.url}challenges.html#exercises=3&v=2`);
  await page.getByRole('link', { name: 'Next set' }).first().click();
  await page.getByRole('heading', { name: 'Raft exercises, set 4 (v2)' }).waitFor();
  await page.goto(`${site.url}challenges.html#exercises=3&v=3`);
  await expect.poll(() => page.getByRole('alert').innerText()).toContain('must be 1 or 2');
  await page.goto(`${site.url}challenges.html#exercises=two`);
  await expect.poll(() => page.getByRole('alert').innerText()).toContain('This address names no set');
  expect(problems).toEqual([]);
});

test('a set prints as one blank page and one page of answers', { tags: 'chromium' }, async () => {
  const { page } = await site.visit('challenges.html#exercises=2');
  await page.getByRole('button', { name: 'Yes' }).first().click();
  for (const language of ['zh', 'en']) {
    await chooseLanguage(page, language);
    await page.getByRole('heading', { name: language === 'zh' ? '第 2 套' : 'set 2' }).waitFor();
    for (const format of ['A4', 'Letter']) {
      const pdf = await page.pdf({ format });
      expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
    }
  }
  await page.emulateMedia({ media: 'print' });
  await expect.poll(() => page.innerText('.sheet')).not.toMatch(/Right\.|The answer is/);
  await expect.poll(async () => (await page.innerText('.key')).match(/The answer is/g)).toHaveLength(10);
});

test('challenges and exercises work offline after one visit', { tags: 'chromium' }, async () => {
  const host = await startStaticHost({ 'Content-Security-Policy': POLICY });
  const options = { serviceWorkers: 'allow', reducedMotion: 'reduce' } as const;
  const { page, problems } = await site.visit(`${host.url}challenges.html`, options);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, { timeout: 0 });
  host.isUp = false;
  await page.reload();
  await page.getByRole('link', { name: 'Get a set of exercises' }).click();
  await page.locator('.sheet').waitFor();
  await page.goto(host.url + withMoves());
  await page.locator('[slot="next"]').waitFor();
  expect(problems).toEqual([]);
});

test('a challenge says that it is loading until its engine has arrived', async () => {
  const { page } = await site.visit('icon.svg', { alone: true });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto(`${site.url}challenges.html#challenge=lose-a-write`);
  const note = page.locator('raft-playground').getByText('Loading…');
  await note.waitFor();
  release();
  await page.getByRole('button', { name: 'Undo' }).waitFor();
  await expect.poll(() => note.isVisible()).toBe(false);
});

test('a server that has not voted is not said to have no vote', async () => {
  const { page } = await site.visit('challenges.html#challenge=task-joint-consensus');
  const label = () => page.locator('[part~="node"][data-server="4"]').getAttribute('aria-label');
  await expect.poll(label).toContain('not voted');
});
