// The conditions and recipes of the manual, entered as it gives them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { blocksOf } from '../../../tools/scripts/docs/source.mjs';
import { useSite } from '../support/harness.js';
import { attachDebugger, mappedRanges } from './debugger.js';

const site = useSite();
const tags = 'chromium';
const REFERENCE = 'docs/devtools-reference.md';

async function open(address: string) {
  const { page } = await site.visit(address, { reducedMotion: 'reduce' });
  await page.waitForFunction(() => Reflect.get(globalThis, 'raft')?.help);
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  const ranges = await mappedRanges(site.url);
  return {
    ...tools,
    page,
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

test('the recipe for a joint configuration reaches both majorities', { tags }, async () => {
  const { page, breakAt, pauseIn, evaluate, detach } = await open('#scenario=joint-consensus');
  const manual = readFileSync(new URL(`../../../${REFERENCE}`, import.meta.url), 'utf8');
  const [, calls] = /`#scenario=joint-consensus`, and enter `(.*?)`/.exec(manual) ?? [];
  await page.evaluate(`(async () => { ${calls} })()`);
  await breakAt('configuration.rs', 'new_majority.min(old_majority)');
  const paused = await pauseIn('raft.step()');
  await expect(evaluate(paused, '[old_majority, new_majority]')).resolves.toEqual([4, 3]);
  await detach();
});

test('the recipe for a read that waits gives the reason, and the read then completes', { tags }, async () => {
  const { page } = await open('#servers=3&seed=4');
  const recipe = blocksOf(REFERENCE).find(({ code }) => code.includes('readBlock'));
  await expect(page.evaluate(recipe?.code ?? '')).resolves.toEqual({ type: 'noQuorum', have: 1, need: 2 });
  await expect(page.evaluate('raft.deliverAll(); raft.cluster.history().at(-1).outcome')).resolves.toBe('ok');
});
