// The console's actions on a cluster without an element.
// @module-tag basic

import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { attach } from '../devtools.js';
import { Cluster } from '../engine.js';
import { Decoder } from './reader/decode.js';

const warnings: string[] = [];
beforeEach(() => {
  warnings.length = 0;
  vi.spyOn(console, 'info').mockImplementation(() => {});
  vi.spyOn(console, 'warn').mockImplementation((...parts) => warnings.push(parts.at(-1)));
  return () => vi.restoreAllMocks();
});

async function start() {
  const cluster = await Cluster.create({ servers: 3, spares: 1, seed: 4, rules: { preVote: false } });
  onTestFinished(() => cluster.dispose());
  const raft = attach(cluster);
  raft.manual(true);
  return { cluster, raft };
}

const kinds = (events: { kind: string }[]) => events.map(({ kind }) => kind);

test('an election, a write, a snapshot and a new server, by hand', async () => {
  const { cluster, raft } = await start();
  expect(kinds(raft.tickServer(1, 300))).toContain('becomeCandidate');
  expect(kinds(raft.deliver(raft.messages()[0] ?? 0))).toContain('voteGranted');
  expect(kinds(raft.drop({ to: 3 }))).toContain('lost');
  expect(kinds(raft.deliver({ from: 2 }))).toContain('becomeLeader');
  for (const request of [() => raft.write('x', '1'), () => raft.read('x')]) {
    request();
    for (let round = 0; round < 3; round++) {
      raft.deliverAll();
      raft.tick(20);
    }
  }
  expect(cluster.history()).toMatchObject(Array(2).fill({ client: 'console', outcome: 'ok' }));
  raft.snapshot(1);
  expect(raft.log(1)).toEqual([]);
  raft.changeMembership({ addLearner: 4 });
  raft.deliverAll();
  expect(cluster.state(4)).toEqual({ x: '1' });
  expect(kinds([...raft.crash('S2'), ...raft.restart(2)])).toEqual(expect.arrayContaining(['crashed', 'restarted']));
});

test('in manual mode no message arrives by itself, not even after a partition has healed', async () => {
  const { cluster, raft } = await start();
  raft.tick(1000);
  raft.partition([[1], [2, 3]]);
  raft.heal();
  raft.tick(1000);
  expect([cluster.frame().cut(1, 2), raft.last('delivered')]).toEqual([false, undefined]);
  raft.manual(false);
  raft.tick(1000);
  expect(raft.last('becomeLeader')).toBeDefined();
});

test('deliverAll stops at breakOn, and then goes on in the order of Cluster.deliverAll', async () => {
  const [{ cluster, raft }, other] = [await start(), await start()];
  raft.breakOn({ kind: 'becomeLeader' });
  other.raft.breakOn({ kind: 'becomeLeader' });
  raft.timeout(1);
  raft.deliverAll();
  expect(raft.breakpoints()).toMatchObject([{ hits: 1, here: true }]);
  raft.deliverAll();
  other.cluster.timeout(1);
  other.cluster.deliverAll();
  expect(other.raft.breakpoints()).toMatchObject([{ hits: 0 }]);
  expect(cluster.traceHash()).toBe(other.cluster.traceHash());
});

test('kept entries, a slow restore, and the compaction that made its snapshot necessary', async () => {
  const { raft } = await start();
  raft.manual(false);
  raft.elect(1);
  raft.run(100);
  raft.crash(3);
  raft.setRestoreLatency(3, 500);
  const compactions = [2, 2, 1].map((keep, i) => {
    raft.write('x', i);
    raft.run(100);
    return raft.snapshot(1, { keep }).find(({ kind }) => kind === 'logCompacted')?.id;
  });
  expect(raft.log(1).map(({ index }) => index)).toEqual([4]);
  raft.restart(3);
  raft.run(300);
  expect(raft.inspect(3)).toMatchObject({ restoreLatencyMs: 500, lastApplied: 0, snapshot: { lastIncludedIndex: 4 } });
  raft.run(500);
  // S3 needs entry 2, which the first two snapshots have kept.
  const chain = raft.why(raft.last('restored'));
  expect(chain.filter(({ kind }) => kind === 'logCompacted').map(({ id }) => id)).toEqual(compactions.slice(2));
  expect(chain.at(-1)?.kind).toBe('restored');
  expect(kinds(raft.why(raft.last('becomeLeader')))).not.toContain('logCompacted');
  expect(() => raft.snapshot(1, 2 as never)).toThrow('raft.snapshot(1); raft.snapshot(2)');
});

