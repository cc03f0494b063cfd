// Compares the milestones of random runs with logs, frames and the client history, at every step.
// @module-tag basic

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { testSample } from '../../../testing/sample.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { Cluster, RaftError, ROLE, STATUS } from '../../engine.js';
import { entryIn } from '../logs/entry-history.js';
import { isWrite, Milestones, type MilestoneType, milestonesAround, type WriteEntry } from './index.js';

const TYPES =
  `campaigned voteRefused electionLost splitVote elected steppedDown leaderCrashed transferAborted called answered appended committed
  superseded overwritten lost snapshotInstalled compacted violation`.split(/\s+/) as MilestoneType[];
const OUTCOMES = { confirmed: 'ok', mismatch: 'ok', refused: 'fail', failed: 'fail', unanswered: 'unknown' };

/** Returns a function that checks the milestones of the step that has just been made. */
function checker(run: Cluster, milestones: Milestones, isSafe: boolean) {
  const copy = () => run.frame().servers.map((server) => ({ ...server }));
  const leaders = (servers: typeof before) =>
    servers.flatMap(({ id, role, status, term }) =>
      role === ROLE.leader && status !== STATUS.crashed ? `${id} ${term}` : [],
    );
  const keyOf = ({ index, term }: WriteEntry) => `${index} ${term}`;
  const has = (id: number, { index, term }: WriteEntry, state: Pick<Cluster, 'log'> = run) =>
    entryIn(state, id, index)?.term === term;
  let before = copy();
  return () => {
    const { step, timeMs } = run.frame().header;
    const after = copy();
    const now = <T extends MilestoneType>(type: T) => milestones.of(type, step - 1);
    const changed = (type: 'elected' | 'steppedDown') => now(type).map(({ server, term }) => `${server} ${term}`);
    const survivors = leaders(before.filter(({ id }) => after[id - 1]?.status !== STATUS.crashed));
    expect(now('leaderCrashed').length).toBe(leaders(before).length - survivors.length);
    const expected = [...survivors, ...changed('elected')].filter((one) => !changed('steppedDown').includes(one));
    expect(expected.sort().join()).toBe(leaders(after).join());

    for (const { server, term, cause } of now('steppedDown')) {
      const hasHigherTerm = (after[server - 1]?.term ?? 0) > term;
      expect(hasHigherTerm).toBe(cause.type === 'higherTerm' || cause.type === 'transfer');
      if (cause.type === 'higherTerm' && isSafe) expect(after[cause.from - 1]?.term).toBeGreaterThanOrEqual(term);
    }
    for (const { server } of now('electionLost'))
      expect([ROLE.candidate, ROLE.preCandidate]).toContain(before[server - 1]?.role);
    for (const { voter, server, why } of now('voteRefused'))
      if (why === 'alreadyVoted') expect([null, server]).not.toContain(run.inspect(voter).votedFor);
    for (const { server, target } of now('transferAborted')) expect(before[server - 1]?.transferTarget).toBe(target);

    for (const entry of now('appended')) {
      expect(entryIn(run, entry.server, entry.index)).toMatchObject({
        term: entry.term,
        text: expect.stringContaining(entry.call.key),
      });
      expect(before[entry.server - 1]?.lastIndex).toBe(entry.index - 1);
    }
    // Every command that a leader has added belongs to a request.
    for (const { id, role, lastIndex } of after) {
      const isNew = role === ROLE.leader && lastIndex > (before[id - 1]?.lastIndex ?? 0);
      if (isNew && entryIn(run, id, lastIndex)?.kind === 'command')
        expect(now('appended').at(-1)?.index).toBe(lastIndex);
    }
    const advanced = after.filter(({ id, commitIndex }) => commitIndex > (before[id - 1]?.commitIndex ?? 0));
    const isCommitted = (entry: WriteEntry) =>
      advanced.some(({ id, commitIndex }) => commitIndex >= entry.index && has(id, entry));
    for (const entry of now('committed')) expect(isCommitted(entry)).toBe(true);
    if (isSafe && advanced.length > 0) {
      const known = milestones.of('committed').map(keyOf);
      expect(milestones.of('appended').filter((entry) => !known.includes(keyOf(entry)) && isCommitted(entry))).toEqual(
        [],
      );
      expect(milestones.of('superseded').filter((entry) => known.includes(keyOf(entry)))).toEqual([]);
    }
    for (const entry of [...now('overwritten'), ...now('lost')])
      expect(after.some(({ id }) => !has(id, entry))).toBe(true);

    for (const { call, answer, server, value, path } of now('answered')) {
      const [operation] = run.history({ since: call.id, limit: 1 });
      const outcome = answer === 'unanswered' && !isWrite(call) ? 'fail' : OUTCOMES[answer];
      expect(operation).toMatchObject({ kind: call.kind, key: call.key, outcome, returnedMs: timeMs });
      if (outcome === 'ok') expect(operation?.matched === false).toBe(answer === 'mismatch');
      const entries = (type: 'appended' | 'committed') => milestones.of(type).filter((one) => one.call === call).length;
      if (answer === 'refused') expect(entries('appended')).toBe(0);
      if (isSafe && isWrite(call) && outcome === 'ok') expect(entries('committed')).toBeGreaterThan(0);
      if (!path) continue;
      expect({ server, value }).toEqual({ server: operation?.server, value: operation?.value });
      if (path === 'lease') expect(operation?.mode).toBe('lease');
      if (run.experiment.cluster.clients?.latencyMs || path === 'local') continue;
      // Without latency and retries, the request has reached its server at the step of its call.
      const called = milestones.of('called').find((one) => one.call === call)?.step ?? 0;
      expect(run.at(called).inspect(server ?? 0).role === 'leader').toBe(path !== 'viaLeader');
      if (called === step) expect(path).toBe('lease');
    }

    const shortened = after.filter(({ id, status, lastIncludedIndex }) => {
      const old = before[id - 1];
      return old?.status === status && lastIncludedIndex > old.lastIncludedIndex;
    });
    for (const { id } of shortened)
      expect([...now('compacted'), ...now('snapshotInstalled')].map(({ server }) => server)).toContain(id);
    for (const { server: to, sender: from } of now('snapshotInstalled'))
      expect(run.at(step - 1).messages()).toContainEqual(
        expect.objectContaining({ from, to, kind: 'InstallSnapshot' }),
      );
    before = after;
  };
}

