// The Build page's cluster: running by hand, the console, a failure on the stage, and the debugger.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { grade } from '../../../course/grader/grade.js';
import { plantedBug } from '../../../course/grader/testing/bugs.js';
import { edited, solution } from '../../../course/grader/testing/sources.js';
import type { Failure, Stage } from '../../../course/grader/types.js';
import { useSite } from '../support/harness.js';
import { consoleLines, openView, visitBuild } from './build-stage.js';
import { debugWorker } from './worker-debugger.js';

const site = useSite();

const FILE = 'raft://you/my-raft.js';
const TRIALS = 50;

const pane = (page: Page) => page.locator('.playground.own');
const hashOf = (page: Page) => pane(page).getAttribute('data-hash');
const server = (page: Page, id: number) => pane(page).locator(`.ring-slot [data-server="${id}"]`);
const labelOf = async (page: Page, id: number) => (await server(page, id).getAttribute('aria-label')) ?? '';
const lineOf = (source: string, text: string) => source.split('\n').findIndex((line) => line.includes(text)) + 1;
const failureOf = (source: string, stage: Stage) => grade(source, { stage, trials: TRIALS }).failure as Failure;
const clockMs = async (page: Page) =>
  Number((await pane(page).locator('.clock b').textContent())?.replace(/[^\d.]/g, ''));
const seek = (page: Page, ms: number) =>
  pane(page)
    .locator('.seek')
    .evaluate((input: HTMLInputElement, value) => {
      input.value = String(value);
      input.dispatchEvent(new Event('input'));
    }, ms);

/** Does something that records the run again, and waits for that run. */
async function changing(page: Page, work: () => Promise<unknown>): Promise<void> {
  const before = await hashOf(page);
  await work();
  await expect.poll(() => hashOf(page)).not.toBe(before);
}

const choose = (page: Page, id: number, item: string) =>
  changing(page, async () => {
    await server(page, id).click();
    await pane(page).locator(`[data-item="${item}"]`).click();
  });

async function leaders(page: Page): Promise<number[]> {
  const labels = await Promise.all([1, 2, 3].map((id) => labelOf(page, id)));
  return [1, 2, 3].filter((id) => /^S\d\W+leader/i.test(labels[id - 1] ?? ''));
}

async function run(source: string, stage: Stage) {
  const visit = await visitBuild(site, { source, stage });
  await visit.page.locator('#run').click();
  await server(visit.page, 1).waitFor();
  return visit;
}

async function fail(source: string, stage: Stage) {
  const visit = await visitBuild(site, { source, stage, trials: TRIALS });
  await visit.page.locator('#test').click();
  await pane(visit.page).locator('.badge.failed').waitFor();
  return visit;
}

test('the cluster takes actions at the shown time, and needs no wasm', { tags: 'quick' }, async () => {
  const { page, problems } = await run(solution(3), 3);
  await pane(page).locator('[data-do="write"]').click();
  await pane(page).getByText('There is no leader').waitFor();
  await seek(page, 500);
  await expect.poll(() => leaders(page)).toHaveLength(1);
  const [first = 0] = await leaders(page);

  await changing(page, () => pane(page).locator('[data-do="write"]').click());
  await expect.poll(() => pane(page).locator('.clock b').innerText()).toBe('500.0 ms');
  await seek(page, 700);
  await expect.poll(() => pane(page).locator('.log-view .entry', { hasText: 'c1' }).count()).toBe(3);

  await choose(page, first, 'crash');
  await expect.poll(() => labelOf(page, first)).toMatch(/crashed/i);
  await seek(page, 1_500);
  await expect.poll(() => leaders(page)).toHaveLength(1);
  const [second = 0] = await leaders(page);
  await choose(page, first, 'restart');
  await choose(page, second, 'isolate');
  await seek(page, 2_500);
  await expect.poll(() => leaders(page)).toHaveLength(2);
  await changing(page, () => pane(page).locator('.heal-wall').click());
  await seek(page, 3_000);
  await expect.poll(() => leaders(page)).toHaveLength(1);
  await choose(page, second, 'timeout');
  await expect.poll(() => labelOf(page, second)).toMatch(/candidate/i);

  // An action in the past replaces the later ones, and Undo brings them back.
  const whole = await hashOf(page);
  await seek(page, 600);
  await changing(page, () => pane(page).locator('[data-do="write"]').click());
  await seek(page, 1_500);
  await expect.poll(() => leaders(page)).toEqual([first]);
  await changing(page, () => pane(page).locator('[data-do="undo"]').click());
  await expect.poll(() => hashOf(page)).toBe(whole);

  await openView(page, 'diagram');
  await pane(page).locator('.panel.diagram canvas, .panel.diagram svg').first().waitFor();
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(loaded.filter((name) => name.endsWith('.wasm'))).toEqual([]);
  expect(problems).toEqual([]);
});

