import { expect, onTestFinished, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { checkStagingFacts } from '../../../testing/staging-facts.js';
import { PRESETS } from '../../analysis/cluster/presets.js';
import { isVisibleStep } from '../../analysis/events/step-events.js';
import { nextMark } from '../../analysis/events/timeline-marks.js';
import { leaderOf } from '../../analysis/index.js';
import { foldMoves } from '../../analysis/move-notes.js';
import { type MoveOutcome, readMoveNote, type StagingMove } from '../../analysis/staging-move.js';
import { type Action, Cluster, type ClusterConfig, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { describeStaging } from '../../narration/staging/describe.js';
import { stagingMoves } from './recorded.js';
import { stageMove } from './staging.js';
import { MAX_TIMEOUTS } from './staging-driver.js';

const WRITE = { type: 'clientWrite', client: 'A', key: 'x', value: '1' } satisfies Action;
const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const elect = (run: Cluster, server: number) => stageMove(run, { kind: 'elect', server });
const presetOf = (seed: number) => (seed % 2 ? PRESETS.paper : PRESETS.production);

/** A cluster that S1 leads, with equal logs. */
async function ledByS1(seed: number, config: Partial<ClusterConfig> = {}): Promise<Cluster> {
  const run = await Cluster.create({ servers: 5, seed, rules: presetOf(seed), ...config });
  onTestFinished(() => run.dispose());
  elect(run, 1);
  run.advance(200);
  return run;
}

/** Ignores the engine's refusal of an action that does not apply. */
function attempt(run: Cluster, action: Action): void {
  try {
    run.act(action);
  } catch (error) {
    if (!(error instanceof RaftError) || error.code === 'panic') throw error;
  }
}

/** What Make leader should report, from logs, links and configurations alone. */
function oracle(run: Cluster, id: number): MoveOutcome {
  const frame = run.frame();
  const up = run.view().servers.filter(({ status }) => status === 'up');
  const me = run.inspect(id);
  const reached = up.filter((one) => one.id === id || !(frame.cut(id, one.id) || frame.cut(one.id, id)));
  const [leader] = reached
    .filter((one) => one.progress.some(({ server }) => server === id) && one.currentTerm >= me.currentTerm)
    .sort((a, b) => b.currentTerm - a.currentTerm);
  const { voters = [], votersOutgoing = [] } = (leader ?? me).configuration ?? {};
  const isMajority = (group: typeof up): boolean =>
    [voters, votersOutgoing].every(
      (half) => half.length === 0 || 2 * group.filter((one) => half.includes(one.id)).length > half.length,
    );
  if (![...voters, ...votersOutgoing].includes(id)) return 'notVoter';
  if (!isMajority(reached)) return 'noMajority';
  if (leader) return 'done';
  const rank = (server: number): number => {
    const { term = 0, index = 0 } = run.log(server).entries.at(-1) ?? {};
    return term * 1_000 + index;
  };
  const willing = reached.filter((one) => rank(one.id) <= rank(id));
  if (!isMajority(willing)) return 'logBehind';
  const isLoyal = (voter: typeof me): boolean =>
    up.some((one) => one.role === 'leader' && one.currentTerm >= voter.currentTerm && !frame.cut(one.id, voter.id));
  const isOvertaken = reached.some((one) => one.role === 'leader' && one.currentTerm < me.currentTerm);
  return isOvertaken || isMajority(willing.filter((one) => !isLoyal(one))) ? 'done' : 'leaderAlive';
}

function disturb(run: Cluster, random: Random): void {
  const ids = run.frame().servers.map(({ id }) => id);
  const server = random.pick(ids);
  const side = ids.filter(() => random.chance(0.35));
  const leader = leaderOf(run.frame())?.id ?? server;
  const crashed = ids.find((id) => run.inspect(id).status === 'crashed') ?? server;
  const actions: Action[] = [
    { ...WRITE, client: `c${run.frame().header.step}` },
    { type: 'crash', server },
    { type: 'crash', server: leader },
    { type: 'restart', server: crashed },
    { type: 'restart', server: crashed },
    { type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] },
    { type: 'cut', a: leader, b: server },
    { type: 'heal' },
    { type: 'changeMembership', addLearner: ids.length },
    { type: 'changeMembership', voters: ids.slice(0, -1).filter((id) => id !== server) },
  ];
  attempt(run, random.pick(actions));
  run.advance(random.pick([0, 5, 20, 100, 400]));
}

async function checkRandomStates(runs: number): Promise<Set<MoveOutcome>> {
  const outcomes = new Set<MoveOutcome>();
  let [winnable, won] = [0, 0];
  for (const seed of seeds(runs)) {
    const random = new Random(seed);
    const run = await ledByS1(seed, { servers: random.pick([3, 4, 5, 5, 7]), spares: 1 });
    for (let round = 0; round < 8; round++) {
      for (let i = random.between(1, 3); i > 0; i--) disturb(run, random);
      const choices = run.view().servers.filter(({ status, role }) => status === 'up' && role !== 'leader');
      if (choices.length === 0) continue;
      const { id } = random.pick(choices);
      const canWin = oracle(run, id) === 'done';
      const { outcome } = elect(run, id);
      const place = `seed ${seed}, round ${round}, S${id}`;
      outcomes.add(outcome);
      winnable += Number(canWin);
      won += Number(canWin && outcome === 'done');
      expect(run.inspect(id).role === 'leader', place).toBe(outcome === 'done');
      // A server that is being removed may still campaign, which the oracle does not know.
      const expected = oracle(run, id);
      const hasCampaigned = expected === 'notVoter' && run.inspect(id).role !== 'follower';
      if (outcome !== 'done' && !hasCampaigned)
        expect.soft(outcome, place).toBe(expected === 'done' ? 'gaveUp' : expected);
    }
    expect(run.violations()).toEqual([]);
    expect(run.branches()).toHaveLength(1);
    const copy = await Cluster.fromLink(await run.link());
    expect(copy.traceHash()).toBe(run.traceHash());
    copy.dispose();
    run.dispose();
  }
  expect(won / winnable).toBeGreaterThanOrEqual(0.97);
  return outcomes;
}

test('Make leader agrees with an oracle in random states', async () => {
  expect(await checkRandomStates(12)).toContain('noMajority');
});

test('Make leader agrees with an oracle in a thousand random states', { tags: 'full' }, async () => {
  const reasons = ['notVoter', 'noMajority', 'logBehind', 'leaderAlive'];
  expect([...(await checkRandomStates(130))]).toEqual(expect.arrayContaining(reasons));
});

test('the moves stage Figure 8', async () => {
  for (const seed of seeds(10)) {
    const run = await ledByS1(seed);
    elect(run, 2);
    run.advance(200);
    const termsAt3 = () => seeds(5).map((id) => run.log(id, 3, 1).entries[0]?.term);
    const [a, b] = [
      [1, 2],
      [5, 5],
      [1, 3],
    ].map(([leader = 0, server = 0]) => {
      attempt(run, { type: 'restart', server: leader });
      expect(elect(run, leader).outcome).toBe('done');
      expect(stageMove(run, { kind: 'replicate', server }).outcome).toBe('done');
      run.crash(leader);
      return run.inspect(leader).durable.currentTerm;
    });
    expect(termsAt3()).toEqual([a, a, a, undefined, b]);
    run.restart(5);
    elect(run, 5);
    run.restart(1);
    run.advance(300);
    expect(termsAt3()).toEqual([b, b, b, b, b]);
  }
});

test('a stale candidate is refused, and the sentence names the more up-to-date logs', async () => {
  const run = await ledByS1(1, { servers: 3 });
  run.crash(3);
  run.act(WRITE);
  run.advance(100);
  run.crash(1);
  run.restart(1);
  run.restart(3);
  expect(describeStaging(run, elect(run, 3), en)).toEqual(['S3 cannot win: S1 and S2 have more up-to-date logs.']);
});

test.each([3, 4, 5, 6, 7])('Split vote ties %i servers that have lost their leader', async (servers) => {
  for (const seed of seeds(6)) {
    const run = await ledByS1(seed, { servers });
    expect(stageMove(run, { kind: 'splitVote' }).outcome).toBe('leaderAlive');
    run.crash(1);
    if (seed > 4) run.restart(1);
    const move = stageMove(run, { kind: 'splitVote' });
    expect(move.outcome, `seed ${seed}`).toBe('done');
    const term = run.inspect(move.servers[0] ?? 0).currentTerm;
    run.advance(1_000);
    expect(run.lastEvents({ kinds: ['becomeLeader'], limit: 9 }).map(({ data }) => data)).not.toContainEqual({ term });
  }
});

test.each(['restart', 'heartbeat', 'slow clock'])('no forced timeout breaks a lease after a %s', async (cause) => {
  for (const seed of seeds(6)) {
    const options: ClusterConfig['options'] = { electionTimeoutMs: [1_000, 2_000], leaseDriftPermille: 100 };
    const run = await ledByS1(seed, { servers: 3, options, rules: {} });
    run.act(WRITE);
    // S3 is free to vote, so the lease of S1 rests on S2 alone.
    run.act({ type: 'cut', a: 1, b: 3 });
    run.advance(1_500);
    run.act({ type: 'cut', a: 1, b: 2 });
    if (cause === 'restart') for (const type of ['crash', 'restart'] as const) run.act({ type, server: 2 });
    if (cause === 'slow clock') run.act({ type: 'setClockRate', server: 2, permille: 950 });
    expect(run.inspect(1).lease).toBe(true);
    expect(elect(run, 2).outcome).toBe('done');
    run.act({ ...WRITE, value: '2', server: 2 });
    run.advance(150);
    run.act({ type: 'clientRead', client: 'B', key: 'x', server: 1, mode: 'lease' });
    run.advance(50);
    expect(run.history().map(({ outcome }) => outcome === 'ok')).toEqual([true, true, false]);
    expect(run.violations()).toEqual([]);
  }
});

const HOLD_LINKS = [1, 3, 4, 5].map((b): Action => ({ type: 'holdLink', a: 2, b }));
test.each<[string, Partial<ClusterConfig>, Action[], MoveOutcome]>([
  ['total loss', {}, [{ type: 'setLoss', permille: 1_000 }], 'noMajority'],
  ['held links', {}, HOLD_LINKS, 'held'],
  ['manual delivery', { network: { manual: true } }, [], 'held'],
  ['25 servers', { servers: 25 }, [], 'done'],
  ['long timeouts', { options: { electionTimeoutMs: [30_000, 60_000] } }, [], 'done'],
  ['slow links', {}, [{ type: 'setLatency', minMs: 60, maxMs: 120 }], 'done'],
  ['equal timeouts', { options: { electionTimeoutMs: [150, 151] } }, [], 'done'],
  [
    'rules off',
    { rules: { majority: false, voteStickiness: false, noOp: false, electionRestriction: false } },
    [],
    'done',
  ],
])('each move ends in time with %s', async (_, config, actions, outcome) => {
  const run = await ledByS1(1, config);
  const make = (move: StagingMove): MoveOutcome => {
    const limitMs = run.frame().header.timeMs + MAX_TIMEOUTS * (config.options?.electionTimeoutMs?.[1] ?? 300);
    const made = stageMove(run, move);
    expect(run.frame().header.timeMs).toBeLessThanOrEqual(limitMs);
    checkStagingFacts(run, made);
    return made.outcome;
  };
  for (const action of [...actions, WRITE]) run.act(action);
  make({ kind: 'replicate', server: 2 });
  run.crash(1);
  make({ kind: 'splitVote' });
  expect(make({ kind: 'elect', server: 2 })).toBe(outcome);
});

test('a move is stored as two notes, which Step skips and the timeline marks once', async () => {
  const run = await ledByS1(1);
  run.crash(1);
  const move = elect(run, 4);
  const markers = run.markers().filter(({ step }) => step >= move.begin);
  const notes = markers.flatMap((one) => (one.event === 'acted' && one.data.type === 'note' ? one.data.text : []));
  expect(notes).toEqual(['raft-move:begin elect 4', 'raft-move:end elect 4 done']);
  expect(stagingMoves(run).at(-1)).toEqual(move);
  expect([move.begin, move.end].map((step) => isVisibleStep(run, step))).toEqual([false, false]);
  expect(nextMark(foldMoves(markers), 0, 1)).toMatchObject({ kind: 'move', step: move.end });
  expect(run.lastEvents({ kinds: ['becomeLeader'] })[0]?.timeMs).toBe(run.frame().header.timeMs);
  expect(readMoveNote({ type: 'note', text: 'raft-move:end splitVote done 2 3' })?.result?.servers).toEqual([2, 3]);
});

test('an unknown server changes nothing, and malformed notes make no move', async () => {
  const run = await ledByS1(1);
  const hash = run.traceHash();
  expect(() => elect(run, 9)).toThrow(RaftError);
  expect(run.traceHash()).toBe(hash);
  for (const text of ['end elect 2 done', 'begin elect 99', 'end elect 99 done', 'begin elect 2', 'end elect 2 maybe'])
    run.act({ type: 'note', text: `raft-move:${text}` });
  expect(stagingMoves(run)).toHaveLength(1);
});
