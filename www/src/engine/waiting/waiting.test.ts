// `submit`, `waitFor` and `isRaftError`, as a program uses them.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { Cluster, type ClusterConfig, isRaftError, type Membership, RaftError, type Submission } from '../../engine.js';
import { chineseError } from '../../i18n/zh/errors.js';
import { pairsWith } from '../links.js';

const LOST = { code: 'timedOut', reason: 'submissionLost' };

/** A cluster in which S1 leads, and has committed its no-op. */
async function led(config: Partial<ClusterConfig> = {}): Promise<Cluster> {
  const cluster = await Cluster.create({ servers: 3, seed: 1, ...config });
  cluster.timeout(1);
  cluster.deliverAll();
  return cluster;
}

function thrownBy(call: () => unknown): unknown {
  try {
    call();
  } catch (error) {
    return error;
  }
  return undefined;
}

describe('submit', () => {
  test('it gives the same run as the calls that it is built on, and no time passes', async () => {
    using cluster = await led({ spares: 1 });
    using plain = await led({ spares: 1 });
    expect(cluster.submit('x=1')).toMatchObject({ index: 2, term: 1, branch: 0, step: cluster.view().step });
    expect(cluster.submit({ addLearner: 4 })).toMatchObject({ index: 3, term: 1, change: { addLearner: 4 } });
    expect(cluster.view().timeMs).toBe(0);
    cluster.waitFor({ type: 'committed', server: 4, index: 3 });
    plain.propose(1, 'x=1');
    plain.changeMembership({ addLearner: 4 }, { server: 1 });
    plain.runUntil({ type: 'committed', server: 4, index: 3 });
    expect(cluster.save()).toBe(plain.save());
  });

  test("another branch's entry of the same index and term does not complete it", async () => {
    using cluster = await led();
    const before = cluster.view().step;
    const first = cluster.submit('a=1');
    cluster.seek(before);
    const second = cluster.submit('b=2');
    expect(second).toMatchObject({ index: first.index, term: first.term });
    cluster.waitFor(second);
    const refusal = { code: 'invalidArgument', reason: 'submissionOfOtherBranch' };
    expect(thrownBy(() => cluster.waitFor(first))).toMatchObject(refusal);
    for (const copy of [first, { ...first }, JSON.parse(JSON.stringify(first))])
      expect(thrownBy(() => cluster.isComplete(copy))).toMatchObject(refusal);
    expect(cluster.isComplete({ ...second })).toBe(true);

    // The remedy works, also on a branch that inherits the request.
    cluster.switchBranch(0);
    cluster.waitFor(first);
    cluster.seek(before + 1);
    cluster.submit('c=3');
    cluster.waitFor(first);
    expect(cluster.state(1)).toMatchObject({ a: '1' });
  });

  test.for(['x=2', 'x=1'])(
    'after every server is wiped, %s at its index and term does not complete it',
    async (command) => {
      using cluster = await led();
      const first = cluster.submit('x=1');
      cluster.waitFor(first);
      cluster.deliverAll();
      for (const server of [1, 2, 3]) cluster.wipe(server);
      for (const server of [1, 2, 3]) cluster.restart(server);
      cluster.timeout(1);
      cluster.deliverAll();
      const second = cluster.submit(command);
      expect(second).toMatchObject({ index: first.index, term: first.term });
      function expectVerdicts(): void {
        cluster.waitFor(second);
        expect(thrownBy(() => cluster.isComplete(first))).toMatchObject(LOST);
      }
      cluster.crash(3);
      expectVerdicts();

      // The entry is followed to a leader that got it in a message, and to one that got it in a snapshot.
      cluster.snapshot(1);
      cluster.restart(3);
      for (const next of [2, 3]) {
        cluster.advance(500);
        cluster.transferLeadership(next);
        cluster.waitFor(() => cluster.leader() === next && cluster.inspect(next).commitIndex > second.index);
        expectVerdicts();
      }
      expect(cluster.log(3).lastIncludedIndex).toBe(second.index);
    },
  );

  test('it works in a copy of its run, and is refused in another run', async () => {
    using cluster = await led();
    const submission = cluster.submit('x=1');
    using loaded = await Cluster.load(cluster.save());
    loaded.waitFor(submission);
    expect(loaded.state(1)).toEqual({ x: '1' });

    using other = await led({ servers: 5 });
    other.waitFor(other.submit('x=2'));
    for (const value of [submission, { ...submission, branch: 7 }, { index: 2, term: 1 }])
      expect(thrownBy(() => other.isComplete(value as Submission))).toMatchObject({ code: 'invalidArgument' });
  });

  test('without a leader it records nothing, and a refused change stays a step', async () => {
    using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
    for (const request of ['x=1', { addLearner: 4 }])
      expect(thrownBy(() => cluster.submit(request))).toMatchObject({
        code: 'refused',
        message: expect.stringContaining('waitFor'),
        details: { reason: { type: 'noLeader' }, leaderHint: null },
      });
    expect(cluster.actions(0)).toEqual([]);

    const leader = cluster.waitFor(() => cluster.leader());
    const error = thrownBy(() => cluster.submit({ addLearner: 4 }));
    expect(isRaftError(error, 'refused') && error.details).toEqual({
      reason: { type: 'nothingCommitted', term: 1 },
      leaderHint: leader,
    });
    expect(cluster.actions(0)).toHaveLength(1);
  });

  test.for<[unknown, string]>([
    [undefined, 'request'],
    [7, 'request'],
    [{ addLerner: 4 }, 'request.addLerner'],
    [{ remove: 2, server: 3 }, 'request.server'],
    [{ voters: [1, 0] }, 'request.voters[1]'],
  ])('%j is refused at %s', async ([request, path]) => {
    using cluster = await led();
    const hash = cluster.traceHash();
    expect(thrownBy(() => cluster.submit(request as Membership))).toMatchObject({
      code: 'invalidArgument',
      details: { path },
    });
    expect(cluster.traceHash()).toBe(hash);
  });
});

