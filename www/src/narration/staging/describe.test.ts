import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { testSample } from '../../../testing/sample.js';
import { sandboxAfter, WRITE } from '../../../testing/sandbox-steps.js';
import { sized } from '../../../testing/sized.js';
import { checkStagingFacts } from '../../../testing/staging-facts.js';
import { PRESETS } from '../../analysis/cluster/presets.js';
import { leaderOf } from '../../analysis/index.js';
import type { RecordedMove, StagingMove } from '../../analysis/staging-move.js';
import { type Action, Cluster, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { zh } from '../../i18n/zh/index.js';
import { stagingMoves } from '../../moves/staging/recorded.js';
import { stageMove } from '../../moves/staging/staging.js';
import { describeStaging } from './describe.js';

const SPLIT: StagingMove = { kind: 'splitVote' };
const CRASH: Action = { type: 'crash', server: 2 };
const slowDisk = (server: number): Action => ({ type: 'setDiskLatency', server, ms: 5_000 });
const note = (text: string): Action => ({ type: 'note', text: `raft-move:${text}` });
const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const SEEDS = seeds(sized({ ci: 4, full: 10 }));
const CLUSTERS = (['paper', 'production'] as const).flatMap((preset) => SEEDS.map((seed) => ({ preset, seed })));

function tell(run: Cluster, recorded: RecordedMove): { en: string; zh: string } {
  checkStagingFacts(run, recorded);
  return { en: describeStaging(run, recorded, en).join(' '), zh: describeStaging(run, recorded, zh).join('') };
}

/** Five servers with equal logs, and their leader. */
async function settled({ preset, seed }: (typeof CLUSTERS)[number]): Promise<[Cluster, number]> {
  const run = await Cluster.create({ servers: 5, seed, rules: PRESETS[preset] });
  run.runUntil({ type: 'leader' });
  run.advance(200);
  return [run, leaderOf(run.frame())?.id ?? 0];
}

/** Calls `check` at the current step and at each later one, for as long as `lasts` holds. */
function atEachStep(run: Cluster, lasts: () => boolean, check: (place: string) => void): void {
  const { branch } = run.frame().header;
  for (let { step } = run.frame().header; lasts(); step++) {
    check(`step ${step}`);
    run.switchBranch(branch);
    run.seek(step);
    run.step();
  }
}

/** Makes a move on a branch of its own. */
function tryMove(run: Cluster, move: StagingMove, place: string): RecordedMove {
  run.fork();
  const recorded = stageMove(run, move);
  checkStagingFacts(run, recorded, `${place}, ${JSON.stringify(move)}`);
  expect(run.violations(), place).toEqual([]);
  return recorded;
}

testSample(CLUSTERS)('Split vote ties at every step of an election ($preset, seed $seed)', async (config) => {
  const [cluster, leader] = await settled(config);
  using run = cluster;
  run.crash(leader);
  atEachStep(
    run,
    () => !leaderOf(run.frame()),
    (place) => expect.soft(tryMove(run, SPLIT, place).outcome, place).toBe('done'),
  );
});

testSample(CLUSTERS)('Replicate is told truly at every step of a write ($preset, seed $seed)', async (config) => {
  const [cluster, former] = await settled(config);
  using run = cluster;
  const leader = (former % 5) + 1;
  stageMove(run, { kind: 'elect', server: leader });
  run.act({ ...WRITE, server: leader });
  atEachStep(
    run,
    () => run.inspect(leader).commitIndex < 3,
    (place) => {
      const server = run.frame().header.step % 2 ? leader : former;
      expect(['done', 'needless'], place).toContain(tryMove(run, { kind: 'replicate', server }, place).outcome);
    },
  );
});

testSample(CLUSTERS)('every sentence is true after random actions ($preset, seed $seed)', async (config) => {
  const random = new Random(config.seed + config.preset.length * 100);
  const [cluster] = await settled(config);
  using run = cluster;
  for (let round = 0; round < 18; round++) {
    const leader = leaderOf(run.frame())?.id;
    const kind = random.pick(['elect', 'replicate', 'splitVote'] as const);
    const actions = seeds(2).map(() => randomSandboxAction(run, random));
    if (leader && kind === 'replicate') actions.push({ ...WRITE, client: `c${round}`, server: leader });
    else if (leader && random.chance(0.5)) actions.push({ type: 'crash', server: leader });
    for (const action of actions) {
      try {
        run.act(action);
      } catch (error) {
        if (!(error instanceof RaftError) || error.code === 'panic') throw error;
      }
    }
    for (let steps = random.pick([0, 2, 5, 12]); steps > 0; steps--) run.step();
    checkStagingFacts(run, stageMove(run, { kind, server: random.between(1, 5) }), `round ${round}`);
  }
  expect(run.violations()).toEqual([]);
});

/** S3 has just won, and writes before any follower has answered its no-op. */
async function writeToNewLeader(): Promise<Cluster> {
  const run = await sandboxAfter([]);
  stageMove(run, { kind: 'elect', server: 3 });
  while ((run.frame().servers[2]?.durableIndex ?? 0) < 2) run.step();
  run.act({ ...WRITE, server: 3 });
  return run;
}

test('Replicate to nobody waits until the entry is sent, and drops it', async () => {
  using run = await writeToNewLeader();
  const since = run.frame().header.events;
  expect(tell(run, stageMove(run, { kind: 'replicate', server: 3 })).en).toContain(
    'its messages to the others are lost',
  );
  const receivers = run
    .events({ since, limit: 1_000 })
    .flatMap(({ kind, data }) => (kind === 'lost' && data.index + data.entries === 3 ? data.to : []));
  expect(new Set(receivers)).toEqual(new Set([1, 2, 4, 5]));
});

test('a stored move that dropped nothing claims no loss', async () => {
  using run = await writeToNewLeader();
  run.act(note('begin replicate 3'));
  while ((run.frame().servers[2]?.durableIndex ?? 0) < 3) run.step();
  run.act(note('end replicate 3 done 3'));
  expect(tell(run, stagingMoves(run).at(-1) as RecordedMove).en).toMatch(/^S3 stores entr[^,.]*3\. Entr/);
});

test('a stored split vote that ended in a win names the winner', async () => {
  using run = await sandboxAfter([CRASH, note('begin splitVote')]);
  run.runUntil({ type: 'leader' });
  run.act(note('end splitVote gaveUp'));
  const { id, term } = leaderOf(run.frame()) ?? {};
  expect(tell(run, stagingMoves(run)[0] as RecordedMove).en).toBe(`The vote does not split: S${id} wins term ${term}.`);
});

test.each<[string, Action[], StagingMove, string, string]>([
  [
    'a follower has the entry before a slow leader',
    [slowDisk(2), WRITE],
    { kind: 'replicate', server: 1 },
    'S1 has entry 2, but the leader, S2, is still writing to disk.',
    'S1 已有条目 2，但 Leader S2 仍在写盘。',
  ],
  [
    'a slow follower has the entry',
    [slowDisk(1), WRITE],
    { kind: 'replicate', server: 1 },
    'S1 has entry 2, but it is still writing to disk.',
    'S1 已有条目 2，但它仍在写盘。',
  ],
  [
    'Replicate to nobody names both of two writes',
    [WRITE, { ...WRITE, client: 'B' }],
    { kind: 'replicate', server: 2 },
    'S2 stores entries 2 and 3, but its messages to the others are lost. Entries 2 and 3 of term 1 are on 1 of 5 servers, too few to commit them.',
    'S2 保存了条目 2–3，但发给其他节点的消息都丢失了。5 个节点中有 1 个存有任期 1 的条目 2–3，不足以提交。',
  ],
  [
    'a slow disk keeps a split vote open',
    [CRASH, slowDisk(5)],
    SPLIT,
    'The election is not over yet: S5 is still writing to disk.',
    '选举尚未结束：S5 仍在写盘。',
  ],
])('%s', async (_, actions, move, english, chinese) => {
  using run = await sandboxAfter(actions);
  expect(tell(run, stageMove(run, move))).toEqual({ en: english, zh: chinese });
});
