// Where a method of `Cluster` works out what its caller means, and does more than the action of the same name.

import { describe, expect, onTestFinished, test } from 'vitest';
import { Cluster, type ClusterConfig } from '../engine.js';
import { isBroken, pairsWith } from './links.js';

/** A cluster in which S1 leads, and has committed its no-op. */
async function led(config: Partial<ClusterConfig> = {}): Promise<Cluster> {
  const cluster = await Cluster.create({ servers: 3, seed: 1, ...config });
  onTestFinished(() => cluster.dispose());
  cluster.timeout(1);
  cluster.deliverAll();
  return cluster;
}

async function expectReplay(cluster: Cluster): Promise<void> {
  using copy = await Cluster.load(cluster.save());
  expect(copy.traceHash()).toBe(cluster.traceHash());
}

function expectRefusal(cluster: Cluster, call: () => unknown, code: string, advice = ''): void {
  const before = [cluster.save(), cluster.view()];
  expect(call).toThrow(expect.objectContaining({ code, message: expect.stringContaining(advice) }));
  expect([cluster.save(), cluster.view()]).toEqual(before);
}

describe('a change of the voters', () => {
  async function withLearners(): Promise<Cluster> {
    const cluster = await led({ spares: 2, rules: { checkQuorum: false } });
    for (const addLearner of [4, 5]) cluster.waitFor(cluster.submit({ addLearner }));
    return cluster;
  }

  test.for([
    ['changeMembership', {}, [5]],
    ['submit', {}, [5]],
    ['changeMembership', { learners: [] }, []],
    ['submit', { learners: [] }, []],
  ] as const)('by %s with %j leaves the learners %j', async ([method, given, learners]) => {
    const cluster = await withLearners();
    cluster[method]({ voters: [1, 2, 3, 4], ...(given as object) });
    cluster.deliverAll();
    expect(cluster.inspect(1).configuration).toMatchObject({ voters: [1, 2, 3, 4], learners, joint: false });
    await expectReplay(cluster);
  });

  test('goes to the leader whose learners it keeps, while a deposed one runs', async () => {
    const cluster = await withLearners();
    cluster.partition([[1]]);
    const leader = cluster.waitFor(() => cluster.leader() !== 1 && cluster.leader());
    for (const request of ['x=1', { remove: 4 }]) cluster.waitFor(cluster.submit(request));
    cluster.changeMembership({ voters: [2, 3] });
    cluster.advance(200);
    expect(cluster.inspect(leader).configuration).toMatchObject({ voters: [2, 3], learners: [5] });
  });
});

test('propose and submit drop the spaces around a key and its value, which put and act keep', async () => {
  const cluster = await led();
  cluster.propose(1, 'y = 1');
  cluster.submit(' first name =  a = b ');
  cluster.propose(1, ' no assignment ');
  cluster.act({ type: 'propose', server: 1, command: 'a = 1' });
  cluster.client('c').put('b ', ' 2');
  cluster.advance(200);
  expect(cluster.state(1)).toEqual({ y: '1', 'first name': 'a = b', 'a ': ' 1', 'b ': ' 2' });
  expect(cluster.log(1, 4, 1).entries[0]?.text).toBe(' no assignment ');
  await expectReplay(cluster);
});

describe('partition', () => {
  const cuts = (cluster: Cluster) => pairsWith(cluster.frame(), isBroken).map(({ a, b }) => `${a}${b}`);

  test('the servers in no group form one more', async () => {
    const cluster = await led({ servers: 5 });
    cluster.partition([[1, 2]]);
    expect(cuts(cluster)).toEqual(['13', '14', '15', '23', '24', '25']);
    expect(cluster.waitFor(() => cluster.leader() !== 1 && cluster.leader())).toBeGreaterThan(2);
  });

  test.for([false, true])('it replaces an earlier partition, and keeps a held link: %s', async (isHeld) => {
    const cluster = await led({ servers: 5 });
    if (isHeld) cluster.act({ type: 'holdLink', a: 1, b: 3 });
    cluster.partition([[1, 2]]);
    cluster.partition([[1, 2, 3]]);
    expect(cuts(cluster)).toEqual(['14', '15', '24', '25', '34', '35']);
    expect(cluster.frame().link(1, 3)?.held).toBe(Number(isHeld));
    await expectReplay(cluster);
  });

  test('a first partition keeps a cut link, as in the text form', async () => {
    const cluster = await led();
    cluster.cut(1, 2);
    cluster.partition([[3]]);
    expect(cuts(cluster)).toEqual(['12', '13', '23']);
  });

  test.for([
    [[[1, 9]], 'unknownServer', 'no server 9'],
    [[[1, 2], [2]], 'invalidLink', 'S2 is in two groups'],
    [[[1, 2, 3]], 'invalidArgument', 'heal()'],
    [[], 'invalidArgument', 'heal()'],
    [[1, 2], 'invalidArgument', 'groups[0]'],
  ] as const)('%j is refused, and leaves the earlier partition', async ([groups, code, advice]) => {
    const cluster = await led();
    cluster.partition([[1]]);
    expectRefusal(cluster, () => cluster.partition(groups as never), code, advice);
  });
});

