// The console API on a headless cluster.
// @module-tag basic

import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { attach, type ClusterState, type RaftEvent } from '../devtools.js';
import { Instance } from '../engine/loading/instance.js';
import { Cluster } from '../engine.js';

const info = vi.fn();
beforeEach(() => void vi.spyOn(console, 'info').mockImplementation(info.mockReset()));
afterEach(() => void vi.restoreAllMocks());

async function start() {
  const cluster = await Cluster.create({ servers: 3, seed: 4 });
  return { cluster, raft: attach(cluster) };
}

async function elected() {
  const { cluster, raft } = await start();
  cluster.runUntil({ type: 'leader' });
  const event = raft.last('becomeLeader') as RaftEvent;
  return { cluster, raft, event, leader: event.server as number };
}

test('servers, messages and logs are rows with a few columns', async () => {
  const { cluster, raft, leader } = await elected();
  cluster.runUntil({ type: 'message', kind: 'AppendEntries' });
  expect(raft.messages()).toContainEqual(expect.objectContaining({ kind: 'AppendEntries', from: leader }));
  cluster.runUntil({ type: 'committed', server: leader, index: 1 });
  cluster.propose(leader, 'x=1');
  expect({ ...raft.servers()[leader - 1] }).toEqual({
    id: leader,
    role: 'leader',
    currentTerm: 1,
    votedFor: leader,
    lastIndex: 2,
    commitIndex: 1,
    lastApplied: 1,
    membership: 'voter',
  });
  expect(raft.log(leader)).toMatchObject([
    { index: 1, kind: 'noop', committed: true },
    { index: 2, text: 'x=1', committed: false },
  ]);
});

test('why without an event explains the current step, also at the end of a staging move', async () => {
  const info = vi.spyOn(console, 'info').mockImplementation(() => {});
  onTestFinished(() => info.mockRestore());
  using cluster = await Cluster.create({ servers: 3, seed: 4 });
  const raft = attach(cluster);
  expect(() => raft.why()).toThrow('step 0 has no event to explain');
  expect(() => raft.why(raft.last('becomeLeader'))).toThrow('there is no such event yet');
  raft.elect(2);
  expect(raft.why().at(-1)).toMatchObject({ kind: 'becomeLeader', server: 2 });
  raft.seek(raft.last('voteGranted')?.step ?? 0);
  expect(raft.why().at(-1)).toEqual(raft.last('voteGranted'));
});

test('step returns the events of its steps, and why prints their causes', async () => {
  const { cluster, raft, event } = await elected();
  const since = cluster.frame().header.events;
  expect(raft.step(3).map(({ id }) => id)).toEqual(cluster.events({ since }).map(({ id }) => id));
  expect(cluster.frame().header.step).toBe(event.step + 3);
  const chain = raft.why(event);
  expect(chain.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['electionTimeout', 'becomeLeader']));
  expect(info.mock.lastCall?.[1].split('\n')).toHaveLength(chain.length);
});

test('diff names what changed and leaves the run where it was', async () => {
  const { cluster, raft, event, leader } = await elected();
  cluster.advance(33.5);
  const saved = cluster.save();
  expect(raft.diff(event.step - 1, event.step)).toEqual(
    expect.arrayContaining([
      { what: `S${leader}.role`, before: 'candidate', after: 'leader' },
      { what: `S${leader}.lastIndex`, before: 0, after: 1 },
    ]),
  );
  expect(raft.diff(2, 2)).toEqual([]);
  expect(cluster.save()).toBe(saved);
});

test('breakOn stops at the step of its event, with the state before and after', async () => {
  const { event, leader } = await elected();
  const { cluster, raft } = await start();
  raft.breakOn({ when: ({ kind }) => kind === 'becomeLeader' });
  raft.run(5_000);
  expect(cluster.frame().header).toMatchObject({ step: event.step, headStep: event.step });
  const scope: { before: ClusterState; after: ClusterState } = info.mock.lastCall?.[1];
  expect([scope.before, scope.after].map(({ servers }) => servers[leader - 1]?.role)).toEqual(['candidate', 'leader']);

  raft.breakOff();
  raft.breakOn({ when: { type: 'committed', index: 1 } });
  expect(raft.step(1_000).map(({ kind }) => kind)).toContain('commitAdvanced');
  expect(raft.breakpoints()).toMatchObject([{ hits: 1, here: true }]);
});

test('a predicate that throws is reported and stops the run', async () => {
  const { cluster, raft } = await start();
  const error = vi.spyOn(console, 'error').mockImplementation(() => {});
  raft.breakOn({ when: () => JSON.parse('') });
  raft.run(5_000);
  expect([cluster.frame().header.step, error.mock.calls.length]).toEqual([1, 1]);
});

