// What a debugger's expressions give at a line of Rust, compared with the engine's own answers.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Cluster, type EventView } from '../../engine.js';
import { steppedInput, steppedNode, withDebugger } from '../debug-engine/paused-step.js';
import { prepareStep, replayStep } from '../debug-engine/prepare-step.js';
import { beginStep, endStep } from './condition-hint.js';

/** Evaluates an expression before each line of a function, in the cluster's last step. */
async function evaluateIn(cluster: Cluster, method: string, expression: string) {
  const event = cluster.lastEvents()[0] as EventView;
  const evaluate = new Function('raft', `try { return ${expression} } catch (error) { return String(error) }`);
  const raft = { node: steppedNode, input: steppedInput };
  const results: ReturnType<typeof JSON.parse>[] = [];
  const step = await prepareStep(await replayStep(cluster.save(), event), event, {
    module: 'unmapped',
    isLive: true,
    beforeHandler: () => () => {},
    onLine: ({ info }) => void ([method, `Node::${method}`].includes(info.name) && results.push(evaluate(raft))),
  });
  withDebugger({ ...step, server: () => event.server }, [], () => step.engine.debugStep());
  expect(results.length, `lines of ${method}`).toBeGreaterThan(0);
  return results;
}

/** S1 leads three servers, and has this many entries in two terms. */
async function withEntries(count: number) {
  const cluster = await Cluster.create({ servers: 3, seed: 4, network: { manual: true } });
  for (const rule of ['preVote', 'voteStickiness'] as const) cluster.setRule(rule, false);
  for (const upTo of count > 0 ? [count - 3, count] : []) {
    cluster.timeout(upTo === count ? 1 : 2);
    cluster.deliverAll();
    const leader = upTo === count ? 1 : 2;
    while (cluster.log(leader, 1, 1000).entries.length < upTo) cluster.propose(leader, 'x=1');
    cluster.deliverAll();
  }
  return cluster;
}

test.for([
  ['no entry', 0, false],
  ['a few entries', 6, false],
  ['100 entries', 100, false],
  ['a snapshot and no entry', 100, true],
] as const)('the accessors of a log with %s give the answers of the engine', async ([, count, isCompacted]) => {
  using cluster = await withEntries(count);
  if (isCompacted) cluster.snapshot(3);
  const { lastIncludedIndex, lastIncludedTerm, entries } = cluster.log(3, 1, 1000);
  const lastTerm = entries.at(-1)?.term ?? lastIncludedTerm;
  expect(lastIncludedIndex + entries.length).toBe(count);
  cluster.timeout(3);
  const first = async (expression: string) => (await evaluateIn(cluster, 'campaign', expression))[0];

  const { data: request } = cluster.lastEvents({ kinds: ['sent'] })[0] as EventView & { kind: 'sent' };
  expect(await first('[self.log.last_index(), self.log.last_term()]')).toEqual([request.index, lastTerm]);
  expect(await first('[self.log.entries.len(), self.log.entries.is_empty()]')).toEqual([
    entries.length,
    entries.length === 0,
  ]);
  const unread = (index: number) => `RangeError: entry ${index} was not read; raft.log(server) has a whole log`;
  const terms = Array.from({ length: count + 3 }, (_, index) => {
    const entry = entries.find((it) => it.index === index);
    if (index === lastIncludedIndex) return lastIncludedTerm;
    return !entry ? 'None' : index <= count - 32 ? unread(index) : entry.term;
  });
  const termAt = '(_, i) => { try { return self.log.term_at(i) } catch (error) { return String(error) } }';
  expect(await first(`Array.from({ length: ${count + 3} }, ${termAt})`)).toEqual(terms);
  expect(await first(`[self.log.term_at(${count}) == Some(${lastTerm}), self.log.term_at(999) == None]`)).toEqual([
    true,
    true,
  ]);
  expect(await first('self.log.term_at(null)')).toMatch(/^TypeError: term_at takes a log index/);
});

test('role() follows the node through an election', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  const seen = new Set();
  for (const kind of ['becomePreCandidate', 'becomeLeader'] as const) {
    while (cluster.lastEvents({ kinds: [kind] }).length === 0) cluster.step();
    const expression = `[String(self.role()), self.role().is_leader(), self.role() == 'Leader', raft.node(self.id).role]`;
    for (const [role, isLeader, equalsName, ofEngine] of await evaluateIn(cluster, 'event', expression)) {
      expect([role.toLowerCase(), isLeader, equalsName]).toEqual([
        ofEngine.toLowerCase(),
        ...Array(2).fill(ofEngine === 'leader'),
      ]);
      seen.add(role);
    }
  }
  expect([...seen]).toEqual(expect.arrayContaining(['PreCandidate', 'Candidate', 'Leader']));
});

test('the accessors are no fields, and leave nothing behind', async () => {
  using cluster = await withEntries(6);
  cluster.timeout(3);
  const keysOf =
    '(it) => { const keys = Object.getOwnPropertyNames(it); for (const key in it) keys.push(key); return keys }';
  const [[keys, list]] = await evaluateIn(
    cluster,
    'campaign',
    `[[self, self.log, self.log.entries].flatMap(${keysOf}), self.log.entries]`,
  );
  expect(keys).toContain('last_included_index');
  expect(keys.filter((key: string) => /^(role|len|is_empty|last_index|last_term|term_at)$/.test(key))).toEqual([]);
  expect([Array.isArray(list), list.constructor]).toEqual([true, Array]);
  expect(['len' in [], 'is_leader' in String.prototype, 'Some' in globalThis, 'None' in globalThis]).not.toContain(
    true,
  );
});

