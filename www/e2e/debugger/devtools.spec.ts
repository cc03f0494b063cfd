// Debugging the built site, over the protocol that Chrome's developer tools use.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftConsole, RaftEvent } from '../../src/devtools.js';
import type { Cluster } from '../../src/engine.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useSite } from '../support/harness.js';
import { attachDebugger, breakpointRange, mappedRanges } from './debugger.js';

declare const raft: RaftConsole & Omit<RaftPlayground, 'step'> & { cluster: Cluster };

const site = useSite();
const tags = ['quick', 'chromium'];

/** The site with a paused cluster at step 0. */
async function open() {
  const { page, problems } = await site.visit('#servers=3&seed=4', { reducedMotion: 'reduce' });
  await page.waitForFunction(() => 'help' in ((globalThis as { raft?: object }).raft ?? {}));
  return { page, problems, cdp: await page.context().newCDPSession(page) };
}

/** Runs to the first leader, and returns the event of a kind that came last. */
const electAndFind = (page: Page, kind: RaftEvent['kind']) =>
  page.evaluate((kind) => {
    raft.cluster.runUntil({ type: 'leader' });
    return raft.cluster.lastEvents({ kinds: [kind] })[0] as ReturnType<Cluster['events']>[number];
  }, kind);

/** The offset in the debug module of the line of election.rs that contains `code`. */
async function offsetOf(code: string): Promise<number> {
  const ranges = await mappedRanges(site.url);
  const range = breakpointRange(
    ranges,
    ({ file, text }) => file === 'raft-core/src/node/election.rs' && text.includes(code),
  );
  if (!range) throw new Error(`no instruction is mapped to "${code}"`);
  return range.start;
}

test('stepInto has the causes as its async stack, hits a breakpoint in election.rs and changes nothing', {
  tags,
}, async () => {
  const { page, problems, cdp } = await open();
  const { pauseAfter, evaluate, setBreakpoint } = await attachDebugger(cdp);
  const event = await electAndFind(page, 'voteGranted');
  const hash = await page.evaluate(() => raft.cluster.stateHash());
  const leader = await page.evaluate(() => raft.last('becomeLeader')?.server);
  const downloads = () =>
    performance.getEntriesByType('resource').filter(({ name }) => /raft_debug|debug-glue/.test(name)).length;
  await expect.poll(() => page.evaluate(downloads)).toBe(0);

  const stepInto = () => page.evaluate(async (id) => (await raft.stepInto(id)).stateHash, event.id);
  let done = Promise.resolve('');
  const first = await pauseAfter(() => (done = stepInto()));
  const frames: string[] = [];
  for (let stack = first.asyncStackTrace; stack; stack = stack.parent) frames.push(stack.description ?? '');
  const causes = await evaluate(first, 'causes.concat(event).map((it) => it.text).reverse()');
  expect(causes.length).toBeGreaterThan(3);
  expect(frames.slice(0, causes.length)).toEqual(causes.map((text: string) => expect.stringContaining(text)));

  await setBreakpoint(await offsetOf('fn handle_request_vote'));
  const atHead = await pauseAfter(() => cdp.send('Debugger.resume'));
  expect(atHead.callFrames[0]?.functionName).toContain('handle_request_vote');
  await expect(evaluate(atHead, 'raft.input()')).resolves.toEqual({
    kind: 'message',
    type: 'RequestVote',
    server: event.server,
    from: leader,
    term: 1,
    candidateId: leader,
    lastLogIndex: 0,
    lastLogTerm: 0,
    preVote: false,
    leadershipTransfer: false,
  });

  await setBreakpoint(await offsetOf('self.voted_for = Some(candidate);'));
  const inRust = await pauseAfter(() => cdp.send('Debugger.resume'));
  expect(inRust.callFrames[0]?.functionName).toContain('handle_request_vote');
  // Halfway through the step: the node has adopted the term and has not voted yet.
  await expect(evaluate(inRust, 'raft.node()')).resolves.toMatchObject({
    id: event.server,
    currentTerm: 1,
    votedFor: null,
  });
  await expect(evaluate(inRust, 'raft.servers().length')).resolves.toBe(3);
  await cdp.send('Debugger.resume');
  const stepped = await done;

  // The replay passes the same line, and must not stop there.
  const again = await pauseAfter(() => (done = stepInto()));
  await expect(evaluate(again, 'event.id')).resolves.toBe(event.id);
  await cdp.send('Debugger.disable');
  await done;

  await expect.poll(() => page.evaluate(() => raft.cluster.stateHash())).toBe(hash);
  await page.evaluate((step) => raft.cluster.seek(step), event.step);
  await expect.poll(() => page.evaluate(() => raft.cluster.stateHash())).toBe(stepped);
  expect(problems).toEqual([]);
});

