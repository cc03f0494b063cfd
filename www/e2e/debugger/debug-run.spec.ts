// Breakpoints in Rust during a run, and the console's actions on the page.

import { expect, test } from 'vitest';
import { blocksOf } from '../../../tools/scripts/docs/source.mjs';
import type { RaftConsole } from '../../src/devtools.js';
import type { Cluster } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';
import { attachDebugger, breakpointRange, mappedRanges, type Paused } from './debugger.js';

declare const raft: RaftConsole & Omit<RaftPlayground, 'step'> & { cluster: Cluster };

const site = useSite();
const TRUNCATION = 'self.log.truncate_after(first.prev());';
const SWITCH = { name: 'Stop at Rust breakpoints' };

async function open(address: string) {
  const visit = await site.visit(address, { reducedMotion: 'reduce' });
  await visit.page.waitForFunction(() => 'help' in ((globalThis as { raft?: object }).raft ?? {}));
  return visit;
}

async function openWithDebugger(address: string) {
  const { page, problems } = await open(address);
  const cdp = await page.context().newCDPSession(page);
  const tools = await attachDebugger(cdp);
  const ranges = await mappedRanges(site.url);
  const pauses: Paused[] = [];
  cdp.on('Debugger.paused', (paused) => pauses.push(paused));
  return {
    ...tools,
    page,
    problems,
    cdp,
    pauses,
    resume: () => cdp.send('Debugger.resume'),
    /** Resolves to a function that removes the breakpoint. */
    async breakAt(code: string, condition = '') {
      const offset = breakpointRange(ranges, ({ text }) => text.includes(code))?.start ?? -1;
      const { breakpointId } = await tools.setBreakpoint(offset, condition);
      return () => cdp.send('Debugger.removeBreakpoint', { breakpointId });
    },
  };
}

test('Play stops at each truncation of Figure 8, once with a condition, and never in a seek', {
  tags: ['basic', 'quick', 'chromium'],
}, async () => {
  const { page, problems, pauses, pauseAfter, evaluate, resume, breakAt } =
    await openWithDebugger('#scenario=figure-8');
  const hashAt = (step: number) => page.evaluate((it) => raft.cluster.at(it).traceHash(), step);
  const playFrom = (step: number) =>
    page.evaluate((it) => {
      raft.seek(it);
      raft.setAttribute('speed', '100');
      raft.play();
    }, step);
  const finish = async () => {
    await resume();
    await page.waitForFunction(() => !raft.playing || raft.cluster.frame().header.step > 200);
    await page.evaluate(() => raft.pause());
  };
  await page.evaluate(() => raft.debugRun());
  const remove = await breakAt(TRUNCATION);
  for (const [step, server] of [
    [135, 2],
    [136, 3],
    [167, 1],
  ]) {
    const paused = await pauseAfter(pauses.length === 0 ? () => playFrom(120) : resume);
    expect(paused.asyncStackTrace?.description).toBe(`Step ${step}: S${server} receives AppendEntries from S5`);
    await expect(evaluate(paused, '[self.id, raft.node().id, raft.input().type]')).resolves.toEqual([
      server,
      server,
      'AppendEntries',
    ]);
    await expect(evaluate(paused, `raft.shadowRoot.querySelector('.dock').innerText`)).resolves.toContain(
      `step ${step}`,
    );
  }
  await finish();
  await page.evaluate(() => {
    for (const step of [0, 140, 134, 135, 167]) raft.seek(step);
    raft.diff(130, 167);
  });
  expect(pauses).toHaveLength(3);

  await remove();
  await breakAt(TRUNCATION, 'self.id == 3');
  await expect(pauseAfter(() => playFrom(130)).then((it) => evaluate(it, 'self.id'))).resolves.toBe(3);
  await finish();
  expect(pauses).toHaveLength(4);
  await expect(page.evaluate(() => 'prev_log_index' in globalThis)).resolves.toBe(false);

  const debugged = await hashAt(167);
  await page.evaluate(async () => {
    await raft.debugRun(false);
    await raft.load(raft.cluster.scenario());
    raft.step(167);
  });
  await expect(hashAt(167)).resolves.toBe(debugged);
  expect(problems).toEqual([]);
});