describe('submit while a deposed leader still runs', () => {
  test.for(seedsUpTo(sized({ ci: 20, full: 200 })))(
    'seed %i: requests and refusals are the new leader’s',
    async (seed) => {
      using cluster = await Cluster.create({ servers: 5, spares: 2, seed, rules: { checkQuorum: false } });
      const deposed = cluster.waitFor(() => cluster.leader());
      cluster.waitFor(cluster.submit('x=1'));
      // S1 keeps naming the deposed leader.
      const minority = [deposed, deposed === 1 ? 2 : 1];
      cluster.partition([minority, seedsUpTo(7).filter((id) => !minority.includes(id))]);
      const leader = cluster.waitFor(() => cluster.leader() !== deposed && cluster.leader());
      cluster.waitFor(cluster.submit('x=2'));
      const { lastIndex } = cluster.log(deposed);

      const change = cluster.submit({ addLearner: 6 });
      expect(change.term).toBe(cluster.inspect(leader).currentTerm);
      expect(thrownBy(() => cluster.submit({ addLearner: 7 }))).toMatchObject({
        message: expect.stringMatching(`^S${leader} refuses`),
        details: { reason: { type: 'changePending', index: change.index }, leaderHint: leader },
      });
      cluster.waitFor(change);
      expect(cluster.inspect(leader).configuration.learners).toEqual([6]);
      expect(cluster.inspect(deposed)).toMatchObject({ role: 'leader', status: 'up' });
      expect(cluster.log(deposed).lastIndex).toBe(lastIndex);
    },
  );
});

test('a refusal to make a spare a voter says what to call first', async () => {
  using cluster = await led({ spares: 2 });
  const refusal = () => thrownBy(() => cluster.submit({ voters: [2, 4, 5] })) as RaftError;
  for (const spare of [4, 5]) {
    const call = `waitFor(cluster.submit({ addLearner: ${spare} }))`;
    expect(refusal().message).toContain(`First call ${call}`);
    expect(chineseError(refusal())).toContain(`请先调用 ${call}`);
    if (spare === 5) cluster.crash(spare);
    cluster.submit({ addLearner: spare });
    cluster.advance(100);
  }
  // S5 is a learner now, but has not caught up.
  expect(refusal().message).toMatch(/S5 must be a learner that is caught up.*\)$/);
});

