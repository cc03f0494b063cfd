// Steps from a node's input to its output through the debugger's protocol, as the guide's "Follow a write" does.

import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';
import { attachDebugger, breakpointRange, type MappedRange, mappedRanges } from './debugger.js';

const site = useSite();
const tags = 'chromium';
const ELECT = 'raft.seek(0); raft.manual(true); raft.tickServer(1, 300); void raft.deliverAll()';
const WRITE = "raft.write('x', '1')";
const SEND = 'self.send(to, Rpc::AppendEntries(append))';
const HASHES = '[raft.cluster.stateHash(), raft.cluster.traceHash()]';

/** S1 leads three servers. Runs `action` until it reaches the line with `code`. */
async function pauseAt(code: string, action: string) {
  const { page, problems } = await site.visit('#servers=3&seed=4', { reducedMotion: 'reduce' });
  await page.waitForFunction(() => Reflect.get(globalThis, 'raft')?.help);
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  await page.evaluate(`${ELECT}; ${action}; undefined`);
  const hashes = await page.evaluate(HASHES);
  await page.evaluate(`${ELECT}; raft.debugRun()`);
  const ranges = await mappedRanges(site.url);
  await tools.ignore(ranges);
  const offset = breakpointRange(ranges, ({ text }) => text.includes(code))?.start ?? -1;
  const { breakpointId } = await tools.setBreakpoint(offset);
  let done: Promise<unknown> | undefined;
  let paused = await tools.pauseAfter(() => {
    done = page.evaluate(`${action}; undefined`);
    return done;
  });
  await cdp.send('Debugger.removeBreakpoint', { breakpointId });
  const evaluate = (expression: string) => tools.evaluate(paused, expression);
  const line = () => tools.rangeOf(paused, ranges) as MappedRange;
  return {
    evaluate,
    line,
    /** Steps into the lines that match `entered` and over the others, and returns the number of presses. */
    async stepTo(target: string, entered: RegExp) {
      let presses = 0;
      for (; !line().text.includes(target); presses++) {
        const command = entered.test(line().text) ? 'Debugger.stepInto' : 'Debugger.stepOver';
        paused = await tools.press(command, paused, ranges);
        expect(line()).toMatchObject({ isIgnored: false });
        // `self` is a node only in its methods, after their prologues.
        const followers = '(self?.leadership?.progress ?? raft.node(1).progress).map((it) => it.id ?? it.server)';
        await expect(evaluate(followers), line().text).resolves.toEqual([2, 3]);
      }
      return presses;
    },
    async expectSameRun() {
      await cdp.send('Debugger.resume');
      await done;
      await expect(page.evaluate(HASHES)).resolves.toEqual(hashes);
      expect(problems).toEqual([]);
    },
  };
}

test.for([
  ['mostly Step over', /settle\(|\.(drain_into|replicate|send_entries|send_append)\(/, 50],
  ['Step into alone', /./, 260],
] as const)(
  '%s leads from propose to the send, with all followers at each stop',
  { tags },
  async ([, entered, most]) => {
    const { stepTo, evaluate, expectSameRun } = await pauseAt('pub fn propose(', WRITE);
    await expect(stepTo(SEND, entered)).resolves.toBeLessThanOrEqual(most);
    await expect(evaluate('[to, peer.id, append.entries.len()]')).resolves.toEqual([2, 2, 1]);
    await expectSameRun();
  },
);

test('Step over leads from a commit to the entry that is applied', { tags }, async () => {
  const { stepTo, evaluate, expectSameRun } = await pauseAt('self.commit_to(index)', `${WRITE}; raft.deliverAll()`);
  await stepTo('self.committed.push(', /settle\(|\.(drain_into|emit_committed)\(/);
  await expect(evaluate('index')).resolves.toBe(2);
  await expectSameRun();
});

test('Step over leads from a timer to its messages', { tags }, async () => {
  const { stepTo, evaluate, expectSameRun } = await pauseAt('fn heartbeat(', 'raft.tick(60)');
  await stepTo('swap(&mut ready.messages', /settle\(|\.drain_into\(/);
  await expect(evaluate('self.messages.map((it) => it.to)')).resolves.toEqual([2, 3]);
  await expectSameRun();
});

test('a breakpoint in a helper stops, with its variables', { tags }, async () => {
  const { line, evaluate, expectSameRun } = await pauseAt('pub const fn has(self, rule: Rule)', WRITE);
  expect(line()).toMatchObject({ file: 'raft-core/src/rules.rs', isIgnored: true });
  await expect(evaluate('[rule, self.off]')).resolves.toEqual(['FlowControl', 0]);
  await expectSameRun();
});