test('values are current in every frame, and cannot be assigned', { tags: 'chromium' }, async () => {
  const { page, cdp, pauseAfter, evaluate, scope, resume, breakAt } = await openWithDebugger('#scenario=figure-8');
  await page.evaluate(async () => {
    raft.step(134);
    await raft.debugRun();
  });
  const remove = await breakAt('index <= self.log.last_included_index() ||');
  await breakAt('fn truncate_after(');
  let paused = await pauseAfter(() => page.evaluate(() => void setTimeout(raft.step)));
  await expect(scope(paused)).resolves.toHaveProperty('$entries.length', 2);
  await remove();
  paused = await pauseAfter(resume);
  const before = await scope(paused, 1);
  paused = await pauseAfter(() => cdp.send('Debugger.stepOut'));
  const { log, currentTerm } = await evaluate(paused, 'raft.node()');
  expect(log.length).toBeLessThan(before.$self.log.entries.length);
  for (const frame of [0, 1])
    await expect(scope(paused, frame)).resolves.toMatchObject({ $self: { log: { entries: log } } });
  const assign = 'self.current_term = 99; self.log.entries[0].term = 99; [self.current_term, self.log.entries[0].term]';
  await expect(evaluate(paused, assign)).resolves.toEqual([currentTerm, log[0].term]);
  await cdp.send('Debugger.disable');
});

test("in a caller's frame, $name.value is that function's value", { tags: 'chromium' }, async () => {
  const { page, cdp, pauseAfter, evaluate, resume, breakAt } = await openWithDebugger('#scenario=joint-consensus');
  await page.evaluate(async () => {
    raft.step(121);
    await raft.debugRun();
  });
  let start: () => Promise<unknown> = () => page.evaluate(() => void setTimeout(raft.step));
  // Entry 4 is committed, and so the leader appends entry 5.
  for (const line of ['fn commit_to(', 'fn append_configuration(', 'self.report_configuration_change(&before)']) {
    const remove = await breakAt(line);
    const paused = await pauseAfter(start);
    const caller = paused.callFrames.findIndex(({ functionName }) => functionName.includes('maybe_commit'));
    expect(caller).toBeGreaterThan(0);
    await expect(evaluate(paused, '$index.value', caller)).resolves.toBe(4);
    const commitIndex = await evaluate(paused, 'raft.node().commitIndex');
    for (let frame = 0; frame <= caller + 1; frame++)
      await expect(evaluate(paused, '$self.value.commit_index', frame)).resolves.toBe(commitIndex);
    if (line.includes('&before')) await expect(evaluate(paused, '[index, $index.value]')).resolves.toEqual([5, 5]);
    await remove();
    start = resume;
  }
  await cdp.send('Debugger.disable');
});

test('without a breakpoint, no painted frame says that the run is paused', async () => {
  const { page } = await open('#scenario=figure-8');
  const banners = await page.evaluate(async () => {
    await raft.debugRun();
    raft.setAttribute('speed', '100');
    raft.play();
    const seen = new Set<string | undefined>();
    while (raft.cluster.frame().header.step < 40) {
      await new Promise(requestAnimationFrame);
      seen.add(raft.shadowRoot?.querySelector('.mode-banner')?.textContent);
    }
    return [...seen];
  });
  expect(new Set(banners.map((text) => text?.endsWith('Turn off')))).toEqual(new Set([true]));
});

test('at the pause for an earlier event, the whole page shows its step', { tags: 'chromium' }, async () => {
  const { page, cdp, pauseAfter, evaluate } = await openWithDebugger('#scenario=joint-consensus');
  await page.evaluate(() => void raft.step(122));
  await page.getByRole('tab', { name: 'Events' }).click();
  const row = page.locator('.row.event', { hasText: /S4 rejects/ }).first();
  await row.hover();
  const paused = await pauseAfter(() => row.getByRole('button', { name: /Debug/ }).click());
  const textOf = (part: string) => evaluate(paused, `raft.shadowRoot.querySelector('${part}').innerText`);
  await expect(textOf('.dock')).resolves.toContain('step 114');
  await expect(textOf('.sentence')).resolves.toMatch(/^From JavaScript, Step out.*Step 114/s);
  await cdp.send('Debugger.disable');
});

