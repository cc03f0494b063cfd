// However a run advances, logpoints in Rust give the same hits as single steps through that run.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftConsole } from '../../src/devtools.js';
import type { Cluster, EventView } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { clickControl } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { attachDebugger, breakpointRange, mappedRanges } from './debugger.js';

declare const raft: RaftConsole & Omit<RaftPlayground, 'step'> & { cluster: Cluster };
declare const hits: string[];

const site = useSite();
const tags = 'chromium';
/** A message, a vote, a campaign and a request. */
const LINES = ['pub fn step(&mut self, message', 'fn decide_vote(', 'fn become_pre_candidate(', 'pub fn propose('];

/** Scripts that prepare a run of three servers. Once there is a leader, it is S1. */
const FRESH = '';
const LED = 'raft.elect(1); raft.run(60)';
const WRITING = `${LED}; raft.write('x', '1')`;
const CRASHED = `${LED}; raft.crash(1)`;

type Advance = (element: Locator) => Promise<unknown>;

const stepOf = (page: Page) => page.evaluate(() => raft.cluster.frame().header.step);
const press = (name: string) => (element: Locator) => clickControl(element, `[data-do="${name}"]`);
const call = (script: string) => (element: Locator) => element.page().evaluate(`${script}; 0`);
const choose = (subject: string, name: string) => async (element: Locator) => {
  await element.locator(`.ring-slot ${subject}`).first().press('Enter');
  await element.getByRole('menuitem', { name, exact: true }).click();
};
const times = (count: number, advance: Advance) => async (element: Locator) => {
  for (let done = 0; done < count; done++) await advance(element);
};
/** Plays after `start` until there is a further event of this kind. */
const playUntil = (kind: EventView['kind'], start: Advance) => async (element: Locator) => {
  const page = element.page();
  const from = await stepOf(page);
  await start(element);
  await page.evaluate(() => raft.play());
  await expect.poll(() => page.evaluate((it) => raft.last(it)?.step ?? 0, kind)).toBeGreaterThan(from);
  await page.evaluate(() => raft.pause());
};

const WAYS: [name: string, setUp: string, advance: Advance][] = [
  ['Play', FRESH, playUntil('becomeLeader', press('play'))],
  ['Step', WRITING, times(4, press('step'))],
  ['Next change', CRASHED, times(4, press('nextChange'))],
  ['Make leader, by an election', FRESH, choose('[data-server="2"]', 'Make leader')],
  ['Make leader, by a transfer', LED, choose('[data-server="2"]', 'Make leader')],
  ['Make leader in the past', `${LED}; raft.seek(0)`, choose('[data-server="3"]', 'Make leader')],
  ['Replicate only here', WRITING, choose('[data-server="2"]', 'Replicate only here')],
  ['Split vote', FRESH, press('splitVote')],
  ['Crash the leader and split the vote', LED, press('crashAndSplit')],
  ['a delivery', `${WRITING}; raft.tick(2)`, choose('[data-message]', 'Deliver')],
  ['Write', LED, press('write')],
  ['Add server', LED, playUntil('caughtUp', press('addServer'))],
  ['Auto traffic', LED, playUntil('returned', press('traffic'))],
  ['raft.step', WRITING, call('raft.step(6)')],
  ['raft.run and raft.tick', WRITING, call('raft.run(15); raft.tick(15)')],
  ['raft.nextChange', CRASHED, call('raft.nextChange(); raft.nextChange()')],
  ['raft.elect', CRASHED, call('raft.elect(2)')],
  ['raft.splitVote', FRESH, call('raft.splitVote()')],
  [
    'the console’s actions',
    FRESH,
    call(`raft.manual(true); raft.tickServer(1, 300); raft.deliver({ to: 2 }); raft.deliverAll();
      raft.write('x', '1'); raft.isolate(3); raft.heal(); raft.timeout(2); raft.deliverAll()`),
  ],
];

async function open(address: string, setUp: string) {
  const { page, problems } = await site.visit(address, { viewport: { width: 1366, height: 660 } });
  await page.waitForFunction(() => 'help' in ((globalThis as { raft?: object }).raft ?? {}));
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  await page.evaluate(`globalThis.hits = []; raft.seek(0); ${setUp}; raft.debugRun()`);
  const ranges = await mappedRanges(site.url);
  const breakAt = (code: string, condition = '') =>
    tools.setBreakpoint(breakpointRange(ranges, ({ text }) => text.includes(code))?.start ?? -1, condition);
  return { ...tools, page, problems, cdp, breakAt, element: page.locator('raft-playground') };
}

