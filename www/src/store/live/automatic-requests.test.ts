// @module-tag basic

import { expect, test } from 'vitest';
import type { MembershipGoal } from '../../analysis/membership-request.js';
import { Cluster, MEMBER } from '../../engine.js';
import { AutomaticRequests } from './automatic-requests.js';

/** Lets the operator act after every few milliseconds, as during playback. */
function play(
  cluster: Cluster,
  ms: number,
  traffic: boolean,
  goal: MembershipGoal | null,
  automatic = new AutomaticRequests(),
) {
  for (let passed = 0; passed < ms; passed += 5) {
    cluster.advance(5);
    automatic.act(cluster, traffic, goal);
  }
}

const voters = (cluster: Cluster) =>
  cluster
    .frame()
    .servers.filter(({ member }) => member & MEMBER.voter)
    .map(({ id }) => id);

test.each([
  [{ voters: [4], joint: false }, [1, 2, 3, 4]],
  [{ voters: [4, 5], joint: false }, [1, 2, 3, 4, 5]],
  [{ voters: [1, 2, 3, 4, 5], joint: true }, [1, 2, 3, 4, 5]],
  [{ voters: [3, 4, 5], joint: true }, [3, 4, 5]],
])('%j is reached under traffic, also when it is asked for before the first election', async (goal, expected) => {
  using cluster = await Cluster.create({ servers: 3, spares: 2, seed: 1 });
  play(cluster, 3_000, true, goal);
  expect(voters(cluster)).toEqual(expected);
  expect(cluster.violations()).toEqual([]);
  expect(cluster.history().filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(10);
});

test('a learner that cannot catch up is not promoted', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
  cluster.crash(4);
  play(cluster, 2_000, false, { voters: [4], joint: false });
  expect(cluster.frame().servers[3]?.member).toBe(MEMBER.learner);
});

test('the operator does not act while an earlier step is shown', async () => {
  using cluster = await Cluster.create({ servers: 3, spares: 1, seed: 1 });
  cluster.advance(2_000);
  cluster.seek(0);
  play(cluster, 1_000, true, { voters: [4], joint: false });
  expect(cluster.branches()).toMatchObject([{ actions: 0 }]);
});

test('a server is added although a deposed leader is still cut off', async () => {
  using cluster = await Cluster.create({
    servers: 3,
    spares: 1,
    seed: 1,
    rules: { preVote: false, checkQuorum: false },
  });
  cluster.timeout(1);
  cluster.advance(100);
  cluster.client('A').put('x', '1');
  cluster.advance(100);
  cluster.partition([[1], [2, 3, 4]]);
  cluster.advance(1_500);
  play(cluster, 2_000, false, { voters: [4], joint: false });
  expect(voters(cluster)).toEqual([1, 2, 3, 4]);
  expect(cluster.inspect(1).role).toBe('leader');
});

test.each([
  [false, true, false],
  [true, true, false],
  [false, false, true],
  [true, false, true],
])('joint: %s, catching up: %s; skips the learner: %s', async (joint, catchUpBeforeVote, skips) => {
  using cluster = await Cluster.create({ servers: 3, spares: 2, seed: 1, rules: { catchUpBeforeVote } });
  play(cluster, 3_000, true, { voters: [1, 2, 3, 4, 5], joint });
  expect(voters(cluster)).toEqual([1, 2, 3, 4, 5]);
  expect(cluster.markers().some(({ event, data }) => event === 'acted' && 'addLearner' in data)).toBe(!skips);
});
