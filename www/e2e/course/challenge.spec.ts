// `<raft-playground challenge>`: the player of challenges, in a page of somebody else's.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { encodeMoves, type Move } from '../../../course/challenges/index.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import type { PlaygroundEvents } from '../../src/store/runs/run-monitor.js';
import { faults } from '../support/axe.js';
import { selectedText } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { tap } from '../support/pointing.js';

const site = useSite();

const OWN = `version: 1
id: own
title: <img src=x> and *more*
brief: Elect S2 with \`<b>one</b>\` timeout.
start:
  scenario:
    cluster:
      servers: 3
      seed: 1
      rules: { preVote: false, checkQuorum: false, voteStickiness: false }
      options: { electionTimeoutMs: [600000, 600001] }
without: electionRestriction
secret: true
allow: [timeout]
goal:
  - { reach: { type: role, server: 2, role: leader }, en: S2 is leader. }
  - { limit: 1, en: Use one timeout. }
deadEnds:
  - { when: { type: role, server: 3, role: leader }, en: S3 has won instead. }
hints: [Start with S2.]
solution: [{ type: timeout, server: 2 }, wait]
explanation: A majority voted for S2.
`;
const SOLUTION: Move[] = [{ type: 'timeout', server: 2 }, { type: 'wait' }];

type Change = PlaygroundEvents['challengechange'];

