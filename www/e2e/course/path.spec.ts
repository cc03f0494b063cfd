// The path on a phone, by touch alone, and the moves of each kind on the stage.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { Attempt, type Challenge, checkedChallenge } from '../../../course/challenges/index.js';
import { isSameMove } from '../../../course/challenges/patterns.js';
import { barMoves, serversOf } from '../../../course/challenges/views/places.js';
import { moveText } from '../../../course/challenges/views/text.js';
import { readPuzzle, readPuzzles, readTask } from '../../../tools/scripts/site/challenge-files.mjs';
import { readPath } from '../../../tools/scripts/site/path.mjs';
import { challengeHash } from '../../app/challenges/address.js';
import { en } from '../../src/i18n/en/index.js';
import { faults } from '../support/axe.js';
import { useSite } from '../support/harness.js';
import { tap } from '../support/pointing.js';
import { barButton, choose, encircle, middleOf, PHONE, server } from '../support/stage-moves.js';

const site = useSite();

async function openPuzzle(id: string) {
  const visit = await site.visit(`challenges.html${challengeHash(id)}`, PHONE);
  await server(visit.page, 1).waitFor();
  return visit;
}

const played = (page: Page) => page.locator('.played-moves li').allTextContents();
const score = (page: Page, name: string) => page.locator(`[data-score="${name}"] dd`).textContent();

/** Makes the solution's moves through the menus of the servers, and the bar. */
async function solve(page: Page, challenge: Challenge): Promise<void> {
  const attempt = await Attempt.start(challenge);
  await page.locator('.task h2', { hasText: challenge.title.en }).waitFor();
  for (const [i, written] of challenge.solution.entries()) {
    const move = attempt.resolve(written) ?? written;
    const isInBar = Object.values(barMoves(attempt))
      .flat()
      .some((one) => isSameMove(one, move));
    const name = moveText({ move }, 'en', attempt.run, en);
    if (move.type === 'answer') {
      const option = page.locator('[data-do="answer"]').nth(move.option - 1);
      await expect.poll(async () => (await middleOf(option)).y).toBeLessThan(page.viewportSize()?.height ?? 0);
      await tap(option);
    } else if (isInBar) await tap(barButton(page, name));
    else await choose(server(page, serversOf(move)[0] ?? 1), name);
    attempt.play(move);
    await expect.poll(() => played(page), { message: `${challenge.id}: ${name}` }).toHaveLength(i + 1);
  }
  attempt.dispose();
  await page.locator('.win').waitFor();
  const offScreen = () =>
    page
      .locator('[data-server], .win .verdict-title')
      .evaluateAll((all) =>
        all
          .filter(
            (node) => node.getBoundingClientRect().top < 0 || node.getBoundingClientRect().bottom > innerHeight + 1,
          )
          .map((node) => node.getAttribute('data-server') ?? node.textContent),
      );
  await expect.poll(offScreen, { message: `${challenge.id}: the win` }).toEqual([]);
}

test('the whole path is played by touch, from the crash on the home page', async () => {
  const { page, problems } = await site.visit('', { ...PHONE, viewport: { width: 390, height: 664 } });
  const path = readPath();
  await tap(page.locator('.landing [data-server="1"]'));
  await tap(page.getByRole('link', { name: 'Start the course' }));
  for (const { kind, id } of path) {
    if (kind === 'lesson') {
      await page.waitForURL(new RegExp(`learn/${id}\\.html`));
      await page.locator('main > [layout="lesson"] [part~="node"]').first().waitFor();
      const next = page.locator('.controls > .next');
      while ((await next.textContent()) !== 'Try the task') await tap(next);
      await tap(next);
    }
    await solve(page, checkedChallenge(kind === 'lesson' ? readTask(id) : readPuzzle(id)));
    await tap(page.locator('[slot="next"]'));
  }
  await tap(page.getByRole('banner').getByRole('link', { name: /^(Learn|学习)$/ }));
  await expect
    .poll(() => page.locator('.landing:visible .progress').textContent())
    .toBe(`${path.length} of ${path.length} parts finished`);
  expect(problems).toEqual([]);
});

test.for([
  { width: 390, height: 664 },
  { width: 1366, height: 660 },
])(
  'every puzzle opens with its goal, its servers, a wait, Hint and Undo on a screen of $width px',
  async (viewport) => {
    const { page } = await site.visit('challenges.html', { ...PHONE, viewport });
    for (const { id, title } of readPuzzles()) {
      await page.goto(`${site.url}challenges.html${challengeHash(id)}`);
      await page.locator('.task h2', { hasText: title.en }).waitFor();
      await server(page, 1).waitFor();
      const hidden = () =>
        page
          .locator('.current-goal, [data-server], [data-move="wait"].primary, [data-do="hint"], [data-do="undo"]')
          .evaluateAll((all) => {
            const bar = all.at(-1)?.closest('.play-bar') as Element;
            const bottomFor = (node: Element) => (bar.contains(node) ? innerHeight : bar.getBoundingClientRect().top);
            return all
              .filter(
                (node) => node.getBoundingClientRect().top < 0 || node.getBoundingClientRect().bottom > bottomFor(node),
              )
              .map((node) => node.textContent);
          });
      await expect.poll(hidden, { message: id }).toEqual([]);
    }
  },
);

