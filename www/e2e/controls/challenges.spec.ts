// The controls of a challenge keep their places and their meanings, from the first move to the verdict.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { Attempt, type Challenge, checkedChallenge, encodeMoves } from '../../../course/challenges/index.js';
import { moveText } from '../../../course/challenges/views/text.js';
import { readPuzzle, readTask } from '../../../tools/scripts/site/challenge-files.mjs';
import { challengeHash } from '../../app/challenges/address.js';
import { en } from '../../src/i18n/en/index.js';
import { watchControls } from '../support/control-probe.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { doubleClick } from '../support/pointing.js';
import { barButton, middleOf, server } from '../support/stage-moves.js';

const site = useSite();

const LAPTOP = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;
const PHONE = { ...LAPTOP, viewport: { width: 390, height: 664 } } as const;
/** Messages come and go, and each move adds a mark to the timeline and a row to the moves so far. */
const LISTS = '[data-message], [data-group="message"], .story-track, .so-far, .log-cell, [data-op]';
/** The verdict replaces the moves, so these may lie where a long list ended. They only show the run again. */
const REPLAYS = '[data-do="show-event"], [data-do="replay"]';
/** In one column, these follow the lists that grow. */
const BELOW_LISTS = '.event-log, .challenge-tools';

const challengeOf = (id: string): Challenge =>
  checkedChallenge(id.startsWith('task-') ? readTask(id.slice('task-'.length)) : readPuzzle(id));
const moveButton = (page: Page, name: string) =>
  page.locator('[data-move]').and(page.getByRole('button', { name, exact: true }));
const played = (page: Page) => page.locator('.played-moves .number + span').allTextContents();

async function open(id: string, options: VisitOptions = LAPTOP, moves?: string): Promise<Page> {
  const { page } = await site.visit(`challenges.html${challengeHash(id, moves)}`, options);
  await server(page, 1).waitFor();
  return page;
}

/** Plays the solution with the buttons, and returns what the probe has found. */
async function faultsOfSolving(id: string, options: VisitOptions = LAPTOP): Promise<string[]> {
  const challenge = challengeOf(id);
  const page = await open(id, options);
  const ignored = [LISTS, REPLAYS];
  if (options === PHONE) ignored.push(BELOW_LISTS);
  // On a phone, a question opens between the cluster and the moves.
  if (options === PHONE && challenge.solution.some(({ type }) => type === 'answer')) ignored.push('.move-group');
  // The ring makes room for the voter table.
  if (challenge.solution.some(({ type }) => type === 'changeMembership')) ignored.push('.ring');
  const probe = await watchControls(page, { ignore: ignored.join() });
  const attempt = await Attempt.start(challenge);
  for (const written of challenge.solution) {
    const move = attempt.resolve(written) ?? written;
    if (move.type === 'answer')
      await page
        .locator('[data-do="answer"]')
        .nth(move.option - 1)
        .click();
    else await moveButton(page, moveText({ move }, 'en', attempt.run, en)).click();
    attempt.play(move);
  }
  attempt.dispose();
  await page.locator('.win').waitFor();
  return probe.faults();
}

test('no control moves while a write is lost', { tags: 'quick' }, async () => {
  await expect(faultsOfSolving('lose-a-write')).resolves.toEqual([]);
});

test.for([
  ['Heal as a later move', 'depose-the-leader'],
  ['a change of the voters', 'split-the-cluster'],
  ['moves on messages', 'tie-the-vote'],
  ['a limit', 'stall-with-two-cuts'],
  ['a client that retries', 'apply-twice'],
  ['a question', 'task-election-restriction'],
  ['a secret rule', 'which-rule'],
  ['another design than Raft', 'task-async-primary'],
] as const)('no control moves in a challenge with %s', async ([, id]) => {
  await expect(faultsOfSolving(id)).resolves.toEqual([]);
});

test.for(['lose-a-write', 'depose-the-leader', 'task-election-restriction'])(
  'no control of %s moves on a phone',
  async (id) => {
    await expect(faultsOfSolving(id, PHONE)).resolves.toEqual([]);
  },
);