test("raft.node() has a leader's followers while it sends to them", async () => {
  using cluster = await withEntries(6);
  const progress = () =>
    cluster.inspect(1).progress.map(({ server, nextIndex, matchIndex }) => ({ server, nextIndex, matchIndex }));
  const before = progress();
  cluster.propose(1, 'x=2');
  const lines = await evaluateIn(cluster, 'send_entries', '[raft.node(1).progress, progress.len()]');
  expect([lines[0], lines.at(-1)]).toEqual([
    [before, 2],
    [progress(), 2],
  ]);
  expect(new Set(await evaluateIn(cluster, 'replicate', 'raft.node(1).progress.length'))).toEqual(new Set([2]));
});

test.for(['send_entries', 'send_append', 'send_snapshot_if_needed'])(
  '`peer`, `progress` and `self.leadership.progress` are readable at every line of %s',
  async (method) => {
    using cluster = await withEntries(6);
    cluster.propose(1, 'x=2');
    const lists = '[progress, self.leadership.progress]';
    const lines = await evaluateIn(cluster, method, `[peer.id, ...${lists}.map((it) => it[1].match_index)].join()`);
    expect([...new Set(lines)]).toEqual(['2,6,6', '3,6,6']);
  },
);

test('a name that differs between frames says which function its value is from', async () => {
  using cluster = await withEntries(6);
  cluster.propose(1, 'x=2');
  const label = 'self[Symbol.toStringTag]';
  const inLog = await evaluateIn(cluster, 'Log::append', `[${label}, self.last_index(), self == 'Log']`);
  expect(inLog[0]).toEqual(['Log (in Log::append)', 6, true]);
  expect(new Set(await evaluateIn(cluster, 'send_entries', label))).toEqual(new Set([undefined]));
});

test('a variant with fields equals its name, and keeps its fields', async () => {
  using cluster = await withEntries(6);
  cluster.crash(3);
  cluster.propose(1, 'x=2');
  cluster.deliverAll();
  cluster.restart(3);
  cluster.propose(1, 'x=3');
  cluster.deliver({ from: 1, to: 3 });
  cluster.deliver({ from: 3, to: 1 });
  const expression = `[outcome == 'Conflict', outcome == 'Accepted', self.state == 'Leader', outcome.conflict_index]`;
  expect((await evaluateIn(cluster, 'handle_append_reply', expression))[0]).toEqual([true, false, true, 7]);
});

test('a template literal shows the content of a value, and marks what was not read', async () => {
  using cluster = await withEntries(100);
  cluster.propose(1, 'x=2');
  const text = async (name: string) => (await evaluateIn(cluster, 'send_entries', `\`\${${name}}\``)).at(-1);
  expect(await text('batch.entries')).toBe('[Entry { term: 2, kind: Command(“x=2”) }]');
  expect(await text('peer')).toMatch(/^Progress \{ id: 3, match_index: 100, /);
  expect(await text('self.log.entries')).toMatch(/^\[…, Entry \{ index: 70, .*…\]$/);
});

test('Node::compact has lines, and its request stays the input while the leader sends the snapshot', async () => {
  using cluster = await withEntries(6);
  cluster.crash(3);
  for (const command of ['x=2', 'x=3']) cluster.propose(1, command);
  cluster.deliverAll();
  cluster.snapshot(1);
  expect(new Set(await evaluateIn(cluster, 'compact', 'index'))).toEqual(new Set([8]));
  const inputs = await evaluateIn(cluster, 'send_snapshot_if_needed', 'raft.input().type');
  expect([...new Set(inputs)]).toEqual(['compact', 'persisted']);
});

test('a timeout that an action fires has its request as the input', async () => {
  using cluster = await withEntries(0);
  cluster.timeout(3);
  expect(new Set(await evaluateIn(cluster, 'campaign', 'raft.input().type'))).toEqual(new Set(['campaign']));
});

test('changeRules is the input after a switch, and not after a resume', async () => {
  using cluster = await withEntries(6);
  cluster.pause(1);
  cluster.resume(1);
  expect(await evaluateIn(cluster, 'maybe_commit', 'raft.input()?.type')).not.toContain('changeRules');
  cluster.setRule('commitCurrentTermOnly', false);
  expect(new Set(await evaluateIn(cluster, 'maybe_commit', 'raft.input().type'))).toEqual(new Set(['changeRules']));
});

test('an unknown name is undefined and is named in the hint, and looking at a value reads none', async () => {
  const info = vi.spyOn(console, 'info').mockImplementation(() => {});
  vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => void vi.restoreAllMocks());
  using cluster = await withEntries(6);
  cluster.timeout(3);
  async function first(expression: string) {
    beginStep();
    const [result] = await evaluateIn(cluster, 'campaign', expression);
    endStep(() => false);
    return result;
  }
  const looking =
    "[self.then, self[Symbol.iterator], 'nope' in self, JSON.stringify(self.log)[0], self.log.entries[99]]";
  expect(await first(looking)).toEqual([undefined, undefined, false, '{', undefined]);
  expect(await first('self.curent_term')).toBeUndefined();
  for (const call of ['self.first_retained_index()', 'self.log.entries.iter()', 'self.role().is_follower()'])
    expect(await first(call)).toMatch(/^TypeError/);
  expect(info.mock.calls.map(([, text]) => text.split('\n')[1])).toEqual([
    expect.stringMatching(/^A field takes no/),
    expect.stringMatching(/^Node has no `curent_term`.* current_term, .*role\(\)/),
    expect.stringMatching(/^Node has no `first_retained_index`/),
    expect.stringMatching(/^A list has no `iter`.*: len\(\), is_empty\(\)\.$/),
    expect.stringMatching(/^Role has no `is_follower`.*: is_leader\(\)\.$/),
  ]);
});