test('stepInto repeats a step of a run that needs the consistency checkers', async () => {
  const scenario = JSON.parse(readFileSync(new URL('../../../scenarios/split-brain.json', import.meta.url), 'utf8'));
  scenario.script.push({ expect: { type: 'history', level: 'linearizable' } });
  const cluster = await Cluster.fromScenario(scenario);
  const raft = attach(cluster);
  cluster.runScript();
  const event = raft.last('becomeLeader') as RaftEvent;
  const saved = cluster.save();
  const { stateHash } = await raft.stepInto(event);
  expect(cluster.save()).toBe(saved);
  cluster.seek(event.step);
  expect(stateHash).toBe(cluster.stateHash());
  expect(raft.node()).toBeUndefined();
});

test('a wrong argument is refused and changes nothing', async () => {
  const { cluster, raft } = await elected();
  const saved = cluster.save();
  const calls = [
    () => attach({} as never),
    () => raft.log(9),
    () => raft.last('elected' as never),
    () => raft.step(-1),
    () => raft.run(Number.NaN),
    () => raft.why(99_999),
    () => raft.why(undefined as never),
    () => raft.diff(0, 99_999),
    () => raft.breakOn({}),
    () => raft.breakOn(null as never),
    () => raft.breakOn({ kind: 'becomeLeader', when: 'x' as never }),
    () => raft.breakOff(7),
    () => raft.stepInto(99_999),
    () => raft.tracks('on' as never),
  ];
  for (const call of calls) await expect(async () => call(), String(call)).rejects.toMatchObject({ name: 'RaftError' });
  expect([cluster.save(), raft.breakpoints()]).toEqual([saved, []]);
});

test('a call from inside another call is refused, and the instance goes on', async () => {
  const instance = await Instance.make({}, ['create'], ({ Simulation }) => Simulation.create({ servers: 3, seed: 4 }));
  const step = () => instance.change('step', [], (simulation) => simulation.step());
  instance.look(() => expect(step).toThrow(expect.objectContaining({ code: 'engineBusy' })));
  expect(step()).toBe(true);
});

test('the tracks have the lane of a client whose request starts a branch', async () => {
  const { cluster, raft, event, leader } = await elected();
  const measure = vi.spyOn(performance, 'measure');
  raft.run(500);
  cluster.seek(event.step);
  raft.tracks(true);
  cluster.client('a').put('x', '1');
  cluster.crash(leader);
  raft.run(1000);
  raft.tracks(false);
  expect(cluster.branches()).toHaveLength(2);
  const spans = measure.mock.calls.map(([name, options]) => [
    (options as PerformanceMeasureOptions).detail.devtools.track,
    name,
  ]);
  expect(spans).toContainEqual(['Client a', 'put x 1']);
  expect(spans).toContainEqual([`S${leader}`, 'Crashed']);
});

test('stepBack goes back, at most to the start, and help lists it', async () => {
  const { cluster, raft } = await start();
  raft.step(5);
  const steps = [undefined, 2, 9].map((n) => {
    raft.stepBack(n);
    return cluster.frame().header.step;
  });
  expect(steps).toEqual([4, 2, 0]);
  expect(() => raft.stepBack(-1)).toThrow('Example: raft.stepBack()');
  raft.help();
  expect(info.mock.lastCall?.[0]).toContain('raft.stepBack()');
});

test('help has an example of every member', async () => {
  const { raft } = await start();
  raft.help();
  for (const name of Object.keys(raft)) expect(info.mock.lastCall?.[0]).toContain(`raft.${name}(`);
});

async function campaigning() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const { cluster, raft } = await start();
  raft.manual(true);
  raft.tickServer(1, 300);
  return { cluster, raft, warnings: () => warn.mock.calls.map(([, text]) => text) };
}

test('under manual delivery, a replay of deliveries says how to branch, and that advice works', async () => {
  const { cluster, raft, warnings } = await campaigning();
  const delivers = () => raft.tick(5).some(({ kind }) => kind === 'delivered');
  raft.deliverAll();
  expect(warnings()).toEqual([]);
  raft.seek(4);
  expect(delivers()).toBe(true);
  expect(warnings()).toEqual([expect.stringContaining('raft.cluster.fork()')]);
  raft.seek(4);
  cluster.fork();
  expect(delivers()).toBe(false);
});

test('servers() tells voters, learners, spares and removed servers apart', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 2, seed: 4 });
  const raft = attach(cluster);
  const column = () => raft.servers().map(({ membership }) => membership);
  expect(column()).toEqual(['voter', 'voter', 'voter', 'spare', 'spare']);
  cluster.waitFor(() => cluster.leader());
  for (const request of ['x=1', { addLearner: 4 }, { remove: 3 }]) cluster.waitFor(cluster.submit(request));
  expect(column()).toEqual(['voter', 'voter', 'removed', 'learner', 'spare']);
  expect(raft.diff(0).filter(({ what }) => what.endsWith('membership'))).toEqual([]);
});

test('deliver() delivers the oldest message, and an undefined message is still refused', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 4, network: { manual: true } });
  const raft = attach(cluster);
  raft.timeout(1);
  expect(() => raft.deliver(undefined as never)).toThrow('Example: raft.deliver(');
  const events = Reflect.apply(raft.deliver, raft, []);
  expect(events).toContainEqual(expect.objectContaining({ kind: 'delivered', server: 2 }));
});