test('a long log has its true length and positions, and an action during a pause is kept', {
  tags: 'chromium',
}, async () => {
  const { page, problems, cdp, pauseAfter, evaluate, resume, breakAt } = await openWithDebugger('#servers=3&seed=4');
  await page.evaluate(async () => {
    raft.timeout(1);
    raft.deliverAll();
    for (let i = 0; i < 96; i++) raft.cluster.propose(1, `x=${i}`);
    raft.cluster.deliverAll();
    await raft.debugRun();
  });
  await breakAt('let entries = batch.as_slice();', 'self.id == 2');
  let paused = await pauseAfter(() => page.evaluate(() => void setTimeout(raft.tick, 0, 500)));
  const entries = 'self.log.entries';
  await expect(evaluate(paused, `[${entries}.length, ${entries}[70].index, ${entries}.at(-1).index]`)).resolves.toEqual(
    [97, 71, 97],
  );
  for (const unread of ['[5]', '.filter((it) => it.term == 1)'])
    await expect(evaluate(paused, `try { ${entries}${unread} } catch (error) { error.message }`)).resolves.toContain(
      '65 to 96',
    );
  await expect(evaluate(paused, 'raft.crash(3); raft.node(3).id')).resolves.toBe(3);
  paused = await pauseAfter(resume);
  await expect(evaluate(paused, '[raft.node(3) === undefined, raft.servers()[2].role]')).resolves.toEqual([
    true,
    'crashed',
  ]);
  await cdp.send('Debugger.disable');
  expect(problems).toEqual([]);
});

test('the switch asks for the developer tools before it downloads anything', async () => {
  const { page, problems } = await open('#servers=3&seed=4');
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.getByRole('tab', { name: 'Algorithm' }).click();
  await page.getByRole('switch', SWITCH).click();
  await page.locator('.notice', { hasText: 'use the switch again' }).waitFor();
  await page.getByRole('switch', { ...SWITCH, checked: false }).waitFor();
  expect(requests.filter((url) => /raft_debug|debug-glue/.test(url))).toEqual([]);
  expect(problems).toEqual([]);
});

test('the switch stays on in other runs, and a click stops in Rust', { tags: 'chromium' }, async () => {
  const { page, problems, pauses, pauseAfter, evaluate, resume, breakAt } =
    await openWithDebugger('#scenario=figure-8');
  await page.getByRole('tab', { name: 'Algorithm' }).click();
  await pauseAfter(() => page.getByRole('switch', SWITCH).click());
  await resume();
  await page.getByRole('switch', { ...SWITCH, checked: true }).waitFor();
  await page.evaluate(async () => {
    await raft.load({ cluster: { servers: 3, seed: 4 } });
    raft.reset();
    await raft.live();
    raft.cluster.runUntil({ type: 'committed', index: 1 });
  });
  await breakAt('pub fn propose(');
  const paused = await pauseAfter(() =>
    page
      .getByRole('button', { name: /^Write/ })
      .first()
      .click(),
  );
  await expect(evaluate(paused, '[raft.input().type, raft.node().role]')).resolves.toEqual(['propose', 'leader']);
  await resume();
  await page.getByRole('switch', { ...SWITCH, checked: true }).click();
  await page.getByRole('switch', { ...SWITCH, checked: false }).waitFor();
  await page.evaluate(() => raft.write('x', '2'));
  expect(pauses).toHaveLength(2);
  expect(problems).toEqual([]);
});

test('the page shows manual delivery, and Undo takes back one call of the console', async () => {
  const { page, problems } = await open('#servers=3&seed=4');
  const shared = await page.evaluate(async () =>
    Object.keys(await raft.debug()).filter((name) => name in document.createElement('raft-playground')),
  );
  expect(shared).toEqual(['step']);
  await page.evaluate(() => raft.manual(true));
  await page.locator('.notice', { hasText: 'Manual delivery' }).waitFor();
  await page.evaluate(() => {
    raft.timeout(1);
    raft.deliverAll();
  });
  await page.locator('[part~="node"].leader').waitFor();
  for (const step of [4, 3, 0]) {
    await page.getByRole('button', { name: /^Undo/ }).click();
    await expect.poll(() => page.evaluate(() => raft.cluster.frame().header.step)).toBe(step);
  }
  expect(problems).toEqual([]);
});