test('a link is cut from its menu, and the labels of many terms do not overlap', async () => {
  const viewport = { width: 1366, height: 660 };
  const { page, problems } = await visitBuild(site, { source: solution(1), stage: 1 }, { viewport });
  await page.locator('#run').click();
  await server(page, 1).waitFor();
  await seek(page, 500);
  await expect.poll(() => leaders(page)).toEqual([1]);
  const a = await server(page, 1).boundingBox();
  const b = await server(page, 2).boundingBox();
  if (!a || !b) throw new Error('the servers are not drawn');
  // S1 and S2 then depose each other through S3, in one term after another.
  await page.mouse.click((a.x + b.x + b.width) / 2, (a.y + b.y + b.height) / 2);
  await changing(page, () => pane(page).locator('[data-item="cut"]').click());
  await expect.poll(() => pane(page).locator('.link.cut').count()).toBe(1);

  const labels = await pane(page)
    .locator('.term-labels text')
    .evaluateAll((all) => all.map((label) => label.getBoundingClientRect().toJSON() as DOMRect));
  const shown = labels.filter(({ width }) => width > 0);
  expect(labels.length).toBeGreaterThan(5);
  expect(shown.length).toBeGreaterThan(0);
  expect(shown.filter(({ right }, i) => right > (shown[i + 1]?.left ?? Infinity))).toEqual([]);
  expect(problems).toEqual([]);
});

test('playback continues past the end of what was recorded', async () => {
  const { page } = await run(solution(1), 1);
  await seek(page, 3_000);
  await changing(page, () => pane(page).locator('[data-do="play"]').click());
  await expect.poll(() => clockMs(page)).toBeGreaterThan(3_010);
});

test('a run that is playing plays on after an action', async () => {
  const { page, problems } = await visitBuild(
    site,
    { source: solution(3), stage: 3 },
    { reducedMotion: 'no-preference' },
  );
  const time = () => clockMs(page);
  await page.locator('#run').click();
  await expect.poll(time).toBeGreaterThan(0);
  await server(page, 2).focus();
  await page.keyboard.press('2');
  await changing(page, () => page.keyboard.press('c'));
  await expect.poll(() => labelOf(page, 2)).toMatch(/crashed/i);
  const actedAt = await time();
  await expect.poll(time).toBeGreaterThan(actedAt);
  expect(problems).toEqual([]);
});

test('a line of the console appears with the step that wrote it', async () => {
  const source = edited(solution(1), [
    [
      'startElection',
      'this.votedFor = this.ctx.id;',
      "this.votedFor = this.ctx.id; console.log('term', [this.currentTerm]);",
    ],
  ]);
  const { page } = await run(source, 1);
  await openView(page, 'console');
  await pane(page).getByText('Nothing was printed').waitFor();
  await seek(page, 1_000);
  await expect.poll(async () => (await consoleLines(page))[0]).toBe('term [1]');
  await pane(page).locator('.console [data-step]').first().click();
  await expect.poll(() => pane(page).locator('.call').innerText()).toMatch(/onTimer\s+term \[1\]/);
  await pane(page).locator('[data-do="back"]').click();
  await pane(page).getByText('Nothing was printed').waitFor();
});

test('a run by hand reports its failure when that is reached', async () => {
  const source = edited(solution(1), [['startElection', 'this.votedFor = this.ctx.id;', 'this.nothing();']]);
  const { page } = await run(source, 1);
  await expect.poll(() => page.locator('.failure').isVisible()).toBe(false);
  await pane(page).locator('[data-do="play"]').click();
  await expect.poll(() => page.locator('.failure').innerText()).toContain('nothing is not a function');
  await expect.poll(() => pane(page).locator('.row.event').first().innerText()).toContain('nothing is not a function');
  await server(page, 1).click();
  await pane(page).locator('[data-item="isolate"]').click();
  await pane(page).getByText('Rewind to act earlier').waitFor();
});

/** Only random trials get this far on four servers. Each JavaScript engine words the exception in its own way. */
const LATE_EXCEPTION = edited(solution(3), [
  [
    'startElection',
    'this.persist();',
    'if (this.ctx.peers.length === 3 && this.currentTerm > 4) this.nothing.more; this.persist();',
  ],
]);