test('every mapped line can hold a breakpoint, and derived code has no lines', { tags: 'chromium' }, async () => {
  const wasm = await WebAssembly.compileStreaming(fetch(new URL('raft_debug_bg.wasm', site.url)));
  // With DWARF in the module, Chrome ignores the source map.
  for (const name of ['.debug_info', '.debug_line']) expect(WebAssembly.Module.customSections(wasm, name)).toEqual([]);
  const lines = (await mappedRanges(site.url)).filter(({ file }) => file.endsWith('.rs'));
  const isKnown = (file: string) => file.startsWith('raft-core/src/') || file === 'raft-core/driver-outline.rs';
  expect(lines.filter(({ file, text }) => !isKnown(file) || text.startsWith('#['))).toEqual([]);
  expect(lines.filter(({ text }) => /\bfn /.test(text)).length).toBeGreaterThan(200);
  const heads = lines.filter(({ text }) => /\bfn /.test(text));
  const prologues = new Set(heads.flatMap(({ file, line, column }) => (column > 0 ? `${file}:${line}` : [])));
  expect(heads.filter(({ file, line }) => !prologues.has(`${file}:${line}`))).toEqual([]);
  // Some compilers give this function no prologue.
  expect(lines.map(({ text }) => text)).toContain('fn fire_timers(&mut self) {');

  const { page, cdp } = await open();
  const { pauseAfter } = await attachDebugger(cdp);
  const { id } = await electAndFind(page, 'voteGranted');
  const { callFrames } = await pauseAfter(() => page.evaluate((id) => void raft.stepInto(id), id));
  const at = (columnNumber: number) => ({
    scriptId: callFrames[1]?.location.scriptId ?? '',
    lineNumber: 0,
    columnNumber,
  });
  const firstLocations = await Promise.all(
    lines.map(({ start }) => cdp.send('Debugger.getPossibleBreakpoints', { start: at(start), end: at(start + 1) })),
  );
  expect(lines.filter(({ start }, i) => firstLocations[i]?.locations[0]?.columnNumber !== start)).toEqual([]);
  await cdp.send('Debugger.disable');
});

test('at most three presses of step-into lead from the pause to the handler of each input', {
  tags: 'chromium',
}, async () => {
  const { page, problems, cdp } = await open();
  const { pauseAfter, evaluate, ignore, press, rangeOf } = await attachDebugger(cdp);
  const ranges = await mappedRanges(site.url);
  await electAndFind(page, 'becomeLeader');
  await page.evaluate(() => {
    raft.cluster.client('a').put('x', '1');
    raft.run(500);
  });
  const events = await page.evaluate(() => raft.cluster.events());
  const ofKind = (kind: string) => events.filter((event) => event.kind === kind);
  const writes = ofKind('entriesAppended').filter(({ index }) => index === 2);
  const cases = [
    [ofKind('electionTimeout')[0], 'fire_timers', { kind: 'timer', type: 'election' }],
    [ofKind('voteGranted').at(-1), 'handle_request_vote', { kind: 'message', type: 'RequestVote' }],
    [ofKind('becomeLeader')[0], 'handle_vote_reply', { type: 'RequestVoteReply', voteGranted: true }],
    [writes[0], 'propose', { kind: 'request', type: 'propose', command: expect.stringContaining('x') }],
    [writes[1], 'handle_append_entries', { type: 'AppendEntries', prevLogIndex: 1, entries: [{ index: 2 }] }],
  ] as const;

  for (const [event, handler, input] of cases) {
    let done: Promise<unknown> = Promise.resolve();
    let paused = await pauseAfter(() => (done = page.evaluate((id) => raft.stepInto(id), event?.id ?? -1)));
    await expect(evaluate(paused, 'input')).resolves.toMatchObject({ server: event?.server, ...input });
    await expect(evaluate(paused, 'source')).resolves.toMatch(/^raft-core\/src\/node\/\w+\.rs:\d+$/);
    await ignore(ranges);
    const stops: string[] = [];
    while (stops.length < 3 && !stops.at(-1)?.includes(`fn ${handler}(`)) {
      paused = await press('Debugger.stepInto', paused, ranges);
      stops.push(rangeOf(paused, ranges)?.text ?? 'JavaScript');
    }
    expect(stops.at(-1)).toContain(`fn ${handler}(`);
    await expect(evaluate(paused, 'raft.input()')).resolves.toMatchObject(input);
    // The caller has a `self` too.
    await expect(evaluate(paused, 'self')).resolves.toBeNull();
    paused = await press('Debugger.stepOver', paused, ranges);
    expect(rangeOf(paused, ranges)?.text).toContain(`fn ${handler}(`);
    await expect(evaluate(paused, 'self.id')).resolves.toBe(event?.server);
    await cdp.send('Debugger.resume');
    await done;
  }
  await expect(page.evaluate(() => raft.input())).rejects.toThrow('raft.stepInto(event)');
  expect(problems).toEqual([]);
});