test.for([LAPTOP, PHONE])(
  'at $viewport.width px, a double click makes one move, and a disabled button none',
  async (options) => {
    const page = await open('lose-a-write', options);
    // On a phone, the goals are then in view below the moves. The browser must not scroll to hold them still.
    await moveButton(page, 'Cut S1–S2').evaluate((button) => button.scrollIntoView({ block: 'center' }));
    await doubleClick(moveButton(page, 'Cut S1–S2'));
    await moveButton(page, 'Cut S1–S2').press('Enter');
    await moveButton(page, 'Crash S3').click();
    await expect.poll(() => played(page)).toEqual(['Cut S1–S2', 'Crash S3']);
  },
);

test('later moves keep their order after Undo, and Start over removes them', async () => {
  const page = await open('lose-a-write');
  const later = () => page.locator('[data-group="more"] button').allTextContents();
  for (const name of ['Crash S3', 'Cut S1–S2']) await moveButton(page, name).click();
  await barButton(page, 'Undo').click();
  await expect.poll(() => played(page)).toEqual(['Crash S3']);
  await expect.poll(later).toEqual(['Restart S3', 'Reconnect S1–S2']);
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(later).toEqual([]);
});

test.for([LAPTOP, PHONE])(
  'a win stays at its result, also after another click, at $viewport.width px',
  async (options) => {
    const { id, solution } = challengeOf('lose-a-write');
    const page = await open(id, options, encodeMoves(solution.slice(0, -1)));
    const { x, y } = await middleOf(barButton(page, 'Let it play'));
    await page.mouse.click(x, y);
    await page.locator('.win').waitFor();
    await page.mouse.click(x, y);
    await expect.poll(() => played(page)).toHaveLength(solution.length);
    await expect.poll(() => page.locator('.current-goal').innerText()).toBe('The goal is met');
    await page.getByRole('button', { name: 'Show that moment' }).click();
    await expect.poll(() => page.locator('.current-goal').innerText()).toMatch(/^The deciding moment/);
  },
);

test('with any number of moves, a phone shows the cluster and the bar together', async () => {
  const many = Array.from({ length: 30 }, (_, i) => i + 1);
  const allow = [
    { type: 'clientWrite', client: 'c', key: 'x', value: many.map(String), server: 'auto' },
    { type: 'wait', ms: many },
  ];
  const own = { ...readPuzzle('lose-a-write'), id: 'own' };
  const page = await open(JSON.stringify({ ...own, allow: [...challengeOf('lose-a-write').allow, ...allow] }), PHONE);
  await moveButton(page, 'Client c writes x = 30').waitFor();
  const bar = await page.locator('.play-bar').boundingBox();
  expect((bar?.y ?? 0) + (bar?.height ?? 0)).toBeLessThanOrEqual(PHONE.viewport.height);
  for (const id of [1, 2, 3])
    await expect.poll(async () => (await middleOf(server(page, id))).y).toBeLessThan(bar?.y ?? 0);
});

test('on a phone, the room for an outcome leaves the ring’s last line above the bar', async () => {
  const page = await open('lose-a-write', PHONE);
  const legend = page.locator('[data-view="ring"]').getByText('Legend', { exact: true });
  const barTop = async () => (await page.locator('.play-bar').boundingBox())?.y ?? 0;
  await expect.poll(async () => (await middleOf(legend)).y < (await barTop())).toBe(true);
});

test('on a phone, the outcome of a move appears above the ring, and a single goal has no bar', async () => {
  const page = await open('elect-s3', PHONE);
  await moveButton(page, 'Time out S3').click();
  await barButton(page, 'Let it play').click();
  await page.locator('.last-outcome', { hasText: 'S2 refuses' }).waitFor();
  await expect.poll(() => page.locator('.goal-track progress').count()).toBe(0);
  await page.locator('.played-moves button').first().click();
  await expect.poll(() => page.locator('.last-outcome').textContent()).toBe('');
});
