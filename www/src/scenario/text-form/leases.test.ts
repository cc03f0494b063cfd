// A text's leases are safe while its clocks are right. ` / ` separates lines.

import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { stalenessOf } from '../../analysis/clients/stale-reads.js';
import { RaftError } from '../../engine/error.js';
import { leaderOf } from '../../engine/frame.js';
import type { Cluster } from '../../engine.js';
import { makeMove } from '../../moves/play.js';
import { compileButtons } from '../../moves/press.js';
import { takeOver } from '../../moves/take-over.js';
import { compileText, parse } from './index.js';

const lines = (text: string): string => text.replaceAll(' / ', '\n');
const compile = async (text: string) => compileText(parse(lines(text)));
const IN_JSON = 'cluster {"options": {"leaseDriftPermille": 50}}';

/** The run of a text at its end, which a reader has taken over. */
async function played(text: string): Promise<Cluster> {
  using authored = await openCluster({ script: lines(text) });
  authored.runScript();
  return await takeOver(authored);
}

const staleLeaseReads = (run: Cluster) =>
  run.history().filter((read, _, all) => read.mode === 'lease' && stalenessOf(read, all, run));

test.for(['leases', IN_JSON].flatMap((setting) => ['elect S2', 'timeout S2'].map((line) => [setting, line])))(
  'with %s, %s waits until the lease is over, unless vote-stickiness is off',
  async ([setting, line]) => {
    const story = `${setting} / elect S1 / write x = 1 / isolate S1 / ${line} / write x = 2 to S2 / read x from S1 lease`;
    await expect(compile(`${story} / expect read fails`)).resolves.toHaveProperty('scenario');
    await expect(compile(`rule vote-stickiness off / ${story} / expect read is stale`)).resolves.toBeDefined();
  },
);

test('the cluster line can switch vote-stickiness off beside its leases', async () => {
  const { scenario } = await compile(
    'cluster {"options": {"leaseDriftPermille": 50}, "rules": {"vote-stickiness": false}}',
  );
  expect(scenario.cluster.rules).toMatchObject({ voteStickiness: false });
});

test.each([
  'servers 5 / elect S1 / isolate S1 / split-vote S2 S3 / expect S1 has no lease',
  'servers 3 / elect S1 / isolate S1 / clock S2 80% / timeout S2 nowait / expect S1 has no lease',
  'servers 3 / elect S1 / crash S1 / elect S2 / restart S1 / crash S2 / elect S1',
  'servers 3 / elect S1 / transfer S2 / expect S2 has a lease / expect S1 has no lease',
  'servers 3 / elect S1 / pause S1 / elect S2 / expect S1 has a lease',
  'elect S1 / pause S1 / isolate S1 / elect S2 / clock S1 +3s / resume S1 / expect S1 has no lease / expect S1 is leader',
  'logs 1 1 2 | 1 1 | 1 / elect S1 / expect S1 has a lease',
  // The lease ends between two heartbeats, and before any election timeout.
  'timeouts 350ms 360ms / elect S1 / isolate S1 / wait until S1 has no lease / expect S2 is follower',
])('leases / %s', async (text) => {
  await expect(compile(`leases / ${text}`)).resolves.toHaveProperty('scenario');
});

test.each(['elect S2', 'timeout S3 S2', 'split-vote S2 S3'])(
  '%s is an error while S2 hears from the leader, and both remedies work',
  async (line) => {
    const start = 'servers 5 / leases / elect S1';
    const error = { reason: 'leaseReliesOn', details: { line: 4 } };
    await expect(compile(`${start} / ${line}`)).rejects.toMatchObject(error);
    await expect(compile(`${start} / crash S1 / ${line}`)).resolves.toHaveProperty('scenario');
    await expect(compile(`${start} / transfer S2`)).resolves.toHaveProperty('scenario');
  },
);

test('a button’s timeout waits until the lease is over', async () => {
  const commands = 'isolate S1; timeout S2; write x = 2 to S2; read x from S1 lease';
  const text = `servers 3 / leases / elect S1 / write x = 1 / button "Go": ${commands}`;
  using run = await played(text);
  compileButtons(lines(text))[0]?.(run);
  expect(run.history().map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'fail']);
});