test('a tap on a server offers its moves, and a win has a score to pass on', { tags: 'quick' }, async () => {
  const { page, problems } = await openPuzzle('elect-s3');
  await tap(server(page, 1));
  await expect.poll(() => page.getByRole('menuitem').allInnerTexts()).toEqual(['No move here now. Try S2 or S3.']);
  await tap(server(page, 1));
  for (const id of [3, 2, 3]) {
    await choose(server(page, id), `Time out S${id}`);
    await tap(barButton(page, 'Let it play'));
  }
  await tap(page.getByRole('button', { name: 'Show that moment' }));
  await expect.poll(() => page.locator('.current-goal').innerText()).toMatch(/^The deciding moment: S2 grants S3/);
  await expect.poll(async () => [await score(page, 'own'), await score(page, 'best')]).toEqual(['3', '2']);
  await expect.poll(() => page.locator('[slot="next"]').getAttribute('href')).toBe(challengeHash('lose-a-write'));
  await expect.poll(() => faults(page)).toEqual([]);

  await tap(page.getByRole('button', { name: 'Challenge a friend' }));
  const link = page.locator('.copied input');
  await expect.poll(() => link.inputValue()).toBe(`${site.url}challenges.html#challenge=elect-s3&beat=3`);
  await page.goto(await link.inputValue());
  await expect.poll(() => page.locator('.to-beat').innerText()).toContain('in 3 moves');
  await expect.poll(async () => [await played(page), problems]).toEqual([[], []]);
});

test('taps on links stop the cluster with eight cuts, and seven is the best known score', async () => {
  const { page } = await openPuzzle('fewest-cuts');
  for (const [a, b] of ['13', '14', '15', '23', '24', '25', '35', '45']) {
    const from = await middleOf(server(page, Number(a)));
    const to = await middleOf(server(page, Number(b)));
    // No other link crosses the middle of a link.
    const stage = page.locator('.ring');
    const { x = 0, y = 0 } = (await stage.boundingBox()) ?? {};
    await tap(stage, { x: (from.x + to.x) / 2 - x, y: (from.y + to.y) / 2 - y });
    await tap(page.getByRole('menuitem', { name: `Cut S${a}–S${b}` }));
  }
  await tap(barButton(page, 'Let it play'));
  await expect.poll(async () => [await score(page, 'own'), await score(page, 'best')]).toEqual(['8', '7']);
  await tap(page.locator('.best-answer summary'));
  await expect.poll(() => page.locator('.best-answer').innerText()).toContain('if its log is less up to date');
});

test('Hint is beside Undo, and a hint is on the screen with the cluster', async () => {
  const viewport = { width: 360, height: 664 };
  const { page } = await site.visit(`challenges.html${challengeHash('lose-a-write')}`, { ...PHONE, viewport });
  await server(page, 1).waitFor();
  const hint = await middleOf(barButton(page, 'Hint'));
  const undo = await middleOf(barButton(page, 'Undo'));
  expect(undo.y).toBe(hint.y);
  expect(Math.abs(undo.x - hint.x)).toBeLessThan(70);
  for (const number of [1, 2]) {
    await tap(barButton(page, 'Hint'));
    const bar = async () => (await page.locator('.play-bar').boundingBox())?.y ?? 0;
    for (const part of [page.locator('.hint', { hasText: `Hint ${number} of 2.` }), server(page, 2)]) {
      await expect.poll(async () => (await middleOf(part)).y).toBeGreaterThan(0);
      await expect.poll(async () => (await bar()) - (await middleOf(part)).y).toBeGreaterThan(0);
    }
  }
  await expect.poll(() => barButton(page, 'Hint').getAttribute('aria-disabled')).toBe('true');
});

test('a tap on a message delivers it', async () => {
  const { page } = await openPuzzle('tie-the-vote');
  for (const id of [1, 2]) await choose(server(page, id), `Time out S${id}`);
  await tap(page.locator('[data-message]').last());
  await expect.poll(() => page.getByRole('menuitem').allInnerTexts()).toEqual(['Deliver RequestVote S2→S4']);
  await tap(page.getByRole('menuitem'));
  await tap(barButton(page, 'Let it play'));
  await choose(server(page, 2), 'Time out S2');
  await tap(barButton(page, 'Let it play'));
  await expect.poll(() => score(page, 'own')).toBe('4');
});

test('a loop makes a partition that is allowed, and no other', async () => {
  const { page, problems } = await openPuzzle('depose-the-leader');
  await encircle(server(page, 1));
  await expect.poll(() => page.locator('.notice').innerText()).toContain('does not allow that partition');
  await encircle(server(page, 3));
  await expect.poll(() => played(page)).toEqual([expect.stringContaining('Isolate S3')]);
  await tap(barButton(page, 'Wait 1 s'));
  await choose(server(page, 3), 'Heal all links');
  await tap(barButton(page, 'Wait 1 s'));
  await expect.poll(async () => [await score(page, 'own'), problems]).toEqual(['2', []]);
});

test('the first puzzle names the servers that have a move, and has no empty logs', async () => {
  const { page } = await openPuzzle('tie-the-vote');
  await page.getByText('Tap S1 or S2 to make a move.').waitFor();
  await expect.poll(() => page.locator('[data-view="logs"]').count()).toBe(0);
  await tap(server(page, 3));
  await expect.poll(() => page.getByRole('menuitem').allInnerTexts()).toEqual(['No move here now. Try S1 or S2.']);
});

test('in a narrow and low window, the first puzzle opens with all its servers in view', async () => {
  const viewport = { width: 810, height: 660 };
  const { page } = await site.visit(`challenges.html${challengeHash('tie-the-vote')}`, { viewport });
  const bottomOf = (id: number) => server(page, id).evaluate((node) => node.getBoundingClientRect().bottom);
  for (const id of [1, 2, 3, 4]) await expect.poll(() => bottomOf(id)).toBeLessThan(viewport.height);
});
