// The hint for a condition that never stops, with conditions that are set through the debugger's protocol.

import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { attachDebugger, breakpointRange, mappedRanges } from './debugger.js';

const site = useSite();
const tags = 'chromium';
const SNAPSHOT = 'if peer.next_index >= first_retained_index';
const VOTE = 'if one_vote_per_term';
const RUN = 'void raft.run(300)';

/** The page's clock moves only with `clockMs`, so the test decides how long a step takes. */
async function open() {
  const { page } = await site.visit('#servers=3&seed=4', { reducedMotion: 'reduce' });
  await page.waitForFunction(() => Reflect.get(globalThis, 'raft')?.help);
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  await page.evaluate(`raft.seek(0); raft.debugRun()`);
  await page.evaluate(`
    globalThis.hints = [];
    console.info = console.warn = (_, text) => /condition/.test(text) && hints.push(text);
    globalThis.clockMs = performance.now();
    void (performance.now = () => clockMs);`);
  const ranges = await mappedRanges(site.url);
  return {
    ...tools,
    page,
    cdp,
    hints: () => page.evaluate<string[]>('hints'),
    async breakAt(code: string, condition = '') {
      const offset = breakpointRange(ranges, ({ text }) => text.includes(code))?.start ?? -1;
      const { breakpointId } = await tools.setBreakpoint(offset, condition);
      return () => cdp.send('Debugger.removeBreakpoint', { breakpointId });
    },
  };
}

test.for([
  ['peer.next_index <= self.log.last_included_index()', SNAPSHOT],
  ['earlier_vote.is_some()', VOTE],
  ['term == self.current_term()', VOTE],
  ['self.state === "Follower"', VOTE],
  ['peer.id == NodeId(3)', SNAPSHOT],
  ['peer.next_index.prev() > 0', SNAPSHOT],
  ["raft.input().type == 'requestVote'", VOTE],
] as const)('%s gets one hint', { tags }, async ([condition, line]) => {
  const { page, hints, breakAt } = await open();
  await breakAt(line, condition);
  await page.evaluate(RUN);
  await page.evaluate(`raft.seek(0); ${RUN}`);
  await expect(hints()).resolves.toEqual([
    expect.stringMatching(/never stopped.*no \(\).*!= None.*plain numbers.*at the pause/s),
  ]);
});

test('a pause gives no hint, and a name that was tried there gets one in a condition', { tags }, async () => {
  const { page, cdp, hints, breakAt, pauseAfter, evaluate, scope } = await open();
  const remove = await breakAt(VOTE, "self.role() == 'Follower'");
  const paused = await pauseAfter(() => page.evaluate(`void setTimeout(() => { ${RUN}; globalThis.isDone = true })`));
  await expect(evaluate(paused, 'self.adopt_term')).resolves.toBeUndefined();
  await expect(scope(paused)).resolves.toHaveProperty('$self.current_term');
  await evaluate(paused, 'clockMs += 1000');
  await remove();
  await cdp.send('Debugger.resume');
  await page.waitForFunction(() => 'isDone' in globalThis);
  await expect(hints()).resolves.toEqual([]);

  await breakAt(VOTE, 'self.adopt_term()');
  await page.evaluate(`raft.seek(0); ${RUN}`);
  await expect(hints()).resolves.toEqual([expect.stringMatching(/Node has no `adopt_term`.* current_term, /)]);
});

test('a breakpoint has no place inside a closure on its line, where Scope has no values', { tags }, async () => {
  const ranges = (await mappedRanges(site.url)).filter(({ text }) => text.includes('let earlier_vote'));
  // The developer tools set a line's breakpoint in each range with column 0.
  expect(ranges.map(({ column }) => column).sort()).toEqual([0, 1]);
});