async function open(
  attributes: string,
  { hash = '', file = OWN, ...options }: VisitOptions & { hash?: string; file?: string } = {},
) {
  const { page, problems } = await site.visit('about:blank', { viewport: { width: 1366, height: 660 }, ...options });
  const body = `<!doctype html><html lang="en" style="color-scheme: light dark; background: Canvas"><meta charset="utf-8"><title>Class</title>
    <meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
    <script type="module" src="raft-playground.js"></script>
    <main><h1>Class</h1><raft-playground ${attributes}></raft-playground></main>`;
  await page.route('**/class.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.route('**/own.yaml', (route) => route.fulfill({ body: file }));
  await page.addInitScript(() =>
    document.addEventListener('challengechange', (event) =>
      Object.assign(globalThis, { change: (event as CustomEvent).detail }),
    ),
  );
  await page.goto(`${site.url}class.html${hash}`);
  await page.locator('.task h2, .fatal-card').waitFor();
  return { page, problems, element: page.locator('raft-playground') };
}

const change = (page: Page) => page.evaluate(() => (globalThis as unknown as { change: Change }).change);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first();
const parts = (page: Page) => page.locator('.goal li').evaluateAll((all) => all.map((one) => one.dataset.state));
const verdict = (page: Page) => page.locator('[data-verdict]').first().innerText();
const offered = (page: Page) => page.locator('[data-move]:not([data-move="wait"])').allInnerTexts();
const clock = (page: Page) => page.locator('.clock').innerText();

async function click(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

async function pressWithKeyboard(target: Locator): Promise<void> {
  const { keyboard } = target.page();
  for (let tabs = 0; tabs < 80; tabs++) {
    if (await target.evaluate((node) => node.matches(':focus'))) return keyboard.press('Enter');
    // In Firefox, Tab leaves the page after its last control.
    const isBehind = await target.evaluate((node) => {
      const focused = (node.getRootNode() as ShadowRoot).activeElement;
      return focused !== null && (node.compareDocumentPosition(focused) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
    });
    await keyboard.press(isBehind ? 'Shift+Tab' : 'Tab');
  }
  throw new Error(`Tab never reaches ${target}`);
}

test('a write is lost by clicks, and the same moves fail with the rule on', { tags: 'quick' }, async () => {
  const { page, problems } = await open('challenge="lose-a-write"');
  await click(page, 'Cut S1–S3', 'Client a writes x = 1', 'Let it play');
  await expect.poll(() => parts(page)).toEqual(['met', 'current', 'open']);
  await expect.poll(() => faults(page)).toEqual([]);
  // No click waits for the animation of the one before.
  await click(page, 'Crash S1', 'Time out S3', 'Let it play', 'Let it play', 'Client b reads x', 'Let it play');
  await expect.poll(() => verdict(page)).toMatch(/Solved[\s\S]*election restriction/);
  await expect
    .poll(() => change(page))
    .toMatchObject({ id: 'lose-a-write', solved: true, helped: false, replayed: false });

  await click(page, 'Show that moment');
  await page.locator('.event-log summary').click();
  await expect.poll(() => page.locator('.happened li').first().innerText()).toContain('S2 grants S3 its vote');
  await click(page, 'Replay my moves with the rule on');
  await expect.poll(() => verdict(page)).toMatch(/do not meet the goal[\s\S]*S2 refuses S3 its vote/);
  await expect.poll(() => page.locator('.run-status').innerText()).toBe('On: Election restriction');
  await click(page, 'Back to the run without the rule');
  await expect.poll(async () => [await parts(page), problems]).toEqual([['met', 'met', 'met'], []]);
});

test('two leaders are elected by keyboard, and a wrong answer can be corrected', async () => {
  const { page, problems } = await open('challenge="two-leaders"');
  await expect.poll(() => page.locator('.goal').innerText()).not.toContain('no violation');
  for (const name of ['Isolate S1', 'Time out S2', 'Let it play', 'Their logs are the same']) {
    await pressWithKeyboard(button(page, name));
    await expect.poll(() => page.locator('.main :focus').count(), { message: name }).toBe(1);
  }
  await expect.poll(() => page.locator('.feedback').innerText()).toMatch(/^Not quite\. \S/);
  await expect.poll(() => faults(page)).toEqual([]);
  await pressWithKeyboard(button(page, 'Their terms differ'));
  await expect.poll(() => page.locator('[data-slot="live"]').innerText()).toContain('Solved');
  await expect.poll(async () => [await faults(page), problems]).toEqual([[], []]);
});

test('on a phone, in Chinese, a tap on a server opens its moves, and S3 is elected', async () => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
  const { page, problems } = await open('challenge="elect-s3" lang="zh"', phone);
  await tap(page.locator('[data-server="2"]'));
  await expect.poll(() => page.getByRole('menuitem').allInnerTexts()).toEqual(['触发 S2 的选举超时']);
  await expect.poll(() => faults(page)).toEqual([]);
  await tap(page.getByRole('menuitem'));
  for (const name of ['继续运行', '触发 S3 的选举超时', '继续运行']) await tap(button(page, name));
  await expect.poll(() => verdict(page)).toContain('挑战成功');
  const box = await page.locator('.verdict-title').boundingBox();
  expect(box && box.y >= 0 && box.y + box.height <= 845).toBe(true);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expect.poll(async () => [await faults(page), problems]).toEqual([[], []]);
});

test('a dead end and a limit are reported, and undo and Start over lead out of them', async () => {
  const { page } = await open('challenge="own.yaml"');
  await click(page, 'Time out S3', 'Let it play');
  await expect
    .poll(async () => [await verdict(page), await offered(page)])
    .toEqual([expect.stringContaining('S3 has won instead.'), []]);
  await click(page, 'Undo', 'Time out S2');
  await expect.poll(() => verdict(page)).toMatch(/Too many moves\s+Use one timeout/);
  await click(page, 'Start over', 'Time out S2', 'Let it play');
  await expect.poll(() => change(page)).toMatchObject({ moves: encodeMoves(SOLUTION), solved: true });
});

test('the solution is shown move by move, and neither replaces nor solves the attempt', async () => {
  const { page } = await open('challenge="own.yaml"');
  await click(page, 'Time out S1', 'Hint');
  await expect.poll(() => page.locator('.hint').innerText()).toBe('Hint 1 of 1. Start with S2.');
  await click(page, 'Show the solution', 'Next move: Time out S2', 'Next move: Let it play');
  await expect.poll(() => verdict(page)).toContain('A majority voted for S2.');
  await click(page, 'Back to my moves');
  await expect
    .poll(() => page.locator('.played-moves .plain').allInnerTexts())
    .toEqual([expect.stringContaining('Time out S1')]);
  await expect.poll(() => change(page)).toMatchObject({ solved: false, helped: true });
});

test("an author's text stays text, and a secret rule is named only at the end", async () => {
  const { page, element } = await open('challenge="own.yaml"');
  await expect.poll(() => page.locator('.task h2').innerText()).toBe('<img src=x> and more');
  await expect
    .poll(async () => [await page.locator('.task code').innerText(), await page.locator('.task :is(img, b)').count()])
    .toEqual(['<b>one</b>', 0]);
  const markup = () => element.evaluate((node) => node.shadowRoot?.innerHTML);
  await click(page, 'Time out S2');
  await button(page, 'Let it play').waitFor();
  await expect.poll(markup).not.toMatch(/restriction/i);
  await click(page, 'Let it play');
  await expect.poll(markup).toContain('Off: Election restriction');
});

test('looking back changes nothing, and no key or method goes past the last move', async () => {
  const { page, element, problems } = await open('challenge="own.yaml"', { reducedMotion: 'reduce' });
  await click(page, 'Wait 1 s', 'Time out S2');
  const end = await clock(page);
  await page.getByRole('slider').press('Home');
  await expect.poll(() => page.locator('.actions').innerText()).toContain('You are looking back');
  await page.locator('[data-server="1"]').focus();
  for (const key of ['End', 'ArrowRight', 'c', 't']) await page.keyboard.press(key);
  await element.evaluate(async (node: RaftPlayground) => {
    await node.goTo('9s');
    node.seek(1_000_000);
    node.step(50);
    node.play();
  });
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.playing)).toBe(false);
  await expect.poll(() => page.locator('[data-server="2"]').getAttribute('aria-label')).toContain('candidate');
  await expect.poll(() => clock(page)).toBe(end);
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.cluster)).toBeNull();

  await page.getByRole('slider').press('Home');
  await click(page, 'Let it play');
  await expect.poll(async () => [(await change(page)).solved, problems]).toEqual([true, []]);
});

