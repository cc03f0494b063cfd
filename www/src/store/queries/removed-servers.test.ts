// How free play shows a removed server that goes on campaigning.
// @module-tag basic

import { expect, onTestFinished, test } from 'vitest';
import { readMembership } from '../../analysis/cluster/membership.js';
import { PRESETS } from '../../analysis/cluster/presets.js';
import { markersOf } from '../../analysis/events/marker-feed.js';
import { type TermStart, termStarts } from '../../analysis/events/terms.js';
import { countBits, leaderOf } from '../../analysis/index.js';
import { Cluster, type ClusterConfig, ROLE } from '../../engine.js';
import { isOffered, whyNotOffered } from '../../moves/staging/offer.js';
import { withoutIgnoredCandidates } from './ignored-candidates.js';
import { memberTermStarts } from './member-terms.js';

/** S1 leads term 1 and removes S3, which then campaigns for a second. */
async function afterRemoval(rules: ClusterConfig['rules'] = {}, seed = 1): Promise<Cluster> {
  const run = await Cluster.create({ servers: 5, seed, rules: { ...PRESETS.paper, ...rules } });
  onTestFinished(() => run.dispose());
  run.timeout(1);
  run.advance(200);
  run.changeMembership({ remove: 3 });
  run.advance(1_000);
  return run;
}

const plain = (starts: readonly TermStart[]) => starts.map(({ term, timeMs }) => ({ term, timeMs }));
const bands = (run: Cluster) => plain(memberTermStarts(run, markersOf(run)));
const setStickiness = (run: Cluster, on: boolean) => run.act({ type: 'setRule', rule: 'voteStickiness', on });
const isCounted = (run: Cluster, id: number): boolean =>
  withoutIgnoredCandidates(run.frame(), readMembership(run), run.rules()).some((server) => server.id === id);

test('ignored campaigns begin no band, and the next leader has the band of its own term', async () => {
  const run = await afterRemoval();
  expect(run.inspect(3).currentTerm).toBeGreaterThan(2);
  run.act({ type: 'transferLeadership', target: 2 });
  run.advance(500);
  expect(leaderOf(run.frame())).toMatchObject({ id: 2, term: 2 });
  expect(bands(run).map(({ term }) => term)).toEqual([1, 2]);
});

test('without vote stickiness, every campaign begins a band and is counted', async () => {
  const run = await afterRemoval({ voteStickiness: false });
  expect(bands(run).length).toBeGreaterThan(2);
  expect(bands(run)).toEqual(plain(termStarts(markersOf(run))));
  expect(isCounted(run, 3)).toBe(true);
});

test.each([true, false])('switching vote stickiness from %s repaints no earlier band', async (on) => {
  const run = await afterRemoval({ voteStickiness: on });
  const before = bands(run);
  setStickiness(run, !on);
  expect(bands(run)).toEqual(before);
  run.advance(1_000);
  const all = bands(run);
  expect(all.slice(0, before.length)).toEqual(before);
  if (on) expect(all.length).toBeGreaterThan(before.length);
  run.seek(0);
  expect(bands(run)).toEqual(all);
});

test.each([1, 2, 3])('with seed %i, the last band is always the highest term of a member', async (seed) => {
  const run = await afterRemoval({}, seed);
  // Without a majority no leader returns, so the members come to adopt the terms of S3.
  run.crash(1);
  run.crash(2);
  for (let i = 0; i < 300; i++) {
    run.step();
    const members = run.frame().servers.filter(({ id }) => id !== 3);
    expect(bands(run).at(-1)?.term).toBe(Math.max(...members.map(({ term }) => term)));
  }
  const stepwise = bands(run);
  run.fork();
  expect(bands(run)).toEqual(stepwise);
});

test('a branch from before the removal has none of the later bands', async () => {
  const run = await afterRemoval({ voteStickiness: false });
  bands(run);
  run.seekTime(150);
  run.fork();
  run.advance(2_000);
  expect(bands(run).map(({ term }) => term)).toEqual([1]);
});

test('a removed candidate is counted only once a leaderless member has adopted its term', async () => {
  const run = await afterRemoval();
  expect(run.frame().servers[2]?.role).toBe(ROLE.candidate);
  expect(isCounted(run, 3)).toBe(false);
  run.crash(1);
  run.crash(2);
  expect(isCounted(run, 3)).toBe(false);
  run.advance(400);
  for (let i = 0; i < 20; i++) run.timeout(3);
  run.advance(30);
  expect(isCounted(run, 3)).toBe(true);
});

test('removed servers that vote for each other are not counted', async () => {
  using run = await Cluster.create({ servers: 5, seed: 1, rules: PRESETS.paper });
  run.timeout(1);
  run.advance(200);
  run.changeMembership({ voters: [1, 2, 3] });
  run.advance(500);
  let hasSecondVote = false;
  for (let i = 0; i < 100; i++) {
    run.advance(20);
    const removed = run.frame().servers.slice(3);
    hasSecondVote ||= removed.some(({ role, votesGranted }) => role === ROLE.candidate && countBits(votesGranted) > 1);
    expect(removed.filter(({ id, role }) => role === ROLE.candidate && isCounted(run, id))).toEqual([]);
  }
  expect(hasSecondVote).toBe(true);
});

test('the page does not offer Make leader to a removed server, but the console may try it', async () => {
  const run = await afterRemoval();
  expect([2, 3].map((server) => isOffered(run, { kind: 'elect', server }))).toEqual([true, false]);
  expect(whyNotOffered(run, { kind: 'elect', server: 3 })).toBeUndefined();
});