test.for([
  ['tick', [-1]],
  ['tickServer', [9]],
  ['deliver', []],
  ['deliverAll', [{ to: 9 }]],
  ['drop', [77]],
  ['manual', ['on']],
  ['timeout', ['leader']],
  ['write', ['x']],
  ['read', []],
  ['crash', [0]],
  ['restart', [1]],
  ['partition', [[1], [2, 3]]],
  ['snapshot', []],
  ['snapshot', [1, { keep: -1 }]],
  ['setRestoreLatency', [1]],
  ['changeMembership', [{ add: 4 }]],
  ['debugRun', [1]],
] as const)('a wrong call of %s shows a right one, and changes nothing', async ([name, args]) => {
  const { cluster, raft } = await start();
  const saved = cluster.save();
  await expect(async () => Reflect.apply(raft[name], raft, args)).rejects.toMatchObject({
    name: 'RaftError',
    message: expect.stringContaining(`raft.${name}(`),
  });
  expect(cluster.save()).toBe(saved);
});

test('the errors for a missing spare and for a line number name the remedy', async () => {
  const { cluster, raft } = await start();
  expect(() => cluster.changeMembership({ addLearner: 5 })).toThrow(
    expect.objectContaining({
      code: 'unknownServer',
      reason: 'noSuchServer',
      message: expect.stringContaining('spares'),
    }),
  );
  expect(() => raft.changeMembership({ addLearner: 5 })).toThrow('#servers=3&spares=1');
  expect(() => raft.breakOn({ line: 653 } as never)).toThrow(
    /^options\.line .* invariant, when, skip.*raft\.debugRun/s,
  );
});

test('debugRun(false) wins over a request that is still loading', async () => {
  const { cluster, raft } = await start();
  await Promise.all([raft.debugRun(), raft.debugRun(false)]);
  const save = vi.spyOn(cluster, 'save');
  raft.step();
  expect(save).not.toHaveBeenCalled();
  await raft.debugRun();
  raft.step();
  expect(save).toHaveBeenCalledOnce();
});

/** Calls `typed` once from inside the debug engine, as the console of a paused debugger would. */
function atNextPause(typed: () => void): void {
  const spy = vi.spyOn(Decoder.prototype, 'variable').mockImplementation(() => {
    spy.mockRestore();
    typed();
    return null;
  });
}

test('play, pause and seek work without an element, and are not copied onto one', async () => {
  const { cluster, raft } = await start();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const header = () => cluster.frame().header;
  raft.manual(false);
  raft.play();
  vi.advanceTimersByTime(80);
  raft.pause();
  vi.advanceTimersByTime(80);
  expect(header().timeMs).toBe(80);
  raft.breakOn({ kind: 'becomeLeader' });
  raft.play();
  vi.advanceTimersByTime(5_000);
  expect([header().step, vi.getTimerCount()]).toEqual([raft.last('becomeLeader')?.step, 0]);
  raft.seek(2);
  expect(header().step).toBe(2);
  raft.seek(1e6);
  expect(header().step).toBe(header().headStep);
  expect(Object.keys(raft).filter((name) => ['play', 'pause', 'seek'].includes(name))).toEqual([]);
  raft.play();
  cluster.dispose();
  vi.advanceTimersByTime(80);
  expect(vi.getTimerCount()).toBe(0);
});

test('with debugRun, a warning comes before a long call, which still runs to its end', async () => {
  const { cluster, raft } = await start();
  raft.run(1000);
  await raft.debugRun();
  raft.run(10);
  expect(warnings).toEqual([]);
  const seen: string[] = [];
  atNextPause(() => seen.push(...warnings));
  raft.run(1000);
  expect([seen, cluster.frame().header.timeMs]).toEqual([[expect.stringContaining('raft.debugRun(false)')], 2010]);
});

test('each action during a pause warns that it skips breakpoints, and the paused call goes on', async () => {
  const { cluster, raft } = await start();
  await raft.debugRun();
  atNextPause(() => {
    cluster.crash(3);
    raft.restart(3);
    raft.step(2);
  });
  raft.run(900);
  expect(warnings).toEqual(Array(3).fill(expect.stringContaining('skips every breakpoint')));
  expect(cluster.frame().header.timeMs).toBe(900);
});