test('submit leaves it to the engine to require exactly one change', async () => {
  using cluster = await led();
  for (const request of [{}, { remove: 2, demote: 3 }])
    expect(() => cluster.submit(request as Membership)).toThrow('exactly one change');
});

describe('waitFor', () => {
  test('it checks before it steps, and returns the value of a function', async () => {
    using cluster = await led();
    const { step } = cluster.view();
    expect(cluster.waitFor(() => cluster.leader(), { withinMs: 0 })).toBe(1);
    expect(cluster.waitFor({ type: 'leader' })).toBeUndefined();
    expect(cluster.view().step).toBe(step);
  });

  test('at its limit it throws, and has given the run that advance gives', async () => {
    using cluster = await led();
    using plain = await led();
    expect(thrownBy(() => cluster.waitFor(() => false, { withinMs: 333 }))).toMatchObject({
      code: 'timedOut',
      message: expect.stringMatching(/333 ms.*withinMs/),
    });
    plain.advance(333);
    expect(cluster.view()).toEqual(plain.view());
  });

  test('it ends when nothing is scheduled, and names deliverAll() when messages are held', async () => {
    using cluster = await led({ network: { manual: true } });
    const write = cluster.submit('x=1');
    expect(() => cluster.waitFor(() => cluster.isComplete(write))).toThrow(/10000 ms.*deliverAll\(\)/);
    for (const server of [1, 2, 3]) cluster.crash(server);
    expect(thrownBy(() => cluster.waitFor(() => false, { withinMs: 1e12 }))).toMatchObject({ code: 'timedOut' });
  });

  test('a wrong argument is refused before any step', async () => {
    using cluster = await led();
    const outcome = cluster.propose(1, 'x=1');
    const hash = cluster.traceHash();
    const goals = [undefined, null, 'leader', {}, outcome, async () => true, { index: 2 }, { type: 'king' }];
    const options = [{ withinMs: -1 }, { withinMs: Number.POSITIVE_INFINITY }, { maxSteps: 1 }, 500];
    const errors = [
      ...goals.map((goal) => thrownBy(() => cluster.waitFor(goal as never))),
      ...options.map((given) => thrownBy(() => cluster.waitFor(() => false, given as never))),
    ];
    expect(errors.filter((error) => !isRaftError(error, 'invalidArgument'))).toEqual([]);
    expect(() => cluster.waitFor(outcome as never)).toThrow('submit()');
    expect(cluster.traceHash()).toBe(hash);
  });

  test('after each change the next is accepted at once, also when the leader is replaced', async () => {
    using cluster = await led({ spares: 2 });
    const changes = [{ addLearner: 4 }, { voters: [1, 2, 4], learners: [5] }, { voters: [2, 4, 5] }, { demote: 2 }];
    cluster.snapshot(1);
    for (const change of changes) cluster.waitFor(cluster.submit(change));
    const { configuration } = cluster.inspect(cluster.waitFor(() => cluster.leader()));
    expect(configuration).toMatchObject({ voters: [4, 5], learners: [2], joint: false });
  });

  test('a change waits for a crashed server that it adds, but not for one that it demotes', async () => {
    using cluster = await led({ spares: 2 });
    for (const server of [3, 4, 5]) cluster.crash(server);
    cluster.waitFor(cluster.submit({ voters: [1, 2], learners: [3] }));
    for (const change of [{ addLearner: 4 }, { voters: [1, 2], learners: [5] }]) {
      const submission = cluster.submit(change);
      expect(thrownBy(() => cluster.waitFor(submission, { withinMs: 500 }))).toMatchObject({
        reason: 'goalNotReached',
      });
    }
  });

  test('an overwritten entry is lost and an earlier one committed, before and after compaction', async () => {
    using cluster = await led();
    const kept = cluster.submit('x=1');
    cluster.deliverAll();
    cluster.partition([[1], [2, 3]]);
    const lost = ['x=2', 'x=3', 'x=4'].map((command) => cluster.submit(command));
    const leader = cluster.waitFor(() => cluster.leader() !== 1 && cluster.leader());
    function expectVerdicts(): void {
      cluster.waitFor(kept);
      for (const write of lost) expect(thrownBy(() => cluster.waitFor(write))).toMatchObject(LOST);
    }
    expectVerdicts();
    for (const command of ['y=1', 'y=2', 'y=3']) cluster.waitFor(cluster.submit(command));
    expectVerdicts();
    cluster.snapshot(leader);
    expect(cluster.log(leader).entries).toEqual([]);
    expectVerdicts();
  });

  test('under crashes, partitions and compaction, it agrees with the committed logs', { tags: 'full' }, async () => {
    const verdicts: string[] = [];
    for (const seed of seedsUpTo(sized({ ci: 12, full: 100 }))) verdicts.push(...(await checkTrial(seed)));
    // Each path through the code was taken.
    expect(new Set(verdicts)).toEqual(new Set(['committed', 'lost', 'committed and compacted', 'lost and compacted']));
  });
});