test('load opens a scenario without a title, and prints why another one fails', async () => {
  const { page } = await open('#servers=5&seed=4');
  const warnings: string[] = [];
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()));
  await expect(page.evaluate(() => raft.load({ cluster: { servers: 3 } }))).resolves.toBe(true);
  await expect(page.evaluate(() => raft.load({ cluster: { servers: 99 } }))).resolves.toBe(false);
  await expect.poll(() => warnings).toContainEqual(expect.stringMatching(/raft\.load: .*99/));
});

test("the Chinese README's blocks stop in handle_append_entries with its arguments, and a logpoint prints", {
  tags: 'chromium',
}, async () => {
  const blocks = blocksOf('docs/guide/README.zh.md');
  const first = blocks.findIndex(({ code }) => code.includes('debugRun'));
  const { page, problems, pauses, pauseAfter, evaluate, scope, resume, breakAt } =
    await openWithDebugger('#servers=3&seed=4');
  const logged: string[] = [];
  page.on('console', (message) => logged.push(message.text()));
  await page.evaluate(`(async () => {${blocks[first]?.code}\n})()`);
  await breakAt('let earlier_vote', "console.log('voter', self.id)");
  await breakAt('fn handle_append_entries(', 'self.id == 3');
  const paused = await pauseAfter(() => page.evaluate(`setTimeout(() => {${blocks[first + 1]?.code}\n})`));
  await expect(evaluate(paused, 'raft.input().type')).resolves.toBe('AppendEntries');
  await expect(scope(paused)).resolves.toMatchObject({ $self: { id: 3 }, $leader: 1, $append: { prev_log_index: 0 } });

  // The element's own `pause` ends the call.
  const step = await evaluate(paused, 'raft.pause(); raft.cluster.frame().header.step');
  await expect(evaluate(paused, `raft.shadowRoot.querySelector('.mode-banner').innerText`)).resolves.toBe(
    `Paused in step ${step}. The page shows the state after this step.`,
  );
  await resume();
  await page.getByRole('button', { name: 'Turn off' }).waitFor();
  await expect(page.evaluate(() => raft.cluster.frame().header.headStep)).resolves.toBe(step);
  expect([pauses.length, logged.includes('voter 2')]).toEqual([1, true]);
  expect(problems).toEqual([]);
});

test.for(['#scenario=figure-8', 'learn/figure-8.html'])('%s shows that debugRun is on, and ends it', async (path) => {
  const { page, problems } = await open(path);
  await page.evaluate(async () => {
    await raft.debugRun();
    await raft.load({ cluster: { servers: 3, seed: 4 } });
  });
  await page.locator('.mode-banner', { hasText: 'Rust breakpoints' }).getByRole('button', { name: 'Turn off' }).click();
  await page.locator('.mode-banner').waitFor({ state: 'detached' });
  await expect(page.evaluate(() => raft.debugTarget.breakpoints()?.stopsInRust)).resolves.toBe(false);
  expect(problems).toEqual([]);
});

test("the manual's first example runs on the object of debug(), and the element's seek ends manual delivery", async () => {
  const { page, problems } = await open('#servers=3&seed=4');
  const warnings: string[] = [];
  page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()));
  const [example] = blocksOf('docs/guide/devtools.md');
  await page.evaluate(`raft.debug().then((raft) => {${example?.code}\n})`);
  await page.locator('[part~="node"].leader').waitFor();
  const states = await page.evaluate(async () => {
    const api = await raft.debug();
    return [api.play, api.pause].map((call) => [call(), raft.playing][1]);
  });
  expect([states, warnings]).toEqual([[true, false], []]);
  await page.evaluate(() => raft.seek(0));
  await expect.poll(() => warnings).toEqual([expect.stringContaining('Manual delivery has ended')]);
  expect(problems).toEqual([]);
});