test.for([
  ['deliverAll', []],
  ['run', [500]],
  ['step', [20]],
] as const)('pause() or a seek during a pause ends %s with the paused step', async ([name, args]) => {
  const { cluster, raft } = await start();
  const header = () => cluster.frame().header;
  const call = () => Reflect.apply(raft[name], raft, args);
  raft.manual(false);
  raft.timeout(1);
  cluster.runUntil({ type: 'message', kind: 'RequestVoteReply' });
  await raft.debugRun();
  const { step } = header();
  atNextPause(raft.pause);
  call();
  expect(header().step).toBe(step + 1);
  atNextPause(() => raft.seek(step));
  call();
  expect([header().step, header().headStep, cluster.branches().length]).toEqual([step, step + 2, 1]);
  // Reading another step is no seek.
  atNextPause(() => raft.diff(0));
  call();
  expect(header().step).toBeGreaterThan(step + 1);
});

test('the console says once that a seek has ended manual delivery', async () => {
  const { cluster, raft } = await start();
  raft.timeout(1);
  raft.diff(0);
  raft.seek(cluster.frame().header.step - 1);
  await null;
  expect(warnings).toEqual([]);
  raft.seek(0);
  raft.manual(true);
  cluster.seek(0);
  await null;
  raft.manual(true);
  raft.manual(false);
  await null;
  expect(warnings).toEqual(Array(2).fill(expect.stringContaining('Manual delivery has ended')));
});

test('every call reads a server in the same way, and a number is a value', async () => {
  const hashes = new Set<string>();
  for (const name of [() => 1, () => 'S1', () => 'leader', (rows: object[]) => rows[0]]) {
    const { cluster, raft } = await start();
    raft.timeout(1);
    raft.deliverAll();
    const server = name(raft.servers()) as 'leader';
    raft.write('x', server === 'leader' ? 1 : '1', { server });
    raft.read('x', { server });
    raft.tickServer(server, 60);
    raft.deliver({ from: server, to: 'S2' });
    raft.drop({ from: server });
    raft.deliverAll({ to: server });
    raft.deliverAll();
    raft.changeMembership({ addLearner: 'S4' }, { server });
    expect(raft.log(server)[1]?.text).toContain('x=1');
    raft.snapshot(server);
    raft.partition([[server], ['S2', 3]]);
    await raft.debugRun();
    let node: number | undefined;
    atNextPause(() => {
      node = raft.node(server)?.id;
    });
    raft.tickServer(2);
    raft.breakOn({ server, when: { type: 'leader', server } as never });
    expect([node, raft.breakpoints()]).toMatchObject([1, [{ when: { server: 1, while: { server: 1 } } }]]);
    raft.crash(server);
    hashes.add(cluster.traceHash());
  }
  expect(hashes.size).toBe(1);
  const { raft } = await start();
  const refused = (message: RegExp) =>
    expect.objectContaining({ code: 'invalidArgument', message: expect.stringMatching(message) });
  expect(() => raft.crash('leader')).toThrow(refused(/no running server is leader/));
  expect(() => raft.crash('first' as never)).toThrow(refused(/'S1', or 'leader', got "first"/));
});

test('the errors for too long a time name one limit, and keep their codes', async () => {
  const { raft } = await start();
  raft.tick(5);
  for (const [ms, code] of [
    [1e12, 'invalidArgument'],
    [1e9, 'outOfRange'],
    [-1, 'invalidArgument'],
  ] as const)
    expect(() => raft.tick(ms)).toThrow(
      expect.objectContaining({ code, message: expect.stringContaining('from 0 to 999999995,') }),
    );
});

test('a call that stops at its limit of steps throws, and says how to go on', { tags: 'full' }, async () => {
  const { cluster, raft } = await start();
  raft.manual(false);
  expect(() => raft.tick(1e8)).toThrow(
    expect.objectContaining({ code: 'timedOut', message: expect.stringMatching(/call raft\.run\([\d.]+\) to go on/) }),
  );
  expect(cluster.frame().header.step).toBeGreaterThanOrEqual(1_000_000);
});