describe.for(['manual', 'held links'] as const)('with deliveries by hand (%s)', (mode) => {
  async function byHand(config: Partial<ClusterConfig> = {}): Promise<Cluster> {
    const cluster = await Cluster.create({ servers: 3, seed: 1, network: { manual: mode === 'manual' }, ...config });
    if (mode === 'held links')
      for (const pair of pairsWith(cluster.frame(), () => true)) cluster.act({ type: 'holdLink', ...pair });
    cluster.timeout(1);
    while (cluster.inspect(1).commitIndex === 0) {
      cluster.deliverAll();
      cluster.advance(1);
    }
    return cluster;
  }

  test.for<[number, string | Membership]>([
    [3, 'x=1'],
    [3, { voters: [1, 2] }],
    [1, { addLearner: 2 }],
  ])('waitFor throws at once, and changes nothing: %i servers, %j', async ([servers, request]) => {
    using cluster = await byHand({ servers, spares: 1 });
    const submission = cluster.submit(request);
    const before = cluster.view();
    expect(thrownBy(() => cluster.waitFor(submission))).toMatchObject({
      code: 'timedOut',
      reason: 'submissionNeedsDeliveries',
      message: expect.stringContaining('deliverAll()'),
    });
    expect(cluster.isComplete(submission)).toBe(false);
    expect(cluster.view()).toEqual(before);
    cluster.deliverAll();
    expect(cluster.isComplete(submission)).toBe(true);
    cluster.waitFor(submission);
  });

  test('waitFor still waits for a disk, a released message and a recorded delivery', async () => {
    using alone = await byHand({ servers: 1, spares: 1, disk: { latencyMs: 5 } });
    alone.waitFor(alone.submit('x=1'));

    using cluster = await byHand();
    const write = cluster.submit('x=1');
    const { step } = cluster.view();
    cluster.deliver({ to: 2 });
    cluster.advance(30);
    cluster.release({ from: 2 });
    cluster.waitFor(write);
    cluster.seek(step);
    expect(cluster.isComplete(write)).toBe(false);
    cluster.waitFor(write);
    expect(cluster.inspect(1).commitIndex).toBe(write.index);
  });
});

test('isComplete refuses what is no submission', async () => {
  using cluster = await led();
  for (const value of [undefined, { index: 2 }, cluster.propose(1, 'x=1')])
    expect(thrownBy(() => cluster.isComplete(value as never))).toMatchObject({ code: 'invalidArgument' });
});