test('Scope, expressions and conditions have the variables of Rust, and stepping stops only at its lines', {
  tags: 'chromium',
}, async () => {
  const { page, problems, cdp } = await open();
  const { pauseAfter, evaluate, ignore, press, rangeOf, scope, setBreakpoint } = await attachDebugger(cdp);
  const ranges = await mappedRanges(site.url);
  const { id, server } = await electAndFind(page, 'voteGranted');
  const leader = await page.evaluate(() => raft.last('becomeLeader')?.server);
  const globals = await page.evaluateHandle(() => Object.getOwnPropertyDescriptors(globalThis));
  let done: Promise<unknown> = Promise.resolve();
  await pauseAfter(() => (done = page.evaluate((id) => raft.stepInto(id), id)));
  await ignore(ranges);
  await setBreakpoint(await offsetOf('fn handle_request_vote'));
  await setBreakpoint(await offsetOf('let lease = self.lease_left();'), 'term == 2');
  let paused = await pauseAfter(() => cdp.send('Debugger.resume'));
  await expect(evaluate(paused, '[self.id, candidate, term]')).resolves.toEqual([server, leader, 1]);
  await expect(scope(paused)).resolves.toMatchObject({ $self: { id: server }, $request: { pre_vote: false } });

  const stops: string[] = [];
  while (!stops.at(-1)?.includes('self.voted_for = ')) {
    paused = await press('Debugger.stepOver', paused, ranges);
    stops.push(rangeOf(paused, ranges)?.text ?? 'JavaScript');
  }
  expect(stops).toEqual([
    'let pre_vote = request.pre_vote;',
    'match self.decide_vote(candidate, term, request) {',
    'self.event(Event::VoteGranted { candidate, term, pre_vote });',
    'if !pre_vote {',
    'self.restart_election_timer();',
    'if self.voted_for != Some(candidate) {',
    'self.voted_for = Some(candidate);',
  ]);
  expect(paused.callFrames.slice(0, 2).map((it) => it.functionName)).toEqual([
    '$Node::handle_request_vote',
    '$Node::step',
  ]);
  const local = await scope(paused);
  expect(local).toMatchObject({
    $candidate: leader,
    $term: 1,
    $request: { last_log_index: 0, last_log_term: 0, pre_vote: false },
    $reason: null,
    $self: { id: server, current_term: 1, voted_for: 'None' },
  });
  expect(Object.keys(local).filter((name) => name.startsWith('$var'))).toEqual([]);
  await expect(scope(paused, 1)).resolves.toMatchObject({ $message: { from: leader, to: server } });

  paused = await press('Debugger.stepOver', paused, ranges);
  const votes = '[raft.node().votedFor, self.voted_for, candidate, message.from]';
  await expect(evaluate(paused, votes)).resolves.toEqual([leader, leader, leader, leader]);
  await setBreakpoint(await offsetOf('let required_write'), 'term == 1');
  paused = await pauseAfter(() => cdp.send('Debugger.resume'));
  expect(rangeOf(paused, ranges)?.text).toContain('let required_write');
  for (let presses = 0; presses < 6; presses++) {
    paused = await press('Debugger.stepInto', paused, ranges);
    expect(rangeOf(paused, ranges)?.file).toMatch(/\.rs$/);
  }
  await cdp.send('Debugger.disable');
  await done;

  const changed = await page.evaluate(
    (before) =>
      Object.entries(Object.getOwnPropertyDescriptors(globalThis))
        .filter(([name, now]) => Object.entries(now).some(([key, it]) => !Object.is(it, Object(before[name])[key])))
        .map(([name]) => name),
    globals,
  );
  expect(changed).toEqual([]);
  expect(problems).toEqual([]);
});