describe('lists', () => {
  test('events() has a late failover', async () => {
    const cluster = await led({ servers: 5 });
    cluster.advance(5_000);
    cluster.crash(1);
    cluster.advance(1_000);
    const events = cluster.events();
    expect(events).toHaveLength(cluster.frame().header.events);
    expect(events.filter(({ kind }) => kind === 'becomeLeader')).toHaveLength(2);
    expect(cluster.events({ since: 10 })).toEqual(events.slice(10));
    expect(cluster.events({ since: events.length + 1 })).toEqual([]);
  });

  test('history() and log() have 1,200 writes', async () => {
    const cluster = await led({ servers: 1 });
    for (let i = 0; i < 1_200; i++) cluster.client('a').put('x', String(i), { server: 1 });
    expect(cluster.history()).toHaveLength(1_200);
    expect(cluster.log(1).entries).toHaveLength(1_201);
    expect(cluster.log(1, 1_200).entries).toHaveLength(2);
    cluster.snapshot(1);
    expect(cluster.log(1).entries).toEqual([]);
  });

  test('too many events are an error that says how to read them', { tags: 'full' }, async () => {
    const cluster = await led({ servers: 9 });
    while (cluster.frame().header.events <= 1_000_000) cluster.advance(100_000);
    expect(() => cluster.events()).toThrow(
      expect.objectContaining({ code: 'tooLarge', message: expect.stringContaining('{ since, limit }') }),
    );
    expect(cluster.events({ since: cluster.frame().header.events - 3 })).toHaveLength(3);
  });
});

test('an hour of nine servers passes, or says how to go on', { tags: 'full' }, async () => {
  const cluster = await led({ servers: 9 });
  expect(cluster.advance(3_600_000, { maxSteps: 0 })).toBe(0);
  expect(() => cluster.advance(3_600_000)).toThrow(
    expect.objectContaining({ code: 'timedOut', message: expect.stringContaining('call advanceTo(3600000)') }),
  );
  cluster.advanceTo(3_600_000);
  expect(cluster.view().timeMs).toBe(3_600_000);
});

describe('an extra argument', () => {
  test.for([
    ['drop', [1, 3], 'drop({ from: 1, to: 3 })'],
    ['deliver', [1, 3], 'deliver({ from: 1, to: 3 })'],
    ['delay', [1, 3, 50], 'delay({ from: 1, to: 3 }, 50)'],
    ['tick', [1, 300], 'tickServer(1, 300)'],
    ['step', [5], 'i < 5'],
    ['pause', [2, 'S3'], 'pause(2); pause("S3")'],
    ['timeout', [2, 3], 'timeout(2); timeout(3)'],
    ['heal', [1, 2], 'reconnect(1, 2)'],
    ['partition', [[1], [2, 3]], 'partition([['],
    ['propose', [1, 'x', '1'], "propose(1, 'key=value')"],
    ['submit', ['x', '1'], "submit('key=value')"],
  ] as const)('of %s is refused, with the call that was meant', async ([method, given, meant]) => {
    const cluster = await led();
    cluster.heartbeat(1);
    expectRefusal(cluster, () => Reflect.apply(cluster[method], cluster, given), 'invalidArgument', meant);
  });

  test('is no mistake in a callback or a listener', async () => {
    const cluster = await led();
    cluster.heartbeat(1);
    cluster.messages().forEach(cluster.drop, cluster);
    new Set([2, 3]).forEach(cluster.pause, cluster);
    Reflect.apply(cluster.heal, cluster, [new Event('click')]);
    expect(cluster.messages()).toEqual([]);
    expect(cluster.view().servers.map(({ status }) => status)).toEqual(['up', 'paused', 'paused']);
  });
});

test('without vote stickiness, a wipe is not the certain cause of a stale lease read', async () => {
  using cluster = await Cluster.create({
    servers: 3,
    spares: 1,
    seed: 1,
    options: { leaseDriftPermille: 10 },
    rules: { voteStickiness: false, preVote: false },
  });
  const leader = cluster.waitFor(() => cluster.leader());
  const rival = (leader % 3) + 1;
  cluster.wipe(4);
  cluster.client('a').put('x', '1');
  cluster.advance(100);
  cluster.cut(leader, rival);
  cluster.waitFor(() => cluster.inspect(rival).role === 'leader');
  cluster.cut(leader, (rival % 3) + 1);
  cluster.client('b').put('x', '2', { server: rival });
  cluster.waitFor(() => cluster.history()[1]?.outcome);
  cluster.act({ type: 'clientRead', client: 'c', key: 'x', server: leader, mode: 'lease' });
  expect(cluster.violations().map(({ text }) => text)).toEqual([expect.stringContaining('one possible cause')]);
});