async function expectHitsOfSteps(visit: Awaited<ReturnType<typeof open>>, advance: Advance): Promise<void> {
  const { page, problems, element, breakAt } = visit;
  for (const line of LINES)
    await breakAt(line, `void hits.push('${line} at S' + self.id + ' in step ' + raft.cluster.frame().header.step)`);
  const from = await stepOf(page);
  await advance(element);
  await expect.poll(() => page.evaluate(() => hits.length)).toBeGreaterThan(0);
  const [advanced, stepped] = await page.evaluate((first) => {
    const result = () => ({ hits: hits.splice(0), hash: raft.cluster.traceHash() });
    const before = result();
    const { step } = raft.cluster.frame().header;
    raft.seek(first);
    for (let at = first; at < step; at++) raft.step();
    return [before, result()];
  }, from);
  expect(advanced).toEqual(stepped);
  expect(problems).toEqual([]);
}

test.for(WAYS)('%s gives the hits of single steps', { tags }, async ([, setUp, advance]) => {
  await expectHitsOfSteps(await open('#servers=3&seed=4&preset=production', setUp), advance);
});

test('a move in a playable figure gives the hits of single steps', { tags }, async () => {
  const visit = await open('', 'raft.pause()');
  await expectHitsOfSteps(visit, async (element) => {
    await element.first().locator('.ring [data-server="1"]').press('Enter');
    await visit.page.waitForFunction(() => hits.length > 0 && !raft.playing);
  });
});

test.for([
  ['blog-post.html', '[data-do="next"]', 'no-preference'],
  ['blog-post.html', '[data-do="next"]', 'reduce'],
  ['learn/first-election.html', '.controls .next', 'no-preference'],
  ['learn/first-election.html', '.controls .next', 'reduce'],
] as const)('in %s, quick presses of %s give the hits of single steps (motion: %s)', { tags }, async (row) => {
  const [address, next, reducedMotion] = row;
  const visit = await open(address, 'raft.goTo("1")');
  const { page } = visit;
  await page.emulateMedia({ reducedMotion });
  await expectHitsOfSteps(visit, async () => {
    for (let rounds = 0; rounds < 2; rounds++) {
      await page
        .locator(next)
        .first()
        .evaluate((button: HTMLElement) => {
          button.click();
          button.click();
        });
      await page.waitForFunction(() => !raft.playing);
    }
  });
});

test('among several figures, debugRun names the one that stops', async () => {
  const { page } = await site.visit('blog-post.html');
  await page.waitForFunction(() => 'help' in ((globalThis as { raft?: object }).raft ?? {}));
  const second = page.locator('raft-playground').nth(1);
  await second.scrollIntoViewIfNeeded();
  await second.locator('[data-do="next"]').click();
  const printed = page.waitForEvent('console', (message) => message.text().includes('now stops'));
  await page.evaluate(() => raft.debugRun());
  await expect(printed.then((it) => it.text())).resolves.toMatch(/figure 2 of \d+ now stops.*another figure, click it/);
});

test('a click that arrives inside an animation frame pauses outside it, where the page is painted', {
  tags,
}, async () => {
  const { page, cdp, breakAt, pauseAfter } = await open('#servers=3&seed=4', LED);
  await breakAt('pub fn propose(');
  const { callFrames } = await pauseAfter(() =>
    page.locator('[data-do="write"]').evaluate((button: HTMLElement) => {
      requestAnimationFrame(function onFrame() {
        button.click();
      });
    }),
  );
  expect(callFrames.map(({ functionName }) => functionName)).not.toContain('onFrame');
  await cdp.send('Debugger.disable');
});

test('the page shows the paused step of a move, and Play continues the move after raft.pause()', { tags }, async () => {
  const { page, problems, element, cdp, breakAt, pauseAfter, evaluate } = await open('#servers=3&seed=4', CRASHED);
  const { breakpointId } = await breakAt('fn decide_vote(');
  // The set-up starts a branch if the page has played before it.
  const branches = () => page.evaluate(() => raft.cluster.branches().length);
  const before = await branches();
  const paused = await pauseAfter(() => press('splitVote')(element));
  const { step, headStep } = await evaluate(paused, 'raft.pause(); ({ ...raft.cluster.frame().header })');
  const shown = await evaluate(paused, `raft.shadowRoot.querySelector('.main').innerText`);
  expect(shown).toContain(`Paused in step ${step}.`);
  expect(shown).toContain(`step ${step} of ${headStep}`);
  expect(shown).not.toContain('Auto traffic');
  await cdp.send('Debugger.removeBreakpoint', { breakpointId });
  await cdp.send('Debugger.resume');
  await element.getByRole('button', { name: 'Turn off' }).waitFor();
  await expect(stepOf(page)).resolves.toBe(step);
  await press('play')(element);
  await expect.poll(() => stepOf(page)).toBeGreaterThanOrEqual(headStep);
  await expect(branches()).resolves.toBe(before);
  expect(problems).toEqual([]);
});