test('a step that gives no node any input pauses before it starts', { tags: 'chromium' }, async () => {
  const { page, cdp } = await open();
  const { pauseAfter, evaluate } = await attachDebugger(cdp);
  await page.evaluate(() => raft.cluster.crash(2));
  const paused = await pauseAfter(() => page.evaluate(() => void raft.stepInto(raft.last() as RaftEvent)));
  await expect(evaluate(paused, '[raft.node().role, raft.input() === undefined]')).resolves.toEqual(['follower', true]);
  await cdp.send('Debugger.disable');
});

test('"Debug this" and Step out stop at the deciding line, and the page shows that step', { tags }, async () => {
  const { page, problems, cdp } = await open();
  const { pauseAfter, evaluate, rangeOf } = await attachDebugger(cdp);
  const { id, step } = await electAndFind(page, 'becomeLeader');
  const position = () => page.evaluate(() => [raft.cluster.frame().header.timeMs, raft.cluster.stateHash()]);
  await page.evaluate(() => raft.run(100));
  const before = await position();
  const logged: string[] = [];
  page.on('console', (message) => logged.push(message.text()));
  await page.getByRole('tab', { name: 'Events' }).click();
  const row = page.locator('.events .event', { has: page.locator(`[data-event="${id}"]`) });
  const paused = await pauseAfter(() => row.getByRole('button', { name: 'Debug this' }).click());
  await expect(evaluate(paused, 'event.id')).resolves.toBe(id);
  const link = `Source: ${site.url}${await evaluate(paused, 'source')}\n`;
  await expect.poll(() => logged).toContainEqual(expect.stringContaining(link));
  const shown = await evaluate(paused, `raft.shadowRoot.querySelector('.main').innerText`);
  expect(shown).toMatch(new RegExp(`Step out .*decided step ${step}\\..*F8`));
  expect(shown).toContain(`step ${step} of`);
  const inRust = await pauseAfter(() => cdp.send('Debugger.stepOut'));
  const ranges = await mappedRanges(site.url);
  expect(rangeOf(inRust, ranges)?.text).toBe('if answered(true) {');
  await expect(evaluate(inRust, '[granted, pre_vote, raft.node().role]')).resolves.toEqual([true, false, 'candidate']);
  await cdp.send('Debugger.resume');
  await expect
    .poll(() => page.locator('.notice').innerText())
    .toMatch(new RegExp(`^Step ${step} was repeated in the debug engine\\..*“Stop at Rust breakpoints”`));
  await expect(position()).resolves.toEqual(before);
  expect(problems).toEqual([]);
});

test.for(['raft.run(500)', 'raft.play()'])(
  'at the pause of breakOn in %s, the page shows that step',
  {
    tags: 'chromium',
  },
  async (call) => {
    const { page, problems, cdp } = await open();
    const { pauseAfter, evaluate } = await attachDebugger(cdp);
    // Chromium does not paint a page that is paused inside an animation frame.
    await page.evaluate(`const request = requestAnimationFrame;
    void (globalThis.requestAnimationFrame = (work) => request(function onFrame(ms) { work(ms); }))`);
    const script = `raft.seek(0); raft.cluster.fork(); raft.breakOn({ kind: 'becomeLeader' }); ${call}`;
    const paused = await pauseAfter(() => page.evaluate(`void setTimeout(() => { ${script} })`));
    const step = await evaluate(paused, 'after.step');
    const shown = await evaluate(paused, `raft.shadowRoot.querySelector('.main').innerText`);
    expect(shown).toContain(`step ${step}`);
    expect(shown).not.toContain('Nothing has happened yet');
    expect(paused.callFrames.map(({ functionName }) => functionName)).not.toContain('onFrame');
    await cdp.send('Debugger.disable');
    expect(problems).toEqual([]);
  },
);