test.each([
  ['leases', 'lease'],
  [IN_JSON, 'lease'],
  ['seed 1', 'readIndex'],
])('after %s, a reader’s Read has the mode %s', async (setting, mode) => {
  using run = await played(`${setting} / elect S1 / write x = 1`);
  makeMove(run, { kind: 'read' });
  expect(run.history().at(-1)).toMatchObject({ mode, value: '1' });
});

const ROUNDS = 4;

/**
 * Writes a random text, and returns it with its run. Each round has a fault and a change of leader. Then every server gets a write, and
 * soon a lease read, so that a deposed leader with a lease would be found. Lines that cannot be carried out are left out.
 */
async function randomRun(seed: number, leaderClock: string): Promise<{ text: string; run: Cluster }> {
  const random = new Random(seed);
  const ids = ['S1', 'S2', 'S3', 'S4', 'S5'].slice(0, random.pick([3, 3, 5]));
  const nowait = () => random.pick(['', '', ' nowait']);
  const setting = random.pick(['leases', 'leases 0%', 'leases 20%', IN_JSON]);
  const rule = random.pick(['# The default rules.', 'rule pre-vote on', 'rule check-quorum on']);
  let text = `servers ${ids.length} / seed ${seed} / timeouts 600ms 1200ms / gap 1ms / ${setting} / ${rule} / elect S1`;
  const addIfPossible = async (more: string) => {
    try {
      await compile(`${text} / ${more}`);
      text += ` / ${more}`;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
  };
  for (let round = 1; round <= ROUNDS; round++) {
    text += ' / heal / wait for leader';
    using before = await played(text);
    const leader = ids[(leaderOf(before.frame())?.id ?? 0) - 1];
    // A server that returns with a later term may just have deposed the leader.
    if (!leader) continue;
    const followers = ids.filter((id) => id !== leader);
    const candidate = random.pick(followers);
    const other = random.pick(followers.filter((id) => id !== candidate));
    const fault = random.pick([
      `isolate ${leader}`,
      `isolate ${leader}`,
      `cut ${leader} ${candidate}`,
      `cut ${leader} -> ${other} / wait 590ms / isolate ${leader}`,
      `cut ${leader} -> ${candidate} / wait 400ms / isolate ${leader}`,
      `isolate ${leader} / crash ${other} / restart ${other} nowait`,
      `isolate ${leader} / crash ${candidate} / restart ${candidate} nowait`,
      `crash ${leader} / restart ${leader} nowait`,
      `transfer ${other} nowait / wait 25ms / isolate ${leader}`,
    ]);
    const change = random.pick([
      `elect ${candidate}${nowait()}`,
      `timeout ${candidate}${nowait()}`,
      `timeout ${candidate} ${other}${nowait()}`,
      `split-vote ${candidate} ${other} / timeout ${candidate}`,
      `transfer ${candidate}${nowait()}`,
    ]);
    await addIfPossible(`clock ${leader} ${leaderClock} / ${fault}`);
    await addIfPossible(change);
    const writes = ids.map((id) => `write x = ${round}-${id} to ${id} as W${id} nowait`);
    const reads = ids.map((id) => `read x from ${id} lease as R${id} nowait`);
    text = [text, 'wait 45ms', ...writes, 'wait 85ms', ...reads, 'wait 400ms', `clock ${leader} ok`].join(' / ');
  }
  return { text, run: await played(text) };
}

test.for(seedsUpTo(sized({ ci: 3, full: 60 })))(
  'a random text with seed %d has no stale lease read',
  { tags: 'full' },
  async (seed) => {
    const { text, run } = await randomRun(seed, '100%');
    using cluster = run;
    expect(cluster.lastEvents({ kinds: ['becomeLeader'], limit: 2 }), text).toHaveLength(2);
    expect(staleLeaseReads(cluster), text).toEqual([]);
    expect(cluster.violations(), text).toEqual([]);
  },
);

test('a random text has a stale lease read if the leader’s clock is too slow', { tags: 'full' }, async () => {
  using run = (await randomRun(2, '40%')).run;
  expect(staleLeaseReads(run)).not.toEqual([]);
});