async function checkRandomRun(seed: number): Promise<string[]> {
  const random = new Random(seed);
  const isSafe = seed % 4 > 0;
  using run = await Cluster.fromScenario({
    version: 5,
    id: 'random',
    title: { en: 'A random run' },
    cluster: {
      servers: random.pick([3, 4, 5]),
      spares: 1,
      seed,
      options: seed % 3 === 0 ? { leaseDriftPermille: 100 } : {},
      clients: seed % 7 < 2 ? { latencyMs: [5, 30], retries: 2, timeoutMs: 300 } : { timeoutMs: 500 },
    },
    script: [],
  });
  const milestones = new Milestones(run);
  if (seed % 3 > 0)
    for (const rule of ['preVote', 'checkQuorum'] as const) run.act({ type: 'setRule', rule, on: false });
  if (!isSafe && seed % 20 === 0) for (const server of [1, 2, 3]) run.act({ type: 'setDiskLies', server, on: true });
  else if (!isSafe)
    run.act({
      type: 'setRule',
      rule: random.pick(['majority', 'electionRestriction', 'readIndex'] as const),
      on: false,
    });
  const check = checker(run, milestones, isSafe);
  for (let moves = 0; moves < 50; moves++) {
    for (let steps = random.pick([0, 3, 20, 60]); steps > 0 && run.step(); steps--) check();
    try {
      run.act(randomSandboxAction(run, random));
    } catch (error) {
      if (error instanceof RaftError) continue;
      throw error;
    }
    check();
  }
  const answered = new Set(milestones.of('answered').map(({ call }) => call.id));
  expect(run.history().filter(({ id, outcome }) => outcome !== null && !answered.has(id))).toEqual([]);
  expect(milestones.of('violation').map(({ invariant }) => invariant)).toEqual(
    run.violations().map(({ invariant }) => invariant),
  );
  if (isSafe) expect(milestones.of('lost')).toEqual([]);
  const won = milestones.of('elected').map(({ term }) => term);
  if (isSafe) expect(milestones.of('splitVote').filter(({ term }) => won.includes(term))).toEqual([]);
  const seen = TYPES.filter((type) => milestones.of(type).length > 0);

  // Going back, and branching there, give what a fresh reading does.
  const all = (source: Milestones) => TYPES.map((type) => source.of(type));
  expect(all(milestonesAround(run, 0))).toEqual(all(milestones));
  run.seek(random.between(1, run.frame().header.step));
  expect(all(milestonesAround(run, 0))).toEqual(all(new Milestones(run)));
  run.heal();
  run.advance(500);
  expect(all(milestonesAround(run, 0))).toEqual(all(new Milestones(run)));
  return seen;
}

testSample(seedsUpTo(sized({ ci: 10, full: 30 })))(
  'the milestones of random run %i agree with the engine',
  async (seed) => {
    expect(await checkRandomRun(seed)).toContain('answered');
  },
);

test('further random runs have every type of milestone', { tags: 'full' }, async () => {
  const seen = new Set<string>();
  for (let seed = 31; seed <= 80; seed++) for (const type of await checkRandomRun(seed)) seen.add(type);
  expect([...seen].sort()).toEqual(TYPES.toSorted());
});