test.each([
  ['a rule test', plantedBug('always-truncates'), 2, false],
  ['a fixed election timeout', plantedBug('fixed-election-timeout'), 1, false],
  ['a shrunk random trial', LATE_EXCEPTION, 3, true],
] as const)(
  'the failure of %s opens at its deciding step, with the hash that it has in Node',
  async (_, source, stage, isRandom) => {
    const { hash, step, trial } = failureOf(source, stage);
    expect(trial.test === 'random').toBe(isRandom);
    const { page, problems } = await fail(source, stage);
    await expect.poll(() => hashOf(page)).toBe(hash);
    const position = (await pane(page).locator('.clock .quiet').innerText()).replaceAll(',', '').match(/\d+/g);
    expect(Number(position?.[0])).toBe(step);
    await page.locator('#why').click();
    const deciding = pane(page).locator('.why .cause').last();
    const overhang = (row: Element) =>
      row.getBoundingClientRect().bottom - (row.closest('.panel') as Element).getBoundingClientRect().bottom;
    await expect.poll(() => deciding.evaluate(overhang)).toBeLessThanOrEqual(0);
    expect(problems).toEqual([]);
  },
);

test('"Debug this call" pauses in the learner’s line', { tags: 'chromium' }, async () => {
  const source = plantedBug('always-truncates');
  const bugLine = lineOf(source, 'let index = prevLogIndex; this.truncateFrom');
  const { server: blamed } = failureOf(source, 2);
  const { page, problems } = await fail(source, 2);

  // The calls before the blamed one pass this line too, and must not stop there.
  const tools = await debugWorker(
    page,
    () => page.locator('#debug').click(),
    ({ send }) => send('Debugger.setBreakpointByUrl', { url: FILE, lineNumber: bugLine - 1 }),
  );
  const entered = await tools.nextPause();
  expect(entered).toMatchObject({ url: FILE, name: 'onMessage', line: lineOf(source, '  onMessage(') });
  await expect(tools.evaluate(entered, '[this.ctx.id, message.type]')).resolves.toEqual([blamed, 'AppendEntries']);
  await pane(page).getByText('The debugger pauses in my-raft.js').waitFor();

  await tools.send('Debugger.resume');
  const atBug = await tools.nextPause();
  expect(atBug).toMatchObject({ url: FILE, name: 'onAppendEntries', line: bugLine });
  const length = await tools.evaluate(atBug, 'this.log.length');
  await tools.send('Debugger.stepOver');
  await tools.nextPause();
  await tools.send('Debugger.stepOver');
  const after = await tools.nextPause();
  expect(after.line).toBeGreaterThan(bugLine);
  await expect(tools.evaluate(after, 'this.log.length')).resolves.toBeLessThan(length as number);

  // The page takes a call for one that was paused only after 100 ms on the worker's clock.
  const now = () => tools.evaluate(after, 'performance.now()');
  const pausedAt = Number(await now());
  await expect.poll(now).toBeGreaterThan(pausedAt + 100);
  await tools.send('Debugger.resume');
  await pane(page).getByText('The call has returned').waitFor();
  expect(problems).toEqual([]);
});

test('any shown step can be debugged, and Stop ends a pause', { tags: 'chromium' }, async () => {
  const source = solution(1);
  const { page } = await run(source, 1);
  // The first steps start the three servers.
  for (let i = 0; i < 4; i++) await pane(page).locator('[data-do="step"]').click();
  const tools = await debugWorker(page, () => pane(page).locator('[data-do="debug-call"]').click());
  const paused = await tools.nextPause();
  expect(paused).toMatchObject({ url: FILE, line: lineOf(source, '  onTimer(') });
  await expect(tools.evaluate(paused, '[name, this.role]')).resolves.toEqual(['election', 'follower']);
  await pane(page).locator('[data-do="stop"]').click();
  await expect.poll(() => page.workers().length).toBe(0);
});

test('in a failure, a click on a server shows its state, and a click in the logs stays there', async () => {
  const { page } = await fail(plantedBug('always-truncates'), 2);
  const view = () => pane(page).getAttribute('data-view');
  await pane(page).locator('.log-view [data-who="2"]').click();
  await expect.poll(view).toBe('logs');
  await server(page, 3).click();
  await pane(page).locator('.panel.inspect').getByText('Server 3').waitFor();
});

test('without developer tools, the pane says how to open them', async () => {
  const { page } = await fail(plantedBug('always-truncates'), 2);
  await page.locator('#debug').click();
  await pane(page).getByText('Open the browser’s developer tools').waitFor();
});