test('breakOn and a leaderchange listener stop at the step of the election', { tags: 'chromium' }, async () => {
  const { page, problems, cdp } = await open();
  const { pauseAfter, evaluate } = await attachDebugger(cdp);
  const { step, server } = await electAndFind(page, 'becomeLeader');
  const playAgain = () =>
    page.evaluate(() => {
      raft.seek(0);
      raft.setAttribute('speed', '1000');
      raft.play();
    });

  await page.evaluate(() => raft.breakOn({ kind: 'becomeLeader' }));
  const paused = await pauseAfter(playAgain);
  const scope = `[event.step, causes.at(-1).constructor.name, ...[before, after].map((it) => it.servers[${server} - 1].role)]`;
  await expect(evaluate(paused, scope)).resolves.toEqual([step, 'RaftEvent', 'candidate', 'leader']);
  await cdp.send('Debugger.resume');
  await page.waitForFunction(() => !raft.playing);
  await expect.poll(() => page.evaluate(() => raft.cluster.frame().header.step)).toBe(step);

  const atChange = await page.evaluateHandle(() => {
    raft.breakOff();
    const steps: number[] = [];
    raft.addEventListener('leaderchange', (event) => {
      if ((event as CustomEvent).detail.leader === null) return;
      steps.push(raft.cluster.frame().header.step);
      raft.pause();
    });
    return steps;
  });
  await playAgain();
  await page.waitForFunction(() => !raft.playing);
  await expect
    .poll(() => page.evaluate((steps) => [...steps, raft.cluster.frame().header.step], atChange))
    .toEqual([step, step]);
  expect(problems).toEqual([]);
});

test('a call while paused in wasm is refused, and the run goes on', { tags: 'chromium' }, async () => {
  const { page, problems, cdp } = await open();
  const { wasm, pauseAfter, evaluate } = await attachDebugger(cdp);
  let done: Promise<unknown> = Promise.resolve();
  let paused = await pauseAfter(
    () => (done = cdp.send('Runtime.evaluate', { expression: 'debugger; raft.cluster.step()' })),
  );
  while (paused.callFrames.filter(({ location }) => wasm.has(location.scriptId)).length < 2) {
    paused = await pauseAfter(() => cdp.send('Debugger.stepInto'));
  }
  for (const call of ['raft.cluster.view()', 'raft.servers()', 'raft.step()', 'raft.cluster.crash(1)']) {
    await expect(evaluate(paused, `try { ${call} } catch (error) { error.code }`), call).resolves.toBe('engineBusy');
  }
  // The element's own methods report a refusal instead of throwing it.
  await evaluate(paused, 'raft.refresh(); raft.seek(0)');
  await cdp.send('Debugger.disable');
  await done;
  await expect(page.evaluate(() => raft.step().map(({ step }) => step))).resolves.toContain(2);
  expect(problems).toEqual([]);
});

test('the tracks are in a recorded trace', { tags: 'chromium' }, async () => {
  const { page } = await open();
  await site.browser.startTracing(page, { categories: ['blink.user_timing'] });
  const leader = await page.evaluate(() => {
    raft.tracks(true);
    raft.cluster.runUntil({ type: 'leader' });
    raft.cluster.client('a').put('x', '1');
    raft.run(200);
    raft.tracks(false);
    return raft.last('becomeLeader')?.server;
  });
  const { traceEvents }: { traceEvents: { name: string; args: { detail?: string } }[] } = JSON.parse(
    String(await site.browser.stopTracing()),
  );
  const spans = traceEvents.flatMap(({ name, args }) => {
    const { dataType, trackGroup, track } = JSON.parse(args.detail ?? '{}').devtools ?? {};
    return dataType === 'track-entry' ? [`${trackGroup}/${track}: ${name}`] : [];
  });
  expect(spans).toEqual(
    expect.arrayContaining([
      ...[1, 2, 3].map((id) => `Raft/S${id}: Follower, term 0`),
      `Raft/S${leader}: Election, term 1`,
      `Raft/S${leader}: Leader, term 1`,
      'Raft/Client a: put x 1',
    ]),
  );
});

test('acting from the console redraws the page, and values have a custom formatter', { tags }, async () => {
  const { page, problems, cdp } = await open();
  await page.evaluate(() => raft.cluster.crash(2));
  await page.locator('[part~="node"].crashed').waitFor();

  await cdp.send('Runtime.enable');
  await cdp.send('Runtime.setCustomObjectFormatterEnabled', { enabled: true });
  const { result } = await cdp.send('Runtime.evaluate', { expression: 'raft.servers()[1]', generatePreview: true });
  expect([result.className, result.customPreview?.header]).toEqual([
    'ServerState',
    expect.stringContaining('S2 crashed'),
  ]);
  expect(problems).toEqual([]);
});