test('a null server keeps its code, and the message names leader()', async () => {
  using cluster = await Cluster.create({ servers: 3, seed: 1 });
  const nobody = cluster.leader() as number;
  for (const call of [
    () => cluster.propose(nobody, 'x=1'),
    () => cluster.inspect(nobody),
    () => cluster.cut(1, nobody),
  ])
    expect(thrownBy(call)).toMatchObject({
      code: 'invalidArgument',
      message: expect.stringContaining('leader() is null'),
    });
});

test('isRaftError needs the class and the code, and the details of a refusal are always an object', async () => {
  expect(isRaftError(new RaftError('refused', ''), 'timedOut')).toBe(false);
  expect([null, undefined, { code: 'refused' }].some((value) => isRaftError(value, 'refused'))).toBe(false);
  using cluster = await led();
  const error = thrownBy(() => cluster.client('a').retry());
  expect(isRaftError(error, 'refused') && typeof error.details).toBe('object');
});

/** Submits unique commands between random faults, and checks each answer of `waitFor`. Returns the kinds of final answer. */
async function checkTrial(seed: number): Promise<string[]> {
  const random = new Random(seed);
  const servers = random.pick([3, 5]);
  const ids = seedsUpTo(servers);
  using cluster = await Cluster.create({ servers, seed, disk: { latencyMs: 2 } });
  const submitted = new Map<string, Submission>();
  /** The commands that some log has held at or below its server's commit index. Only the test compacts, so none escapes. */
  const committed = new Set<string>();
  const readLogs = (): void => {
    for (const id of ids)
      for (const { index, text } of cluster.log(id).entries)
        if (index <= cluster.inspect(id).commitIndex) committed.add(text);
  };
  const answers: [command: string, isCommitted: boolean][] = [];
  const ask = (command: string, withinMs: number): 'committed' | 'lost' | 'open' => {
    const error = thrownBy(() => cluster.waitFor(submitted.get(command) as Submission, { withinMs }));
    if (error && !isRaftError(error, 'timedOut')) throw error;
    readLogs();
    if (!error) expect(committed, `seed ${seed}`).toContain(command);
    const answer = !error ? 'committed' : (error as RaftError).reason === LOST.reason ? 'lost' : 'open';
    if (answer !== 'open') answers.push([command, answer === 'committed']);
    return answer;
  };
  const withStatus = (status: string) => ids.filter((id) => cluster.inspect(id).status === status);
  const compact = (id: number): void => {
    readLogs();
    if (cluster.inspect(id).lastApplied > cluster.log(id).lastIncludedIndex) cluster.snapshot(id);
  };

  for (let round = 0; round < 25; round++) {
    const victim = cluster.leader() ?? random.pick(ids);
    if (random.chance(0.3)) cluster.partition([[victim], ids.filter((id) => id !== victim)]);
    else if (random.chance(0.5)) cluster.heal();
    if (cluster.leader() !== null) submitted.set(`k${round}=1`, cluster.submit(`k${round}=1`));
    cluster.advance(random.between(0, 20));
    for (const id of withStatus('crashed')) if (random.chance(0.7)) cluster.restart(id);
    if (random.chance(0.2) && withStatus('up').includes(victim)) cluster.crash(victim, { loseUnsynced: true });
    if (submitted.size > 0) ask(random.pick([...submitted.keys()]), random.between(0, 200));
    cluster.advance(random.between(0, 300));
    for (const id of withStatus('up')) if (random.chance(0.1)) compact(id);
  }

  cluster.heal();
  for (const id of withStatus('crashed')) cluster.restart(id);
  cluster.advance(2_000);
  const leader = cluster.waitFor(() => cluster.leader());
  const { lastIncludedIndex } = cluster.log(leader);
  const verdicts = [...submitted].map(
    ([command, { index }]) => `${ask(command, 0)}${index < lastIncludedIndex ? ' and compacted' : ''}`,
  );
  expect(answers, `seed ${seed}`).toEqual(answers.map(([command]) => [command, committed.has(command)]));
  const applied = Object.keys(cluster.state(leader)).map((key) => `${key}=1`);
  expect(new Set(applied)).toEqual(new Set([...submitted.keys()].filter((command) => committed.has(command))));
  return verdicts;
}
