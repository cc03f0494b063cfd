import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { direct } from '../../moves/staging/direct.js';
import { splitVoteOffer } from './split-vote.js';

test.each([
  [1, [], false],
  [2, [], false],
  [3, [], true],
  [3, [3], false],
  [4, [], true],
  [5, [5], true],
  [5, [4, 5], false],
])('under the leader of %i servers with %j down, a split vote is enabled: %s', async (servers, down, isEnabled) => {
  using run = await Cluster.create({ servers, seed: 1 });
  direct(run, { kind: 'elect', server: 1 });
  run.advance(200);
  for (const id of down) run.crash(id);
  expect(splitVoteOffer(run)).toEqual({ move: { kind: 'splitVote', crashesLeader: true }, isEnabled });
  run.crash(1);
  expect(splitVoteOffer(run)).toEqual({ move: { kind: 'splitVote' }, isEnabled });
  expect(direct(run, { kind: 'splitVote' }).outcome).toBe(isEnabled ? 'done' : 'noMajority');
});