test('a copied link replays and checks the moves, also in a page that is open', async () => {
  const { page } = await open('challenge="own.yaml"');
  await click(page, 'Time out S2', 'Let it play', 'Copy link');
  const link = await page.locator('.copied input').inputValue();
  await click(page, 'Start over');
  await page.goto(link);
  await expect.poll(() => change(page)).toMatchObject({ solved: true, replayed: true });

  const other = await open('challenge="own.yaml"', { hash: new URL(link).hash });
  await expect.poll(() => verdict(other.page)).toContain('Solved');
});

test.for<[string, string, RegExp]>([
  ['a move that is not allowed', encodeMoves([{ type: 'crash', server: 1 }, ...SOLUTION]), /Move 1 .* not allowed/],
  ['such a move after the goal', encodeMoves([...SOLUTION, { type: 'crash', server: 1 }]), /Move 3 .* not allowed/],
  ['damaged moves', encodeMoves(SOLUTION).slice(0, -5), /cannot be read/],
])('a link with %s is not solved', async ([, moves, message]) => {
  const { page } = await open(`challenge="own.yaml" moves="${moves}"`);
  await expect.poll(() => verdict(page)).toMatch(message);
  await expect.poll(async () => (await change(page)).solved).toBe(false);
});

test.for([
  ['challenge="own.yaml"', /could not be opened[\s\S]*line 17: /],
  ['challenge="own.yaml" lang="zh"', /无法打开这个挑战[\s\S]*第 17 行/],
  ['challenge="gone.yaml"', /gone\.yaml/],
  ['challenge="lose-a-wrote"', /there is no challenge "lose-a-wrote"/],
] as const)('%s says what is wrong with it', async ([attributes, message]) => {
  const { page } = await open(attributes, { file: OWN.replace('limit: 1', 'limit: few') });
  await expect.poll(() => page.getByRole('alert').innerText()).toMatch(message);
});

test('the moves outlast a change of language, and the element can become another challenge or a figure', async () => {
  const { page, element, problems } = await open('challenge="own.yaml"');
  await click(page, 'Time out S2');
  await element.evaluate((node) => node.setAttribute('lang', 'zh'));
  await click(page, '继续运行');
  await expect.poll(() => verdict(page)).toContain('挑战成功');

  await element.evaluate((node) => node.setAttribute('challenge', 'task-async-primary'));
  await page.locator('[data-view="history"]').waitFor();
  await expect.poll(() => page.locator('[data-server="1"]').getAttribute('aria-label')).toContain('主节点');
  await element.evaluate((node) => node.removeAttribute('challenge'));
  await expect.poll(() => element.evaluate((node: RaftPlayground) => node.cluster !== null)).toBe(true);
  await element.evaluate((node) => node.setAttribute('challenge', 'elect-s3'));
  await expect.poll(() => change(page)).toMatchObject({ id: 'elect-s3' });
  expect(problems).toEqual([]);
});

test('without a clipboard, the link is shown and selected', async () => {
  const { page } = await open('challenge="lose-a-write"');
  await click(page, 'Crash S1');
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await button(page, 'Copy link').click();
  await expect.poll(() => selectedText(page.getByRole('textbox', { name: 'Copy this link' }))).toMatch(/^http.*#/);
});
