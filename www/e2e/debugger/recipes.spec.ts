// The conditions and recipes of the manual, entered as it gives them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { blocksOf } from '../../../tools/scripts/docs/source.mjs';
import { useSite } from '../support/harness.js';
import { attachDebugger, mappedRanges } from './debugger.js';

const site = useSite();
const tags = 'chromium';
const GUIDE = 'docs/guide/devtools.md';
const REFERENCE = 'docs/reference/devtools-reference.md';

async function open(address: string) {
  const { page } = await site.visit(address, { reducedMotion: 'reduce' });
  await page.waitForFunction(() => Reflect.get(globalThis, 'raft')?.help);
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  const ranges = await mappedRanges(site.url);
  return {
    ...tools,
    page,
    cdp,
    detach: () => cdp.send('Debugger.disable'),
    /** Like the developer tools, it sets the breakpoint in each instance of a generic function. */
    async breakAt(name: string, code: string, condition = '') {
      const found = ranges.filter(
        ({ file, text, column }) => column === 0 && file.endsWith(name) && text.includes(code),
      );
      for (const { start } of found) await tools.setBreakpoint(start, condition);
    },
    /** The first pause that a call of the console leads to. */
    pauseIn: (call: string) => tools.pauseAfter(() => page.evaluate(`void setTimeout(() => { ${call} })`)),
  };
}

test.for([
  ['match outcome', 'peer.id == 3'],
  ['fn handle_append_reply', 'message.from == 3'],
] as const)('on `%s`, the condition %s stops at the reply of S3', { tags }, async ([code, condition]) => {
  const { page, breakAt, pauseIn, evaluate, detach } = await open('#servers=3&seed=4');
  await page.evaluate('raft.seek(0); raft.manual(true); raft.tickServer(1, 300); raft.deliverAll(); raft.debugRun()');
  await breakAt('replication.rs', code, condition);
  const paused = await pauseIn("raft.write('x', '1'); raft.deliverAll()");
  await expect(evaluate(paused, "[message.from, outcome == 'Accepted']")).resolves.toEqual([3, true]);
  await detach();
});

test('the guide reaches the threshold of a snapshot, and both majorities', { tags }, async () => {
  const guide = readFileSync(new URL(`../../../${GUIDE}`, import.meta.url), 'utf8');
  const quoted = (start: string) => guide.split('`').find((span) => span.includes(start)) ?? '';
  const { page, cdp, breakAt, pauseAfter, pauseIn, evaluate, detach } = await open(new URL(quoted('#servers=')).hash);
  const members = () => page.evaluate('raft.servers().map(({ membership }) => membership).join()');
  await page.evaluate(blocksOf(GUIDE)[0]?.code ?? '');
  await page.evaluate(quoted('addLearner'));
  await expect(members()).resolves.toBe('voter,voter,voter,learner');

  await page.getByRole('tab', { name: 'Events' }).click();
  const row = page.getByRole('listitem').filter({ hasText: 'S1 sends its snapshot to S4' });
  await pauseAfter(() => row.getByRole('button', { name: /debug/i }).click());
  const atThreshold = await pauseAfter(() => cdp.send('Debugger.stepOut'));
  await expect(evaluate(atThreshold, '[peer.id, peer.next_index, first_retained_index]')).resolves.toEqual([4, 1, 2]);
  await cdp.send('Debugger.resume');

  await page.evaluate('raft.debugRun()');
  await breakAt('configuration.rs', quoted('.min('), quoted('old_majority >'));
  const joint = await pauseIn(quoted('voters: ['));
  await expect(evaluate(joint, '[old_majority, new_majority, raft.input().from]')).resolves.toEqual([3, 2, 2]);
  await detach();
  await expect.poll(members).toBe('voter,voter,voter,voter');
});

test('a second Debug this reaches both majorities of a joint configuration', { tags }, async () => {
  const { page, cdp, breakAt, pauseAfter, evaluate, detach } = await open('#scenario=joint-consensus');
  const debugThis = () => pauseAfter(() => page.getByRole('button', { name: 'Debug this' }).first().click());
  await page.evaluate('raft.seek(0); void raft.step(88)');
  await debugThis();
  await breakAt('configuration.rs', 'new_majority.min(old_majority)');
  // The rest of the first repetition may pass the new breakpoint.
  await cdp.send('Debugger.setSkipAllPauses', { skip: true });
  await cdp.send('Debugger.resume');
  await page.locator('.sentence').getByText('was repeated').waitFor();
  await cdp.send('Debugger.setSkipAllPauses', { skip: false });
  const paused = await debugThis();
  await expect(evaluate(paused, '[old_majority, new_majority]')).resolves.toEqual([4, 3]);
  await detach();
});

test('why() prints the address of its line, and loads the sources that the link needs', { tags }, async () => {
  const { page, wasm } = await open('#servers=3&seed=4');
  const logged: string[] = [];
  page.on('console', (message) => logged.push(message.text()));
  await page.evaluate("raft.run(1000); void raft.why(raft.last('becomeLeader'))");
  await expect.poll(() => logged.join()).toContain(`(${site.url}raft-core/src/node/election.rs:`);
  await expect.poll(() => [...wasm.values()]).toContain(`${site.url}raft_debug_bg.wasm`);
});

test('the recipe for a read that waits gives the reason, and the read then completes', { tags }, async () => {
  const { page } = await open('#servers=3&seed=4');
  const recipe = blocksOf(REFERENCE).find(({ code }) => code.includes('raft.why(read)'));
  const [, answer = 'no answer'] = /raft\.why\(read\); \/\/ (.*)/.exec(recipe?.code ?? '') ?? [];
  const printed: string[] = [];
  page.on('console', (message) => printed.push(message.text()));
  await page.evaluate(recipe?.code ?? '');
  await expect.poll(() => printed.join(' ').replaceAll('\n', ' ')).toContain(answer);
  await expect(page.evaluate('raft.inspect(1).readBlock')).resolves.toEqual({
    type: 'noQuorum',
    have: 1,
    need: 2,
    missing: [2, 3],
  });
  await expect(page.evaluate('raft.deliverAll(); raft.cluster.history().at(-1).outcome')).resolves.toBe('ok');
});
